//! `arsenal new experiment`: writes the file of an experiment, its schema for editors, and a test in the program.

use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
};

use clap::Args;

use super::{
    actor_experiment,
    changes::{Changes, shown},
    command::print,
    error::NewError,
    workspace::Package,
};
use crate::{offer::SEARCH, saved};

/// The maximum length of the name of an experiment, as its schema has it.
const NAME_LENGTH_MAX: usize = 64;

/// The name of the file with the JSON Schema, which lies beside the experiments.
const SCHEMA_FILE: &str = "experiment.schema.json";

/// The setup, load, checks and cleanup with which each new experiment on nodes ends, mostly as comments.
const STEPS: &str = include_str!("experiments/steps.toml");

/// The duration and the faults of an experiment on nodes that is not ready-made.
const RANDOM_FAULTS: &str = include_str!("experiments/random.toml");

/// The flags of `arsenal new experiment`.
#[derive(Args, Clone, Debug)]
pub(crate) struct ExperimentFlags {
    /// Name of the experiment and of its file
    name: String,

    /// Prints the changes as a diff, and writes nothing
    #[arg(long)]
    dry_run: bool,
}

/// Writes a new experiment into the package around `folder`, or into `folder` itself if there is no package.
pub(crate) fn add_experiment(
    flags: &ExperimentFlags,
    folder: &Path,
    output: &mut dyn Write,
) -> Result<(), NewError> {
    let name = normalized_name(&flags.name)?;
    let folder = folder.canonicalize().map_err(NewError::at(folder))?;
    let package = Package::around(&folder).ok();
    let root = package.as_ref().map_or(&folder, |package| &package.folder);
    let experiments_folder = root.join("experiments");
    let file = experiments_folder.join(format!("{name}.toml"));

    // Only a program that can search knows the schema.
    let schema = SEARCH.get().map(|offer| format!("{:#}\n", (offer.schema)()));
    let directive =
        if schema.is_some() { format!("#:schema ./{SCHEMA_FILE}\n\n") } else { String::new() };
    let mut changes = Changes::default();
    let node_faults = ready_faults(&name);
    let of_actors = match node_faults {
        Some(_) => None,
        None => actor_experiment::text(&name, &folder)?,
    };
    let of_nodes = format!("{}\n{STEPS}", node_faults.unwrap_or(RANDOM_FAULTS));
    let body = of_actors.as_ref().unwrap_or(&of_nodes);
    changes.create(file.clone(), format!("{directive}name = \"{name}\"\n{body}"))?;
    if let Some(schema) = schema {
        write_schema(experiments_folder.join(SCHEMA_FILE), schema, &mut changes)?;
    }

    let mut program = "arsenal";
    let mut remark = None;
    // A search starts none of the program's actors, so its test would find none to kill.
    match package.as_ref().filter(|_| of_actors.is_none()) {
        Some(package) if can_search(package) => {
            program = "cargo run --";
            remark = add_test(package, &name, &mut changes);
        }
        Some(_) => {
            remark = Some(String::from(
                "To search with its own actors, the crate needs the feature `cluster` of `arsenal`.",
            ));
        }
        None => {}
    }
    if flags.dry_run {
        return print(&changes.preview(&folder), output);
    }

    let mut report = changes.write(&folder)?;
    report.extend(remark);
    let file = shown(&file, &folder);
    report.push(match of_actors {
        Some(_) => actor_experiment::next_steps(&file),
        None => next_steps(program, &file),
    });
    print(&report, output)
}

/// Returns the commands that run an experiment with faults of nodes.
fn next_steps(program: &str, file: &str) -> String {
    format!(
        "\nNext, put your own operations into the file. Then:\n  {program} experiment search {file}   # on simulated nodes\n  \
         {program} experiment run {file}      # on nodes that are running"
    )
}

/// Returns the name that the user has typed in lower case and with hyphens: `Lost_node.toml` becomes `lost-node`.
fn normalized_name(typed: &str) -> Result<String, NewError> {
    let name = typed.trim().to_lowercase().trim_end_matches(".toml").replace([' ', '_'], "-");
    let is_word =
        |word: &str| !word.is_empty() && word.chars().all(|letter| letter.is_ascii_alphanumeric());
    if name.len() > NAME_LENGTH_MAX || !name.split('-').all(is_word) {
        return Err(NewError::usage(format!(
            "the name has up to {NAME_LENGTH_MAX} letters, digits and `-`, as in `lost-node`"
        )));
    }
    Ok(name)
}

/// Returns the duration and the faults of the ready-made experiment on nodes that has this name.
fn ready_faults(name: &str) -> Option<&'static str> {
    Some(match name {
        "lost-node" => include_str!("experiments/lost-node.toml"),
        "partition" => include_str!("experiments/partition.toml"),
        "slow-link" => include_str!("experiments/slow-link.toml"),
        "rolling-restart" => include_str!("experiments/rolling-restart.toml"),
        "full-disk" => include_str!("experiments/full-disk.toml"),
        _ => return None,
    })
}

/// Creates the file of the schema, or replaces the schema of an earlier version.
fn write_schema(path: PathBuf, schema: String, changes: &mut Changes) -> Result<(), NewError> {
    match fs::read_to_string(&path) {
        Ok(old_schema) => changes.change(path, old_schema, schema),
        Err(_) => changes.create(path, schema)?,
    }
    Ok(())
}

/// Returns true if a package depends on `arsenal` with a feature that brings `experiment search`.
fn can_search(package: &Package) -> bool {
    let manifest = package.table().unwrap_or_default();
    let dependencies = manifest.get("dependencies");
    let Some(own_entry) = dependencies.and_then(|dependencies| dependencies.get("arsenal")) else {
        return false;
    };
    // The features of the package add to those that it inherits from its workspace.
    let entries = [own_entry].into_iter().chain(package.inherited.get("arsenal"));
    let mut features = entries.filter_map(|entry| entry.get("features")?.as_array()).flatten();
    features.any(|feature| matches!(feature.as_str(), Some("cluster" | "search")))
}

/// Adds `repeatable!` and a test that runs the search to `main.rs`. Returns a remark if the user has to do a part of that.
fn add_test(package: &Package, name: &str, changes: &mut Changes) -> Option<String> {
    let path = package.folder.join("src/main.rs");
    let call = format!("search(\"experiments/{name}.toml\", 10)");
    let Ok(old_text) = fs::read_to_string(&path) else {
        return Some(format!(
            "In a test program, write `arsenal::repeatable!();`, and call `arsenal::testing::{call}`."
        ));
    };

    let mut paragraphs = vec![old_text.trim_end().replace("\r\n", "\n")];
    if !old_text.contains("repeatable!") {
        paragraphs.push(String::from(
            "// Lets the seeds of experiments repeat exactly.\narsenal::repeatable!();",
        ));
    }
    // A program that builds a `Program` has states or components, and only the user knows which of them a test needs.
    let uses_plain_run = old_text.contains("arsenal::run()");
    let signature = format!("fn experiment_{}()", name.replace('-', "_"));
    if uses_plain_run && !old_text.contains(&signature) {
        paragraphs.push(format!("#[test]\n{signature} {{\n    arsenal::testing::{call};\n}}"));
    }
    let new_text = saved::like(&old_text, &(paragraphs.join("\n\n") + "\n"));
    changes.change(path, old_text, new_text);

    (!uses_plain_run).then(|| format!("In a test, call `.{call}` on your `Program`."))
}
