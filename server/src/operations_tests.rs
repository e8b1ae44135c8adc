//! Generates the list of operations in `docs/operations.md` from the registry.

use std::{collections::BTreeMap, fmt::Write as _};

use arsenal_core::{
    registry::Registry,
    spec::{Location, OperationSpec},
    vocabulary::command_of,
};

use crate::docs_tables;

#[test]
fn operations_are_listed_as_they_are_registered() {
    let registry = Registry::from_linked().unwrap().documented();
    let mut groups: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for spec in registry.operations() {
        groups.entry(command_of(spec.name).group).or_default().push(row(spec));
    }
    let mut text = String::new();
    for (group, mut rows) in groups {
        rows.sort();
        let head = "| Command | Result | Operation and route | Role |\n|---|---|---|---|";
        write!(text, "\n### {group}\n\n{head}\n{}", rows.concat()).unwrap();
    }
    text.push('\n');
    docs_tables::check("operations.md", "operations", &text);
}

fn row(spec: &OperationSpec) -> String {
    let in_path = spec.parameters.iter().filter(|parameter| parameter.location == Location::Path);
    let values = in_path
        .fold(String::new(), |values, parameter| values + " " + &parameter.name.to_uppercase());
    let role = spec.access.as_str();
    format!(
        "| `{}{values}` | {} | `{}`<br>`{} {}` | {role} |\n",
        command_of(spec.name),
        spec.summary.trim_end_matches('.'),
        spec.name,
        spec.method.as_str(),
        spec.path,
    )
}
