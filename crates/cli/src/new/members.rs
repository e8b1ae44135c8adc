//! The crates of a workspace, with their dependencies and their programs, as `cargo metadata` lists them.
//!
//! Cargo is not asked to resolve them: that would need the network, and would write the lock file.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use arsenal_core::lean::from_json;
use serde::Deserialize;

use super::{error::NewError, workspace::cargo};

/// The crates of a workspace, or a crate that has none.
#[derive(Debug, Default, Deserialize)]
pub(super) struct Members {
    packages: Vec<Member>,
    pub(super) workspace_root: PathBuf,
}

/// A crate of the workspace.
#[derive(Debug, Deserialize)]
pub(super) struct Member {
    pub(super) name: String,
    pub(super) manifest_path: PathBuf,
    /// Each feature, with what it turns on.
    pub(super) features: BTreeMap<String, Vec<String>>,
    dependencies: Vec<Dependency>,
    targets: Vec<Target>,
}

/// A dependency of a crate, as the manifest declares it.
#[derive(Debug, Deserialize)]
pub(super) struct Dependency {
    /// The name of the package.
    pub(super) name: String,
    /// The required version, such as `^0.15.10`.
    pub(super) req: String,
    /// The name in the manifest, if that differs from the name of the package.
    pub(super) rename: Option<String>,
    /// `dev` or `build`; `None` for a dependency of the crate's own code.
    kind: Option<String>,
    pub(super) optional: bool,
    pub(super) uses_default_features: bool,
    pub(super) features: Vec<String>,
    /// The platforms that have the dependency; `None` if all do.
    pub(super) target: Option<String>,
    /// The registry or the repository, such as `git+URL?tag=v1`.
    pub(super) source: Option<String>,
    pub(super) path: Option<PathBuf>,
}

/// A library, program, test or example of a crate.
#[derive(Debug, Deserialize)]
pub(super) struct Target {
    pub(super) name: String,
    kind: Vec<String>,
    pub(super) src_path: PathBuf,
    #[serde(default, rename = "required-features")]
    pub(super) required_features: Vec<String>,
}

impl Members {
    /// Returns the workspace of a folder.
    pub(super) fn around(folder: &Path) -> Result<Self, NewError> {
        let json = cargo(folder, &["metadata", "--no-deps", "--format-version", "1"])?;
        from_json(&json).map_err(NewError::failed)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Member> {
        self.packages.iter()
    }

    /// Returns the crates below a folder, and the crate to which a folder such as `src` belongs.
    pub(super) fn at(&self, folder: &Path) -> Vec<&Member> {
        let innermost =
            self.iter().map(Member::folder).filter(|root| folder.starts_with(root)).max();
        let is_meant = |root: &Path| root.starts_with(folder) || Some(root) == innermost;
        self.iter().filter(|member| is_meant(member.folder())).collect()
    }

    /// Returns the crate of the workspace that a dependency links. A procedural macro only runs in the compiler.
    pub(super) fn linked_by(&self, dependency: &Dependency) -> Option<&Member> {
        let path = dependency.path.as_deref()?;
        self.iter().find(|member| member.folder() == path && member.library().is_some())
    }
}

impl Member {
    /// Returns the folder with the manifest of the crate.
    pub(super) fn folder(&self) -> &Path {
        self.manifest_path.parent().unwrap_or(&self.manifest_path)
    }

    /// Returns the dependencies of the crate's own code: not those of its tests or its build script.
    pub(super) fn dependencies(&self) -> impl Iterator<Item = &Dependency> {
        self.dependencies.iter().filter(|dependency| dependency.kind.is_none())
    }

    /// Returns the dependency of the crate's own code on a package.
    pub(super) fn dependency(&self, package: &str) -> Option<&Dependency> {
        self.dependencies().find(|dependency| dependency.name == package)
    }

    /// Returns the dependencies on ractor, and on forks that stand in its place.
    pub(super) fn ractors(&self) -> impl Iterator<Item = &Dependency> {
        self.dependencies()
            .filter(|dependency| dependency.name == "ractor" || dependency.key() == "ractor")
    }

    pub(super) fn library(&self) -> Option<&Target> {
        self.targets.iter().find(|target| target.kind.iter().any(|kind| kind.ends_with("lib")))
    }

    pub(super) fn programs(&self) -> impl Iterator<Item = &Target> {
        self.targets.iter().filter(|target| target.kind == ["bin"])
    }
}

impl PartialEq for Member {
    /// The crates of a workspace have distinct names.
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Dependency {
    /// Returns the name that the manifest uses.
    pub(super) fn key(&self) -> &str {
        self.rename.as_ref().unwrap_or(&self.name)
    }

    /// Returns true for the packages of Arsenal that programs depend on.
    pub(super) fn is_on_arsenal(&self) -> bool {
        ["arsenal", "arsenal-actors", "arsenal-cluster", "arsenal-core", "arsenal-server"]
            .contains(&self.name.as_str())
    }

    /// Returns the address of the repository with its query, if the dependency comes from Git.
    pub(super) fn git(&self) -> Option<&str> {
        self.source.as_ref()?.strip_prefix("git+")
    }
}
