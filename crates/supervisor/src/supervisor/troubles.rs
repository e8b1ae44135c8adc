//! Children that run, but not as they should.

use arsenal_actors::process::millis;
use arsenal_core::{name::NodeName, process::ProcessName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use super::{
    Supervisor,
    own::{OwnChild, Phase},
    placement::fits,
    run::Run,
};

/// The time for which a child may run on the wrong node before that is a problem: it may be about to move.
const MISPLACED_FOR: Duration = Duration::from_secs(15);

/// Maximum number of children that a node reports.
const REPORTED_MAX: usize = 100;

/// A child that runs, but not as it should.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TroubledChild {
    /// The name of the child.
    pub name: ProcessName,
    /// The problem.
    pub trouble: ChildTrouble,
}

/// A problem of a child that runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ChildTrouble {
    /// It was restarted almost too often.
    RestartsShort {
        /// Number of restarts that are left in the current period.
        left: u32,
        /// Number of restarts that are allowed in a period.
        most: u32,
        /// The last error of its actor.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        last_error: Option<String>,
    },
    /// It runs on the wrong node.
    Misplaced {
        /// The node that it should run on.
        wanted: NodeName,
        /// Time since which it is there, in ms.
        for_ms: u64,
    },
}

impl Run {
    /// Notes the children of this node that do not run as they should.
    pub(super) fn look_for_troubles(&mut self) {
        let now = Instant::now();
        let me = self.supervisor.node.me().id.name.clone();
        let mut troubles = Vec::new();
        for (name, own) in &mut self.own {
            if troubles.len() >= REPORTED_MAX {
                break;
            }
            let restarts = restarts_short(own, now);
            let strategies = &self.supervisor.strategies;
            // Which node an even spread prefers changes with each node that joins, and is no problem.
            // It may be wanted elsewhere since it was started.
            let child = self.wanted.get(name).map_or(&own.child, |wanted| &wanted.child);
            let is_allowed = self.nodes.get(&me).is_some_and(|node| fits(child, &me, node));
            let is_right = is_allowed
                && child.preferred_node.as_ref().is_none_or(|preferred| *preferred == me);
            let wanted = (!is_right).then(|| strategies.choose(name, child, &self.nodes));
            let wanted = wanted.flatten().filter(|wanted| *wanted != me);
            own.misplaced_since = wanted.as_ref().map(|_| own.misplaced_since.unwrap_or(now));
            let misplaced = wanted.zip(own.misplaced_since).and_then(|(wanted, since)| {
                let time = now.saturating_duration_since(since);
                let for_ms = millis(time);
                (time >= MISPLACED_FOR).then_some(ChildTrouble::Misplaced { wanted, for_ms })
            });
            let found = restarts.into_iter().chain(misplaced);
            troubles.extend(found.map(|trouble| TroubledChild { name: name.clone(), trouble }));
        }
        *self.supervisor.troubles() = troubles;
    }
}

fn restarts_short(own: &mut OwnChild, now: Instant) -> Option<ChildTrouble> {
    let left = own.budget.left(now);
    let most = own.child.max_restarts;
    let is_short = left < most && left <= most / 3;
    (is_short && !matches!(own.phase, Phase::GaveUp | Phase::Done))
        .then(|| ChildTrouble::RestartsShort { left, most, last_error: own.last_error.clone() })
}

impl Supervisor {
    /// Returns the children of this node that do not run as they should.
    pub fn troubled_children(&self) -> Vec<TroubledChild> {
        self.troubles().clone()
    }
}
