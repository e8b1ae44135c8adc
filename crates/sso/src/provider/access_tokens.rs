//! Checks the access tokens that programs and MCP clients send with each request.
//!
//! The check does no I/O, so an ordinary request never waits for the provider. If the check lacks a key or a claim, its
//! refusal is provisional: the caller then awaits [`Provider::fetch_missing`], and checks the token once more.

use std::time::{Duration, SystemTime};

use arsenal_core::clock::wall_clock;
use tokio::time::Instant;

use super::{Provider, VerifiedToken};
use crate::{
    error::{SsoError, invalid_token},
    kind::{Recipient, TokenKind},
    person::{Person, PersonClaims},
    refusal::SsoRefusal,
    validation::{CLOCK_LEEWAY, ExpectedAudiences, audiences},
};

/// Maximum time for which a stream stays open with one access token, however late the token expires.
const STREAM_DURATION_MAX: Duration = Duration::from_hours(24);

/// The caller who has presented a valid access token.
#[derive(Debug)]
pub struct TokenHolder {
    /// The person or program to whom the token was issued.
    pub person: Person,
    /// The time at which streams that were opened with the token end.
    pub valid_until: SystemTime,
}

impl Provider {
    /// Returns true if the settings name an audience. Otherwise, the server refuses every access token.
    pub const fn accepts_access_tokens(&self) -> bool {
        !self.settings.audiences.is_empty()
    }

    /// Checks an access token. Returns `None` if the text is no JWT, and so may be a token of another kind.
    pub fn check_access_token(&self, token: &[u8]) -> Option<Result<TokenHolder, SsoRefusal>> {
        // A JWT has three parts. The first part is a JSON object in Base64, so it begins with `ey`.
        let is_jwt = token.starts_with(b"ey") && token.split(|byte| *byte == b'.').count() == 3;
        is_jwt.then(|| self.holder_of(token))
    }

    /// Fetches what the check of an access token has lacked: the key of the token, the claims of its holder, or both.
    pub async fn fetch_missing(&self, token: &[u8]) {
        // Only a token that is valid for this server causes a request to the userinfo endpoint.
        let Ok(verified) = self.verify_with_fresh_keys(token, self.api_audiences()).await else {
            return;
        };
        let is_incomplete = PersonClaims::of_token(&verified.claims).is_incomplete(&self.settings);
        if !is_incomplete || self.check_is_access_token(&verified).is_err() {
            return;
        }
        let access_token = String::from_utf8_lossy(token);
        let cell = self.userinfo_cache.cell_for(token, Instant::now());
        cell.get_or_init(|| self.fetch_userinfo(&access_token, None)).await;
    }

    /// Returns the holder of a JWT that is a valid access token for this server.
    fn holder_of(&self, token: &[u8]) -> Result<TokenHolder, SsoRefusal> {
        let verified = self.verify(token, self.api_audiences())?;
        self.check_is_access_token(&verified)?;
        let person = self.person_with_cached_claims(token, &verified)?;
        let latest = wall_clock() + STREAM_DURATION_MAX;
        let valid_until = verified.expires_at.min(latest - CLOCK_LEEWAY) + CLOCK_LEEWAY;
        Ok(TokenHolder { person, valid_until })
    }

    /// Refuses a token that is an ID token, or could be one.
    fn check_is_access_token(&self, token: &VerifiedToken) -> Result<(), SsoRefusal> {
        let client_id = self.settings.client_id.as_deref();
        let is_for_own_client =
            audiences(&token.claims).any(|audience| Some(audience) == client_id);
        let recipient = if is_for_own_client { Recipient::OwnClient } else { Recipient::Other };
        let reason = match TokenKind::of(token.header.typ.as_deref(), &token.claims, recipient) {
            TokenKind::Id => "is an ID token; send an access token",
            // Every ID token of the own client has this audience, and those of the device flow may have no mark.
            TokenKind::Unmarked if is_for_own_client => {
                "is meant for --oidc-client-id, and has neither `scope` nor `scp` nor the type `at+jwt`, so it may be \
                 an ID token; send an access token"
            }
            TokenKind::Access | TokenKind::Scoped | TokenKind::Unmarked => return Ok(()),
        };
        Err(token.refuse(invalid_token(reason)))
    }

    /// Returns the holder of a token, by the claims of the token and by the cached answer of the userinfo endpoint.
    fn person_with_cached_claims(
        &self,
        token: &[u8],
        verified: &VerifiedToken,
    ) -> Result<Person, SsoRefusal> {
        let claims = PersonClaims::of_token(&verified.claims);
        if !claims.is_incomplete(&self.settings) {
            return claims.person(&self.settings);
        }
        let cell = self.userinfo_cache.cell_for(token, Instant::now());
        // Even if the token alone gives a role, the missing claim may give a higher role.
        let Some(userinfo) = cell.get() else {
            let pending = SsoError(String::from("its userinfo endpoint has not answered yet"));
            return Err(SsoRefusal::provisional(pending.to_unavailable()));
        };
        PersonClaims { userinfo: Some(userinfo), ..claims }.person(&self.settings)
    }

    fn api_audiences(&self) -> ExpectedAudiences<'_> {
        ExpectedAudiences { values: &self.settings.audiences, flag: "--oidc-audience" }
    }
}
