//! Warns a program whose own TLS code would panic because of a node.
//!
//! rustls chooses a provider of cryptography by itself only if exactly one is compiled in. `ractor_cluster` always adds
//! `aws-lc-rs`. A node names its provider wherever it needs one, and leaves the default to the program.

use tokio_rustls::rustls::crypto::CryptoProvider;

/// True if the program has compiled in `ring`, too. No `cfg` sees the features of another crate, but a name from rustls
/// hides that of the outer block.
#[allow(
    deprecated,
    unused_imports,
    clippy::allow_attributes,
    clippy::wildcard_imports,
    reason = "which is used depends on rustls"
)]
fn has_ring() -> bool {
    use without as ring;
    {
        use tokio_rustls::rustls::crypto::*;
        !ring::DEFAULT_CIPHER_SUITES.is_empty()
    }
}

#[allow(dead_code, clippy::allow_attributes, reason = "rustls may hide it")]
mod without {
    pub(super) static DEFAULT_CIPHER_SUITES: &[()] = &[];
}

/// Logs the conflict and its cure, unless the program has chosen a provider.
pub(crate) fn warn_of_two_providers() {
    if has_ring() && CryptoProvider::get_default().is_none() {
        tracing::warn!(
            "rustls has two providers, `ring` and the `aws-lc-rs` of the node, so `ClientConfig::builder()` and \
             `ServerConfig::builder()` will panic; begin `main` with \
             `rustls::crypto::aws_lc_rs::default_provider().install_default()`, or the same with `ring`"
        );
    }
}
