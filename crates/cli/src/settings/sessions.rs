//! The files in which commands keep what signs a user in: for each server, a session of `login` and the credentials of a caller.

use std::{
    io,
    path::{Path, PathBuf},
};

use arsenal_access::files;
use arsenal_core::folders;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::error::Failure;

/// Returns the folder with all sessions. It is in the user's state folder and not beside the contexts, because people
/// copy their configuration folders to other places.
pub(crate) fn folder() -> Option<PathBuf> {
    Some(folders::state()?.join(".sessions"))
}

/// Returns the file with the session for a server. The name of the file encodes the whole address, so that no other
/// server receives the token.
pub(crate) fn file(folder: &Path, server: &str) -> PathBuf {
    folder.join(utf8_percent_encode(server, NON_ALPHANUMERIC).to_string())
}

/// Returns the [`file`] for a server, for a command that cannot do without it.
pub(crate) fn required_file(server: &str) -> Result<PathBuf, Failure> {
    let folder =
        folder().ok_or_else(|| Failure::failed("there is no home folder for the session"))?;
    Ok(file(&folder, server))
}

/// Writes a file that only the user can read.
pub(crate) fn store(file: &Path, text: &str) -> io::Result<()> {
    if let Some(folder) = file.parent() {
        files::create_folder(folder)?;
    }
    files::replace(file, text)
}
