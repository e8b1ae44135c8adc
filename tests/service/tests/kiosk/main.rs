//! The routes, layers, settings and tasks of a program without a cluster, as a real process.

#![expect(clippy::disallowed_methods, reason = "a test waits in real time")]

mod kiosk;
mod routes;
mod settings;
mod sockets;
mod tasks;
mod transfers;
