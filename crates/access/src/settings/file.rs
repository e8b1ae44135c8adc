//! The store of settings of a program without a cluster: one JSON file in its data directory.
//!
//! Several copies of the program may share the file. A writer takes a lock file, reads the current
//! records, and replaces the file atomically. The other copies notice the change by polling the
//! modification time and the length of the file.

use std::{
    collections::BTreeMap,
    fs,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
    sync::{
        Arc, Mutex, MutexGuard,
        mpsc::{self, RecvTimeoutError},
    },
    thread,
    time::{Duration, SystemTime},
};

use arsenal_core::{error::OperationError, lean::spawn_blocking, locks::IgnorePoison as _};
use futures_util::future::BoxFuture;
use tokio::{
    sync::Notify,
    time::{Instant, sleep},
};

use super::{Change, Settings, StoreFuture};
use crate::files::{self, private_options};

/// The name of the file in the data directory.
const FILE_NAME: &str = "settings.json";

/// Interval at which the file is checked for the changes of other copies of the program.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Pause between two attempts to take the lock while another copy of the program writes.
const LOCK_RETRY_DELAY: Duration = Duration::from_millis(10);

/// The content of the file: the JSON text of each record, by kind and then by name.
pub(super) type Records = BTreeMap<String, BTreeMap<String, String>>;

/// A store of settings in a file.
#[derive(Debug)]
pub struct FileSettings {
    file: Arc<SettingsFile>,
    /// The thread that polls the file ends when this sender is dropped. `None` until somebody waits for a change.
    poller: Mutex<Option<mpsc::Sender<()>>>,
}

/// The file of the settings, with a copy of its records in memory.
#[derive(Debug)]
struct SettingsFile {
    path: PathBuf,
    /// The records that reads use. This lock is never held during I/O, so reads do not wait for the disk.
    cache: Mutex<Cache>,
    /// Wakes the tasks that wait for the next revision of the cache.
    published: Notify,
    /// The stamp of the file when it was last polled; `None` if there was no file. This lock is held
    /// during all I/O, so that a poll cannot put older records into the cache than a write has.
    polled_stamp: Mutex<Option<FileStamp>>,
}

/// The records in memory.
#[derive(Debug, Default)]
struct Cache {
    /// The number of times that the records were replaced.
    revision: u64,
    records: Records,
}

/// The metadata by which a change of the file is noticed without reading it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct FileStamp {
    modified: SystemTime,
    bytes: u64,
}

/// The outcome of one attempt to change the file.
enum WriteOutcome {
    /// The change is on the disk.
    Written,
    /// The precondition of the change does not hold.
    Rejected,
    /// Another copy of the program holds the lock. The attempt can be repeated.
    Locked,
}

impl FileSettings {
    /// Opens the store in a data directory, and reads its file if that exists.
    pub fn open(data_dir: &Path) -> io::Result<Self> {
        let file = SettingsFile {
            path: data_dir.join(FILE_NAME),
            cache: Mutex::default(),
            published: Notify::new(),
            polled_stamp: Mutex::default(),
        };
        if let Err(error) = file.poll() {
            return Err(io::Error::other(format!("cannot read {}: {error}", file.path.display())));
        }
        Ok(Self { file: Arc::new(file), poller: Mutex::default() })
    }

    /// Starts the thread that polls the file, unless it runs. A timer and a blocking task would take four wake-ups for
    /// each poll instead of one.
    fn start_poller(&self) -> io::Result<()> {
        let mut poller = self.poller.lock().ignore_poison();
        if poller.is_some() {
            return Ok(());
        }
        let (sender, receiver) = mpsc::channel();
        let file = Arc::clone(&self.file);
        thread::Builder::new().name(String::from("settings")).spawn(move || {
            while receiver.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                // If the file cannot be read, the cache stays in use. The next change reports the error.
                drop(file.poll());
            }
        })?;
        *poller = Some(sender);
        Ok(())
    }

    /// Runs I/O on the file, on a blocking thread.
    async fn with_file<T: Send + 'static>(
        &self,
        work: impl FnOnce(&SettingsFile) -> io::Result<T> + Send + 'static,
    ) -> Result<T, OperationError> {
        let file = Arc::clone(&self.file);
        let task = spawn_blocking(move || {
            work(&file).map_err(|error| format!("{}: {error}", file.path.display()))
        });
        let outcome = task.await.unwrap_or_else(|join_error| Err(join_error.to_string()));
        outcome.map_err(|reason| OperationError::internal().because(reason))
    }
}

impl SettingsFile {
    /// Reads the file into the cache, if the file has changed since the last poll.
    fn poll(&self) -> io::Result<()> {
        let mut polled_stamp = self.polled_stamp.lock().ignore_poison();
        let current_stamp = FileStamp::of(&self.path);
        if current_stamp != *polled_stamp {
            self.publish(self.read()?);
            *polled_stamp = current_stamp;
        }
        Ok(())
    }

    /// Tries to make a change. Reads see the change only once it is on the disk.
    fn write(&self, change: Change) -> io::Result<WriteOutcome> {
        let _no_other_io = self.polled_stamp.lock().ignore_poison();
        let lock_path = self.path.with_extension("lock");
        let lock = private_options().create(true).open(&lock_path)?;
        if !files::lock_unless_taken(&lock, &lock_path) {
            return Ok(WriteOutcome::Locked);
        }
        // The cache may lack a change of another copy, which this write must not undo.
        let mut records = self.read()?;
        if !change.apply_to(&mut records) {
            self.publish(records);
            return Ok(WriteOutcome::Rejected);
        }
        files::replace(&self.path, &serde_json::to_string_pretty(&records)?)?;
        self.publish(records);
        Ok(WriteOutcome::Written)
    }

