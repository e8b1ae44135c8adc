//! The command line as a client of a cluster.

use std::process::Command;

use super::{Cluster, PROGRAM};

/// Returns the command line for node `a`, in the directory of its cluster.
pub(crate) fn command(cluster: &Cluster, line: &str) -> Command {
    let node = cluster.node("a");
    let mut command = Command::new(PROGRAM);
    command.args(line.split(' ')).current_dir(cluster.folder()).env("HOME", cluster.folder());
    command.env("ARSENAL_SERVER", format!("http://{}", node.address()));
    command.env("ARSENAL_TOKEN", node.token()).env("ARSENAL_OUTPUT", "table");
    command.env_remove("XDG_CACHE_HOME").env_remove("XDG_CONFIG_HOME");
    command
}
