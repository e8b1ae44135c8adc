//! The restart strategies of OTP: which processes restart together with a process that has failed.
//! Groups of children and sandboxes both use them. Pure.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The actors that restart if one actor fails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RestartStrategy {
    /// No actor restarts.
    #[default]
    Never,
    /// Only the failed actor restarts.
    OneForOne,
    /// All actors restart. In a sandbox, these are all actors on the same node.
    OneForAll,
    /// The failed actor and those after it restart. In a sandbox, these are the actors that were
    /// started later on the same node.
    RestForOne,
}

impl RestartStrategy {
    /// Returns true if the process `other` restarts because the process `failed` has failed. Both
    /// are given by their positions in the start order.
    #[doc(hidden)]
    pub fn includes<P: Ord>(self, failed: &P, other: &P) -> bool {
        match self {
            Self::Never | Self::OneForOne => false,
            Self::OneForAll => other != failed,
            Self::RestForOne => other > failed,
        }
    }
}
