//! The store of settings of a program without a data directory.

use std::{
    collections::BTreeMap,
    future::{pending, ready},
    sync::Mutex,
    time::Duration,
};

use arsenal_core::{error::OperationError, locks::IgnorePoison as _};
use futures_util::future::BoxFuture;

use super::{Change, Settings, StoreFuture, file::Records};

/// The kinds of records that are of use even if a restart loses them. The revocation of a token or the spent budget of a
/// remedy must not be lost, so other kinds are refused.
const KEPT_KINDS: [&str; 2] = ["silence", "threshold"];

/// A store that keeps thresholds and silences until the program ends. Their readers poll, so it has no revisions.
#[derive(Debug, Default)]
pub struct MemorySettings(Mutex<Records>);

impl MemorySettings {
    fn apply(&self, change: Change) -> Result<bool, OperationError> {
        if !KEPT_KINDS.contains(&change.kind) {
            let reason = "the change cannot be stored, because the program has no data directory";
            return Err(OperationError::conflict(reason)
                .suggest("start it with a folder in ARSENAL_DATA_DIR"));
        }
        Ok(change.apply_to(&mut self.0.lock().ignore_poison()))
    }
}

impl Settings for MemorySettings {
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)> {
        let records = self.0.lock().ignore_poison();
        let of_kind = records.get(kind).into_iter().flat_map(BTreeMap::iter);
        of_kind.map(|(name, json)| (name.clone(), json.as_str().into())).collect()
    }

    fn get(&self, kind: &str, name: &str) -> Option<Box<str>> {
        Some(self.0.lock().ignore_poison().get(kind)?.get(name)?.as_str().into())
    }

    fn change(&self, change: Change, _time_limit: Duration) -> StoreFuture<'_, bool> {
        Box::pin(ready(self.apply(change)))
    }

    fn catch_up(&self, _time_limit: Duration) -> StoreFuture<'_, ()> {
        Box::pin(ready(Ok(())))
    }

    fn changed_since(&self, revision: u64) -> (u64, Option<Vec<(String, String)>>) {
        (0, (revision == 0).then(Vec::new))
    }

    fn wait_for_change(&self, _revision: u64) -> BoxFuture<'_, ()> {
        Box::pin(pending())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_silence_is_kept_and_a_token_is_refused() {
        let settings = MemorySettings::default();
        let store = |kind| settings.apply(Change::set(kind, "one", Some(String::from("1"))));
        assert!(store("silence").unwrap());
        assert!(store("token").unwrap_err().detail().contains("no data directory"));
        assert_eq!(settings.get("silence", "one").as_deref(), Some("1"));
        assert_eq!(settings.all("token"), []);
    }
}
