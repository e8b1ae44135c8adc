//! Creates named tokens: checks the limits and the name, makes room, and stores the record.
//!
//! The rights of a new token are decided before, in `request.rs`.

use std::sync::Arc;

use arsenal_core::{
    error::OperationError,
    principal::{Principal, Role, TokenRole},
};

use super::{
    NamedToken, NamedTokens, TokenRecord, TokenRequest, entry::TokenEntry, format::GeneratedToken,
};
use crate::time::{now_ms, to_epoch_ms};

/// Maximum number of tokens, including those that have ended and are still listed.
pub const TOKENS_MAX: usize = 20_000;

/// Maximum number of valid tokens in the family of a caller below `admin`: the caller's own token and
/// its descendants. It keeps such a caller from using up [`TOKENS_MAX`].
pub(super) const FAMILY_TOKENS_MAX: usize = 100;

/// Maximum number of ancestors of a token. It limits the size of a record, which lists them all.
const ANCESTORS_MAX: usize = 8;

/// Time for which a token is still listed after it has ended: 30 days.
const RETENTION_MS: u64 = 30 * 86_400_000;

/// A token that has just been created, with its secret.
#[non_exhaustive]
pub struct IssuedToken {
    /// The token as a listing shows it.
    pub listing: NamedToken,
    /// The text that clients send. No server keeps it, so it cannot be shown again.
    pub text: String,
}

impl NamedTokens {
    /// Creates a token and stores its record. The token may take the name of a token that has ended.
    pub async fn issue(
        &self,
        request: TokenRequest,
        creator: &Principal,
    ) -> Result<IssuedToken, OperationError> {
        let TokenRequest { name, grant, expires_at } = request;
        let now_ms = now_ms();
        let ancestors = self.ancestors_of_new_token(creator, now_ms)?;
        if let Some(evicted) = self.entry_to_evict(now_ms)? {
            // The record of a revoked token may be all that keeps its descendants revoked, so they are marked first.
            self.revoke_descendants_in_store(&evicted).await?;
            self.compare_and_swap(&evicted.name, Some(&evicted.stored_json), None).await?;
        }
        let token = GeneratedToken::random()
            .map_err(|error| OperationError::internal().because(error.to_string()))?;
        let record = TokenRecord {
            id: token.id.clone(),
            hash: token.secret_hash(),
            role: grant.role,
            scopes: grant.scopes,
            created_by: creator.name().to_owned(),
            ancestors,
            created_ms: now_ms,
            expires_ms: expires_at.map(to_epoch_ms),
            revoked_ms: None,
        };
        let predecessor = self.predecessor(&name, creator, now_ms)?;
        if let Some(predecessor) = &predecessor {
            // The new record replaces that of the predecessor, so the same holds as for an evicted token.
            self.revoke_descendants_in_store(predecessor).await?;
        }
        let expected_json = predecessor.as_ref().map(|entry| &*entry.stored_json);
        let is_stored = self.compare_and_swap(&name, expected_json, Some(&record)).await?;
        if !is_stored {
            // A concurrent request, perhaps on another node, was faster.
            return Err(name_is_taken(&name));
        }
        // If the creator was revoked between the start of this request and the write above, that
        // revocation has not seen the new token. So the token is withdrawn here.
        if self.is_revoked_by_now(creator) {
            self.compare_and_swap(&name, Some(&record.to_json()), None).await?;
            return Err(OperationError::forbidden(
                "no token was created, because the token of this request was revoked while the request ran",
            ));
        }
        Ok(IssuedToken { listing: record.to_listing(&name, now_ms), text: token.text() })
    }

    /// Fails as [`Self::issue`] would fail for the limits or for the name, but changes nothing.
    pub fn check_issue(
        &self,
        request: &TokenRequest,
        creator: &Principal,
    ) -> Result<(), OperationError> {
        let now_ms = now_ms();
        self.ancestors_of_new_token(creator, now_ms)?;
        let evicted = self.entry_to_evict(now_ms)?;
        let frees_name = evicted.is_some_and(|entry| entry.name == request.name);
        if !frees_name {
            self.predecessor(&request.name, creator, now_ms)?;
        }
        Ok(())
    }

