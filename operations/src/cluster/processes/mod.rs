//! `/api/v1/cluster/processes`

mod by_type;
pub mod find;
pub mod list;
