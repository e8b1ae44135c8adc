//! Finds the caller of a token or a session cookie, and lets browsers and the command line sign in.
//!
//! A node stores no sessions, except those that were ended early. A session is a value that is signed with a key derived
//! from a token file. So each node that has the file accepts the session, and a change of the file ends all sessions.

mod codes;
mod cookie;
mod denial;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod routes;
mod sign_in;
mod signer;
#[cfg(feature = "sso")]
mod sso;
#[cfg(test)]
mod tests;
mod token_files;

use std::{
    sync::{Arc, RwLock, RwLockReadGuard},
    time::Duration,
};

use arsenal_access::{
    Access,
    secrets::{Tokens, random::random_text},
    tokens::is_named_token,
};
use arsenal_core::{
    clock::wall_clock,
    credential::Surface,
    error::{Code, OperationError},
    headers::CSRF,
    locks::IgnorePoison as _,
    principal::{Principal, Role},
};
use http::{
    HeaderMap, HeaderValue, Method,
    header::{AUTHORIZATION, GetAll},
    request::Parts,
};
pub use routes::{SESSION_PATH, routes};
#[cfg(feature = "sso")]
pub(crate) use sso::ProxiedOrigin;
#[cfg(feature = "sso")]
pub use sso::{SingleSignOn, read_client_secret};

pub(crate) use self::denial::Denial;
use self::{
    codes::SignInCodes,
    signer::{Session, SessionHolder},
    token_files::{FileToken, FileTokens},
};

/// Maximum duration of a session: longer than a working day.
pub const SESSION_LIFETIME: Duration = Duration::from_hours(12);

/// The prefix that turns the value of a session into a bearer token, for the command line.
const SESSION_TOKEN_PREFIX: &str = "ars_session_";

/// Number of hexadecimal digits of a sign-in code. 128 bits are enough for a quarter of an hour, and an address with the
/// code fits on one line of a terminal.
const CODE_LENGTH: usize = 32;

/// All ways to identify a caller: token files, named tokens, sessions and single sign-on. Clones share their state.
#[derive(Clone, Debug)]
pub struct Sessions {
    file_tokens: Arc<RwLock<FileTokens>>,
    codes: Arc<SignInCodes>,
    access: Arc<Access>,
    /// The page to which a sign-in leads, relative to the root of the server.
    home: &'static str,
    /// The identity provider, if the server has one.
    #[cfg(feature = "sso")]
    pub sso: Option<SingleSignOn>,
}

/// A session that is still valid, with the caller for whom it stands.
struct ActiveSession {
    caller: Principal,
    session: Session,
}

impl Sessions {
    /// Accepts the tokens of these token files, and the named tokens of `access`.
    pub fn new(tokens: &Tokens, access: Arc<Access>) -> Self {
        Self {
            file_tokens: Arc::new(RwLock::new(FileTokens::new(tokens))),
            codes: Arc::default(),
            access,
            home: "",
            #[cfg(feature = "sso")]
            sso: None,
        }
    }

    /// Leads those who sign in to another page than the root, which the program has taken. `home` has no leading slash.
    #[must_use]
    pub fn leading_to(self, home: &'static str) -> Self {
        Self { home, ..self }
    }

