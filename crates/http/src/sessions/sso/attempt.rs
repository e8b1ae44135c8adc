//! A sign-in that a browser has begun at the identity provider, and the cookie in which the browser keeps it.
//!
//! All secrets of an attempt are derived from one random seed in the cookie. So a node stores nothing during a sign-in,
//! and the browser may return to any node. Each attempt has a cookie of its own, so several tabs can sign in at once.

use std::time::Duration;

use arsenal_access::secrets::{
    derived,
    random::{hexadecimal, random_text},
};
use arsenal_sso::{CodeFlowAttempt, LoginChallenge};
use http::{HeaderMap, HeaderValue};

use super::{PublicUrl, code_flow::CALLBACK_PATH};
use crate::sessions::cookie;

/// The beginning of the names of the cookies. The first digits of the attempt's state follow.
const COOKIE_PREFIX: &str = "arsenal-sso";

/// Time that a person has to sign in at the provider.
pub(super) const ATTEMPT_LIFETIME: Duration = Duration::from_mins(15);

/// Maximum number of unfinished attempts of a browser. Their cookies are part of every request, whose size is limited.
const ATTEMPTS_MAX: usize = 16;

/// A sign-in that has begun. The value of its cookie is `SEED`, or `SEED.CHALLENGE`.
pub(super) struct Attempt {
    cookie_name: String,
    seed: String,
    /// Set if the person signs in for the command `login`, and not for the browser.
    pub(super) login_challenge: Option<LoginChallenge>,
}

impl Attempt {
    /// Begins an attempt with a new seed.
    pub(super) fn new(login_challenge: Option<LoginChallenge>) -> Result<Self, getrandom::Error> {
        let seed = random_text()?;
        let cookie_name = format!("{COOKIE_PREFIX}-{:.8}", derive(&seed, "state"));
        Ok(Self { cookie_name, seed, login_challenge })
    }

    /// Returns the attempt of this browser to which the `state` from the provider belongs.
    pub(super) fn find(headers: &HeaderMap, state: &str) -> Option<Self> {
        attempt_cookies(headers).find_map(|(name, value)| {
            let (seed, login_challenge) = match value.split_once('.') {
                Some((seed, challenge)) => (seed, Some(LoginChallenge::parse(challenge)?)),
                None => (value, None),
            };
            let is_match = derive(seed, "state") == state;
            is_match.then(|| Self {
                cookie_name: name.to_owned(),
                seed: seed.to_owned(),
                login_challenge,
            })
        })
    }

    /// Returns the parameters for the provider. The state and the nonce appear in addresses, and reveal neither the seed
    /// nor the verifier.
    pub(super) fn parameters(&self, server: &PublicUrl) -> CodeFlowAttempt {
        CodeFlowAttempt {
            state: derive(&self.seed, "state"),
            nonce: derive(&self.seed, "nonce"),
            verifier: derive(&self.seed, "verifier"),
            redirect_uri: format!("{server}{CALLBACK_PATH}"),
        }
    }

    /// Returns the value of `Set-Cookie` that stores the attempt.
    pub(super) fn cookie(&self, server: &PublicUrl) -> HeaderValue {
        let value = match &self.login_challenge {
            Some(challenge) => format!("{}.{challenge}", self.seed),
            None => self.seed.clone(),
        };
        set_cookie(&self.cookie_name, &value, ATTEMPT_LIFETIME, server)
    }

    /// Returns the value of `Set-Cookie` that removes the attempt.
    pub(super) fn cookie_removal(&self, server: &PublicUrl) -> HeaderValue {
        set_cookie(&self.cookie_name, "", Duration::ZERO, server)
    }
}

/// Returns values of `Set-Cookie` that remove the oldest attempts of a browser, so that it has room for a new attempt.
pub(super) fn make_room(headers: &HeaderMap, server: &PublicUrl) -> Vec<HeaderValue> {
    let excess = (attempt_cookies(headers).count() + 1).saturating_sub(ATTEMPTS_MAX);
    // Browsers send cookies with the same path in the order of their creation (RFC 6265).
    let oldest = attempt_cookies(headers).take(excess);
    oldest.map(|(name, _)| set_cookie(name, "", Duration::ZERO, server)).collect()
}

/// Returns the name and the value of the cookie of each unfinished attempt.
fn attempt_cookies(headers: &HeaderMap) -> impl Iterator<Item = (&str, &str)> {
    cookie::all(headers).filter(|(name, _)| name.starts_with(COOKIE_PREFIX))
}

fn derive(seed: &str, purpose: &str) -> String {
    hexadecimal(&derived::key(seed, purpose))
}

/// Returns a value of `Set-Cookie`. It is `SameSite=Lax`, because the browser returns from another site.
fn set_cookie(name: &str, value: &str, max_age: Duration, server: &PublicUrl) -> HeaderValue {
    let seconds = max_age.as_secs();
    let secure = if server.is_https() { "; Secure" } else { "" };
    let header =
        format!("{name}={value}; Path=/; Max-Age={seconds}; HttpOnly; SameSite=Lax{secure}");
    HeaderValue::try_from(header).expect("the name comes from a header, and the value is Base64")
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use http::header::COOKIE;

    use super::*;

    #[test]
    fn a_browser_keeps_several_attempts_up_to_a_limit() {
        let server = PublicUrl(String::from("https://ops.example.org"));
        let attempts: Vec<Attempt> =
            (0..ATTEMPTS_MAX).map(|_| Attempt::new(None).unwrap()).collect();
        let mut headers = HeaderMap::new();
        for attempt in &attempts {
            assert_matches!(make_room(&headers, &server)[..], []);
            headers.append(
                COOKIE,
                format!("{}={}", attempt.cookie_name, attempt.seed).parse().unwrap(),
            );
        }
        for attempt in &attempts {
            let state = attempt.parameters(&server).state;
            assert_eq!(Attempt::find(&headers, &state).unwrap().seed, attempt.seed);
        }
        assert!(Attempt::find(&headers, "").is_none());
        assert_eq!(make_room(&headers, &server), [attempts[0].cookie_removal(&server)]);
    }
}
