//! The userinfo endpoint of the provider, which has the claims that a token lacks (OpenID Connect Core, section 5.3).

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use aws_lc_rs::digest::{SHA256, SHA256_OUTPUT_LEN, digest};
use jsonwebtoken::Algorithm;
use serde_json::Value;
use tokio::{sync::OnceCell, time::Instant};

use crate::{
    answers::{id_member, json_object},
    error::{FetchError, SsoError, quoted},
    issuer::Issuer,
    key_cache::ProviderMetadata,
    validation::{accepted_header, signed_claims},
};

/// Maximum number of access tokens whose claims are cached. Beyond this number, the oldest entry is removed.
const CACHED_TOKENS_MAX: usize = 1_024;

/// Time for which claims are cached, and so the longest time until a change of a person's groups applies to a token.
const CLAIMS_LIFETIME: Duration = Duration::from_secs(300);

/// Time for which a failure is cached, so that a client that repeats its request does not flood the provider.
const FAILURE_LIFETIME: Duration = Duration::from_secs(10);

/// The claims of the userinfo endpoint, or the reason why there are none.
pub(crate) type Userinfo = Result<Value, FetchError>;

/// A request to the userinfo endpoint.
#[derive(Clone, Copy)]
pub(crate) struct UserinfoRequest<'a> {
    pub(crate) access_token: &'a str,
    /// The subject of the ID token for which the claims are needed. `None` if the access token itself was verified: the
    /// answer is then about its holder. The subjects are not compared then, because Okta names the holder differently
    /// in the token and in the answer.
    pub(crate) subject: Option<&'a str>,
    /// The algorithms that are accepted if the answer is signed.
    pub(crate) algorithms: &'a [Algorithm],
}

impl UserinfoRequest<'_> {
    /// Asks the provider, and checks that the answer is about the right person.
    pub(crate) async fn send(self, issuer: &Issuer, metadata: &ProviderMetadata) -> Userinfo {
        let Some(endpoint) = &metadata.discovery.userinfo_endpoint else {
            return Err(SsoError(String::from("the provider has no userinfo endpoint")).into());
        };
        let body = issuer.get(endpoint, Some(self.access_token)).await?;
        let claims = match json_object(&body) {
            Some(claims) => claims,
            None => self.read_signed_answer(body.trim_ascii(), metadata)?,
        };
        // The access token of `login` comes from the client, and could be that of another person.
        let subject = id_member(&claims, "sub").unwrap_or_default();
        if let Some(expected) = self.subject
            && subject != expected
        {
            let seen = quoted(&subject);
            let expected = quoted(expected);
            return Err(
                SsoError(format!("its answer is about {seen}, not about {expected}")).into()
            );
        }
        Ok(claims)
    }

    /// Reads an answer that is a JWT, as providers send it to a client that is registered for signed answers.
    fn read_signed_answer(
        self,
        token: &[u8],
        metadata: &ProviderMetadata,
    ) -> Result<Value, SsoError> {
        let unreadable =
            |reason: &str| SsoError(format!("its answer is not a JSON object, and {reason}"));
        let header =
            accepted_header(token, self.algorithms).map_err(|error| unreadable(error.detail()))?;
        signed_claims(token, &header, &metadata.keys)
            .map_err(|refusal| unreadable(refusal.error.detail()))
    }
}

/// The answers of the userinfo endpoint for recent access tokens, the oldest first. A client sends its access token
/// with every request, and the provider must not be asked each time.
#[derive(Debug, Default)]
pub(crate) struct UserinfoCache(Mutex<VecDeque<CacheEntry>>);

/// The answer for one access token.
#[derive(Debug)]
struct CacheEntry {
    /// The hash of the token, so that the cache holds no credentials.
    token_hash: [u8; SHA256_OUTPUT_LEN],
    created_at: Instant,
    /// Empty while the request runs. Concurrent requests with the same token wait for the same answer.
    answer: Arc<OnceCell<Userinfo>>,
}

impl UserinfoCache {
    /// Returns the cell for the answer to a token. The cell is empty unless a recent answer exists.
    pub(crate) fn cell_for(&self, access_token: &[u8], now: Instant) -> Arc<OnceCell<Userinfo>> {
        let token_hash = digest(&SHA256, access_token);
        let token_hash = token_hash.as_ref().try_into().expect("the length of a SHA-256");
        let mut entries = self.0.lock().ignore_poison();
        entries.retain(|entry| entry.is_current(now));
        if let Some(entry) = entries.iter().find(|entry| entry.token_hash == token_hash) {
            return Arc::clone(&entry.answer);
        }
        if entries.len() >= CACHED_TOKENS_MAX {
            entries.pop_front();
        }
        let answer = Arc::default();
        entries.push_back(CacheEntry { token_hash, created_at: now, answer: Arc::clone(&answer) });
        answer
    }
}

impl CacheEntry {
    fn is_current(&self, now: Instant) -> bool {
        let has_failed = self.answer.get().is_some_and(Result::is_err);
        let lifetime = if has_failed { FAILURE_LIFETIME } else { CLAIMS_LIFETIME };
        now < self.created_at + lifetime
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claims_are_cached_for_longer_than_failures() {
        let cache = UserinfoCache::default();
        let start = Instant::now();
        cache.cell_for(b"good", start).set(Ok(Value::Null)).unwrap();
        cache.cell_for(b"bad", start).set(Err(SsoError(String::new()).into())).unwrap();
        let is_cached = |token, age| cache.cell_for(token, start + age).initialized();
        assert!(is_cached(b"bad".as_slice(), Duration::ZERO));
        assert!(!is_cached(b"bad", FAILURE_LIFETIME));
        assert!(is_cached(b"good", FAILURE_LIFETIME));
        assert!(!is_cached(b"good", CLAIMS_LIFETIME));
    }

    #[test]
    fn the_cache_is_bounded() {
        let cache = UserinfoCache::default();
        for number in 0..=CACHED_TOKENS_MAX {
            cache.cell_for(&number.to_be_bytes(), Instant::now());
        }
        assert_eq!(cache.0.lock().unwrap().len(), CACHED_TOKENS_MAX);
    }
}
