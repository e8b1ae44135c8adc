//! The tokens in the token files of a server.
//!
//! Unlike named tokens, these are not in the store of settings. So they work even if the cluster has no
//! majority.

use std::{fmt, path::Path};

use subtle::ConstantTimeEq as _;

use super::{derived, random};
use crate::files::{PrivateFileError, read_or_create_private, read_private};

/// The prefix of all tokens that Arsenal generates, by which secret scanners recognise a token.
pub(crate) const TOKEN_PREFIX: &str = "ars_";

/// Minimum length of a token. Shorter tokens can be guessed.
const TOKEN_BYTES_MIN: usize = 32;

/// The bearer token in a token file. `Debug` hides its text, so that no log can have the token.
#[derive(Clone)]
pub struct Token(String);

/// The tokens of all token files of a server.
#[derive(Clone, Debug)]
pub struct Tokens {
    /// The token that may do everything.
    pub current: Token,
    /// A second token with the same rights, which lets clients move to a new token one by one.
    pub accepted: Option<Token>,
    /// The token that may only read.
    pub reading: Option<Token>,
}

impl Token {
    /// Creates a token that is stored nowhere.
    pub fn random() -> Result<Self, getrandom::Error> {
        random::random_text().map(Self)
    }

    /// Reads the token from an existing file.
    pub fn read(path: &Path) -> Result<Self, PrivateFileError> {
        Self::checked(read_private(path)?, path)
    }

    /// Reads the token from a file, which is created if it does not exist.
    pub fn read_or_create(path: &Path) -> Result<Self, PrivateFileError> {
        let create = || random::hex(path).map(|random| format!("{TOKEN_PREFIX}{random}"));
        Self::checked(read_or_create_private(path, create)?, path)
    }

    /// Returns true if the client presented this token. The comparison takes constant time.
    pub fn matches(&self, presented: &[u8]) -> bool {
        if presented.len() != self.0.len() {
            return false;
        }
        // Each single comparison has a barrier for the optimiser, so words take an eighth of the time of bytes.
        let (own_words, own_rest) = self.0.as_bytes().as_chunks();
        let (presented_words, presented_rest) = presented.as_chunks();
        let mut is_equal = own_rest.ct_eq(presented_rest);
        for (own, presented) in own_words.iter().zip(presented_words) {
            is_equal &= u64::from_ne_bytes(*own).ct_eq(&u64::from_ne_bytes(*presented));
        }
        is_equal.into()
    }

    /// Derives a key for one purpose. Everyone with the token can derive it.
    pub fn key(&self, purpose: &str) -> [u8; 32] {
        derived::key(&self.0, purpose)
    }

    /// Returns the token itself, for Arsenal's own requests.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Accepts the text of a token file if the text is long enough and can be sent in a header.
    fn checked(text: String, path: &Path) -> Result<Self, PrivateFileError> {
        let is_visible = text.bytes().all(|byte| byte.is_ascii_graphic());
        if text.len() < TOKEN_BYTES_MIN || !is_visible {
            return Err(PrivateFileError::new(
                path,
                "is not a valid token: use at least 32 visible ASCII characters without spaces",
            ));
        }
        Ok(Self(text))
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Token(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_created_once_and_recognised() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        let created = Token::read_or_create(&path).unwrap();
        let text = std::fs::read_to_string(&path).unwrap();
        let reread = Token::read(&path).unwrap();
        assert!(text.starts_with("ars_") && text.trim().len() == 68, "a prefix and 256 bits");
        assert!(reread.matches(text.trim().as_bytes()) && created.matches(text.trim().as_bytes()));
        assert!(!reread.matches(b"ars_") && !reread.matches(b""));
        for position in 0..text.trim().len() {
            let mut wrong = text.trim().as_bytes().to_vec();
            wrong[position] ^= 1;
            assert!(!reread.matches(&wrong), "byte {position} is not compared");
        }
        assert_eq!(format!("{reread:?}"), "Token(…)");
    }

    #[test]
    fn a_weak_token_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        let spaced = "a b ".repeat(20);
        for weak in ["", "short", &spaced] {
            std::fs::write(&path, weak).unwrap();
            assert!(Token::read(&path).unwrap_err().to_string().contains("is not a valid token"));
        }
    }
}
