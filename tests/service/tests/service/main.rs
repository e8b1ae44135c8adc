//! A program without a cluster, as a real process and as a router.

#![expect(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    reason = "a test fails if something is missing, and waits in real time"
)]

mod access;
mod life;
mod long;
mod router;
mod shop;
mod words;
