//! The operations `token.*` and their types.

use super::*;

impl Client {
    /// Creates a token for one person or program, and shows it once.
    ///
    /// The new token cannot have a higher role, wider scopes or a later expiry than the token that
    /// creates it. Revoking that token also revokes the new token.
    ///
    /// `POST /api/v1/access/tokens/{name}`
    #[inline]
    pub fn token_create(
        &self,
        name: impl Display,
        body: &TokenCreateBody,
    ) -> Call<CreatedToken> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/access/tokens/{name}")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Lists the named tokens, with their last use.
    ///
    /// An admin sees all tokens. Other callers see their own token, the tokens that it has created,
    /// and their descendants.
    ///
    /// `GET /api/v1/access/tokens`
    #[inline]
    pub fn token_list(&self, query: &TokenListQuery) -> Call<TokenList> {
        Call::json(self, Request::get("/api/v1/access/tokens").query_of(query))
    }

    /// Revokes a token, and all tokens that were created with it.
    ///
    /// The sessions, streams and long operations of these tokens end.
    ///
    /// `DELETE /api/v1/access/tokens/{name}`
    #[inline]
    pub fn token_revoke(&self, name: impl Display) -> Call<RevokedTokens> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/access/tokens/{name}")
                .path("name", name),
        )
    }
}

/// The body of [`Client::token_create`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TokenCreateBody {
    /// The role of the token.
    pub role: TokenRole,
    /// The tags and operations that the token may call, such as `trace` or `process.stop`;
    /// `metrics` for `/metrics`. Without scopes, or with `*`, the token may call everything that
    /// its role allows.
    #[serde(default, skip_serializing_if = "is_default")]
    pub scopes: Vec<String>,
    /// The time until the token expires, such as `12h` or `30d`, or `never`. The default is 90
    /// days, or less if the creator expires earlier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ttl: Option<String>,
}

/// The query of [`Client::token_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TokenListQuery {
    /// Only the tokens in this state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<TokenState>,
    /// Maximum number of tokens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A token that has just been created.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CreatedToken {
    /// The time at which the token was created.
    pub created_at: String,
    /// The caller who created the token.
    pub created_by: String,
    /// The time at which the token expires; null if it never expires.
    pub expires_at: Option<String>,
    /// The public id of the token: the 16 digits after `ars_`.
    pub id: String,
    /// The time of the last request with the token; null if no request is known.
    pub last_used_at: Option<String>,
    /// The name of the person or program that uses the token. Logs and the audit call the caller
    /// `token:NAME`.
    pub name: String,
    /// The time at which the token was revoked; null if it was not revoked.
    pub revoked_at: Option<String>,
    /// The role of the token.
    pub role: TokenRole,
    /// The tags and operations to which the token is restricted; empty if it may call everything
    /// that its role allows.
    pub scopes: Vec<String>,
    /// The state of the token. Only a valid token is accepted.
    pub state: TokenState,
    /// The secret text of the token. Only this answer has it: the server cannot show it again.
    pub token: String,
}

/// A named token, without its secret.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NamedToken {
    /// The time at which the token was created.
    pub created_at: String,
    /// The caller who created the token.
    pub created_by: String,
    /// The time at which the token expires; null if it never expires.
    pub expires_at: Option<String>,
    /// The public id of the token: the 16 digits after `ars_`.
    pub id: String,
    /// The time of the last request with the token; null if no request is known.
    pub last_used_at: Option<String>,
    /// The name of the person or program that uses the token. Logs and the audit call the caller
    /// `token:NAME`.
    pub name: String,
    /// The time at which the token was revoked; null if it was not revoked.
    pub revoked_at: Option<String>,
    /// The role of the token.
    pub role: TokenRole,
    /// The tags and operations to which the token is restricted; empty if it may call everything
    /// that its role allows.
    pub scopes: Vec<String>,
    /// The state of the token. Only a valid token is accepted.
    pub state: TokenState,
}

/// The outcome of a revocation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RevokedTokens {
    /// The names of the token and of its descendants, except for tokens that were revoked before.
    pub revoked: Vec<String>,
    /// The servers that did not confirm the revocation, including servers that were stopped
    /// recently. They accept the tokens until they are reached again.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unanswered: Vec<String>,
}

/// One page of the tokens.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TokenList {
    /// The rows.
    pub items: Vec<NamedToken>,
    /// The start of the next page: send this value as `cursor`. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_cursor: Option<String>,
    /// The servers that did not answer. They may have seen later uses of the tokens.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unanswered: Vec<String>,
}

/// The state of a named token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TokenState {
    /// The token is accepted.
    Valid,
    /// The token has passed its expiry.
    Expired,
    /// The token, or a token that it descends from, was revoked.
    Revoked,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TokenState { Valid = "valid", Expired = "expired", Revoked = "revoked", }
}
