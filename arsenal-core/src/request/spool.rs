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

use tokio::runtime::Handle;

use crate::{
    clock::wall_clock,
    context::Services,
    lean::{BlockingTask, spawn_blocking},
    locks::IgnorePoison as _,
    request_id::RequestId,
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
///
/// Chunks are copied into two buffers that take turns. Keeping the chunks would be slower: the connection would need fresh
/// memory for each, and the kernel takes whole pages in one large write sooner than in many odd ones.
pub(crate) struct Spool {
    /// The bytes that have arrived since the last write began.
    batch: Vec<u8>,
    /// The bytes of all chunks so far.
    length: u64,
    /// The blocking task that has the file now. It ends when it has created the file, or has written a batch.
    writing: BlockingTask<io::Result<Writer>>,
}

/// The parts of a [`Spool`] that pass from one blocking task to the next.
struct Writer {
    file: File,
    spooled: SpooledFile,
    /// The batch that is being written; empty between two tasks.
    batch: Vec<u8>,
}

impl Spool {
    /// Begins to create a file.
    pub(crate) fn new(services: &Services) -> Self {
        let folder = services.get::<UploadFolder>().cloned();
        let writing = spawn_blocking(move || {
            let folder = folder.inspect(UploadFolder::remove_old_leftovers);
            let folder = folder.map_or_else(env::temp_dir, |folder| folder.path);
            fs::create_dir_all(&folder)?;
            let (file, spooled) = SpooledFile::create_in(&folder)?;
            Ok(Writer { file, spooled, batch: Vec::with_capacity(BATCH_BYTES) })
        });
        Self { batch: Vec::with_capacity(BATCH_BYTES), length: 0, writing }
    }

    /// Appends a chunk. Waits while the disk is behind, which slows the client down.
    pub(crate) async fn write(&mut self, mut chunk: &[u8]) -> io::Result<()> {
        self.length += chunk.len() as u64;
        while let Some((filling, rest)) = chunk.split_at_checked(BATCH_BYTES - self.batch.len()) {
            self.batch.extend_from_slice(filling);
            self.write_batch().await?;
            chunk = rest;
        }
        self.batch.extend_from_slice(chunk);
        Ok(())
    }

    /// Writes the rest, and returns the file with its length.
    pub(crate) async fn finish(mut self) -> io::Result<(SpooledFile, u64)> {
        self.write_batch().await?;
        let writer = self.writing.await??;
        Ok((writer.spooled, self.length))
    }

    async fn write_batch(&mut self) -> io::Result<()> {
        let mut writer = (&mut self.writing).await??;
        mem::swap(&mut self.batch, &mut writer.batch);
        self.writing = spawn_blocking(move || {
            writer.file.write_all(&writer.batch)?;
            writer.batch.clear();
            Ok(writer)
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
        if Handle::try_current().is_ok() {
            spawn_blocking(move || drop(removal));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn chunks_of_any_size_reach_the_file_in_their_order() {
        let folder = tempfile::tempdir().unwrap();
        let services = Services::default().with(UploadFolder::open(folder.path().to_owned()));
        // The period is a prime, so no two batches are equal.
        let content: Vec<u8> = (0..251).cycle().take(3 * BATCH_BYTES + 7).collect();
        for chunk_bytes in [1_000, BATCH_BYTES - 1, BATCH_BYTES, BATCH_BYTES + 1, content.len()] {
            let mut spool = Spool::new(&services);
            for chunk in content.chunks(chunk_bytes) {
                spool.write(chunk).await.unwrap();
            }
            let (file, length) = spool.finish().await.unwrap();
            assert_eq!(length, content.len() as u64);
            assert!(fs::read(file.path()).unwrap() == content, "chunks of {chunk_bytes} bytes");
        }
    }
}
