//! Chooses the copy of Arsenal for new dependencies.
//!
//! A workspace that has a crate of Arsenal gets the others from the same place: a program would not see the actors that a
//! second copy observes.

use std::path::Path;

use percent_encoding::percent_decode_str;

use crate::new::{
    error::NewError,
    manifest::Needed,
    members::{Member, Members},
    source::{Source, quoted},
};

/// Cargo moves locked versions for a new dependency from a registry or a folder, but not for one from Git.
const OLD_LOCK_FILE: &str = "If cargo fails to select a version, let it move those that are too old: \
    `cargo add inventory && cargo remove inventory`, in the folder of any crate.";

/// A copy of Arsenal's repository.
pub(super) struct Origin {
    source: Source,
    /// The key for a branch, a tag or a commit, such as `tag = "v1"`.
    revision: Option<String>,
}

impl Origin {
    /// Returns the copy that the user names, or else that of the workspace, or else one nearby.
    pub(super) fn find(
        named: Option<&str>,
        members: &Members,
        folder: &Path,
    ) -> Result<Self, NewError> {
        let mut dependencies = members.iter().flat_map(Member::dependencies);
        let existing = dependencies.find(|dependency| dependency.is_on_arsenal());
        if named.is_none()
            && let Some(url) = existing.and_then(|dependency| dependency.git())
        {
            return Ok(Self::in_git(url));
        }
        let near = existing.and_then(|dependency| dependency.path.as_deref()).unwrap_or(folder);
        Ok(Self { source: Source::find(named, folder, near)?, revision: None })
    }

    fn in_git(url: &str) -> Self {
        let (address, query) = url.split_once('?').unwrap_or((url, ""));
        let revision = query.split_once('=').map(|(key, value)| {
            format!("{key} = {}", quoted(&percent_decode_str(value).decode_utf8_lossy()))
        });
        Self { source: Source::Git(address.to_owned()), revision }
    }

    /// Returns the keys that locate a package, for the manifest in a folder.
    pub(super) fn keys(&self, needed: Needed, folder: &Path) -> Result<Vec<String>, NewError> {
        let package = needed.folder(&toml::Table::new()).expect("the package is one of Arsenal's");
        self.source.require(package)?;
        Ok([self.source.keys(package, folder)].into_iter().chain(self.revision.clone()).collect())
    }

    /// Returns a warning if a checkout of the workspace's repository lacks the copy, or cargo may refuse to lock it.
    pub(super) fn warning(&self, workspace: &Path) -> Option<String> {
        let Source::Folder(copy) = &self.source else {
            return workspace.join("Cargo.lock").exists().then(|| String::from(OLD_LOCK_FILE));
        };
        let repository = workspace.ancestors().find(|folder| folder.join(".git").exists());
        let is_inside = copy.starts_with(repository.unwrap_or(workspace));
        (!is_inside).then(|| format!(
            "{} is outside of this repository, so CI and image builds lack it; `--arsenal GIT-URL` avoids that.",
            copy.display()
        ))
    }
}
