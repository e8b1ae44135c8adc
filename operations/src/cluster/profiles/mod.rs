//! `/api/v1/cluster/profiles…`: where the time of nodes goes.

pub mod compare;
pub mod create;
pub mod export;
pub mod import;
pub mod inspect;
pub mod list;
pub mod stacks;
