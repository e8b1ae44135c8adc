//! Chooses the crates and the programs that the command changes. Pure.

use std::path::Path;

use super::survey::{Crate, Survey};
use crate::new::{code::is_name_for_tests, error::NewError, members::Target, size::Size};

/// The crates to change, and the reasons for leaving others out.
#[derive(Default)]
pub(super) struct Choice<'a> {
    pub(super) crates: Vec<Chosen<'a>>,
    pub(super) notes: Vec<String>,
}

/// A crate with actors, or with programs that link some.
pub(super) struct Chosen<'a> {
    pub(super) package: &'a Crate<'a>,
    /// The programs that are to start the observer.
    pub(super) programs: Vec<&'a Target>,
}

impl<'a> Choice<'a> {
    /// Chooses the crates at a folder that have actors, and the programs there that link actors by default.
    pub(super) fn at(survey: &'a Survey<'a>, folder: &Path) -> Result<Self, NewError> {
        let here = survey.members.at(folder);
        let mut choice = Self::default();
        let mut has_actors_here = false;
        for package in &survey.crates {
            let programs = survey.programs(package, &package.default_build);
            if !here.contains(&package.member) {
                if !programs.is_empty() {
                    choice.leave_out(package, "is outside of this folder");
                }
                continue;
            }
            has_actors_here |= package.has_actors();
            if here.len() > 1 && has_only_mocks(survey, package) {
                choice.leave_out_mocks(package);
                continue;
            }
            if programs.is_empty() && !survey.programs(package, &package.largest_build).is_empty() {
                choice.leave_out(
                    package,
                    "links actors only with other features, or on some platforms",
                );
            }
            choice.add(package, programs);
        }
        if !has_actors_here {
            return Err(NewError::usage(
                "no crate here depends on ractor and has an `impl Actor` in `src/`; \
                 `-p NAME` changes a program with its libraries; nothing was written",
            ));
        }
        Ok(choice)
    }

    /// Chooses the programs of these packages, and the crates with actors that they can link.
    pub(super) fn of_packages(survey: &'a Survey<'a>, names: &[String]) -> Result<Self, NewError> {
        let programs_of = |package: &Crate<'a>| survey.programs(package, &package.largest_build);
        let mut roots: Vec<_> =
            survey.crates.iter().filter(|package| !programs_of(package).is_empty()).collect();
        let possible: Vec<&str> = roots.iter().map(|root| root.member.name.as_str()).collect();
        if let Some(name) = names.iter().find(|name| !possible.contains(&name.as_str())) {
            let choices =
                if possible.is_empty() { String::from("none") } else { possible.join(", ") };
            return Err(NewError::usage(format!(
                "`{name}` is no package with a program that links actors; the workspace has {choices}; nothing was written"
            )));
        }
        roots.retain(|root| names.contains(&root.member.name));
        let mut choice = Self::default();
        for package in &survey.crates {
            if !roots.iter().any(|root| root.largest_build.links(package.member)) {
                continue;
            }
            if names.contains(&package.member.name) {
                choice.add(package, programs_of(package));
            } else if has_only_mocks(survey, package) {
                choice.leave_out_mocks(package);
            } else {
                choice.add(package, Vec::new());
            }
        }
        Ok(choice)
    }

    fn add(&mut self, package: &'a Crate<'a>, mut programs: Vec<&'a Target>) {
        // A node observes its actors anyway.
        if Size::of(package.member) == Some(Size::Cluster) {
            programs.clear();
        }
        if package.has_actors() || !programs.is_empty() {
            self.crates.push(Chosen { package, programs });
        }
    }

    fn leave_out_mocks(&mut self, library: &Crate<'_>) {
        let name = &library.member.name;
        self.notes
            .push(format!("{name} seems to be for tests; if not, run the command in its folder."));
    }

    /// Says why a program gets no observer, unless it has one.
    fn leave_out(&mut self, package: &Crate<'_>, reason: &str) {
        let name = &package.member.name;
        if Size::of_front(package.member) < Some(Size::Actors) {
            self.notes.push(format!("The program of {name} {reason}; `-p {name}` adds it."));
        }
    }
}

/// Returns true for a library with actors whose name says that it is for tests, if no program links it.
fn has_only_mocks(survey: &Survey<'_>, library: &Crate<'_>) -> bool {
    let mut programs = survey.crates.iter().filter(|user| user.member.programs().next().is_some());
    library.has_actors()
        && is_name_for_tests(&library.member.name)
        && !programs.any(|program| program.default_build.links(library.member))
}
