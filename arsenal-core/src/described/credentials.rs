//! The credentials with which the callers of a program call its operations, and their way to another node. Pure.

use http::{
    HeaderMap, HeaderName, HeaderValue,
    header::{AUTHORIZATION, COOKIE},
};
#[cfg(feature = "described")]
use serde_json::Value;

use crate::{
    cookies,
    principal::Principal,
    spec::caller::{Scheme, SchemeKind},
};

/// The beginning of each token that Arsenal creates.
const TOKEN_PREFIX: &str = "ars_";

/// The beginning of the name of each cookie that Arsenal sets.
const OWN_COOKIE_PREFIX: &str = "arsenal-";

/// A way in which the callers of any program send credentials.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DescribedScheme {
    /// The name of the scheme in the document.
    pub name: String,
    /// The part of a request that has the credentials.
    pub place: CredentialPlace,
    /// The names of the operations whose answers contain new credentials.
    pub issuers: Vec<String>,
    /// The JSON pointer to the credentials in those answers.
    pub issued_at: String,
}

/// The part of a request that has the credentials of a scheme.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CredentialPlace {
    /// The header `Authorization`, after this word.
    Authorization(String),
    /// The whole value of the header with this name.
    Header(String),
    /// The cookie with this name.
    Cookie(String),
}

impl From<&Scheme> for DescribedScheme {
    fn from(scheme: &Scheme) -> Self {
        let place = match (scheme.kind, scheme.word()) {
            (SchemeKind::Cookie(name), _) => CredentialPlace::Cookie(name.to_owned()),
            (_, Some(word)) => CredentialPlace::Authorization(word.to_owned()),
            (_, None) => CredentialPlace::Header(scheme.header_name().to_owned()),
        };
        Self {
            name: scheme.name().to_owned(),
            place,
            issuers: scheme.issuers.iter().map(|name| (*name).to_owned()).collect(),
            issued_at: scheme.issued_at.to_owned(),
        }
    }
}

#[cfg(feature = "described")]
impl DescribedScheme {
    /// Reads a Security Scheme Object; `None` for the scheme of Arsenal's own tokens.
    pub(super) fn read(name: &str, object: &Value) -> Option<Self> {
        let extension = object.get("x-arsenal-caller")?;
        let text = |owner: &Value, key: &str| Some(owner.get(key)?.as_str()?.to_owned());
        let place = match text(extension, "prefix") {
            Some(word) => CredentialPlace::Authorization(word),
            None if object.get("in")? == "cookie" => CredentialPlace::Cookie(text(object, "name")?),
            None => CredentialPlace::Header(text(object, "name")?),
        };
        let issuers = extension.get("issued_by").and_then(Value::as_array).into_iter().flatten();
        Some(Self {
            name: name.to_owned(),
            place,
            issuers: issuers.filter_map(Value::as_str).map(str::to_owned).collect(),
            issued_at: text(extension, "issued_at").unwrap_or_default(),
        })
    }
}

impl CredentialPlace {
    /// Returns the name of the header that carries the credentials.
    pub fn header_name(&self) -> &str {
        match self {
            Self::Authorization(_) => "authorization",
            Self::Header(name) => name,
            Self::Cookie(_) => "cookie",
        }
    }

    /// Returns the header that presents a credential, as people write it.
    pub fn header_line(&self, credential: &str) -> String {
        match self {
            Self::Authorization(word) => format!("Authorization: {word} {credential}"),
            Self::Header(name) => format!("{name}: {credential}"),
            Self::Cookie(name) => format!("Cookie: {name}={credential}"),
        }
    }
}

/// Returns the headers of a request that carry credentials by any of these schemes. Nothing else is among them: no other
/// cookie, and no credential of Arsenal. `sender` is the caller that the server has found in the request.
pub fn presented_credentials(
    schemes: &[DescribedScheme],
    headers: &HeaderMap,
    sender: &Principal,
) -> HeaderMap {
    let mut presented = HeaderMap::new();
    for scheme in schemes {
        let Ok(name) = HeaderName::try_from(scheme.place.header_name()) else { continue };
        let word = match &scheme.place {
            CredentialPlace::Cookie(cookie) => {
                if let Some(line) = named_cookie(headers, cookie) {
                    presented.append(COOKIE, line);
                }
                continue;
            }
            CredentialPlace::Header(_) if name == COOKIE => continue,
            CredentialPlace::Header(_) => None,
            CredentialPlace::Authorization(word) => Some(word),
        };
        let values = headers.get_all(&name);
        let has_word = |value: &HeaderValue| word.is_none_or(|word| begins_with(value, word));
        let is_for_arsenal = |value: &HeaderValue| name == AUTHORIZATION && is_token(value, sender);
        // A repeated header travels as it is, so that the program refuses it as it does for its own clients.
        if values.iter().any(has_word) && !values.iter().any(is_for_arsenal) {
            presented.remove(&name);
            for value in values {
                presented.append(&name, value.clone());
            }
        }
    }
    presented
}

/// Returns a value of the header `Cookie` that has only the cookie with this name; `None` if the request lacks the cookie, or
/// if it is one of Arsenal's.
pub fn named_cookie(headers: &HeaderMap, name: &str) -> Option<HeaderValue> {
    if is_own_cookie(name) {
        return None;
    }
    let value = cookies::find_encoded(headers, name)?;
    HeaderValue::from_bytes(&[name.as_bytes(), b"=", value].concat()).ok()
}

/// Returns true for the name of a cookie that Arsenal sets, such as that of an operator's session.
pub fn is_own_cookie(name: &str) -> bool {
    name.trim_start().starts_with(OWN_COOKIE_PREFIX)
}

/// Returns true if the first word of a value of `Authorization` is this one, in any case.
fn begins_with(value: &HeaderValue, word: &str) -> bool {
    let first_word = value.as_bytes().split(|byte| *byte == b' ').next().unwrap_or_default();
    first_word.eq_ignore_ascii_case(word.as_bytes())
}

/// Returns true if a value of `Authorization` is a token of Arsenal: the server has accepted it, or it looks like one and may
/// have ended. The token of an identity provider may be meant for the program, too.
fn is_token(value: &HeaderValue, sender: &Principal) -> bool {
    let text = String::from_utf8_lossy(value.as_bytes());
    let secret = text.split_whitespace().next_back().unwrap_or_default();
    secret.starts_with(TOKEN_PREFIX)
        || (sender.credential().is_some() && !is_json_web_token(secret))
}

/// Returns true for three parts with dots between them, of which the first is a JSON object in base64.
pub(crate) fn is_json_web_token(text: &str) -> bool {
    text.starts_with("ey") && text.split('.').count() == 3
}
