//! Errors of a simulated cluster.

use std::{fmt, io, sync::Arc};

use arsenal_core::{
    error::{Code, OperationError},
    name::NodeName,
};
use arsenal_runtime::start::StartError;

use super::SimulatedState;

/// The reason why a command for a simulated cluster failed. Nothing has changed.
#[derive(Debug)]
pub enum SimulationError {
    /// This program does not support simulated nodes.
    Unsupported,
    /// A simulated cluster already exists.
    Exists,
    /// There is no simulated cluster.
    Absent,
    /// The cluster has no node with this name.
    UnknownNode {
        /// The name.
        node: NodeName,
        /// The names of all nodes.
        known: Arc<[NodeName]>,
    },
    /// The node is in the wrong state for this command.
    WrongState {
        /// The node.
        node: NodeName,
        /// The state of the node.
        state: SimulatedState,
    },
    /// The node cannot receive requests.
    Unavailable {
        /// The node.
        node: NodeName,
        /// The state of the node.
        state: SimulatedState,
    },
    /// No node can receive requests.
    NobodyRuns,
    /// The clock must be paused for a step.
    ClockRuns,
    /// Another step is in progress.
    Stepping,
    /// A node did not start.
    Start(NodeName, StartError),
    /// The thread did not start.
    Thread(io::Error),
    /// Too many commands are waiting.
    Busy,
    /// The cluster does not respond: its thread is blocked.
    Stuck,
    /// The cluster has ended.
    Ended,
}

impl fmt::Display for SimulationError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unsupported => formatter.write_str("this program has no simulated nodes"),
            Self::Exists => formatter.write_str("a simulated cluster already exists"),
            Self::Absent => formatter.write_str("there is no simulated cluster"),
            Self::UnknownNode { node, .. } => {
                write!(formatter, "the simulated cluster has no node `{node}`")
            }
            Self::WrongState { node, state } | Self::Unavailable { node, state } => {
                write!(formatter, "the simulated node `{node}` is {}", state.as_str())
            }
            Self::NobodyRuns => formatter.write_str("no node of the simulated cluster is running"),
            Self::ClockRuns => formatter.write_str("the clock of the simulated cluster is running"),
            Self::Stepping => formatter.write_str("another step of the clock is in progress"),
            Self::Start(node, error) => {
                write!(formatter, "the simulated node `{node}` did not start: {error}")
            }
            Self::Thread(error) => write!(formatter, "simulation thread did not start: {error}"),
            Self::Busy => {
                formatter.write_str("too many commands are waiting for the simulated cluster")
            }
            Self::Stuck => formatter.write_str(
                "the simulated cluster does not respond: code on one of its nodes blocks it",
            ),
            Self::Ended => formatter.write_str("the simulated cluster has just ended"),
        }
    }
}

impl std::error::Error for SimulationError {}

impl SimulationError {
    fn suggestion(&self) -> Option<String> {
        let text = match self {
            Self::Exists | Self::Stuck => "`simulation.delete` deletes it",
            Self::Absent | Self::Ended => "`simulation.create` creates one",
            Self::UnknownNode { known, .. } => {
                return Some(format!("its nodes are {}", NodeName::listed(&**known)));
            }
            Self::WrongState { node, state } => return Some(way_out(node, *state)),
            Self::Unavailable { node, state } => {
                return Some(format!(
                    "{}, or choose another node: `Arsenal-Mode: simulated; node=NAME`",
                    way_out(node, *state)
                ));
            }
            Self::NobodyRuns => "`simulation.recover_node` starts a failed node again",
            Self::ClockRuns => "pause the clock first with `simulation.pause_clock`",
            Self::Stepping => "wait until the step ends, or pause or resume the clock",
            Self::Unsupported | Self::Start(..) | Self::Thread(_) | Self::Busy => return None,
        };
        Some(text.to_owned())
    }

    fn code(&self) -> Code {
        match self {
            Self::UnknownNode { .. } => Code::NotFound,
            Self::Unavailable { .. } | Self::NobodyRuns => Code::NodeUnavailable,
            Self::Busy => Code::Overloaded,
            Self::Stuck => Code::DistributedTimeout,
            Self::Start(..) | Self::Thread(_) => Code::Internal,
            Self::Unsupported
            | Self::Exists
            | Self::Absent
            | Self::WrongState { .. }
            | Self::ClockRuns
            | Self::Stepping
            | Self::Ended => Code::Conflict,
        }
    }
}

/// Returns the advice that moves the node out of this state.
fn way_out(node: &NodeName, state: SimulatedState) -> String {
    let action = match state {
        SimulatedState::Running => "freeze",
        SimulatedState::Frozen => "thaw",
        SimulatedState::Failed => "recover",
    };
    format!("{action} node `{node}` with `simulation.{action}_node`")
}

impl From<SimulationError> for OperationError {
    fn from(error: SimulationError) -> Self {
        let told = Self::new(error.code(), error.to_string());
        let told = match error.suggestion() {
            Some(suggestion) => told.suggest(suggestion),
            None => told,
        };
        if *told.code() == Code::Internal { told.because(error) } else { told }
    }
}
