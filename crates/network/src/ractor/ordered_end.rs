//! Lets a dialled session end only after the node server has learnt the name of the other end.
//!
//! A session that dialled sends that name to the node server, and does not wait for an answer. ractor
//! lets the end of an actor overtake the messages in the mailbox of its supervisor. So a node server
//! that is behind would report a session without a name, and a peer with another secret would look
//! like one that closed the connection without a word. An accepted session waits for the node server
//! by itself, for up to 500 ms.
//!
//! The end of a path is not held back: its peer is known, and must be reported as lost at once.

use std::{
    io,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll, ready},
};

use futures_util::{FutureExt as _, future::BoxFuture};
use ractor_cluster::{BoxRead, BoxWrite, ClusterBidiStream};
use tokio::io::{AsyncRead, ReadBuf};

use super::{
    server::Server,
    shared_stream::{Gate, SessionStream},
};

/// A dialled connection. Until it is a path, its end reaches the session only after the node server
/// has handled the earlier messages of that session.
pub(super) struct OrderedEnd {
    pub(super) stream: SessionStream,
    pub(super) gate: Arc<Gate>,
    pub(super) server: Server,
}

impl ClusterBidiStream for OrderedEnd {
    fn split(self: Box<Self>) -> (BoxRead, BoxWrite) {
        let Self { stream, gate, server } = *self;
        let (half, writer) = Box::new(stream).split();
        (Box::new(Reader { half, gate, server, ending: None }), writer)
    }

    fn peer_label(&self) -> Option<String> {
        self.stream.peer_label()
    }
}

struct Reader {
    half: BoxRead,
    gate: Arc<Gate>,
    server: Server,
    /// The result of the read that found the end, while it is held back.
    ending: Option<BoxFuture<'static, io::Result<()>>>,
}

impl AsyncRead for Reader {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let mut ending = if let Some(ending) = self.ending.take() {
            ending
        } else {
            let room = out.remaining();
            let result = ready!(Pin::new(&mut self.half).poll_read(cx, out));
            let has_ended = result.is_err() || (room > 0 && out.remaining() == room);
            if !has_ended || !self.gate.is_early() {
                return Poll::Ready(result);
            }
            hold_back(result, self.server.clone()).boxed()
        };
        let polled = ending.poll_unpin(cx);
        if polled.is_pending() {
            self.ending = Some(ending);
        }
        polled
    }
}

/// Returns the result once the node server has answered, has ended, or has taken too long.
async fn hold_back(result: io::Result<()>, server: Server) -> io::Result<()> {
    server.sessions().await;
    result
}
