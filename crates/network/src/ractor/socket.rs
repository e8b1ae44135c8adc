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
    runtime::Handle,
    task,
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
    /// The task that has read last. It stands for its runtime, because runtimes have ids only from tokio 1.49 on.
    reader: Option<task::Id>,
}

/// The writing half. Dropping it tells the peer that nothing more follows.
#[derive(Debug)]
pub(super) struct WriteHalf {
    /// `None` after a change of its state has failed.
    stream: Option<Writable>,
    /// The runtime that notices when a full socket has room again. It is never busy for long.
    home: Handle,
}

/// A socket for writing.
#[derive(Debug)]
enum Writable {
    /// No runtime knows it, so that no thread is woken for it.
    Plain(net::TcpStream),
    /// A write waits for room.
    Full(TcpStream),
}

impl Socket {
    /// Takes a connected socket of the current runtime.
    pub(super) fn new(stream: TcpStream) -> io::Result<Self> {
        let home = Handle::current();
        let stream = stream.into_std()?;
        let registered = TcpStream::from_std(stream.try_clone()?)?;
        Ok(Self {
            reading: ReadHalf { stream: Some(registered), reader: task::try_id() },
            writing: WriteHalf { stream: Some(Writable::Plain(stream)), home },
        })
    }
}

impl AsyncRead for ReadHalf {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let current = task::try_id();
        if current != self.reader
            && let Some(stream) = self.stream.take()
        {
            self.stream = Some(TcpStream::from_std(stream.into_std()?)?);
            self.reader = current;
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
        let stream = self.plain()?;
        let written = match slices {
            [bytes] => stream.write(bytes),
            _ => stream.write_vectored(slices),
        };
        match written {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
            written => return Poll::Ready(written),
        }
        Pin::new(self.registered()?).poll_write_vectored(cx, slices)
    }

    /// Returns the socket, which no runtime knows from now on.
    fn plain(&mut self) -> io::Result<&mut net::TcpStream> {
        let is_full = |stream: &mut Writable| matches!(stream, Writable::Full(_));
        if let Some(Writable::Full(stream)) = self.stream.take_if(is_full) {
            self.stream = Some(Writable::Plain(stream.into_std()?));
        }
        match &mut self.stream {
            Some(Writable::Plain(stream)) => Ok(stream),
            Some(Writable::Full(_)) | None => Err(io::ErrorKind::NotConnected.into()),
        }
    }

    /// Returns the socket, which the runtime `home` watches from now on.
    fn registered(&mut self) -> io::Result<&mut TcpStream> {
        let is_plain = |stream: &mut Writable| matches!(stream, Writable::Plain(_));
        if let Some(Writable::Plain(stream)) = self.stream.take_if(is_plain) {
            let _registered_there = self.home.enter();
            self.stream = Some(Writable::Full(TcpStream::from_std(stream)?));
        }
        match &mut self.stream {
            Some(Writable::Full(stream)) => Ok(stream),
            Some(Writable::Plain(_)) | None => Err(io::ErrorKind::NotConnected.into()),
        }
    }

    fn shut_down(&mut self) -> io::Result<()> {
        self.plain()?.shutdown(Shutdown::Write)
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

    fn poll_shutdown(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(self.shut_down())
    }
}

impl Drop for WriteHalf {
    fn drop(&mut self) {
        // It fails only if the connection has ended already.
        drop(self.shut_down());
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

#[cfg(test)]
mod tests {
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        net::TcpListener,
    };

    use super::*;

    #[tokio::test]
    async fn more_than_the_socket_takes_arrives_whole_and_is_followed_by_the_end() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let dialled = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let Socket { reading: _still_open, mut writing } = Socket::new(dialled).unwrap();
        let mut peer = Socket::new(listener.accept().await.unwrap().0).unwrap();
        let sent: Vec<u8> = (0..=250).collect::<Vec<u8>>().repeat(100_000);
        let bytes = &sent;
        let write = async move { writing.write_all(bytes).await.unwrap() };
        let mut received = Vec::new();
        let ((), read) = tokio::join!(write, peer.read_to_end(&mut received));
        read.unwrap();
        assert!(received == sent);
    }
}
