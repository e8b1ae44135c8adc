//! This crate has no code. Its manifest gives other crates the features that they have in the whole workspace.