    /// Reads the records from the disk. A missing file has no records.
    fn read(&self) -> io::Result<Records> {
        match fs::read(&self.path) {
            Ok(bytes) => files::parse_json(&bytes),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Records::new()),
            Err(error) => Err(error),
        }
    }

    /// Makes records visible to reads, under a new revision.
    fn publish(&self, records: Records) {
        let mut cache = self.cache();
        cache.revision += 1;
        cache.records = records;
        drop(cache);
        self.published.notify_waiters();
    }

    fn cache(&self) -> MutexGuard<'_, Cache> {
        self.cache.lock().ignore_poison()
    }
}

impl FileStamp {
    /// Returns the stamp of a file; `None` if its metadata cannot be read.
    fn of(path: &Path) -> Option<Self> {
        let metadata = fs::metadata(path).ok()?;
        Some(Self { modified: metadata.modified().ok()?, bytes: metadata.len() })
    }
}

impl Settings for FileSettings {
    fn all(&self, kind: &str) -> Vec<(String, Box<str>)> {
        let cache = self.file.cache();
        let Some(records) = cache.records.get(kind) else { return Vec::new() };
        records.iter().map(|(name, json)| (name.clone(), json.as_str().into())).collect()
    }

    fn get(&self, kind: &str, name: &str) -> Option<Box<str>> {
        let cache = self.file.cache();
        let json = cache.records.get(kind)?.get(name)?;
        Some(json.as_str().into())
    }

    fn change(&self, change: Change, time_limit: Duration) -> StoreFuture<'_, bool> {
        let deadline = Instant::now() + time_limit;
        Box::pin(async move {
            while Instant::now() <= deadline {
                let attempt = change.clone();
                match self.with_file(|file| file.write(attempt)).await? {
                    WriteOutcome::Written => return Ok(true),
                    WriteOutcome::Rejected => return Ok(false),
                    WriteOutcome::Locked => sleep(LOCK_RETRY_DELAY).await,
                }
            }
            Err(OperationError::internal()
                .because("another program holds the lock of the settings"))
        })
    }

    fn catch_up(&self, _time_limit: Duration) -> StoreFuture<'_, ()> {
        Box::pin(self.with_file(SettingsFile::poll))
    }

    fn changed_since(&self, revision: u64) -> (u64, Option<Vec<(String, String)>>) {
        let current_revision = self.file.cache().revision;
        // The file is read as a whole, so after any change it is unknown which records differ.
        let changed_records = (current_revision == revision).then(Vec::new);
        (current_revision, changed_records)
    }

    fn wait_for_change(&self, revision: u64) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            while let Err(error) = self.start_poller() {
                tracing::warn!(%error, "cannot start the thread that follows the settings");
                sleep(POLL_INTERVAL).await;
            }
            // Created before the comparison, so that no revision passes unnoticed in between.
            let published = self.file.published.notified();
            if self.file.cache().revision == revision {
                published.await;
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIME_LIMIT: Duration = Duration::from_secs(60);

    fn set(name: &str, value: &str) -> Change {
        Change::set("silence", name, Some(value.into()))
    }

    #[tokio::test]
    async fn a_change_is_there_after_a_restart() {
        let data_dir = tempfile::tempdir().unwrap();
        let restart = || FileSettings::open(data_dir.path()).unwrap();
        assert!(restart().change(set("a", "1").only_if(None), TIME_LIMIT).await.unwrap());
        assert!(restart().change(set("b", "2"), TIME_LIMIT).await.unwrap());
        assert!(!restart().change(set("a", "3").only_if(None), TIME_LIMIT).await.unwrap());
        assert!(restart().change(Change::set("silence", "b", None), TIME_LIMIT).await.unwrap());
        assert_eq!(restart().all("silence"), [("a".into(), "1".into())]);
    }

    #[tokio::test]
    async fn two_copies_of_a_program_keep_and_see_the_changes_of_each_other() {
        let data_dir = tempfile::tempdir().unwrap();
        let first_copy = FileSettings::open(data_dir.path()).unwrap();
        let second_copy = FileSettings::open(data_dir.path()).unwrap();
        first_copy.change(set("a", "1"), TIME_LIMIT).await.unwrap();
        let (revision, _) = first_copy.changed_since(0);
        second_copy.change(set("b", "2"), TIME_LIMIT).await.unwrap();
        first_copy.wait_for_change(revision).await;
        assert_eq!(first_copy.all("silence"), [("a".into(), "1".into()), ("b".into(), "2".into())]);
    }

    #[test]
    fn a_file_is_read_however_an_editor_has_saved_it() {
        let data_dir = tempfile::tempdir().unwrap();
        let text = "\u{feff}{\"silence\": {\"a\": \"1\"}}\r\n";
        let utf16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for saved in [text.as_bytes().to_vec(), utf16] {
            fs::write(data_dir.path().join(FILE_NAME), saved).unwrap();
            let settings = FileSettings::open(data_dir.path()).unwrap();
            assert_eq!(settings.all("silence"), [("a".into(), "1".into())]);
        }
    }

    #[tokio::test]
    async fn a_change_that_cannot_be_kept_is_refused() {
        let parent = tempfile::tempdir().unwrap();
        let missing_dir = parent.path().join("gone");
        let settings = FileSettings::open(&missing_dir).unwrap();
        settings.change(set("a", "1"), TIME_LIMIT).await.unwrap_err();
        assert_eq!(settings.all("silence"), []);
    }
}
