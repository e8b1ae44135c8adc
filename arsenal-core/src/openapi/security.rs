//! The credentials that operations need: the schemes of the program's callers, and the requirements of each operation.

use serde_json::{Map, Value, json};

use super::frame::BEARER;
use crate::{
    lean::json_object,
    registry::Registry,
    spec::{
        Access, OperationSpec,
        caller::{Flow, FlowKind, Scheme, SchemeKind},
        supplement::Audience,
    },
};

/// Returns the Security Scheme Objects by name.
///
/// Each has the extension `x-arsenal-caller`, which tells it from Arsenal's own token, and says what OpenAPI cannot: the word
/// before a key in `Authorization`, and the operations that issue credentials.
pub fn security_schemes(schemes: impl Iterator<Item = &'static Scheme>) -> Map<String, Value> {
    let mut objects = Map::new();
    for scheme in schemes {
        let mut object = super::schemas::keywords(standard_members(scheme));
        let mut extension = Map::new();
        extension.extend(scheme.word().map(|word| (String::from("prefix"), word.into())));
        if !scheme.issuers.is_empty() {
            extension.insert(String::from("issued_by"), scheme.issuers.into());
            extension.insert(String::from("issued_at"), scheme.issued_at.into());
        }
        object.insert(String::from("x-arsenal-caller"), extension.into());
        if !scheme.description.is_empty() {
            object.insert(String::from("description"), scheme.description.into());
        }
        objects.insert(scheme.name().to_owned(), object.into());
    }
    objects
}

fn standard_members(scheme: &Scheme) -> Value {
    match scheme.kind {
        SchemeKind::Authorization(word) if word.eq_ignore_ascii_case("bearer") => {
            json!({ "type": "http", "scheme": "bearer" })
        }
        // Generators know no other schemes of HTTP than these two, so any other word is part of a key.
        SchemeKind::Authorization(word) => json!({
            "type": "apiKey",
            "in": "header",
            "name": "Authorization",
            "description": format!("The word `{word}`, a space, and the token."),
        }),
        SchemeKind::Basic => json!({ "type": "http", "scheme": "basic" }),
        SchemeKind::Header(name) => json!({ "type": "apiKey", "in": "header", "name": name }),
        SchemeKind::Cookie(name) => json!({ "type": "apiKey", "in": "cookie", "name": name }),
        SchemeKind::OAuth2 { flows, scopes } => {
            let flows = json_object(flows.iter().map(|flow| flow_member(flow, scopes)));
            json!({ "type": "oauth2", "flows": flows })
        }
        SchemeKind::OpenIdConnect(url) => {
            json!({ "type": "openIdConnect", "openIdConnectUrl": url })
        }
    }
}

/// Returns the name and the object of a flow.
fn flow_member(flow: &Flow, scopes: &[(&str, &str)]) -> (&'static str, Value) {
    let name = match flow.kind {
        FlowKind::AuthorizationCode => "authorizationCode",
        FlowKind::ClientCredentials => "clientCredentials",
        FlowKind::Password => "password",
        FlowKind::Implicit => "implicit",
    };
    let addresses = [("authorizationUrl", flow.authorization_url), ("tokenUrl", flow.token_url)];
    let addresses = addresses.into_iter().filter_map(|(key, url)| Some((key, Value::from(url?))));
    let scopes = json_object(scopes.iter().copied());
    (name, json_object(addresses.chain([("scopes", scopes)])))
}

/// Returns the security requirements of an operation, of which a request must meet one.
pub(super) fn requirements(spec: &OperationSpec, registry: &Registry) -> Value {
    let supplement = spec.supplement();
    let anonymous = json!({});
    let mut alternatives = Vec::new();
    match supplement.audience {
        // A public operation that identifies nobody has no requirements at all.
        Audience::Public => alternatives.extend(supplement.caller.map(|_| anonymous)),
        Audience::Callers => {}
        Audience::RunOwners if registry.is_for_outsiders() => {}
        Audience::Operators | Audience::RunOwners => {
            // Reads from the machine of the node need no token.
            alternatives.extend((spec.access == Access::Read).then_some(anonymous));
            alternatives.push(json!({ BEARER: [] }));
        }
    }
    let scopes = supplement.caller.map_or(&[][..], |caller| caller.scopes);
    for scheme in registry.callers_of(spec).iter().flat_map(|kind| kind.schemes) {
        // OpenAPI 3.0 allows scopes for these two kinds only.
        let has_scopes =
            matches!(scheme.kind, SchemeKind::OAuth2 { .. } | SchemeKind::OpenIdConnect(_));
        let requirement = json!({ scheme.name(): if has_scopes { scopes } else { &[] } });
        if !alternatives.contains(&requirement) {
            alternatives.push(requirement);
        }
    }
    alternatives.into()
}
