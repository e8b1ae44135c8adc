//! The format of a line of the audit. It does no I/O.
//!
//! A line is an entry as JSON, with one more member at its end:
//!
//! ```text
//! {"sequence":7,"time":"2026-01-01T00:00:00.000000Z",…,"hash":"<64 hexadecimal digits>"}
//! ```
//!
//! The hash is the SHA-256 of the previous line's hash, as text, followed by all bytes of this line
//! before `,"hash"`. So the lines form a hash chain, in which no line can change unnoticed.

use std::sync::LazyLock;

use memchr::{memchr, memmem::Finder};
use sha2::{Digest as _, Sha256};

use crate::secrets::{TOKEN_PREFIX, random::hexadecimal};

/// Number of hexadecimal digits of a hash.
const HASH_DIGITS: usize = 64;

/// The bytes with which each line begins.
const BEFORE_SEQUENCE: &[u8] = b"{\"sequence\":";

/// The bytes between the hashed part of a line and its hash.
const BEFORE_HASH: &[u8] = b",\"hash\":\"";

/// The bytes between the hash and the line break.
const AFTER_HASH: &[u8] = b"\"}";

/// The length of the time of every entry.
const TIME_BYTES: usize = "2026-01-01T00:00:00.000000Z".len();

/// Minimum number of consecutive hexadecimal digits that count as the secret of a token. The public id
/// of a named token has only 16, and stays readable.
const SECRET_DIGITS_MIN: usize = 32;

/// The place of a line in its chain: all that is needed to write or to verify the next line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Link {
    /// The sequence number of the line. The first line of a chain has the number 1.
    pub(super) sequence: u64,
    /// The hash of the line, in hexadecimal digits.
    pub(super) hash: String,
}

impl Link {
    /// Returns the link that precedes the first line of every chain.
    pub(super) fn genesis() -> Self {
        Self { sequence: 0, hash: "0".repeat(HASH_DIGITS) }
    }

    /// Appends the line that follows this link to a buffer, and returns the link of that line. `write_members` appends the
    /// members between the sequence number and the hash, each after a comma.
    pub(super) fn write_next(
        &self,
        buffer: &mut Vec<u8>,
        write_members: impl FnOnce(&mut Vec<u8>),
    ) -> Self {
        let sequence = self.sequence.saturating_add(1);
        let line_start = buffer.len();
        buffer.extend_from_slice(BEFORE_SEQUENCE);
        serde_json::to_writer(&mut *buffer, &sequence).expect("a number is JSON");
        write_members(buffer);
        let (_earlier_lines, hashed_bytes) = buffer.split_at_mut(line_start);
        mask_tokens(hashed_bytes);
        let hash = self.next_hash(hashed_bytes);
        for part in [BEFORE_HASH, hash.as_bytes(), AFTER_HASH, b"\n"] {
            buffer.extend_from_slice(part);
        }
        Self { sequence, hash }
    }

    /// Computes the hash of the line that follows this link, from the hashed part of that line.
    pub(super) fn next_hash(&self, hashed_bytes: &[u8]) -> String {
        let mut hasher = Sha256::new();
        hasher.update(&self.hash);
        hasher.update(hashed_bytes);
        hexadecimal(&hasher.finalize())
    }
}

/// A line that has the form of an entry. Its hash is not verified yet.
#[derive(Debug)]
pub(super) struct ParsedLine<'a> {
    /// The sequence number and the hash that the line claims.
    pub(super) link: Link,
    /// The part of the line that the hash covers.
    pub(super) hashed_bytes: &'a [u8],
}

impl<'a> ParsedLine<'a> {
    /// Splits a line without its line break; `None` if it does not begin and end like an entry.
    pub(super) fn parse(line: &'a [u8]) -> Option<Self> {
        let sequence = LineHead::parse(line)?.sequence;
        let up_to_hash = line.strip_suffix(AFTER_HASH)?;
        let (before_hash, hash) = up_to_hash.split_last_chunk::<HASH_DIGITS>()?;
        let hash = str::from_utf8(hash).ok()?.to_owned();
        let hashed_bytes = before_hash.strip_suffix(BEFORE_HASH)?;
        Some(Self { link: Link { sequence, hash }, hashed_bytes })
    }
}

/// The first two members of a line, which a search reads without parsing the JSON.
#[derive(Clone, Copy, Debug)]
pub(super) struct LineHead<'a> {
    pub(super) sequence: u64,
    /// The time of the entry as text, which can be compared byte by byte.
    pub(super) time: &'a [u8],
}

impl<'a> LineHead<'a> {
    /// Reads the beginning of a line; `None` if the line does not begin like an entry.
    pub(super) fn parse(line: &'a [u8]) -> Option<Self> {
        let from_sequence = line.strip_prefix(BEFORE_SEQUENCE)?;
        let (digits, after_sequence) = from_sequence.split_at(memchr(b',', from_sequence)?);
        let sequence = str::from_utf8(digits).ok()?.parse().ok()?;
        let time = after_sequence.strip_prefix(b",\"time\":\"")?.get(..TIME_BYTES)?;
        Some(Self { sequence, time })
    }
}

/// Overwrites the secrets of Arsenal's tokens in a line with asterisks.
///
/// Schemas mark the arguments that are meant to be secret. This function covers a token that somebody
/// has pasted into any other place, such as the name in `token revoke ars_…`.
fn mask_tokens(line: &mut [u8]) {
    static PREFIX: LazyLock<Finder<'static>> = LazyLock::new(|| Finder::new(TOKEN_PREFIX));
    let is_token_byte = |byte: &u8| byte.is_ascii_alphanumeric() || b"_-.~".contains(byte);
    let mut unsearched = line;
    while let Some(token_start) = PREFIX.find(unsearched) {
        let (_before, from_token) = unsearched.split_at_mut(token_start);
        let token_bytes = from_token.iter().take_while(|byte| is_token_byte(byte)).count();
        let (token, after_token) = from_token.split_at_mut(token_bytes);
        for digits in token.split_mut(|byte| !byte.is_ascii_hexdigit()) {
            if digits.len() >= SECRET_DIGITS_MIN {
                digits.fill(b'*');
            }
        }
        unsearched = after_token;
    }
}
