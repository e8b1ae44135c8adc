//! The files and the words with which a search ends.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use arsenal_experiments::{
    file::Experiment,
    report::{ExperimentFormat, ExperimentVerdict, junit},
};
use arsenal_node::findings::wording::many;
use arsenal_search::{Found, randomness::is_repeatable};
use toml_edit::Item;

use super::flags::SearchFlags;

/// Maximum number of seeds whose problems are printed.
const PROBLEMS_MAX: usize = 5;

/// Returns the verdict with its reasons.
pub(super) fn words(found: &Found, took: Duration) -> Vec<String> {
    let report = &found.replay.report;
    let red: Vec<_> =
        found.seeds.iter().filter(|(_, run)| run.verdict != ExperimentVerdict::Passed).collect();
    let mut lines = vec![format!(
        "{}: {} ({} of {} passed in {:.1}s)",
        report.summary.name,
        report.summary.verdict,
        found.seeds.len() - red.len(),
        many(found.seeds.len() as u64, "seed"),
        took.as_secs_f32()
    )];
    for (seed, run) in red.iter().take(PROBLEMS_MAX) {
        lines.push(format!("Seed {seed}: {}", run.problem.as_deref().unwrap_or_default()));
    }
    if found.repeated > 0 {
        lines.push(format!(
            "{} ran twice, and repeated exactly.",
            many(found.repeated as u64, "seed")
        ));
    } else if !is_repeatable() {
        lines.push(String::from("Seeds do not repeat exactly: that needs Linux, and `arsenal::repeatable!();` beside `main`."));
    }
    if let Some((shrunk, before)) =
        found.shrunk.as_ref().filter(|(it, before)| it.faults.len() < *before)
    {
        let (before, problem) = (many(*before as u64, "fault"), report.summary.problem.as_deref());
        lines.push(format!(
            "Shrunk from {before} to {}: {}",
            shrunk.faults.len(),
            problem.unwrap_or_default()
        ));
    }
    lines.extend(report.notes.iter().map(|note| format!("Seed {}: {note}", report.seed)));
    lines
}

/// Writes the files, and returns a line for each.
pub(super) fn write(found: &Found, flags: &SearchFlags) -> io::Result<Vec<String>> {
    let run = &found.replay.report.summary;
    let path = |ending: &str| flags.out.join(format!("{}.{ending}", run.name));
    let mut files: Vec<(PathBuf, String, &str)> = Vec::new();
    if let Some((shrunk, _)) = &found.shrunk {
        let (ending, text) = match toml(shrunk) {
            Some(text) => ("shrunk.toml", text),
            None => ("shrunk.json", serde_json::to_string_pretty(shrunk)?),
        };
        files.push((path(ending), text, "a regression test, also for `experiment run`"));
    }
    files.push((
        path("replay.html"),
        found.replay.export(ExperimentFormat::Html).text,
        "for a browser",
    ));
    files.push((
        path("replay.json"),
        serde_json::to_string(&found.replay)?,
        "for `experiment import` and the dashboard",
    ));
    if let Some(file) = &flags.junit {
        let cases: Vec<_> =
            found.seeds.iter().map(|(seed, run)| (format!("seed {seed}"), run)).collect();
        // A shrunk file has the name of its original, and GitLab shows only the first case of a name.
        let suite = flags.file.file_stem().unwrap_or_default().to_string_lossy();
        files.push((file.clone(), junit(&suite, &cases), "for CI"));
    }
    // A shrunk file that is searched again stays as it is.
    let input = flags.file.canonicalize().ok();
    files.retain(|(file, ..)| input.is_none() || file.canonicalize().ok() != input);
    let written = files.into_iter().map(|(file, text, about)| {
        let saved = fs::create_dir_all(file.parent().unwrap_or_else(|| Path::new(".")))
            .and_then(|()| fs::write(&file, text));
        saved.map_err(|error| {
            io::Error::other(format!("cannot write {}: {error}", file.display()))
        })?;
        Ok(format!("  {}  {about}", file.display()))
    });
    written.collect()
}

/// Returns `None` if TOML cannot say it, as with `null` among the arguments.
fn toml(experiment: &Experiment) -> Option<String> {
    let mut document = toml_edit::ser::to_document(experiment).ok()?;
    for (_, item) in document.iter_mut() {
        *item = match std::mem::take(item).into_array_of_tables() {
            Ok(tables) => Item::ArrayOfTables(tables),
            Err(other) => other.into_table().map_or_else(|value| value, Item::Table),
        };
    }
    let text = document.to_string();
    let read: serde_json::Value = toml_edit::de::from_str(&text).ok()?;
    (read == serde_json::to_value(experiment).ok()?).then_some(text)
}
