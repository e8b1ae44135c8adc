//! How a supervised child starts, for its blueprint.

use std::{any::type_name, cell::RefCell, sync::Once};

use arsenal_core::{lean::from_json, name::NodeName};
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

/// The reason why a child of the cluster's supervisor starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum StartReason {
    /// The child has never run before, or no earlier run is known.
    #[default]
    Fresh,
    /// The child ended on this node, and is started again.
    Restarted {
        /// The number of restarts on this node so far, including this one.
        times: u32,
    },
    /// The child moves here from another node, usually with its state.
    Moved {
        /// The node that the child comes from.
        from: NodeName,
    },
    /// The node that the child ran on is gone, and the state of the child with it.
    TakenOver {
        /// The node that was lost, if it is known.
        from: Option<NodeName>,
    },
}

/// The circumstances in which a child starts. A blueprint reads them with [`ChildStart::current`]:
///
/// ```
/// # use arsenal_actors::{child_start::ChildStart, prelude::*};
/// # use ractor::{Actor, ActorProcessingErr, ActorRef};
/// # struct Counter;
/// # impl Actor for Counter {
/// #     type Msg = String;
/// #     type State = Count;
/// #     type Arguments = Count;
/// #     async fn pre_start(&self, _: ActorRef<String>, count: Count) -> Result<Count, ActorProcessingErr> {
/// #         Ok(count)
/// #     }
/// # }
/// /// Only a state with these derives moves.
/// #[derive(Default, ArsenalState, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
/// struct Count(u64);
///
/// /// Counts, and goes on counting after it was moved to another node.
/// #[blueprint(crate = arsenal_actors)]
/// fn counter() -> Result<Child, OperationError> {
///     let count = ChildStart::current().state::<Count>()?.unwrap_or_default();
///     Ok(Child::actor(Counter, count))
/// }
/// ```
#[derive(Clone, Debug, Default)]
pub struct ChildStart {
    /// The reason.
    pub reason: StartReason,
    /// The epoch of a child with a strict name. Whatever the child writes to should refuse smaller ones.
    pub epoch: Option<u64>,
    /// The state that the child had on the node that it comes from, as JSON.
    pub moved_state: Option<Box<RawValue>>,
}

/// serde quotes a value that does not fit. It may be a secret, and the error reaches logs and answers.
fn without_value(error: serde_json::Error) -> serde_json::Error {
    let text = error.to_string();
    match text.rsplit_once(", expected ") {
        Some((found, expected)) if !found.starts_with("unknown field") => {
            serde::de::Error::custom(format!("expected {expected}"))
        }
        Some(_) | None => error,
    }
}

/// Warns only once, because thousands of entities may move.
fn warn_of_missing_state(state: &str) {
    static WARNED: Once = Once::new();
    WARNED.call_once(|| tracing::warn!(state, "an actor has moved here without its state: only a type that derives `ArsenalState` moves"));
}

/// The use that a blueprint has made of the state of a move.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub enum StateUse {
    /// It has not asked for a state, so its actor needs none.
    #[default]
    NotAsked,
    /// It has asked, and there was none.
    Absent,
    Read,
    /// The state could not be read, for this reason.
    Unreadable(String),
}

thread_local! {
    static STATE_USE: RefCell<StateUse> = RefCell::default();
    static CURRENT: RefCell<ChildStart> = RefCell::default();
}

impl ChildStart {
    /// Returns the circumstances, while the function of a blueprint runs. Everywhere else, and for a
    /// process without a supervisor in the cluster, they are those of a fresh start.
    pub fn current() -> Self {
        CURRENT.with_borrow(Clone::clone)
    }

    /// Returns the state that a moved child had; `None` if it has none, or does not come from another
    /// node.
    ///
    /// # Errors
    ///
    /// The state does not have this type.
    pub fn state<T: DeserializeOwned>(&self) -> Result<Option<T>, InvalidState> {
        if self.moved_state.is_none() && matches!(self.reason, StartReason::Moved { .. }) {
            warn_of_missing_state(type_name::<T>());
        }
        let read = |state: &RawValue| from_json(state.get()).map_err(without_value);
        let state = self.moved_state.as_deref().map(read).transpose().map_err(InvalidState);
        STATE_USE.set(match &state {
            Ok(None) => StateUse::Absent,
            Ok(Some(_)) => StateUse::Read,
            Err(error) => StateUse::Unreadable(error.to_string()),
        });
        state
    }

    /// Does what [`Self::during`] does, and also returns what the blueprint has made of the state.
    #[doc(hidden)]
    pub fn watching<T>(self, build: impl FnOnce() -> T) -> (T, StateUse) {
        STATE_USE.take();
        (self.during(build), STATE_USE.take())
    }

    /// Runs the function of a blueprint under these circumstances.
    #[doc(hidden)]
    pub fn during<T>(self, build: impl FnOnce() -> T) -> T {
        /// Also resets them if the function panics.
        struct Reset;
        impl Drop for Reset {
            fn drop(&mut self) {
                CURRENT.set(ChildStart::default());
            }
        }
        CURRENT.set(self);
        let _reset = Reset;
        build()
    }
}

/// The error if the state of a moved child does not have the type that its blueprint expects.
#[derive(Debug, thiserror::Error)]
#[error("the state of the moved actor cannot be read: {0}")]
pub struct InvalidState(serde_json::Error);

impl From<InvalidState> for arsenal_core::OperationError {
    fn from(error: InvalidState) -> Self {
        Self::conflict(error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_blueprint_sees_how_its_child_starts() {
        let start = ChildStart {
            epoch: Some(7),
            moved_state: Some(RawValue::from_string("[1, 2]".into()).unwrap()),
            ..ChildStart::default()
        };
        let seen = start.during(ChildStart::current);
        assert_eq!((seen.epoch, seen.state::<Vec<u8>>().unwrap()), (Some(7), Some(vec![1, 2])));
        assert!(seen.state::<String>().unwrap_err().to_string().contains("cannot be read"));
        let after = ChildStart::current();
        assert_eq!((after.epoch, after.state::<u8>().unwrap()), (None, None));
    }
}
