//! The HTTP connections of a node, with limits on their number, size and duration.
//!
//! [`serve`] accepts a connection and gives it a slot (`slots`). `handover` chooses the runtime and performs the TLS
//! handshake, and `connection` lets hyper serve the requests, over a `stream` that ends if the client is too slow.

mod certificate;
#[cfg(feature = "tls")]
mod certificate_expiry;
mod connection;
#[cfg(feature = "tls")]
mod encryption;
#[cfg(not(feature = "tls"))]
#[path = "no_encryption.rs"]
mod encryption;
mod handover;
mod large_head;
mod self_wake;
mod server;
mod slots;
mod stream;
mod upgrade;

pub use arsenal_core::limits::HEAD_BYTES_MAX;
pub use certificate::HttpCertificate;
#[cfg(feature = "tls")]
pub use certificate_expiry::expires_at;
pub use connection::{BUFFER_BYTES_MAX, UPLOAD_BUFFER_BYTES_MAX};
pub use encryption::Encryption;
#[cfg(not(feature = "tls"))]
pub use encryption::expires_at;
pub use server::{ListenerSettings, serve};
pub use stream::HEAD_MAX;

pub use crate::stall::STALL_MAX;
