//! Signs webhooks in the way of the Standard Webhooks specification, so that receivers can verify them with its
//! libraries.

use std::{fmt, path::Path};

use arsenal_access::files::{PrivateFileError, read_private};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use hmac_sha256::HMAC;

/// The beginning of a secret that is written in base64.
const PREFIX: &str = "whsec_";

/// The command that makes a secret.
const ADVICE: &str = "`openssl rand -base64 32`";

/// Minimum length of a secret. Shorter ones can be guessed.
const BYTES_MIN: usize = 24;

/// The secret that webhooks are signed with.
#[derive(Clone)]
pub(crate) struct SigningKey(Vec<u8>);

impl SigningKey {
    /// Reads the secret from a file: base64, with or without `whsec_` before it, as the libraries of receivers do.
    pub(crate) fn read(path: &Path) -> Result<Self, PrivateFileError> {
        let text = read_private(path)?;
        let encoded = text.strip_prefix(PREFIX).unwrap_or(&text);
        let bytes = STANDARD.decode(encoded).map_err(|error| {
            let why = format!("the secret must be base64, for example from {ADVICE}: {error}");
            PrivateFileError::new(path, why)
        })?;
        if bytes.len() < BYTES_MIN {
            let why =
                format!("the secret is too short: use 24 random bytes or more, as from {ADVICE}");
            return Err(PrivateFileError::new(path, why));
        }
        Ok(Self(bytes))
    }

    /// Returns the value of the header `webhook-signature`.
    pub(super) fn sign(&self, id: &str, timestamp: i64, body: &str) -> String {
        format!("v1,{}", STANDARD.encode(HMAC::mac(format!("{id}.{timestamp}.{body}"), &self.0)))
    }
}

impl fmt::Debug for SigningKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("SigningKey(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_of_the_specification() {
        let key = SigningKey(STANDARD.decode("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").unwrap());
        let signature =
            key.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330, r#"{"test": 2432232314}"#);
        assert_eq!(signature, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }
}
