//! The crates of a workspace that may have or link actors, with their code.

use crate::new::{
    code::{CrateCode, SourceFile},
    error::NewError,
    linking::Build,
    members::{Dependency, Member, Members, Target},
};

/// The crates that link ractor in some build.
pub(super) struct Survey<'a> {
    pub(super) members: &'a Members,
    pub(super) crates: Vec<Crate<'a>>,
}

/// A crate with its code and its builds.
pub(super) struct Crate<'a> {
    pub(super) member: &'a Member,
    pub(super) code: CrateCode,
    pub(super) default_build: Build<'a>,
    pub(super) largest_build: Build<'a>,
}

impl<'a> Survey<'a> {
    pub(super) fn read(members: &'a Members) -> Result<Self, NewError> {
        let mut crates = Vec::new();
        for member in members.iter() {
            let largest_build = Build::at_most(members, member);
            if members.iter().any(|other| has_ractor(&largest_build, other)) {
                let code = CrateCode::read(members, member)?;
                let default_build = Build::by_default(members, member);
                crates.push(Crate { member, code, default_build, largest_build });
            }
        }
        Ok(Self { members, crates })
    }

    /// Returns the crate that a dependency links.
    pub(super) fn linked_by(&self, dependency: &Dependency) -> Option<&Crate<'a>> {
        let member = self.members.linked_by(dependency)?;
        self.crates.iter().find(|library| library.member == member)
    }

    /// Returns the programs of a package that have actors in this build of the package.
    pub(super) fn programs(&self, package: &Crate<'a>, build: &Build<'_>) -> Vec<&'a Target> {
        let member = package.member;
        let has_own = package.has_actors() && has_ractor(build, member);
        let mut libraries = self.libraries_with_actors(member, build);
        if !has_own && libraries.is_empty() {
            return Vec::new();
        }
        if self.library_links_actors(package, build) {
            libraries.extend(member.library().map(|library| library.name.clone()));
        }
        // The programs of a package share its dependencies, but each links only those that it names.
        let uses_actors = |file: &SourceFile| {
            !file.outline.actors.is_empty()
                || libraries.iter().any(|name| file.mentions(&name.replace('-', "_")))
        };
        let is_only_program = member.programs().count() == 1;
        let features = build.features(member);
        member
            .programs()
            .filter(|program| {
                program.required_features.iter().all(|name| features.contains(name.as_str()))
            })
            .filter(|program| {
                is_only_program || package.code.files_of(program).into_iter().any(uses_actors)
            })
            .collect()
    }

    /// Returns true if the manifest of a crate, or of one that always links it, provides for WebAssembly.
    pub(super) fn is_built_for_wasm(&self, member: &Member) -> bool {
        let users = self.crates.iter().filter(|user| user.default_build.links(member));
        users.flat_map(|user| user.member.dependencies()).any(|dependency| {
            let platforms = dependency.target.as_deref().unwrap_or_default();
            dependency.name == "wasm-bindgen" || platforms.contains("wasm")
        })
    }

    /// Returns the names under which a crate's code knows the dependencies that bring actors.
    fn libraries_with_actors(&self, member: &Member, build: &Build<'_>) -> Vec<String> {
        let dependencies = member.dependencies().filter(|dependency| build.has(member, dependency));
        let names = dependencies.filter_map(|dependency| {
            let library = self.linked_by(dependency)?;
            let name = dependency.rename.as_ref().unwrap_or(&library.member.library()?.name);
            self.library_links_actors(library, build).then(|| name.clone())
        });
        names.collect()
    }

    /// Returns true if a build has actors in the library of a package, or in one below it.
    fn library_links_actors(&self, package: &Crate<'_>, build: &Build<'_>) -> bool {
        let mut below =
            self.crates.iter().filter(|other| package.largest_build.links(other.member));
        below.any(|other| has_ractor(build, other.member) && other.has_actors_in_library())
    }
}

impl Crate<'_> {
    pub(super) fn has_actors(&self) -> bool {
        self.member.ractors().next().is_some() && self.code.actors().next().is_some()
    }

    /// Returns true if other crates can link actors of this one.
    fn has_actors_in_library(&self) -> bool {
        let Some(library) = self.member.library() else { return false };
        if self.member.programs().next().is_none() {
            return self.has_actors();
        }
        self.code.files_of(library).iter().any(|file| !file.outline.actors.is_empty())
    }
}

/// Returns true if a build links a crate together with its ractor.
fn has_ractor(build: &Build<'_>, member: &Member) -> bool {
    // A crate that names ractor for several platforms only chooses other features for each.
    let is_on_each_platform = member.ractors().filter(|ractor| !ractor.optional).count() > 1;
    build.links(member)
        && (is_on_each_platform || member.ractors().any(|ractor| build.has(member, ractor)))
}
