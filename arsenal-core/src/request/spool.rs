//! Writes an upload to a temporary file while it arrives. The file is removed when its last owner is dropped, however the
//! request ends.

use std::{
    env,
    fs::{self, File, OpenOptions},
    io::{self, Write as _},
    mem,
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    time::Duration,
};

use bytes::Bytes;
use tokio::{
    runtime::Handle,
    task::{JoinHandle, spawn_blocking},
};

use crate::{
    clock::wall_clock, context::Services, locks::IgnorePoison as _, request_id::RequestId,
};

/// The bytes that are collected before they are written. An upload holds at most twice as many in memory: one batch is
/// written while the next arrives.
const BATCH_BYTES: usize = 512 << 10;

/// The beginning of the names of temporary files.
const FILE_PREFIX: &str = "arsenal-upload-";

/// The age at which a temporary file counts as left by a process that was killed. Several processes may share the folder,
/// so a younger file may be in use.
const LEFTOVER_AGE: Duration = Duration::from_secs(3_600);

/// The service that names the folder for temporary files. Without it, they go to that of the system, which is often memory.
#[derive(Clone, Debug)]
pub struct UploadFolder {
    path: PathBuf,
    /// The temporary files that were there at the start, until they are old enough to be removed.
    leftovers: Arc<Mutex<Vec<PathBuf>>>,
}

impl UploadFolder {
    /// Names the folder, which the first upload creates. The files that a killed process has left in it are removed now, or by
    /// a later upload if they are too young.
    pub fn open(path: PathBuf) -> Self {
        let entries = fs::read_dir(&path).into_iter().flatten().flatten();
        let ours =
            entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(FILE_PREFIX));
        let leftovers = Arc::new(Mutex::new(ours.map(|entry| entry.path()).collect()));
        let folder = Self { path, leftovers };
        folder.remove_old_leftovers();
        folder
    }

    fn remove_old_leftovers(&self) {
        self.leftovers.lock().ignore_poison().retain(|file| {
            let modified = fs::metadata(file).and_then(|metadata| metadata.modified());
            let Ok(modified) = modified else { return false };
            let is_old = wall_clock().duration_since(modified).is_ok_and(|age| age >= LEFTOVER_AGE);
            if is_old {
                drop(Removal(file.clone()));
            }
            !is_old
        });
    }
}

/// A temporary file that is being written.
pub(crate) struct Spool {
    /// The chunks that have arrived since the last write began.
    batch: Vec<Bytes>,
    batch_bytes: usize,
    /// The bytes of all chunks so far.
    length: u64,
    /// The blocking task that has the file now. It returns the file when it has created it, or has written a batch.
    writing: JoinHandle<io::Result<(File, SpooledFile)>>,
}

impl Spool {
    /// Begins to create a file.
    pub(crate) fn new(services: &Services) -> Self {
        let folder = services.get::<UploadFolder>().cloned();
        let writing = spawn_blocking(move || {
            let folder = folder.inspect(UploadFolder::remove_old_leftovers);
            let folder = folder.map_or_else(env::temp_dir, |folder| folder.path);
            fs::create_dir_all(&folder)?;
            SpooledFile::create_in(&folder)
        });
        Self { batch: Vec::new(), batch_bytes: 0, length: 0, writing }
    }

    /// Appends a chunk. Waits while the disk is behind, which slows the client down.
    pub(crate) async fn write(&mut self, chunk: Bytes) -> io::Result<()> {
        self.length += chunk.len() as u64;
        // A small chunk may keep a whole buffer of the connection alive, so it counts as a page at least.
        self.batch_bytes += chunk.len().max(4 << 10);
        self.batch.push(chunk);
        if self.batch_bytes >= BATCH_BYTES { self.write_batch().await } else { Ok(()) }
    }

    /// Writes the rest, and returns the file with its length.
    pub(crate) async fn finish(mut self) -> io::Result<(SpooledFile, u64)> {
        self.write_batch().await?;
        let (_closed, spooled) = self.writing.await??;
        Ok((spooled, self.length))
    }

    async fn write_batch(&mut self) -> io::Result<()> {
        let (mut file, spooled) = (&mut self.writing).await??;
        let batch = mem::take(&mut self.batch);
        self.batch_bytes = 0;
        self.writing = spawn_blocking(move || {
            batch.iter().try_for_each(|chunk| file.write_all(chunk))?;
            Ok((file, spooled))
        });
        Ok(())
    }
}

/// A temporary file, which is removed when this value is dropped.
#[derive(Debug)]
pub(crate) struct SpooledFile(PathBuf);

impl SpooledFile {
    /// Creates an empty file that only its owner can read.
    pub(super) fn create_in(folder: &Path) -> io::Result<(File, Self)> {
        let path = folder.join(format!("{FILE_PREFIX}{}", RequestId::new()));
        let mut options = OpenOptions::new();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let file = options.write(true).create_new(true).open(&path)?;
        Ok((file, Self(path)))
    }

    pub(super) fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for SpooledFile {
    fn drop(&mut self) {
        let removal = Removal(mem::take(&mut self.0));
        // To remove a large file takes long. A runtime that shuts down drops the task unstarted, which removes the file, too.
        if let Ok(runtime) = Handle::try_current() {
            runtime.spawn_blocking(move || drop(removal));
        }
    }
}

/// Removes a file when it is dropped.
struct Removal(PathBuf);

impl Drop for Removal {
    fn drop(&mut self) {
        // The file is gone already if the operation has moved it to its place.
        if let Err(error) = fs::remove_file(&self.0)
            && error.kind() != io::ErrorKind::NotFound
        {
            tracing::warn!(%error, file = %self.0.display(), "cannot remove a temporary file");
        }
    }
}
