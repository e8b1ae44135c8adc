//! The secret that all nodes of a cluster share.

use std::{fmt, path::Path};

use arsenal_access::{
    files::{PrivateFileError, read_or_create_private, read_private},
    secrets::{derived, random},
};

/// Minimum length of a secret. Shorter secrets can be guessed.
const SECRET_BYTES_MIN: usize = 32;

/// The cluster's secret. It grants membership of the cluster, so it is never logged.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Secret(String);

impl Secret {
    /// Reads the secret from an existing file.
    pub(crate) fn read(path: &Path) -> Result<Self, PrivateFileError> {
        Self::checked(read_private(path)?, path)
    }

    /// Reads the secret from a file, which is created if it does not exist.
    pub(crate) fn read_or_create(path: &Path) -> Result<Self, PrivateFileError> {
        Self::checked(read_or_create_private(path, || random::hex(path))?, path)
    }

    /// Derives a key for one purpose.
    pub(crate) fn key(&self, purpose: &str) -> [u8; 32] {
        derived::key(&self.0, purpose)
    }

    fn checked(text: String, path: &Path) -> Result<Self, PrivateFileError> {
        if strength(&text) < SECRET_BYTES_MIN {
            return Err(PrivateFileError::new(
                path,
                "the secret is too weak: use at least 32 random bytes, for example from \
                 `openssl rand -hex 32`",
            ));
        }
        Ok(Self(text))
    }
}

/// Returns the number of bytes that the text represents. Two hexadecimal digits count as one byte.
fn strength(text: &str) -> usize {
    if text.bytes().all(|byte| byte.is_ascii_hexdigit()) { text.len() / 2 } else { text.len() }
}

impl fmt::Debug for Secret {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Secret(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_is_made_once_and_private() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("secret");
        let made = Secret::read_or_create(&path).unwrap();
        assert_eq!(made.0.len(), 64);
        assert_eq!(Secret::read_or_create(&path).unwrap().0, made.0);
        assert_eq!(Secret::read(&path).unwrap().0, made.0);
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt as _;
            let mode = std::fs::metadata(&path).unwrap().permissions().mode();
            assert_eq!(mode & 0o777, 0o600);
        }
    }

    #[test]
    fn a_weak_or_missing_secret_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("secret");
        assert!(Secret::read(&path).unwrap_err().to_string().contains("no such file"));
        for weak in ["", "hunter2", "0123456789abcdef0123456789abcdef"] {
            std::fs::write(&path, weak).unwrap();
            let error = Secret::read(&path).unwrap_err().to_string();
            assert!(error.contains("too weak"), "{error}");
            assert!(weak.is_empty() || !error.contains(weak), "{error}");
        }
        std::fs::write(&path, "correct horse battery staple, and more").unwrap();
        assert!(Secret::read(&path).is_ok());
    }

    #[test]
    fn a_secret_is_not_shown() {
        assert_eq!(format!("{:?}", Secret("hunter2".to_owned())), "Secret(…)");
    }
}
