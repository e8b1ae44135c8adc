//! Derives keys from a secret.

use hkdf::Hkdf;
use sha2::Sha256;

/// Derives a key for one purpose (HKDF-SHA-256, RFC 5869), so that each purpose has its own key.
pub fn key(secret: &str, purpose: &str) -> [u8; 32] {
    let mut key = [0; 32];
    Hkdf::<Sha256>::new(Some(b"arsenal"), secret.as_bytes())
        .expand(purpose.as_bytes(), &mut key)
        .expect("32 bytes are one block");
    key
}
