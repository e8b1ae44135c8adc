//! JSON files in which a single node keeps revocations and sign-outs across a restart.
//!
//! The store of settings, which all nodes share, is the authority. But after a start, the node's copy of the store can
//! be empty or out of date, and the node would accept a token or a session that has ended. These files
//! close that gap. A server works without them, so a failure here is only logged.

use std::{fs, path::Path};

use arsenal_core::lean::spawn_blocking;
use serde::{Serialize, de::DeserializeOwned};

use crate::files;

/// Reads the state in a file. Returns the default if the file is missing, unreadable or damaged.
pub(crate) fn read<T: DeserializeOwned + Default>(file: &Path) -> T {
    let Ok(bytes) = fs::read(file) else { return T::default() };
    files::parse_json(&bytes).unwrap_or_else(|error| {
        tracing::warn!(%error, "{} is damaged, and is ignored", file.display());
        T::default()
    })
}

/// Replaces a file with a new state, on a blocking thread. Returns false if the write fails.
pub(crate) async fn write(file: &Path, state: impl Serialize + Send + 'static) -> bool {
    let path = file.to_owned();
    let writing = spawn_blocking(move || files::replace(&path, &serde_json::to_string(&state)?));
    let outcome = writing.await.unwrap_or_else(|task_error| Err(task_error.into()));
    if let Err(error) = outcome {
        tracing::warn!(%error, "cannot write {}", file.display());
        return false;
    }
    true
}
