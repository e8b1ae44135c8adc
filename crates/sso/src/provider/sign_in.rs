//! Finds the person who has signed in at the provider, from the code of a browser or from the ID token of `login`.
//!
//! `login` is the command that signs in from a terminal, with the device flow (RFC 8628).

use std::{sync::atomic::Ordering, time::Duration};

use arsenal_core::{
    clock::wall_clock,
    error::{Code, OperationError},
};
use aws_lc_rs::digest::{SHA256, SHA384, SHA512, digest};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use jsonwebtoken::Algorithm;

use super::{Provider, VerifiedToken};
use crate::{
    answers::text_member,
    error::{SsoError, invalid_token, quoted, quoted_list},
    flows::{ClientAuthentication, CodeExchange, CodeFlowAttempt, ExchangeError, ProviderTokens},
    kind::{Recipient, TokenKind},
    person::{Person, PersonClaims},
    refusal::SsoRefusal,
    validation::{ExpectedAudiences, audiences, missing_claim, time_claim},
};

/// Maximum age of an ID token that `login` exchanges for a session. Providers make ID tokens valid for up to a day.
///
/// Microsoft Entra backdates every token by five minutes. The other ten minutes are for clocks that differ.
const ID_TOKEN_AGE_MAX: Duration = Duration::from_mins(15);

/// The hint for a token of the device flow that is refused although the person could sign in with a browser.
const BROWSER_HINT: &str = "`login --no-device-flow` signs in through this server instead";

impl Provider {
    /// Returns the address at the provider at which a browser signs in.
    pub async fn authorization_url(
        &self,
        attempt: &CodeFlowAttempt,
    ) -> Result<String, OperationError> {
        let client = self.client()?;
        let metadata = self.key_cache.current_or_fetch(&self.issuer).await?;
        client
            .authorization_url(&metadata.discovery, attempt)
            .map_err(|error| error.to_unavailable())
    }

    /// Exchanges the code with which a browser has returned, and returns the person who has signed in.
    pub async fn redeem_code(
        &self,
        attempt: &CodeFlowAttempt,
        code: &str,
        client_secret: Option<&str>,
    ) -> Result<Person, SsoRefusal> {
        let client = self.client()?;
        let metadata = self.key_cache.current_or_fetch(&self.issuer).await?;
        let exchange =
            CodeExchange { client: &client, discovery: &metadata.discovery, attempt, code };
        let outcome = match client_secret {
            Some(secret) => self.exchange_with_secret(exchange, secret).await,
            None => exchange.send(&self.issuer, None).await,
        };
        let tokens = outcome.map_err(|error| self.describe_failed_exchange(error))?;
        let id_token = self.verify_id_token(&tokens.id_token, Some(&attempt.nonce)).await?;

        let access_token = tokens.access_token.as_deref().ok_or_else(no_access_token);
        self.person_with_userinfo(&id_token, access_token).await
    }

    /// Returns the person for whom `login` has received these tokens in the device flow.
    pub async fn check_device_tokens(&self, tokens: &ProviderTokens) -> Result<Person, SsoRefusal> {
        let id_token = self.verify_id_token(&tokens.id_token, None).await?;
        self.check_is_no_access_token(&id_token).map_err(|error| id_token.refuse(error))?;
        check_is_recent(&id_token).map_err(|error| id_token.refuse(error))?;

        // The client has chosen the access token. With the token of another client of the provider, the userinfo
        // endpoint could report other groups.
        let access_token = match tokens.access_token.as_deref() {
            Some(access_token) if were_issued_together(&id_token, access_token) => Ok(access_token),
            Some(_) => {
                Err(SsoError(String::from("the access token does not belong to the ID token")))
            }
            None => Err(no_access_token()),
        };
        self.person_with_userinfo(&id_token, access_token).await
    }

