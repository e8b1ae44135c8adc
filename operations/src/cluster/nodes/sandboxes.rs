//! `/api/v1/cluster/nodes/{node}/sandboxes…`: the sandboxes that one node owns.

#[doc(inline)]
pub use arsenal_sandbox::operations::owned::{delete_owned, inspect_owned};
