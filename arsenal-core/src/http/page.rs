//! The page `/docs`: its files, and the list of operations with which it starts.

use std::{
    collections::BTreeMap,
    sync::{Arc, LazyLock},
};

use serde_json::{Value, json};

use super::files::{Fixed, media_type_of};
use crate::{
    described::Described,
    lean::{CollectInserting as _, SharedSort as _},
    registry::Registry,
};

/// The file of the page itself.
pub(super) const START: &str = "docs.html";

macro_rules! files {
    ($($name:literal,)*) => {
        /// The files in the folder `page` of this crate.
        const FILES: &[(&str, &str)] = &[$(($name, include_str!(concat!("../../page/", $name)))),*];
    };
}

files! {
    "address.js",
    "base.css",
    "docs.css",
    "docs.html",
    "docs.js",
    "fold.js",
    "format.js",
    "forms.css",
    "host.js",
    "http.js",
    "icon.svg",
    "json-view.js",
    "notes.js",
    "reference/answer.js",
    "reference/calls.js",
    "reference/catalogue.js",
    "reference/code.js",
    "reference/columns.js",
    "reference/describe.js",
    "reference/facts.js",
    "reference/form.js",
    "reference/list.js",
    "reference/literals.js",
    "reference/operation.js",
    "reference/page.js",
    "reference/reference.css",
    "reference/run.js",
    "reference/search.js",
    "reference/stream.js",
    "reference/text.js",
    "reference/tree.js",
    "reference/type.js",
    "routes.js",
    "schema.js",
    "secrets.js",
    "server.js",
    "shapes.js",
    "sign-in.js",
    "theme.js",
    "view.js",
}

/// Returns a file of the page.
pub(super) fn file(name: &str) -> Option<&'static Fixed> {
    static FIXED: LazyLock<BTreeMap<&str, Fixed>> = LazyLock::new(|| {
        FILES
            .iter()
            .map(|(name, text)| (*name, Fixed::new(media_type_of(name), *text)))
            .collect_inserting()
    });
    FIXED.get(name)
}

/// Returns the program and its operations, its own ones first. It has no schemas, which take half a
/// millisecond for each operation.
pub(super) fn index(registry: &Registry, added: &[Arc<Described>]) -> Value {
    let own = registry.in_api_version().documented();
    let own = own.operations().iter().map(|spec| Arc::new(Described::from(*spec)));
    let mut operations: Vec<_> = own.chain(added.iter().cloned()).collect();
    operations.shared_sort_by(|one, other| {
        (one.is_built_in, &one.name).cmp(&(other.is_built_in, &other.name))
    });
    let (title, version) = registry.title();
    json!({
        "title": title,
        "version": version,
        "command": registry.command(),
        "has_cluster": !registry.is_standalone(),
        "has_swagger": cfg!(feature = "swagger"),
        "operations": operations.iter().map(|it| it.row()).collect::<Value>(),
    })
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::Path};

    use super::*;

    /// Returns the files below a folder, as `reference/page.js`.
    fn names(folder: &Path) -> BTreeSet<String> {
        let mut all = BTreeSet::new();
        for entry in fs::read_dir(folder).unwrap() {
            let entry = entry.unwrap();
            let name = entry.file_name().into_string().unwrap();
            if entry.path().is_dir() {
                all.extend(names(&entry.path()).iter().map(|inner| format!("{name}/{inner}")));
            } else {
                all.insert(name);
            }
        }
        all
    }

    #[test]
    fn the_list_has_all_files_of_the_folder() {
        let listed: BTreeSet<String> = FILES.iter().map(|(name, _)| (*name).to_owned()).collect();
        assert_eq!(listed, names(&Path::new(env!("CARGO_MANIFEST_DIR")).join("page")));
    }
}
