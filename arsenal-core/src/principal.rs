//! The caller of an operation.

use std::{
    sync::Arc,
    time::{Duration, SystemTime},
};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::wall_clock;

/// A caller whose credentials were checked where the request entered. Sent along with the
/// invocation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Principal {
    name: Arc<str>,
    role: Role,
    is_authenticated: bool,
    /// Not sent to other nodes, because they are called while the credentials are valid.
    #[serde(skip)]
    until: Option<SystemTime>,
}

// Nodes send the position of a role, so the order never changes.
/// The permissions of a caller; each role includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// None: the caller sent no credentials, or none were required.
    Nobody,
    /// Reads.
    Read,
    /// Changes what the user's program does.
    Operate,
    /// Everything.
    Admin,
}

impl Principal {
    /// Creates a caller with valid credentials, with a name for logs and a role.
    pub fn new(name: impl Into<Arc<str>>, role: Role) -> Self {
        Self { name: name.into(), role, is_authenticated: true, until: None }
    }

    /// Sets the time until which the credentials are valid.
    #[must_use]
    pub fn signed_in_until(self, until: SystemTime) -> Self {
        Self { until: Some(until), ..self }
    }

    /// Returns a caller without credentials and without permissions, for requests that passed no
    /// check.
    pub fn nobody() -> Self {
        Self { name: "nobody".into(), role: Role::Nobody, is_authenticated: false, until: None }
    }

    /// Returns a caller without credentials that may read: a person at this machine.
    pub fn local_reader() -> Self {
        Self { name: "local".into(), role: Role::Read, is_authenticated: false, until: None }
    }

    /// Returns the node itself as a caller.
    pub fn node() -> Self {
        Self::new("node", Role::Admin)
    }

    /// Returns the same caller with at most this role.
    #[must_use]
    pub fn at_most(self, role: Role) -> Self {
        Self { role: self.role.min(role), ..self }
    }

    /// Returns the name, for logs.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the time until which the credentials are valid; `None` if they do not expire.
    pub fn until(&self) -> Option<SystemTime> {
        self.until
    }

    /// Returns the time until the credentials expire, by the clock of the machine, which continues
    /// while the machine sleeps.
    pub fn time_left(&self) -> Option<Duration> {
        let until = self.until?;
        Some(until.duration_since(wall_clock()).unwrap_or_default())
    }

    /// Returns true if the caller sent valid credentials.
    pub fn is_authenticated(&self) -> bool {
        self.is_authenticated
    }
}

/// The caller, as the node identifies it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Caller {
    /// The name that logs use for the caller.
    pub name: String,
    /// The caller's role. Each role includes the ones before it.
    pub role: CallerRole,
    /// True if the caller presented credentials. Local callers may read without credentials.
    pub is_authenticated: bool,
    /// End of the sign-in (RFC 3339), if the caller signed in with a browser.
    #[schemars(extend("x-arsenal-unit" = "time"))]
    pub signed_in_until: Option<String>,
}

/// The permissions of a caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CallerRole {
    /// No permissions.
    Nobody,
    /// Read access.
    Read,
    /// Read access and changes to the user's program.
    Operate,
    /// All permissions.
    Admin,
}

impl From<&Principal> for Caller {
    fn from(principal: &Principal) -> Self {
        let until = principal.until().map(humantime::format_rfc3339_seconds);
        Self {
            name: principal.name().to_owned(),
            role: match principal.role() {
                Role::Nobody => CallerRole::Nobody,
                Role::Read => CallerRole::Read,
                Role::Operate => CallerRole::Operate,
                Role::Admin => CallerRole::Admin,
            },
            is_authenticated: principal.is_authenticated(),
            signed_in_until: until.map(|until| until.to_string()),
        }
    }
}