    /// Sends the code with the client secret, in the way that the provider accepts: with HTTP Basic authentication, or
    /// in the body.
    ///
    /// The discovery document lists what the provider supports, but not which way this client is registered for. So if
    /// the provider rejects the client, the other way is tried, and is remembered if it works.
    async fn exchange_with_secret(
        &self,
        exchange: CodeExchange<'_>,
        secret: &str,
    ) -> Result<ProviderTokens, ExchangeError> {
        let prefers_other = self.prefers_other_secret_method.load(Ordering::Relaxed);
        let suggested = exchange.discovery.secret_method;
        let method = if prefers_other { suggested.other() } else { suggested };
        let send_with =
            |method| exchange.send(&self.issuer, Some(ClientAuthentication { secret, method }));
        let outcome = send_with(method).await;
        if !matches!(outcome, Err(ExchangeError::ClientRejected(_))) {
            return outcome;
        }
        match send_with(method.other()).await {
            Ok(tokens) => {
                self.prefers_other_secret_method.store(!prefers_other, Ordering::Relaxed);
                Ok(tokens)
            }
            // The first answer names the cause. The second may only say that the code is used up.
            Err(_) => outcome,
        }
    }

    /// Returns the answer to a browser whose code the provider has not exchanged.
    fn describe_failed_exchange(&self, error: ExchangeError) -> OperationError {
        match error {
            ExchangeError::Unavailable(error) => error.to_unavailable(),
            ExchangeError::Refused(error) => OperationError::new(Code::Unauthenticated, error.0),
            ExchangeError::ClientRejected(error) => {
                let hint = if self.settings.client_secret_file.is_some() {
                    "check --oidc-client-id, and that the secret in --oidc-client-secret-file is current"
                } else {
                    "check --oidc-client-id; if the client has a secret, set --oidc-client-secret-file"
                };
                OperationError::new(Code::Unauthenticated, error.0).suggest(hint)
            }
        }
    }

    /// Verifies that an ID token was issued to this server's client (OpenID Connect Core, section 3.1.3.7). `nonce` is
    /// that of the browser's attempt, or `None` for a token of the device flow.
    async fn verify_id_token(
        &self,
        token: &str,
        nonce: Option<&str>,
    ) -> Result<VerifiedToken, SsoRefusal> {
        let client_id = self.client()?.client_id;
        let expected = ExpectedAudiences {
            values: std::slice::from_ref(&client_id),
            flag: "--oidc-client-id",
        };
        let token = self.verify_with_fresh_keys(token.as_bytes(), expected).await?;
        check_nonce(&token, nonce).map_err(|error| token.refuse(error))?;
        self.check_authorized_party(&token, &client_id).map_err(|error| token.refuse(error))?;
        Ok(token)
    }

    /// Refuses an ID token that another client has requested, or may have requested.
    fn check_authorized_party(
        &self,
        token: &VerifiedToken,
        client_id: &str,
    ) -> Result<(), OperationError> {
        if let Some(party) = text_member(&token.claims, "azp") {
            if party == client_id {
                return Ok(());
            }
            return Err(invalid_token(&format!(
                "was issued to the client {}, but --oidc-client-id is {}",
                quoted(party),
                quoted(client_id)
            )));
        }
        let is_foreign =
            |audience: &&str| *audience != client_id && !self.is_api_audience(audience);
        let foreign: Vec<&str> = audiences(&token.claims).filter(is_foreign).collect();
        if foreign.is_empty() {
            return Ok(());
        }
        Err(invalid_token(&format!(
            "is also meant for {}, and does not say in `azp` that it was issued to {}",
            quoted_list(&foreign),
            quoted(client_id)
        )))
    }

    /// Refuses an access token in the place of an ID token. A program that holds a person's access token for some
    /// minutes must not get a session of hours for it.
    fn check_is_no_access_token(&self, token: &VerifiedToken) -> Result<(), OperationError> {
        let is_for_api = audiences(&token.claims).any(|audience| self.is_api_audience(audience));
        let reason = match TokenKind::of(
            token.header.typ.as_deref(),
            &token.claims,
            Recipient::OwnClient,
        ) {
            TokenKind::Access => "is an access token, but a session needs an ID token",
            TokenKind::Scoped if is_for_api => {
                "has the claim `scope` and an audience of --oidc-audience, so it may be an access token"
            }
            // Some providers put the scopes into their ID tokens, too.
            TokenKind::Scoped | TokenKind::Id | TokenKind::Unmarked => return Ok(()),
        };
        Err(invalid_token(reason).suggest(BROWSER_HINT))
    }

