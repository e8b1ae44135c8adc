//! Reads the code of a user's crate, apart from its tests and their mocks.
//!
//! All files in `src` are read, because macros can declare modules in ways that tokens do not show. The declarations
//! then tell which files are only for tests, and which belong to a program.

mod file;
mod items;
mod outline;
mod test_only;
mod tokens;

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use self::{
    file::ModuleFile,
    outline::{Module, Outline},
    test_only::Production,
};
pub(super) use self::{file::SourceFile, items::Actor, test_only::is_name_for_tests};
use super::{
    error::NewError,
    linking::Build,
    members::{Member, Members, Target},
};

/// The source files of a crate's library and programs.
#[derive(Debug, Default)]
pub(super) struct CrateCode {
    pub(super) files: Vec<SourceFile>,
    pub(super) unreadable: Vec<Unreadable>,
}

/// A file that is not Rust in UTF-8.
#[derive(Debug)]
pub(super) struct Unreadable {
    pub(super) path: PathBuf,
    pub(super) reason: String,
}

impl CrateCode {
    pub(super) fn read(members: &Members, member: &Member) -> Result<Self, NewError> {
        let production =
            Production { default_features: Build::by_default(members, member).features(member) };
        let targets: Vec<&Target> = member.programs().chain(member.library()).collect();
        let mut paths = rust_files(member.folder().join("src"))?;
        paths.extend(targets.iter().map(|target| ModuleFile::root(&target.src_path).path));
        let mut code = Self::default();
        for path in paths {
            match read_file(&path, &production) {
                Ok(file) => code.files.push(file),
                Err(reason) => code.unreadable.push(Unreadable { path, reason }),
            }
        }
        code.remove_tests(&targets);
        Ok(code)
    }

    pub(super) fn actors(&self) -> impl Iterator<Item = &Actor> {
        self.files.iter().flat_map(|file| &file.outline.actors)
    }

    /// Returns the first file of a program or a library.
    pub(super) fn root_of(&self, target: &Target) -> Option<&SourceFile> {
        self.file(&ModuleFile::root(&target.src_path))
    }

    /// Returns the files that a program or a library declares, at any depth.
    pub(super) fn files_of(&self, target: &Target) -> Vec<&SourceFile> {
        let places = self.declared(&[target], |module| !module.is_for_tests);
        places.iter().filter_map(|place| self.file(place)).collect()
    }

    fn file(&self, place: &ModuleFile) -> Option<&SourceFile> {
        self.files.iter().find(|file| file.path == place.path)
    }

    /// Removes the files of the modules that only tests have, and undeclared files in their folders.
    fn remove_tests(&mut self, targets: &[&Target]) {
        let in_production = self.declared(targets, |module| !module.is_for_tests);
        let with_tests = self.declared(targets, |_| true);
        self.files.retain(|file| {
            let is_file = |place: &ModuleFile| place.path == file.path;
            let is_above =
                |place: &ModuleFile| file.path.starts_with(place.path.with_extension(""));
            let mut for_tests = with_tests.difference(&in_production);
            in_production.iter().any(is_file)
                || !for_tests.any(|place| is_file(place) || is_above(place))
        });
    }

    /// Returns the places of the modules that targets reach through the declarations that are followed.
    fn declared(
        &self,
        targets: &[&Target],
        is_followed: fn(&Module) -> bool,
    ) -> BTreeSet<ModuleFile> {
        let mut pending: Vec<_> =
            targets.iter().map(|target| ModuleFile::root(&target.src_path)).collect();
        let mut reached = BTreeSet::new();
        while let Some(place) = pending.pop() {
            if reached.insert(place.clone())
                && let Some(file) = self.file(&place)
            {
                let modules = file.outline.modules.iter().filter(|module| is_followed(module));
                pending.extend(modules.flat_map(|module| place.places_of(module)));
            }
        }
        reached
    }
}

/// Reads and searches a file. The error is the reason why the file is not Rust in UTF-8.
fn read_file(path: &Path, production: &Production<'_>) -> Result<SourceFile, String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let outline = Outline::read(&text, production).map_err(|error| error.to_string())?;
    Ok(SourceFile { path: path.to_owned(), text, outline })
}

/// Returns the Rust files below a folder, if it exists.
fn rust_files(root: PathBuf) -> Result<BTreeSet<PathBuf>, NewError> {
    let mut files = BTreeSet::new();
    let mut folders = if root.is_dir() { vec![root] } else { Vec::new() };
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).map_err(NewError::at(&folder))? {
            let entry = entry.map_err(NewError::at(&folder))?;
            // Links are not followed: they may lead in a circle, or out of the crate.
            let file_type = entry.file_type().map_err(NewError::at(&folder))?;
            let path = entry.path();
            // A folder with a manifest is another crate.
            if file_type.is_dir() && !path.join("Cargo.toml").exists() {
                folders.push(path);
            } else if file_type.is_file()
                && path.extension().is_some_and(|extension| extension == "rs")
            {
                files.insert(path);
            }
        }
    }
    Ok(files)
}
