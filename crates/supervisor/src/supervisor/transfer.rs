//! A child that goes to another node, or comes from one.

use std::{sync::Arc, time::Duration};

use arsenal_actors::child_start::{ChildStart, StartReason};
use arsenal_core::{
    defect::Defect, lean::from_json, membership::Ran, name::NodeName, process::ProcessName,
};
use arsenal_directory::{
    Scope,
    agreement::{Answer, Command, Revision},
};
use arsenal_runtime::node::ClusterNode;
use futures_util::FutureExt as _;
use serde_json::value::RawValue;
use tokio::{
    sync::oneshot,
    time::{Instant, sleep},
};

use super::{
    ChildClass, DesiredChild,
    moving::{Leaving, TakeAnswer, TakeChild},
    own::{OwnChild, Phase},
    run::{Outcome, Run, TaskEnd},
    scope,
};

/// Maximum time for one answer of the voters on the move of a child.
const ASKED_WITHIN: Duration = Duration::from_secs(2);

/// Maximum time until it is known what they have decided.
const DECIDED_WITHIN: Duration = Duration::from_secs(30);

/// The interval at which a node looks if it has a lease again.
const LOOK_EVERY: Duration = Duration::from_millis(50);

impl Run {
    /// Moves a child to another node.
    pub(super) fn leave(&mut self, name: &ProcessName, to: &NodeName) {
        let Some(OwnChild { phase: Phase::Running(cell), .. }) = self.own.get(name) else { return };
        let cell = cell.clone();
        if !self.begin_move(name) {
            return;
        }
        let Some(own) = self.own.get_mut(name) else { return };
        own.phase = Phase::Leaving(cell.clone());
        self.on_the_way.insert(name.clone(), to.clone());
        let leaving = Leaving {
            node: Arc::clone(&self.supervisor.node),
            scope: scope(),
            name: name.clone(),
            child: Arc::clone(&own.child),
            cell,
            stamp: own.stamp,
            to: to.clone(),
        };
        let number = own.number;
        self.tasks.spawn(
            async move {
                let name = leaving.name.clone();
                TaskEnd { name, number, outcome: Outcome::Left(leaving.go().await) }
            }
            .boxed(),
        );
        self.report(name);
    }

    /// Continues to run a child whose move did not happen.
    pub(super) fn stayed(&mut self, name: &ProcessName, why: &str, epoch: Option<Revision>) {
        self.rebalanced.remove(name);
        let Some(own) = self.own.get_mut(name) else { return };
        if let Some(epoch) = epoch {
            (own.start.epoch, own.stamp) = (Some(epoch), epoch);
        }
        if let Phase::Leaving(cell) = &own.phase {
            own.phase = Phase::Running(cell.clone());
            self.supervisor.lives.of(name, &own.child.blueprint).not_moved(why);
            own.last_error = Some(format!("it was not moved: {why}"));
        }
        let end = own.end_in_move.take();
        let is_to_restart = own.is_to_restart;
        // Others have to see a new epoch. And the claim may have gone meanwhile: to the target, or to an older
        // process from the other side of a partition.
        let is_unclaimed =
            self.supervisor.own_claim(name).is_none() && !Defect::MovedChildTwice.is_present();
        if (epoch.is_some() || is_unclaimed) && !self.claim(name) {
            tracing::info!(%name, "two nodes ran a child");
            return self.discard(name);
        }
        self.report(name);
        if let Some((local, exit)) = end {
            self.by_local.insert(local, name.clone());
            self.ended(local, exit);
        } else if is_to_restart {
            self.restart(name);
        }
    }

