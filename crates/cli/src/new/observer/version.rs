//! Refuses a version of ractor that the attribute does not know. Pure.
//!
//! The version is that of the lock file, because a dependency from Git or from a folder requires none.

use std::ops::Range;

use serde::Deserialize;

use crate::new::{
    error::NewError,
    members::{Dependency, Member},
};

/// The versions of ractor that the attribute knows.
const SUPPORTED: Range<Version> =
    Version { major: 0, minor: 14, patch: 2 }..Version { major: 0, minor: 17, patch: 0 };

/// The part of a Cargo.lock that is read.
#[derive(Default, Deserialize)]
pub(super) struct LockFile {
    package: Vec<LockedPackage>,
}

#[derive(Deserialize)]
struct LockedPackage {
    name: String,
    version: String,
    /// `None` for a crate in a folder.
    source: Option<String>,
    /// Each is a name, followed by a version if several are locked.
    #[serde(default)]
    dependencies: Vec<String>,
}

impl LockFile {
    /// Fails unless a crate is known to build with a version of ractor that Arsenal observes.
    pub(super) fn check(&self, member: &Member, ractor: &Dependency) -> Result<(), NewError> {
        let name = &member.name;
        let required = ractor.req.trim_start_matches(['^', '~', '=']);
        let allowed = allowed_by(&ractor.req);
        // Cargo replaces a locked version that the manifest no longer allows.
        let is_allowed = |version| allowed.as_ref().is_none_or(|range| range.contains(&version));
        let mut locked = self.versions(member, ractor);
        let locked = locked.find(|text| Version::parse(text).is_some_and(is_allowed));
        let is_published = ractor.git().is_none() && ractor.path.is_none();
        let can_update = is_published
            && allowed
                .as_ref()
                .is_some_and(|range| range.start < SUPPORTED.end && SUPPORTED.start < range.end);
        let is_supported = match locked.and_then(Version::parse) {
            Some(version) => SUPPORTED.contains(&version),
            None if is_published && allowed.is_some() => can_update,
            None => {
                return Err(NewError::usage(format!(
                    "Cargo.lock does not say which version of ractor {name} has; run `cargo fetch` first; nothing was written"
                )));
            }
        };
        if is_supported {
            return Ok(());
        }
        let version = locked.unwrap_or(required);
        let origin = ractor.git().map_or_default(|address| format!(" from {address}"));
        let advice = if can_update { "; run `cargo update ractor` first" } else { "" };
        Err(NewError::usage(format!(
            "{name} has ractor {version}{origin}, and Arsenal observes 0.14.2 to 0.16{advice}; nothing was written"
        )))
    }

    /// Returns the versions of a dependency's package that are locked for a crate.
    fn versions(&self, member: &Member, dependency: &Dependency) -> impl Iterator<Item = &str> {
        let own = self
            .package
            .iter()
            .find(|package| package.name == member.name && package.source.is_none());
        let entries = own.map_or_default(|package| package.dependencies.as_slice());
        let candidates = self.package.iter().filter(|package| package.name == dependency.name);
        let used =
            candidates.filter(|package| entries.iter().any(|entry| package.is_named_by(entry)));
        used.map(|package| package.version.as_str())
    }
}

impl LockedPackage {
    fn is_named_by(&self, entry: &str) -> bool {
        entry.split(' ').zip([&self.name, &self.version]).all(|(word, own)| word == own)
    }
}

/// Returns the versions that a requirement such as `^0.15` or `=0.15.1` allows; `None` for any other form.
fn allowed_by(requirement: &str) -> Option<Range<Version>> {
    let lowest = Version::parse(requirement.strip_prefix(['^', '~', '='])?)?;
    let is_exact = requirement.starts_with('=') && requirement.matches('.').count() > 1;
    let end = if is_exact {
        Version { patch: lowest.patch.saturating_add(1), ..lowest }
    } else {
        Version { patch: u64::MAX, ..lowest }
    };
    Some(lowest..end)
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Version {
    major: u64,
    minor: u64,
    patch: u64,
}

impl Version {
    /// Parses `0.15` or `0.15.1`, and ignores a suffix such as `-fork.2`.
    fn parse(text: &str) -> Option<Self> {
        let mut numbers = text.split(['.', '-', '+']).map(|number| number.parse().ok());
        Some(Self {
            major: numbers.next()??,
            minor: numbers.next()??,
            patch: numbers.next().unwrap_or(Some(0))?,
        })
    }
}
