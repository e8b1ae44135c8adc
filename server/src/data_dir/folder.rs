//! Opens the data folder, and locks it against a second process.

use std::{
    fs::{File, TryLockError},
    io,
    path::{Path, PathBuf},
};

use arsenal_access::files::UNFINISHED;
use arsenal_service::folders::create;

/// The data folder of a node. It stays locked until this value is dropped or the process ends for
/// any reason.
#[derive(Debug)]
pub(crate) struct DataDir {
    path: PathBuf,
    lock: File,
}

impl DataDir {
    /// Locks the folder. If it does not exist, it is created with access for the owner only.
    pub(crate) fn open(path: &Path) -> Result<Self, DataDirError> {
        let failed = |cause| DataDirError::Unusable { path: path.to_owned(), cause };
        create(path).map_err(failed)?;
        let lock = File::options()
            .create(true)
            .truncate(false)
            .write(true)
            .open(path.join("lock"))
            .map_err(failed)?;
        match lock.try_lock() {
            Ok(()) => {
                remove_unfinished(path);
                Ok(Self { path: path.to_owned(), lock })
            }
            Err(TryLockError::WouldBlock) => Err(DataDirError::InUse { path: path.to_owned() }),
            Err(TryLockError::Error(cause)) => Err(failed(cause)),
        }
    }

    /// Returns the path of the folder.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for DataDir {
    fn drop(&mut self) {
        // Closing the file is not enough: a child that another thread is starting has a copy of it
        // for a moment, and the lock would last as long as that copy.
        drop(self.lock.unlock());
    }
}

/// Removes files that a killed process did not finish writing. This is safe, because no other
/// process writes to this folder.
fn remove_unfinished(folder: &Path) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().as_encoded_bytes().starts_with(UNFINISHED.as_bytes()) {
            drop(std::fs::remove_file(entry.path()));
        }
    }
}

/// The reason why the folder of a node cannot be used. The node was not started.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub(crate) enum DataDirError {
    /// Another running process uses the folder.
    #[error(
        "the data directory {path} is in use by another running node; set another one with --data-dir"
    )]
    InUse {
        /// The folder.
        path: PathBuf,
    },
    /// The file system returned an error.
    #[error("cannot use {path}: {cause}")]
    Unusable {
        /// The folder or file.
        path: PathBuf,
        /// The error of the file system.
        cause: io::Error,
    },
    /// A file in the folder has unexpected content.
    #[error("{path} does not contain {expected}; remove the file to reset it")]
    Corrupt {
        /// The file.
        path: PathBuf,
        /// The expected content.
        expected: &'static str,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_has_one_user_at_a_time() {
        let parent = tempfile::tempdir().unwrap();
        let path = parent.path().join("x/a");
        let first = DataDir::open(&path).unwrap();
        assert!(matches!(DataDir::open(&path), Err(DataDirError::InUse { .. })));
        drop(first);
        assert_eq!(DataDir::open(&path).unwrap().path(), path);
    }

    #[test]
    fn a_copy_of_the_file_does_not_keep_the_folder_locked() {
        let folder = tempfile::tempdir().unwrap();
        let first = DataDir::open(folder.path()).unwrap();
        let _copy_of_a_child = first.lock.try_clone().unwrap();
        drop(first);
        assert_eq!(DataDir::open(folder.path()).unwrap().path(), folder.path());
    }

    #[test]
    fn what_a_killed_process_was_writing_is_removed() {
        let folder = tempfile::tempdir().unwrap();
        for name in [".unfinished-a1B2c3", "voters", ".hidden"] {
            std::fs::write(folder.path().join(name), "x").unwrap();
        }
        let _opened = DataDir::open(folder.path()).unwrap();
        let names =
            std::fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
        let mut names: Vec<_> = names.collect();
        names.sort();
        assert_eq!(names, [".hidden", "lock", "voters"]);
    }

    #[test]
    fn a_file_in_the_way_is_named() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let error = DataDir::open(file.path()).unwrap_err().to_string();
        assert!(error.contains(&file.path().display().to_string()), "{error}");
    }
}