    /// Returns the page to which a sign-in leads, relative to the root of the server.
    pub fn home(&self) -> &'static str {
        self.home
    }

    /// Returns the named tokens and the audit.
    pub fn access(&self) -> &Access {
        &self.access
    }

    /// Replaces the tokens of the token files.
    pub fn change(&self, tokens: &Tokens) {
        let mut file_tokens = self.file_tokens.write().ignore_poison();
        let previous_main = Arc::clone(&file_tokens.main);
        file_tokens.replace(tokens);
        if !Arc::ptr_eq(&previous_main, &file_tokens.main) {
            // A code begins a session of the main token, so it would give the holder of the old token the new one's rights.
            self.codes.clear();
            tracing::info!("the token has changed");
        }
    }

    /// Returns a code with which one browser can sign in, for a short time.
    pub fn new_code(&self) -> Result<String, getrandom::Error> {
        let mut code = random_text()?;
        code.truncate(CODE_LENGTH);
        self.codes.add(code.clone(), wall_clock());
        Ok(code)
    }

    /// Returns the caller with a bearer token of any kind, or the reason to refuse the token. Returns `None` if the text
    /// is not recognisable as a token of this server.
    pub(crate) fn caller_with_token(&self, token: &[u8]) -> Option<Result<Principal, Denial>> {
        if let Some(named) = self.access.tokens.caller(token) {
            return Some(named.map_err(|reason| unauthenticated(reason).into()));
        }
        if let Some(file_token) = self.file_tokens().find(token) {
            return Some(Ok(file_token.principal.clone()));
        }
        if let Some(value) = session_in_token(token) {
            return Some(self.caller_with_session(value).map_err(Denial::from));
        }
        #[cfg(feature = "sso")]
        if let Some(sso) = &self.sso
            && let Some(outcome) = sso.caller_with_access_token(token)
        {
            return Some(outcome.map_err(Denial::from));
        }
        // This comes last, because a token file may contain a text that looks like a named token.
        is_named_token(token)
            .then(|| Err(unauthenticated("this server knows no such named token").into()))
    }

    /// Returns the caller of a request that has a valid session cookie.
    ///
    /// # Errors
    ///
    /// Returns an error for a mutating request without the header [`CSRF`].
    pub(crate) fn caller_with_cookie(
        &self,
        request: &Parts,
    ) -> Result<Option<Principal>, OperationError> {
        let active = self.file_tokens().iter().find_map(|file_token| {
            let value = cookie::find(&request.headers, file_token.signer.cookie_name())?;
            self.resume(file_token, value)
        });
        let Some(active) = active else { return Ok(None) };
        // A browser adds the cookie by itself. Only a page of this server can also add the header.
        let is_read = matches!(request.method, Method::GET | Method::HEAD | Method::OPTIONS);
        if !is_read && !request.headers.contains_key(CSRF) {
            let detail = "a mutating request with a session cookie needs the header `Arsenal-Csrf`";
            return Err(OperationError::forbidden(detail).suggest("send `Arsenal-Csrf: 1`"));
        }
        Ok(Some(active.caller.through(Surface::Browser)))
    }

    /// Logs a denial of single sign-on. Its cause is usually a setting, here or at the provider, that an operator must see.
    #[cfg(feature = "sso")]
    pub(crate) fn log_denial(&self, denial: &Denial) {
        if let Some(sso) = &self.sso
            && let Denial::SingleSignOn(refusal) = denial
        {
            sso.provider.log_refusal(refusal);
        }
    }

    /// Returns the caller with a session that the command line has sent as a bearer token.
    fn caller_with_session(&self, value: &str) -> Result<Principal, OperationError> {
        let active = self.file_tokens().iter().find_map(|token| self.resume(token, value));
        match active {
            Some(active) => Ok(active.caller),
            None => Err(unauthenticated("the sign-in has ended")
                .suggest("run `login` again, or `logout` to use other credentials")),
        }
    }

    /// Returns the session in `value` if `file_token` has signed it, it has not ended, and its holder still has access.
    fn resume(&self, file_token: &FileToken, value: &str) -> Option<ActiveSession> {
        let session = file_token.signer.verify(value)?;
        // Everybody who has a token file can sign a session with any expiry, and a sign-out is stored until that time.
        // The limit keeps such records from staying for ever.
        let time_left = session.expires_at.duration_since(wall_clock()).ok()?;
        if time_left >= 2 * SESSION_LIFETIME {
            return None;
        }
        let caller = self.caller_of(&session.holder, file_token)?;
        // Returns `None` after a sign-out.
        let sign_out = self.access.sign_outs.session(&session.id)?;
        Some(ActiveSession { caller: caller.in_session(sign_out, session.expires_at), session })
    }

    /// Returns the caller for the holder of a session that `file_token` has signed.
    fn caller_of(&self, holder: &SessionHolder, file_token: &FileToken) -> Option<Principal> {
        match holder {
            SessionHolder::TokenFile => Some(file_token.principal.clone().renamed("session")),
            // Everybody who has the read-only token can derive its signing key, and could name an admin as the holder.
            _ if file_token.principal.role() < Role::Admin => None,
            SessionHolder::NamedToken(id) => self.access.tokens.caller_with_id(id),
            // The session of a person ends when single sign-on is turned off.
            #[cfg(feature = "sso")]
            SessionHolder::Person(_) if self.sso.is_none() => None,
            #[cfg(feature = "sso")]
            SessionHolder::Person(person) => {
                Some(sso::principal_of(person, file_token.revocation.clone()))
            }
        }
    }

    fn file_tokens(&self) -> RwLockReadGuard<'_, FileTokens> {
        self.file_tokens.read().ignore_poison()
    }
}

/// Returns the bearer token of a request that has exactly one `Authorization` header.
pub(crate) fn bearer_token(headers: &HeaderMap) -> Option<&[u8]> {
    bearer_token_in(&headers.get_all(AUTHORIZATION))
}

/// As [`bearer_token`], for the values of the header `Authorization`.
pub(crate) fn bearer_token_in<'a>(authorization: &GetAll<'a, HeaderValue>) -> Option<&'a [u8]> {
    let mut values = authorization.iter();
    let value = values.next()?;
    if values.next().is_some() {
        return None;
    }
    let (scheme, token) = value.as_bytes().split_at_checked("Bearer ".len())?;
    scheme.eq_ignore_ascii_case(b"Bearer ").then(|| token.trim_ascii())
}

/// Returns the value of the session in a bearer token, or `None` for a token of another kind.
fn session_in_token(token: &[u8]) -> Option<&str> {
    str::from_utf8(token).ok()?.strip_prefix(SESSION_TOKEN_PREFIX)
}

fn unauthenticated(detail: impl Into<String>) -> OperationError {
    OperationError::new(Code::Unauthenticated, detail)
}
