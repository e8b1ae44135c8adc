//! The caller of an operation.

use std::{
    future::pending,
    net::IpAddr,
    sync::Arc,
    time::{Duration, SystemTime},
};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use crate::credential::{Grant, TokenRole};
use crate::{
    clock::wall_clock,
    credential::{Credential, Origin, Revocation, Surface, passed},
    identified::Identified,
};

/// A caller whose credentials were checked where the request entered. Sent along with the
/// invocation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::unsafe_derive_deserialize, reason = "the `unsafe` is that of `select!`")]
pub struct Principal {
    /// The name of the caller in logs and in the audit, such as `token:alice`.
    name: Arc<str>,
    role: Role,
    /// False for a caller who sent no credentials, even if that caller may read.
    is_authenticated: bool,
    /// The session and the identities of the caller, if there are any.
    #[serde(skip)]
    particulars: Option<Arc<Particulars>>,
    /// The credential that the caller has presented. It is not sent to other nodes: these find a named
    /// token by the name of the caller, in their own copy of the tokens.
    #[serde(skip)]
    credential: Option<Arc<Credential>>,
    /// The address and the surface of the request, for the audit.
    #[serde(skip)]
    origin: Origin,
    /// True while an operation that the caller may run calls further operations. Only the role applies
    /// to such calls, and not the scopes.
    #[serde(skip)]
    is_delegated: bool,
    /// True if the request is for the program of a sandbox, and must not reach other nodes.
    #[serde(skip)]
    is_confined: bool,
}

/// The parts that only some callers have. They are behind one pointer, because each request moves its caller several times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Particulars {
    /// The session of an operator. It is not sent to other nodes, because these are called only while the session is valid.
    sign_in: Option<SignIn>,
    /// What the program has identified the caller as. A request for one operation has at most one identity; a request for
    /// runs or to `/mcp` has one for each type that accepts its credentials.
    identities: Vec<Identified>,
}

/// The two ways in which a session ends.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SignIn {
    /// The time at which the session expires.
    until: SystemTime,
    /// The signal that fires when the user signs out.
    sign_out: Revocation,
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
        Self {
            name: name.into(),
            role,
            is_authenticated: true,
            particulars: None,
            credential: None,
            origin: Origin::default(),
            is_delegated: false,
            is_confined: false,
        }
    }

    /// Returns the caller that another node has named in an envelope.
    pub(crate) fn received(name: &str, role: Role, is_authenticated: bool) -> Self {
        Self { is_authenticated, ..Self::new(name, role) }
    }

    /// Sets the time until which the credentials are valid.
    #[must_use]
    pub fn signed_in_until(self, until: SystemTime) -> Self {
        self.in_session(Revocation::default(), until)
    }

    /// Returns a caller without credentials and without permissions, for requests that passed no
    /// check.
    pub fn nobody() -> Self {
        Self { is_authenticated: false, ..Self::new("nobody", Role::Nobody) }
    }

    /// Returns a caller without credentials that may read: a person at this machine.
    pub fn local_reader() -> Self {
        Self { is_authenticated: false, ..Self::new("local", Role::Read) }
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

    /// Sets the IP address of the client, by which rates `per address` are counted. For programs with a server of their own.
    #[must_use]
    pub fn with_address(mut self, address: IpAddr) -> Self {
        self.origin.address = Some(address.to_canonical());
        self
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
        self.sign_in().map(|sign_in| sign_in.until)
    }

    /// Returns the time until the credentials expire, by the clock of the machine, which continues
    /// while the machine sleeps.
    pub fn time_left(&self) -> Option<Duration> {
        let until = self.until()?;
        Some(until.duration_since(wall_clock()).unwrap_or_default())
    }

    /// Returns true if the caller sent valid credentials.
    pub fn is_authenticated(&self) -> bool {
        self.is_authenticated
    }

    /// Returns the role and the scopes of a named token or of single sign-on, which narrow [`Self::role`].
    pub fn grant(&self) -> Option<&Grant> {
        self.credential.as_ref()?.grant.as_ref()
    }
}

/// The methods for Arsenal's own code that authenticates callers or forwards them.
#[doc(hidden)]
impl Principal {
    /// Attaches the credential that the caller has presented.
    #[must_use]
    pub fn with_credential(self, credential: Arc<Credential>) -> Self {
        Self { credential: Some(credential), ..self }
    }

    /// Puts the caller into a session that ends with the signal `sign_out`, or at the time `until`.
    #[must_use]
    pub fn in_session(self, sign_out: Revocation, until: SystemTime) -> Self {
        self.with_particulars(|particulars| particulars.sign_in = Some(SignIn { until, sign_out }))
    }

