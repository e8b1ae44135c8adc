//! The settings of a program without a cluster: one file in its data directory.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    time::Duration,
};

use anyhow::Context as _;
use arsenal_core::{error::OperationError, locks::IgnorePoison as _};
use arsenal_http::files;
use arsenal_node::Settings;
use async_trait::async_trait;
use tokio::task::spawn_blocking;

const FILE: &str = "settings.json";

/// JSON texts, by kind and name.
type Records = BTreeMap<String, BTreeMap<String, String>>;

/// The settings. Without a file there are none, and changes are refused.
pub(crate) struct FileSettings(Option<Arc<Stored>>);

struct Stored {
    file: PathBuf,
    records: Mutex<Records>,
    /// Held during a change, so that readers do not wait for the disk.
    writing: Mutex<()>,
}

impl FileSettings {
    pub(crate) fn open(folder: Option<&Path>) -> anyhow::Result<Self> {
        let Some(file) = folder.map(|folder| folder.join(FILE)) else { return Ok(Self(None)) };
        let records = match fs::read(&file) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Records::new()),
            read => read.and_then(|json| Ok(serde_json::from_slice(&json)?)),
        };
        let records = records.with_context(|| format!("cannot read {}", file.display()))?;
        let (records, writing) = (Mutex::new(records), Mutex::default());
        Ok(Self(Some(Arc::new(Stored { file, records, writing }))))
    }

    /// Changes the records of a kind. Readers see the change once it is on disk.
    async fn change(
        &self,
        kind: &str,
        change: impl FnOnce(&mut BTreeMap<String, String>) -> Result<(), OperationError>
        + Send
        + 'static,
    ) -> Result<(), OperationError> {
        let Some(stored) = self.0.clone() else {
            return Err(OperationError::conflict(
                "the program has no data directory to keep this in",
            )
            .suggest("start it with a folder in ARSENAL_DATA_DIR"));
        };
        let kind = kind.to_owned();
        let written = spawn_blocking(move || {
            let _alone = stored.writing.lock().ignore_poison();
            let mut records = stored.records.lock().ignore_poison().clone();
            change(records.entry(kind).or_default())?;
            let json = serde_json::to_string_pretty(&records).expect("maps of texts are JSON");
            files::replace(&stored.file, &json).map_err(|error| {
                OperationError::internal().because(format!("{}: {error}", stored.file.display()))
            })?;
            *stored.records.lock().ignore_poison() = records;
            Ok(())
        });
        written.await.map_err(|error| OperationError::internal().because(error))?
    }
}

#[async_trait]
impl Settings for FileSettings {
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)> {
        let Some(stored) = &self.0 else { return Vec::new() };
        let records = stored.records.lock().ignore_poison();
        let of_kind = records.get(kind).into_iter().flatten();
        of_kind.map(|(name, value)| (name.clone(), value.as_str().into())).collect()
    }

    async fn add(
        &self,
        kind: &str,
        name: &str,
        value: String,
        _time: Duration,
    ) -> Result<(), OperationError> {
        let name = name.to_owned();
        self.change(kind, move |records| {
            if records.contains_key(&name) {
                return Err(OperationError::conflict(format!("`{name}` exists already")));
            }
            records.insert(name, value);
            Ok(())
        })
        .await
    }

    async fn set(
        &self,
        kind: &str,
        name: &str,
        value: Option<String>,
        _time: Duration,
    ) -> Result<(), OperationError> {
        let name = name.to_owned();
        self.change(kind, move |records| {
            match value {
                Some(value) => records.insert(name, value),
                None => records.remove(&name),
            };
            Ok(())
        })
        .await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIME: Duration = Duration::from_secs(1);

    #[tokio::test]
    async fn a_change_is_there_after_a_restart() {
        let folder = tempfile::tempdir().unwrap();
        let open = || FileSettings::open(Some(folder.path())).unwrap();
        open().add("silence", "a", "1".into(), TIME).await.unwrap();
        open().set("silence", "b", Some("2".into()), TIME).await.unwrap();
        assert_eq!(open().add("silence", "a", "3".into(), TIME).await.unwrap_err().status(), 409);
        open().set("silence", "b", None, TIME).await.unwrap();
        assert_eq!(open().all("silence"), [("a".into(), "1".into())]);
    }

    #[tokio::test]
    async fn a_change_that_cannot_be_kept_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let gone = folder.path().join("gone");
        for folder in [None, Some(gone.as_path())] {
            let settings = FileSettings::open(folder).unwrap();
            settings.add("silence", "a", "1".into(), TIME).await.unwrap_err();
            assert_eq!(settings.all("silence"), []);
        }
    }
}
