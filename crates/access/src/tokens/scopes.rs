//! The scopes that a new token may name, and the roles that can use them. The decisions are pure.
//!
//! A *scope* limits a token to one operation, such as `process.stop`, or to all operations with a *tag*, such as
//! `process`. Two further scopes stand for reading `/metrics`, and for silencing all alerts at once.

use std::sync::Arc;

use arsenal_core::{
    authorize::{
        EVERYTHING, METRICS, SILENCE_ALL, authorize, authorize_foreign, is_scope, is_unscoped,
    },
    credential::{Credential, Revocation},
    described::DescribedOperation,
    error::Violation,
    nearest::meant,
    principal::{Grant, Principal, TokenRole},
    registry::Registry,
};

/// The roles of tokens, the lowest first.
const ROLES: [TokenRole; 4] =
    [TokenRole::Monitor, TokenRole::Read, TokenRole::Operate, TokenRole::Admin];

/// The operations whose names and tags are valid scopes.
#[derive(Clone, Copy, Debug)]
pub struct KnownScopes<'a> {
    /// The operations of this node.
    pub registry: &'a Registry,
    /// The operations that only other nodes of the cluster have.
    pub on_other_nodes: &'a [Arc<DescribedOperation>],
}

impl KnownScopes<'_> {
    /// Returns true if a text is a scope on this node or on another node.
    pub(super) fn contains(self, scope: &str) -> bool {
        is_scope(scope, self.registry)
            || self.on_other_nodes.iter().any(|operation| is_in_scope(operation, scope))
    }

    /// Returns the violation for an unknown scope, with the scope that was probably meant.
    pub(super) fn violation_for(self, scope: &str) -> Violation {
        let operations = self.registry.operations().iter();
        let candidates =
            operations.flat_map(|spec| [spec.tag, spec.name]).chain([METRICS, SILENCE_ALL]);
        let hint = if scope.eq_ignore_ascii_case("all") {
            format!("; write `{EVERYTHING}` for everything that the role allows")
        } else if scope.eq_ignore_ascii_case("none") {
            // The word is no misspelling of the tag `node`, which would allow much more.
            String::from("; the scope `caller` allows only what every token may do")
        } else if let Some(nearest) = meant(scope, candidates) {
            format!("; did you mean `{nearest}`?")
        } else {
            String::new()
        };
        let message = format!("`{scope:.100}` is neither a tag nor an operation{hint}");
        Violation::of_body("scopes", message)
    }

    /// Refuses a grant whose role is too low for each of its scopes, because its token could do nothing.
    ///
    /// One usable scope is enough, so that one list of scopes can serve tokens with different roles.
    pub(super) fn check_usable(self, grant: &Grant) -> Result<(), Violation> {
        if is_unscoped(grant) {
            return Ok(());
        }
        let mut needs = Vec::new();
        for scope in &grant.scopes {
            match ROLES.into_iter().find(|role| self.can_use(*role, scope)) {
                Some(lowest) if lowest > grant.role => {
                    needs.push(format!("`{scope}` needs the role `{}`", lowest.as_str()));
                }
                // If no role can call an operation with the scope, a higher role is no remedy.
                Some(_) | None => return Ok(()),
            }
        }
        let role = grant.role.as_str();
        let message = format!("allow nothing with the role `{role}`: {}", needs.join(", "));
        Err(Violation::of_body("scopes", message))
    }

    /// Returns true if a token with this role and this one scope may do anything that the scope stands for.
    fn can_use(self, role: TokenRole, scope: &str) -> bool {
        match scope {
            METRICS => return true,
            // The scope only widens `silence.create`, which is a change.
            SILENCE_ALL => return role >= TokenRole::Operate,
            _ => {}
        }
        let holder = holder_of(Grant { role, scopes: vec![scope.to_owned()] });
        let local = self.registry.operations().iter();
        let mut local = local.filter(|spec| spec.tag == scope || spec.name == scope);
        let mut remote =
            self.on_other_nodes.iter().filter(|operation| is_in_scope(operation, scope));
        local.any(|spec| authorize(spec, &holder).is_ok())
            || remote.any(|operation| authorize_foreign(operation, &holder).is_ok())
    }
}

/// Returns true if a scope names an operation of another node, or the tag under which scopes allow that operation.
fn is_in_scope(operation: &DescribedOperation, scope: &str) -> bool {
    operation.scope == scope || operation.name == scope
}

/// Returns an imaginary caller with a grant, so that the rules for real requests decide what the grant allows.
fn holder_of(grant: Grant) -> Principal {
    let caller = Principal::new("token", grant.role.into());
    caller.with_credential(Arc::new(Credential {
        id: String::new(),
        grant: Some(grant),
        expires_at: None,
        revocation: Revocation::default(),
    }))
}
