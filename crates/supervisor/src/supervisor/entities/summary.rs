//! Counts what becomes of entities. There are too many for an event or a log line each.

use std::time::Duration;

use arsenal_actors::process::millis;
use arsenal_core::{
    answer::columns,
    name::NodeName,
    process::ProcessName,
    telemetry::{Exposition, Kind, MetricsSource},
};
use arsenal_runtime::node::handle::EntityRefusal;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::supervisor::{ChildClass, Supervisor};

/// The least time between two warnings about the entities of one blueprint.
const WARN_EVERY: Duration = Duration::from_secs(5);

/// Maximum length of the text of a problem, in characters.
const PROBLEM_CHARS_MAX: usize = 500;

/// The time for which a problem of entities is a finding.
const FOUND_FOR: Duration = Duration::from_mins(1);

/// The entities of one blueprint on one node. The counts begin with the start of the node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["blueprint", "node", "running", "max_per_node", "started", "stopped_idle", "moved", "refused", "last_problem"]))]
#[non_exhaustive]
pub struct EntitiesOfNode {
    /// The blueprint.
    pub blueprint: String,
    /// The node.
    pub node: NodeName,
    /// The class of the entities, which says whether one id may run on both sides of a network
    /// partition.
    pub class: ChildClass,
    /// True if the node starts such entities now.
    pub is_host: bool,
    /// Number of entities that run.
    pub running: usize,
    /// The maximum number of these entities on the node. The node refuses to start more.
    pub max_per_node: usize,
    /// Number of starts, including those of entities that moved here.
    pub started: u64,
    /// Number of entities that stopped because they were idle.
    pub stopped_idle: u64,
    /// Number of entities that moved to another node.
    pub moved: u64,
    /// Number of entities that ended without saving, because an older copy ran on another node or
    /// the node's lease expired.
    pub replaced: u64,
    /// Number of starts that were refused because of `max_per_node`.
    pub refused: u64,
    /// Number of starts that failed.
    pub failed_starts: u64,
    /// The last problem, with the name of its entity.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_problem: Option<String>,
}

/// The entities of a blueprint that have lately not started, or not saved their state.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct FailingEntities {
    pub(crate) blueprint: String,
    /// Number of failures without a calm minute between them.
    pub(crate) count: u64,
    /// The time since the first of them, in ms.
    pub(crate) for_ms: u64,
    /// The last of them. A recent error comes before a refusal, because entities that cannot save fill their node.
    pub(crate) example: String,
    /// Present if the example is a refusal because of `max_per_node`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) turnover: Option<Turnover>,
}

/// The numbers that tell entities which are all in use from those which something keeps from stopping.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Turnover {
    /// The Rust type of the actors, once one has started.
    pub(crate) actor_type: Option<String>,
    pub(crate) started: u64,
    pub(crate) stopped_idle: u64,
    /// `None` if they never stop as idle.
    pub(crate) idle_after_ms: Option<u64>,
}

/// Failures without a calm minute between them.
#[derive(Debug)]
struct Streak {
    first_at: Instant,
    last_at: Instant,
    count: u64,
    example: String,
    /// The time of the example, unless that is a refusal because of `max_per_node`.
    error_at: Option<Instant>,
}

/// The way in which an entity has left its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    Idle,
    Moved,
    Replaced,
    WithNode,
    /// It stopped or failed, or an operator ended it.
    ByItself,
}

/// The counters behind [`EntitiesOfNode`].
#[derive(Debug, Default)]
pub(super) struct Tally {
    blueprint: &'static str,
    actor_type: Option<&'static str>,
    pub(super) running: usize,
    started: u64,
    /// The number of starts when it last had doubled.
    doubled_at: u64,
    stopped_idle: u64,
    moved: u64,
    replaced: u64,
    refused: u64,
    failed_starts: u64,
    last_problem: Option<String>,
    streak: Option<Streak>,
    warned_at: Option<Instant>,
    /// Number of problems since the last warning.
    unlogged: u64,
}

impl Tally {
    pub(super) fn new(blueprint: &'static str) -> Self {
        Self { blueprint, ..Self::default() }
    }

    pub(super) const fn started(&mut self, actor_type: &'static str) {
        self.actor_type = Some(actor_type);
        self.started += 1;
        self.running += 1;
    }

    /// Returns true once for each doubling of the number of starts.
    pub(super) const fn have_starts_doubled(&mut self) -> bool {
        let have_doubled = self.started > 2 * self.doubled_at;
        if have_doubled {
            self.doubled_at = self.started;
        }
        have_doubled
    }

    pub(super) const fn ended(&mut self, ending: Ending) {
        self.running -= 1;
        match ending {
            Ending::Idle => self.stopped_idle += 1,
            Ending::Moved => self.moved += 1,
            Ending::Replaced => self.replaced += 1,
            Ending::WithNode | Ending::ByItself => {}
        }
    }

