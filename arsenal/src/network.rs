//! The network between nodes, for a program that starts its node with a
//! [`NodeBuilder`](crate::node::NodeBuilder). [`run`](crate::run) and [`Embedding`](crate::Embedding)
//! open it themselves.

#[doc(inline)]
pub use arsenal_cluster::network::{
    ClusterName, DatagramKey, PeerId,
    ractor::{ClusterSecret, ClusterTls, OpenError, RactorConfig, RactorNetwork},
};
