//! Compares generated tables with those in the pages of `docs/`, or writes them.

use std::{env, fs, path::Path};

/// Checks that a page has this text between `<!-- NAME … -->` and `<!-- /NAME -->`. If
/// `ARSENAL_OVERWRITE=1` is in the environment, the text is written first.
pub(crate) fn check(page: &str, name: &str, generated: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs").join(page);
    let text = fs::read_to_string(&file).unwrap();
    let (before, rest) = text.split_once(&format!("<!-- {name}")).unwrap();
    let (opening, rest) = rest.split_once("-->\n").unwrap();
    let (_, after) = rest.split_once(&format!("<!-- /{name} -->")).unwrap();
    let expected = format!("{before}<!-- {name}{opening}-->\n{generated}<!-- /{name} -->{after}");
    if env::var("ARSENAL_OVERWRITE").is_ok_and(|value| value == "1") {
        fs::write(&file, &expected).unwrap();
    }
    let text = fs::read_to_string(&file).unwrap();
    assert!(
        text == expected,
        "ARSENAL_OVERWRITE=1 cargo test -p arsenal-server --lib {name}\n{generated}"
    );
}
