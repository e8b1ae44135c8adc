//! Creates and revokes tokens.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    error::OperationError,
    principal::{Principal, Role},
};

use super::{
    NamedToken, NamedTokens, TOKEN, TokenRecord, TokenRequest, TokenState,
    record::{ID_BYTES, hash_of},
    table::Entry,
};
use crate::{
    secrets::{TOKEN_PREFIX, random::random_text},
    settings::Change,
    time::{ms_of, now_ms},
};

/// Maximum number of tokens.
pub const TOKENS_MAX: usize = 20_000;

/// Maximum number of valid tokens that stem from a caller who is no admin.
const OWN_MAX: usize = 100;

/// Maximum length of a line of tokens, each of which has created the next.
const ANCESTORS_MAX: usize = 8;

/// The time for which a token that has ended is still listed.
const ENDED_KEPT_MS: u64 = 30 * 86_400_000;

const STORED_WITHIN: Duration = Duration::from_secs(5);

impl NamedTokens {
    /// Stores a token, and returns it with its text. It may take the name of one that has ended.
    pub async fn create(
        &self,
        request: TokenRequest,
        creator: &Principal,
    ) -> Result<(NamedToken, String), OperationError> {
        let (TokenRequest { name, grant, expires_at }, now) = (request, now_ms());
        let ancestors = self.ancestors_for(creator, now)?;
        self.make_room(now).await?;
        let random =
            || random_text().map_err(|error| OperationError::internal().because(error.to_string()));
        let (id, secret) = (format!("{:.ID_BYTES$}", random()?), random()?);
        let text = format!("{TOKEN_PREFIX}{id}_{secret}");
        let record = TokenRecord {
            id,
            hash: hash_of(secret.as_bytes()),
            role: grant.role,
            scopes: grant.scopes,
            created_by: creator.name().to_owned(),
            ancestors,
            created_ms: now,
            expires_ms: expires_at.map(ms_of),
            revoked_ms: None,
        };
        let before = self.table().by_name.get(&name).cloned();
        let is_free = before.as_ref().is_none_or(|it| !is_valid(it, now) && it.belongs_to(creator));
        if !is_free
            || !self.replace(&name, before.as_ref().map(|it| &*it.text), Some(&record)).await?
        {
            let error = OperationError::conflict(format!("there is a token `{name}` already"));
            return Err(error.suggest("choose another name, or revoke that token first"));
        }
        // A revocation of the creator that was stored earlier has not seen this token.
        self.entry_of(creator).inspect(|parent| self.read(&parent.name));
        if creator.credential().is_some_and(|it| it.revocation.has_happened()) {
            self.replace(&name, Some(&record.text()), None).await?;
            return Err(OperationError::forbidden(
                "the token of this request was revoked meanwhile",
            ));
        }
        Ok((record.listed(&name, now), text))
    }

    /// Returns the id of a token that a caller may revoke.
    pub fn id_for(&self, name: &str, caller: &Principal) -> Result<String, OperationError> {
        let entry = self.table().by_name.get(name).filter(|it| it.belongs_to(caller)).cloned();
        let whose = if caller.role() == Role::Admin { "" } else { " of yours" };
        let missing =
            || OperationError::not_found(format!("there is no token `{name:.64}`{whose}"));
        Ok(entry.ok_or_else(missing)?.record.id.clone())
    }

    /// Revokes a token and those that stem from it, as far as this node knows them. Returns their names.
    pub async fn revoke(&self, id: &str) -> Result<Vec<String>, OperationError> {
        let of_id = |it: &&Arc<Entry>| it.stems_from(id);
        let mut entries: Vec<_> = self.table().by_name.values().filter(of_id).cloned().collect();
        // Creators first, so that they create no more.
        entries.sort_by_key(|entry| entry.record.ancestors.len());
        let mut revoked = Vec::new();
        for entry in entries {
            // The entry may be revoked by the memory of this node alone.
            let stored = serde_json::from_str::<TokenRecord>(&entry.text).ok();
            let Some(stored) = stored.filter(|it| it.revoked_ms.is_none()) else { continue };
            let record = TokenRecord { revoked_ms: Some(now_ms()), ..stored };
            self.replace(&entry.name, Some(&entry.text), Some(&record)).await?;
            revoked.push(entry.name.clone());
        }
        Ok(revoked)
    }

    fn ancestors_for(&self, creator: &Principal, now: u64) -> Result<Vec<String>, OperationError> {
        let Some(credential) = creator.credential().filter(|it| it.grant.is_some()) else {
            return Ok(Vec::new());
        };
        let mut ancestors =
            self.entry_of(creator).map(|it| it.record.ancestors.clone()).unwrap_or_default();
        ancestors.push(credential.id.clone());
        if ancestors.len() > ANCESTORS_MAX {
            return Err(OperationError::conflict(format!(
                "this token stems from {ANCESTORS_MAX} others, and cannot create more"
            )));
        }
        let is_own = |it: &&Arc<Entry>| it.stems_from(&credential.id) && is_valid(it, now);
        if creator.role() < Role::Admin
            && self.table().by_name.values().filter(is_own).count() >= OWN_MAX
        {
            let error =
                OperationError::conflict(format!("`{}` has {OWN_MAX} tokens", creator.name()));
            return Err(error.suggest("revoke one, or ask an admin"));
        }
        Ok(ancestors)
    }

    /// Removes the token that ended first, if that was long ago or its place is needed.
    async fn make_room(&self, now: u64) -> Result<(), OperationError> {
        let ended_at = |entry: &Entry| entry.record.revoked_ms.or(entry.record.expires_ms);
        let (is_full, oldest) = {
            let table = self.table();
            let ended = table.by_name.values().filter(|entry| !is_valid(entry, now));
            (table.by_name.len() >= TOKENS_MAX, ended.min_by_key(|it| ended_at(it)).cloned())
        };
        match oldest {
            Some(it) if is_full || ended_at(&it) < now.checked_sub(ENDED_KEPT_MS) => {
                self.replace(&it.name, Some(&it.text), None).await.map(drop)
            }
            None if is_full => {
                Err(OperationError::conflict(format!("there are {TOKENS_MAX} valid tokens")))
            }
            _ => Ok(()),
        }
    }

    async fn replace(
        &self,
        name: &str,
        before: Option<&str>,
        after: Option<&TokenRecord>,
    ) -> Result<bool, OperationError> {
        let change = Change::set(TOKEN, name, after.map(TokenRecord::text)).only_if(before);
        let is_done = self.settings.change(change, STORED_WITHIN).await;
        self.read(name);
        is_done
    }
}

fn is_valid(entry: &Entry, now: u64) -> bool {
    entry.record.state(now) == TokenState::Valid
}
