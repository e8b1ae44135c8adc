//! The last known addresses of other nodes, kept across restarts.

use std::{
    collections::BTreeMap,
    io,
    net::SocketAddr,
    path::{Path, PathBuf},
};

use arsenal_access::files::replace;
use arsenal_core::name::NodeName;

use super::DataDir;

/// The addresses at which other nodes were reached, by name.
pub(crate) type Peers = BTreeMap<NodeName, SocketAddr>;

impl DataDir {
    /// Returns the path of the file with the addresses.
    pub(crate) fn peers_file(&self) -> PathBuf {
        self.path().join("peers")
    }

    /// Returns the addresses from the last start. If the file is damaged, the node starts without
    /// them, because it has other ways to find nodes.
    pub(crate) fn peers(&self) -> Peers {
        let path = self.peers_file();
        let read = std::fs::read(&path);
        if read.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::NotFound) {
            return Peers::new();
        }
        let read = read.and_then(|text| Ok(serde_json::from_slice(&text)?));
        read.unwrap_or_else(|error| {
            tracing::warn!(%error, "cannot read {}; starting without known peers", path.display());
            Peers::new()
        })
    }
}

/// Saves the addresses for the next start.
pub(crate) fn keep(file: &Path, peers: &Peers) -> io::Result<()> {
    replace(file, &serde_json::to_string_pretty(peers)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_kept_is_known_again_and_what_is_damaged_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let data_dir = DataDir::open(folder.path()).unwrap();
        assert_eq!(data_dir.peers(), Peers::new());
        let peers = Peers::from([("b".parse().unwrap(), ([127, 0, 0, 1], 7001).into())]);
        keep(&data_dir.peers_file(), &peers).unwrap();
        assert_eq!(data_dir.peers(), peers);
        std::fs::write(data_dir.peers_file(), "{\"b\":").unwrap();
        assert_eq!(data_dir.peers(), Peers::new());
    }
}
