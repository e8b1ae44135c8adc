//! A set of files with a version that is derived from their contents.

use std::{
    collections::BTreeMap,
    hash::{DefaultHasher, Hash as _, Hasher as _},
};

use arsenal_core::lean::CollectInserting as _;
use bytes::Bytes;

/// All files of one page.
#[derive(Debug)]
pub(super) struct Bundle {
    version: String,
    files: BTreeMap<String, File>,
}

/// One file.
#[derive(Clone, Debug)]
pub(super) struct File {
    pub(super) plain: Bytes,
    /// The compressed contents, if available.
    pub(super) gzip: Option<Bytes>,
}

impl Bundle {
    pub(super) fn new(files: impl IntoIterator<Item = (String, File)>) -> Self {
        let files: BTreeMap<String, File> = files.into_iter().collect_inserting();
        let mut hasher = DefaultHasher::new();
        for (name, file) in &files {
            (name, &file.plain[..]).hash(&mut hasher);
        }
        Self { version: format!("{:016x}", hasher.finish()), files }
    }

    /// Returns the version. It is the same for the same contents.
    pub(super) fn version(&self) -> &str {
        &self.version
    }

    pub(super) fn file(&self, name: &str) -> Option<&File> {
        self.files.get(name)
    }

    /// Returns the text of a file, such as `pages/now.js`.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        std::str::from_utf8(&self.files.get(name)?.plain).ok()
    }
}
