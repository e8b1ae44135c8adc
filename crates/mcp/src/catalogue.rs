//! The operations that clients may see: those of this server, or those of another cluster.

use std::sync::Arc;

use arsenal_core::{
    described::{ApiDocument, DescribedOperation, DescribedScheme, search},
    lean::SharedSort as _,
    nearest::{nearest, text_distance},
    offers::Offers,
    registry::Registry,
};

/// The documented operations of the current API version.
#[derive(Clone, Debug)]
pub(crate) struct Catalogue {
    /// The operations, sorted by name.
    operations: Vec<Arc<DescribedOperation>>,
    /// The schemes of the callers of these operations, each once.
    schemes: Vec<DescribedScheme>,
    /// False in a program that only serves its own operations, and for outsiders, who learn nothing of a cluster.
    pub(crate) has_cluster: bool,
    /// True if the catalogue has only what callers without a token of Arsenal may see.
    pub(crate) is_for_outsiders: bool,
}

impl Catalogue {
    /// Returns the operations of this program.
    pub(crate) fn new(registry: &Registry) -> Self {
        let own = registry.documented().in_api_version();
        let operations =
            own.operations().iter().map(|spec| Arc::new(DescribedOperation::from(*spec)));
        Self::of(operations.collect(), !registry.is_standalone())
    }

    /// Returns the operations of this program that outsiders may call.
    pub(crate) fn for_outsiders(registry: &Registry) -> Self {
        Self { has_cluster: false, is_for_outsiders: true, ..Self::new(&registry.for_outsiders()) }
    }

    /// Returns the operations of another cluster. No credential of a caller is sent there, so it has no schemes.
    pub(crate) fn of_other_cluster(document: &ApiDocument) -> Self {
        Self { schemes: Vec::new(), ..Self::of(document.operations.clone(), document.has_cluster) }
    }

    fn of(operations: Vec<Arc<DescribedOperation>>, has_cluster: bool) -> Self {
        let schemes = schemes_of(&operations);
        Self { operations, schemes, has_cluster, is_for_outsiders: false }
    }

    /// Adds the operations that only other nodes have, as far as the clients of this catalogue may see them.
    pub(crate) fn with(&self, offers: &Offers) -> Self {
        let mut operations = Vec::new();
        if self.is_for_outsiders {
            // These replace the linked operations for runs, whose requests cannot be passed on to another node.
            operations.extend(offers.for_run_owners.iter().cloned());
        }
        let added = offers.added.iter();
        let visible =
            added.filter(|operation| !self.is_for_outsiders || operation.audience.is_open());
        operations.extend(visible.chain(&self.operations).cloned());
        let schemes = schemes_of(&operations);
        // The sort is stable, so the first of several with one name stays.
        operations.shared_sort_by(|left, right| left.name.cmp(&right.name));
        operations.dedup_by(|later, earlier| later.name == earlier.name);
        Self { operations, schemes, ..*self }
    }

    /// Returns the ways in which the program's own callers identify themselves.
    pub(crate) fn schemes(&self) -> &[DescribedScheme] {
        &self.schemes
    }

    /// Returns the schemes whose credentials are in the answer of an operation.
    pub(crate) fn issued_by(
        &self,
        operation: &DescribedOperation,
    ) -> impl Iterator<Item = &DescribedScheme> {
        self.schemes.iter().filter(|scheme| scheme.issuers.contains(&operation.name))
    }

    /// Returns the operation with this name, as Arsenal spells it or as tools are named.
    pub(crate) fn get(&self, name: &str) -> Option<&Arc<DescribedOperation>> {
        let by_tool = || self.operations.iter().find(|spec| tool_name(spec) == name);
        self.operations.iter().find(|spec| spec.name == name).or_else(by_tool)
    }

    /// Returns true if Arsenal's own operation with this name is there, and the program has not replaced it.
    pub(crate) fn has_built_in(&self, name: &str) -> bool {
        self.operations.iter().any(|spec| spec.name == name && spec.is_built_in)
    }

    /// Returns true if this server can read other clusters. False for the catalogue of another cluster, because a
    /// request is relayed only once.
    pub(crate) fn reads_other_clusters(&self) -> bool {
        self.operations.iter().any(|operation| {
            let is_linked = operation.spec().is_some();
            operation.name == "clusters.list" && operation.is_built_in && is_linked
        })
    }

    pub(crate) fn operations(&self) -> &[Arc<DescribedOperation>] {
        &self.operations
    }

    /// Returns the names of operations that are spelled most like a name.
    pub(crate) fn nearest(&self, name: &str) -> Vec<&str> {
        let names = self.operations.iter().map(|operation| operation.name.as_str());
        nearest(names, |candidate| text_distance(name, candidate))
    }

    /// Returns the operations that match a text, best match first. If no operation contains all
    /// words, returns the operations that contain the most.
    pub(crate) fn search(&self, text: &str) -> Vec<Arc<DescribedOperation>> {
        let with_all_words = search(self.operations.clone(), text);
        if !with_all_words.is_empty() {
            return with_all_words;
        }
        let words = text.split_whitespace().filter(|word| word.len() >= WORD_LENGTH_MIN);
        let matches_by_word: Vec<Vec<_>> =
            words.map(|word| search(self.operations.clone(), word)).collect();
        let mut ranked = Vec::new();
        for operation in &self.operations {
            let is_among = |matches: &&Vec<Arc<DescribedOperation>>| {
                matches.iter().any(|other| other.name == operation.name)
            };
            let word_count = matches_by_word.iter().filter(is_among).count();
            if word_count > 0 {
                ranked.push((word_count, Arc::clone(operation)));
            }
        }
        ranked.shared_sort_by_key(|(word_count, _)| std::cmp::Reverse(*word_count));
        ranked.into_iter().map(|(_, operation)| operation).collect()
    }
}

/// Returns the schemes of some operations, each once.
fn schemes_of(operations: &[Arc<DescribedOperation>]) -> Vec<DescribedScheme> {
    let mut schemes = Vec::new();
    for scheme in operations.iter().flat_map(|operation| &operation.schemes) {
        if !schemes.contains(scheme) {
            schemes.push(scheme.clone());
        }
    }
    schemes
}

/// Minimum length of a word that counts by itself. Shorter words, such as `a` and `of`, occur in every description.
const WORD_LENGTH_MIN: usize = 4;

/// Returns the name of the tool for an operation. Some clients accept only letters, digits and
/// underscores.
pub(crate) fn tool_name(spec: &DescribedOperation) -> String {
    spec.name.replace(['.', '-'], "_")
}
