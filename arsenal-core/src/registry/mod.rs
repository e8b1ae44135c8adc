//! The registry of all operations that are linked into this program: sorted, checked once at start,
//! immutable.

mod checks;
mod columns;
mod error;
mod newtypes;
mod openness;
mod places;
mod precedence;
mod routes;
mod schemas;
#[cfg(test)]
mod tests;
mod unenforced;
mod values;
mod versions;

use std::{
    collections::BTreeMap,
    sync::{Arc, LazyLock},
};

pub use error::RegistryError;
#[doc(hidden)]
pub use precedence::Replacement;
pub use routes::{DASHBOARD_PATH, OWN_PATHS};
pub use versions::TooNew;

use self::openness::Openness;
use crate::{
    answer::RUNS_PATH,
    context::Services,
    error::ErrorFormat,
    lean::SharedSort as _,
    nearest,
    openapi::DocumentHead,
    spec::{OperationSpec, Registration, Target, Version},
};

/// The catalogue of operations. It cannot be changed or removed at run time.
#[derive(Clone, Debug, Default)]
pub struct Registry {
    operations: Vec<&'static OperationSpec>,
    api_version: Option<Version>,
    /// The name and the version of the program, if it has set them.
    program: Option<(&'static str, &'static str)>,
    /// Set if the program has no cluster.
    is_standalone: bool,
    /// Set if the operations are no commands of the program itself.
    lacks_commands: bool,
    openness: Arc<Openness>,
    /// Set in the excerpt for callers without a token of Arsenal.
    is_for_outsiders: bool,
    error_format: Option<ErrorFormat>,
    head: Option<Arc<DocumentHead>>,
}

impl Registry {
    /// Creates the catalogue of all operations that the linker kept.
    ///
    /// # Errors
    /// All problems of the catalogue at once: see [`Registry::from_specs`].
    pub fn from_linked() -> Result<Self, RegistryError> {
        Self::from_specs(Self::linked().collect())
    }

