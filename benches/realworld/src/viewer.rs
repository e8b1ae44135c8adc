//! The caller of a request.

use axum::{
    extract::FromRequestParts,
    http::{StatusCode, header::AUTHORIZATION, request::Parts},
};

use crate::{accounts::Session, database::Database, refusal::Refusal};

/// The session of a request; `None` if it has no token.
pub(crate) struct Viewer(pub(crate) Option<Session>);

impl Viewer {
    pub(crate) fn signed_in(self) -> Result<Session, Refusal> {
        self.0.ok_or_else(unauthenticated)
    }
}

impl FromRequestParts<Database> for Viewer {
    type Rejection = Refusal;

    async fn from_request_parts(parts: &mut Parts, database: &Database) -> Result<Self, Refusal> {
        let Some(header) = parts.headers.get(AUTHORIZATION) else { return Ok(Self(None)) };
        let token = header.to_str().ok().and_then(|text| text.strip_prefix("Token "));
        let token = token.ok_or_else(unauthenticated)?.to_owned();
        let session = database.read(|sql| Session::find(sql, token)).await?;
        Ok(Self(Some(session.ok_or_else(unauthenticated)?)))
    }
}

fn unauthenticated() -> Refusal {
    Refusal(StatusCode::UNAUTHORIZED, String::from("the token is missing or unknown"))
}
