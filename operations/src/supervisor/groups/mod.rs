//! `/api/v1/supervisor/groups…`: children that restart together.

pub mod delete;
pub mod list;
pub mod set;
