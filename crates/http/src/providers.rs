//! Warns a program whose own TLS code would panic because of Arsenal.
//!
//! rustls chooses a provider of cryptography by itself only if exactly one is compiled in. The feature `tls` and a node add
//! `aws-lc-rs`. Arsenal names its provider wherever it needs one, and leaves the default to the program.

use tokio_rustls::rustls::crypto::CryptoProvider;

/// Returns true if rustls was also compiled with its feature `ring`.
///
/// No `cfg` can see the features of another crate, so the function uses name resolution. The outer block calls an empty
/// stand-in `ring`. If rustls has a module `ring`, the glob import of the inner block hides the stand-in with that module.
#[allow(
    deprecated,
    unused_imports,
    clippy::allow_attributes,
    clippy::wildcard_imports,
    reason = "which is used depends on rustls"
)]
fn has_ring() -> bool {
    use ring_stand_in as ring;
    {
        use tokio_rustls::rustls::crypto::*;
        !ring::DEFAULT_CIPHER_SUITES.is_empty()
    }
}

/// The module that [`has_ring`] finds if rustls has no module `ring`.
#[allow(dead_code, clippy::allow_attributes, reason = "rustls may hide it")]
mod ring_stand_in {
    pub(super) static DEFAULT_CIPHER_SUITES: &[()] = &[];
}

/// Returns a warning with the remedy if rustls has two providers, and the program has not chosen a default.
pub fn warning_of_two_providers() -> Option<&'static str> {
    (has_ring() && CryptoProvider::get_default().is_none()).then_some(
        "rustls has two providers, `ring` and the `aws-lc-rs` of Arsenal, so `ClientConfig::builder()` and \
         `ServerConfig::builder()` will panic; begin `main` with \
         `rustls::crypto::aws_lc_rs::default_provider().install_default()`, or the same with `ring`",
    )
}
