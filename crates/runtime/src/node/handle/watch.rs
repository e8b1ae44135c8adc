//! Follows a process of any node, and tells apart why it is no longer there.

use std::{sync::Arc, time::Duration};

use arsenal_actors::instrument::End;
use arsenal_core::{
    name::NodeName,
    process::{ProcessAddress, ProcessId},
};
use arsenal_directory::names::NameChange;
use arsenal_network::Down;
use futures_util::future::OptionFuture;
use tokio::time::{Instant, sleep, timeout};

use super::{Recipient, Unreached};
use crate::node::{
    ClusterNode,
    direct::{DirectAnswer, DirectRequest},
};

/// The time after which a node answers that a process still runs. Shorter than the longest wait of a request.
const STILL_RUNS_AFTER: Duration = Duration::from_secs(30);

/// Time for the answer to arrive on top of that.
const PATIENCE: Duration = Duration::from_secs(2);

/// The pause before a node that does not answer is asked again, unless the members or the name change first.
const ASK_AGAIN_AFTER: Duration = Duration::from_millis(500);

/// The time in which a process with a name may appear somewhere else.
const MOVED_WITHIN: Duration = Duration::from_secs(2);

/// The fate of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Watched {
    /// The process has ended, with this reason. No event follows.
    Ended(String),
    /// Another process has its name now: it was moved or restarted.
    Moved(ProcessId),
    /// The node of the process cannot be reached. The process may still run.
    CutOff(NodeName),
    /// The node of the process can be reached again, and the process still runs.
    Back,
}

/// Follows a process. Create it with [`Handle::watch`](super::Handle::watch).
#[derive(Debug)]
pub struct Watch {
    runtime: Arc<ClusterNode>,
    recipient: Recipient,
    process: ProcessId,
    is_cut_off: bool,
    has_ended: bool,
}

/// The state of a process, as its node knows it.
enum Seen {
    Runs,
    Ended(String),
    Unknown,
}

impl Watch {
    pub(super) fn of(recipient: &Recipient) -> Result<Self, Unreached> {
        let runtime = ClusterNode::current().ok_or(Unreached::NoNode)?;
        let in_sandbox = runtime.in_sandbox(recipient);
        let recipient = in_sandbox.as_ref().unwrap_or(recipient);
        let process = match recipient {
            Recipient::Process(id) => id.clone(),
            Recipient::Name(scope, name) => {
                let found = runtime.directory().names().first(scope, name);
                found.ok_or_else(|| Unreached::NoProcess(recipient.clone()))?.0
            }
        };
        let recipient = recipient.clone();
        Ok(Self { runtime, recipient, process, is_cut_off: false, has_ended: false })
    }

    /// Returns the process that is followed at the moment.
    pub const fn process(&self) -> &ProcessId {
        &self.process
    }

    /// Waits until something happens to the process. Returns `None` once it has ended.
    pub async fn next(&mut self) -> Option<Watched> {
        if self.has_ended {
            return None;
        }
        loop {
            let mut members = self.runtime.members_changed.subscribe();
            match self.look().await {
                Seen::Runs if self.is_cut_off => {
                    self.is_cut_off = false;
                    return Some(Watched::Back);
                }
                Seen::Runs => {}
                Seen::Ended(why) => {
                    if let Some(process) = self.successor().await {
                        (self.process, self.is_cut_off) = (process.clone(), false);
                        return Some(Watched::Moved(process));
                    }
                    self.has_ended = true;
                    return Some(Watched::Ended(why));
                }
                Seen::Unknown if self.is_cut_off => {
                    let change = self.next_change_of_name();
                    // Another node may have taken the process over meanwhile.
                    if let Some(process) = self.other_holder() {
                        (self.process, self.is_cut_off) = (process.clone(), false);
                        return Some(Watched::Moved(process));
                    }
                    let name_changes = OptionFuture::from(change.map(NameChange::happened));
                    tokio::select! {
                        biased;
                        Some(()) = name_changes => {}
                        _ = members.changed() => {}
                        () = sleep(ASK_AGAIN_AFTER) => {}
                    }
                }
                Seen::Unknown => {
                    self.is_cut_off = true;
                    return Some(Watched::CutOff(self.process.node.clone()));
                }
            }
        }
    }

