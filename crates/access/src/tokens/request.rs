//! Decides what a new token may have: never a higher role, wider scopes or a later expiry than its
//! creator. The decisions are pure.
//!
//! A *scope* is an operation, or a group of operations, to which a token is limited. A *grant* is a role with scopes.

use std::time::{Duration, SystemTime};

use arsenal_core::{
    authorize::{EVERYTHING, may_pass_on},
    error::{OperationError, Violation, ViolationPlace},
    principal::{Grant, Principal, Role},
    registry::Registry,
};

use super::{KnownScopes, check_name, has_named_token};

const SECONDS_PER_DAY: u64 = 86_400;

/// The lifetime of a token for which none is requested: 90 days.
const DEFAULT_LIFETIME: Duration = Duration::from_secs(90 * SECONDS_PER_DAY);

/// The shortest lifetime that can be requested.
const LIFETIME_MIN: Duration = Duration::from_secs(1);

/// The longest finite lifetime that can be requested: ten years with three leap days.
const LIFETIME_MAX: Duration = Duration::from_secs(3_653 * SECONDS_PER_DAY);

/// The values of a request for a token, as the client has sent them.
#[derive(Debug)]
pub struct TokenDraft {
    /// The name of the token.
    pub name: String,
    /// The role and the scopes of the token.
    pub grant: Grant,
    /// The lifetime of the token, such as `30d` or `never`; `None` for the default.
    pub ttl: Option<String>,
}

/// A request for a token that has valid values, and asks for nothing that its creator lacks.
#[derive(Debug)]
pub struct TokenRequest {
    pub(super) name: String,
    pub(super) grant: Grant,
    /// The expiry of the token; `None` if the token never expires.
    pub(super) expires_at: Option<SystemTime>,
}

/// The requested time for which a new token is valid.
#[derive(Clone, Copy, Debug)]
enum Lifetime {
    /// The request names no lifetime.
    Default,
    /// The token expires after this time.
    Limited(Duration),
    /// The token never expires.
    Unlimited,
}

/// The reason why a creator may not create a token: the request goes beyond the creator's own rights.
#[derive(Debug)]
enum Escalation<'a> {
    /// The requested role, which has this name, is higher than the creator's.
    Role(&'static str),
    /// The creator lacks this requested scope.
    Scope(&'a str),
    /// The token would outlast the creator, whose access ends at this time.
    Lifetime(SystemTime),
    /// The creator is a caller whom the program itself has authenticated, below the role `admin`.
    /// Nothing would revoke the token when the program ends the access of that caller.
    UnmanagedCreator,
}

impl TokenRequest {
    /// Checks the values of a draft, and that the creator has all that the draft asks for.
    ///
    /// Fails with `invalid_input`, which lists all invalid values, or with `forbidden`.
    pub fn check(
        draft: TokenDraft,
        creator: &Principal,
        known_scopes: KnownScopes<'_>,
        now: SystemTime,
    ) -> Result<Self, OperationError> {
        let lifetime = check_values(&draft, known_scopes)?;
        let refuse = |escalation: Escalation<'_>| escalation.into_error(creator);
        check_grant(&draft.grant, creator, known_scopes.registry).map_err(refuse)?;
        let expires_at = expiry(lifetime, creator, now).map_err(refuse)?;
        known_scopes
            .check_usable(&draft.grant)
            .map_err(|violation| OperationError::invalid_input([violation]))?;
        Ok(Self { name: draft.name, grant: draft.grant, expires_at })
    }
}

/// Checks the name, the lifetime and the scopes of a draft, and returns the lifetime.
fn check_values(
    draft: &TokenDraft,
    known_scopes: KnownScopes<'_>,
) -> Result<Lifetime, OperationError> {
    let mut violations = Vec::new();
    if let Err(rule) = check_name(&draft.name) {
        let message = format!("{rule}, but is `{}`", draft.name);
        violations.push(Violation::of(ViolationPlace::Path, "name", message));
    }
    let lifetime = draft.ttl.as_deref().map_or(Some(Lifetime::Default), Lifetime::parse);
    if lifetime.is_none() {
        let ttl = draft.ttl.as_deref().unwrap_or_default();
        let message = format!(
            "must be a duration from 1s to 10y, such as 12h or 30d, or `never`, not `{ttl}`"
        );
        violations.push(Violation::of_body("ttl", message));
    }
    for scope in &draft.grant.scopes {
        if !known_scopes.contains(scope) {
            violations.push(known_scopes.violation_for(scope));
        }
    }
    match lifetime {
        Some(lifetime) if violations.is_empty() => Ok(lifetime),
        Some(_) | None => Err(OperationError::invalid_input(violations)),
    }
}

/// Checks that the creator has the requested role and each requested scope.
fn check_grant<'a>(
    requested: &'a Grant,
    creator: &Principal,
    registry: &Registry,
) -> Result<(), Escalation<'a>> {
    if Role::from(requested.role) > creator.role() {
        return Err(Escalation::Role(requested.role.as_str()));
    }
    let Some(creator_grant) = creator.grant() else {
        // Without a grant, the creator uses a token file, or the program itself has authenticated the creator.
        let is_admin = creator.role() == Role::Admin;
        return if is_admin { Ok(()) } else { Err(Escalation::UnmanagedCreator) };
    };
    // An empty list asks for all scopes, so it must not pass for lack of anything to check.
    if requested.scopes.is_empty() && !may_pass_on(creator_grant, EVERYTHING, registry) {
        return Err(Escalation::Scope(EVERYTHING));
    }
    for scope in &requested.scopes {
        if !may_pass_on(creator_grant, scope, registry) {
            return Err(Escalation::Scope(scope));
        }
    }
    Ok(())
}

