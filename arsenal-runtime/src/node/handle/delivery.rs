//! Messages to processes of another node, as they are sent, and their delivery there.

use std::{sync::Arc, time::Duration};

use arsenal_core::process::ProcessAddress;
use futures_util::future::{BoxFuture, ready};
use ractor::{ActorCell, RpcReplyPort, concurrency::oneshot, message::SerializedMessage};
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use super::Recipient;
use crate::node::ClusterNode;

/// A message to a process of another node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Delivery {
    pub(super) to: Recipient,
    pub(super) variant: String,
    pub(super) arguments: Vec<u8>,
    pub(super) is_call: bool,
}

/// The fate of the message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Delivered {
    /// It is in the mailbox.
    Accepted,
    /// The reply to a call.
    Reply(Vec<u8>),
    /// The process dropped the reply port, or ended.
    NoReply,
    /// The process is not on this node.
    NotHere,
}

impl ClusterNode {
    /// Puts a message into the mailbox of a process of this node, before this function returns. The future
    /// waits for the reply.
    pub(crate) fn deliver(
        self: &Arc<Self>,
        delivery: Delivery,
        time_left: Duration,
    ) -> BoxFuture<'static, Delivered> {
        let Some(cell) = self.recipient_here(&delivery.to) else {
            return Box::pin(ready(Delivered::NotHere));
        };
        let Delivery { variant, arguments: args, is_call, .. } = delivery;
        if !is_call {
            let message = SerializedMessage::Cast { variant, args, metadata: None };
            let sent = cell.send_serialized(message);
            let delivered = sent.map_or(Delivered::NotHere, |()| Delivered::Accepted);
            return Box::pin(ready(delivered));
        }
        let (port, reply) = oneshot::<Vec<u8>>();
        let reply_port: RpcReplyPort<Vec<u8>> = (port, time_left).into();
        let message = SerializedMessage::Call { variant, args, reply: reply_port, metadata: None };
        if cell.send_serialized(message).is_err() {
            return Box::pin(ready(Delivered::NotHere));
        }
        Box::pin(async move {
            match timeout(time_left, reply).await {
                Ok(Ok(reply)) => Delivered::Reply(reply),
                Ok(Err(_)) | Err(_) => Delivered::NoReply,
            }
        })
    }

    /// Returns a process of this node.
    pub(super) fn recipient_here(&self, recipient: &Recipient) -> Option<ActorCell> {
        let id = match recipient {
            Recipient::Process(id) => id.clone(),
            Recipient::Name(scope, name) => self.directory().names().first(scope, name)?.0,
        };
        self.processes().find(&ProcessAddress::Id(id)).ok()
    }

    /// Sends a message on to whoever has the name of a process now, because this node no longer does.
    pub(crate) async fn forward(self: Arc<Self>, recipient: Recipient, message: SerializedMessage) {
        if let Err(error) = self.transmit(&recipient, message, None, true).await {
            tracing::warn!(%recipient, %error, "a message to a process that has moved was lost");
        }
    }
}
