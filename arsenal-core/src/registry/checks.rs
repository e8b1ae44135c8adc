//! Checks that a catalogue must pass before it is served. Each check reports all problems that it
//! finds.

use std::collections::BTreeMap;

use super::{error::whence, openness, places, routes, schemas, unenforced, values};
use crate::{
    answer::Gather,
    spec::{Location, OperationSpec, Parameter, Rule, Target},
};

/// Parameters that core itself sets to fill a page over all nodes.
const PAGE_PARAMETERS: [&str; 2] = ["limit", "cursor"];

/// Prefix of names that is reserved for the framework's headers.
const RESERVED_PREFIX: &str = "arsenal";

/// Returns everything that is wrong with a catalogue, sorted by name.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    if operations.is_empty() {
        return vec![String::from(
            "no operation is linked; write one with `#[operation]`, and name other crates of operations with `operations!`",
        )];
    }
    let mut problems = duplicate_names(operations);
    problems.extend(routes::problems(operations));
    for spec in operations {
        let found = parameter_problems(spec)
            .chain(target_problem(spec))
            .chain(status_problem(spec))
            .chain(error_problems(spec));
        problems.extend(found.map(|problem| format!("{}: {problem}", whence(spec))));
    }
    problems.extend(unknown_replacements(operations));
    problems.extend(openness::problems(operations));
    problems.extend(places::problems(operations));
    problems.extend(schemas::problems(operations));
    problems.extend(unenforced::problems(operations));
    problems.extend(values::problems(operations));
    problems
}

fn duplicate_names(operations: &[&'static OperationSpec]) -> Vec<String> {
    let mut first_position: BTreeMap<&str, usize> = BTreeMap::new();
    let mut problems = Vec::new();
    for (position, spec) in operations.iter().enumerate() {
        if let Some(other) = first_position.get(spec.name).and_then(|first| operations.get(*first))
        {
            let at = &other.source;
            problems.push(format!(
                "{} has the same name as the operation at {}:{}",
                whence(spec),
                at.file,
                at.line
            ));
        } else {
            first_position.insert(spec.name, position);
        }
    }
    problems
}

fn unknown_replacements(operations: &[&'static OperationSpec]) -> Vec<String> {
    let unknown = |spec: &&'static OperationSpec| {
        let name = spec.versions.replaced_by?;
        let is_known = operations.iter().any(|other| other.name == name);
        let problem = || format!("{} is replaced by `{name}`, which does not exist", whence(spec));
        (!is_known).then(problem)
    };
    operations.iter().filter_map(unknown).collect()
}

fn parameter_problems(spec: &'static OperationSpec) -> impl Iterator<Item = String> {
    spec.parameters.iter().flat_map(|parameter| {
        let reserved =
            parameter.name.to_ascii_lowercase().starts_with(RESERVED_PREFIX).then(|| {
                format!(
                    "parameter `{}` starts with the reserved `{RESERVED_PREFIX}`",
                    parameter.name
                )
            });
        reserved.into_iter().chain(bad_patterns(parameter))
    })
}

fn bad_patterns(parameter: &Parameter) -> impl Iterator<Item = String> {
    let name = parameter.name;
    let of_items = parameter.rules.iter().flat_map(|rule| match rule {
        Rule::Items(rules) => rules,
        Rule::Range { .. } | Rule::Length { .. } | Rule::Pattern(_) => &[][..],
    });
    parameter.rules.iter().chain(of_items).filter_map(move |rule| match rule {
        Rule::Pattern(pattern) => pattern
            .error()
            .map(|error| format!("the pattern of `{name}` is not a regular expression: {error}")),
        Rule::Range { .. } | Rule::Length { .. } | Rule::Items(_) => None,
    })
}

/// Returns problems with the parameters that the target or the gathering needs.
fn target_problem(spec: &'static OperationSpec) -> impl Iterator<Item = String> {
    let chosen = match spec.target {
        Target::Node { parameter }
        | Target::Owner { parameter }
        | Target::AllNodes { only: Some(parameter) } => Some(parameter),
        Target::AllNodes { only: None } | Target::Here | Target::Any => None,
    };
    let merges_pages =
        matches!((spec.target, spec.gather), (Target::AllNodes { .. }, Gather::Pages));
    let unknown = chosen
        .filter(|name| spec.parameter(name).is_none())
        .map(|name| format!("its target names the parameter `{name}`, which does not exist"));
    let paged = PAGE_PARAMETERS.into_iter().filter(move |_| merges_pages);
    let unpaged = paged
        .clone()
        .filter(|name| spec.parameter(name).is_none())
        .map(|name| format!("it returns pages of all nodes, but has no parameter `{name}`"));
    let unseen = chosen.into_iter().chain(paged).filter(|name| !is_seen_by_plan(spec, name));
    let unseen =
        unseen.map(|name| format!("its parameter `{name}` must be in the path or the query"));
    unknown.into_iter().chain(unpaged).chain(unseen).chain(owner_problem(spec))
}

/// A parameter whose owner is looked up must not be optional.
fn owner_problem(spec: &'static OperationSpec) -> Option<String> {
    let Target::Owner { parameter } = spec.target else { return None };
    let is_optional = spec.parameter(parameter).is_some_and(|declared| !declared.is_required());
    is_optional
        .then(|| format!("its target is the owner of `{parameter}`, but requests may omit it"))
}

/// Returns true if the parameter can be read before the body is decoded: nodes are chosen and pages
/// are split before that.
fn is_seen_by_plan(spec: &OperationSpec, name: &str) -> bool {
    spec.parameter(name)
        .is_none_or(|parameter| matches!(parameter.location, Location::Path | Location::Query))
}

fn status_problem(spec: &'static OperationSpec) -> Option<String> {
    let status = spec.status;
    (!(200..300).contains(&status)).then(|| format!("the status {status} is not a success status"))
}

/// Checks errors that the derive macro cannot check, because they were listed by hand or come from
/// several types.
fn error_problems(spec: &'static OperationSpec) -> impl Iterator<Item = String> {
    let cases = (spec.error_cases)();
    let no_failures = cases.iter().filter(|case| !(400..600).contains(&case.status)).map(|case| {
        format!("the status {} of its error `{}` is not an error status", case.status, case.code)
    });
    let ambiguous = cases.iter().enumerate().filter_map(|(index, case)| {
        let before = cases.iter().take(index);
        let other = before
            .into_iter()
            .find(|other| other.code == case.code && other.status != case.status)?;
        Some(format!(
            "its error `{}` has the statuses {} and {}",
            case.code, other.status, case.status
        ))
    });
    no_failures.chain(ambiguous)
}
