//! Describes the catalogue as an OpenAPI document, in versions 3.1 and 3.0.
//!
//! utoipa models the parts around the operations. Operations and schemas are plain JSON, because
//! utoipa's model of a schema drops keywords that schemars emits.

mod answer;
mod body;
mod document;
#[cfg(feature = "swagger")]
mod examples;
mod frame;
mod head;
mod lenient;
mod names;
mod no_cluster;
mod operation;
mod own_errors;
mod parameter;
mod plain;
mod problems;
mod referenced;
mod references;
mod schemas;
mod secret;
mod security;
mod shared;
mod standalone;
mod three_zero;
mod twofold;
mod type_paths;
mod typed_answer;

#[cfg(test)]
mod tests;

#[cfg(feature = "described")]
pub(crate) use body::FIELDS_DESCRIPTION;
pub(crate) use body::object;
#[doc(hidden)]
pub use document::unfinished;
pub use document::{document, document_3_0};
#[cfg(feature = "swagger")]
pub(crate) use examples::{Live, fill, sources};
#[doc(hidden)]
pub use head::BASE_PATH;
pub use head::DocumentHead;
#[cfg(feature = "routes")]
pub(crate) use head::finish;
pub(crate) use parameter::newtype;
pub(crate) use schemas::{Contract, INVALID_PATTERN, IS_ENFORCED, SECRET_BY_TYPE, Schemas};
pub(crate) use secret::mark_secret;
#[doc(hidden)]
pub use secret::marked_secret;
#[doc(hidden)]
pub use security::security_schemes;
pub use standalone::{input_schema, output_schema, parameters_schema, read_schema, written_schema};
#[cfg(feature = "routes")]
pub(crate) use three_zero::lower;

pub use crate::extensions::{CHECKS_ITSELF, VALUES};
