//! Those who may call an operation, and the ways in which the callers of a program send their credentials.

use std::iter;

use arsenal_core::{
    caller, cookies,
    openapi::security_schemes,
    registry::Registry,
    spec::{OperationSpec, supplement},
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The callers that an operation admits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Audience {
    /// The holders of Arsenal's tokens.
    #[default]
    Operators,
    /// Everybody.
    Public,
    /// The callers of the program.
    Callers,
    /// Operators, and the callers who can start a long operation.
    RunOwners,
}

/// The callers of an operation, and the credentials that it hands out.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Callers {
    /// The callers that the operation admits.
    pub audience: Audience,
    /// The schemes of which a request uses one, in the order of the program. Arsenal's token is not among them.
    pub schemes: Vec<Scheme>,
    /// The scopes that a caller needs.
    pub scopes: Vec<String>,
    /// The schemes for which the answer has a new credential.
    pub issues: Vec<Scheme>,
}

/// A way in which the callers of a program send a credential.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Scheme {
    /// The name in the document.
    pub name: String,
    /// The place of the credential in a request.
    pub carrier: Carrier,
    /// The address at which a client gets a token, for OAuth 2 and OpenID Connect.
    pub provider: Option<String>,
    /// The names of the operations that sign a caller in.
    pub issued_by: Vec<String>,
    /// The JSON pointer to the credential in their answers.
    pub issued_at: String,
}

/// The place of a credential in a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Carrier {
    /// The header `Authorization`, after this word.
    Authorization(String),
    /// The header `Authorization`, with `USER:PASSWORD` in base64.
    Basic,
    /// The header with this name.
    Header(String),
    /// The cookie with this name.
    Cookie(String),
}

impl Audience {
    /// Returns true if Arsenal's token means nothing to the operation.
    pub(crate) const fn is_open(self) -> bool {
        matches!(self, Self::Public | Self::Callers)
    }
}

impl From<supplement::Audience> for Audience {
    fn from(audience: supplement::Audience) -> Self {
        match audience {
            supplement::Audience::Operators => Self::Operators,
            supplement::Audience::Public => Self::Public,
            supplement::Audience::Callers => Self::Callers,
            supplement::Audience::RunOwners => Self::RunOwners,
        }
    }
}

impl Callers {
    /// Returns the callers of a route that the program has beside its operations, which may read any of its schemes.
    pub(crate) fn of_own_route(schemes: Vec<Scheme>) -> Self {
        Self { audience: Audience::Callers, schemes, ..Self::default() }
    }

    /// Reads an operation of a document. `schemes` are all schemes of that document.
    pub(super) fn documented(name: &str, object: &Value, schemes: &[Scheme]) -> Self {
        let audience = object.get("x-arsenal-audience").and_then(Value::as_str).unwrap_or_default();
        let requirements = object.get("security").and_then(Value::as_array).into_iter().flatten();
        let required = requirements.filter_map(|requirement| {
            schemes.iter().find(|scheme| requirement.get(&scheme.name).is_some())
        });
        Self {
            audience: supplement::Audience::parse(audience).into(),
            schemes: required.cloned().collect(),
            scopes: texts(object.get("x-arsenal-scopes")),
            issues: issued_by(name, schemes),
        }
    }

    /// Reads an operation of this program.
    pub(super) fn linked(spec: &OperationSpec) -> Self {
        let supplement = spec.supplement();
        let mut audience = Audience::from(supplement.audience);
        let schemes = if audience == Audience::RunOwners {
            linked_schemes(OperationSpec::is_long)
        } else {
            linked_schemes(|other| std::ptr::eq(other, spec))
        };
        if audience == Audience::RunOwners && schemes.is_empty() {
            audience = Audience::Operators;
        }
        let scopes = supplement.caller.map_or_default(|caller| caller.scopes);
        Self {
            audience,
            schemes,
            scopes: scopes.iter().map(|scope| (*scope).to_owned()).collect(),
            issues: issued_by(spec.name, &linked_schemes(|_| true)),
        }
    }
}

/// Returns the schemes of some operations of this program, each once.
fn linked_schemes(is_wanted: impl Fn(&OperationSpec) -> bool) -> Vec<Scheme> {
    let callers = Registry::linked().filter(|spec| is_wanted(spec));
    let callers = callers.filter_map(|spec| spec.supplement().caller);
    let mut distinct: Vec<&'static caller::Scheme> = Vec::new();
    for scheme in callers.flat_map(|caller| caller.kind.schemes()) {
        if !distinct.contains(&scheme) {
            distinct.push(scheme);
        }
    }
    // The way through the document keeps one reader for both sources.
    let objects = distinct.into_iter().flat_map(|scheme| security_schemes(iter::once(scheme)));
    objects.filter_map(|(name, object)| Scheme::documented(&name, &object)).collect()
}

