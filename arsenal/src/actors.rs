//! ractor actors that a node can observe, start and reach.
//!
//! | To | Use |
//! |---|---|
//! | count and trace the messages of an actor | [`ArsenalMessage`](macro@ArsenalMessage), [`SpawnInstrumented`], [`Instrumented`] |
//! | show its state | [`ArsenalState`] |
//! | start it on any node, from a name and JSON | [`blueprint`], [`Child`], [`ChildStart`] |
//! | have the cluster run it: by id, once, or several times | `Entities`, `Singleton`, `Pool`, with the feature `supervisor` |
//! | keep its state in a database | [`Durable`] |
//! | send it messages, wherever it runs | [`Handle`] |
//! | give it a name in the cluster | [`NodeRuntime::register_name`](crate::node::NodeRuntime::register_name) |
//! | list the actors of this process | [`ProcessTable`] |

#[cfg(feature = "supervisor")]
#[doc(inline)]
pub use arsenal_cluster::supervisor::{
    Declaration, Entities, EntityId, Handles, Pool, PoolHandle, Singleton,
};
#[doc(inline)]
pub use arsenal_cluster::{
    WallClock,
    blueprint::{Child, HasBlueprint},
    child_start::{ChildStart, InvalidState, StartReason},
    directory::{
        Scope,
        names::{NameClass, NameEvent},
    },
    handle::{
        EntityRefusal, Handle, HandleError, HandleErrorCause, Ran, Recipient, Unreached, Watch,
        Watched,
    },
    instrument::{
        CountedFactory, Durable, Instrumented, InstrumentedLocal, SpawnInstrumented,
        SpawnInstrumentedLocal, group_name,
    },
    message::{MessageSpec, message_spec},
    node::NameRequest,
    process::{ProcessAddress, ProcessId, ProcessName, ProcessQuery, ProcessTable, SortKey},
};

#[doc(inline)]
pub use crate::macros::{ArsenalMessage, ArsenalState, blueprint};