    /// Removes the session, for work that several sessions of one token share.
    #[must_use]
    pub fn without_session(self) -> Self {
        self.with_particulars(|particulars| particulars.sign_in = None)
    }

    /// Gives the caller another name for logs and for the audit. The rights stay the same.
    #[must_use]
    pub fn renamed(self, name: impl Into<Arc<str>>) -> Self {
        Self { name: name.into(), ..self }
    }

    /// Sets the address and the surface from which the request came.
    #[must_use]
    pub fn at(self, origin: Origin) -> Self {
        Self { origin, ..self }
    }

    /// Sets the surface through which the request came, and keeps the address.
    #[must_use]
    pub fn through(mut self, surface: Surface) -> Self {
        self.origin.surface = surface;
        self
    }

    /// Marks the scopes as checked, so that only the role applies to further calls for this caller.
    pub fn delegate(&mut self) {
        self.is_delegated = true;
    }

    /// Keeps the requests of this caller on this node, because they are for the program of a sandbox.
    pub fn confine(&mut self) {
        self.is_confined = true;
    }

    /// Returns true if a call must not reach other nodes. The calls that an operation itself makes may.
    pub(crate) fn is_confined(&self) -> bool {
        self.is_confined && !self.is_delegated
    }

    /// Returns the credential that the caller has presented, if Arsenal has authenticated the caller.
    pub fn credential(&self) -> Option<&Arc<Credential>> {
        self.credential.as_ref()
    }

    /// Returns the address and the surface from which the request came.
    pub fn origin(&self) -> Origin {
        self.origin
    }

    /// Returns true after [`Self::delegate`].
    pub(crate) fn is_delegated(&self) -> bool {
        self.is_delegated
    }

    /// Resolves with the reason when the token ends.
    pub(crate) async fn token_ended(&self) -> &'static str {
        let Some(credential) = &self.credential else { return pending().await };
        credential.ended().await
    }

    /// Resolves with the reason when the token or the session ends.
    pub(crate) async fn ended(&self) -> &'static str {
        let Some(sign_in) = self.sign_in() else { return self.token_ended().await };
        tokio::select! {
            biased;
            reason = self.token_ended() => reason,
            () = sign_in.sign_out.happened() => "the sign-in has ended",
            () = passed(Some(sign_in.until)) => "the sign-in has ended",
        }
    }
}

/// The methods for the callers that a program identifies itself.
impl Principal {
    /// Returns the identities of the caller; none for operators and anonymous callers.
    pub(crate) fn identities(&self) -> &[Identified] {
        self.particulars.as_ref().map_or(&[], |particulars| &particulars.identities)
    }

    /// Returns the caller with these identities and no role, under the name of the first. Only the origin of the request
    /// stays. Without identities, nothing changes.
    pub(crate) fn identified_as(self, identities: Vec<Identified>) -> Self {
        let Some(first) = identities.first() else { return self };
        let caller = Self::new(Arc::clone(first.name()), Role::Nobody);
        let Self { origin, is_confined, .. } = self;
        Self { origin, is_confined, ..caller }.with_identities(identities)
    }

    /// Adds identities to a caller, who keeps name and role.
    pub(crate) fn with_identities(self, identities: Vec<Identified>) -> Self {
        self.with_particulars(|particulars| particulars.identities = identities)
    }

    /// Returns true if the program has identified the caller.
    #[doc(hidden)]
    pub fn is_identified(&self) -> bool {
        !self.identities().is_empty()
    }

    fn sign_in(&self) -> Option<&SignIn> {
        self.particulars.as_ref()?.sign_in.as_ref()
    }

    fn with_particulars(mut self, change: impl FnOnce(&mut Particulars)) -> Self {
        let mut particulars = self.particulars.take().map_or_default(Arc::unwrap_or_clone);
        change(&mut particulars);
        // Callers are compared, so there is only one way to have no particulars.
        self.particulars = (particulars != Particulars::default()).then(|| Arc::new(particulars));
        self
    }
}

// `Role` has no `Monitor`: another variant would break the `match` expressions of programs, and the bytes
// that nodes send. So a monitor is a reader whose grant narrows that role.
impl From<TokenRole> for Role {
    fn from(role: TokenRole) -> Self {
        match role {
            TokenRole::Monitor | TokenRole::Read => Self::Read,
            TokenRole::Operate => Self::Operate,
            TokenRole::Admin => Self::Admin,
        }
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
    /// The role and the scopes of a named token or of single sign-on. They restrict `role` further.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limited_to: Option<Grant>,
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
            limited_to: principal.grant().cloned(),
        }
    }
}
