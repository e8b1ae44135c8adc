//! A named token as the API shows it.

use arsenal_core::{answer::columns, principal::TokenRole};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::time::format_epoch_ms;

/// A named token, without its secret.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(transform = columns(["name", "role", "scopes", "state", "By=created_by", "Expires=expires_at", "Used=last_used_at"]))]
pub struct NamedToken {
    /// The name of the person or program that uses the token. Logs and the audit call the caller `token:NAME`.
    pub name: String,
    /// The public id of the token: the 16 digits after `ars_`.
    pub id: String,
    /// The role of the token.
    pub role: TokenRole,
    /// The tags and operations to which the token is restricted; empty if it may call everything
    /// that its role allows.
    #[schemars(extend("x-arsenal-empty-means" = "all"))]
    pub scopes: Vec<String>,
    /// The state of the token. Only a valid token is accepted.
    pub state: TokenState,
    /// The caller who created the token.
    pub created_by: String,
    /// The time at which the token was created.
    pub created_at: String,
    /// The time at which the token expires; null if it never expires.
    pub expires_at: Option<String>,
    /// The time at which the token was revoked; null if it was not revoked.
    pub revoked_at: Option<String>,
    /// The time of the last request with the token; null if no request is known.
    pub last_used_at: Option<String>,
}

impl NamedToken {
    /// Sets the time of the last use of the token, given in milliseconds since 1970.
    pub fn set_last_use(&mut self, last_use_ms: Option<u64>) {
        self.last_used_at = last_use_ms.map(format_epoch_ms);
    }
}

/// The state of a named token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum TokenState {
    /// The token is accepted.
    Valid,
    /// The token has passed its expiry.
    Expired,
    /// The token, or a token that it descends from, was revoked.
    Revoked,
}