/// Returns the time at which a new token expires; `None` if the token never expires.
///
/// The default lifetime is shortened to fit the creator. An explicit lifetime that does not fit is
/// refused, so that nobody gets a token that ends earlier than requested.
fn expiry(
    lifetime: Lifetime,
    creator: &Principal,
    now: SystemTime,
) -> Result<Option<SystemTime>, Escalation<'static>> {
    let requested = match lifetime {
        Lifetime::Default => Some(now + DEFAULT_LIFETIME),
        Lifetime::Limited(duration) => Some(now + duration),
        Lifetime::Unlimited => None,
    };
    let Some(latest) = latest_expiry(creator) else { return Ok(requested) };
    if requested.is_some_and(|requested| requested <= latest) {
        return Ok(requested);
    }
    match lifetime {
        Lifetime::Default => Ok(Some(latest)),
        Lifetime::Limited(_) | Lifetime::Unlimited => Err(Escalation::Lifetime(latest)),
    }
}

/// Returns the latest expiry that a creator may give to a token; `None` if there is no limit.
fn latest_expiry(creator: &Principal) -> Option<SystemTime> {
    if has_named_token(creator) {
        // The token sets the limit, even if the creator uses it through a shorter session.
        return creator.credential()?.expires_at;
    }
    if creator.role() == Role::Admin {
        // Somebody has to create the tokens of programs, also if all people use single sign-on.
        return None;
    }
    creator.until()
}

impl Lifetime {
    /// Parses `never` or a duration; `None` if the text is neither, or the duration is out of range.
    fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        if text.eq_ignore_ascii_case("never") {
            return Some(Self::Unlimited);
        }
        let duration = arsenal_core::time_text::parse_duration(text)?;
        (LIFETIME_MIN..=LIFETIME_MAX).contains(&duration).then_some(Self::Limited(duration))
    }
}

impl Escalation<'_> {
    /// Returns the refusal that the creator gets.
    fn into_error(self, creator: &Principal) -> OperationError {
        let shortcoming = match self {
            Self::Role(role) => format!("does not have the role `{role}`"),
            Self::Scope(scope) => format!("does not have the scope `{scope}`"),
            Self::Lifetime(latest) => {
                format!("is valid only until {}", humantime::format_rfc3339_seconds(latest))
            }
            Self::UnmanagedCreator => String::from("is neither an admin nor a named token"),
        };
        OperationError::forbidden(format!(
            "a token cannot have more rights than its creator, and `{}` {shortcoming}",
            creator.name()
        ))
    }
}
