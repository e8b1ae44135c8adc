//! The names by which the command line knows the operations of a catalogue.
//!
//! Every operation is taken under the words of its own name, as in `process stop`. A built-in operation may have other words,
//! which help then shows in their place: `actor stop`.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{
    lean::CollectInserting as _,
    vocabulary::{CommandName, command_of},
};

use super::{Catalogue, Operation};

/// An operation under one of its names.
#[derive(Clone, Debug)]
pub(crate) struct NamedOperation<'a> {
    pub(crate) name: CommandName,
    pub(crate) operation: &'a Operation,
}

impl NamedOperation<'_> {
    /// Returns true if help shows the operation under another name.
    pub(crate) fn is_alias(&self) -> bool {
        self.name != self.operation.command
    }
}

impl Catalogue {
    /// Gives each built-in operation the words of the vocabulary, unless an operation of the program is in their way.
    pub(super) fn with_command_names(mut self) -> Self {
        let of_program = self.operations().filter(|operation| !operation.is_built_in());
        let taken_names: BTreeSet<CommandName> =
            of_program.map(|operation| operation.command.clone()).collect_inserting();
        let taken_groups: BTreeSet<&str> =
            taken_names.iter().map(|name| name.group.as_str()).collect_inserting();
        for operation in self.operations.values_mut().filter(|operation| operation.is_built_in()) {
            let literal = CommandName::spelled_like(&operation.name);
            let preferred = command_of(&operation.name);
            let joins_group_of_program =
                preferred.group != literal.group && taken_groups.contains(preferred.group.as_str());
            let is_in_the_way = joins_group_of_program || taken_names.contains(&preferred);
            operation.command = if is_in_the_way { literal } else { preferred };
        }
        self
    }

    /// Returns the operations under all their names, by the first word of the name.
    pub(crate) fn by_group(&self) -> BTreeMap<String, Vec<NamedOperation<'_>>> {
        let mut groups: BTreeMap<String, Vec<NamedOperation<'_>>> = BTreeMap::new();
        for operation in self.operations() {
            let literal = CommandName::spelled_like(&operation.name);
            let alias = Some(literal).filter(|literal| *literal != operation.command);
            for name in [operation.command.clone()].into_iter().chain(alias) {
                let group = groups.entry(name.group.clone()).or_default();
                let place = group.partition_point(|earlier| earlier.name < name);
                group.insert(place, NamedOperation { name, operation });
            }
        }
        groups
    }

    /// Returns a text with the command in place of each built-in operation that the text names in backticks.
    pub(crate) fn with_commands_in(&self, text: &str) -> String {
        let translated = text.split('`').enumerate().map(|(index, part)| {
            let is_in_backticks = index % 2 == 1;
            match self.get(part).filter(|operation| is_in_backticks && operation.is_built_in()) {
                Some(operation) => operation.command.to_string(),
                None => part.to_owned(),
            }
        });
        translated.collect::<Vec<String>>().join("`")
    }

    /// Returns the operation whose name or alias has these words.
    pub(crate) fn called_by_words(&self, words: &str) -> Option<&Operation> {
        let name = CommandName::parse(words);
        let by_name = self.operations().find(|operation| operation.command == name);
        by_name.or_else(|| {
            let mut built_in = self.operations().filter(|operation| operation.is_built_in());
            built_in.find(|operation| CommandName::spelled_like(&operation.name) == name)
        })
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::vocabulary::BUILT_IN_TAGS;

    use super::*;
    use crate::catalogue::Details;

    #[test]
    fn no_two_built_in_operations_share_a_name_or_an_alias() {
        let catalogue = Catalogue::built_in();
        assert!(catalogue.operations().all(Operation::is_built_in), "add the tag to BUILT_IN_TAGS");
        assert!(
            BUILT_IN_TAGS.iter().all(|tag| catalogue.operations().any(|one| one.tag() == *tag))
        );
        for group in catalogue.by_group().into_values() {
            for pair in group.windows(2) {
                assert_ne!(pair[0].name, pair[1].name);
                assert!(pair[0].name.verb.is_some(), "`{}` is a group, too", pair[0].name);
            }
        }
    }

    #[test]
    fn a_text_names_commands_in_place_of_operations() {
        let text = Catalogue::built_in().with_commands_in("`process.stop`, `a.b` or process.stop`");
        assert_eq!(text, "`actor stop`, `a.b` or process.stop`");
    }

    #[test]
    fn a_built_in_operation_leaves_the_program_its_words() {
        let own = |name: &str| Operation::served(name.into(), String::new(), Details::default());
        let served = vec![own("actor.list"), own("status.set"), own("sandbox.show")];
        let catalogue = Catalogue::built_in().overlaid(served);
        let command = |name: &str| catalogue.get(name).unwrap().command.to_string();
        assert_eq!(command("actor.list"), "actor list");
        assert_eq!(command("process.stop"), "process stop");
        assert_eq!(command("cluster.health"), "cluster health");
        assert_eq!(command("sandbox.inspect"), "sandbox inspect");
        assert_eq!(command("sandbox.fault"), "sandbox inject-fault");
    }
}
