//! A cookie that an answer sets or removes.

use std::{fmt, fmt::Write as _, time::Duration};

use crate::cookies;

/// A cookie that an answer sets: the type of a field `#[answer(cookie)]`, whose name is the name of the cookie.
///
/// By default, it is hidden from scripts (`HttpOnly`), travels only encrypted or to `localhost` (`Secure`), is not sent with
/// the changes that other sites ask for (`SameSite=Lax`), applies to all paths, and ends with the session of the browser.
///
/// The value may be any text. It is percent-encoded where necessary, and `#[param(cookie)]` decodes it again.
#[derive(Clone)]
#[must_use]
pub struct Cookie {
    value: String,
    max_age: Option<Duration>,
    path: String,
    domain: Option<String>,
    same_site: SameSite,
    is_http_only: bool,
    is_secure: bool,
}

/// The requests from other sites with which a browser sends a cookie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SameSite {
    /// No request.
    Strict,
    /// Only links that a person follows.
    Lax,
    /// All requests. Arsenal still ignores the cookie if another origin asks for a change.
    None,
}

impl Cookie {
    /// Creates a cookie with the default attributes.
    pub fn new(value: impl Into<String>) -> Self {
        Self {
            value: value.into(),
            max_age: None,
            path: String::from("/"),
            domain: None,
            same_site: SameSite::Lax,
            is_http_only: true,
            is_secure: true,
        }
    }

    /// Tells the browser to forget the cookie. Path and domain must be those with which it was set.
    pub fn removed() -> Self {
        Self::new("").max_age(Duration::ZERO)
    }

    /// Lets the cookie last for this time, also if the browser is closed.
    pub fn max_age(self, time: Duration) -> Self {
        Self { max_age: Some(time), ..self }
    }

    /// Limits the cookie to the paths below this path.
    pub fn path(self, path: impl Into<String>) -> Self {
        Self { path: path.into(), ..self }
    }

    /// Shares the cookie with this domain and all hosts below it.
    pub fn domain(self, domain: impl Into<String>) -> Self {
        Self { domain: Some(domain.into()), ..self }
    }

    /// Sets the requests from other sites with which the cookie is sent.
    pub fn same_site(self, same_site: SameSite) -> Self {
        Self { same_site, ..self }
    }

    /// Lets the scripts of a page read the cookie.
    pub fn visible_to_scripts(self) -> Self {
        Self { is_http_only: false, ..self }
    }

    /// Lets the cookie travel without encryption, too.
    pub fn insecure(self) -> Self {
        Self { is_secure: false, ..self }
    }

    /// Returns the value of the header `Set-Cookie`.
    pub(super) fn header_line(&self, name: &str) -> String {
        // A path is compared with the encoded path of a request, so only what would end the attribute is encoded.
        let attribute = |text: &str| text.replace(';', "%3B");
        let mut line =
            format!("{name}={}; Path={}", cookies::encode(&self.value), attribute(&self.path));
        let mut add =
            |text: fmt::Arguments<'_>| write!(line, "; {text}").expect("a string takes all text");
        if let Some(domain) = &self.domain {
            add(format_args!("Domain={}", attribute(domain)));
        }
        if let Some(time) = self.max_age {
            add(format_args!("Max-Age={}", time.as_secs()));
        }
        add(format_args!("SameSite={:?}", self.same_site));
        if self.is_http_only {
            add(format_args!("HttpOnly"));
        }
        if self.is_secure {
            add(format_args!("Secure"));
        }
        line
    }
}

// Written by hand, because the value is often a session.
impl fmt::Debug for Cookie {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Cookie").field("path", &self.path).finish_non_exhaustive()
    }
}
