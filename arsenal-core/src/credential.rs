//! What stands behind a caller: a token with its limits and its end, and the origin of the request.

use std::{
    net::IpAddr,
    sync::{Arc, OnceLock},
    time::{Duration, SystemTime},
};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::{sync::Notify, time::sleep};

use crate::clock::wall_clock;

/// Timers stop while the machine is suspended, so the remaining time is checked this often.
const CLOCK_EVERY: Duration = Duration::from_secs(15);

/// The role of a named token or of a person; each includes the ones before it.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TokenRole {
    /// Reads, without arguments, states, message contents and values.
    Monitor,
    /// Reads all data.
    Read,
    /// Also changes what the program does.
    Operate,
    /// Everything.
    Admin,
}

impl TokenRole {
    /// Returns the name of the role.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Monitor => "monitor",
            Self::Read => "read",
            Self::Operate => "operate",
            Self::Admin => "admin",
        }
    }

    /// Returns the role with this name, in any case.
    pub fn parse(name: &str) -> Option<Self> {
        let all = [Self::Monitor, Self::Read, Self::Operate, Self::Admin];
        all.into_iter().find(|role| role.as_str().eq_ignore_ascii_case(name))
    }
}

/// The rights of a named token, or of a person who has signed in at an identity provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Grant {
    /// The role.
    pub role: TokenRole,
    /// The tags and operations that may be called; empty for all that the role usually has.
    pub scopes: Vec<String>,
}

/// A token that the server has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Credential {
    /// Tells it from others with the same name. Not secret.
    pub id: String,
    /// `None` for a token file, which has all of its role.
    pub grant: Option<Grant>,
    /// The end of its validity.
    pub expires_at: Option<SystemTime>,
    /// Ends it early.
    pub revocation: Revocation,
}

impl Credential {
    /// Resolves with the reason when the token is revoked or expires.
    pub async fn ended(&self) -> &'static str {
        tokio::select! {
            biased;
            () = self.revocation.happened() => "the token was revoked",
            () = passed(self.expires_at) => "the token has expired",
        }
    }
}

/// The early end of a token or a session, which all its requests share. It is never withdrawn.
#[derive(Clone, Debug, Default)]
pub struct Revocation(Arc<(OnceLock<()>, Notify)>);

impl Revocation {
    /// Ends the token or the session.
    pub fn revoke(&self) {
        let (has_happened, waiting) = &*self.0;
        has_happened.get_or_init(|| ());
        waiting.notify_waiters();
    }

    /// Returns true after [`Self::revoke`].
    pub fn has_happened(&self) -> bool {
        self.0.0.get().is_some()
    }

    /// Returns true if a request holds a copy.
    pub fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    pub(crate) async fn happened(&self) {
        // Created before the check, so that no revocation falls between the two.
        let notified = self.0.1.notified();
        if !self.has_happened() {
            notified.await;
        }
    }
}

impl PartialEq for Revocation {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for Revocation {}

/// Resolves at a time of the machine's clock, if there is one.
pub(crate) async fn passed(time: Option<SystemTime>) {
    let Some(time) = time else { return std::future::pending().await };
    while let Ok(left) = time.duration_since(wall_clock()) {
        sleep(left.min(CLOCK_EVERY)).await;
    }
}

/// The place that a request came from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The address of the client.
    pub address: Option<IpAddr>,
    /// The way in.
    pub surface: Surface,
}

/// The way by which a request came.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Surface {
    /// Any HTTP client.
    #[default]
    Http,
    /// The command line or the Rust client, by its own word.
    Cli,
    /// A page with a session cookie, or a browser by its own word.
    Browser,
    /// A watch of the dashboard's live data.
    Live,
    /// A tool of an agent.
    Mcp,
    /// Another node.
    Node,
}

impl Surface {
    /// Returns the name in the audit.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Http => "http",
            Self::Cli => "cli",
            Self::Browser => "browser",
            Self::Live => "live",
            Self::Mcp => "mcp",
            Self::Node => "node",
        }
    }
}
