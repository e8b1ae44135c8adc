//! Tests the whole change that `arsenal new observer` makes.
//!
//! Each file in `diffs/` is a workspace. `== PATH` begins a file, and the lines with `+` are those that the command adds.

#![expect(clippy::unwrap_used, reason = "a test may panic")]

use std::{collections::BTreeMap, fs};

use arsenal_cli::new::{NewError, ObserverFlags, add_observer};
use clap::{Args as _, Command, FromArgMatches as _};

const ONE_CRATE: &str = include_str!("diffs/one-crate.txt");

/// The flag that names the source of Arsenal. Nothing connects to it.
const FROM_GIT: &str = "--arsenal file:///arsenal";

#[test]
fn only_programs_that_link_actors_get_the_server() {
    let report = check(include_str!("diffs/workspace.txt"), FROM_GIT).unwrap();
    for expected in [
        "shop (shop/src/main.rs:2) gets that line",
        "batch (shop/src/bin/batch.rs:1) has no async `main`",
        "`-p optional` adds it",
        "`-p windows` adds it",
        "test-kit seems to be for tests",
        "the next free port",
    ] {
        assert!(report.contains(expected), "{expected}: {report}");
    }
    for unexpected in ["schema", "checker", "image builds"] {
        assert!(!report.contains(unexpected), "{unexpected}: {report}");
    }
}

#[test]
fn a_feature_is_forwarded_from_the_chosen_program_to_its_libraries() {
    let diff = include_str!("diffs/feature.txt");
    let report = check(diff, "-p shop --feature watch").unwrap();
    assert!(report.ends_with("`--features watch` has Arsenal.\n"), "{report}");
    for (flags, reason) in [
        ("-p kitchen", "the workspace has shop, other;"),
        ("-p shop --feature a/b", "the name of the feature"),
        ("-p shop --feature kitchen", "menu has an optional dependency `kitchen`"),
        ("--feature watch", "other has `arsenal` in all builds"),
    ] {
        let refusal = check(diff, flags).unwrap_err().to_string();
        assert!(refusal.contains(reason), "{refusal}");
    }
}

#[test]
fn mocks_get_no_attribute_and_line_endings_stay() {
    check(ONE_CRATE, FROM_GIT).unwrap();
    check(&ONE_CRATE.replace('\n', "\r\n"), FROM_GIT).unwrap();
}

#[test]
fn the_locked_version_of_ractor_decides() {
    let from_git = r#"{ git = "file:///fork" }"#;
    let with_ractor = |declared: &str, locked: &str| {
        check(&ONE_CRATE.replace("0.14.2", locked).replace(r#""0.14""#, declared), FROM_GIT)
    };
    for (declared, locked, reason) in [
        (from_git, "0.10.3", "shop has ractor 0.10.3 from file:///fork"),
        (from_git, "0.17.0", "shop has ractor 0.17.0"),
        (from_git, "", "run `cargo fetch`"),
        (r#""0.14""#, "0.14.1", "run `cargo update ractor`"),
        (r#""=0.14.1""#, "0.14.1", "0.16; nothing was written"),
    ] {
        let refusal = with_ractor(declared, locked).unwrap_err().to_string();
        assert!(refusal.contains(reason), "{refusal}");
    }
    with_ractor(from_git, "0.15.0-fork.1").unwrap();
    with_ractor(r#""0.15""#, "0.10.3").expect("cargo replaces the outdated lock");
}

/// Runs the command, and returns its report. Asserts that it adds exactly the marked lines, that a second run adds no
/// more, and that a refusal changes nothing.
fn check(diff: &str, flags: &str) -> Result<String, NewError> {
    let lines = || diff.split_inclusive('\n');
    let before = files(&lines().filter(|line| !line.starts_with('+')).collect::<String>());
    let after = files(&lines().map(|line| line.trim_start_matches('+')).collect::<String>());
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in &before {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let command = ObserverFlags::augment_args(Command::new("observer").no_binary_name(true));
    let matches = command.try_get_matches_from(flags.split(' ')).unwrap();
    let flags = ObserverFlags::from_arg_matches(&matches).unwrap();
    let mut report = Vec::new();
    let outcome = add_observer(&flags, folder.path(), &mut report);
    for (name, expected) in if outcome.is_ok() { after } else { before } {
        assert_eq!(fs::read_to_string(folder.path().join(&name)).unwrap(), expected, "{name}");
    }
    outcome?;
    let mut second_report = Vec::new();
    add_observer(&flags, folder.path(), &mut second_report).unwrap();
    assert!(second_report.starts_with(b"Nothing to change."));
    Ok(String::from_utf8(report).unwrap())
}

/// Returns the text of each file, by its path.
fn files(workspace: &str) -> BTreeMap<String, String> {
    let files = workspace.split("== ").filter_map(|file| file.split_once('\n'));
    files.map(|(name, text)| (name.trim().to_owned(), text.to_owned())).collect()
}
