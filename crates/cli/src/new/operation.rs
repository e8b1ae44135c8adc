//! `arsenal new operation`: a file with an operation and its test, declared as a module.

use std::{
    fs,
    io::Write as _,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use arsenal_core::registry::Registry;

use super::{
    changes::Changes,
    command::OperationFlags,
    error::NewError,
    library::Library,
    manifest::{self, Needed, OPERATION, State},
    module,
    source::Source,
    template::Operation,
    workspace::Package,
};
use crate::saved::line_ending;

/// Writes the operation, and returns the text for the user.
pub(super) fn create(flags: &OperationFlags, folder: &Path) -> Result<Vec<String>, NewError> {
    let operation = Operation::new(flags)?;
    refuse_existing(&operation)?;
    let package = Package::around(folder)?;
    let source = || Source::find(flags.arsenal.as_deref(), folder, &package.folder);
    let library = Library::of(&package.table()?, &package.inherited);
    let Prepared { changes, advice, is_library } =
        prepare(&operation, &package, library, library.for_operation(), source)?;
    let mut report = if flags.dry_run { changes.preview(folder) } else { changes.write(folder)? };
    if !advice.is_empty() {
        report.extend([String::new(), "Cargo.toml still needs:".to_owned()]);
        report.extend(advice);
    }
    if is_library {
        let hint = "A program serves the operations of a library only if it names the library:";
        let line = format!("  {}::operations!(name_of_the_library);", library.of_operations());
        report.extend(["", hint, &line].map(str::to_owned));
    }
    if !flags.dry_run {
        let test = format!("  cargo test {}", operation.function());
        report.extend([String::new(), "Next:".to_owned(), test]);
    }
    Ok(report)
}

/// The files of an operation, before they are written.
#[derive(Debug)]
pub(super) struct Prepared {
    pub(super) changes: Changes,
    /// Missing dependencies that the user has to add.
    advice: Vec<String>,
    is_library: bool,
}

/// Prepares the operation and its dependencies, of which `of_arsenal` are those on Arsenal.
pub(super) fn prepare(
    operation: &Operation,
    package: &Package,
    library: Library,
    of_arsenal: &[Needed],
    source: impl Fn() -> Result<Source, NewError>,
) -> Result<Prepared, NewError> {
    let mut changes = Changes::default();
    let declaring = declaring_file(&package.folder)?;
    let before = fs::read_to_string(&declaring).map_err(NewError::at(&declaring))?;
    let function = operation.function();
    let file = folder_of_modules(&declaring).join(format!("{function}.rs"));
    let text = formatted(operation.text(library), &package.folder);
    changes.create(file, text.replace('\n', line_ending(&before)))?;
    let is_library = declaring.ends_with("src/lib.rs");
    let after = module::declare(&before, &function);
    changes.change(declaring, before, after);
    let (manifest, advice) =
        with_dependencies(package, &[of_arsenal, &OPERATION].concat(), source)?;
    changes.change(package.folder.join("Cargo.toml"), package.manifest.clone(), manifest);
    Ok(Prepared { changes, advice, is_library })
}

/// Refuses a name or a route of an operation that is linked into this program, such as a built-in
/// one: a program with both would not start.
fn refuse_existing(operation: &Operation) -> Result<(), NewError> {
    let Ok(registry) = Registry::from_linked() else { return Ok(()) };
    let name = operation.permanent_name();
    if let Some(existing) = registry.get(&name) {
        let package = existing.source.package;
        let message =
            format!("`{name}` exists already, in the crate {package}; choose another name");
        return Err(NewError::usage(message));
    }
    let has_route = |path: &str| shape(path) == shape(&operation.path);
    let same = registry.operations().iter().find(|spec| {
        spec.method == operation.method
            && (has_route(spec.path) || spec.aliases.iter().any(|alias| has_route(alias)))
    });
    match same {
        Some(same) => {
            let method = operation.method.as_str();
            let path = &operation.path;
            let message = format!(
                "`{}` has the route {method} {path} already; set another --path",
                same.name
            );
            Err(NewError::usage(message))
        }
        None => Ok(()),
    }
}

/// Returns a path without the names of its parameters.
fn shape(path: &str) -> Vec<&str> {
    path.split('/').map(|part| if part.starts_with('{') { "{}" } else { part }).collect()
}

/// Returns the file that declares the modules of operations.
fn declaring_file(package: &Path) -> Result<PathBuf, NewError> {
    let files = ["src/operations/mod.rs", "src/operations.rs", "src/main.rs", "src/lib.rs"];
    let found = files.iter().map(|file| package.join(file)).find(|file| file.is_file());
    found.ok_or_else(|| {
        let package = package.display();
        NewError::usage(format!("{package} has neither src/main.rs nor src/lib.rs"))
    })
}

/// Returns the folder in which the compiler looks for the modules of a file.
fn folder_of_modules(declaring: &Path) -> PathBuf {
    if declaring.ends_with("src/operations.rs") {
        return declaring.with_extension("");
    }
    declaring.parent().unwrap_or(declaring).to_owned()
}

/// Formats a file as the crate wants it. Without rustfmt, the text stays as it is.
fn formatted(text: String, folder: &Path) -> String {
    let run = || {
        let mut process = Command::new("rustfmt")
            .args(["--edition", "2024"])
            .current_dir(folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .ok()?;
        process.stdin.take()?.write_all(text.as_bytes()).ok()?;
        let output = process.wait_with_output().ok()?;
        output.status.success().then(|| String::from_utf8(output.stdout).ok()).flatten()
    };
    run().filter(|formatted| !formatted.is_empty()).unwrap_or(text)
}

/// Returns the manifest with the missing dependencies, and advice about what it cannot get
/// automatically.
pub(super) fn with_dependencies(
    package: &Package,
    needed: &[Needed],
    source: impl Fn() -> Result<Source, NewError>,
) -> Result<(String, Vec<String>), NewError> {
    let table = package.table()?;
    let mut manifest = package.manifest.clone();
    let mut advice = Vec::new();
    for needed in needed {
        let name = needed.name;
        match needed.state(&table, &package.inherited) {
            State::Present => {}
            State::Without(features) => {
                let dev = if needed.table == "dev-dependencies" { " --dev" } else { "" };
                let features = features.join(",");
                advice.push(format!("  cargo add{dev} {name} --features {features}"));
            }
            State::Absent => {
                let mut keys = None;
                if let Some(folder) = needed.folder(&package.inherited) {
                    keys.insert(source()?).require(folder)?;
                }
                let keys = |folder: &str| {
                    keys.map_or_default(|source| source.keys(folder, &package.folder))
                };
                let line = needed.line(&package.inherited, keys);
                match manifest::add(&manifest, needed.table, &line) {
                    Some(changed) => manifest = changed,
                    None => advice.push(format!("  {line}    # in [{}]", needed.table)),
                }
            }
        }
    }
    Ok((manifest, advice))
}
