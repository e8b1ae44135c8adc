//! `arsenal new app`: a crate whose program has all commands of `arsenal`, and an operation.

use std::{fs, path::Path};

use toml::Table;

use super::{
    changes::shown,
    command::{AppFlags, OperationFlags},
    error::NewError,
    library::Library,
    operation, package_name,
    source::Source,
    template::Operation,
    workspace::{Package, Workspace, cargo},
};

/// Creates the crate with `cargo init`, which knows workspaces and version control, and returns the
/// text for the user.
pub(super) fn create(flags: &AppFlags, folder: &Path) -> Result<Vec<String>, NewError> {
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
    let needed = library.for_program().iter();
    let folders: Vec<&str> = needed.filter_map(|needed| needed.folder(&inherited)).collect();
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
    fill(&crate_folder, &name, library, source.as_ref())?;

    let shown = shown(&crate_folder, folder);
    let mut report: Vec<_> = FILES.iter().map(|file| format!("created {shown}/{file}")).collect();
    if let Some(Workspace { path, text }) = workspace
        && fs::read_to_string(&path).is_ok_and(|now| now != text)
    {
        report.push(format!("changed {}: the crate is a member", path.display()));
    }
    report.extend(["", "Next:"].map(str::to_owned));
    if shown.contains(' ') {
        report.push(format!("  cd \"{shown}\""));
    } else if shown != "." {
        report.push(format!("  cd {shown}"));
    }
    let call = "  curl -s 127.0.0.1:4000/api/v1/greetings/Ada    # in another terminal";
    report.extend(["  cargo run -- dev", call].map(str::to_owned));
    Ok(report)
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
    library: Library,
    source: Option<&Source>,
) -> Result<(), NewError> {
    let arsenal = library.of_program();
    let main = format!(
        "//! The program `{name}`: Arsenal with the operations in `operations/`.\n\n\
         mod operations;\n\n\
         fn main() -> std::process::ExitCode {{\n    {arsenal}::run()\n}}\n"
    );
    let modules = "//! The operations of this program.\n".to_owned();
    let readme = README.replace("NAME", name);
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
    let prepared = operation::prepare(
        &Operation::new(&flags)?,
        &package,
        library,
        library.for_program(),
        found,
    )?;
    prepared.changes.write(crate_folder)?;
    Ok(())
}

const README: &str = "\
# NAME

A program with all commands of `arsenal`. Its own operations are in `src/operations/`.

```sh
cargo run -- dev                                  # three nodes on this machine
curl -s 127.0.0.1:4000/api/v1/greetings/Ada       # calls `show_greeting`
cargo test
cargo run -- new operation list_greetings         # writes another operation
```
";