    /// Returns all operations that the linker kept, in no order and without checks. For programs that
    /// only describe them: a node checks them when it starts.
    pub fn linked() -> impl Iterator<Item = &'static OperationSpec> {
        LINKED.operations.iter().copied()
    }

    /// Returns the built-in operations that are left out, because the program has their names, routes or tags.
    #[doc(hidden)]
    pub fn replaced() -> Vec<Replacement> {
        LINKED.replaced.clone()
    }

    /// Creates a catalogue of these operations. If any of them is a long operation, the catalogue also gets the
    /// built-in operations that inspect and cancel runs.
    ///
    /// # Errors
    /// All problems at once, each with file and line: an empty catalogue, a name or a route that
    /// two operations of one version share, a schema name that two types share, an answer without a
    /// schema, a pattern that is not a regular expression, a constraint in a schema that is not
    /// enforced, parameters that the framework cannot serve, and parameters whose values should
    /// come from an operation that does not list any.
    pub fn from_specs(mut operations: Vec<&'static OperationSpec>) -> Result<Self, RegistryError> {
        if operations.iter().any(|spec| spec.is_long()) {
            operations.retain(|spec| !is_for_runs(spec));
            operations.extend(registered().filter(|spec| is_for_runs(spec)));
            precedence::give_way(&mut operations);
        }
        operations.shared_sort_by_key(|spec| (spec.name, spec.source.file, spec.source.line));
        let problems = checks::problems(&operations);
        let api_version = versions::newest(&operations);
        RegistryError::unless_empty(problems)?;
        let openness = Arc::new(Openness::of(&operations));
        Ok(Self { operations, api_version, openness, ..Self::default() })
    }

    /// Creates the catalogue of a program without a cluster: its own linked operations. Its documents,
    /// headers and errors do not speak of nodes.
    ///
    /// # Errors
    /// As [`Registry::from_specs`], and each operation that needs a cluster.
    pub fn standalone() -> Result<Self, RegistryError> {
        Self::standalone_with(|_| false)
    }

    /// As [`Registry::standalone`], with those of Arsenal's operations that `is_wanted` selects.
    #[doc(hidden)]
    pub fn standalone_with(
        is_wanted: impl Fn(&OperationSpec) -> bool,
    ) -> Result<Self, RegistryError> {
        let (built_in, mut own): (Vec<_>, Vec<_>) =
            Self::linked().partition(|spec| spec.is_built_in());
        RegistryError::unless_empty(own.iter().filter_map(|spec| needs_cluster(spec)).collect())?;
        own.extend(built_in.into_iter().filter(|spec| is_wanted(spec)));
        Ok(Self { is_standalone: true, ..Self::from_specs(own)? })
    }

    /// Creates the catalogue of a program without a cluster that has only routes of axum.
    #[doc(hidden)]
    pub fn without_operations() -> Self {
        Self { is_standalone: true, ..Self::default() }
    }

    /// Returns true if the program has no cluster.
    pub const fn is_standalone(&self) -> bool {
        self.is_standalone
    }

    /// Records that the program has no commands for its operations, so that examples use `arsenal`.
    #[doc(hidden)]
    #[must_use]
    pub fn without_commands(self) -> Self {
        Self { lacks_commands: true, ..self }
    }

    /// Returns the name of the program whose commands call the operations.
    pub fn command(&self) -> &'static str {
        self.program.filter(|_| !self.lacks_commands).map_or("arsenal", |(name, _)| name)
    }

    /// Sets the name and the version of the program, which the documents show in their titles.
    #[must_use]
    pub fn of_program(self, name: &'static str, version: &'static str) -> Self {
        Self { program: Some((name, version)), ..self }
    }

    /// Returns the name and the version of the program, if it has set them.
    pub const fn program(&self) -> Option<(&'static str, &'static str)> {
        self.program
    }

    /// Returns the name and the version that documents show: that of the API, if it has one.
    pub(crate) fn title(&self) -> (&str, String) {
        let (name, version) = self.program.unwrap_or(("Arsenal", env!("CARGO_PKG_VERSION")));
        let name = self.head().and_then(|head| head.title.as_deref()).unwrap_or(name);
        let version = self.head().and_then(|head| head.version.as_deref()).unwrap_or(version);
        (name, self.api_version.map_or_else(|| version.to_owned(), |version| version.to_string()))
    }

    /// Returns all operations, sorted by name.
    pub fn operations(&self) -> &[&'static OperationSpec] {
        &self.operations
    }

    /// Returns the catalogue without internal operations, for documents and suggestions.
    #[must_use]
    pub fn documented(&self) -> Self {
        let mut documented = self.clone();
        documented.operations.retain(|spec| !spec.is_internal);
        documented
    }

    /// Returns the catalogue with only these operations.
    #[doc(hidden)]
    #[must_use]
    pub fn only(&self, specs: impl IntoIterator<Item = &'static OperationSpec>) -> Self {
        Self {
            operations: specs.into_iter().collect(),
            openness: Arc::clone(&self.openness),
            error_format: self.error_format.clone(),
            head: self.head.clone(),
            ..*self
        }
    }

    /// Returns the operation with this name.
    pub fn get(&self, name: &str) -> Option<&'static OperationSpec> {
        let index = self.operations.binary_search_by(|spec| spec.name.cmp(name)).ok()?;
        self.operations.get(index).copied()
    }

    /// Returns true if an operation has exactly this path, so that Arsenal must leave it to the program.
    #[doc(hidden)]
    pub fn has_path(&self, path: &str) -> bool {
        self.operations.iter().any(|spec| spec.path == path || spec.aliases.contains(&path))
    }

    /// Checks that no GET operation has one of these paths, which the server answers itself.
    ///
    /// # Errors
    /// All such operations, each with file and line.
    #[doc(hidden)]
    pub fn check_reads_are_free(&self, paths: &[&str]) -> Result<(), RegistryError> {
        RegistryError::unless_empty(routes::taken_reads(&self.operations, paths))
    }

    /// Returns the operations of each tag, sorted by tag and by name.
    pub fn by_tag(&self) -> BTreeMap<&'static str, Vec<&'static OperationSpec>> {
        let mut tags: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for spec in &self.operations {
            tags.entry(spec.tag).or_default().push(*spec);
        }
        tags
    }

    /// Returns the number of operations of each package. This is printed at start, so that a crate
    /// that the linker dropped is noticed.
    pub fn packages(&self) -> BTreeMap<&'static str, usize> {
        let mut packages = BTreeMap::new();
        for spec in &self.operations {
            *packages.entry(spec.source.package).or_default() += 1;
        }
        packages
    }

    /// Returns the names most similar to this one, nearest first; at most
    /// [`SUGGESTIONS_MAX`](crate::limits::SUGGESTIONS_MAX), and none if no name is near.
    pub fn nearest(&self, name: &str) -> Vec<&'static str> {
        nearest::nearest(self.operations.iter().map(|spec| spec.name), |candidate| {
            nearest::text_distance(name, candidate)
        })
    }

    /// Checks that a node has every value that an operation requires with `#[state]`.
    ///
    /// # Errors
    /// All missing values, each with the operation, the type, file and line.
    pub fn check_states(&self, services: &Services) -> Result<(), RegistryError> {
        let missing = |spec: &&'static OperationSpec| {
            let spec = *spec;
            spec.states
                .iter()
                .filter(|state| !(state.is_present)(services))
                .map(|state| {
                    let type_name = (state.type_name)();
                    format!(
                        "{}: the program has no state `{type_name}`; add it where it starts: \
                         `Program::new().state(…)`, or `Observer::new().state(…).start()` in \
                         place of `observe()`",
                        error::whence(spec)
                    )
                })
                .collect::<Vec<_>>()
        };
        RegistryError::unless_empty(self.operations.iter().flat_map(missing).collect())
    }
}

/// The linked operations, after the built-in ones have given way to those of the program.
struct Linked {
    operations: Vec<&'static OperationSpec>,
    replaced: Vec<Replacement>,
}

/// Giving way compares each built-in operation with each of the program, and one command asks for the result many times.
static LINKED: LazyLock<Linked> = LazyLock::new(|| {
    let mut operations: Vec<_> = registered().collect();
    let replaced = precedence::give_way(&mut operations);
    if !operations.iter().any(|spec| spec.is_long()) {
        operations.retain(|spec| !is_for_runs(spec));
    }
    Linked { operations, replaced }
});

fn registered() -> impl Iterator<Item = &'static OperationSpec> {
    inventory::iter::<Registration>().map(|entry| entry.spec)
}

/// Returns true for the operations that list, follow and cancel runs.
fn is_for_runs(spec: &OperationSpec) -> bool {
    spec.path.starts_with(RUNS_PATH) && spec.source.package == env!("CARGO_PKG_NAME")
}

fn needs_cluster(spec: &OperationSpec) -> Option<String> {
    let target = match spec.target {
        Target::Here | Target::Any => return None,
        Target::AllNodes { .. } => "all_nodes",
        Target::Node { .. } => "node(…)",
        Target::Owner { .. } => "owner(…)",
    };
    Some(format!(
        "{} has `target = {target}`, which needs a cluster: turn on the feature `cluster` of \
         `arsenal`, and start the program with `run` or `Embedding`",
        error::whence(spec)
    ))
}
