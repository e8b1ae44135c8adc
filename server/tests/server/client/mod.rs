//! Writes the typed functions of the Rust client (`clients/rust/src/generated`) from the OpenAPI 3.0
//! document, and checks that the committed files are up to date.

#[cfg(test)]
mod definitions;
#[cfg(test)]
mod docs;
#[cfg(test)]
mod document;
#[cfg(test)]
mod files;
#[cfg(test)]
mod kinds;
#[cfg(test)]
mod names;
#[cfg(test)]
mod open;
#[cfg(test)]
mod operations;
#[cfg(test)]
mod release;

use std::{collections::BTreeMap, env, fs, io, path::Path};

use arsenal_core::{openapi::document_3_0, registry::Registry};

use document::Document;
use release::Release;

/// The environment variable that makes the test overwrite the files.
const OVERWRITE: &str = "ARSENAL_OVERWRITE";

#[test]
fn the_client_has_the_functions_of_the_document() {
    let mut document = document_3_0(&Registry::from_linked().unwrap());
    document.sort_all_objects();
    let document = Document(document);
    let expected = files::files(&document, &Release::parse(include_str!("released.txt")));
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../clients/rust/src/generated");
    if env::var(OVERWRITE).is_ok_and(|value| value == "1") {
        drop(fs::remove_dir_all(&folder));
        fs::create_dir_all(&folder).unwrap();
        for (name, text) in &expected {
            fs::write(folder.join(name), text).unwrap();
        }
    }
    let committed = committed(&folder).unwrap_or_default();
    let names = expected.keys().chain(committed.keys());
    let outdated: Vec<_> =
        names.filter(|name| expected.get(*name) != committed.get(*name)).collect();
    assert!(
        outdated.is_empty(),
        "clients/rust/src/generated is not what the program documents: {outdated:?}\n\
         Write the files again, and review their diff:\n\
         {OVERWRITE}=1 cargo test -p arsenal-server --test server client"
    );
}

/// Returns the names of the files in a folder, with their text.
fn committed(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let files = fs::read_dir(folder)?.map(|file| {
        let file = file?;
        Ok((file.file_name().display().to_string(), fs::read_to_string(file.path())?))
    });
    files.collect()
}
