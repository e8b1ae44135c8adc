//! Sign-in with a browser: the token is sent once, then a cookie is used.
//!
//! Nodes do not store sessions. The cookie is signed with a key that is derived from the token, so
//! each node that accepts the token accepts the cookie, and a change of the token ends all
//! sessions.

mod codes;
mod cookie;
mod routes;

use std::{
    sync::{Arc, RwLock},
    time::{Duration, SystemTime},
};

use arsenal_core::{
    error::OperationError,
    headers::CSRF,
    locks::IgnorePoison as _,
    principal::{Principal, Role},
};
use http::{HeaderMap, Method, request::Parts};
pub use routes::{ADDRESS as SESSION, routes};

use self::{codes::Codes, cookie::Seal};
use crate::secrets::{Token, Tokens, random::random_text};

/// Duration of a session.
pub const SESSION_LASTS: Duration = Duration::from_secs(12 * 3_600);

/// The keys and codes for signing in.
#[derive(Clone, Debug)]
pub struct Sessions {
    keys: Arc<RwLock<Keys>>,
    codes: Arc<Codes>,
}

/// The accepted keys, which are replaced together when a token changes.
#[derive(Debug)]
struct Keys {
    current: Key,
    /// The second token, while the token is being changed node by node, and the read-only token.
    others: Vec<Key>,
}

/// A token with its cookie signature.
#[derive(Debug)]
struct Key {
    role: Role,
    token: Token,
    seal: Seal,
}

impl Key {
    fn new(role: Role, token: &Token) -> Self {
        Self { role, token: token.clone(), seal: Seal::new(token) }
    }
}

impl Keys {
    fn new(tokens: &Tokens) -> Self {
        let accepted = tokens.accepted.iter().map(|token| Key::new(Role::Admin, token));
        let reading = tokens.reading.iter().map(|token| Key::new(Role::Read, token));
        Self {
            current: Key::new(Role::Admin, &tokens.current),
            others: accepted.chain(reading).collect(),
        }
    }

    /// Returns the key with this token. All keys are compared, so that the duration reveals
    /// nothing.
    fn with_token(&self, shown: &[u8]) -> Option<&Key> {
        self.all().fold(None, |found, key| if key.token.matches(shown) { Some(key) } else { found })
    }

    fn all(&self) -> impl Iterator<Item = &Key> {
        std::iter::once(&self.current).chain(&self.others)
    }
}

impl Sessions {
    /// Creates the sessions for these tokens.
    pub fn new(tokens: &Tokens) -> Self {
        Self { keys: Arc::new(RwLock::new(Keys::new(tokens))), codes: Arc::default() }
    }

    /// Replaces the tokens. If the main token changes, unused codes become invalid.
    pub fn change(&self, tokens: &Tokens) {
        let keys = Keys::new(tokens);
        let mut held = self.keys.write().ignore_poison();
        if !keys.current.token.matches(held.current.token.expose().as_bytes()) {
            self.codes.clear();
            tracing::info!("the token has changed");
        }
        *held = keys;
    }

    /// Returns a code with which one browser can sign in, for a short time.
    pub fn new_code(&self) -> Result<String, getrandom::Error> {
        let mut code = random_text()?;
        // 128 bits are enough for a quarter of an hour, and the address fits on one line of a terminal.
        code.truncate(32);
        self.codes.add(code.clone(), now());
        Ok(code)
    }

    fn keys<T>(&self, ask: impl FnOnce(&Keys) -> T) -> T {
        ask(&self.keys.read().ignore_poison())
    }

    /// Returns the role of a token, or `None` if it does not belong to the cluster.
    pub fn role_of(&self, shown: &[u8]) -> Option<Role> {
        self.keys(|keys| keys.with_token(shown).map(|key| key.role))
    }

    /// Returns the user of a request with a session cookie.
    ///
    /// # Errors
    ///
    /// Returns an error for a mutating request without the header [`CSRF`].
    pub fn caller(&self, request: &Parts) -> Result<Option<Principal>, OperationError> {
        let Some(person) = self.person(&request.headers) else { return Ok(None) };
        let is_read = matches!(request.method, Method::GET | Method::HEAD | Method::OPTIONS);
        if !is_read && !request.headers.contains_key(CSRF) {
            let detail = "a mutating request with a session cookie needs the header `Arsenal-Csrf`";
            return Err(OperationError::forbidden(detail).suggest("send `Arsenal-Csrf: 1`"));
        }
        Ok(Some(person))
    }

    fn person(&self, headers: &HeaderMap) -> Option<Principal> {
        // The clock is only read if there is a cookie, which most requests do not have.
        let signed_in = |key: &Key| {
            let until = key.seal.open(cookie::find(headers, key.seal.name())?)?;
            (until > now()).then(|| person(key.role, until))
        };
        self.keys(|keys| keys.all().find_map(signed_in))
    }
}

/// Returns the time of the system clock, which all nodes share and which continues while a machine
/// is suspended. A node's own clock does neither.
#[expect(clippy::disallowed_methods, reason = "cookies are checked against the real clock")]
fn now() -> SystemTime {
    SystemTime::now()
}

/// Returns the principal of a signed-in user. The role is that of the token that was used to sign
/// in.
fn person(role: Role, until: SystemTime) -> Principal {
    Principal::new("session", role).signed_in_until(until)
}
