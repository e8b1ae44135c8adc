//! The operations `token.*` and their types.

use super::*;

impl Client {
    /// Creates a token for one person or program, and shows it once.
    ///
    /// It cannot have a higher role, wider scopes or a later end than the token that creates it,
    /// and is revoked with that one.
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
    /// An admin sees all. Others see their own token, and those that stem from it.
    ///
    /// `GET /api/v1/access/tokens`
    #[inline]
    pub fn token_list(&self, query: &TokenListQuery) -> Call<TokenList> {
        Call::json(self, Request::get("/api/v1/access/tokens").query_of(query))
    }

    /// Revokes a token, and all tokens that were created with it.
    ///
    /// Their sessions, streams and long operations end.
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
    /// Its role.
    pub role: TokenRole,
    /// The tags and operations that it may call, such as `trace` or `process.stop`; `metrics` for
    /// `/metrics`. Without any, or with `*`, it has all that is usual for its role.
    #[serde(default, skip_serializing_if = "is_default")]
    pub scopes: Vec<String>,
    /// The time until it expires, such as `12h` or `30d`, or `never`. Without it: 90 days, or the
    /// end of the creator.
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
    /// The time of its creation.
    pub created_at: String,
    /// The caller who created it.
    pub created_by: String,
    /// The end of its validity; absent if it has none.
    pub expires_at: Option<String>,
    /// Its public id, which follows `ars_` in the token.
    pub id: String,
    /// The last request with it; absent if none is known.
    pub last_used_at: Option<String>,
    /// The person or program that it is for. Logs call it `token:NAME`.
    pub name: String,
    /// The time at which it was revoked.
    pub revoked_at: Option<String>,
    /// Its role.
    pub role: TokenRole,
    /// The tags and operations that it is narrowed to.
    pub scopes: Vec<String>,
    /// Says whether it is accepted.
    pub state: TokenState,
    /// The token itself. It is shown only this once.
    pub token: String,
}

/// A named token, without its secret.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NamedToken {
    /// The time of its creation.
    pub created_at: String,
    /// The caller who created it.
    pub created_by: String,
    /// The end of its validity; absent if it has none.
    pub expires_at: Option<String>,
    /// Its public id, which follows `ars_` in the token.
    pub id: String,
    /// The last request with it; absent if none is known.
    pub last_used_at: Option<String>,
    /// The person or program that it is for. Logs call it `token:NAME`.
    pub name: String,
    /// The time at which it was revoked.
    pub revoked_at: Option<String>,
    /// Its role.
    pub role: TokenRole,
    /// The tags and operations that it is narrowed to.
    pub scopes: Vec<String>,
    /// Says whether it is accepted.
    pub state: TokenState,
}

/// The outcome of a revocation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RevokedTokens {
    /// The token and those that stem from it, unless they were revoked before.
    pub revoked: Vec<String>,
    /// The servers that did not confirm it, also those that were stopped lately. They accept the
    /// tokens until they are reached again.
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
    /// The servers that did not answer, and may know of later uses.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unanswered: Vec<String>,
}

/// Says whether a token is accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TokenState {
    /// It is accepted.
    Valid,
    /// Its time is over.
    Expired,
    /// Somebody has ended it.
    Revoked,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TokenState { Valid = "valid", Expired = "expired", Revoked = "revoked", }
}
