//! Moves a running child or entity to another node, with its state and without losing a message.
//!
//! The source pauses the process between two messages and reads its state. The target takes the child: that is
//! the only point of no return. Then the source passes on every message that still waits, and ends its copy. If
//! the answer of the target is lost, the process stays paused until it is known who has the child.

use std::{sync::Arc, time::Duration};

use arsenal_actors::instrument::records;
use arsenal_core::{
    membership::{NodeStatus, Ran},
    name::NodeName,
    process::ProcessName,
};
use arsenal_directory::{
    Scope,
    agreement::{Answer, Command, Revision},
};
use arsenal_network::PeerId;
use arsenal_runtime::node::ClusterNode;
use ractor::ActorCell;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::value::RawValue;
use tokio::time::{Instant, sleep};

use super::{ChildClass, Departure, DesiredChild};

/// Maximum time for the target to take a child.
const TAKEN_WITHIN: Duration = Duration::from_secs(5);

/// The interval at which an unclear move is looked at.
const LOOK_EVERY: Duration = Duration::from_millis(250);

/// A request to the supervisor of another node. Its variants are the first two of all direct requests between nodes, so
/// there can be no more. [`Circumstances`] may follow a request; without them, the request is about a child.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum DirectRequest {
    /// To run a child from now on.
    TakeChild(TakeChild),
    /// Asks whether the node runs a child.
    HasChild(String),
}

/// The facts that follow a request.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Circumstances {
    /// The scope of the claim.
    pub(super) scope: Scope,
    /// True if the sender shuts down. Its first moves arrive before the gossip that tells so.
    #[serde(deserialize_with = "false_if_absent")]
    pub(super) is_leaving: bool,
}

/// Reads a flag at the end of a request, where not every sender has one.
#[expect(clippy::unnecessary_wraps, reason = "serde needs this signature")]
fn false_if_absent<'de, D: Deserializer<'de>>(deserializer: D) -> Result<bool, D::Error> {
    Ok(bool::deserialize(deserializer).unwrap_or(false))
}

/// The answer.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum DirectAnswer {
    Taken(TakeAnswer),
    Has(bool),
}

/// A child that a node is to run from now on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TakeChild {
    pub(super) name: ProcessName,
    /// The [`DesiredChild`] as JSON: the list of children may arrive later.
    pub(super) child: String,
    /// The revision of that list on the node that sent this.
    pub(super) known_at: Revision,
    /// The node that it runs on now, or that it ran on.
    pub(super) from: Option<NodeName>,
    /// Set if the child moves.
    pub(super) moves: Option<Moves>,
}

/// The present owner of a child that moves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Moves {
    /// The stamp of its claim, or its epoch.
    pub(super) stamp: u64,
    /// The state of its process, as JSON.
    pub(super) state: Option<String>,
}

/// The answer of that node.
pub(crate) type TakeAnswer = Result<(), String>;

/// The outcome of a move, for the node that the child was on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Moved {
    /// The child runs on the other node.
    Gone(NodeName),
    /// The child still runs on this node.
    Stayed {
        why: String,
        /// The new epoch of a strict child, if it got one.
        epoch: Option<Revision>,
    },
}

impl Moved {
    const fn stayed(why: String) -> Self {
        Self::Stayed { why, epoch: None }
    }
}

/// A child or an entity that runs here and is to run somewhere else.
pub(super) struct Leaving {
    pub(super) node: Arc<ClusterNode>,
    /// The scope of its claim.
    pub(super) scope: Scope,
    pub(super) name: ProcessName,
    pub(super) child: Arc<DesiredChild>,
    pub(super) cell: ActorCell,
    /// The stamp of its claim, or its epoch.
    pub(super) stamp: u64,
    pub(super) to: NodeName,
}

impl Leaving {
    /// Moves the child. The future must run to its end, even if the request for the move is gone.
    pub(super) async fn go(self) -> Moved {
        let departure = Departure::begin(&self.node, self.name.clone(), self.cell.clone());
        let state = departure.state().await;
        self.go_with(departure, state).await
    }

    /// Moves a process that is paused, unless its state could not be read.
    pub(super) async fn go_with(
        self,
        departure: Departure,
        state: Result<Option<Box<RawValue>>, String>,
    ) -> Moved {
        let moved = match state {
            Ok(state) => self.give(state.map(|state| state.get().to_owned())).await,
            Err(why) => Moved::stayed(why),
        };
        match moved {
            Moved::Gone(_) => {
                departure.finish(Duration::from_millis(self.child.shutdown_ms.into())).await;
            }
            Moved::Stayed { .. } => departure.cancel(),
        }
        moved
    }

