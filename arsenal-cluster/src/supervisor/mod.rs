//! The supervisor of the cluster: children that run somewhere, whatever happens to single nodes.
//!
//! The voters keep the list of [`DesiredChild`]ren. Each node compares it with what runs, and starts what it
//! is responsible for: an `eventual` child belongs to the node that claims its name, a `strict` one to the
//! node that the leader of the voters gave it to. The claims are names in the scope `children`; their values
//! are the [`ChildReport`]s that every node can read.

mod backup;
mod budget;
mod checks;
mod compare;
mod component;
mod duty;
mod forwarding;
mod health;
mod launch;
mod lifecycle;
mod listing;
mod model;
mod moving;
mod new_child;
mod own;
mod placement;
mod requests;
mod room;
mod run;
mod surroundings;
mod transfer;
mod troubles;
mod unconfirmed;
mod wanted;
mod watchers;

use arsenal_directory::Scope;

pub use self::{
    backup::{Backup, BackupRecord, RESTORED_RECORD_BYTES_MAX, Restored, check_readable},
    checks::{PlannedMove, check_child_size, new_child_name},
    listing::{ChildRow, SupervisorState},
    model::{
        ChildClass, ChildReport, ChildState, DesiredChild, MAX_RESTARTS_DEFAULT,
        MAX_SECONDS_DEFAULT, Placement, Redistribution, RestartPolicy, SHUTDOWN_MS_DEFAULT,
        Strategy,
    },
    new_child::NewChild,
    placement::{Candidate, Candidates, Place},
    room::{MOVES_MAX, MOVES_OF_LEAVING_MAX},
    troubles::{ChildTrouble, TroubledChild},
    unconfirmed::{UNCONFIRMED_BYTES_MAX, UNCONFIRMED_MAX},
};
pub(crate) use self::{
    budget::Budget,
    component::ClusterSupervisor,
    moving::{TakeAnswer, TakeChild},
    placement::{Strategies, mixed},
    surroundings::with_blueprints,
};

/// The kinds of records of the supervisor.
const CHILD: &str = "child";
const SETTING: &str = "setting";

/// The name of the record with the [`Redistribution`].
const REDISTRIBUTION: &str = "redistribution";

/// The scope of the claims to children.
pub(crate) fn scope() -> Scope {
    "children".parse().expect("it is a scope")
}
