//! The socket of a connection between nodes, which any thread can read and write.
//!
//! A socket of tokio belongs to one runtime, whose thread is woken for all that arrives. This one follows its reader, so that
//! the threads of the program can read it themselves (`shared_stream::loan`). Writing needs no runtime at all, unless the
//! socket is full.

use std::{
    io::{self, IoSlice, Write as _},
    net::{self, Shutdown},
    pin::Pin,
    task::{Context, Poll},
};

use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::TcpStream,
    runtime::{self, Handle},
};

/// Both directions of a connection.
#[derive(Debug)]
pub(super) struct Socket {
    pub(super) reading: ReadHalf,
    pub(super) writing: WriteHalf,
}

/// The reading half, which is registered with the runtime that has read it last.
#[derive(Debug)]
pub(super) struct ReadHalf {
    /// `None` after a move has failed.
    stream: Option<TcpStream>,
    runtime: runtime::Id,
}

/// The writing half. Dropping it tells the peer that nothing more follows.
#[derive(Debug)]
pub(super) struct WriteHalf {
    stream: net::TcpStream,
    /// The same socket, for as long as a write waits for room.
    waiting: Option<TcpStream>,
    /// The runtime that notices that room. It is never busy for long.
    home: Handle,
}

impl Socket {
    /// Takes a connected socket of the current runtime.
    pub(super) fn new(stream: TcpStream) -> io::Result<Self> {
        let home = Handle::current();
        let stream = stream.into_std()?;
        let registered = TcpStream::from_std(stream.try_clone()?)?;
        Ok(Self {
            reading: ReadHalf { stream: Some(registered), runtime: home.id() },
            writing: WriteHalf { stream, waiting: None, home },
        })
    }
}

impl AsyncRead for ReadHalf {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let current = Handle::current().id();
        if current != self.runtime
            && let Some(stream) = self.stream.take()
        {
            self.stream = Some(TcpStream::from_std(stream.into_std()?)?);
            self.runtime = current;
        }
        let stream = self.stream.as_mut().ok_or(io::ErrorKind::NotConnected)?;
        Pin::new(stream).poll_read(cx, buffer)
    }
}

impl WriteHalf {
    /// Writes the bytes that the socket takes now, or waits for room.
    fn poll_write_slices(
        &mut self,
        cx: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = match slices {
            [bytes] => self.stream.write(bytes),
            _ => self.stream.write_vectored(slices),
        };
        match written {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
            written => {
                self.waiting = None;
                return Poll::Ready(written);
            }
        }
        let waiting = match &mut self.waiting {
            Some(waiting) => waiting,
            unregistered @ None => {
                let _registered_there = self.home.enter();
                unregistered.insert(TcpStream::from_std(self.stream.try_clone()?)?)
            }
        };
        Pin::new(waiting).poll_write_vectored(cx, slices)
    }
}

impl AsyncWrite for WriteHalf {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.poll_write_slices(cx, &[IoSlice::new(bytes)])
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(self.stream.shutdown(Shutdown::Write))
    }
}

impl Drop for WriteHalf {
    fn drop(&mut self) {
        // It fails only if the connection has ended already.
        drop(self.stream.shutdown(Shutdown::Write));
    }
}

impl AsyncRead for Socket {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.reading).poll_read(cx, buffer)
    }
}

impl AsyncWrite for Socket {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.writing).poll_write(cx, bytes)
    }

    /// TLS writes several records at once.
    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.writing.poll_write_slices(cx, slices)
    }

    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.writing).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.writing).poll_shutdown(cx)
    }
}
