//! The nodes that run on this machine, for commands without any settings.
//!
//! Each node writes a file with its address and the path of its token, and keeps the file locked
//! while it runs. Without the lock, another process could have the address by now, and would get
//! the token.

use std::{
    fs::{self, File},
    io::{self, Write as _},
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr},
    path::{Path, PathBuf},
};

use serde::{Deserialize, Serialize};

use crate::lean::SharedSort as _;

/// Attempts to lock the file of a node.
const ATTEMPTS: u16 = 1000;

/// A node of this user that runs on this machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LocalNode {
    /// The address at which the program serves HTTP.
    pub http: SocketAddr,
    /// True if the program serves HTTPS.
    pub is_encrypted: bool,
    /// The name of the node.
    pub name: String,
    /// The file with its token.
    pub token_file: PathBuf,
}

/// The entry of a running node. It is removed when this value is dropped.
#[derive(Debug)]
pub struct Announcement {
    file: PathBuf,
    _locked: File,
}

impl LocalNode {
    /// Makes the node known to commands of the same user until the announcement is dropped.
    ///
    /// # Errors
    ///
    /// The file cannot be written.
    pub fn announce(&self) -> io::Result<Announcement> {
        self.announce_in(&folder().ok_or(io::ErrorKind::NotFound)?)
    }

    fn announce_in(&self, folder: &Path) -> io::Result<Announcement> {
        create(folder)?;
        remove_ended(folder);
        let file = folder.join(self.http.to_string().replace([':', '[', ']'], "_"));
        for _ in 0..ATTEMPTS {
            let mut opened =
                File::options().create(true).truncate(false).write(true).open(&file)?;
            // Others hold the lock for a moment while they look whether a node has ended, and may
            // have removed the file before it was locked.
            if try_lock(&opened, false).is_err() || !is_at(&opened, &file) {
                std::thread::yield_now();
                continue;
            }
            opened.set_len(0)?;
            opened.write_all(&serde_json::to_vec(self)?)?;
            return Ok(Announcement { file, _locked: opened });
        }
        Err(io::ErrorKind::WouldBlock.into())
    }

    /// Returns the address as a URL.
    pub fn url(&self) -> String {
        let scheme = if self.is_encrypted { "https" } else { "http" };
        format!("{scheme}://{}", reachable(self.http))
    }
}

/// Returns the address at which this machine reaches a server that listens on this one.
pub fn reachable(address: SocketAddr) -> SocketAddr {
    match address.ip() {
        ip if !ip.is_unspecified() => address,
        IpAddr::V4(_) => (Ipv4Addr::LOCALHOST, address.port()).into(),
        IpAddr::V6(_) => (Ipv6Addr::LOCALHOST, address.port()).into(),
    }
}

impl Drop for Announcement {
    fn drop(&mut self) {
        drop(fs::remove_file(&self.file));
    }
}

/// Returns true if an open file still has this path.
#[cfg(unix)]
fn is_at(opened: &File, path: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    match (opened.metadata(), fs::metadata(path)) {
        (Ok(opened), Ok(there)) => (opened.dev(), opened.ino()) == (there.dev(), there.ino()),
        _ => false,
    }
}

/// An open file cannot be removed there.
#[cfg(not(unix))]
fn is_at(_: &File, _: &Path) -> bool {
    true
}

/// Returns the nodes of this user that run on this machine, lowest address first.
pub fn nodes() -> Vec<LocalNode> {
    folder().map_or_default(|folder| nodes_in(&folder))
}

fn nodes_in(folder: &Path) -> Vec<LocalNode> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let running = entries.filter(|entry| !has_ended(&entry.path()));
    let mut nodes: Vec<LocalNode> = running
        .filter_map(|entry| serde_json::from_slice(&fs::read(entry.path()).ok()?).ok())
        .collect();
    nodes.shared_sort();
    nodes
}

/// Removes the files of nodes that were killed.
fn remove_ended(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if has_ended(&entry.path()) {
            drop(fs::remove_file(entry.path()));
        }
    }
}

fn has_ended(file: &Path) -> bool {
    // Two commands at a time may look, so the lock is a shared one.
    let locked = File::open(file).and_then(|file| try_lock(&file, true));
    !locked.is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock)
}

/// Locks a file until it is closed, without waiting.
pub fn try_lock(file: &File, is_shared: bool) -> io::Result<()> {
    Ok(if is_shared { file.try_lock_shared() } else { file.try_lock() }?)
}

fn folder() -> Option<PathBuf> {
    Some(crate::folders::runtime()?.join("http"))
}

/// Creates the folder with access for the owner only.
fn create(folder: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_running_nodes_are_found() {
        let folder = tempfile::tempdir().unwrap();
        let node = |port: u16, name: &str| LocalNode {
            http: SocketAddr::from(([127, 0, 0, 1], port)),
            is_encrypted: false,
            name: name.to_owned(),
            token_file: PathBuf::from("/token"),
        };
        let second = node(4001, "b").announce_in(folder.path()).unwrap();
        let first = node(4000, "a").announce_in(folder.path()).unwrap();
        assert_eq!(nodes_in(folder.path()), [node(4000, "a"), node(4001, "b")]);
        assert_eq!(nodes_in(folder.path())[0].url(), "http://127.0.0.1:4000");
        let left = fs::read(&first.file).unwrap();
        drop(first);
        fs::write(folder.path().join("killed"), left).unwrap();
        assert_eq!(nodes_in(folder.path()), [node(4001, "b")]);
        let _third = node(4002, "c").announce_in(folder.path()).unwrap();
        assert!(!folder.path().join("killed").exists());
        drop(second);
        assert_eq!(nodes_in(folder.path()), [node(4002, "c")]);
    }
}
