//! A program without a cluster, as a real process and as a router.

#![expect(clippy::disallowed_methods, reason = "a test waits in real time")]

mod access;
mod life;
mod long;
mod router;
mod shop;
mod words;
