//! This crate has no code. `arsenal/Cargo.toml` explains why it exists.
