//! `POST /api/v1/cluster/nodes/{node}/departures`

#[doc(inline)]
pub use arsenal_runtime::node::operations::departures::hear_departure;
