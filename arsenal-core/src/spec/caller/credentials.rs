//! The credentials that a request presents by one scheme.

use std::fmt;

/// The credentials of a request, for [`Identity::identify`](super::Identity::identify).
#[derive(Clone)]
pub struct Credentials {
    scheme: &'static str,
    user: Option<String>,
    secret: String,
}

impl Credentials {
    /// Creates credentials that are one secret, such as a token. For tests of an identity.
    pub fn new(scheme: &super::Scheme, secret: impl Into<String>) -> Self {
        Self { scheme: scheme.name(), user: None, secret: secret.into() }
    }

    /// Adds the user name of basic authentication.
    #[must_use]
    pub fn with_user(self, user: impl Into<String>) -> Self {
        Self { user: Some(user.into()), ..self }
    }

    /// Returns the token, the key, the value of the cookie, or the password of basic authentication.
    pub fn secret(&self) -> &str {
        &self.secret
    }

    /// Returns the user name of basic authentication; `None` for all other schemes.
    pub fn user(&self) -> Option<&str> {
        self.user.as_deref()
    }

    /// Returns the [name](super::Scheme::name) of the scheme by which the credentials came.
    pub fn scheme(&self) -> &'static str {
        self.scheme
    }
}

// Written by hand, so that no secret reaches a log.
impl fmt::Debug for Credentials {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Credentials")
            .field("scheme", &self.scheme)
            .field("user", &self.user)
            .finish_non_exhaustive()
    }
}
