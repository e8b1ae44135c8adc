//! The operations for named tokens and the audit. They are here and not in `arsenal-operations`, because the smallest
//! size has them, too.

mod audit;
mod tokens;

/// Their tags.
pub(crate) const TAGS: [&str; 2] = ["audit", "token"];
