//! The folder of the audit, which the writer and the readers share. It has a hash chain of lines for each kind of
//! entries: changes, refusals and sign-ins. The chains are separate, so that a flood of refusals removes no change.

use std::{
    fs::File,
    io,
    path::{Path, PathBuf},
    sync::Mutex,
};

use arsenal_core::{locks::IgnorePoison as _, telemetry::audit::ByLog};

use super::{
    Log,
    chain::{Chain, Durability},
};
use crate::files::{create_folder, lock_unless_taken, private_options};

/// Maximum number of copies of a program that share a data directory. Each copy has its own folder.
const COPIES_MAX: usize = 64;

/// The size of the chain of changes, divided by the size of each of the other two chains.
const MINOR_CHAIN_DIVISOR: u64 = 16;

/// The settings of the audit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AuditSettings {
    /// True if a change may run only after its entry is on the disk.
    pub is_strict: bool,
    /// Maximum size of the changes. Refusals and sign-ins each get a sixteenth of that size in addition.
    pub bytes_max: u64,
}

/// The files of the audit. They are opened on first use, so that a server starts even if its disk fails.
#[derive(Debug)]
pub(super) struct AuditStorage {
    data_dir: PathBuf,
    settings: AuditSettings,
    /// The open files; `None` before the first use, and after [`Self::close`].
    folder: Mutex<Option<AuditFolder>>,
}

/// A folder that this process has locked, with the chains that it has opened there.
#[derive(Debug)]
struct AuditFolder {
    path: PathBuf,
    /// The locked file. Closing it releases the folder.
    _lock: File,
    chains: ByLog<Option<Chain>>,
}

impl AuditStorage {
    /// Creates the storage for a data directory, without touching the disk.
    pub(super) fn new(data_dir: &Path, settings: AuditSettings) -> Self {
        Self { data_dir: data_dir.to_owned(), settings, folder: Mutex::default() }
    }

    /// Runs a function with exclusive access to a chain, and opens the chain first if necessary. Blocks.
    pub(super) fn with_chain<T>(
        &self,
        log: Log,
        work: impl FnOnce(&mut Chain) -> io::Result<T>,
    ) -> io::Result<T> {
        let mut slot = self.folder.lock().ignore_poison();
        let folder = match &mut *slot {
            Some(folder) => folder,
            None => slot.insert(AuditFolder::lock_first_free(&self.data_dir)?),
        };
        let outcome = folder.chain(log, self.settings).and_then(work);
        if outcome.is_err() {
            // Somebody may have removed the folder. Then the next attempt finds it again, and a
            // verification shows which entries are missing.
            drop(create_folder(&folder.path));
        }
        outcome
    }

    /// Closes the files and releases the folder, so that another node of this process can lock it.
    pub(super) fn close(&self) {
        *self.folder.lock().ignore_poison() = None;
    }
}

impl AuditFolder {
    /// Locks the first of the folders `audit`, `audit-2`, … that no other process has locked.
    fn lock_first_free(data_dir: &Path) -> io::Result<Self> {
        for number in 1..=COPIES_MAX {
            let name = if number == 1 { String::from("audit") } else { format!("audit-{number}") };
            let path = data_dir.join(name);
            create_folder(&path)?;
            let lock_path = path.join("lock");
            let lock = private_options().create(true).open(&lock_path)?;
            if lock_unless_taken(&lock, &lock_path) {
                return Ok(Self { path, _lock: lock, chains: ByLog::default() });
            }
        }
        Err(io::Error::other(format!("{COPIES_MAX} other processes use the data directory")))
    }

    /// Returns the chain for a kind of entries, and opens that chain on its first use.
    fn chain(&mut self, log: Log, settings: AuditSettings) -> io::Result<&mut Chain> {
        match self.chains.of(log) {
            Some(chain) => Ok(chain),
            unopened @ None => {
                let chain = Chain::open(
                    &self.path,
                    log,
                    settings.bytes_of(log),
                    settings.durability_of(log),
                )?;
                Ok(unopened.insert(chain))
            }
        }
    }
}

impl AuditSettings {
    /// Returns the maximum size of the chain for a kind of entries.
    const fn bytes_of(self, log: Log) -> u64 {
        match log {
            Log::Changes => self.bytes_max,
            Log::Refusals | Log::SignIns => self.bytes_max / MINOR_CHAIN_DIVISOR,
        }
    }

    /// Returns the durability for a kind of entries. Even a strict audit syncs only the changes.
    fn durability_of(self, log: Log) -> Durability {
        if self.is_strict && log == Log::Changes {
            Durability::Synced
        } else {
            Durability::Buffered
        }
    }
}
