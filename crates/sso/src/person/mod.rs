//! Finds the name and the role of a person in the claims of a verified token. No function here does I/O.
//!
//! A role comes from the person's [`groups`], or from a verified [`email`] address. If several rules match, the highest
//! role applies.

mod email;
mod groups;
#[cfg(test)]
mod tests;

use arsenal_core::{error::OperationError, principal::TokenRole};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    answers::{id_member, text_member},
    error::FetchError,
    identity::Identity,
    refusal::SsoRefusal,
    settings::SsoSettings,
    userinfo::Userinfo,
};

/// The claims that can name a person, in order of preference. People can often choose these names, so the audit also
/// records `sub`.
const NAME_CLAIMS: [&str; 2] = ["preferred_username", "email"];

/// A person whom the provider has authenticated, and who has a role on this server. Session cookies store this value.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Person {
    /// The name for logs and for the audit.
    pub name: String,
    /// The claim `sub`: the permanent id of the person at the provider.
    pub subject: String,
    /// The highest role that a rule gives to the person.
    pub role: TokenRole,
}

/// All that the provider has said about a person.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PersonClaims<'a> {
    /// The claims of the verified token. They take precedence.
    pub(crate) token: &'a Value,
    /// `None` if the userinfo endpoint was not asked.
    pub(crate) userinfo: Option<&'a Userinfo>,
}

/// The reason why the rules of one kind give a person no role.
struct NoRole {
    /// A sentence about what the claims contain.
    reason: String,
    /// A step with which an operator can give the person a role.
    hint: &'static str,
}

impl<'a> PersonClaims<'a> {
    /// Returns the claims of a token alone.
    pub(crate) const fn of_token(token: &'a Value) -> Self {
        Self { token, userinfo: None }
    }

    /// Returns true if a claim is missing on which a rule depends, so that the userinfo endpoint has to be asked.
    pub(crate) fn is_incomplete(self, settings: &SsoSettings) -> bool {
        let lacks_groups = !settings.group_roles.is_empty()
            && groups::claim(self, &settings.groups_claim).is_none();
        let lacks_email = !settings.email_roles.is_empty() && email::source(self).is_none();
        lacks_groups || lacks_email
    }

    /// Returns the name and the subject of the person.
    pub(crate) fn identity(self) -> Identity {
        let subject = id_member(self.token, "sub").unwrap_or_default();
        let named = |claim: &&str| self.sources().find_map(|source| text_member(source, claim));
        let name = NAME_CLAIMS.iter().find_map(named).unwrap_or(&subject);
        // The name becomes one word of log lines, and both values become part of a cookie. OpenID Connect limits a
        // subject to 255 characters.
        let is_separator = |character: char| character.is_whitespace() || character.is_control();
        Identity {
            name: format!("{name:.100}").replace(is_separator, "_"),
            subject: format!("{subject:.255}"),
        }
    }

    /// Returns the person with the highest role that a rule gives, or a refusal that says why no rule matches.
    pub(crate) fn person(self, settings: &SsoSettings) -> Result<Person, SsoRefusal> {
        let identity = self.identity();
        // If the userinfo endpoint has failed temporarily, the claims that it would have sent may give a role, or a
        // higher one. A session would keep the wrong role for hours.
        if let Some(Err(FetchError::Temporary(reason))) = self.userinfo {
            return Err(SsoRefusal::of_person(identity, reason.to_unavailable()));
        }
        let mut outcomes = Vec::new();
        if !settings.group_roles.is_empty() {
            outcomes.push(groups::role(self, &identity.name, settings));
        }
        if !settings.email_roles.is_empty() {
            outcomes.push(email::role(self, &identity.name, settings));
        }
        if let Some(role) = outcomes.iter().flatten().max() {
            return Ok(Person { name: identity.name, subject: identity.subject, role: *role });
        }

        let failures: Vec<NoRole> = outcomes.into_iter().filter_map(Result::err).collect();
        let reasons: Vec<&str> = failures.iter().map(|failure| failure.reason.as_str()).collect();
        let hints: Vec<&str> = failures.iter().map(|failure| failure.hint).collect();
        let error = OperationError::forbidden(reasons.join("; ")).suggest(hints.join("; or "));
        Err(SsoRefusal::of_person(identity, error))
    }

    /// Returns the sets of claims, in order of precedence.
    fn sources(self) -> impl Iterator<Item = &'a Value> {
        let userinfo = self.userinfo.and_then(|answer| answer.as_ref().ok());
        std::iter::once(self.token).chain(userinfo)
    }

    /// Says where a missing claim was looked for.
    fn describe_missing(self, name: &str, claim: &str) -> String {
        let in_token = format!("the token of `{name}` has no claim `{claim}`");
        match self.userinfo {
            None => in_token,
            Some(Ok(_)) => format!("{in_token}, and neither has the userinfo endpoint"),
            Some(Err(error)) => format!("{in_token}, and asking for userinfo failed: {error}"),
        }
    }
}
