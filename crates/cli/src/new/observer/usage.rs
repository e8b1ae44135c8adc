//! Decides how one crate uses Arsenal: through which package, and in which builds. Pure.

use super::{choice::Chosen, survey::Survey};
use crate::new::{
    code::CrateCode,
    code::SourceFile,
    manifest::{ACTORS, ARSENAL, Needed},
    members::{Dependency, Member, Target},
    size::Size,
};

/// The platforms that have the threads and the clocks which Arsenal needs.
const NOT_WASM: &str = r#"not(target_arch = "wasm32")"#;

/// The way in which a crate uses Arsenal.
pub(super) struct Usage<'a> {
    pub(super) member: &'a Member,
    pub(super) code: &'a CrateCode,
    /// The programs that are to start the observer.
    pub(super) programs: Vec<&'a Target>,
    /// `arsenal` for a program, and `arsenal-actors` for a library.
    pub(super) needed: Needed,
    pub(super) feature: Option<&'a str>,
    excludes_wasm: bool,
}

impl<'a> Usage<'a> {
    pub(super) fn new(survey: &Survey<'_>, chosen: Chosen<'a>, feature: Option<&'a str>) -> Self {
        let Chosen { package, programs } = chosen;
        let member = package.member;
        let has_server = !programs.is_empty() || Size::of_front(member) >= Some(Size::Actors);
        let needed = if has_server { ARSENAL } else { ACTORS };
        let is_on_all_platforms =
            member.dependency(needed.name).is_some_and(|existing| existing.target.is_none());
        let excludes_wasm = !is_on_all_platforms && survey.is_built_for_wasm(member);
        Self { member, code: &package.code, programs, needed, feature, excludes_wasm }
    }

    /// Returns the needed dependency, if the crate has it already.
    pub(super) fn existing(&self) -> Option<&'a Dependency> {
        self.member.dependency(self.needed.name)
    }

    /// Returns true if the crate has an actor without the attribute.
    pub(super) fn lacks_attributes(&self) -> bool {
        self.code.actors().any(|actor| !actor.is_observed)
    }

    pub(super) fn lacks_dependency(&self) -> bool {
        self.existing().is_none() && (self.lacks_attributes() || !self.programs.is_empty())
    }

    /// Returns the reason for which the attribute would not compile, or would undo a choice of the crate's owner.
    pub(super) fn obstacle(&self) -> Option<String> {
        let Some(ractor) = self.member.ractors().next() else {
            return Some(String::from("has actors, but no dependency on ractor"));
        };
        if self.member.ractors().any(|other| other.key() != ractor.key()) {
            return Some(String::from("has two versions of ractor"));
        }
        let existing = self.existing().or_else(|| self.member.dependency(ARSENAL.name))?;
        let fits = existing.rename.is_none()
            && (!existing.optional || self.feature.is_some())
            && (existing.target.is_none() || existing.target == self.platforms());
        (!fits).then(|| format!("has `{}` under another name, or not in all builds", existing.name))
    }

    /// Returns the platforms that get the dependency; `None` if all do.
    pub(super) fn platforms(&self) -> Option<String> {
        if self.excludes_wasm {
            return Some(format!("cfg({NOT_WASM})"));
        }
        // A library has actors only where it has ractor.
        let ractors: Vec<_> = self.member.ractors().collect();
        let [ractor] = ractors.as_slice() else { return None };
        ractor.target.clone().filter(|_| self.programs.is_empty())
    }

    /// Returns the attribute for the actors.
    pub(super) fn attribute(&self) -> String {
        let ractor = self.member.ractors().map(Dependency::key).find(|key| *key != "ractor");
        let arguments = ractor.map_or_default(|name| format!("(ractor = {name})"));
        let observed = format!("{}::observed{arguments}", self.needed.name).replace('-', "_");
        match self.condition() {
            Some(condition) => format!("#[cfg_attr({condition}, {observed})]"),
            None => format!("#[{observed}]"),
        }
    }

    /// Returns the lines that start the observer.
    pub(super) fn start_lines(&self) -> Vec<String> {
        let gate = self.condition().map(|condition| format!("#[cfg({condition})]"));
        gate.into_iter().chain([String::from("arsenal::observe();")]).collect()
    }

    /// Returns true if the command adds those lines to a file. The owner of a crate that has `arsenal` already has
    /// decided where it starts.
    pub(super) fn starts_in(&self, file: &SourceFile) -> bool {
        let mut roots = self.programs.iter().filter_map(|program| self.code.root_of(program));
        self.existing().is_none()
            && file.opening_of_main().is_some()
            && !starts_arsenal(file)
            && roots.any(|root| root.path == file.path)
    }

    /// Returns the predicate of the builds that have Arsenal; `None` if all do.
    fn condition(&self) -> Option<String> {
        match self.feature {
            Some(name) if self.excludes_wasm => {
                Some(format!("all(feature = \"{name}\", {NOT_WASM})"))
            }
            Some(name) => Some(format!("feature = \"{name}\"")),
            None => self.excludes_wasm.then(|| NOT_WASM.to_owned()),
        }
    }
}

/// Returns true if a file seems to start the observer.
pub(super) fn starts_arsenal(file: &SourceFile) -> bool {
    file.mentions("arsenal")
        && ["observe()", "Observer::new()"].iter().any(|call| file.text.contains(call))
}
