//! All blueprints that are linked into this program: sorted, checked once at start, immutable.

use std::fmt;

use arsenal_core::{lean::SharedSort as _, nearest::meant, spec::Source};

use crate::blueprint::{BlueprintRegistration, BlueprintSpec};

/// The blueprints, by name.
#[derive(Debug, Default)]
pub struct BlueprintCatalogue {
    blueprints: Vec<&'static BlueprintSpec>,
}

impl BlueprintCatalogue {
    /// Collects all functions with `#[blueprint]` in the crates of this program.
    pub fn from_linked() -> Result<Self, DuplicateBlueprint> {
        Self::new(inventory::iter::<BlueprintRegistration>.into_iter().map(|linked| linked.0))
    }

    /// Removes the built-in blueprints with these names.
    #[must_use]
    pub fn without(mut self, names: &[&str]) -> Self {
        self.blueprints.retain(|spec| !is_built_in(spec) || !names.contains(&spec.name));
        self
    }

    /// Returns the blueprint with this name.
    pub fn get(&self, name: &str) -> Option<&'static BlueprintSpec> {
        let index = self.blueprints.binary_search_by(|spec| spec.name.cmp(name)).ok()?;
        self.blueprints.get(index).copied()
    }

    /// Returns the error message for a name that no blueprint has.
    pub fn unknown(&self, name: &str) -> String {
        match meant(name, self.iter().map(|spec| spec.name)) {
            Some(near) => format!("no blueprint `{name}`; did you mean `{near}`?"),
            None => format!("no blueprint `{name}`; `blueprint list` lists the blueprints"),
        }
    }

    /// Returns all blueprints, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = &'static BlueprintSpec> {
        self.blueprints.iter().copied()
    }

    pub(crate) fn new(
        all: impl Iterator<Item = &'static BlueprintSpec>,
    ) -> Result<Self, DuplicateBlueprint> {
        let mut blueprints: Vec<_> = all.collect();
        // The linker's order is arbitrary. Sorting by source location makes error messages
        // repeatable.
        blueprints.shared_sort_by_key(|spec| {
            (spec.name, is_built_in(spec), spec.source.file, spec.source.line)
        });
        // Built-in blueprints give way to those of the program, so that a later version of Arsenal
        // does not take a name away.
        blueprints.dedup_by(|next, kept| next.name == kept.name && is_built_in(next));
        let twins = blueprints.iter().zip(blueprints.iter().skip(1));
        if let Some((first, second)) = twins.into_iter().find(|(a, b)| a.name == b.name) {
            let name = first.name;
            let first = first.source;
            let second = second.source;
            return Err(DuplicateBlueprint { name, first, second });
        }
        Ok(Self { blueprints })
    }
}

fn is_built_in(spec: &BlueprintSpec) -> bool {
    spec.source.package.starts_with("arsenal-")
}

/// The error if two blueprints have the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DuplicateBlueprint {
    /// The name.
    pub name: &'static str,
    /// Source location of the first blueprint.
    pub first: Source,
    /// Source location of the second blueprint.
    pub second: Source,
}

impl fmt::Display for DuplicateBlueprint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, first, second } = self;
        write!(formatter, "two blueprints are called `{name}`: ")?;
        write!(formatter, "{}:{} ({}) and ", first.file, first.line, first.package)?;
        write!(formatter, "{}:{} ({})", second.file, second.line, second.package)
    }
}

impl std::error::Error for DuplicateBlueprint {}

#[cfg(test)]
mod tests {
    use arsenal_core::error::OperationError;

    use super::*;

    const fn spec(name: &'static str, line: u32) -> BlueprintSpec {
        BlueprintSpec {
            name,
            summary: "",
            description: "",
            parameters: &[],
            check: |_| Ok(()),
            build: |_| Err(OperationError::internal()),
            source: Source { package: "shop", file: "src/till.rs", line },
        }
    }

    static WORKER: BlueprintSpec = spec("worker", 3);
    static CLERK: BlueprintSpec = spec("clerk", 9);
    static OTHER_WORKER: BlueprintSpec = spec("worker", 1);

    #[test]
    fn it_is_sorted_by_name() {
        let catalogue = BlueprintCatalogue::new([&WORKER, &CLERK].into_iter()).unwrap();
        assert_eq!(catalogue.iter().map(|spec| spec.name).collect::<Vec<_>>(), ["clerk", "worker"]);
        assert_eq!(catalogue.get("worker").map(|spec| spec.source.line), Some(3));
        assert!(catalogue.get("baker").is_none());
    }

    #[test]
    fn what_arsenal_brings_along_gives_way_and_can_be_left_out() {
        let source = Source { package: "arsenal-server", file: "z.rs", line: 1 };
        let built_in = |name| -> &'static BlueprintSpec {
            Box::leak(Box::new(BlueprintSpec { source, ..spec(name, 1) }))
        };
        let all = [built_in("worker"), &WORKER, built_in("stuck"), built_in("counter")];
        let catalogue = BlueprintCatalogue::new(all.into_iter()).unwrap();
        assert_eq!(catalogue.get("worker").unwrap().source.package, "shop");
        let rest = catalogue.without(&["stuck", "worker"]);
        assert_eq!(rest.iter().map(|spec| spec.name).collect::<Vec<_>>(), ["counter", "worker"]);
    }

    #[test]
    fn one_name_twice_is_refused_with_both_places() {
        let all = [&WORKER, &CLERK, &OTHER_WORKER];
        let refused = BlueprintCatalogue::new(all.into_iter()).unwrap_err();
        assert_eq!(
            refused.to_string(),
            "two blueprints are called `worker`: src/till.rs:1 (shop) and src/till.rs:3 (shop)"
        );
    }
}
