//! The extensions of JSON Schema that types set. [`crate::openapi`] exports them.

/// Marks the schema of a type that enforces its schema by itself while it is decoded. A struct that
/// only serde decodes may have such a type as a field. No document contains the mark.
///
/// A type of your own has the mark in its schema. For a type of another crate, put it at the field:
/// `#[schemars(extend("x-checks-itself" = true))]`.
pub const CHECKS_ITSELF: &str = "x-checks-itself";

/// Names the GET operation that lists the values of a text, for forms that offer them.
///
/// A type has this extension in its schema; an argument sets it with `#[param(values = "…")]`.
pub const VALUES: &str = "x-arsenal-values";

/// Marks the schema of a secret, with the value `true`.
pub const SECRET: &str = "x-arsenal-secret";

/// Marks the schema of an uploaded file, with the value `true`.
pub(crate) const UPLOAD_KEYWORD: &str = "x-arsenal-upload";

/// The text that is shown in place of a secret.
pub const HIDDEN: &str = "***";
