//! One authenticated session, and the link over it to the agent of the other side.

use std::{
    fmt,
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use bytes::Bytes;
use ractor::{ActorCell, ActorId, ActorRef, message::SerializedMessage};
use ractor_cluster::{NodeSessionMessage, node::NodeServerSessionInformation};
use tokio::{runtime::Handle, task::yield_now};

use super::{
    agent::{agents_of, cluster_of},
    outbox::{Outbox, Way, joined},
    shared_stream::Frames,
};
use crate::{ClusterName, PeerId, SendError, Sink, paths::Dialled};

/// The link to the agent of a peer, through ractor's mirror of that agent. The mirror must never
/// leave this type: `stop` or `kill` on a mirror ends the local proxy, leaves the remote actor
/// running, and ends the whole session.
pub(super) struct RactorLink {
    mirror: ActorCell,
    session: ActorId,
    /// The actor that ends the session; `None` if the session belongs to the program.
    closes: Option<ActorRef<NodeSessionMessage>>,
    dialled: Option<SocketAddr>,
    /// The frames of the connection; `None` if the program opened it.
    frames: Option<Frames>,
    /// True if the other end reads frames beside the messages of the session.
    takes_frames: AtomicBool,
    /// True if the other end can take several frames in one message.
    takes_batches: AtomicBool,
    outbox: Outbox,
}

/// The metadata of a hello message contain this if the sender can take several frames in one
/// message. The first releases have no metadata, and ignore them.
const TAKES_BATCHES: u8 = 1;

/// The metadata of a hello message contain this if the sender reads frames beside the messages of
/// the session.
const TAKES_FRAMES: u8 = 2;

impl RactorLink {
    /// Returns the peer at the other end of a session that is ready, and the link to it; `None` if
    /// the other side has no agent.
    pub(super) fn of(session: &NodeServerSessionInformation) -> Option<(PeerId, Self)> {
        let mut agents = agents_of(session.node_id).into_iter();
        // A session with two agents does not identify its peer.
        let (Some((peer, mirror)), None) = (agents.next(), agents.next()) else { return None };
        let dialled = if session.is_server { None } else { session.peer_addr.parse().ok() };
        let closes = Some(session.actor.clone());
        let session = session.actor.get_id();
        Some((peer, Self { closes, dialled, ..Self::lent(mirror, session) }))
    }

    /// Creates a link over a session of the program, to the agent behind this mirror.
    pub(super) fn lent(mirror: ActorCell, session: ActorId) -> Self {
        Self {
            mirror,
            session,
            closes: None,
            dialled: None,
            frames: None,
            takes_frames: AtomicBool::new(false),
            takes_batches: AtomicBool::new(false),
            outbox: Outbox::default(),
        }
    }

    /// Adds the frames of the connection.
    pub(super) fn with_frames(self, frames: Option<Frames>) -> Self {
        Self { frames, ..self }
    }

    /// Returns the name of the cluster of the other end.
    pub(super) fn cluster(&self) -> Option<ClusterName> {
        cluster_of(self.mirror.get_id())
    }

    /// Notes what the metadata of a hello message say of the other end.
    pub(super) fn greeted_with(&self, metadata: Option<&[u8]>) {
        let says = |what| metadata.is_some_and(|metadata| metadata.contains(&what));
        if says(TAKES_BATCHES) {
            self.takes_batches.store(true, Ordering::Relaxed);
        }
        if says(TAKES_FRAMES) {
            self.takes_frames.store(true, Ordering::Relaxed);
        }
    }

    /// Returns the frames of the connection, if the other end reads them. This is known before the
    /// path is up, and never changes afterwards, so all frames of a path stay in order.
    fn direct(&self) -> Option<&Frames> {
        self.frames.as_ref().filter(|_| self.takes_frames.load(Ordering::Relaxed))
    }

    /// Delivers the frames of the connection from now on, because the path is up.
    pub(super) fn open_frames(&self, sink: Arc<dyn Sink>, peer: PeerId) {
        if let Some(frames) = &self.frames {
            frames.gate.open(sink, peer);
        }
    }

    /// Ends the frames of the connection, because the path is gone.
    pub(super) fn shut_frames(&self) {
        if let Some(frames) = &self.frames {
            frames.gate.close();
            // The session ends next. If the peer does not read, it could take long to do so.
            frames.writer.close();
        }
    }

    /// Lets the runtime `borrower` read the frames of the connection for a moment. `home` watches over that.
    pub(super) fn lend_connection(&self, borrower: &Handle, home: &Handle) {
        if let Some(frames) = self.direct() {
            frames.lend(borrower, home);
        }
    }

    /// Sends a frame, together with others if there are many.
    pub(super) fn send_frame(
        self: Arc<Self>,
        label: Arc<str>,
        frame: Bytes,
        runtime: &Handle,
    ) -> Result<(), SendError> {
        if let Some(frames) = self.direct() {
            return frames.writer.send(&frame, false);
        }
        if !self.takes_batches.load(Ordering::Relaxed) {
            return self.send(&label, frame.into(), None);
        }
        self.outbox.put(frame, |way| match way {
            Way::Direct(frame) => self.send(&label, frame.into(), None),
            Way::Waits => Ok(()),
            Way::Flush => {
                runtime.spawn(Arc::clone(&self).flush(label));
                Ok(())
            }
        })
    }

    /// Sends a frame behind those that wait, without waiting for more.
    pub(super) fn send_frame_at_once(&self, label: &str, frame: Bytes) -> Result<(), SendError> {
        if let Some(frames) = self.direct() {
            return frames.writer.send(&frame, true);
        }
        self.outbox.put_last(frame, |mut frames| match frames.pop() {
            Some(frame) if frames.is_empty() => self.send(label, frame.into(), None),
            last => {
                frames.extend(last);
                let mut messages = joined(frames).into_iter();
                messages.try_for_each(|(body, lengths)| self.send(label, body, Some(lengths)))
            }
        })
    }

    async fn flush(self: Arc<Self>, label: Arc<str>) {
        // Whoever can run now adds its frames first.
        yield_now().await;
        let send = |frames| {
            for (body, lengths) in joined(frames) {
                // An error means that the path has ended, and the frames are lost with it.
                let _gone = self.send(&label, body, Some(lengths));
            }
        };
        while self.outbox.flush(send) {
            yield_now().await;
        }
    }

    /// Hands a hello message to the session.
    pub(super) fn greet(&self, label: &str, body: Vec<u8>) -> Result<(), SendError> {
        let mut metadata = vec![TAKES_BATCHES];
        metadata.extend(self.frames.is_some().then_some(TAKES_FRAMES));
        self.send(label, body, Some(metadata))
    }

    /// Hands a message to the session. This does not wait, and does not report whether the message
    /// arrives.
    pub(super) fn send(
        &self,
        label: &str,
        body: Vec<u8>,
        metadata: Option<Vec<u8>>,
    ) -> Result<(), SendError> {
        let message = SerializedMessage::Cast { variant: label.to_owned(), args: body, metadata };
        // The error contains the whole message, and otherwise says only that the mirror is gone.
        self.mirror.send_serialized(message).map_err(|_gone| SendError::NoPath)
    }

    /// Ends the session, and with it the connection. A session of the program stays open.
    pub(super) fn close(&self) {
        if let Some(session) = &self.closes {
            session.stop(Some(String::from("the path ended")));
        }
    }

    pub(super) const fn session(&self) -> ActorId {
        self.session
    }
}

impl Dialled for Arc<RactorLink> {
    fn dialled(&self) -> Option<SocketAddr> {
        self.dialled
    }
}

impl fmt::Debug for RactorLink {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Link").field("session", &self.session()).finish_non_exhaustive()
    }
}
