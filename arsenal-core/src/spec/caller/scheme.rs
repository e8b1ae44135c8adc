//! The ways in which clients send credentials: the security schemes of OpenAPI.

use base64::Engine as _;
use http::HeaderMap;

use super::Credentials;
use crate::{cookies, error::OperationError, lenient_base64::BASE64};

/// A way in which clients send credentials. The OpenAPI document describes it, and `/docs`, commands and MCP follow that
/// description.
///
/// ```
/// use arsenal_core::caller::Scheme;
///
/// // `Authorization: Token …`, with the token that `user.login` returns in `user.token`.
/// const TOKEN: Scheme = Scheme::authorization("Token").issued_by(&["user.login"], "/user/token");
/// assert_eq!(TOKEN.name(), "Token");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scheme {
    name: &'static str,
    pub(crate) kind: SchemeKind,
    pub(crate) description: &'static str,
    /// The names of the operations whose answers contain new credentials.
    pub(crate) issuers: &'static [&'static str],
    /// The JSON pointer to the credentials in those answers.
    pub(crate) issued_at: &'static str,
}

/// The place and the form of the credentials of a scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SchemeKind {
    /// The header `Authorization`, after this word.
    Authorization(&'static str),
    /// The header `Authorization`, with a user name and a password (RFC 7617).
    Basic,
    /// The whole value of the header with this name.
    Header(&'static str),
    /// The cookie with this name.
    Cookie(&'static str),
    /// A bearer token that clients get by one of these flows.
    OAuth2 { flows: &'static [Flow], scopes: &'static [(&'static str, &'static str)] },
    /// A bearer token of the provider whose discovery document has this address.
    OpenIdConnect(&'static str),
}

/// A way in which clients get a token of OAuth 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flow {
    pub(crate) kind: FlowKind,
    pub(crate) authorization_url: Option<&'static str>,
    pub(crate) token_url: Option<&'static str>,
}

/// The grants of OAuth 2 that OpenAPI knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FlowKind {
    AuthorizationCode,
    ClientCredentials,
    Password,
    Implicit,
}

impl Flow {
    /// A person signs in at `authorization_url`, and the client exchanges the code at `token_url`.
    pub const fn authorization_code(
        authorization_url: &'static str,
        token_url: &'static str,
    ) -> Self {
        Self {
            kind: FlowKind::AuthorizationCode,
            authorization_url: Some(authorization_url),
            token_url: Some(token_url),
        }
    }

    /// A program exchanges its own secret at `token_url`.
    pub const fn client_credentials(token_url: &'static str) -> Self {
        Self {
            kind: FlowKind::ClientCredentials,
            authorization_url: None,
            token_url: Some(token_url),
        }
    }

    /// A client exchanges the name and the password of a person at `token_url`.
    pub const fn password(token_url: &'static str) -> Self {
        Self { kind: FlowKind::Password, authorization_url: None, token_url: Some(token_url) }
    }

    /// A person signs in at `authorization_url`, which returns the token itself.
    pub const fn implicit(authorization_url: &'static str) -> Self {
        Self {
            kind: FlowKind::Implicit,
            authorization_url: Some(authorization_url),
            token_url: None,
        }
    }
}

/// The word before a bearer token (RFC 6750).
const BEARER: &str = "Bearer";

/// The word before a user name and a password (RFC 7617).
const BASIC: &str = "Basic";

impl Scheme {
    /// `Authorization: Bearer …`. Its name in the document is `BearerToken`.
    pub const fn bearer() -> Self {
        Self::of("BearerToken", SchemeKind::Authorization(BEARER))
    }

    /// `Authorization` with another word, such as `Authorization: Token …`. The word is its name in the document.
    pub const fn authorization(word: &'static str) -> Self {
        Self::of(word, SchemeKind::Authorization(word))
    }

    /// A user name and a password, as browsers and `curl --user` send them. Its name in the document is `Basic`.
    pub const fn basic() -> Self {
        Self::of(BASIC, SchemeKind::Basic)
    }

    /// A key in a header, such as `X-Api-Key`. The name of the header is its name in the document.
    pub const fn header(name: &'static str) -> Self {
        Self::of(name, SchemeKind::Header(name))
    }

    /// A session in a cookie. The name of the cookie is its name in the document.
    ///
    /// The cookie does not count if a page of another origin asks for a change.
    pub const fn cookie(name: &'static str) -> Self {
        Self::of(name, SchemeKind::Cookie(name))
    }

    /// A bearer token of OAuth 2, which the program verifies. `scopes` has the name and the description of each scope. Its
    /// name in the document is `OAuth2`.
    pub const fn oauth2(
        flows: &'static [Flow],
        scopes: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self::of("OAuth2", SchemeKind::OAuth2 { flows, scopes })
    }

    /// A bearer token of an OpenID Connect provider, which the program verifies. Its name in the document is `OpenID`.
    pub const fn open_id_connect(discovery_url: &'static str) -> Self {
        Self::of("OpenID", SchemeKind::OpenIdConnect(discovery_url))
    }

    const fn of(name: &'static str, kind: SchemeKind) -> Self {
        Self { name, kind, description: "", issuers: &[], issued_at: "" }
    }

    /// Sets the name of the scheme in the document.
    #[must_use]
    pub const fn named(self, name: &'static str) -> Self {
        Self { name, ..self }
    }

    /// Sets the text that tells users how to get credentials.
    #[must_use]
    pub const fn described(self, description: &'static str) -> Self {
        Self { description, ..self }
    }

    /// Names the operations that sign a caller in, and the JSON pointer to the credentials in their answers. `/docs` and
    /// the commands then keep those credentials for the next requests. For a cookie, the pointer is empty.
    #[must_use]
    pub const fn issued_by(
        self,
        operations: &'static [&'static str],
        pointer: &'static str,
    ) -> Self {
        Self { issuers: operations, issued_at: pointer, ..self }
    }

    /// Returns the name of the scheme in the document.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Returns the word with which the header `Authorization` begins; `None` if the scheme has no such word.
    pub(crate) const fn word(&self) -> Option<&'static str> {
        match self.kind {
            SchemeKind::Authorization(word) => Some(word),
            SchemeKind::Basic => Some(BASIC),
            SchemeKind::OAuth2 { .. } | SchemeKind::OpenIdConnect(_) => Some(BEARER),
            SchemeKind::Header(_) | SchemeKind::Cookie(_) => None,
        }
    }

    /// Returns the name of the header that carries the credentials.
    pub(crate) fn header_name(&self) -> &'static str {
        match self.kind {
            SchemeKind::Header(name) => name,
            SchemeKind::Cookie(_) => "cookie",
            SchemeKind::Authorization(_)
            | SchemeKind::Basic
            | SchemeKind::OAuth2 { .. }
            | SchemeKind::OpenIdConnect(_) => "authorization",
        }
    }

    /// Returns true if a browser adds the credentials by itself, also to the requests of other sites.
    pub(crate) const fn is_ambient(&self) -> bool {
        matches!(self.kind, SchemeKind::Cookie(_) | SchemeKind::Basic)
    }

    /// Returns the credentials that a request presents by this scheme; `None` if it presents none.
    ///
    /// # Errors
    ///
    /// `unauthenticated` if the credentials are there, but cannot be read.
    pub(crate) fn read(&self, headers: &HeaderMap) -> Result<Option<Credentials>, OperationError> {
        if let SchemeKind::Cookie(name) = self.kind {
            let session = cookies::find(headers, name).filter(|session| !session.is_empty());
            return Ok(session.map(|session| Credentials::new(self, session)));
        }
        let Some(value) = only_value(headers, self.header_name())? else { return Ok(None) };
        let secret = match self.word() {
            Some(word) => after_word(value, word),
            None => Some(value),
        };
        match secret.filter(|secret| !secret.is_empty()) {
            Some(encoded) if self.kind == SchemeKind::Basic => self.decode_basic(encoded).map(Some),
            secret => Ok(secret.map(|secret| Credentials::new(self, secret))),
        }
    }

    /// Decodes `user:password` from base64. The password may contain colons.
    fn decode_basic(&self, encoded: &str) -> Result<Credentials, OperationError> {
        let unreadable =
            || OperationError::unauthenticated("basic credentials are `user:password` in base64");
        let bytes = BASE64.decode(encoded).map_err(|_not_base64| unreadable())?;
        // Browsers and curl send UTF-8. Python's requests sends ISO 8859-1, whose bytes are the first code points.
        let text = String::from_utf8(bytes)
            .unwrap_or_else(|latin| latin.into_bytes().into_iter().map(char::from).collect());
        let (user, password) = text.split_once(':').ok_or_else(unreadable)?;
        Ok(Credentials::new(self, password).with_user(user))
    }

    /// Returns the advice for a request without credentials.
    pub(crate) fn advice(&self) -> String {
        match (self.kind, self.word()) {
            (SchemeKind::Cookie(name), _) => format!("send the cookie `{name}`"),
            (_, Some(word)) => format!("send the header `Authorization: {word} …`"),
            (_, None) => format!("send the header `{}`", self.header_name()),
        }
    }

    /// Returns the challenge for the header `WWW-Authenticate`, which HTTP demands with the status 401.
    pub(crate) fn challenge(&self, realm: &str) -> String {
        match (self.kind, self.word()) {
            (SchemeKind::Basic, _) => format!("{BASIC} realm=\"{realm}\", charset=\"UTF-8\""),
            (SchemeKind::Cookie(name), _) => format!("Cookie realm=\"{realm}\", name=\"{name}\""),
            (_, Some(word)) => format!("{word} realm=\"{realm}\""),
            (_, None) => format!("ApiKey realm=\"{realm}\", header=\"{}\"", self.header_name()),
        }
    }
}

