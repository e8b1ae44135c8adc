//! The model of a fault: a kind, a target and a time.
//!
//! During a run, each node gets the faults that are active now in a *lease*, a message that is renewed several times a
//! second. A fault ends when the leases no longer list it.

use std::{fmt, time::Duration};

use arsenal_actors::process::ActorFault;
use arsenal_core::{Parameters, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::ExperimentFaultKind as Kind;
use super::{Span, json_name};

/// The time for which a one-shot fault, such as `kill_actors`, stays in the leases, so that several renewals carry it.
const ONE_SHOT_WINDOW_MS: u64 = 1000;

/// The duration of a fault without `for`.
const DEFAULT_FOR: Span = Span::from_secs(10);

/// The delay of a fault without `delay`.
const DEFAULT_DELAY: Span = Span::from_millis(100);

/// The part of the packets or messages that a fault without `percent` loses.
const DEFAULT_LOST_PERCENT: u32 = 10;

/// The kinds of random faults if the file names neither `kinds` nor `actors`.
const DEFAULT_NODE_KINDS: [Kind; 6] =
    [Kind::Kill, Kind::Freeze, Kind::Isolate, Kind::Cut, Kind::CutOneWay, Kind::SlowLink];

/// The kinds of random faults if the file names `actors`, but no `kinds`.
const DEFAULT_ACTOR_KINDS: [Kind; 4] =
    [Kind::KillActors, Kind::PauseActors, Kind::DelayMessages, Kind::DropMessages];

/// A kind of fault.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ExperimentFaultKind {
    /// A `node` is killed as by `kill -9`, and starts again when the fault ends.
    Kill,
    /// A `node` leaves the cluster gracefully, and starts again when the fault ends.
    Restart,
    /// A `node` is frozen. Its connections stay open.
    Freeze,
    /// A `node` reaches no other node.
    Isolate,
    /// The store of a `node` cannot be written. In the simulator only.
    FullDisk,
    /// Some `nodes` reach only each other.
    Partition,
    /// Nothing passes `between` two nodes.
    Cut,
    /// Nothing passes from the first node of `between` to the second.
    CutOneWay,
    /// All traffic `between` two nodes is slowed by a `delay`.
    SlowLink,
    /// Packets `between` two nodes have a varying `delay`; `percent` of them are lost, duplicated
    /// or reordered. In the simulator only.
    FlakyLink,
    /// Connections from the first node of `between` stall, while gossip passes. In the simulator
    /// only.
    Stall,
    /// The connection `between` two nodes breaks once. In the simulator only.
    Reset,
    /// Some `actors` are killed once.
    KillActors,
    /// Some `actors` are paused, and handle no messages.
    PauseActors,
    /// Each message to some `actors` has a `delay`.
    DelayMessages,
    /// Some `actors` lose `percent` of their messages.
    DropMessages,
}

/// The sort of target that a kind of fault is aimed at. It decides which keys the fault needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TargetKind {
    /// One node, in the key `node`.
    Node,
    /// One side of a partition, in the key `nodes`.
    Side,
    /// The link between two nodes, in the key `between`.
    Link,
    /// The actors that match the key `actors`.
    Actors,
}

/// A fault with its target and its time.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct ExperimentFault {
    /// The kind of the fault.
    pub kind: ExperimentFaultKind,
    /// The node that gets the fault. For a fault of actors: only the actors on this node are chosen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The nodes on one side of a partition.
    #[param(length(min = 1, max = 64))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<NodeName>>,
    /// The two nodes at the ends of a link.
    #[param(length(min = 2, max = 2))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<NodeName>>,
    /// The type or the name of instrumented actors; `*` stands for any text.
    #[param(length(min = 1, max = 100))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// Number of matching actors that get the fault; one by default.
    #[param(range(min = 1, max = 10_000))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
    /// The delay of each packet or message; 100ms by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<Span>,
    /// The percentage of the packets or messages that is lost; 10 by default.
    #[param(range(min = 1, max = 100))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
    /// The time at which the fault is injected, from the start of the load.
    pub at: Span,
    /// The duration of the fault; 10s by default.
    #[param(name = "for")]
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    pub lasts: Option<Span>,
}

/// Faults that the seed chooses, within the limits.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct RandomFaults {
    /// Number of random faults in a run.
    #[param(range(min = 1, max = 100), default = 5)]
    pub count: usize,
    /// The kinds to choose from; by default `kill`, `freeze`, `isolate`, `cut`, `cut_one_way` and `slow_link`, or with `actors`
    /// the four kinds for actors.
    #[param(length(min = 1, max = 32))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kinds: Option<Vec<ExperimentFaultKind>>,
    /// The nodes that may get faults, with their links; by default all nodes.
    #[param(length(min = 1, max = 64))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<NodeName>>,
    /// The type or the name of the actors, for the kinds that need them.
    #[param(length(min = 1, max = 100))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// The longest duration of one fault.
    #[param(default = Span::from_secs(10))]
    pub longest: Span,
}

impl Kind {
    /// Returns the sort of target that faults of this kind are aimed at.
    pub(crate) const fn target(self) -> TargetKind {
        match self {
            Self::Kill | Self::Restart | Self::Freeze | Self::Isolate | Self::FullDisk => {
                TargetKind::Node
            }
            Self::Partition => TargetKind::Side,
            Self::Cut
            | Self::CutOneWay
            | Self::SlowLink
            | Self::FlakyLink
            | Self::Stall
            | Self::Reset => TargetKind::Link,
            Self::KillActors | Self::PauseActors | Self::DelayMessages | Self::DropMessages => {
                TargetKind::Actors
            }
        }
    }

