//! Finds the process of a message, and sends the message there.

use std::{sync::Arc, time::Duration};

use arsenal_actors::instrument::records;
use arsenal_core::{
    defect::Defect,
    membership::Ran,
    process::{ProcessAddress, ProcessId},
};
use arsenal_directory::Scope;
use ractor::{Message, MessagingErr, message::SerializedMessage};
use tokio::time::{Instant, sleep};

use super::{Delivered, Delivery, Recipient, Unreached};
use crate::node::{
    ClusterNode,
    direct::{DirectAnswer, DirectRequest},
};

/// The time for which a process that moves, or is being restarted, is looked for.
const LOOKED_FOR: Duration = Duration::from_secs(2);

/// The delay before it is looked for again.
const LOOK_AGAIN: Duration = Duration::from_millis(20);

/// The longest time for another node to accept a message without a reply.
const ACCEPTED_WITHIN: Duration = Duration::from_secs(5);

/// Sends a message to a process on any node.
pub(super) async fn send<M: Message>(
    recipient: &Recipient,
    message: M,
    reply_within: Option<Duration>,
) -> Result<(), Unreached> {
    let runtime = ClusterNode::current().ok_or(Unreached::NoNode)?;
    let in_sandbox = runtime.in_sandbox(recipient);
    let recipient = in_sandbox.as_ref().unwrap_or(recipient);
    let process = runtime.locate(recipient, false).await?;
    if process.node != runtime.me().id.name {
        let serialized = message.serialize().map_err(|_error| {
            let name = std::any::type_name::<M>();
            Unreached::WrongMessage(format!("`{name}` cannot be sent to other nodes"))
        })?;
        return runtime.transmit(recipient, serialized, reply_within, false).await;
    }
    let cell = runtime.processes().find(&ProcessAddress::Id(process));
    let cell = cell.map_err(|_gone| Unreached::NoProcess(recipient.clone()))?;
    cell.send_message(message).map_err(|error| match error {
        MessagingErr::InvalidActorType => {
            let name = std::any::type_name::<M>();
            Unreached::WrongMessage(format!("`{recipient}` takes no `{name}`"))
        }
        MessagingErr::ChannelClosed | MessagingErr::SendErr(_) => {
            Unreached::NoProcess(recipient.clone())
        }
    })
}

/// Returns the time for which a process is looked for. A message that is passed on has no sender who could repeat it.
const fn looked_for(is_passed_on: bool) -> Duration {
    if is_passed_on { ACCEPTED_WITHIN } else { LOOKED_FOR }
}

impl ClusterNode {
    /// Returns the recipient that an actor in a sandbox means with a name; `None` if it is the same for all.
    pub(super) fn in_sandbox(&self, recipient: &Recipient) -> Option<Recipient> {
        let Recipient::Name(scope, name) = recipient else { return None };
        if *scope != Scope::default() {
            return None;
        }
        let own = self.scope_here()?;
        let is_known = self.directory().names().first(&own, name).is_some();
        is_known.then(|| Recipient::Name(own, name.clone()))
    }

    /// Returns the process of a recipient. A name without a process may get one in a moment.
    /// `is_passed_on` leaves out the processes of this node that refuse messages.
    async fn locate(
        &self,
        recipient: &Recipient,
        is_passed_on: bool,
    ) -> Result<ProcessId, Unreached> {
        let (scope, name) = match recipient {
            Recipient::Process(id) => return Ok(id.clone()),
            Recipient::Name(scope, name) => (scope, name),
        };
        let names = self.directory().names();
        let until = Instant::now() + looked_for(is_passed_on);
        let refuses = |process: &ProcessId| {
            process.node == self.me().id.name
                && records::get(process.local).is_some_and(|record| record.is_screened_off())
        };
        loop {
            if !is_passed_on && let Some((process, _)) = names.first(scope, name) {
                return Ok(process);
            }
            if is_passed_on {
                let found = names.find(scope, name).into_iter().map(|entry| entry.process);
                let other = found.into_iter().find(|process| !refuses(process));
                if let Some(process) = other {
                    return Ok(process);
                }
            }
            if !self.is_expected(name) || Instant::now() >= until {
                return Err(Unreached::NoProcess(recipient.clone()));
            }
            sleep(LOOK_AGAIN).await;
        }
    }

    /// Sends an encoded message to a process on any node. Passes a reply to the port in the message.
    pub(super) async fn transmit(
        self: &Arc<Self>,
        recipient: &Recipient,
        message: SerializedMessage,
        reply_within: Option<Duration>,
        is_passed_on: bool,
    ) -> Result<(), Unreached> {
        let (variant, arguments, port) = match message {
            SerializedMessage::Cast { variant, args, .. } => (variant, args, None),
            SerializedMessage::Call { variant, args, reply, .. } => (variant, args, Some(reply)),
            SerializedMessage::CallReply(..) => return Ok(()),
        };
        let is_call = port.is_some();
        let delivery = Delivery { to: recipient.clone(), variant, arguments, is_call };
        let request = DirectRequest::Deliver(delivery);
        let within = reply_within.or_else(|| port.as_ref()?.get_timeout());
        let within = within.unwrap_or(ACCEPTED_WITHIN);
        let until = Instant::now() + within.min(looked_for(is_passed_on));
        loop {
            let process = self.locate(recipient, is_passed_on).await?;
            match self.deliver_to(&process, recipient, &request, within).await? {
                Delivered::Accepted => return Ok(()),
                Delivered::Reply(reply) => {
                    // The caller may have given up.
                    let _gone = port.map(|port| port.send(reply));
                    return Ok(());
                }
                Delivered::NoReply => return Err(Unreached::NoReply(recipient.clone())),
                // Its name has not arrived here yet, or the process has just ended.
                Delivered::NotHere if Instant::now() < until => sleep(LOOK_AGAIN).await,
                Delivered::NotHere => return Err(Unreached::NoProcess(recipient.clone())),
            }
        }
    }

    async fn deliver_to(
        self: &Arc<Self>,
        process: &ProcessId,
        recipient: &Recipient,
        request: &DirectRequest,
        within: Duration,
    ) -> Result<Delivered, Unreached> {
        if process.node == self.me().id.name
            && let DirectRequest::Deliver(delivery) = request
        {
            return Ok(self.deliver(delivery.clone(), within).await);
        }
        let no_answer = || Unreached::NoAnswer(recipient.clone());
        let peer = self.directory_host().peer(&process.node).ok_or_else(no_answer)?;
        let mut answer = self.ask_node(&peer, request, within).await;
        while answer.is_err() && Defect::RepeatedMessage.is_present() {
            sleep(LOOK_AGAIN).await;
            answer = self.ask_node(&peer, request, within).await;
        }
        match answer {
            Ok(DirectAnswer::Delivered(delivered)) => Ok(delivered),
            // The node is about to be down, and the process to run somewhere else.
            Err(error) if error.ran() == Ran::No => Ok(Delivered::NotHere),
            Ok(_) | Err(_) => Err(no_answer()),
        }
    }
}
