//! Tests `arsenal new observer` on the files of a workspace with actors.

#![expect(clippy::unwrap_used, reason = "a test may panic")]

use std::{
    fs,
    io::Write as _,
    path::Path,
    process::{Command, Stdio},
};

use arsenal_cli::new::{NewError, ObserverFlags, add_observer};
use tempfile::TempDir;

/// A source file with actors in many forms. The lines with `+` are the lines that the command adds.
const ACTORS: &str = r##"//! impl Actor for InAComment { type Msg = (); }
const TEXT: &str = r#"impl Actor for InAString { type Msg = (); }"#;

/// Käse.
#[async_trait]
+#[arsenal_actors::observed]
impl<T: Send> ractor::Actor for Generic<T>
where
    T: Fn() -> u8,
{
    type Msg = T;
}

mod inner {
+\t#[arsenal_actors::observed]
\timpl Worker for Hand { type Key = u8; }

    #[ractor::actor(message = Bell)]
+    #[arsenal_actors::observed]
    impl Door {}
}

#[cfg_attr(feature = "arsenal", arsenal::observed)]
impl Actor for HasIt { type Msg = (); }

impl actix::Actor for OfAnotherLibrary { type Context = (); }

macro_rules! actor {
    ($name:ident) => { $( impl Actor for $name { type Msg = (); } )* };
}

#[cfg(test)]
mod tests {
    impl Actor for InATest { type Msg = (); }
}
"##;

/// Returns the source before the command, or after it.
fn source(is_after: bool, ending: &str) -> String {
    let lines = ACTORS.lines().filter(|line| is_after || !line.starts_with('+'));
    let lines = lines.map(|line| line.trim_start_matches('+').replace("\\t", "\t") + ending);
    String::from("\u{feff}") + &lines.collect::<String>()
}

/// Writes a workspace with a program `app`, and a library `kitchen` that has actors on this version of ractor.
fn workspace(ractor: &str, ending: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let package = |name: &str, dependency: &str| {
        format!(
            "[package]\nname = \"{name}\"\nedition = \"2021\"\n\n[dependencies]\n{dependency}\n"
        )
    };
    for (file, text) in [
        ("Cargo.toml", String::from("[workspace]\nmembers = [\"app\", \"core\"]\n")),
        ("app/Cargo.toml", package("app", "kitchen = { path = \"../core\" }")),
        ("app/src/main.rs", String::from("use kitchen as _;\n\nfn main() {}\n")),
        ("core/Cargo.toml", package("kitchen", &format!("ractor = \"{ractor}\""))),
        ("core/src/lib.rs", String::from("mod deep;\n#[cfg(test)]\nmod checks;\n")),
        ("core/src/checks/mock.rs", String::from("impl Actor for Mock { type Msg = (); }\n")),
        (
            "core/src/deep/inner.rs",
            String::from("#![cfg(test)]\nstruct A;\nimpl Actor for A { type Msg = (); }\n"),
        ),
        ("core/src/deep/mod.rs", source(false, ending)),
    ] {
        let path = folder.path().join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

/// Runs the command in a folder, and returns what it prints.
fn observer(folder: &Path, dry_run: bool) -> Result<String, NewError> {
    let mut flags = ObserverFlags::default();
    flags.arsenal = Some(concat!(env!("CARGO_MANIFEST_DIR"), "/../..").into());
    flags.dry_run = dry_run;
    let mut output = Vec::new();
    add_observer(&flags, folder, &mut output)?;
    Ok(String::from_utf8(output).unwrap())
}

fn read(folder: &TempDir, file: &str) -> String {
    fs::read_to_string(folder.path().join(file)).unwrap()
}

#[test]
fn each_actor_gets_one_line_and_the_report_says_what_is_left() {
    for ending in ["\n", "\r\n"] {
        let folder = workspace("0.15", ending);
        let report = observer(folder.path(), false).unwrap();
        assert_eq!(read(&folder, "core/src/deep/mod.rs"), source(true, ending));
        assert!(
            read(&folder, "core/Cargo.toml").contains("arsenal-actors.workspace = true\nractor")
        );
        assert!(
            report.contains("got the attribute: 3\ncore/src/deep/mod.rs:26: a macro"),
            "{report}"
        );
        assert!(report.contains("app (app/src/main.rs:3) has no async `main`"), "{report}");

        assert!(report.contains("CI and image builds lack it"), "{report}");

        let again = observer(&folder.path().join("core/src"), false).unwrap();
        assert!(again.starts_with("Nothing to change."), "{again}");
    }
}

#[test]
fn the_dry_run_is_a_patch_with_the_same_result() {
    let folder = workspace("0.16.5", "\n");
    let diff = observer(folder.path(), true).unwrap();
    assert_eq!(read(&folder, "core/src/deep/mod.rs"), source(false, "\n"));
    let mut git = Command::new("git");
    let mut git = git.arg("apply").current_dir(&folder).stdin(Stdio::piped()).spawn().unwrap();
    git.stdin.take().unwrap().write_all(diff.as_bytes()).unwrap();
    assert!(git.wait().unwrap().success(), "{diff}");
    assert_eq!(read(&folder, "core/src/deep/mod.rs"), source(true, "\n"));
    assert!(observer(folder.path(), true).unwrap().starts_with("Nothing to change."));
}

#[test]
fn an_old_ractor_and_a_crate_without_actors_are_refused() {
    let folder = workspace("0.9.7", "\n");
    let old_version_error = observer(folder.path(), false).unwrap_err();
    assert!(
        old_version_error.to_string().contains("kitchen has ractor 0.9.7"),
        "{old_version_error}"
    );
    let no_actors_error = observer(&folder.path().join("app"), false).unwrap_err();
    assert_eq!(
        (no_actors_error.exit_code(), no_actors_error.to_string().contains("no crate here")),
        (2, true)
    );
    assert_eq!(read(&folder, "core/src/deep/mod.rs"), source(false, "\n"));
}

#[test]
fn a_crate_in_which_the_attribute_would_not_compile_is_left_to_the_user() {
    for (dependency, reason) in [
        ("old = { package = \"ractor\", version = \"0.14\" }", "has two versions of ractor"),
        ("arsenal = { version = \"0.2\", optional = true }", "not in all builds"),
    ] {
        let folder = workspace("0.16", "\n");
        let manifest = read(&folder, "core/Cargo.toml") + dependency;
        fs::write(folder.path().join("core/Cargo.toml"), &manifest).unwrap();
        let report = observer(folder.path(), false).unwrap();
        assert!(report.contains(reason), "{report}");
        assert_eq!(read(&folder, "core/Cargo.toml"), manifest);
        assert_eq!(read(&folder, "core/src/deep/mod.rs"), source(false, "\n"));
    }
}

#[test]
fn a_library_with_the_attribute_behind_a_feature_gets_no_dependency() {
    let folder = workspace("0.16", "\n");
    let actor = "#[cfg_attr(feature = \"arsenal\", arsenal_actors::observed)]\nimpl Actor for A { type Msg = (); }";
    fs::write(folder.path().join("core/src/deep/mod.rs"), actor).unwrap();
    let report = observer(&folder.path().join("core"), false).unwrap();
    assert!(report.starts_with("Nothing to change."), "{report}");
}
