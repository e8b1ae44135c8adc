//! Delivers the frames of a connection while its path is up.

use std::{io, sync::Arc, sync::Mutex};

use arsenal_core::locks::IgnorePoison as _;
use bytes::Bytes;

use crate::{PeerId, Sink};

/// The maximum number and total length of frames that arrive before the path is up at this end. A
/// peer sends nothing but pings until one of them was answered.
const EARLY_FRAMES_MAX: usize = 64;
const EARLY_BYTES_MAX: usize = 64 << 10;

/// The receiver of the frames of one connection. The lock is held while frames are delivered, so
/// that they never overlap with the events of the path.
#[derive(Default)]
pub(in super::super) struct Gate(Mutex<Delivery>);

enum Delivery {
    /// The hello message that opens the path is still on its way through the session.
    Early(Vec<Bytes>),
    Open(Arc<dyn Sink>, PeerId),
    Closed,
}

impl Default for Delivery {
    fn default() -> Self {
        Self::Early(Vec::new())
    }
}

impl Gate {
    /// Delivers frames, or keeps them until the path is up. Takes them out of `frames`.
    pub(super) fn deliver(&self, frames: &mut Vec<Bytes>) -> io::Result<()> {
        match &mut *self.0.lock().ignore_poison() {
            Delivery::Open(sink, from) => {
                frames.drain(..).for_each(|frame| sink.frame(from, frame));
            }
            Delivery::Early(early) => {
                early.append(frames);
                let bytes: usize = early.iter().map(Bytes::len).sum();
                if early.len() > EARLY_FRAMES_MAX || bytes > EARLY_BYTES_MAX {
                    return Err(io::Error::new(
                        io::ErrorKind::InvalidData,
                        "too many frames before the path was up",
                    ));
                }
            }
            Delivery::Closed => frames.clear(),
        }
        Ok(())
    }

    /// Returns true if a frame of this length may arrive. Before the path is up, the other end may not
    /// have proved yet who it is.
    pub(super) fn takes(&self, length: usize) -> bool {
        length <= EARLY_BYTES_MAX || !self.is_early()
    }

    /// Returns true if the connection has not become a path yet.
    pub(in super::super) fn is_early(&self) -> bool {
        matches!(*self.0.lock().ignore_poison(), Delivery::Early(_))
    }

    /// Returns true if so many frames wait for their path.
    #[cfg(test)]
    pub(super) fn has_early(&self, count: usize) -> bool {
        matches!(&*self.0.lock().ignore_poison(), Delivery::Early(early) if early.len() == count)
    }

    /// Delivers all frames to the sink from now on: the path to this peer is up.
    pub(in super::super) fn open(&self, sink: Arc<dyn Sink>, peer: PeerId) {
        let mut delivery = self.0.lock().ignore_poison();
        if let Delivery::Early(early) = &mut *delivery {
            early.drain(..).for_each(|frame| sink.frame(&peer, frame));
            *delivery = Delivery::Open(sink, peer);
        }
    }

    /// Drops all frames from now on. When this returns, no frame is being delivered.
    pub(in super::super) fn close(&self) {
        *self.0.lock().ignore_poison() = Delivery::Closed;
    }
}