    /// Counts a refusal, unless it is the mistake of a sender, or the sender tries again.
    pub(super) fn not_started(&mut self, name: &ProcessName, refusal: &EntityRefusal) {
        let is_full = matches!(refusal, EntityRefusal::Full { .. });
        if is_full {
            self.refused += 1;
        } else if let EntityRefusal::Failed(_) = refusal {
            self.failed_starts += 1;
        } else {
            return;
        }
        self.extend_streak(name, &refusal.to_string(), is_full);
    }

    /// Records a problem that is a finding.
    pub(super) fn failure(&mut self, name: &ProcessName, problem: &str) {
        let is_full = false;
        self.extend_streak(name, problem, is_full);
    }

    fn extend_streak(&mut self, name: &ProcessName, problem: &str, is_full: bool) {
        self.trouble(name, problem);
        let now = Instant::now();
        let earlier = self.current_streak();
        let with_recent_error =
            earlier.filter(|streak| streak.error_at.is_some_and(|at| at.elapsed() < FOUND_FOR));
        let (example, error_at) = match with_recent_error {
            Some(streak) if is_full => (streak.example.clone(), streak.error_at),
            _ => (self.last_problem.clone().unwrap_or_default(), (!is_full).then_some(now)),
        };
        self.streak = Some(Streak {
            first_at: earlier.map_or(now, |streak| streak.first_at),
            last_at: now,
            count: earlier.map_or(0, |streak| streak.count) + 1,
            example,
            error_at,
        });
    }

    fn current_streak(&self) -> Option<&Streak> {
        self.streak.as_ref().filter(|streak| streak.last_at.elapsed() < FOUND_FOR)
    }

    /// Records a problem for the list and the log.
    pub(super) fn trouble(&mut self, name: &ProcessName, problem: &str) {
        self.last_problem =
            Some(format!("`{name}`: {problem}").chars().take(PROBLEM_CHARS_MAX).collect());
        if self.warned_at.is_some_and(|at| at.elapsed() < WARN_EVERY) {
            self.unlogged += 1;
            return;
        }
        tracing::warn!(blueprint = self.blueprint, %name, problem, earlier_unlogged = self.unlogged, "an entity has a problem");
        self.warned_at = Some(Instant::now());
        self.unlogged = 0;
    }
}

impl Supervisor {
    pub(crate) fn failing_entities(&self) -> Vec<FailingEntities> {
        let failing = self.entities.kinds.iter().filter_map(|kind| {
            let tally = kind.tally();
            tally.current_streak().map(|streak| FailingEntities {
                blueprint: kind.blueprint.name.to_owned(),
                count: streak.count,
                for_ms: millis(streak.first_at.elapsed()),
                example: streak.example.clone(),
                turnover: streak.error_at.is_none().then(|| Turnover {
                    actor_type: tally.actor_type.map(str::to_owned),
                    started: tally.started,
                    stopped_idle: tally.stopped_idle,
                    idle_after_ms: kind.rules.idle_limit().map(millis),
                }),
            })
        });
        failing.collect()
    }

    /// Returns the entities of this node, for each blueprint that its program declares them of.
    pub fn entities(&self) -> Vec<EntitiesOfNode> {
        let rows = self.entities.kinds.iter().map(|kind| {
            let is_host = kind.is_ready();
            let tally = kind.tally();
            EntitiesOfNode {
                blueprint: kind.blueprint.name.to_owned(),
                node: self.node.me().id.name.clone(),
                class: kind.child.class,
                is_host,
                running: tally.running,
                max_per_node: kind.max_per_node,
                started: tally.started,
                stopped_idle: tally.stopped_idle,
                moved: tally.moved,
                replaced: tally.replaced,
                refused: tally.refused,
                failed_starts: tally.failed_starts,
                last_problem: tally.last_problem.clone(),
            }
        });
        rows.collect()
    }
}

impl MetricsSource for Supervisor {
    fn write(&self, text: &mut Exposition) {
        let rows = self.entities();
        if rows.is_empty() {
            return;
        }
        let mut family =
            text.family("arsenal_entities", Kind::Gauge, "Entities that run on this node.");
        for row in &rows {
            family.sample(&[("blueprint", &row.blueprint)], row.running);
        }
        let mut family = text.family(
            "arsenal_entities_max",
            Kind::Gauge,
            "Entities beyond which this node refuses more.",
        );
        for row in &rows {
            family.sample(&[("blueprint", &row.blueprint)], row.max_per_node);
        }
        let mut family = text.family(
            "arsenal_entity_events",
            Kind::Counter,
            "Starts, ends and refusals of entities.",
        );
        for row in &rows {
            let events = [
                ("started", row.started),
                ("stopped_idle", row.stopped_idle),
                ("moved", row.moved),
                ("replaced", row.replaced),
                ("refused", row.refused),
                ("failed_start", row.failed_starts),
            ];
            for (event, count) in events {
                family.sample(&[("blueprint", &row.blueprint), ("event", event)], count);
            }
        }
    }
}
