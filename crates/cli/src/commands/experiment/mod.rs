//! The extras of the commands that take a file: `experiment run`, `experiment plan` and `experiment import`.
//!
//! A run lives on the node that receives its request, and the command follows it there. So `experiment run` first asks
//! for the plan, which names a node that no fault hits, and sends the request to that node.

mod file_kind;

use std::path::PathBuf;

use arsenal_client::{About, Client, Method, Request};
use clap::{Arg, ArgMatches, value_parser};

use super::{arguments::refuse_large, flags::CommonFlags, lines::Document, size::is_from_cluster};
use crate::{
    catalogue::Details,
    error::Failure,
    output::{Tree, cell, say},
};

/// The path of `experiment.run`.
const RUN_PATH: &str = "/api/v1/cluster/experiments";

/// The path of `experiment.plan`.
const PLAN_PATH: &str = "/api/v1/cluster/experiment-plans";

/// The path of `experiment.import`.
const IMPORT_PATH: &str = "/api/v1/cluster/experiment-imports";

/// The id of the positional argument for the file.
const FILE_ARGUMENT: &str = "experiment-file";

/// Returns the positional argument that stands for `--file`, if the operation is one of the three.
pub(super) fn argument(details: &Details) -> Option<Arg> {
    if !takes_file(details) {
        return None;
    }
    let argument = Arg::new(FILE_ARGUMENT)
        .value_name("FILE")
        .value_parser(value_parser!(PathBuf))
        .conflicts_with("file")
        .help("The file, as with --file");
    Some(argument)
}

/// Returns true for the three operations. `experiment.list` has the same path as `experiment.run`, but no body.
fn takes_file(details: &Details) -> bool {
    details.has_body() && [RUN_PATH, PLAN_PATH, IMPORT_PATH].contains(&details.path.as_str())
}

/// Reads the file of one of the three operations. Returns `None` for other operations, and if no file is given.
///
/// `--file` is taken out of `flags`, so that the file is not read a second time.
pub(super) fn document(
    details: &Details,
    matches: &ArgMatches,
    flags: &mut CommonFlags,
) -> Result<Option<Document>, Failure> {
    if !takes_file(details) {
        return Ok(None);
    }
    let positional: Option<PathBuf> = matches.get_one(FILE_ARGUMENT).cloned();
    let Some(path) = positional.or_else(|| flags.request.file.take()) else { return Ok(None) };
    let document = if details.path == IMPORT_PATH {
        Document::read_replay(&path)?
    } else {
        Document::read_experiment(&path)?
    };
    Ok(Some(document))
}

/// Has the server validate the file. For a run, also directs the request to the runner and says what will happen.
///
/// # Errors
///
/// The server refuses the file. Its mistakes are shown at their lines.
pub(super) async fn prepare(
    client: &Client,
    details: &Details,
    document: &Document,
    flags: &mut CommonFlags,
) -> Result<(), Failure> {
    refuse_large(details, &document.value)?;
    // Neither request changes anything. The real request would report a mistake of the file as that of a flag.
    let request = if details.path == IMPORT_PATH {
        Request::new(Method::POST, IMPORT_PATH).dry_run()
    } else {
        Request::new(Method::POST, PLAN_PATH)
    };
    let plan = match client.call::<Tree>(&request.json(document.value.clone())).await {
        Ok(answer) => answer,
        // A program that reads the output gets the problem of the server unchanged.
        Err(error) if !flags.output.drops_data() => return Err(Failure::from(error)),
        Err(error) => return Err(with_lines(Failure::from(error), document)),
    };
    if details.path != RUN_PATH {
        return Ok(());
    }

    // A node that the user has chosen with `--node` stays. If it cannot be the runner, it says so itself.
    if let Some(runner) = other_runner(&plan.value, &plan.about) {
        flags.request.node.get_or_insert(runner);
    }
    // The answer of a dry run contains the plan anyway.
    if !flags.request.dry_run {
        announce(&plan.value);
    }
    Ok(())
}

/// Returns the runner of a plan, unless that is the server which has answered.
fn other_runner(plan: &Tree, about: &About) -> Option<String> {
    let runner = text_field(plan, "runner");
    (is_from_cluster(about) && runner != about.node).then_some(runner)
}

/// Replaces a failure that lists mistakes of the file by a failure that shows each mistake with its line.
fn with_lines(failure: Failure, document: &Document) -> Failure {
    let violations = failure.problem.iter().flat_map(|problem| &problem.violations);
    let mistakes: Vec<(&str, &str)> =
        violations.map(|violation| (&*violation.pointer, &*violation.message)).collect();
    if mistakes.is_empty() { failure } else { document.refuse(&mistakes) }
}

/// Prints the faults of a plan and its changes of real data to standard error, before the run starts.
fn announce(plan: &Tree) {
    let list = |name| plan.get(name).and_then(Tree::items).unwrap_or_default();
    let faults: Vec<String> =
        list("faults").iter().map(|fault| text_field(fault, "fault")).collect();
    let faults = if faults.is_empty() { String::from("none") } else { faults.join(", ") };
    say(format_args!("faults: {faults} ({})", text_field(plan, "blast_radius")));
    for change in list("changes") {
        say(format_args!("changes real data: {}", cell(change)));
    }
}

/// Returns a field of an object as printable text, which is empty if there is no such field.
fn text_field(object: &Tree, name: &str) -> String {
    object.get(name).map_or_default(cell)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_another_node_of_a_cluster_directs_a_run_to_its_runner() {
        let plan: Tree = serde_json::from_str(r#"{"runner":"b"}"#).unwrap();
        let answered_by =
            |node: &str| other_runner(&plan, &About { node: node.to_owned(), ..About::default() });
        assert_eq!(answered_by("a").as_deref(), Some("b"));
        assert_eq!(answered_by("b"), None);
        assert_eq!(answered_by(""), None, "a server without a cluster names no node");
    }
}
