//! Tells the user what is left to do. Pure.

use std::path::Path;

use super::usage::{Usage, starts_arsenal};
use crate::new::{changes::shown, code::Unreadable, members::Target};

const PORTS: &str = "Programs that run together take the next free port from 4000; \
    `arsenal context list` names them for `--context`.";

const NO_PROGRAM: &str = "
A program that links these actors needs `arsenal` with the feature `actors`, and this line inside of its runtime:
  arsenal::observe();";

/// Returns the note on a file that was not searched.
pub(super) fn unreadable(Unreadable { path, reason }: &Unreadable, folder: &Path) -> String {
    format!("{} was left out, as it is not Rust in UTF-8: {reason}", shown(path, folder))
}

/// Returns a note for each unobserved actor of a crate that a macro writes.
pub(super) fn actors_in_macros(usage: &Usage<'_>, folder: &Path) -> Vec<String> {
    let attribute = usage.attribute();
    let mut notes = Vec::new();
    for file in &usage.code.files {
        let path = shown(&file.path, folder);
        for actor in
            file.outline.actors.iter().filter(|actor| actor.is_in_macro && !actor.is_observed)
        {
            let line = actor.position.line;
            notes.push(format!(
                "{path}:{line}: a macro writes this actor; add `{attribute}` by hand"
            ));
        }
    }
    notes
}

/// Returns the last part of the report: how each program gets its dashboard.
pub(super) fn programs(usages: &[Usage<'_>], folder: &Path) -> Vec<String> {
    let count: usize = usages.iter().map(|usage| usage.programs.len()).sum();
    if count == 0 {
        return vec![NO_PROGRAM.to_owned()];
    }
    let mut lines = vec![String::from(
        "\nWith `arsenal::observe()`, a program prints the address of its dashboard.",
    )];
    for usage in usages {
        lines.extend(usage.programs.iter().flat_map(|program| steps(usage, program, folder)));
    }
    if let Some(feature) = usages.iter().find_map(|usage| usage.feature) {
        lines.push(format!("Only a build with `--features {feature}` has Arsenal."));
    }
    if count > 1 {
        lines.push(PORTS.to_owned());
    }
    lines
}

/// Returns the state of one program, followed by the lines that its owner still has to add.
fn steps(usage: &Usage<'_>, program: &Target, folder: &Path) -> Vec<String> {
    let root = usage.code.root_of(program);
    let main = root.and_then(|file| file.outline.mains.first());
    let line = main.map_or(1, |main| main.line);
    let subject = format!("  {} ({}:{line})", program.name, shown(&program.src_path, folder));
    if root.is_some_and(|file| usage.starts_in(file)) {
        return vec![format!("{subject} gets that line.")];
    }
    let targets = [program].into_iter().chain(usage.member.library());
    if targets.flat_map(|target| usage.code.files_of(target)).any(starts_arsenal) {
        return vec![format!("{subject} has that line.")];
    }
    let step = if main.is_some_and(|main| main.is_async) {
        "still needs this in `main`:"
    } else {
        "has no async `main`. Add this where its tokio runtime runs, as in `block_on`:"
    };
    let code = usage.start_lines().into_iter().map(|line| format!("      {line}"));
    [format!("{subject} {step}")].into_iter().chain(code).collect()
}
