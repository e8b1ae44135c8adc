//! Opens and reads the file of a download, on the threads that may block.

use std::{
    fs::{self, File},
    io::{self, ErrorKind, Read as _, Seek as _, SeekFrom},
    ops::Range,
    path::{Component, Path, PathBuf},
    time::SystemTime,
};

use bytes::Bytes;
use futures_util::{Stream, stream};

use crate::{error::OperationError, lean::spawn_blocking};

/// The bytes of one read. Each read passes between two threads, which a smaller chunk would pay for more often.
const CHUNK_BYTES: u64 = 256 << 10;

/// A regular file, with what it was like when it was opened.
pub(super) struct OpenFile {
    file: File,
    pub(super) length: u64,
    pub(super) modified: Option<SystemTime>,
}

impl OpenFile {
    /// Opens the file at a path.
    pub(super) async fn at(path: PathBuf) -> Result<Self, OperationError> {
        blocking(move || Self::open(&path)).await
    }

    /// Opens a file below a folder, by a path that a client has sent.
    pub(super) async fn below(folder: PathBuf, path: &str) -> Result<Self, OperationError> {
        let relative = relative_path(path).ok_or_else(no_such_file)?;
        blocking(move || {
            // Only the file system knows where symbolic links lead.
            let folder = fs::canonicalize(folder)?;
            let path = fs::canonicalize(folder.join(relative))?;
            if path.starts_with(&folder) {
                Self::open(&path)
            } else {
                Err(ErrorKind::NotFound.into())
            }
        })
        .await
    }

    fn open(path: &Path) -> io::Result<Self> {
        // This is asked first, because to open a named pipe would wait for its writer.
        if !fs::metadata(path)?.is_file() {
            return Err(ErrorKind::NotFound.into());
        }
        let file = File::open(path)?;
        let metadata = file.metadata()?;
        Ok(Self { file, length: metadata.len(), modified: metadata.modified().ok() })
    }

    /// Returns the bytes of a range. The stream fails if the file has become too short for the range.
    pub(super) fn read(self, range: Range<u64>) -> impl Stream<Item = io::Result<Bytes>> + Send {
        stream::try_unfold((self.file, range), |(file, range)| async move {
            if range.is_empty() {
                return Ok(None);
            }
            spawn_blocking(move || read_chunk(file, range).map(Some)).await?
        })
    }
}

/// Reads the first chunk of a range. Returns the chunk, and the file with the rest of the range.
fn read_chunk(mut file: File, range: Range<u64>) -> io::Result<(Bytes, (File, Range<u64>))> {
    let length = CHUNK_BYTES.min(range.end - range.start);
    let mut chunk = Vec::with_capacity(usize::try_from(length).unwrap_or_default());
    file.seek(SeekFrom::Start(range.start))?;
    (&file).take(length).read_to_end(&mut chunk)?;
    if (chunk.len() as u64) < length {
        return Err(io::Error::new(
            ErrorKind::UnexpectedEof,
            "the file became shorter while it was being sent",
        ));
    }
    Ok((chunk.into(), (file, range.start + length..range.end)))
}

/// Returns the path that a text names below a folder; `None` if it has a segment that is hidden, or is no plain name.
pub(crate) fn relative_path(text: &str) -> Option<PathBuf> {
    let mut path = PathBuf::new();
    for segment in text.split('/') {
        let mut components = Path::new(segment).components();
        let is_one_name =
            matches!(components.next(), Some(Component::Normal(_))) && components.next().is_none();
        if !is_one_name || segment.starts_with('.') || segment.contains(['\\', '\0']) {
            return None;
        }
        path.push(segment);
    }
    Some(path)
}

/// Runs `open` where it may block, and converts its error.
async fn blocking(
    open: impl FnOnce() -> io::Result<OpenFile> + Send + 'static,
) -> Result<OpenFile, OperationError> {
    const ABSENT: [ErrorKind; 3] =
        [ErrorKind::NotFound, ErrorKind::NotADirectory, ErrorKind::InvalidFilename];
    match spawn_blocking(open).await.unwrap_or_else(|panicked| Err(panicked.into())) {
        Ok(file) => Ok(file),
        Err(error) if ABSENT.contains(&error.kind()) => Err(no_such_file()),
        Err(error) => Err(OperationError::internal().because(error)),
    }
}

/// The error names no path, so that it tells nothing about the disk.
fn no_such_file() -> OperationError {
    OperationError::not_found("there is no such file")
}
