//! The scopes of a grant: `*`, tags, and names of operations. Pure.

use super::monitor;
use crate::{
    described::Described,
    error::OperationError,
    principal::{Grant, Principal, TokenRole},
    registry::Registry,
    spec::OperationSpec,
};

/// The scope for all that a grant without scopes has.
pub const EVERYTHING: &str = "*";

/// The scope of [`Action::Metrics`].
pub const METRICS: &str = "metrics";

/// The scope of [`Action::SilenceAll`].
pub const SILENCE_ALL: &str = "silence.all";

const SET_MODE: &str = "cluster.set_mode";

/// The tags that need no scope: clients need them to find their way. A run is judged by its own operation.
const UNSCOPED_TAGS: [&str; 2] = ["caller", "operation"];

/// Something that a scope can allow.
#[derive(Clone, Copy, Debug)]
pub enum Action<'a> {
    /// Calling an operation.
    Operation(&'a OperationSpec),
    /// Calling an operation of another node or cluster.
    Foreign(&'a Described),
    /// Reading `/metrics`.
    Metrics,
    /// Silencing all alerts at once.
    SilenceAll,
}

impl<'a> Action<'a> {
    fn named(name: &str, registry: &Registry) -> Option<Self> {
        match name {
            METRICS => Some(Self::Metrics),
            SILENCE_ALL => Some(Self::SilenceAll),
            _ => registry.get(name).map(Self::Operation),
        }
    }

    fn tag_and_name(self) -> (&'a str, &'a str) {
        match self {
            Self::Operation(spec) => (spec.tag, spec.name),
            Self::Foreign(operation) => (&operation.scope, &operation.name),
            Self::Metrics => (METRICS, METRICS),
            Self::SilenceAll => ("silence", SILENCE_ALL),
        }
    }

    /// Returns `None` if it is no operation.
    fn is_built_in(self) -> Option<bool> {
        match self {
            Self::Operation(spec) => Some(spec.is_built_in()),
            Self::Foreign(operation) => Some(operation.is_built_in),
            Self::Metrics | Self::SilenceAll => None,
        }
    }

    /// Returns true if it affects all other users, so that below `admin` only its own name allows it.
    fn is_reserved(self) -> bool {
        match self {
            Self::Operation(spec) => spec.is_internal || spec.name == SET_MODE,
            Self::Foreign(operation) => operation.name == SET_MODE,
            Self::Metrics => false,
            Self::SilenceAll => true,
        }
    }
}

/// Refuses an action that the grant of a caller does not include. A caller without a grant has only its role.
pub fn permit(action: Action<'_>, principal: &Principal) -> Result<(), OperationError> {
    let Some(grant) = principal.grant() else { return Ok(()) };
    let (who, (_, name)) = (principal.name(), action.tag_and_name());
    if grant.role == TokenRole::Monitor
        && let Some(is_built_in) = action.is_built_in()
    {
        // Only the creator of the token knows what an operation of the program shows.
        let is_harmless = if is_built_in { monitor::may_call(name) } else { names(grant, action) };
        if !is_harmless {
            return Err(OperationError::forbidden(format!(
                "`{name}` needs the role `read`, and `{who}` has `monitor`"
            )));
        }
    }
    if covers(grant, action) {
        return Ok(());
    }
    Err(OperationError::forbidden(format!("`{who}` does not have the scope `{name}`")))
}

/// Returns true if a text is a scope for these operations.
pub fn is_scope(scope: &str, registry: &Registry) -> bool {
    scope == EVERYTHING
        || Action::named(scope, registry).is_some()
        || registry.operations().iter().any(|spec| spec.tag == scope)
}

/// Returns true if a grant includes all that a scope stands for, also after operations are added.
pub fn may_pass_on(grant: &Grant, scope: &str, registry: &Registry) -> bool {
    match Action::named(scope, registry) {
        Some(action) => covers(grant, action),
        None => is_unscoped(grant) || has(grant, scope),
    }
}

fn covers(grant: &Grant, action: Action<'_>) -> bool {
    let (tag, name) = action.tag_and_name();
    if grant.role < TokenRole::Admin && action.is_reserved() {
        return has(grant, name);
    }
    // Some of them run other operations for their caller, which a tag must not allow.
    if matches!(action, Action::Operation(spec) if spec.is_internal) {
        return has(grant, name) || is_unscoped(grant);
    }
    names(grant, action)
        || is_unscoped(grant)
        || (UNSCOPED_TAGS.contains(&tag) && action.is_built_in() == Some(true))
}

fn names(grant: &Grant, action: Action<'_>) -> bool {
    let (tag, name) = action.tag_and_name();
    has(grant, tag) || has(grant, name)
}

/// Returns true if a grant has all that its role usually has.
pub fn is_unscoped(grant: &Grant) -> bool {
    grant.scopes.is_empty() || has(grant, EVERYTHING)
}

fn has(grant: &Grant, scope: &str) -> bool {
    grant.scopes.iter().any(|own| own == scope)
}
