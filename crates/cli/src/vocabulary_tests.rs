//! Writes the vocabulary for the pages, so that their commands and searches have the words of the command line.

use std::{env, fs};

use arsenal_core::vocabulary::{CommandName, DURATION_FLAGS, SYNONYMS, TimeUnit};

use crate::catalogue::Catalogue;

const FILE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../arsenal-core/page/reference/vocabulary.js");

#[test]
fn the_pages_have_the_same_vocabulary() {
    let mut commands = Vec::new();
    for operation in Catalogue::built_in().operations() {
        if operation.command != CommandName::spelled_like(&operation.name) {
            commands.push(format!(r#"  "{}": "{}","#, operation.name, operation.command));
        }
    }
    let flags = DURATION_FLAGS.map(|(parameter, flag)| {
        let unit = TimeUnit::of(parameter).unwrap().symbol();
        format!(r#"  {parameter}: {{ flag: "{flag}", unit: "{unit}" }},"#)
    });
    let synonyms: Vec<String> = SYNONYMS.iter().map(|words| format!("  {words:?},")).collect();
    let text = format!(
        "/** The words of the command line and of searches. Generated from arsenal-core/src/vocabulary; do not edit. */

/** The commands of built-in operations that are not spelled like their names. @type {{Record<string, string>}} */
export const COMMANDS = {{
{}
}};

/** The flags that take a duration such as `30s`, by their parameter in built-in operations. @type {{Record<string, {{ flag: string, unit: string }}>}} */
export const DURATION_FLAGS = {{
{}
}};

/** Words that mean the same in a search. @type {{string[][]}} */
export const SYNONYMS = [
{}
];
",
        commands.join("\n"),
        flags.join("\n"),
        synonyms.join("\n"),
    );
    if env::var("ARSENAL_OVERWRITE").is_ok_and(|value| value == "1") {
        fs::write(FILE, &text).unwrap();
    }
    assert!(
        text == fs::read_to_string(FILE).unwrap(),
        "{FILE} is out of date: ARSENAL_OVERWRITE=1"
    );
}
