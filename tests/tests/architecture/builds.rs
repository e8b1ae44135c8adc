//! What cargo builds: nothing twice, each tool where its feature says, and every test.

use std::{collections::BTreeSet, fs, path::Path};

use crate::workspace::{cargo, metadata, root, sources};

/// Returns the packages that cargo would build, each as `NAME vVERSION FEATURE,FEATURE`.
fn built(arguments: &str) -> BTreeSet<String> {
    let arguments = format!("tree --prefix none --format {{p}}|{{f}} {arguments}");
    let tree = cargo(&arguments.split(' ').collect::<Vec<_>>());
    let lines = tree.lines().filter_map(|line| line.trim_end_matches(" (*)").split_once('|'));
    lines
        .map(|(package, features)| format!("{} {features}", package.split(" (").next().unwrap()))
        .collect()
}

#[test]
fn the_quick_tests_compile_nothing_again_that_cargo_run_has_built() {
    let for_tests = built("--workspace --edges normal,build,dev");
    let for_run = built("--edges normal,build");
    assert!(for_run.iter().any(|package| package.starts_with("arsenal-server ")), "{for_run:?}");
    let again: Vec<_> = for_run.difference(&for_tests).collect();
    assert!(
        again.is_empty(),
        "`cargo test --workspace` gives these other features. Name those in tests/features/Cargo.toml, or put the \
         dependency that asks for them behind the feature `heavy` of tests/Cargo.toml: {again:#?}"
    );
}

/// Only a build with that feature, as in `.ci/run`, has fetched the packages that this test looks at.
#[cfg(feature = "heavy")]
#[test]
fn the_checks_with_other_features_share_the_foreign_crates_with_the_heavy_tests() {
    // Build scripts and macros get their own copy of a crate, which would hide a difference.
    let for_tests =
        built("--workspace --features arsenal-tests/heavy --edges normal,dev,no-proc-macro");
    for package in ["arsenal", "arsenal-server"] {
        // As `with_whole_core` of .ci/stages.sh.
        let for_check = built(&format!(
            "--package {package} --package arsenal-same-features --no-default-features --edges normal,no-proc-macro \
             --features arsenal-same-features/foreign,arsenal-same-features/core"
        ));
        assert!(for_check.iter().any(|package| package.starts_with("tokio ")), "{for_check:?}");
        let is_shared = |package: &&String| {
            !package.starts_with("arsenal") || package.starts_with("arsenal-core ")
        };
        let again: Vec<_> = for_check.difference(&for_tests).filter(is_shared).collect();
        assert!(
            again.is_empty(),
            "The heavy tests give these other features, so `.ci/run` compiles them and all above them again. Add the \
             dependency that asks for those to the feature `foreign` of tests/features/Cargo.toml: {again:#?}"
        );
    }
}

#[test]
fn a_node_has_a_tool_if_the_program_has_both_features() {
    let has = |features: &str, package: &str, tool: &str| {
        let packages = built(&format!("--package arsenal --edges normal --features {features}"));
        let found = packages.iter().find(|found| found.starts_with(&format!("{package} ")));
        found.is_some_and(|found| found.split([' ', ',']).any(|feature| feature == tool))
    };
    for tool in ["experiments", "fleet", "profiles", "remedies"] {
        assert!(has(&format!("node,{tool}"), "arsenal-server", tool), "{tool}");
        assert!(!has("node", "arsenal-server", tool), "{tool}");
    }
    assert!(has("node,actors", "arsenal-cluster", "remedies"));
}

/// A target without tests says so, which spares a compilation. A later test in it would never run.
#[test]
fn a_library_that_turns_tests_off_has_none() {
    let all_sources = sources();
    for package in metadata()["packages"].as_array().unwrap() {
        let targets = package["targets"].as_array().unwrap();
        let is_library = |kind: &serde_json::Value| *kind == "lib" || *kind == "proc-macro";
        let Some(library) = targets.iter().find(|target| is_library(&target["kind"][0])) else {
            continue;
        };
        let folder = Path::new(library["src_path"].as_str().unwrap()).parent().unwrap();
        for file in
            all_sources.iter().map(|file| root().join(file)).filter(|file| file.starts_with(folder))
        {
            let text = fs::read_to_string(&file).unwrap();
            let has_test = text.contains("#[test]") || text.contains("#[tokio::test");
            assert!(library["test"] == true || !has_test, "{} needs `test = true`", file.display());
            assert!(
                library["doctest"] == true || !has_doc_test(&text),
                "{} needs `doctest = true`",
                file.display()
            );
        }
    }
}

fn has_doc_test(source: &str) -> bool {
    let comments = source.lines().filter_map(|line| {
        let line = line.trim_start();
        line.strip_prefix("///").or_else(|| line.strip_prefix("//!"))
    });
    let fences = comments.filter_map(|comment| comment.trim().strip_prefix("```"));
    // Every second fence closes a block.
    let mut languages = fences.step_by(2);
    languages
        .any(|language| !["console", "ignore", "json", "sh", "text", "toml"].contains(&language))
}
