//! The files that a command writes. All of them are prepared before the first one is written.

use std::{
    fs,
    io::Write as _,
    path::{Path, PathBuf},
};

use diffy::{DiffOptions, PatchFormatter};

use super::error::NewError;

/// New and changed files.
#[derive(Debug, Default)]
pub(super) struct Changes(Vec<Change>);

#[derive(Debug)]
struct Change {
    path: PathBuf,
    text: String,
    /// The text before, if the file exists.
    before: Option<String>,
}

impl Changes {
    /// Adds a new file.
    pub(super) fn create(&mut self, path: PathBuf, text: String) -> Result<(), NewError> {
        if path.symlink_metadata().is_ok() {
            let message = format!("{} exists already; nothing was written", path.display());
            return Err(NewError::usage(message));
        }
        self.0.push(Change { path, text, before: None });
        Ok(())
    }

    /// Adds a file whose text changes; none if the text is the same.
    pub(super) fn change(&mut self, path: PathBuf, before: String, text: String) {
        if before != text {
            self.0.push(Change { path, text, before: Some(before) });
        }
    }

    /// Writes the files, and returns a line for each of them.
    pub(super) fn write(&self, folder: &Path) -> Result<Vec<String>, NewError> {
        let write = |Change { path, text, before }: &Change| {
            let written = match before {
                Some(_) => fs::write(path, text),
                None => path
                    .parent()
                    .map_or(Ok(()), fs::create_dir_all)
                    .and_then(|()| fs::File::create_new(path))
                    .and_then(|mut file| file.write_all(text.as_bytes())),
            };
            written.map_err(NewError::at(path))?;
            let done = if before.is_some() { "changed" } else { "created" };
            Ok(format!("{done} {}", shown(path, folder)))
        };
        self.0.iter().map(write).collect()
    }

    /// True if no file changes.
    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// True if all files that change are in this folder or below it.
    pub(super) fn are_below(&self, folder: &Path) -> bool {
        self.0.iter().all(|change| change.path.starts_with(folder))
    }

    /// Returns the changes as a unified diff, which `git apply` and `patch -p1` take.
    pub(super) fn preview(&self, folder: &Path) -> Vec<String> {
        let diff = |Change { path, text, before }: &Change| {
            let path = shown(path, folder);
            let old =
                before.as_ref().map_or_else(|| String::from("/dev/null"), |_| format!("a/{path}"));
            let diff = DiffOptions::new()
                .set_original_filename(old)
                .set_modified_filename(format!("b/{path}"))
                .create_patch(before.as_deref().unwrap_or_default(), text);
            // An empty line of the context keeps its space, as `diff -u` writes it.
            let diff =
                PatchFormatter::new().suppress_blank_empty(false).fmt_patch(&diff).to_string();
            diff.strip_suffix('\n').unwrap_or(&diff).to_owned()
        };
        self.0.iter().map(diff).collect()
    }
}

/// Returns a path as seen from the folder of the command.
pub(super) fn shown(path: &Path, folder: &Path) -> String {
    let shown = path.strip_prefix(folder).unwrap_or(path);
    if shown.as_os_str().is_empty() { ".".to_owned() } else { shown.display().to_string() }
}
