//! Arguments that are more than a plain value: partial updates, uploaded files, and values that are created for each request.

#[doc(inline)]
pub use arsenal_core::request::{Patch, PerRequest, Upload};
