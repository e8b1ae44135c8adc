//! Reads a connection: frames go to the gate, everything else to the session.

use std::{
    io,
    pin::{Pin, pin},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    task::{Context, Poll, ready},
};

use bytes::{Buf as _, Bytes, BytesMut};
use ractor_cluster::BoxRead;
use tokio::io::{AsyncRead, AsyncReadExt as _, ReadBuf};

use super::{FRAME, FRAME_HEAD_BYTES, Gate, MESSAGE_HEAD_BYTES};
use crate::FRAME_BYTES_MAX;

/// The number of bytes that are read at once.
const READ_BYTES: usize = 32 << 10;

/// The length up to which a frame is copied. A longer one keeps the buffer that it was read into.
const COPIED_BYTES_MAX: usize = 8 << 10;

/// The reading half of a connection.
pub(super) struct Reader {
    half: BoxRead,
    /// The bytes that were read, and are not assigned to the session or to a frame yet.
    buffer: BytesMut,
    /// The number of bytes that the current message of the session still has.
    of_session: u64,
    /// The frames that were read and are not delivered yet.
    frames: Vec<Bytes>,
    gate: Arc<Gate>,
    /// Set when a read brings exactly one frame, for the writer.
    has_read_single: Arc<AtomicBool>,
}

impl Reader {
    pub(super) fn new(half: BoxRead, gate: Arc<Gate>, has_read_single: Arc<AtomicBool>) -> Self {
        Self {
            half,
            buffer: BytesMut::new(),
            of_session: 0,
            frames: Vec::new(),
            gate,
            has_read_single,
        }
    }

    /// Delivers frames until something follows that is for the session: a message, an error or the end. The session then finds
    /// that with its next read.
    pub(super) fn poll_frames(&mut self, cx: &mut Context<'_>) -> Poll<()> {
        loop {
            let Ok(missing @ 1..) = self.deliver_frames() else { return Poll::Ready(()) };
            let Ok(1..) = ready!(self.poll_fill(cx, missing)) else { return Poll::Ready(()) };
        }
    }

    /// Delivers the complete frames before the next message of the session. Returns the number of bytes that the next frame
    /// lacks; zero if that message comes first.
    fn deliver_frames(&mut self) -> io::Result<usize> {
        if self.of_session > 0 {
            return Ok(0);
        }
        let taken = self.take_frames();
        if !self.frames.is_empty() {
            self.has_read_single.store(self.frames.len() == 1, Ordering::Relaxed);
            self.gate.deliver(&mut self.frames)?;
        }
        taken
    }

    /// Reads into the buffer, which gets room for at least the missing bytes.
    fn poll_fill(&mut self, cx: &mut Context<'_>, missing: usize) -> Poll<io::Result<usize>> {
        self.buffer.reserve(if self.buffer.is_empty() { READ_BYTES } else { missing });
        pin!(self.half.read_buf(&mut self.buffer)).poll(cx)
    }

    /// Takes complete frames out of the buffer, up to the next message of the session. Returns the
    /// number of bytes that are missing.
    fn take_frames(&mut self) -> io::Result<usize> {
        loop {
            let beginning = &self.buffer[..];
            match beginning.first() {
                None => return Ok(1),
                Some(0) => {
                    let Some(mut head) = beginning.get(..MESSAGE_HEAD_BYTES) else {
                        return Ok(MESSAGE_HEAD_BYTES - beginning.len());
                    };
                    // The session judges the length: it has a limit of its own.
                    self.of_session = head.get_u64().saturating_add(MESSAGE_HEAD_BYTES as u64);
                    return Ok(0);
                }
                Some(&FRAME) => {
                    let Some(mut head) = beginning.get(1..FRAME_HEAD_BYTES) else {
                        return Ok(FRAME_HEAD_BYTES - beginning.len());
                    };
                    let length = usize::try_from(head.get_u32_le()).unwrap_or(usize::MAX);
                    if length > FRAME_BYTES_MAX {
                        return Err(invalid("a frame is too large"));
                    }
                    let end = FRAME_HEAD_BYTES + length;
                    if beginning.len() < end {
                        if !self.gate.takes(length) {
                            return Err(invalid("a frame before the path was up is too large"));
                        }
                        return Ok(end - beginning.len());
                    }
                    let mut frame = self.buffer.split_to(end);
                    frame.advance(FRAME_HEAD_BYTES);
                    let is_short = length <= COPIED_BYTES_MAX;
                    self.frames.push(if is_short {
                        Bytes::copy_from_slice(&frame)
                    } else {
                        frame.freeze()
                    });
                }
                Some(_) => return Err(invalid("neither a message nor a frame")),
            }
        }
    }
}

impl AsyncRead for Reader {
    /// Returns bytes of the session. Frames that arrive in the meantime are delivered here, so they
    /// need no other task.
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let this = &mut *self;
        loop {
            let missing = this.deliver_frames()?;
            let for_session = usize::try_from(this.of_session).unwrap_or(usize::MAX);
            let length = for_session.min(this.buffer.len()).min(out.remaining());
            if length > 0 || out.remaining() == 0 {
                out.put_slice(&this.buffer.split_to(length));
                this.of_session -= length as u64;
                return Poll::Ready(Ok(()));
            }
            if ready!(this.poll_fill(cx, missing))? == 0 {
                return Poll::Ready(Ok(()));
            }
        }
    }
}

fn invalid(why: &'static str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, why)
}
