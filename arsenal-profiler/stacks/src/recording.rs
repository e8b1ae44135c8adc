//! Passes samples from their one source to all who record at the moment.

use std::{
    collections::BTreeMap,
    fmt,
    mem::take,
    sync::{
        Mutex, MutexGuard,
        atomic::{AtomicBool, AtomicU64, Ordering::Relaxed},
    },
};

use arsenal_core::locks::IgnorePoison as _;

use crate::Stack;

/// Maximum number of samples that wait for one reader. Further ones are lost.
const WAITING_MAX: usize = 16_384;

/// A stack, and what it stands for.
#[derive(Clone, Debug)]
pub struct Sample {
    /// The stack.
    pub stack: Stack,
    /// Nanoseconds of CPU time, or bytes.
    pub weight: u64,
}

/// The samples of some time.
#[derive(Debug, Default)]
pub struct Samples {
    /// The samples, the oldest first.
    pub all: Vec<Sample>,
    /// Number of samples for which there was no room.
    pub lost: u64,
    /// The CPU time of the process, in nanoseconds; zero for allocations.
    pub cpu_nanos: u64,
}

/// Samples are taken until this is dropped.
pub struct Recording {
    source: &'static Source,
    id: u64,
}

/// The readers of one kind of samples.
pub(crate) struct Source {
    /// By id: the rate that a reader wants, and its samples.
    readers: Mutex<BTreeMap<u64, (u32, Samples)>>,
    has_readers: AtomicBool,
    next_id: AtomicU64,
    /// Samples that are lost for all readers, until they are told.
    lost: AtomicU64,
}

impl Recording {
    /// Returns the samples since the last call.
    pub fn take(&self) -> Samples {
        let (mut readers, lost) = (self.source.readers(), self.source.lost.swap(0, Relaxed));
        readers.values_mut().for_each(|(_, samples)| samples.lost += lost);
        readers.get_mut(&self.id).map(|(_, samples)| take(samples)).unwrap_or_default()
    }
}

impl Drop for Recording {
    fn drop(&mut self) {
        let mut readers = self.source.readers();
        readers.remove(&self.id);
        self.source.has_readers.store(!readers.is_empty(), Relaxed);
    }
}

impl Source {
    pub(crate) const fn new() -> Self {
        Self {
            readers: Mutex::new(BTreeMap::new()),
            has_readers: AtomicBool::new(false),
            next_id: AtomicU64::new(0),
            lost: AtomicU64::new(0),
        }
    }

    pub(crate) fn record(&'static self, rate: u32) -> Recording {
        let (mut readers, id) = (self.readers(), self.next_id.fetch_add(1, Relaxed));
        if readers.is_empty() {
            self.lost.store(0, Relaxed);
        }
        readers.insert(id, (rate, Samples::default()));
        self.has_readers.store(true, Relaxed);
        Recording { source: self, id }
    }

    #[inline]
    pub(crate) fn has_readers(&self) -> bool {
        self.has_readers.load(Relaxed)
    }

    /// Passes a sample on unless that would mean to wait: the lock may be held by the thread that allocates.
    pub(crate) fn offer(&self, sample: &Sample) {
        match self.readers.try_lock() {
            Ok(mut readers) => readers.values_mut().for_each(|(_, samples)| samples.add(sample)),
            Err(_) => self.lose(),
        }
    }

    /// Counts a sample for which there was no room. May be called in a signal handler.
    pub(crate) fn lose(&self) {
        self.lost.fetch_add(1, Relaxed);
    }

    pub(crate) fn readers(&self) -> MutexGuard<'_, BTreeMap<u64, (u32, Samples)>> {
        self.readers.lock().ignore_poison()
    }
}

impl Samples {
    pub(crate) fn add(&mut self, sample: &Sample) {
        if self.all.len() < WAITING_MAX {
            self.all.push(sample.clone());
        } else {
            self.lost += 1;
        }
    }
}

impl fmt::Debug for Recording {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Recording").field(&self.id).finish()
    }
}
