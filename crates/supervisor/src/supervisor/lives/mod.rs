//! Tells operators of the lives of children and entities: each step is an event, and state that is lost is a finding.
//!
//! An actor has a state that can be lost if its blueprint asks for the state of a move. A durable one loses what it has not
//! saved only if it is discarded.

mod losses;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_actors::{
    child_start::{StartReason, StateUse},
    process::ProcessName,
    recording::Record,
};
use arsenal_core::{
    locks::IgnorePoison as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
};
use arsenal_membership::open::{Change, ChildStep};
use arsenal_node::findings::wording::many;
use arsenal_runtime::node::ClusterNode;
use tokio::time::Instant;

pub(crate) use self::losses::{LossCause, StateLoss};
use super::{requests::redistribution_of, surroundings::is_about_to_leave};

/// The time for which a refused move explains why a state has not left its node.
const REFUSAL_COUNTS_FOR: Duration = Duration::from_mins(1);

/// The part of a node that follows these lives.
#[derive(Debug)]
pub(crate) struct Lives {
    node: Arc<ClusterNode>,
    /// The blueprints that ask for a state.
    stateful: Mutex<BTreeMap<String, Stateful>>,
    losses: Mutex<Vec<StateLoss>>,
    /// The nodes that were shutting down at their last move to this one.
    leaving: Mutex<BTreeSet<NodeName>>,
}

#[derive(Clone, Debug, Default)]
struct Stateful {
    is_durable: bool,
    last_refusal: Option<Refusal>,
}

/// A move that has failed.
#[derive(Clone, Debug)]
struct Refusal {
    reason: String,
    at: Instant,
}

/// One child or entity.
#[derive(Clone, Copy)]
pub(super) struct Life<'a> {
    lives: &'a Lives,
    name: &'a ProcessName,
    blueprint: &'a str,
}

impl Lives {
    pub(super) fn new(node: Arc<ClusterNode>) -> Self {
        Self {
            node,
            stateful: Mutex::default(),
            losses: Mutex::default(),
            leaving: Mutex::default(),
        }
    }

    pub(super) const fn of<'a>(&'a self, name: &'a ProcessName, blueprint: &'a str) -> Life<'a> {
        Life { lives: self, name, blueprint }
    }

    /// Returns true on the one node that tells what all have seen of another one.
    pub(super) fn speaks_for(&self, other: &NodeName) -> bool {
        let view = self.node.view();
        let staying = view
            .members
            .iter()
            .filter(|member| member.status == NodeStatus::Up && member.name != *other);
        staying.map(|member| &member.name).min() == Some(self.here())
    }

    /// Notes whether a node that hands over an actor shuts down.
    pub(super) fn note_move_from(&self, from: &NodeName, is_leaving: bool) {
        if is_leaving {
            self.leaving.lock().ignore_poison().insert(from.clone());
            self.node.activity().note_shutdown(from);
        } else {
            self.leaving.lock().ignore_poison().remove(from);
        }
    }

    /// Returns why an actor has come from another node.
    fn reason_of_move(&self, from: &NodeName) -> String {
        // Of a node of an earlier release, only the gossip tells.
        let is_leaving = self.node.members().others().get(from).is_some_and(is_about_to_leave);
        if is_leaving || self.leaving.lock().ignore_poison().contains(from) {
            format!("{from} is leaving the cluster")
        } else if redistribution_of(&self.node).drained.contains(from) {
            format!("{from} is drained")
        } else {
            format!("its placement now chooses {}", self.here())
        }
    }

    fn here(&self) -> &NodeName {
        &self.node.me().id.name
    }
}