    async fn give(&self, state: Option<String>) -> Moved {
        let Some(peer) = self.target() else {
            return Moved::stayed(format!("node `{}` does not answer", self.to));
        };
        let request = DirectRequest::TakeChild(TakeChild {
            name: self.name.clone(),
            child: serde_json::to_string(&*self.child).expect("it has only text keys"),
            known_at: self.node.directory().agreement().revision(),
            from: Some(self.node.me().id.name.clone()),
            moves: Some(Moves { stamp: self.stamp, state }),
        });
        let circumstances = Circumstances {
            scope: self.scope.clone(),
            is_leaving: self.node.directory().is_leaving(),
        };
        let asked_at = Instant::now();
        match self.node.ask_directly(&peer, &(request, circumstances), TAKEN_WITHIN).await {
            Ok(DirectAnswer::Taken(Ok(()))) => Moved::Gone(self.to.clone()),
            // The target may have asked the voters, and not know their answer.
            Ok(DirectAnswer::Taken(Err(why))) if self.child.class == ChildClass::Strict => {
                match self.find_out(&peer, asked_at).await {
                    Moved::Stayed { epoch, .. } => Moved::Stayed { why, epoch },
                    gone @ Moved::Gone(_) => gone,
                }
            }
            Ok(DirectAnswer::Taken(Err(why))) => Moved::stayed(why),
            Err(error) if error.ran() == Ran::No => {
                Moved::stayed(format!("node `{}` does not answer", self.to))
            }
            // Taken or not: after the deadline, it will not be taken any more.
            Ok(DirectAnswer::Has(_)) | Err(_) => self.find_out(&peer, asked_at).await,
        }
    }

    /// Finds out who has the child after the answer was lost.
    async fn find_out(&self, peer: &PeerId, asked_at: Instant) -> Moved {
        loop {
            let why = || format!("node `{}` did not accept it", self.to);
            if self.child.class == ChildClass::Strict {
                // The child gets a new epoch here. From then on, nobody can move it by its old one.
                let agreement = self.node.directory().agreement();
                let Some(session) = agreement.session() else {
                    sleep(LOOK_EVERY).await;
                    continue;
                };
                let scope = self.scope.clone();
                let name = self.name.clone();
                let renew = Command::Move { scope, name, epoch: self.stamp, to: session };
                match self.node.decide(renew, TAKEN_WITHIN).await {
                    Ok(Answer::Done(epoch)) => {
                        if let Some(record) = records::get(self.cell.get_id().pid()) {
                            record.renew_screen(epoch);
                        }
                        return Moved::Stayed { why: why(), epoch: Some(epoch) };
                    }
                    Ok(_) => return Moved::Gone(self.to.clone()),
                    Err(_undecided) => {
                        sleep(LOOK_EVERY).await;
                        continue;
                    }
                }
            }
            sleep(LOOK_EVERY).await;
            let request = DirectRequest::HasChild(self.name.to_string());
            match self.node.ask_directly(peer, &(request, &self.scope), LOOK_EVERY).await {
                Ok(DirectAnswer::Has(true)) => return Moved::Gone(self.to.clone()),
                // Until then, its copy may still be starting.
                Ok(_) if asked_at.elapsed() > TAKEN_WITHIN + LOOK_EVERY => {
                    return Moved::stayed(why());
                }
                // Its copy ended with the node, if there was one.
                Err(_) if self.is_target_gone(peer) => return Moved::stayed(why()),
                Ok(_) | Err(_) => {}
            }
        }
    }

    fn target(&self) -> Option<PeerId> {
        let members = self.node.members();
        let state = members.others().get(&self.to).filter(|state| state.path.is_some())?;
        Some(PeerId { name: self.to.clone(), generation: state.generation })
    }

    fn is_target_gone(&self, peer: &PeerId) -> bool {
        let members = self.node.members();
        members.others().get(&self.to).is_none_or(|state| {
            state.generation != peer.generation
                || matches!(state.status, NodeStatus::Down | NodeStatus::Left)
        })
    }
}

#[cfg(test)]
mod tests {
    use arsenal_runtime::node::{direct, entities_scope};

    use super::*;

    #[test]
    fn nodes_that_know_only_the_scope_and_those_with_the_flag_understand_each_other() {
        let scope = entities_scope().clone();
        let request = DirectRequest::HasChild(String::from("cart/7"));

        let with_scope = direct::encode(&(&request, &scope));
        let (_, read) = direct::decode_both::<DirectRequest, _>(&with_scope).unwrap();
        assert_eq!(read, Some(Circumstances { scope: scope.clone(), is_leaving: false }));

        let leaving = Circumstances { scope: scope.clone(), is_leaving: true };
        let with_flag = direct::encode(&(&request, &leaving));
        assert_eq!(direct::decode_both::<DirectRequest, _>(&with_flag).unwrap().1, Some(leaving));
        assert_eq!(direct::decode_both::<DirectRequest, _>(&with_flag).unwrap().1, Some(scope));
    }
}
