//! The operations `caller.*` and their types.

use super::*;

impl Client {
    /// Shows the caller's identity and permissions.
    ///
    /// `GET /api/v1/caller`
    #[inline]
    pub fn caller_show(&self) -> Call<Caller> {
        Call::json(self, Request::get("/api/v1/caller"))
    }
}

/// The caller, as the node identifies it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Caller {
    /// True if the caller presented credentials. Local callers may read without credentials.
    pub is_authenticated: bool,
    /// The role and the scopes of a named token or of single sign-on. They restrict `role` further.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limited_to: Option<Grant>,
    /// The name that logs use for the caller.
    pub name: String,
    /// The caller's role. Each role includes the ones before it.
    pub role: CallerRole,
    /// End of the sign-in (RFC 3339), if the caller signed in with a browser.
    pub signed_in_until: Option<String>,
}

/// The permissions of a caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallerRole {
    /// No permissions.
    Nobody,
    /// Read access.
    Read,
    /// Read access and changes to the user's program.
    Operate,
    /// All permissions.
    Admin,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    CallerRole { Nobody = "nobody", Read = "read", Operate = "operate", Admin = "admin",
    }
}

/// The rights of a named token, or of a person who has signed in at an identity provider.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Grant {
    /// The role of the token or of the person.
    pub role: TokenRole,
    /// The tags and operations that may be called; empty if the role alone decides.
    pub scopes: Vec<String>,
}
