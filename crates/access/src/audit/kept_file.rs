//! A file that stays open between writes, as long as its path leads to it.
//!
//! To open and close a file costs more than to write a line. But if it stayed open while somebody replaced or removed it, all
//! further lines would go to a file that nobody can read. So the path is looked up before each write.

use std::{
    fs::{self, File, Metadata, OpenOptions},
    io,
    path::{Path, PathBuf},
};

/// A path, and the file that it led to at the last look.
#[derive(Debug)]
pub(super) struct KeptFile {
    path: PathBuf,
    options: OpenOptions,
    /// The file, with its metadata at the time when it was opened.
    opened: Option<(File, Metadata)>,
}

impl KeptFile {
    /// Describes a file without opening it.
    pub(super) fn new(path: PathBuf, options: &OpenOptions) -> Self {
        Self { path, options: options.clone(), opened: None }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the file that the path leads to now, and its length. Opens the file if it is not the one that is open.
    pub(super) fn current(&mut self) -> io::Result<(&File, u64)> {
        let at_path = fs::metadata(&self.path).ok();
        let kept = self.opened.take().zip(at_path);
        let (opened, bytes) = match kept.filter(|((_, own), at_path)| is_same_file(own, at_path)) {
            Some((opened, at_path)) => (opened, at_path.len()),
            None => {
                let file = self.options.open(&self.path)?;
                let metadata = file.metadata()?;
                let bytes = metadata.len();
                ((file, metadata), bytes)
            }
        };
        let (file, _) = self.opened.insert(opened);
        Ok((file, bytes))
    }

    /// Closes the file, so that the next write opens it again.
    pub(super) fn close(&mut self) {
        self.opened = None;
    }
}

/// Writes bytes at the beginning of a file.
#[cfg(unix)]
pub(super) fn overwrite(file: &File, bytes: &[u8]) -> io::Result<()> {
    std::os::unix::fs::FileExt::write_all_at(file, bytes, 0)
}

/// Writes bytes at the beginning of a file, which was just opened.
#[cfg(not(unix))]
pub(super) fn overwrite(mut file: &File, bytes: &[u8]) -> io::Result<()> {
    io::Write::write_all(&mut file, bytes)
}

#[cfg(unix)]
fn is_same_file(first: &Metadata, second: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt as _;

    first.dev() == second.dev() && first.ino() == second.ino()
}

/// Without a way to tell, the file is opened for each write.
#[cfg(not(unix))]
fn is_same_file(_: &Metadata, _: &Metadata) -> bool {
    false
}
