//! Describes a program without a cluster to the remedies: a single node that always leads.

use std::{
    collections::BTreeMap,
    fs::File,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
    sync::Mutex,
};

use arsenal_core::{lean::inserted, local::try_lock, locks::IgnorePoison as _, name::NodeName};
use arsenal_node::Assembly;
use arsenal_remedies::{NodeState, Site};

/// The lock file in the data directory. Copies of a program that share a data directory have one ledger, one name and
/// the same process ids. So only the copy that holds this lock applies remedies.
const LOCK_FILE: &str = "remedies.lock";

/// The [`Site`] of a node that is alone.
pub(super) struct SingleNodeSite {
    name: NodeName,
    data_folder: Option<PathBuf>,
    /// The locked [`LOCK_FILE`], from the first success until the program ends.
    lock: Mutex<Option<File>>,
}

impl SingleNodeSite {
    /// Creates the site of the node that is being put together.
    pub(super) fn of(assembly: &Assembly) -> Self {
        Self {
            name: assembly.node.name().clone(),
            data_folder: assembly.data_folder.clone(),
            lock: Mutex::default(),
        }
    }

    /// Takes the lock unless this copy holds it already. Each call tries again, because the other copy may have ended.
    fn hold_lock(&self, data_folder: &Path) -> io::Result<()> {
        let mut lock = self.lock.lock().ignore_poison();
        if lock.is_none() {
            let file = File::create(data_folder.join(LOCK_FILE))?;
            try_lock(&file, false)?;
            *lock = Some(file);
        }
        Ok(())
    }
}

impl Site for SingleNodeSite {
    fn leads(&self) -> bool {
        true
    }

    fn obstacle(&self) -> Option<String> {
        let Some(data_folder) = &self.data_folder else {
            return Some(String::from("remedies need a data directory: set ARSENAL_DATA_DIR"));
        };
        match self.hold_lock(data_folder) {
            Ok(()) => None,
            Err(error) if error.kind() == ErrorKind::WouldBlock => Some(String::from(
                "another copy of the program already runs the remedies of this data directory",
            )),
            Err(error) => Some(format!("cannot lock {LOCK_FILE} in the data directory: {error}")),
        }
    }

    fn nodes(&self) -> BTreeMap<NodeName, NodeState> {
        inserted([(self.name.clone(), NodeState::STEADY)])
    }
}
