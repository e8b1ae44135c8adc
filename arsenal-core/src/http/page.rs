//! The page `/docs`: its files, and the list of operations with which it starts.

use std::sync::{Arc, LazyLock};

use serde_json::{Value, json};

use super::files::StaticContent;
use crate::{
    described::{DescribedOperation, merge},
    lean::SharedSort as _,
    media_types::media_type_of,
    openapi,
    registry::Registry,
};

/// The name of the HTML file, which is served at `/docs/`.
pub(super) const START: &str = "docs.html";

// Embeds each named file in the program.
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
    "field-words.js",
    "fold.js",
    "format.js",
    "forms.css",
    "host.js",
    "http.js",
    "icon.svg",
    "inputs.js",
    "json-view.js",
    "notes.js",
    "reference/answer.js",
    "reference/bodies.js",
    "reference/caller-views.js",
    "reference/callers.js",
    "reference/calls.js",
    "reference/catalogue.js",
    "reference/channel.js",
    "reference/code.js",
    "reference/columns.js",
    "reference/describe.js",
    "reference/download.js",
    "reference/facts.js",
    "reference/form-address.js",
    "reference/form.js",
    "reference/list.js",
    "reference/literals.js",
    "reference/oauth.js",
    "reference/operation.js",
    "reference/overview.js",
    "reference/page.js",
    "reference/program-calls.js",
    "reference/reference.css",
    "reference/run.js",
    "reference/schemes.js",
    "reference/search.js",
    "reference/sender.js",
    "reference/shell-calls.js",
    "reference/stream.js",
    "reference/text.js",
    "reference/tree.js",
    "reference/type.js",
    "reference/vocabulary.js",
    "routes.js",
    "schema.js",
    "secrets.js",
    "server.js",
    "shapes.js",
    "sign-in.js",
    "theme.js",
    "view.js",
}

/// Returns the file of the page with this name, such as `reference/page.js`.
pub(super) fn file(name: &str) -> Option<&'static StaticContent> {
    static CONTENTS: LazyLock<Vec<(&str, StaticContent)>> = LazyLock::new(|| {
        FILES
            .iter()
            .map(|(name, text)| (*name, StaticContent::new(media_type_of(name), *text)))
            .collect()
    });
    CONTENTS.iter().find(|(listed, _)| *listed == name).map(|(_, content)| content)
}

/// Returns the title of the program and the list of its operations, the built-in operations last. `added` are
/// the operations that only other nodes have.
///
/// The list has no schemas, which take half a millisecond for each operation.
pub(super) fn index(registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let own = registry.in_api_version().documented();
    let own = own.operations().iter().map(|spec| Arc::new(DescribedOperation::from(*spec)));
    let mut operations: Vec<_> = own.chain(added.iter().cloned()).collect();
    operations.shared_sort_by(|left, right| {
        (left.is_built_in, &left.name).cmp(&(right.is_built_in, &right.name))
    });
    let (title, version) = registry.title();
    json!({
        "title": title,
        "version": version,
        "command": registry.command(),
        "has_cluster": !registry.is_standalone(),
        "has_swagger": cfg!(feature = "swagger"),
        "is_for_outsiders": registry.is_for_outsiders(),
        "info": public_info(registry),
        "schemes": schemes(registry, added),
        "operations": operations.iter().map(|operation| operation.row()).collect::<Value>(),
    })
}

/// Returns the security schemes of callers, under the names that they have in the document.
fn schemes(registry: &Registry, added: &[Arc<DescribedOperation>]) -> Value {
    let own_schemes = openapi::security_schemes(registry.schemes());
    let mut document = json!({ "components": { "securitySchemes": own_schemes } });
    let with_callers = added.iter().filter(|operation| !operation.schemes.is_empty());
    merge(&mut document, &with_callers.cloned().collect::<Vec<_>>());
    document.pointer_mut("/components/securitySchemes").map_or_default(Value::take)
}

/// Returns the head of the document for the public, which has only what the program itself says. Returns `None` if the program
/// has neither a public nor a head, so that its page begins with an operation.
fn public_info(registry: &Registry) -> Option<Value> {
    if !registry.is_for_outsiders() && !registry.has_open_operations() && registry.head().is_none()
    {
        return None;
    }
    let mut frame = openapi::unfinished(&registry.for_outsiders().only(None));
    frame.get_mut("info").map(Value::take)
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, fs, path::Path};

    use super::*;

    /// Returns the paths of all files below a folder, in the form `reference/page.js`.
    fn file_names(folder: &Path) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for entry in fs::read_dir(folder).unwrap() {
            let entry = entry.unwrap();
            let name = entry.file_name().into_string().unwrap();
            if entry.path().is_dir() {
                names.extend(
                    file_names(&entry.path()).iter().map(|inner| format!("{name}/{inner}")),
                );
            } else {
                names.insert(name);
            }
        }
        names
    }

    #[test]
    fn the_list_has_all_files_of_the_folder() {
        let listed: BTreeSet<String> = FILES.iter().map(|(name, _)| (*name).to_owned()).collect();
        assert_eq!(listed, file_names(&Path::new(env!("CARGO_MANIFEST_DIR")).join("page")));
    }
}
