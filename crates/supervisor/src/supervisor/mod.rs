//! The children of the cluster, and the handle through which they are changed.

mod budget;
mod checks;
mod compare;
mod component;
mod declared;
mod departure;
mod duty;
mod entities;
mod foresight;
mod groups;
mod health;
mod launch;
mod lifecycle;
mod listing;
mod lives;
mod model;
mod moving;
mod new_child;
mod own;
mod part_of_node;
mod placement;
mod requests;
mod room;
mod run;
mod siblings;
mod strategy;
mod surroundings;
mod transfer;
mod troubles;
mod unconfirmed;
mod wanted;
mod watchers;

use arsenal_runtime::{node::children_scope as scope, voters::SETTING};

pub use self::{
    budget::Budget,
    checks::{check_child_size, new_child_name},
    component::Supervisor,
    declared::{
        Declaration, Entities, EntityId, Handles, POOL_SIZE_MAX, Pool, PoolHandle, Singleton,
    },
    departure::Departure,
    entities::EntitiesOfNode,
    foresight::{PlannedMove, open},
    groups::{ChildGroup, GROUP_CHILDREN_MAX, GROUPS_MAX, GroupRow},
    listing::{ChildRow, SupervisorState},
    model::{
        ChildClass, ChildReport, ChildState, DesiredChild, MAX_RESTARTS_DEFAULT,
        MAX_SECONDS_DEFAULT, Placement, Redistribution, RestartPolicy, SHUTDOWN_MS_DEFAULT,
        Strategy,
    },
    new_child::NewChild,
    placement::{Candidate, Candidates, Place, Strategies},
    room::{MOVES_MAX, MOVES_OF_LEAVING_MAX},
    strategy::RestartStrategy,
    troubles::{ChildTrouble, TroubledChild},
    unconfirmed::{UNCONFIRMED_BYTES_MAX, UNCONFIRMED_MAX},
};
pub(crate) use self::{
    declared::{DECLARATION, DeclarationRecord},
    entities::{FailingEntities, Turnover},
    lives::{Lives, LossCause, StateLoss},
};

/// The kind of the records of children.
pub(crate) const CHILD: &str = "child";

/// The kind of the records of groups.
pub(crate) const GROUP: &str = "group";

/// The name of the record with the [`Redistribution`].
pub(crate) const REDISTRIBUTION: &str = "redistribution";
