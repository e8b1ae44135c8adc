//! The macros, with expansions that name this crate instead of the crates behind it.
//!
//! Two derives have the name of a type, and an import brings both. So the names come by a glob, and
//! the macros below hide their namesakes in it. rustdoc sees the namesakes, which have the text.

mod documented {
    #[cfg(feature = "node")]
    pub use arsenal_cluster::message::ArsenalMessage;
    pub use arsenal_core::OperationError;
    #[cfg(all(doc, feature = "observer"))]
    pub use arsenal_macros::detector;
    #[cfg(all(doc, feature = "node"))]
    pub use arsenal_macros::{ArsenalState, blueprint};
    #[cfg(doc)]
    pub use arsenal_macros::{Parameters, operation};
}

#[cfg(all(not(doc), feature = "observer"))]
pub use arsenal_macros::front_detector as detector;
#[cfg(not(doc))]
pub use arsenal_macros::{
    FrontError as OperationError, FrontParameters as Parameters, front_operation as operation,
};
#[cfg(all(not(doc), feature = "node"))]
pub use arsenal_macros::{
    FrontMessage as ArsenalMessage, FrontState as ArsenalState, front_blueprint as blueprint,
};
pub use documented::*;
