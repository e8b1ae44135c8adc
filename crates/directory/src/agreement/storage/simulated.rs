//! The disk of a simulated node.
//!
//! A sync takes time, and changes that it has not written when the node is killed are lost. The
//! disk can also be slow or full, fail a sync, and come back as an older copy.

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    ops::RangeInclusive,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _};
use futures_util::FutureExt as _;
use tokio::{sync::mpsc, task::JoinSet, time::sleep};

use super::{Change, Content, Disk, Job, Opened, gather, new_store};
use crate::agreement::digest::hash;

/// The time that a simulated disk usually needs to sync, in ms.
const SYNC_TAKES_MS: u64 = 2;

/// The disk of a simulated node. Clones are the same disk.
#[derive(Clone, Debug, Default)]
pub struct SimulatedDisk(Arc<Mutex<Drive>>);

/// The content of a simulated disk at one moment.
#[derive(Clone, Debug)]
pub struct DiskImage(BTreeMap<u16, Stored>);

/// The state that the clones of a [`SimulatedDisk`] share.
#[derive(Debug, Default)]
struct Drive {
    /// The stores, by era.
    stores: BTreeMap<u16, Stored>,
    /// The range of the durations of a sync, in ms; `None` for the usual duration.
    sync_takes_ms: Option<RangeInclusive<u64>>,
    is_full: bool,
    fails_next_sync: bool,
    /// Number of random choices so far.
    choices: u64,
    /// Number of times that a store was created, written or put aside.
    writes: u64,
}

/// One store on the disk.
#[derive(Clone, Debug)]
struct Stored {
    store: u64,
    content: Content,
}

/// The way in which one sync will go.
struct PlannedSync {
    /// The time until the changes reach the disk.
    before_write: Duration,
    /// The time from then until the sync returns. A node that is killed meanwhile has the changes, but
    /// has never confirmed them.
    after_write: Duration,
    /// True if the changes reach the disk. They may even if the sync fails.
    is_written: bool,
    result: Result<(), io::ErrorKind>,
}

impl SimulatedDisk {
    /// Removes everything from the disk, as if it was replaced while the node did not run.
    pub fn lose(&self) {
        self.drive().stores.clear();
    }

    /// Returns what is on the disk now, as the snapshot of a virtual machine would.
    pub fn image(&self) -> DiskImage {
        DiskImage(self.drive().stores.clone())
    }

    /// Replaces the content with an earlier image, while the node does not run.
    pub fn put_back(&self, image: DiskImage) {
        self.drive().stores = image.0;
    }

    /// Lets each sync take a random time in this range, in ms.
    pub fn set_sync_ms(&self, times: RangeInclusive<u64>) {
        self.drive().sync_takes_ms = Some(times);
    }

    /// Lets all writes fail for lack of room, or work again.
    pub fn set_full(&self, is_full: bool) {
        self.drive().is_full = is_full;
    }

    /// Lets the next sync fail. Its changes may be on the disk or not.
    pub fn fail_next_sync(&self) {
        self.drive().fails_next_sync = true;
    }

    /// Returns how often a store was created, written or put aside so far.
    #[doc(hidden)]
    pub fn writes(&self) -> u64 {
        self.drive().writes
    }

    /// Returns the eras of the stores that are not put aside.
    #[doc(hidden)]
    pub fn eras(&self) -> BTreeSet<u16> {
        self.drive().stores.keys().copied().collect_inserting()
    }

    /// Puts the store of an era aside.
    pub(super) fn retire(&self, era: u16) {
        let mut drive = self.drive();
        drive.stores.remove(&era);
        drive.writes += 1;
    }

    /// Opens the store of an era, which is created if necessary, and starts the task that writes to
    /// it.
    pub(super) fn open(&self, era: u16) -> io::Result<Opened> {
        // Opening a real file writes to it, so it fails on a full disk.
        if self.drive().is_full {
            return Err(io::ErrorKind::StorageFull.into());
        }
        let new = Stored { store: new_store()?, content: Content::default() };
        self.drive().writes += 1;
        let Stored { store, content } = self.drive().stores.entry(era).or_insert(new).clone();
        let (disk, jobs) = Disk::new();
        let mut writing = JoinSet::new();
        writing.spawn(self.clone().write(era, jobs).boxed());
        Ok(Opened { disk, content, store, writing })
    }

    /// Carries out the writes to one store in batches, until the store is closed or a sync fails.
    async fn write(self, era: u16, mut jobs: mpsc::Receiver<Job>) {
        while let Some(job) = jobs.recv().await {
            let (changes, done) = gather(job, &mut jobs);
            let PlannedSync { before_write, after_write, is_written, result } =
                self.drive().next_sync(era);
            sleep(before_write).await;
            if is_written {
                self.drive().apply(era, changes.into_iter().flatten());
            }
            if !after_write.is_zero() {
                sleep(after_write).await;
            }
            for done in done {
                done.tell(result.map_err(io::Error::from));
            }
            if result.is_err() {
                // Like a real store, this one takes no more writes until it is opened again.
                return;
            }
        }
    }

    fn drive(&self) -> MutexGuard<'_, Drive> {
        self.0.lock().ignore_poison()
    }
}

impl Drive {
    /// Decides how long the next sync takes, and whether it fails.
    fn next_sync(&mut self, era: u16) -> PlannedSync {
        let (before, after) = match self.sync_takes_ms.clone() {
            None => (SYNC_TAKES_MS, 0),
            Some(times) => {
                let whole = self.choose(era, times);
                let before = self.choose(era, whole / 2..=whole);
                (before, whole - before)
            }
        };
        let (is_written, result) = if self.is_full {
            (false, Err(io::ErrorKind::StorageFull))
        } else if std::mem::take(&mut self.fails_next_sync) {
            (self.choose(era, 0..=1) == 1, Err(io::ErrorKind::Other))
        } else {
            (true, Ok(()))
        };
        PlannedSync {
            before_write: Duration::from_millis(before),
            after_write: Duration::from_millis(after),
            is_written,
            result,
        }
    }

    /// Returns a pseudo-random number in a range. It follows from the random number of the store,
    /// and so from the seed of a test.
    fn choose(&mut self, era: u16, range: RangeInclusive<u64>) -> u64 {
        self.choices += 1;
        let store = self.stores.get(&era).map(|stored| stored.store);
        let count = range.end().saturating_sub(*range.start()).saturating_add(1);
        range.start() + (hash(&(store, self.choices)) >> 16) % count
    }

    /// Writes changes to the store of an era.
    fn apply(&mut self, era: u16, changes: impl Iterator<Item = Change>) {
        self.writes += 1;
        if let Some(stored) = self.stores.get_mut(&era) {
            changes.for_each(|change| stored.content.apply(change));
        }
    }
}

/// Confirms every write and keeps nothing. This is the disk of a node without a data directory.
pub(super) async fn forget(mut jobs: mpsc::Receiver<Job>) {
    while let Some((_, done)) = jobs.recv().await {
        done.tell(Ok(()));
    }
}
