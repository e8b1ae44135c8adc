//! The manifests that the command edits, in memory. The root of a workspace may be edited as a crate, too.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    fs,
    path::{Path, PathBuf},
};

use toml_edit::{Array, DocumentMut, Value};

use crate::{
    new::{
        changes::{Changes, shown},
        error::NewError,
        manifest,
    },
    saved,
};

/// The widest line of a new feature. A longer list gets a line for each entry.
const LINE_WIDTH_MAX: usize = 100;

/// The manifests that were read, by path.
#[derive(Default)]
pub(super) struct Manifests(BTreeMap<PathBuf, Manifest>);

/// A Cargo.toml with its edits.
pub(super) struct Manifest {
    before: String,
    pub(super) text: String,
    /// The steps that are left to the user.
    pub(super) advice: Vec<String>,
}

impl Manifests {
    pub(super) fn open(&mut self, path: &Path) -> Result<&mut Manifest, NewError> {
        Ok(match self.0.entry(path.to_owned()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => {
                let text = fs::read_to_string(path).map_err(NewError::at(path))?;
                place.insert(Manifest { before: text.clone(), text, advice: Vec::new() })
            }
        })
    }

    /// Returns the lines that tell the user what the manifests still need.
    pub(super) fn advice(&self, folder: &Path) -> Vec<String> {
        let mut lines = Vec::new();
        for (path, manifest) in self.0.iter().filter(|(_, manifest)| !manifest.advice.is_empty()) {
            lines.push(format!("{} still needs:", shown(path, folder)));
            lines.extend(manifest.advice.iter().map(|step| format!("  {step}")));
        }
        lines
    }

    pub(super) fn add_to(self, changes: &mut Changes) {
        for (path, Manifest { before, text, .. }) in self.0 {
            // toml_edit ends the last line, which would then be part of the diff.
            let text =
                if before.ends_with('\n') { &text } else { text.trim_end_matches(['\r', '\n']) };
            changes.change(path, before, text.to_owned());
        }
    }
}

impl Manifest {
    /// Adds a line to the table with this heading.
    pub(super) fn add(&mut self, heading: &str, line: &str) {
        match manifest::add(&self.text, heading, line) {
            Some(text) => self.text = text,
            None => self.advice.push(format!("{line}    # in [{heading}]")),
        }
    }

    /// Adds a feature, or the entries that it lacks.
    pub(super) fn add_feature(&mut self, name: &str, entries: &[String]) -> Result<(), NewError> {
        let mut document: DocumentMut = self.text.parse().map_err(NewError::failed)?;
        let features = document.get_mut("features").and_then(|table| table.as_table_like_mut());
        let Some(list) = features.and_then(|table| table.get_mut(name)?.as_array_mut()) else {
            self.add("features", &feature_line(name, entries));
            return Ok(());
        };
        let length_before = list.len();
        extend(list, entries);
        if list.len() > length_before {
            self.text = saved::like(&self.text, &document.to_string());
        }
        Ok(())
    }

    /// Returns true if the last plainly inherited dependency is written `name = { workspace = true }`.
    pub(super) fn prefers_braces(&self) -> bool {
        self.text.rfind("{ workspace = true }") > self.text.rfind(".workspace")
    }
}

fn feature_line(name: &str, entries: &[String]) -> String {
    let mut list = Array::new();
    extend(&mut list, entries);
    if format!("{name} = {list}").len() > LINE_WIDTH_MAX {
        list.iter_mut().for_each(|entry| entry.decor_mut().set_prefix("\n    "));
        list.set_trailing_comma(true);
        list.set_trailing("\n");
    }
    format!("{name} = {list}")
}

/// Appends the entries that a list lacks, each on a line of its own if the last entry has one.
fn extend(list: &mut Array, entries: &[String]) {
    let prefix = list.iter().last().and_then(|last| last.decor().prefix()?.as_str());
    let indentation = prefix.and_then(|prefix| Some(prefix.rsplit_once('\n')?.1.to_owned()));
    for entry in entries {
        if list.iter().any(|present| present.as_str() == Some(entry)) {
            continue;
        }
        let mut value = Value::from(entry);
        if let Some(indentation) = &indentation {
            // A comment behind the last entry stays in its line.
            let comment = list.trailing().as_str().unwrap_or_default().trim_end();
            value.decor_mut().set_prefix(format!("{comment}\n{indentation}"));
            list.set_trailing("\n");
        }
        list.push_formatted(value);
    }
}
