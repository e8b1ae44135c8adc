//! Conversion of replies of any type to JSON.

use ractor::{
    RpcReplyPort,
    concurrency::{oneshot, spawn},
};
use serde::Serialize;

use super::{MessageError, Reply, encode};
use crate::trace::ReplyWatch;

/// The reply to a message that is being created.
#[doc(hidden)]
#[derive(Default)]
pub struct Replies {
    reply: Option<Reply>,
}

impl Replies {
    /// Returns a reply port for the message. The port stays open until the actor drops it, even if
    /// the caller has stopped waiting for the reply. Many handlers fail if they cannot reply, and a
    /// caller that gives up, or never wanted the reply, must not end an actor that way. The task
    /// ends with the port.
    pub fn port<R: Serialize + Send + 'static>(&mut self) -> RpcReplyPort<R> {
        let (port, reply) = oneshot::<R>();
        let (encoded, wanted) = oneshot();
        let watch = ReplyWatch::of_port();
        spawn(async move {
            let reply = reply.await.map_err(|_closed| MessageError::NoReply);
            if let (Ok(_), Some(watch)) = (&reply, watch) {
                watch.replied();
            }
            if encoded.is_closed() {
                return;
            }
            let reply = reply.and_then(|reply| encode(&reply).map_err(MessageError::Unencodable));
            // The caller may have given up meanwhile.
            drop(encoded.send(reply));
        });
        self.reply =
            Some(Box::pin(async move { wanted.await.unwrap_or(Err(MessageError::NoReply)) }));
        port.into()
    }

    /// Returns the future reply, if the message has a port.
    pub(super) fn into_reply(self) -> Option<Reply> {
        self.reply
    }
}

impl std::fmt::Debug for Replies {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Replies").field("is_wanted", &self.reply.is_some()).finish()
    }
}
