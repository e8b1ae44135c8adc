//! The addresses of Arsenal inside of a program.

use std::{fmt, net::SocketAddr};

/// The addresses at which Arsenal answers until the program ends. Dropping this value does not stop Arsenal.
#[derive(Clone)]
pub struct Observing {
    pub(super) address: SocketAddr,
    pub(super) sign_in_url: String,
}

impl Observing {
    /// Returns the value for a program in which `ARSENAL_DISABLED` has switched Arsenal off.
    pub(super) fn disabled() -> Self {
        Self { address: SocketAddr::from(([0, 0, 0, 0], 0)), sign_in_url: String::new() }
    }

    /// Returns true if `ARSENAL_DISABLED` has switched Arsenal off. The addresses are then `0.0.0.0:0` and empty.
    pub const fn is_disabled(&self) -> bool {
        self.address.port() == 0
    }

    /// Returns the address of the dashboard.
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns an address of the dashboard that signs in one browser, so that it may change things.
    pub fn sign_in_url(&self) -> &str {
        &self.sign_in_url
    }
}

impl fmt::Debug for Observing {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Observing").field("address", &self.address).finish_non_exhaustive()
    }
}