    /// Returns the ids of the ancestors that a token from this creator gets. Fails if the creator may
    /// not have another descendant.
    fn ancestors_of_new_token(
        &self,
        creator: &Principal,
        now_ms: u64,
    ) -> Result<Vec<String>, OperationError> {
        let Some(credential) = creator.credential() else { return Ok(Vec::new()) };
        if credential.grant.is_none() {
            // The creator uses a token file. Its tokens stay valid when that file is changed.
            return Ok(Vec::new());
        }
        // A person from single sign-on has no entry, and so becomes the first ancestor.
        let mut ancestors = match self.entry_of(creator) {
            Some(entry) => entry.record.ancestors.clone(),
            None => Vec::new(),
        };
        ancestors.push(credential.id.clone());
        if ancestors.len() > ANCESTORS_MAX {
            let detail = format!(
                "`{}` cannot create tokens, because it has {ANCESTORS_MAX} ancestors, which is the limit",
                creator.name()
            );
            return Err(OperationError::conflict(detail)
                .suggest("create the token with one of these ancestors, or ask an admin"));
        }
        if creator.role() < Role::Admin {
            let root_id = self.first_below_admin(&ancestors).unwrap_or(&credential.id);
            if self.valid_tokens_in_family_of(root_id, now_ms) >= FAMILY_TOKENS_MAX {
                let detail = format!(
                    "`{}` cannot create another token: together with its ancestors below `admin` and all their descendants, it has {FAMILY_TOKENS_MAX} valid tokens, which is the limit",
                    creator.name()
                );
                return Err(OperationError::conflict(detail)
                    .suggest("revoke a token that is no longer needed, or ask an admin"));
            }
        }
        Ok(ancestors)
    }

    /// Returns the id of the earliest ancestor that is a token below `admin`.
    ///
    /// All descendants of that token share its quota. If each had its own, a caller could multiply
    /// the quota by creating tokens that create tokens.
    fn first_below_admin<'a>(&self, ancestor_ids: &'a [String]) -> Option<&'a String> {
        let table = self.table();
        ancestor_ids.iter().find(|ancestor_id| {
            let ancestor = table.with_id(ancestor_id.as_bytes());
            ancestor.is_some_and(|entry| entry.record.role < TokenRole::Admin)
        })
    }

    /// Counts the valid tokens that have this id or descend from it.
    fn valid_tokens_in_family_of(&self, root_id: &str, now_ms: u64) -> usize {
        let table = self.table();
        let family = table.by_name.values().filter(|entry| entry.is_in_family_of(root_id));
        family.filter(|entry| entry.is_valid(now_ms)).count()
    }

    /// Returns the token that a creation removes: the token that ended first, if its retention is
    /// over or the table is full. Fails if the table is full of valid tokens.
    ///
    /// Each creation removes at most one token, so the table needs no task that cleans it.
    fn entry_to_evict(&self, now_ms: u64) -> Result<Option<Arc<TokenEntry>>, OperationError> {
        let table = self.table();
        let is_full = table.by_name.len() >= TOKENS_MAX;
        let ended = table.by_name.values().filter(|entry| !entry.is_valid(now_ms));
        let Some(oldest) = ended.min_by_key(|entry| entry.end_ms()) else {
            if is_full {
                let detail = format!("there are {TOKENS_MAX} valid tokens, which is the limit");
                return Err(OperationError::conflict(detail)
                    .suggest("revoke tokens that are no longer needed"));
            }
            return Ok(None);
        };
        let is_past_retention =
            oldest.end_ms().is_some_and(|end_ms| end_ms.saturating_add(RETENTION_MS) < now_ms);
        Ok((is_full || is_past_retention).then(|| Arc::clone(oldest)))
    }

    /// Returns the ended token whose name a new token takes over; `None` if the name is unused.
    ///
    /// Fails if a valid token has the name, or an ended token that the creator does not manage: the
    /// audit knows callers by name, so nobody may appear there as the token of somebody else.
    fn predecessor(
        &self,
        name: &str,
        creator: &Principal,
        now_ms: u64,
    ) -> Result<Option<Arc<TokenEntry>>, OperationError> {
        let table = self.table();
        let Some(entry) = table.by_name.get(name) else { return Ok(None) };
        if entry.is_valid(now_ms) || !entry.is_managed_by(creator) {
            return Err(name_is_taken(name));
        }
        Ok(Some(Arc::clone(entry)))
    }

    /// Returns true if the credential of a caller is revoked, by the latest record in the store.
    fn is_revoked_by_now(&self, caller: &Principal) -> bool {
        if let Some(entry) = self.entry_of(caller) {
            self.reload(&entry.name);
        }
        caller.credential().is_some_and(|credential| credential.revocation.has_happened())
    }
}

/// Returns the refusal for a name that another token has.
fn name_is_taken(name: &str) -> OperationError {
    OperationError::conflict(format!("there is a token `{name}` already")).suggest(
        "choose another name; once that token has ended, its creator or an admin can use the name again",
    )
}

/// Leaves out the text of the token, which is a secret.
impl std::fmt::Debug for IssuedToken {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("IssuedToken")
            .field("listing", &self.listing)
            .finish_non_exhaustive()
    }
}
