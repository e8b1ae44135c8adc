//! The routes, layers, settings and tasks of a program without a cluster, as a real process.

#![expect(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    reason = "a test fails if something is missing, and waits in real time"
)]

mod kiosk;
mod routes;
mod settings;
mod sockets;
mod tasks;
mod transfers;
