//! Where a voter keeps its log: a file, a simulated disk, or nothing but memory.
//!
//! Each takes changes in order and says when they are durable. Everything that waits is written at once.

mod file;
mod local;
mod simulated;

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    path::PathBuf,
    sync::{Arc, Mutex},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::FutureExt as _;
use openraft::storage::IOFlushed;
use tokio::{
    sync::{mpsc, oneshot},
    task::JoinSet,
};

pub use self::{
    local::LocalStore,
    simulated::{DiskImage, SimulatedDisk},
};
use super::raft::Types;

/// The place where a node keeps what its voters agreed on.
#[derive(Clone, Debug, Default)]
pub enum Storage {
    /// Nowhere: if all voters end, everything is forgotten.
    #[default]
    Memory,
    /// A folder of the node.
    Folder(PathBuf),
    /// A disk of a simulated node, which outlives its restarts.
    Simulated(SimulatedDisk),
}

/// The era of the first store. Zero is for nodes that know nothing yet.
pub(super) const FIRST_ERA: u16 = 1;

/// A change on disk.
#[derive(Clone, Debug)]
pub(super) enum Change {
    /// Writes an entry of the log.
    Entry(u64, Vec<u8>),
    /// Removes the entries after this index; all if `None`.
    Truncate(Option<u64>),
    /// Removes the entries up to this index.
    Purge(u64),
    /// Writes any other value.
    Meta(&'static str, Vec<u8>),
}

/// The receiver of the news that changes are durable.
pub(super) enum Done {
    Log(IOFlushed<Types>),
    Caller(oneshot::Sender<io::Result<()>>),
}

type Job = (Vec<Change>, Done);

/// The content of a disk when the voter starts.
#[derive(Clone, Debug, Default)]
pub(super) struct Content {
    pub(super) log: BTreeMap<u64, Vec<u8>>,
    pub(super) meta: BTreeMap<String, Vec<u8>>,
}

/// An open store.
pub(super) struct Opened {
    pub(super) disk: Disk,
    pub(super) content: Content,
    /// The random number of the store, drawn when it was created.
    pub(super) store: u64,
    /// Writes a disk that is none. A file has a thread.
    pub(super) writing: JoinSet<()>,
}

/// Takes changes for the disk. Its writer ends with the last clone.
#[derive(Clone, Debug)]
pub(super) struct Disk {
    jobs: mpsc::Sender<Job>,
    /// A change that waits for the next write.
    postponed: Arc<Mutex<Option<Change>>>,
}

/// Maximum number of changes that wait for the disk. Decisions wait for room.
const JOBS_MAX: usize = 1_024;

impl Storage {
    /// Does work on the storage, for files on another thread: a slow disk must not delay heartbeats.
    pub(super) async fn apart<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> io::Result<T> + Send + 'static,
    ) -> io::Result<T> {
        match self {
            Self::Folder(_) => {
                let storage = self.clone();
                tokio::task::spawn_blocking(move || work(&storage)).await?
            }
            Self::Memory | Self::Simulated(_) => work(self),
        }
    }

    /// Returns the eras that have a store.
    pub(super) fn eras(&self) -> io::Result<BTreeSet<u16>> {
        match self {
            Self::Memory => Ok(BTreeSet::new()),
            Self::Folder(folder) => file::eras(folder),
            Self::Simulated(disk) => Ok(disk.eras().split_off(&FIRST_ERA)),
        }
    }

    /// Puts the store of an era aside. The next one of this era is another voter.
    pub(super) fn retire(&self, era: u16) -> io::Result<()> {
        match self {
            Self::Memory => {}
            Self::Folder(folder) => file::retire(folder, era)?,
            Self::Simulated(disk) => disk.retire(era),
        }
        Ok(())
    }

    /// Opens the newest store that was used, and returns its era. Without any, the first one is created.
    ///
    /// # Errors
    ///
    /// A file cannot be used. The error names it.
    pub(super) fn open_newest(&self) -> io::Result<(u16, Opened)> {
        let mut eras = self.eras()?;
        // A node that was killed while it joined a new era has still the content of the one before.
        while let Some(era) = eras.pop_last() {
            let opened = self.open(era)?;
            if eras.is_empty() || !opened.content.is_blank() {
                return Ok((era, opened));
            }
        }
        Ok((FIRST_ERA, self.open(FIRST_ERA)?))
    }