    /// Waits until the process ends, or its node can no longer be reached, but not for ever.
    async fn look(&self) -> Seen {
        let ProcessId { node, generation, .. } = &self.process;
        if *node == self.runtime.me().id.name {
            let wait = if self.is_cut_off { Duration::ZERO } else { STILL_RUNS_AFTER };
            return seen(self.runtime.end_of_process(&self.process, wait).await);
        }
        if let Some(why) = self.lost_with_node() {
            return Seen::Ended(why);
        }
        let peer = self.runtime.directory_host().peer(node);
        let Some(peer) = peer.filter(|peer| peer.generation == *generation) else {
            return Seen::Unknown;
        };
        let wait = if self.is_cut_off { Duration::ZERO } else { STILL_RUNS_AFTER };
        let wait_ms = u32::try_from(wait.as_millis()).unwrap_or(u32::MAX);
        let request = DirectRequest::AwaitEnd { process: self.process.clone(), wait_ms };
        match self.runtime.watch_at(&peer, &request, wait + PATIENCE).await {
            Ok(DirectAnswer::End(end)) => seen(end),
            Ok(_) | Err(_) => {
                // The path may have been closed because the node has ended.
                self.lost_with_node().map_or(Seen::Unknown, Seen::Ended)
            }
        }
    }

    /// Returns the reason if the node of the process has ended, and the process with it.
    fn lost_with_node(&self) -> Option<String> {
        let ProcessId { node, generation, .. } = &self.process;
        let members = self.runtime.members();
        let state = members.others().get(node)?;
        if state.generation > *generation {
            return Some(format!("node `{node}` has restarted"));
        }
        let is_closed = matches!(state.lost, Some((_, Down::Closed)));
        let is_down = state.status == arsenal_core::membership::NodeStatus::Down;
        (state.path.is_none() && is_closed && is_down).then(|| format!("node `{node}` has ended"))
    }

    /// Returns another process that has the name.
    fn other_holder(&self) -> Option<ProcessId> {
        let Recipient::Name(scope, name) = &self.recipient else { return None };
        let found = self.runtime.directory().names().find(scope, name).into_iter();
        found.map(|entry| entry.process).find(|process| *process != self.process)
    }

    /// Returns the process that gets the name after the watched process.
    async fn successor(&self) -> Option<ProcessId> {
        let Recipient::Name(scope, name) = &self.recipient else { return None };
        let until = Instant::now() + MOVED_WITHIN;
        loop {
            let change = self.runtime.directory().names().next_change(scope, name);
            let other = self.other_holder();
            if other.is_some() || !self.runtime.is_expected(name) || Instant::now() >= until {
                return other;
            }
            self.runtime.until_news_of_child(change, until).await;
        }
    }

    /// Returns the next change of the name of the process; `None` if it is watched by its id.
    fn next_change_of_name(&self) -> Option<NameChange> {
        let Recipient::Name(scope, name) = &self.recipient else { return None };
        Some(self.runtime.directory().names().next_change(scope, name))
    }
}

fn seen(end: Option<String>) -> Seen {
    end.map_or(Seen::Runs, Seen::Ended)
}

impl ClusterNode {
    /// Waits for the end of a process of this node. Returns the reason; `None` if it still runs after this
    /// time.
    pub(crate) async fn end_of_process(&self, id: &ProcessId, wait: Duration) -> Option<String> {
        let cell = match self.processes().find(&ProcessAddress::Id(id.clone())) {
            Ok(cell) => cell,
            Err(error) => return Some(error.to_string()),
        };
        // The future of ractor waits without a limit of its own.
        timeout(wait, cell.wait(None)).await.ok()?.ok();
        // Its record follows a moment later.
        let end = self.processes().history().end_of(id.local).map(|ended| ended.end);
        Some(match end {
            Some(End::Failed { error, .. }) => error,
            Some(End::Killed) => String::from("it was killed"),
            Some(End::Stopped) | None => String::from("it was stopped"),
        })
    }
}
