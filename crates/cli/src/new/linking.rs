//! Follows Cargo's features through a workspace, to find the crates that a build links. Pure.

use std::collections::{BTreeMap, BTreeSet};

use super::members::{Dependency, Member, Members};

/// The crates of the workspace in the build of one crate.
pub(super) struct Build<'a> {
    members: &'a Members,
    /// False if the dependencies of single platforms are left out.
    has_all_platforms: bool,
    /// For each linked crate, its features and the entries of their lists, such as `dep:serde` and `serde?/std`.
    enabled: BTreeMap<&'a str, BTreeSet<&'a str>>,
}

impl<'a> Build<'a> {
    /// Returns what `cargo build -p` links on every platform.
    pub(super) fn by_default(members: &'a Members, root: &'a Member) -> Self {
        let mut build = Self { members, has_all_platforms: false, enabled: BTreeMap::new() };
        build.link(root, vec!["default"]);
        build
    }

    /// Returns what a crate links with all of its features, on any platform.
    pub(super) fn at_most(members: &'a Members, root: &'a Member) -> Self {
        let mut build = Self { members, has_all_platforms: true, enabled: BTreeMap::new() };
        build.link(root, root.features.keys().map(String::as_str).collect());
        build
    }

    pub(super) fn links(&self, member: &Member) -> bool {
        self.enabled.contains_key(member.name.as_str())
    }

    /// Returns the features of a crate that are on, with the entries of their lists.
    pub(super) fn features(&self, member: &Member) -> BTreeSet<&'a str> {
        self.enabled.get(member.name.as_str()).cloned().unwrap_or_default()
    }

    /// Returns true if the build has this dependency of a crate.
    pub(super) fn has(&self, member: &Member, dependency: &Dependency) -> bool {
        let Some(entries) = self.enabled.get(member.name.as_str()) else { return false };
        let is_on = !dependency.optional
            || entries.iter().any(|entry| dependency_of(entry) == Some(dependency.key()));
        is_on && (self.has_all_platforms || dependency.target.is_none())
    }

    /// Adds a crate with these features, and all that follows from them.
    fn link(&mut self, member: &'a Member, mut pending: Vec<&'a str>) {
        let mut has_changed = !self.links(member);
        let enabled = self.enabled.entry(&member.name).or_default();
        while let Some(entry) = pending.pop() {
            if enabled.insert(entry) {
                has_changed = true;
                pending
                    .extend(member.features.get(entry).into_iter().flatten().map(String::as_str));
            }
        }
        if !has_changed {
            return;
        }
        for dependency in member.dependencies() {
            if let Some(library) = self.members.linked_by(dependency)
                && self.has(member, dependency)
            {
                self.link(library, self.requested(member, dependency));
            }
        }
    }

    /// Returns the features that a crate asks of a dependency.
    fn requested(&self, member: &Member, dependency: &'a Dependency) -> Vec<&'a str> {
        let forwarded = self.features(member).into_iter().filter_map(|entry| {
            let (key, feature) = entry.split_once('/')?;
            (key.trim_end_matches('?') == dependency.key()).then_some(feature)
        });
        let declared = dependency.features.iter().map(String::as_str);
        let default = dependency.uses_default_features.then_some("default");
        declared.chain(forwarded).chain(default).collect()
    }
}

/// Returns the dependency that an entry turns on: `dep:serde` and `serde/std` do, `serde?/std` does not.
fn dependency_of(entry: &str) -> Option<&str> {
    match entry.split_once('/') {
        Some((key, _feature)) => (!key.ends_with('?')).then_some(key),
        None => entry.strip_prefix("dep:"),
    }
}