impl Life<'_> {
    /// Notes what the blueprint has made of the state, whether the process then starts or not.
    pub(super) fn described(self, reason: &StartReason, state: &StateUse) {
        if *state != StateUse::NotAsked && !self.is_stateful() {
            self.lives
                .stateful
                .lock()
                .ignore_poison()
                .entry(self.blueprint.to_owned())
                .or_default();
        }
        if let (StartReason::Moved { from }, StateUse::Unreadable(why)) = (reason, state) {
            self.lose(LossCause::Refused, from, &format!("on {}, {why}", self.lives.here()));
        }
    }

    /// Tells of the first process of this life on this node.
    pub(super) fn started(self, reason: &StartReason, state: &StateUse, is_durable: bool) {
        let here = self.lives.here();
        self.note_durability(is_durable);
        let state_kept = match state {
            _ if is_durable => Some(true),
            StateUse::NotAsked => None,
            StateUse::Read => Some(true),
            StateUse::Absent | StateUse::Unreadable(_) => Some(false),
        };
        let is_lost = state_kept == Some(false);
        match reason {
            StartReason::Fresh => {
                self.tell(ChildStep::Started, &format!("started on {here}"), None);
            }
            StartReason::Restarted { .. } => {}
            StartReason::Moved { from } if is_lost => {
                let why = if let StateUse::Unreadable(why) = state {
                    why
                } else {
                    "only a state that derives `ArsenalState` moves"
                };
                self.tell(
                    ChildStep::Moved,
                    &format!("moved from {from} to {here} without its state: {why}"),
                    state_kept,
                );
                self.lose(LossCause::MoveFailed, from, why);
            }
            StartReason::Moved { from } => {
                let why = self.lives.reason_of_move(from);
                let state = if is_durable { ", with only the state that it had saved" } else { "" };
                let predicate = format!("moved from {from} to {here}{state}: {why}");
                self.tell(ChildStep::Moved, &predicate, state_kept);
            }
            StartReason::TakenOver { from } => {
                let gone = from.as_ref().map_or("its node", NodeName::as_str);
                let state = if is_durable {
                    ", with the state that it had saved"
                } else if is_lost {
                    ", without its state"
                } else {
                    ""
                };
                self.tell(
                    ChildStep::TakenOver,
                    &format!("was taken over by {here}{state}: {gone} is gone"),
                    state_kept,
                );
                if is_lost {
                    self.lose(
                        LossCause::NodeGone,
                        from.as_ref().unwrap_or(here),
                        &format!(
                            "{gone} was gone, and {here} started the actor with an empty state"
                        ),
                    );
                }
            }
        }
    }

    pub(super) fn note_durability(self, is_durable: bool) {
        self.update(|stateful| stateful.is_durable = is_durable);
    }

    /// Tells of an entity that has ended with another node, if it had a state to lose.
    pub(super) fn crashed_with(self, node: &NodeName) {
        if self.stateful().is_some_and(|stateful| !stateful.is_durable) {
            let predicate = format!("ended with {node}, which did not shut down gracefully");
            self.tell(ChildStep::EndedWithNode, &predicate, Some(false));
            self.lose(LossCause::NodeGone, node, &format!("it {predicate}"));
        }
    }

    /// Tells of a move from this node that has failed.
    pub(super) fn not_moved(self, why: &str) {
        let refusal = Refusal { reason: why.to_owned(), at: Instant::now() };
        self.update(|stateful| stateful.last_refusal = Some(refusal));
        self.tell(
            ChildStep::NotMoved,
            &format!("was not moved from {}: {why}", self.lives.here()),
            None,
        );
    }

    /// Notes that the process ends because this node does. Another node will tell of it.
    pub(super) fn ends_with_node(self) {
        let Some(Stateful { is_durable: false, last_refusal }) = self.stateful() else { return };
        let here = self.lives.here();
        match last_refusal.filter(|refusal| refusal.at.elapsed() < REFUSAL_COUNTS_FOR) {
            Some(refusal) => self.lose(LossCause::MoveFailed, here, &refusal.reason),
            None => {
                self.lose(
                    LossCause::NowhereToGo,
                    here,
                    "no other node took over the actor in time",
                );
            }
        }
    }

    /// Tells that a process is ended because an older one on another node has the same name.
    pub(super) fn discarded_as_duplicate(self, record: &Record) {
        let here = self.lives.here();
        self.regain();
        let handled = record.handled();
        let why = format!(
            "a second copy on {here} had handled {}, and was ended without saving",
            many(handled, "message")
        );
        let is_lost = handled > 0 && (record.is_durable() || self.is_stateful());
        self.tell(ChildStep::Discarded, &format!("ran twice: {why}"), is_lost.then_some(false));
        if is_lost {
            self.lose(LossCause::Duplicate, here, &why);
        }
    }

    /// Tells that a strict process is ended because the lease of this node is over.
    pub(super) fn lost_lease(self) {
        let summary =
            format!("was ended on {}, which had lost contact with the voters", self.lives.here());
        self.tell(ChildStep::Discarded, &summary, self.is_stateful().then_some(false));
    }

    /// Changes what is known of the blueprint, if it asks for a state.
    fn update(self, change: impl FnOnce(&mut Stateful)) {
        if let Some(stateful) = self.lives.stateful.lock().ignore_poison().get_mut(self.blueprint) {
            change(stateful);
        }
    }

    fn stateful(self) -> Option<Stateful> {
        self.lives.stateful.lock().ignore_poison().get(self.blueprint).cloned()
    }

    fn is_stateful(self) -> bool {
        self.lives.stateful.lock().ignore_poison().contains_key(self.blueprint)
    }

    fn tell(self, step: ChildStep, predicate: &str, state_kept: Option<bool>) {
        let node = &self.lives.node;
        let summary = format!("`{}` {}", self.name, shortened(predicate));
        let like = format!("{} {step:?} {state_kept:?}", self.blueprint);
        node.activity()
            .tell_of_child(&like, Change::child(self.name.to_string(), step, summary, state_kept));
    }
}

/// Cuts a reason, which may be any error of the program.
fn shortened(text: &str) -> String {
    const CHARS_MAX: usize = 400;
    text.chars().take(CHARS_MAX).collect()
}
