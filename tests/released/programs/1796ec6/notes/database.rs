//! The connection to SQLite.

use std::{
    panic::resume_unwind,
    path::Path,
    sync::{Arc, Mutex, PoisonError},
};

use rusqlite::Connection;

use crate::error::NoteError;

const SCHEMA: &str = "CREATE TABLE IF NOT EXISTS notes (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    title TEXT NOT NULL UNIQUE,
    text TEXT NOT NULL,
    changed_at TEXT NOT NULL DEFAULT (strftime('%FT%TZ'))
)";

/// The state of all operations. Clones share one connection.
#[derive(Clone, Debug)]
pub(crate) struct Database(Arc<Mutex<Connection>>);

impl Database {
    /// Opens or creates the database; `:memory:` is one for tests.
    pub(crate) fn open(path: impl AsRef<Path>) -> rusqlite::Result<Self> {
        let connection = Connection::open(path)?;
        connection.execute_batch(SCHEMA)?;
        Ok(Self(Arc::new(Mutex::new(connection))))
    }

    /// Runs queries on a thread that may block, so that other requests do not wait for the disk.
    pub(crate) async fn run<T: Send + 'static>(
        &self,
        queries: impl FnOnce(&Connection) -> Result<T, NoteError> + Send + 'static,
    ) -> Result<T, NoteError> {
        let connection = Arc::clone(&self.0);
        let run = move || queries(&connection.lock().unwrap_or_else(PoisonError::into_inner));
        tokio::task::spawn_blocking(run)
            .await
            .unwrap_or_else(|error| resume_unwind(error.into_panic()))
    }
}