fn issued_by(operation: &str, schemes: &[Scheme]) -> Vec<Scheme> {
    let is_issued = |scheme: &&Scheme| scheme.issued_by.iter().any(|issuer| issuer == operation);
    schemes.iter().filter(is_issued).cloned().collect()
}

/// Returns the items of a list of texts; none for anything else.
fn texts(list: Option<&Value>) -> Vec<String> {
    list.and_then(|list| Vec::deserialize(list).ok()).unwrap_or_default()
}

impl Scheme {
    /// Reads a Security Scheme Object. Returns `None` for Arsenal's own token, and for an unknown kind.
    pub(super) fn documented(name: &str, object: &Value) -> Option<Self> {
        let extension = object.get("x-arsenal-caller")?;
        let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str);
        let carrier = match (text("/x-arsenal-caller/prefix"), text("/in")) {
            _ if text("/scheme") == Some("basic") => Carrier::Basic,
            (Some(word), _) => Carrier::Authorization(word.to_owned()),
            (None, Some("header")) => Carrier::Header(text("/name")?.to_owned()),
            (None, Some("cookie")) => Carrier::Cookie(text("/name")?.to_owned()),
            (None, _) => return None,
        };
        let flows = object.get("flows").and_then(Value::as_object).into_iter().flatten();
        let mut addresses = flows
            .filter_map(|(_, flow)| flow.get("authorizationUrl").or_else(|| flow.get("tokenUrl")));
        let provider = addresses.find_map(Value::as_str).or_else(|| text("/openIdConnectUrl"));
        Some(Self {
            name: name.to_owned(),
            carrier,
            provider: provider.map(str::to_owned),
            issued_by: texts(extension.get("issued_by")),
            issued_at: text("/x-arsenal-caller/issued_at").unwrap_or_default().to_owned(),
        })
    }

    /// Returns true if the credential is a cookie.
    pub(crate) const fn is_cookie(&self) -> bool {
        matches!(self.carrier, Carrier::Cookie(_))
    }

    /// Returns the kind of credential in words, such as "a user name and a password".
    pub(crate) fn credential_in_words(&self) -> String {
        match (&self.carrier, &self.provider) {
            (_, Some(provider)) => format!("a token from {provider}"),
            (Carrier::Authorization(_), None) => String::from("a token"),
            (Carrier::Basic, None) => String::from("a user name and a password"),
            (Carrier::Header(_), None) => String::from("a key"),
            (Carrier::Cookie(_), None) => String::from("the value of a cookie"),
        }
    }
}

impl Carrier {
    /// Returns the name of the header that carries a credential.
    pub(crate) fn header_name(&self) -> &str {
        match self {
            Self::Authorization(_) | Self::Basic => "Authorization",
            Self::Header(name) => name,
            Self::Cookie(_) => "Cookie",
        }
    }

    /// Returns the value of that header for a secret.
    pub(crate) fn header_value(&self, secret: &str) -> String {
        match self {
            Self::Authorization(word) => {
                // People copy a token together with its word.
                let copied =
                    secret.split_once(' ').filter(|(first, _)| first.eq_ignore_ascii_case(word));
                format!("{word} {}", copied.map_or(secret, |(_, token)| token))
            }
            Self::Basic => format!("Basic {}", STANDARD.encode(secret)),
            Self::Header(_) => secret.to_owned(),
            Self::Cookie(name) => format!("{name}={}", cookies::encode(secret)),
        }
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::caller::Flow;

    use super::*;

    #[test]
    fn each_kind_of_scheme_has_its_header() {
        const FLOWS: &[Flow] = &[Flow::client_credentials("https://id.example/token")];
        static SCHEMES: [(caller::Scheme, &str, &str); 8] = [
            (caller::Scheme::bearer(), "t", "Authorization: Bearer t"),
            (caller::Scheme::authorization("Token"), "t", "Authorization: Token t"),
            (caller::Scheme::authorization("Token"), "token t", "Authorization: Token t"),
            (caller::Scheme::basic(), "jörg:a:b", "Authorization: Basic asO2cmc6YTpi"),
            (caller::Scheme::header("X-Api-Key"), "k", "X-Api-Key: k"),
            (caller::Scheme::cookie("sid"), "a; b", "Cookie: sid=a%3B%20b"),
            (caller::Scheme::oauth2(FLOWS, &[]), "t", "Authorization: Bearer t"),
            (caller::Scheme::open_id_connect("https://id.example"), "t", "Authorization: Bearer t"),
        ];
        for (scheme, secret, expected) in &SCHEMES {
            let objects = security_schemes(iter::once(scheme));
            let Scheme { carrier, .. } =
                Scheme::documented("any", &objects[scheme.name()]).unwrap();
            assert_eq!(
                format!("{}: {}", carrier.header_name(), carrier.header_value(secret)),
                *expected
            );
        }
    }
}
