//! One-time sign-in codes. A code can be part of an address that a terminal prints, without revealing the token.

use std::{
    collections::VecDeque,
    sync::Mutex,
    time::{Duration, SystemTime},
};

use arsenal_core::locks::IgnorePoison as _;

/// Maximum number of unused codes. Beyond this number, a new code replaces the oldest code.
const CODES_MAX: usize = 16;

/// Time for which an unused code is valid.
const CODE_LIFETIME: Duration = Duration::from_mins(15);

/// The unused codes of one node, the oldest first.
#[derive(Debug, Default)]
pub(super) struct SignInCodes(Mutex<VecDeque<UnusedCode>>);

/// A code that no browser has presented yet.
#[derive(Debug)]
struct UnusedCode {
    code: String,
    expires_at: SystemTime,
}

impl SignInCodes {
    /// Adds a new code.
    pub(super) fn add(&self, code: String, now: SystemTime) {
        let mut codes = self.0.lock().ignore_poison();
        if codes.len() >= CODES_MAX {
            codes.pop_front();
        }
        codes.push_back(UnusedCode { code, expires_at: now + CODE_LIFETIME });
    }

    /// Removes all codes.
    pub(super) fn clear(&self) {
        self.0.lock().ignore_poison().clear();
    }

    /// Removes a code, so that it works only once. Returns true if the code was valid.
    pub(super) fn redeem(&self, code: &str, now: SystemTime) -> bool {
        let mut codes = self.0.lock().ignore_poison();
        codes.retain(|unused| unused.expires_at > now);
        let Some(index) = codes.iter().position(|unused| unused.code == code) else { return false };
        codes.remove(index);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: SystemTime = SystemTime::UNIX_EPOCH;

    #[test]
    fn a_code_works_once_and_expires() {
        let codes = SignInCodes::default();
        codes.add(String::from("a"), NOW);
        codes.add(String::from("b"), NOW);
        assert!(!codes.redeem("c", NOW));
        assert!(codes.redeem("a", NOW));
        assert!(!codes.redeem("a", NOW));
        assert!(!codes.redeem("b", NOW + CODE_LIFETIME));
    }

    #[test]
    fn a_code_beyond_the_limit_replaces_the_oldest() {
        let codes = SignInCodes::default();
        for index in 0..=CODES_MAX {
            codes.add(index.to_string(), NOW);
        }
        assert!(!codes.redeem("0", NOW));
        assert!(codes.redeem("1", NOW));
    }
}
