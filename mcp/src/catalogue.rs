//! The operations that clients may see.

use arsenal_core::{registry::Registry, spec::OperationSpec};

/// The documented operations of the current API version.
#[derive(Clone, Debug)]
pub(crate) struct Catalogue {
    registry: Registry,
    /// False in a program that only serves its own operations.
    pub(crate) has_cluster: bool,
}

impl Catalogue {
    pub(crate) fn new(registry: &Registry) -> Self {
        Self {
            registry: registry.documented().in_api_version(),
            has_cluster: !registry.is_standalone(),
        }
    }

    /// Returns the operation with this name, as Arsenal spells it or as tools are named.
    pub(crate) fn get(&self, name: &str) -> Option<&'static OperationSpec> {
        let by_tool = || self.operations().iter().find(|spec| tool_name(spec) == name).copied();
        self.registry.get(name).or_else(by_tool)
    }

    pub(crate) fn operations(&self) -> &[&'static OperationSpec] {
        self.registry.operations()
    }

    pub(crate) fn nearest(&self, name: &str) -> Vec<&'static str> {
        self.registry.nearest(name)
    }

    /// Returns the operations that match a text, best match first. If no operation contains all
    /// words, returns those that contain the most.
    pub(crate) fn search(&self, text: &str) -> Vec<&'static OperationSpec> {
        let found = self.registry.search(text);
        if !found.is_empty() {
            return found;
        }
        let words = text.split_whitespace().filter(|word| word.len() >= WORD_LENGTH_MIN);
        let of_words: Vec<Vec<_>> = words.map(|word| self.registry.search(word)).collect();
        let matches = |spec: &OperationSpec| {
            of_words.iter().filter(|found| found.iter().any(|one| one.name == spec.name)).count()
        };
        let counted = self.operations().iter().map(|spec| (matches(spec), *spec));
        let mut counted: Vec<_> = counted.filter(|(count, _)| *count > 0).collect();
        counted.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
        counted.into_iter().map(|(_, spec)| spec).collect()
    }
}

/// Shorter words, such as `a` and `of`, occur in every description.
const WORD_LENGTH_MIN: usize = 4;

/// Returns the name of the tool for an operation. Some clients accept only letters, digits and
/// underscores.
pub(crate) fn tool_name(spec: &OperationSpec) -> String {
    spec.name.replace(['.', '-'], "_")
}