    /// Takes a child from another node.
    pub(super) fn take(
        &mut self,
        take: TakeChild,
        until: Instant,
        answer: oneshot::Sender<TakeAnswer>,
    ) {
        let refuse = |answer: oneshot::Sender<TakeAnswer>, why: &str| {
            let _gone = answer.send(Err(why.to_owned()));
        };
        let TakeChild { name, child, known_at, from, moves } = take;
        if self.is_leaving {
            return refuse(answer, "the node is leaving the cluster");
        }
        let child: Arc<DesiredChild> = match from_json(&child) {
            Ok(child) => Arc::new(child),
            Err(error) => return refuse(answer, &error.to_string()),
        };
        if self.supervisor.node.blueprints().get(&child.blueprint).is_none() {
            return refuse(answer, &self.supervisor.node.blueprints().unknown(&child.blueprint));
        }
        if self.own.contains_key(&name) {
            return refuse(answer, "it runs here already");
        }
        let is_arriving = moves.is_some();
        let reason = match from {
            Some(from) if is_arriving => StartReason::Moved { from },
            Some(from) => StartReason::TakenOver { from: Some(from) },
            None => StartReason::Fresh,
        };
        let (stamp, state) = moves.map_or_default(|moves| (moves.stamp, moves.state));
        let moved_state = state.and_then(|state| RawValue::from_string(state).ok());
        let start = ChildStart { reason, epoch: None, moved_state };
        let mut own = OwnChild::new(child, 0, start, known_at);
        (own.stamp, own.is_arriving) = (stamp, is_arriving);
        own.answer = Some((answer, until));
        if own.child.class == ChildClass::Strict && is_arriving {
            self.take_strict(name, own);
        } else {
            self.run(&name, own);
        }
    }

    /// Takes a strict child from another node. The voters decide who has it, so that comes first.
    fn take_strict(&mut self, name: ProcessName, own: OwnChild) {
        let supervisor = Arc::clone(&self.supervisor);
        let epoch = own.stamp;
        let number = self.adopt(&name, own);
        self.tasks.spawn(
            async move {
                let epoch = take_name(&supervisor.node, &scope(), &name, epoch).await;
                TaskEnd { name, number, outcome: Outcome::Owned(epoch) }
            }
            .boxed(),
        );
    }

    /// Starts a strict child that has moved here, if the voters agreed.
    pub(super) fn owned(&mut self, name: &ProcessName, epoch: Option<Revision>) {
        let Some(own) = self.own.get_mut(name) else { return };
        let answer = own.answer.take();
        let told = match epoch {
            Some(_) => Ok(()),
            None => Err(String::from("the voters have not decided on its move")),
        };
        if let Some((answer, _)) = answer {
            let _gone = answer.send(told);
        }
        let Some(epoch) = epoch else {
            self.own.remove(name);
            return;
        };
        (own.start.epoch, own.is_arriving) = (Some(epoch), false);
        let number = own.number;
        self.claim(name);
        self.launch(name, number);
    }

    /// Claims a child whose process has just been started with the state from another node. Returns false if
    /// that node no longer waits for it.
    pub(super) fn arrive(&mut self, name: &ProcessName) -> bool {
        let is_late = self.own.get(name).is_some_and(|own| {
            own.answer.as_ref().is_some_and(|(_, until)| Instant::now() >= *until)
        });
        !is_late && self.claim(name)
    }
}

/// Lets the voters move the name of a strict child or entity to this node. Returns the epoch with which the node may act now.
pub(super) async fn take_name(
    node: &Arc<ClusterNode>,
    scope: &Scope,
    name: &ProcessName,
    mut epoch: Revision,
) -> Option<Revision> {
    let agreement = node.directory().agreement();
    let until = Instant::now() + DECIDED_WITHIN;
    // Once the voters may have decided, this node has the only copy of the state.
    let mut may_own = false;
    while Instant::now() < until {
        let Some(to) = agreement.session() else {
            if !may_own {
                return None;
            }
            sleep(LOOK_EVERY).await;
            continue;
        };
        let command = Command::Move { scope: scope.clone(), name: name.clone(), epoch, to };
        match node.decide(command, ASKED_WITHIN).await {
            Ok(Answer::Done(new)) => {
                if agreement.may_act(scope, name) == Some(new) || Defect::ArrivalEnded.is_present()
                {
                    return Some(new);
                }
                // The lease has ended meanwhile. No process has acted, so the next session can have the state.
                epoch = new;
            }
            Err(undecided) if may_own || undecided.ran != Ran::No => {}
            Ok(_) | Err(_) => return None,
        }
        may_own = true;
    }
    None
}
