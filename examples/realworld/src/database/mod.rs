//! The database: one file of SQLite, which several processes on one machine may share.
//!
//! A transaction is a closure. It cannot wait for anything else, so no request holds the one lock for writing longer than its
//! queries take.

use std::{
    fs::File,
    io,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use rusqlite::{Connection, TransactionBehavior};
use tokio::task::{JoinError, spawn_blocking};

use crate::{error::Result, pool::Pool};

/// The steps from an empty file to the current schema. The `user_version` of a file counts the steps that it has had.
const MIGRATIONS: [&str; 1] = [include_str!("1-first-tables.sql")];

/// The number of transactions that read at once.
const READERS: usize = 4;

/// The longest wait for a write of another process. It is shorter than the timeout of operations.
const BUSY_TIMEOUT: Duration = Duration::from_secs(3);

/// The connections to the database. Clones share them.
#[derive(Clone)]
pub(crate) struct Database {
    readers: Arc<Pool<Connection>>,
    /// SQLite has one writer at a time. Here the others wait in order, and without a thread.
    writer: Arc<Pool<Connection>>,
}

/// The reason why the database cannot be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum OpenError {
    #[error("cannot lock {}", path.display())]
    Lock { path: PathBuf, source: io::Error },
    #[error("the database has version {0} of the schema, which is newer than this program")]
    NewerSchema(u32),
    #[error(transparent)]
    Sqlite(#[from] rusqlite::Error),
    #[error(transparent)]
    Thread(#[from] JoinError),
}

impl Database {
    /// Opens or creates the file, and brings its schema up to date.
    pub(crate) async fn open(path: PathBuf) -> Result<Self, OpenError> {
        spawn_blocking(move || Self::open_blocking(&path)).await?
    }

    fn open_blocking(path: &Path) -> Result<Self, OpenError> {
        // Processes that start together take turns: the switch to WAL does not wait for a busy file.
        let _turn = lock(path.with_added_extension("lock"))?;
        let mut writer = connect(path)?;
        writer.pragma_update(None, "journal_mode", "WAL")?;
        migrate(&mut writer)?;
        let readers = (0..READERS).map(|_| connect(path)).collect::<Result<_, _>>()?;
        Ok(Self { readers: Pool::new(readers), writer: Pool::new(vec![writer]) })
    }

    /// Runs queries on one snapshot. They wait for no writer.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        queries: impl FnOnce(&Connection) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        self.readers.run(|reader| queries(&*reader.transaction()?)).await
    }

    /// Runs queries as the only writer. Their changes are kept only if they succeed.
    pub(crate) async fn write<T: Send + 'static>(
        &self,
        queries: impl FnOnce(&Connection) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let transact = |writer: &mut Connection| {
            let transaction = writer.transaction_with_behavior(TransactionBehavior::Immediate)?;
            let output = queries(&transaction)?;
            transaction.commit()?;
            Ok(output)
        };
        self.writer.run(transact).await
    }
}

/// Waits for the lock on a file, and holds it until the file is dropped.
fn lock(path: PathBuf) -> Result<File, OpenError> {
    let locked = File::create(&path).and_then(|file| file.lock().map(|()| file));
    locked.map_err(|source| OpenError::Lock { path, source })
}

fn connect(path: &Path) -> rusqlite::Result<Connection> {
    let connection = Connection::open(path)?;
    connection.busy_timeout(BUSY_TIMEOUT)?;
    connection.pragma_update(None, "foreign_keys", true)?;
    Ok(connection)
}

fn migrate(connection: &mut Connection) -> Result<(), OpenError> {
    let transaction = connection.transaction_with_behavior(TransactionBehavior::Immediate)?;
    let stored: u32 = transaction.pragma_query_value(None, "user_version", |row| row.get(0))?;
    let missing = MIGRATIONS.get(stored as usize..).ok_or(OpenError::NewerSchema(stored))?;
    for (version, migration) in (stored + 1..).zip(missing) {
        transaction.execute_batch(migration)?;
        transaction.pragma_update(None, "user_version", version)?;
    }
    Ok(transaction.commit()?)
}
