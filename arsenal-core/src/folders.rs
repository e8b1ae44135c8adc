//! Arsenal's folders in the home of the user, by the XDG Base Directory Specification, on macOS too.
//!
//! Each function returns `None` if the user has no home folder, and no variable names another place.

use std::{env, path::PathBuf};

/// The reason for a `None`, for messages.
pub const NO_HOME: &str = "could not locate home directory";

/// Returns the folder for files that a user edits.
pub fn config() -> Option<PathBuf> {
    folder("XDG_CONFIG_HOME", ".config")
}

/// Returns the folder for files that can be made again.
pub fn cache() -> Option<PathBuf> {
    folder("XDG_CACHE_HOME", ".cache")
}

/// Returns the folder for files that outlive a restart.
pub fn state() -> Option<PathBuf> {
    folder("XDG_STATE_HOME", ".local/state")
}

/// Returns the folder through which the programs of a user on one machine find each other. It is in the runtime
/// folder, which machines never share. Without one, it is the [`state`] folder.
pub fn runtime() -> Option<PathBuf> {
    named_by("XDG_RUNTIME_DIR").map(|base| base.join("arsenal")).or_else(state)
}

fn folder(variable: &str, in_home: &str) -> Option<PathBuf> {
    let base = named_by(variable).or_else(|| Some(env::home_dir()?.join(in_home)))?;
    Some(base.join("arsenal"))
}

/// The specification says to ignore a relative path.
fn named_by(variable: &str) -> Option<PathBuf> {
    env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute())
}
