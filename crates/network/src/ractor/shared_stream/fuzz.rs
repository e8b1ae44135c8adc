//! Fuzzes the reader of a shared connection, and the messages of Arsenal that its session carries.
//! The first byte of an input is the size of the pieces in which the rest arrives.

use std::{
    io::{self, Cursor},
    net::SocketAddr,
    pin::Pin,
    sync::{Arc, Mutex},
    task::{Context, Poll},
};

use arsenal_core::locks::IgnorePoison as _;
use bytes::{Buf as _, Bytes};
use futures_util::FutureExt as _;
use tokio::io::{AsyncRead, AsyncReadExt as _, ReadBuf};

use super::{FRAME_HEAD_BYTES, Gate, MESSAGE_HEAD_BYTES, reader::Reader};
use crate::{
    Down, Peer, PeerId, Sink, control_message::ControlMessage, hello::Hello, ractor::outbox,
};

arsenal_core::fuzz_target!(shared_connection, samples(), read);

fn samples() -> Vec<Vec<u8>> {
    let around = |message: &str| {
        let length = (message.len() as u64).to_be_bytes();
        [&b"\x02\xa5\x03\0\0\0abc"[..], &length, message.as_bytes(), b"\xa5\0\0\0\0"].concat()
    };
    let messages = [
        "hello a#1/7\n[::1]:7000 9",
        "note a#1\nprobe 3",
        "note a#1\nheld b#2",
        "\x01\0\0\0\x02\0\0\0\nabc",
    ];
    let long_frame = [&b"\xff\xa5\x01\x20\0\0"[..], &[7; 0x2001]].concat();
    messages.into_iter().map(around).chain([long_frame]).collect()
}

/// Reads an input in several ways and compares the results. Returns true if every byte was
/// delivered.
fn read(input: &[u8]) -> bool {
    let Some((piece, bytes)) = input.split_first() else { return false };
    let piece = usize::from(*piece) + 1;
    let whole = receive(bytes, usize::MAX, true);
    assert_eq!(receive(bytes, piece, true), whole, "the pieces make no difference");
    let early = receive(bytes, piece, false);
    assert!(early.is_cut_off || early == whole, "frames wait for their path");
    message(whole.session.get(MESSAGE_HEAD_BYTES..).unwrap_or_default());

    let framed: usize = whole.frames.iter().map(|frame| FRAME_HEAD_BYTES + frame.len()).sum();
    let delivered = framed + whole.session.len();
    assert!(delivered <= bytes.len(), "no byte is delivered twice");
    delivered == bytes.len()
}

/// Decodes a label and a body as each kind of message. A line break separates them, in place of
/// ractor's encoding, which is not under test.
fn message(bytes: &[u8]) {
    let mut parts = bytes.splitn(2, |byte| *byte == b'\n');
    let (Some(head), Some(body)) = (parts.next(), parts.next()) else { return };
    let label = String::from_utf8_lossy(head);
    if let Some(hello) = Hello::decode(&label, body) {
        let (label, body) = hello.encode();
        assert_eq!(Hello::decode(&label, &body), Some(hello));
    }
    if let Some((sender, note)) = ControlMessage::decode(&label, body) {
        let (label, body) = note.encode(&sender);
        assert_eq!(ControlMessage::decode(&label, &body), Some((sender, note)));
    }
    let frames = outbox::split(body.to_vec(), Some(head.to_vec()));
    for (joined, lengths) in outbox::joined(frames) {
        assert!(body.starts_with(&joined) && head.starts_with(&lengths));
    }
}

/// Everything that the reader has delivered from a connection.
#[derive(Debug, PartialEq)]
struct Received {
    session: Vec<u8>,
    frames: Vec<Bytes>,
    is_cut_off: bool,
}

/// Reads a connection to its end. If the path is not up, it comes up afterwards.
fn receive(bytes: &[u8], piece: usize, is_up: bool) -> Received {
    let gate = Arc::new(Gate::default());
    let inbox = Arc::new(Inbox::default());
    let open = || gate.open(Arc::clone(&inbox) as _, "b#1".parse().expect("a peer"));
    if is_up {
        open();
    }
    let connection = InPieces { rest: Cursor::new(bytes.to_vec()), piece };
    let mut reader = Reader::new(Box::new(connection), Arc::clone(&gate), Arc::default());
    let mut session = Vec::new();
    let end = reader.read_to_end(&mut session).now_or_never().expect("all bytes are there");
    open();
    let frames = inbox.0.lock().ignore_poison().clone();
    Received { session, frames, is_cut_off: end.is_err() }
}

/// A connection that delivers at most `piece` bytes with each read.
struct InPieces {
    rest: Cursor<Vec<u8>>,
    piece: usize,
}

impl AsyncRead for InPieces {
    fn poll_read(
        mut self: Pin<&mut Self>,
        _: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let length = self.piece.min(self.rest.remaining()).min(out.remaining());
        out.put_slice(self.rest.chunk().split_at(length).0);
        self.rest.advance(length);
        Poll::Ready(Ok(()))
    }
}

/// A sink that collects the frames.
#[derive(Default)]
struct Inbox(Mutex<Vec<Bytes>>);

impl Sink for Inbox {
    fn frame(&self, _: &PeerId, frame: Bytes) {
        self.0.lock().ignore_poison().push(frame);
    }
    fn up(&self, _: &Peer) {}
    fn down(&self, _: &PeerId, _: Down) {}
    fn datagram(&self, _: SocketAddr, _: Bytes) {}
}