    /// Opens the store of an era. It is created if it does not exist.
    ///
    /// # Errors
    ///
    /// The file cannot be used. The error names it.
    pub(super) fn open(&self, era: u16) -> io::Result<Opened> {
        match self {
            Self::Memory => {
                let (disk, jobs) = Disk::new();
                let mut writing = JoinSet::new();
                writing.spawn(simulated::forget(jobs).boxed());
                Ok(Opened { disk, content: Content::default(), store: new_store()?, writing })
            }
            Self::Folder(folder) => file::open(folder, era),
            Self::Simulated(simulated) => simulated.open(era),
        }
    }
}

impl Opened {
    /// Writes the first content of a store.
    ///
    /// # Errors
    ///
    /// The store was used before, or cannot be written.
    pub(super) async fn begin(&mut self, content: Vec<Change>) -> io::Result<()> {
        if !self.content.is_blank() {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, "the store was used before"));
        }
        self.disk.sync(content.clone()).await?;
        for change in content {
            self.content.apply(change);
        }
        Ok(())
    }
}

/// Draws the number of a new store.
fn new_store() -> io::Result<u64> {
    getrandom::u64().map_err(|error| io::Error::other(error.to_string()))
}

impl Disk {
    fn new() -> (Self, mpsc::Receiver<Job>) {
        let (jobs, receiver) = mpsc::channel(JOBS_MAX);
        (Self { jobs, postponed: Arc::default() }, receiver)
    }

    /// Passes changes to the disk. If the writer has ended, `done` is never told that they are
    /// durable.
    pub(super) async fn write(&self, mut changes: Vec<Change>, done: Done) {
        let Ok(room) = self.jobs.reserve().await else { return done.tell(Err(closed())) };
        // Locked until the job is queued, so that the writer gets postponed changes in their order.
        let mut postponed = self.postponed.lock().ignore_poison();
        changes.splice(..0, postponed.take());
        room.send((changes, done));
    }

    /// Keeps a change for the next write, in place of one that was kept before. By itself, it would cost one more sync and
    /// one more wake-up of the writer for each decision.
    pub(super) fn postpone(&self, change: Change) {
        *self.postponed.lock().ignore_poison() = Some(change);
    }

    /// Passes changes to the disk, and waits until they are durable.
    pub(super) async fn sync(&self, changes: Vec<Change>) -> io::Result<()> {
        let (tell, told) = oneshot::channel();
        self.write(changes, Done::Caller(tell)).await;
        told.await.unwrap_or_else(|_| Err(closed()))
    }
}

fn closed() -> io::Error {
    io::Error::other("the store of the directory is closed")
}

/// Returns the changes of a job and of all jobs that wait behind it, and those who are to be told.
fn gather(first: Job, jobs: &mut mpsc::Receiver<Job>) -> (Vec<Vec<Change>>, Vec<Done>) {
    let waiting = std::iter::from_fn(|| jobs.try_recv().ok());
    std::iter::once(first).chain(waiting).unzip()
}

impl Done {
    pub(super) fn tell(self, result: io::Result<()>) {
        match self {
            Self::Log(flushed) => flushed.io_completed(result),
            Self::Caller(tell) => {
                // The caller may have stopped waiting.
                let _gone = tell.send(result);
            }
        }
    }
}

impl std::fmt::Debug for Done {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Done")
    }
}

impl Content {
    /// True if the store was never used.
    pub(super) fn is_blank(&self) -> bool {
        self.log.is_empty() && self.meta.is_empty()
    }

    fn apply(&mut self, change: Change) {
        match change {
            Change::Entry(index, entry) => {
                self.log.insert(index, entry);
            }
            Change::Truncate(last) => {
                self.log.split_off(&last.map_or(0, |last| last + 1));
            }
            Change::Purge(upto) => self.log = self.log.split_off(&(upto + 1)),
            Change::Meta(key, value) => {
                self.meta.insert(key.to_owned(), value);
            }
        }
    }
}
