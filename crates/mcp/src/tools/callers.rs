//! Tells a model who may call an operation, and how a client presents the credentials of the program's own callers. Pure.

use arsenal_core::{
    described::{CredentialPlace, DescribedOperation, DescribedScheme},
    principal::Principal,
    spec::supplement::Audience,
};

use crate::catalogue::Catalogue;

/// Returns one word for those who may call an operation: `public`, `callers`, or else the role that operators need.
pub(super) fn access_name(catalogue: &Catalogue, operation: &DescribedOperation) -> &'static str {
    match operation.audience {
        Audience::Public => "public",
        Audience::Callers => "callers",
        Audience::RunOwners if catalogue.is_for_outsiders => "callers",
        Audience::Operators | Audience::RunOwners => operation.access.as_str(),
    }
}

/// Returns a sentence about those who may call an open operation; `None` for any other operation.
pub(super) fn who_may_call(operation: &DescribedOperation) -> Option<String> {
    let scopes = match operation.caller_scopes.as_slice() {
        [] => String::new(),
        scopes => format!(" with the scopes `{}`", scopes.join("`, `")),
    };
    match operation.audience {
        Audience::Public => Some(String::from("Anybody may call it.")),
        Audience::Callers => Some(format!("Only a signed-in caller{scopes} may call it.")),
        Audience::Operators | Audience::RunOwners => None,
    }
}

/// Returns the header of a scheme, with the operations that issue its credentials.
pub(super) fn way_to_sign_in(scheme: &DescribedScheme) -> String {
    let header = scheme.place.header_line("…");
    if scheme.issuers.is_empty() {
        return format!("`{header}`");
    }
    format!("`{header}` (from `{}`)", scheme.issuers.join("` or `"))
}

/// Returns the instructions about the program's own callers; `None` if it has none.
pub(crate) fn instructions(catalogue: &Catalogue, caller: &Principal) -> Option<String> {
    let ways: Vec<_> = catalogue.schemes().iter().map(way_to_sign_in).collect();
    if ways.is_empty() {
        return None;
    }
    if caller.is_identified() {
        return Some(String::from("This client is signed in as a caller of the program."));
    }
    Some(format!(
        "Some operations need a signed-in caller. For these, the client must be set up to send one of these headers with \
         each request to this server: {}.",
        ways.join(", ")
    ))
}

/// Returns the remarks for the answer of an operation that signs a caller in: they say how to present the credential.
pub(super) fn sign_in_notes(catalogue: &Catalogue, operation: &DescribedOperation) -> Vec<String> {
    let note = |scheme: &DescribedScheme| {
        let source = match &scheme.place {
            CredentialPlace::Cookie(name) => format!("/cookies/{name}"),
            CredentialPlace::Authorization(_) | CredentialPlace::Header(_) => {
                format!("/answer{}", scheme.issued_at)
            }
        };
        format!(
            "to act as this caller, the client must send the header `{}` with each request to this server, with the \
             value at `{source}` in this result",
            scheme.place.header_line("VALUE")
        )
    };
    catalogue.issued_by(operation).map(note).collect()
}