    /// Returns true if the server accepts access tokens with this audience (`--oidc-audience`).
    fn is_api_audience(&self, audience: &str) -> bool {
        self.settings.audiences.iter().any(|accepted| accepted == audience)
    }

    /// Returns the person of an ID token. If the token lacks a claim that a rule for roles reads, asks the userinfo
    /// endpoint. `access_token` is the token for that request, or the reason why there is no usable token.
    async fn person_with_userinfo(
        &self,
        id_token: &VerifiedToken,
        access_token: Result<&str, SsoError>,
    ) -> Result<Person, SsoRefusal> {
        let claims = PersonClaims::of_token(&id_token.claims);
        if !claims.is_incomplete(&self.settings) {
            return claims.person(&self.settings);
        }
        let userinfo = match access_token {
            Ok(access_token) => self.fetch_userinfo(access_token, Some(&id_token.subject)).await,
            Err(reason) => Err(reason.into()),
        };
        let person = PersonClaims { userinfo: Some(&userinfo), ..claims }.person(&self.settings)?;
        if let Err(error) = &userinfo {
            tracing::warn!(%error, person = person.name, "cannot get userinfo; the role comes from the ID token alone");
        }
        Ok(person)
    }
}

/// Refuses an ID token that was issued for another sign-in.
fn check_nonce(token: &VerifiedToken, expected: Option<&str>) -> Result<(), OperationError> {
    match (text_member(&token.claims, "nonce"), expected) {
        (nonce, expected) if nonce == expected => Ok(()),
        (None, _) => {
            Err(invalid_token("has no claim `nonce`, although this sign-in has sent a nonce"))
        }
        (Some(_), Some(_)) => {
            Err(invalid_token("belongs to another sign-in: it has another `nonce`"))
        }
        // The token of a browser is good for that browser only.
        (Some(_), None) => {
            let reason =
                "belongs to another sign-in: it has a `nonce`, and the device flow sends none";
            Err(invalid_token(reason).suggest(BROWSER_HINT))
        }
    }
}

/// Refuses an old ID token. Without a nonce, only its age shows that the sign-in has just happened.
fn check_is_recent(token: &VerifiedToken) -> Result<(), OperationError> {
    let issued_at = time_claim(&token.claims, "iat").ok_or_else(|| missing_claim("iat"))?;
    let age = wall_clock().duration_since(issued_at).unwrap_or_default();
    if age <= ID_TOKEN_AGE_MAX {
        return Ok(());
    }
    let reason = format!(
        "was issued {} s ago, but a session needs an ID token of the last {} s",
        age.as_secs(),
        ID_TOKEN_AGE_MAX.as_secs()
    );
    Err(invalid_token(&reason).suggest(BROWSER_HINT))
}

/// Returns false if the claim `at_hash` of an ID token names another access token. Providers may omit the claim.
fn were_issued_together(id_token: &VerifiedToken, access_token: &str) -> bool {
    let Some(expected) = text_member(&id_token.claims, "at_hash") else { return true };
    // The claim is the left half of a hash, with the hash function of the token's signature.
    let algorithm = id_token.header.alg;
    let function = if matches!(algorithm, Algorithm::RS256 | Algorithm::PS256 | Algorithm::ES256) {
        &SHA256
    } else if matches!(algorithm, Algorithm::RS384 | Algorithm::PS384 | Algorithm::ES384) {
        &SHA384
    } else {
        &SHA512
    };
    let hash = digest(function, access_token.as_bytes());
    let (left_half, _) = hash.as_ref().split_at(function.output_len() / 2);
    URL_SAFE_NO_PAD.encode(left_half) == expected.trim_end_matches('=')
}

fn no_access_token() -> SsoError {
    SsoError(String::from("no access token came with the ID token"))
}
