//! A source file: where its modules are, and its text with added lines. Pure.

use std::path::{Component, Path, PathBuf};

use proc_macro2::LineColumn;

use super::outline::{Module, Outline};
use crate::saved::line_ending;

/// A source file with its outline.
#[derive(Debug)]
pub(crate) struct SourceFile {
    pub(crate) path: PathBuf,
    pub(crate) text: String,
    pub(crate) outline: Outline,
}

/// The place of a module's file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ModuleFile {
    pub(super) path: PathBuf,
    /// The folder with the files of its submodules.
    pub(super) folder: PathBuf,
}

impl ModuleFile {
    /// A file with its submodules beside it: the root of a crate, a `mod.rs`, or the target of `#[path]`.
    pub(super) fn root(path: &Path) -> Self {
        let path = normalized(path);
        Self { folder: path.with_file_name(""), path }
    }

    /// Returns the places at which the compiler looks for a module that this file declares.
    pub(super) fn places_of(&self, module: &Module) -> Vec<Self> {
        let parent = self.folder.join(&module.parents);
        match &module.path {
            Some(path) if parent == self.folder => {
                vec![Self::root(&self.path.with_file_name(path))]
            }
            Some(path) => vec![Self::root(&parent.join(path))],
            None => {
                let folder = parent.join(&module.name);
                vec![
                    Self::root(&folder.join("mod.rs")),
                    Self { path: folder.with_extension("rs"), folder },
                ]
            }
        }
    }
}

/// Resolves each `..` of a path.
fn normalized(path: &Path) -> PathBuf {
    let mut normalized = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir {
            normalized.pop();
        } else {
            normalized.push(component);
        }
    }
    normalized
}

impl SourceFile {
    /// Returns true if the text has this word.
    pub(crate) fn mentions(&self, word: &str) -> bool {
        let is_separator = |letter: char| !letter.is_alphanumeric() && letter != '_';
        self.text.split(is_separator).any(|found| found == word)
    }

    /// Returns the positions of the actors that can get the attribute. Those in a macro cannot, because its callers may
    /// lack the dependency.
    pub(crate) fn unobserved(&self) -> Vec<LineColumn> {
        let actors = self.outline.actors.iter();
        actors
            .filter(|actor| !actor.is_observed && !actor.is_in_macro)
            .map(|actor| actor.position)
            .collect()
    }

    /// Returns the line after which the only `main` of the file can get a first statement inside of its runtime.
    pub(crate) fn opening_of_main(&self) -> Option<usize> {
        let [main] = self.outline.mains.as_slice() else { return None };
        main.opening_line
    }

    /// Returns the text with an attribute on each unobserved actor, and with these first lines in `main`. All other
    /// bytes stay as they are.
    pub(crate) fn edited(&self, attribute: &str, first_lines: &[String]) -> String {
        let unobserved = self.unobserved();
        let ending = line_ending(&self.text);
        // Positions were counted without the byte order mark.
        let code = self.text.trim_start_matches('\u{feff}');
        let mut text = self.text.strip_suffix(code).unwrap_or_default().to_owned();
        for (line, number) in code.split_inclusive('\n').zip(1..) {
            for (column, (offset, character)) in line.char_indices().enumerate() {
                if unobserved.contains(&LineColumn { line: number, column }) {
                    // The attribute gets a line of its own if `impl` begins its line.
                    match line.get(..offset).filter(|before| before.trim().is_empty()) {
                        Some(indentation) => text.extend([attribute, ending, indentation]),
                        None => text.extend([attribute, " "]),
                    }
                }
                text.push(character);
            }
            if self.opening_of_main() == Some(number) {
                let indentation = indentation_after(code, number);
                text.extend(first_lines.iter().flat_map(|added| [indentation, added, ending]));
            }
        }
        text
    }
}

/// Returns the indentation of the block that opens in this line.
fn indentation_after(code: &str, opening_line: usize) -> &str {
    let first_line = code.lines().skip(opening_line).find(|line| !line.trim().is_empty());
    let indentation = first_line.and_then(|line| line.strip_suffix(line.trim_start()));
    indentation.filter(|spaces| !spaces.is_empty()).unwrap_or("    ")
}
