//! The supervisor of the cluster: children that run somewhere, whatever happens to single nodes.
//!
//! The voters keep the list of [`DesiredChild`]ren. Each node compares that list with what runs,
//! and starts the children that it is responsible for: an `eventual` child belongs to the node that
//! claims its name, and a `strict` child to the node that the leader of the voters gave it to. The
//! claims are names in the scope `children`; their values are the [`ChildReport`]s, which every
//! node can read.
//!
//! A program can add a rule that chooses the nodes of children:
//!
//! ```
//! use arsenal_cluster::supervisor::{Candidates, Place};
//! use arsenal_core::{name::NodeName, process::ProcessName};
//!
//! /// The last node by name.
//! struct LastNode;
//!
//! impl Place for LastNode {
//!     fn choose(&self, _child: &ProcessName, nodes: &Candidates<'_>) -> Option<NodeName> {
//!         nodes.keys().next_back().map(|node| (*node).clone())
//!     }
//! }
//! ```

#[doc(inline)]
pub use arsenal_runtime::voters::{Backup, BackupRecord, RESTORED_RECORD_BYTES_MAX, Restored};
#[doc(inline)]
pub use arsenal_supervisor::{
    Candidate, Candidates, ChildClass, ChildGroup, ChildReport, ChildRow, ChildState, ChildTrouble,
    Declaration, DesiredChild, Entities, EntitiesOfNode, EntityId, GROUP_CHILDREN_MAX, GROUPS_MAX,
    GroupRow, Handles, MAX_RESTARTS_DEFAULT, MAX_SECONDS_DEFAULT, MOVES_MAX, MOVES_OF_LEAVING_MAX,
    NewChild, POOL_SIZE_MAX, Place, Placement, PlannedMove, Pool, PoolHandle, Redistribution,
    RestartPolicy, RestartStrategy, SHUTDOWN_MS_DEFAULT, Singleton, Strategy, SupervisorState,
    TroubledChild, UNCONFIRMED_BYTES_MAX, UNCONFIRMED_MAX, check_child_size, new_child_name,
};