    /// Returns true if a fault of this kind lasts for a time, and false if it happens once.
    pub const fn has_duration(self) -> bool {
        !matches!(self, Self::Reset | Self::KillActors)
    }

    /// Returns true if a fault of this kind stops a whole node, which only the owner of the node's process can do.
    pub(crate) const fn is_outage(self) -> bool {
        matches!(self, Self::Kill | Self::Restart | Self::Freeze)
    }

    /// Returns true if real nodes cannot have faults of this kind.
    pub(crate) const fn needs_simulator(self) -> bool {
        matches!(self, Self::FullDisk | Self::FlakyLink | Self::Stall | Self::Reset)
    }

    /// Returns true if the key `delay` applies to this kind.
    pub(crate) const fn has_delay(self) -> bool {
        matches!(self, Self::SlowLink | Self::FlakyLink | Self::DelayMessages)
    }

    /// Returns true if the key `percent` applies to this kind.
    pub(crate) const fn has_percent(self) -> bool {
        matches!(self, Self::FlakyLink | Self::DropMessages)
    }
}

impl RandomFaults {
    /// Returns the kinds to draw from: the kinds that the file lists, or else the default kinds.
    pub(crate) fn kinds(&self) -> &[Kind] {
        match &self.kinds {
            Some(kinds) => kinds,
            None if self.actors.is_some() => &DEFAULT_ACTOR_KINDS,
            None => &DEFAULT_NODE_KINDS,
        }
    }
}

impl ExperimentFault {
    /// Returns the time at which the fault begins, from the start of the load.
    pub const fn start_ms(&self) -> u64 {
        self.at.millis()
    }

    /// Returns the duration of the fault, which is 0 for a one-shot fault.
    pub fn duration_ms(&self) -> u64 {
        if self.kind.has_duration() { self.lasts.unwrap_or(DEFAULT_FOR).millis() } else { 0 }
    }

    /// Returns the time from which the fault is no longer part of the leases.
    pub fn end_ms(&self) -> u64 {
        let leased_ms =
            if self.kind.has_duration() { self.duration_ms() } else { ONE_SHOT_WINDOW_MS };
        self.start_ms() + leased_ms
    }

    /// Returns true if the fault is active at this time since the start of the load.
    pub fn is_active_at(&self, time_ms: u64) -> bool {
        (self.start_ms()..self.end_ms()).contains(&time_ms)
    }

    /// Returns the `delay`, or its default.
    pub(crate) fn delay_ms(&self) -> u64 {
        self.delay.unwrap_or(DEFAULT_DELAY).millis()
    }

    /// Returns the `percent`, or its default.
    pub(crate) fn lost_percent(&self) -> u32 {
        self.percent.unwrap_or(DEFAULT_LOST_PERCENT)
    }

    /// Returns the number of actors that are to get the fault.
    pub(crate) fn actor_count(&self) -> usize {
        self.count.unwrap_or(1)
    }

    /// Returns the nodes that the fault names in `node`, `nodes` or `between`.
    pub(crate) fn named_nodes(&self) -> impl Iterator<Item = &NodeName> {
        let side = self.nodes.iter().flatten();
        let link_ends = self.between.iter().flatten();
        self.node.iter().chain(side).chain(link_ends)
    }

    /// Returns what the fault does to each of its actors, or `None` for a fault of nodes or links.
    pub(crate) fn actor_fault(&self) -> Option<ActorFault> {
        match self.kind {
            Kind::KillActors => Some(ActorFault::Kill),
            Kind::PauseActors => Some(ActorFault::Pause),
            Kind::DelayMessages => Some(ActorFault::Delay(Duration::from_millis(self.delay_ms()))),
            Kind::DropMessages => Some(ActorFault::Drop(self.lost_percent())),
            Kind::Kill
            | Kind::Restart
            | Kind::Freeze
            | Kind::Isolate
            | Kind::FullDisk
            | Kind::Partition
            | Kind::Cut
            | Kind::CutOneWay
            | Kind::SlowLink
            | Kind::FlakyLink
            | Kind::Stall
            | Kind::Reset => None,
        }
    }

    /// Describes the fault with its times, as in `kill c at 5s for 10s`.
    ///
    /// This text also seeds the choice of the fault's actors, so another wording would change the runs of all seeds.
    pub fn with_times(&self) -> String {
        if self.kind.has_duration() {
            format!("{self} at {} for {}", self.at, Span::from_millis(self.duration_ms()))
        } else {
            format!("{self} at {}", self.at)
        }
    }

    /// Returns the sign that stands between the names of the fault's nodes: `a>b`, `a-b` or `a+b`.
    const fn node_separator(&self) -> &'static str {
        if matches!(self.kind, Kind::CutOneWay | Kind::Stall) {
            ">"
        } else if self.between.is_some() {
            "-"
        } else {
            "+"
        }
    }
}

/// Writes the kind and the target of the fault, as in `slow_link a-b by 80ms`.
impl fmt::Display for ExperimentFault {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.named_nodes().map(NodeName::as_str).collect();
        let nodes = names.join(self.node_separator());

        write!(formatter, "{} ", json_name(self.kind))?;
        match &self.actors {
            Some(actors) if nodes.is_empty() => formatter.write_str(actors)?,
            Some(actors) => write!(formatter, "{actors} on {nodes}")?,
            None => formatter.write_str(&nodes)?,
        }
        if self.kind.has_delay() {
            write!(formatter, " by {}", Span::from_millis(self.delay_ms()))?;
        }
        if self.kind.has_percent() {
            write!(formatter, " losing {}%", self.lost_percent())?;
        }
        Ok(())
    }
}
