//! The credential of a caller: the rights that it grants, and the ways in which it can end. Also the
//! origin of a request, which the audit records beside the credential.

use std::{
    net::IpAddr,
    sync::{Arc, OnceLock},
    time::{Duration, SystemTime},
};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::{sync::Notify, time::sleep};

use crate::clock::wall_clock;

/// Interval at which a wait for an expiry looks at the wall clock. One long timer would not do, because
/// timers stop while the machine is suspended.
const CLOCK_CHECK_INTERVAL: Duration = Duration::from_secs(15);

/// The role of a named token or of a person. Each role includes the roles before it.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum TokenRole {
    /// May read, but sees no arguments, states, message contents or values.
    Monitor,
    /// May read all data.
    Read,
    /// May also change what the program does.
    Operate,
    /// May do everything.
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
        let roles = [Self::Monitor, Self::Read, Self::Operate, Self::Admin];
        roles.into_iter().find(|role| role.as_str().eq_ignore_ascii_case(name))
    }
}

/// The rights of a named token, or of a person who has signed in at an identity provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Grant {
    /// The role of the token or of the person.
    pub role: TokenRole,
    /// The tags and operations that may be called; empty if the role alone decides.
    #[schemars(extend("x-arsenal-empty-means" = "all"))]
    pub scopes: Vec<String>,
}

/// The proof of identity that the server has accepted from a caller: a token file, a named token, or a
/// sign-in at an identity provider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Credential {
    /// The public id of the credential, which distinguishes tokens that have had the same name.
    pub id: String,
    /// The role and the scopes of the credential; `None` for a token file, which scopes do not narrow.
    pub grant: Option<Grant>,
    /// The time at which the credential expires; `None` if it does not expire.
    pub expires_at: Option<SystemTime>,
    /// The signal that fires when the credential is revoked.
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

/// A signal for the early end of a token or a session. Clones share the signal, so a revocation reaches
/// every request that holds a clone. A revocation is never withdrawn.
#[derive(Clone, Debug, Default)]
pub struct Revocation(Arc<RevocationState>);

/// The state that the clones of a [`Revocation`] share.
#[derive(Debug, Default)]
struct RevocationState {
    /// Is set by the revocation.
    revoked: OnceLock<()>,
    /// Wakes the streams and long operations that wait for the revocation.
    waiters: Notify,
}

impl Revocation {
    /// Ends the token or the session, and wakes all that wait for its end.
    pub fn revoke(&self) {
        self.0.revoked.get_or_init(|| ());
        self.0.waiters.notify_waiters();
    }

    /// Returns true once [`Self::revoke`] was called on any clone.
    pub fn has_happened(&self) -> bool {
        self.0.revoked.get().is_some()
    }

    /// Returns true if another clone of the signal exists, such as in a running request.
    pub fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    /// Resolves when the revocation happens, or at once if it has happened already.
    pub(crate) async fn happened(&self) {
        // The waiter is registered before the check, so that no revocation falls between the two.
        let notified = self.0.waiters.notified();
        if !self.has_happened() {
            notified.await;
        }
    }
}

/// Two values are equal if they are clones of the same signal.
impl PartialEq for Revocation {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for Revocation {}

/// Resolves once the wall clock has passed a time. Without a time, the future never resolves.
pub(crate) async fn passed(time: Option<SystemTime>) {
    let Some(time) = time else { return std::future::pending().await };
    while let Ok(remaining) = time.duration_since(wall_clock()) {
        sleep(remaining.min(CLOCK_CHECK_INTERVAL)).await;
    }
}

/// The client address and the surface from which a request came, for the audit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The IP address of the client, if it is known.
    pub address: Option<IpAddr>,
    /// The surface through which the request came.
    pub surface: Surface,
}

/// The kind of client or protocol through which a request came.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Surface {
    /// An HTTP client that is none of the other kinds.
    #[default]
    Http,
    /// The command line or the Rust client, according to the header `User-Agent`.
    Cli,
    /// A page with a session cookie, or a browser according to the header `User-Agent`.
    Browser,
    /// A watch of the dashboard's live data.
    Live,
    /// A tool call of an agent, over the Model Context Protocol.
    Mcp,
    /// Another node of the cluster, or the node itself.
    Node,
}

impl Surface {
    /// Returns the name of the surface in the entries of the audit.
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
