//! A program's own findings. A [`detector`] returns [`Problem`]s, which appear beside those that
//! Arsenal finds, and become alerts if they last.

#[doc(inline)]
pub use arsenal_node::findings::{NextOperation, Problem};

#[doc(inline)]
pub use crate::macros::detector;