/// Returns the value of a header. Two values are refused, because a proxy may have checked the other value.
fn only_value<'a>(headers: &'a HeaderMap, name: &str) -> Result<Option<&'a str>, OperationError> {
    let mut values = headers.get_all(name).iter();
    let Some(value) = values.next() else { return Ok(None) };
    let mistake = match (values.next(), str::from_utf8(value.as_bytes())) {
        (None, Ok(text)) => return Ok(Some(text.trim())),
        (Some(_), _) => "is given more than once",
        (None, Err(_)) => "is not UTF-8",
    };
    Err(OperationError::unauthenticated(format!("the header `{name}` {mistake}")))
}

/// Returns the rest of a value of `Authorization` that begins with a word, in any case.
fn after_word<'a>(value: &'a str, word: &str) -> Option<&'a str> {
    let (first_word, rest) = value.split_once(' ')?;
    first_word.eq_ignore_ascii_case(word).then(|| rest.trim_start())
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    fn headers(lines: &[(&'static str, &'static str)]) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, HeaderValue::from_static(value));
        }
        headers
    }

    fn secret(scheme: Scheme, lines: &[(&'static str, &'static str)]) -> Option<String> {
        let credentials = scheme.read(&headers(lines)).unwrap()?;
        Some(credentials.secret().to_owned())
    }

    #[test]
    fn each_scheme_reads_its_own_place() {
        let token = Scheme::authorization("Token");
        assert_eq!(secret(token, &[("authorization", "tOKEN  abc ")]).unwrap(), "abc");
        assert_eq!(secret(token, &[("authorization", "Bearer abc")]), None);
        assert_eq!(secret(token, &[("authorization", "Token")]), None);
        assert_eq!(secret(Scheme::header("Api_Key"), &[("api_key", "k")]).unwrap(), "k");
        assert_eq!(secret(Scheme::cookie("sid"), &[("cookie", "a=1; sid=s%3B")]).unwrap(), "s;");
        assert_eq!(secret(Scheme::cookie("sid"), &[("cookie", "sid=")]), None);
    }

    #[test]
    fn basic_credentials_are_read_in_both_encodings() {
        // `jörg:a:b` in UTF-8, and in ISO 8859-1.
        for value in ["Basic asO2cmc6YTpi", "Basic avZyZzphOmI="] {
            let credentials = Scheme::basic().read(&headers(&[("authorization", value)]));
            let credentials = credentials.unwrap().unwrap();
            assert_eq!((credentials.user(), credentials.secret()), (Some("jörg"), "a:b"));
            assert!(!format!("{credentials:?}").contains("a:b"));
        }
    }

    #[test]
    fn unreadable_credentials_are_refused() {
        let twice = headers(&[("authorization", "Bearer a"), ("authorization", "Bearer b")]);
        assert_eq!(Scheme::bearer().read(&twice).unwrap_err().status(), 401);
        let no_colon = headers(&[("authorization", "Basic YWJj")]);
        assert_eq!(Scheme::basic().read(&no_colon).unwrap_err().status(), 401);
    }
}
