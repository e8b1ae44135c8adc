//! The memory of the control group of this process (Linux).
//!
//! sysinfo gives the usage without caches only for the process's own group. If the limit is that of
//! a pod or a slice, other groups count against it too, so this module reads the usage of the group
//! that has the limit.

use std::{
    fs,
    path::{Path, PathBuf},
};

/// The memory limit that binds this process, and its usage, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GroupMemory {
    /// The lowest limit of the process's group and its ancestors.
    pub(super) limit: u64,
    /// The usage of the group with that limit, without caches of files.
    pub(super) used: u64,
}

/// The place of the memory controller's files, which differs between the two versions of control
/// groups.
struct MemoryController<'a> {
    /// The folder of the root group.
    root: PathBuf,
    /// The group of this process, relative to `root`.
    own_group: &'a Path,
    /// The file in which a group has its limit.
    limit_file: &'static str,
    /// The start of the line in `memory.stat` that has the usage without caches.
    usage_prefix: &'static str,
}

impl GroupMemory {
    /// Reads the limit and the usage. Returns `None` if no group has a limit below `machine_bytes`,
    /// the memory of the machine.
    pub(super) fn read(machine_bytes: u64) -> Option<Self> {
        let groups = fs::read_to_string("/proc/self/cgroup").ok()?;
        Self::in_tree(Path::new("/sys/fs/cgroup"), &groups, machine_bytes)
    }

    /// Reads the groups that are mounted at `tree`. `groups` is the content of `/proc/self/cgroup`.
    fn in_tree(tree: &Path, groups: &str, machine_bytes: u64) -> Option<Self> {
        let controller = MemoryController::find(tree, groups)?;
        // Groups without a file are skipped: a container may see only its own group, in the place of
        // the root.
        let limits = controller
            .own_group
            .ancestors()
            .filter_map(|group| Some((controller.limit_of(group)?, group)));
        let (limit, group) = limits.filter(|(limit, _)| *limit < machine_bytes).min()?;
        Some(Self { limit, used: controller.usage_of(group)? })
    }
}

impl<'a> MemoryController<'a> {
    /// Finds the controller. Version 1 has a tree and a line for each controller; version 2 has one
    /// tree, and one line that names no controller.
    fn find(tree: &Path, groups: &'a str) -> Option<Self> {
        if let Some(own_group) = group_of_controller(groups, "memory") {
            return Some(Self {
                root: tree.join("memory"),
                own_group,
                limit_file: "memory.limit_in_bytes",
                usage_prefix: "total_rss ",
            });
        }
        let own_group = group_of_controller(groups, "")?;
        Some(Self {
            root: tree.to_owned(),
            own_group,
            limit_file: "memory.max",
            usage_prefix: "anon ",
        })
    }

    /// Returns the limit of a group; `None` if its file is missing or says `max`.
    fn limit_of(&self, group: &Path) -> Option<u64> {
        let text = fs::read_to_string(self.root.join(group).join(self.limit_file)).ok()?;
        text.trim().parse().ok()
    }

    /// Returns the usage of a group, without caches of files.
    fn usage_of(&self, group: &Path) -> Option<u64> {
        let counters = fs::read_to_string(self.root.join(group).join("memory.stat")).ok()?;
        let usage = counters.lines().find_map(|line| line.strip_prefix(self.usage_prefix))?;
        usage.parse().ok()
    }
}

/// Returns the group of this process for one controller. Each line of `groups` has the form
/// `ID:CONTROLLERS:/PATH`.
fn group_of_controller<'a>(groups: &'a str, controller: &str) -> Option<&'a Path> {
    groups.lines().find_map(|line| {
        let (_id, rest) = line.split_once(':')?;
        let (controllers, path) = rest.split_once(":/")?;
        controllers.split(',').any(|name| name == controller).then_some(Path::new(path))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(groups: &str, files: &[(&str, &str)]) -> Option<(u64, u64)> {
        let tree = tempfile::tempdir().unwrap();
        for (file, text) in files {
            let path = tree.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        GroupMemory::in_tree(tree.path(), groups, 1000).map(|memory| (memory.limit, memory.used))
    }

    #[test]
    fn the_lowest_limit_above_the_process_counts_in_both_versions() {
        let unit = [
            ("slice/memory.max", "900\n"),
            ("slice/unit/memory.max", "500\n"),
            ("slice/unit/memory.stat", "anon_thp 1\nanon 70\nfile 300\n"),
            ("slice/unit/node/memory.max", "max\n"),
        ];
        assert_eq!(read("0::/slice/unit/node\n", &unit), Some((500, 70)));
        assert_eq!(read("0::/elsewhere\n", &unit), None);

        let groups = "5:cpu,cpuacct:/docker/a\n4:memory:/docker/a\n0::/\n";
        let stat = ("memory/memory.stat", "rss 1\ntotal_rss 30\n");
        assert_eq!(
            read(groups, &[("memory/memory.limit_in_bytes", "200\n"), stat]),
            Some((200, 30))
        );
        let unlimited = ("memory/memory.limit_in_bytes", "9223372036854771712\n");
        assert_eq!(read(groups, &[unlimited, stat]), None);
    }
}
