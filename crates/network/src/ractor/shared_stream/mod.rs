//! Frames on the connection of a session, beside the messages of the session itself.
//!
//! A message of `ractor_cluster` passes several actors at both ends, which takes longer than most
//! operations. So frames go from the caller to the socket, and from the socket to the sink. Session
//! and frames share one connection: there is one port, one handshake, one proof of the secret, and
//! they end together.
//!
//! A message of the session begins with its length (`u64`, big endian), so its first byte is always
//! zero. A frame begins with [`FRAME`] and its length (`u32`, little endian). Frames are sent only to
//! a peer whose hello message says that it reads them.
//!
//! Sessions that a program opened get their frames as messages.

#[cfg(any(test, fuzzing))]
mod fuzz;
mod gate;
mod loan;
mod reader;
#[cfg(test)]
mod tests;
mod writer;

use std::{
    net::SocketAddr,
    sync::{Arc, Weak},
};

use ractor_cluster::{BoxRead, BoxWrite, ClusterBidiStream};
use tokio::runtime::Handle;

pub(super) use self::gate::Gate;
use self::{
    loan::{Inlet, SessionReader},
    reader::Reader,
    writer::{SessionWriter, Writer},
};

/// The first byte of a frame.
const FRAME: u8 = 0xa5;

/// The bytes before the content of a frame: the first byte, and the length.
const FRAME_HEAD_BYTES: usize = 1 + 4;

/// The bytes before the content of a message of the session.
const MESSAGE_HEAD_BYTES: usize = 8;

/// The frames of one connection, in both directions.
#[derive(Clone)]
pub(super) struct Frames {
    pub(super) writer: Arc<Writer>,
    pub(super) gate: Arc<Gate>,
    inlet: Weak<Inlet>,
}

/// The connection as the session sees it.
pub(super) struct SessionStream {
    peer_addr: SocketAddr,
    reader: SessionReader,
    writer: SessionWriter,
}

/// Divides a connection between a session and frames.
pub(super) fn shared(
    peer_addr: SocketAddr,
    (reader, writer): (BoxRead, BoxWrite),
    runtime: &Handle,
) -> (SessionStream, Frames) {
    let gate = Arc::new(Gate::default());
    let has_read_single = Arc::default();
    let writer = Writer::start(writer, Arc::clone(&has_read_single), runtime);
    let inlet = Inlet::new(Reader::new(reader, Arc::clone(&gate), has_read_single));
    let frames = Frames { writer: Arc::clone(&writer), gate, inlet: Arc::downgrade(&inlet) };
    let session = SessionStream {
        peer_addr,
        reader: SessionReader(inlet),
        writer: SessionWriter::new(writer),
    };
    (session, frames)
}

impl ClusterBidiStream for SessionStream {
    fn split(self: Box<Self>) -> (BoxRead, BoxWrite) {
        (Box::new(self.reader), Box::new(self.writer))
    }

    /// Returns the address, by which the events of the session are matched with their connection.
    fn peer_label(&self) -> Option<String> {
        Some(self.peer_addr.to_string())
    }
}
