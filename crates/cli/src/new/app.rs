//! `arsenal new app`: a crate with a program that serves an operation.

use std::{fs, path::Path};

use toml::Table;

use super::{
    changes::shown,
    command::{AppFlags, OperationFlags},
    error::NewError,
    library::Library,
    manifest::Needed,
    operation, package_name,
    source::Source,
    template::Operation,
    workspace::{Package, Workspace, cargo},
};
use crate::saved;

/// The features of the crate `arsenal` that a new program can have.
pub(super) const FEATURES: [&str; 22] = [
    "cli",
    "mcp",
    "tls",
    "sso",
    "swagger",
    "multipart",
    "actors",
    "observer",
    "profiles",
    "experiments",
    "remedies",
    "fleet",
    "history",
    "cluster",
    "node",
    "supervisor",
    "sandboxes",
    "simulation",
    "search",
    "otel",
    "demo",
    "async-trait",
];

/// Creates the crate with `cargo init`, which knows workspaces and version control, and returns the
/// text for the user.
pub(super) fn create(
    flags: &AppFlags,
    features: &[&str],
    folder: &Path,
) -> Result<Vec<String>, NewError> {
    let name = package_name::parse(&flags.name)?;
    let crate_folder = folder.join(flags.path.as_deref().unwrap_or_else(|| Path::new(&name)));
    if fs::read_dir(&crate_folder).is_ok_and(|mut files| files.next().is_some()) {
        let message = format!(
            "{} is not empty; choose another folder with --path",
            shown(&crate_folder, folder)
        );
        return Err(NewError::usage(message));
    }
    let above = crate_folder.ancestors().skip(1).find(|above| above.is_dir());
    let workspace = above.and_then(Workspace::around);
    let source = Source::find(flags.arsenal.as_deref(), folder, &crate_folder);
    let inherited =
        workspace.as_ref().map(Workspace::dependencies).transpose()?.unwrap_or_default();
    let library = Library::of(&Table::new(), &inherited);
    let needed = library.for_program(known(features)?);
    let folders: Vec<&str> = needed.iter().filter_map(|needed| needed.folder(&inherited)).collect();
    // Before anything is written.
    let source = match source {
        Err(error) if flags.arsenal.is_some() || !folders.is_empty() => return Err(error),
        source => source.ok(),
    };
    if let Some(source) = &source {
        folders.iter().try_for_each(|folder| source.require(folder))?;
    }

    fs::create_dir_all(&crate_folder).map_err(NewError::at(&crate_folder))?;
    let crate_folder = crate_folder.canonicalize().map_err(NewError::at(&crate_folder))?;
    if let Err(error) = cargo(&crate_folder, &["init", "--quiet", "--name", &name]) {
        // Only an empty folder is removed.
        drop(fs::remove_dir(&crate_folder));
        return Err(error);
    }
    fill(&crate_folder, &name, (library, &needed), source.as_ref())?;

    let shown = shown(&crate_folder, folder);
    let mut report: Vec<_> = FILES.iter().map(|file| format!("created {shown}/{file}")).collect();
    if let Some(Workspace { path, text }) = workspace
        && let Ok(now) = fs::read_to_string(&path)
        && now != text
    {
        fs::write(&path, saved::like(&text, &now)).map_err(NewError::at(&path))?;
        report.push(format!("changed {}: the crate is a member", path.display()));
    }
    report.extend(["", "Next:"].map(str::to_owned));
    if shown.contains(' ') {
        report.push(format!("  cd \"{shown}\""));
    } else if shown != "." {
        report.push(format!("  cd {shown}"));
    }
    report.extend(STEPS.lines().map(|step| format!("  {step}")));
    Ok(report)
}

/// Returns the features in the order of [`FEATURES`], for as long as the command runs.
fn known(features: &[&str]) -> Result<&'static [&'static str], NewError> {
    if let Some(unknown) = features.iter().find(|name| !FEATURES.contains(name)) {
        let all = FEATURES.join(", ");
        return Err(NewError::usage(format!("there is no feature `{unknown}`; there are {all}")));
    }
    Ok(FEATURES.into_iter().filter(|name| features.contains(name)).collect::<Vec<_>>().leak())
}

const FILES: [&str; 5] = [
    "Cargo.toml",
    "README.md",
    "src/main.rs",
    "src/operations/mod.rs",
    "src/operations/show_greeting.rs",
];

/// Writes the program and its operation into a crate that `cargo init` has created.
fn fill(
    crate_folder: &Path,
    name: &str,
    (library, needed): (Library, &[Needed]),
    source: Option<&Source>,
) -> Result<(), NewError> {
    let arsenal = library.of_program();
    let main = format!(
        "//! The program `{name}`: Arsenal with the operations in `operations/`.\n\n\
         mod operations;\n\n\
         fn main() -> std::process::ExitCode {{\n    {arsenal}::run()\n}}\n"
    );
    let modules = "//! The operations of this program.\n".to_owned();
    let readme = README.replace("STEPS", STEPS).replace("NAME", name);
    fs::create_dir_all(crate_folder.join("src/operations")).map_err(NewError::at(crate_folder))?;
    let package = Package::around(crate_folder)?;
    let mut files =
        vec![("src/main.rs", main), ("src/operations/mod.rs", modules), ("README.md", readme)];
    if package.is_alone && !crate_folder.join(".gitignore").exists() {
        files.push((".gitignore", "/target\n".to_owned()));
    }
    for (file, text) in files {
        let path = crate_folder.join(file);
        fs::write(&path, text).map_err(NewError::at(&path))?;
    }
    let flags = OperationFlags { name: "show_greeting".to_owned(), ..OperationFlags::default() };
    let found = || source.cloned().ok_or_else(|| NewError::failed("no copy of Arsenal"));
    let prepared = operation::prepare(&Operation::new(&flags)?, &package, library, needed, found)?;
    prepared.changes.write(crate_folder)?;
    complete_manifest(&package, library)
}

/// Adds the comment on features, and the profile, which only the root of a workspace can have.
fn complete_manifest(package: &Package, library: Library) -> Result<(), NewError> {
    let path = package.folder.join("Cargo.toml");
    let mut manifest = fs::read_to_string(&path).map_err(NewError::at(&path))?;
    if library == Library::Front {
        manifest = manifest.replacen("\narsenal", &format!("\n{ABOUT_FEATURES}\narsenal"), 1);
    }
    if package.is_alone {
        manifest += PROFILE;
    }
    fs::write(&path, manifest).map_err(NewError::at(&path))
}

const ABOUT_FEATURES: &str = "\
# Features, written as `features = [\"cli\"]`: `cli` gives a command for each operation, `mcp` tools for
# agents, `tls` HTTPS (it needs a C compiler), and `cluster` actors on several nodes.";

const PROFILE: &str = r#"
# Dependencies do not change, and are seldom debugged. Without this data, they compile and link faster.
[profile.dev.package."*"]
debug = false
incremental = false

# With this, panics, findings and profiles name files and lines. It makes the file larger, but not the code slower.
[profile.release]
debug = "limited"
"#;

/// The first steps, which are the same in every size.
const STEPS: &str = "\
cargo run                                      # 1. serves the operations
# 2. open http://127.0.0.1:4000/docs in a browser
curl -s 127.0.0.1:4000/api/v1/greetings/Ada    # 3. calls one, in another terminal";

const README: &str = "\
# NAME

Serves the operations in `src/operations/` over HTTP, with their documentation.

```sh
STEPS
```

`cargo test` runs their tests, and `arsenal new operation list_greetings` writes another operation.
";
