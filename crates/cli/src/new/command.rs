//! The command line of `arsenal new`.

use std::{
    io::{self, Write},
    path::{Path, PathBuf},
};

use arsenal_core::spec::Method;
use clap::{Arg, ArgAction, ArgMatches, Args, Command, Subcommand, ValueEnum};

use super::{app, error::NewError, observer, operation};

/// The commands below `arsenal new`.
#[derive(Clone, Debug, Subcommand)]
pub enum NewCommand {
    /// Writes a new operation with its test into the crate of this folder
    ///
    /// The name has a verb and a noun: `create_greeting`, `greeting.create`, `CreateGreeting` and
    /// "create greeting" are the same. They determine the method, the path and the tag. The command
    /// declares the module, and adds missing dependencies to Cargo.toml.
    Operation(OperationFlags),

    /// Writes a new program with an operation and its test
    ///
    /// The program serves its operations over HTTP, with their documentation; `--features` adds more.
    /// Inside a Cargo workspace, the new crate becomes a member.
    App(AppFlags),
}

/// The flags of `arsenal new operation`.
#[derive(Args, Clone, Debug, Default)]
pub struct OperationFlags {
    /// Verb and noun, such as `create_greeting`
    pub name: String,

    /// HTTP method [default: by the verb]
    #[arg(long)]
    pub method: Option<HttpMethod>,

    /// Path of the route, such as `/api/v1/greetings/{name}` [default: by verb and noun]
    #[arg(long)]
    pub path: Option<String>,

    /// Group in the documentation, and first part of the operation's name [default: the noun]
    #[arg(long)]
    pub tag: Option<String>,

    /// Folder or Git address of Arsenal's repository, if the crate does not depend on it yet
    #[arg(long, value_name = "PATH_OR_URL")]
    pub arsenal: Option<String>,

    /// Prints the changes as a diff, and writes nothing
    #[arg(long)]
    pub dry_run: bool,
}

/// The flags of `arsenal new app`.
#[derive(Args, Clone, Debug, Default)]
pub struct AppFlags {
    /// Name of the crate and of its program
    pub name: String,

    /// Folder for the crate [default: its name]
    #[arg(long, value_name = "DIR")]
    pub path: Option<PathBuf>,

    /// Folder or Git address of Arsenal's repository [default: a copy nearby]
    #[arg(long, value_name = "PATH_OR_URL")]
    pub arsenal: Option<String>,
}

/// The flags of `arsenal new observer`.
#[derive(Args, Clone, Debug, Default)]
#[non_exhaustive]
pub struct ObserverFlags {
    /// Changes only the programs of this package, and the crates that they link; may be repeated
    #[arg(short, long = "package", value_name = "NAME")]
    pub packages: Vec<String>,

    /// Puts everything behind a Cargo feature with this name, such as `arsenal`
    #[arg(long, value_name = "NAME")]
    pub feature: Option<String>,

    /// Folder or Git address of Arsenal's repository [default: a copy nearby]
    #[arg(long, value_name = "PATH_OR_URL")]
    pub arsenal: Option<String>,

    /// Prints the changes as a diff, and writes nothing
    #[arg(long)]
    pub dry_run: bool,
}

/// The id of `--features`. It is no field of [`AppFlags`], which programs create with all its fields.
const FEATURES: &str = "features";

/// Adds `--features` to `arsenal new app`.
pub(crate) fn with_features(app: Command) -> Command {
    let names = app::FEATURES.join(", ");
    let flag =
        Arg::new(FEATURES).long(FEATURES).short('F').value_name("LIST").action(ArgAction::Append);
    app.arg(flag.help(format!("Features of `arsenal`, with commas between them: {names}")))
}

/// Returns the values of `--features`, from the arguments of `arsenal new`.
pub(crate) fn features(new: &ArgMatches) -> Vec<&str> {
    let given = new.subcommand_matches("app").and_then(|app| app.get_many::<String>(FEATURES));
    // Cargo takes spaces, too.
    let names = given.into_iter().flatten().flat_map(|list| list.split([',', ' ']));
    names.filter(|name| !name.is_empty()).collect()
}

/// The method of a new operation.
#[derive(Clone, Copy, Debug, ValueEnum)]
#[expect(missing_docs, reason = "the names are enough")]
pub enum HttpMethod {
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

impl From<HttpMethod> for Method {
    fn from(method: HttpMethod) -> Self {
        match method {
            HttpMethod::Get => Self::Get,
            HttpMethod::Post => Self::Post,
            HttpMethod::Put => Self::Put,
            HttpMethod::Patch => Self::Patch,
            HttpMethod::Delete => Self::Delete,
        }
    }
}

/// Runs the command in a folder. Prints the written files and the next command to `output`.
///
/// # Errors
/// [`NewError::exit_code`] is 2 if the command line is wrong. Then nothing was written.
pub fn run(command: &NewCommand, folder: &Path, output: &mut dyn Write) -> Result<(), NewError> {
    run_with_features(command, &[], folder, output)
}

/// As [`run`]. A new program gets these features of the crate `arsenal`, such as `cli` or `cluster`.
///
/// # Errors
/// As for [`run`].
pub fn run_with_features(
    command: &NewCommand,
    features: &[&str],
    folder: &Path,
    output: &mut dyn Write,
) -> Result<(), NewError> {
    let folder = folder.canonicalize().map_err(NewError::at(folder))?;
    let report = match command {
        NewCommand::Operation(flags) => operation::create(flags, &folder)?,
        NewCommand::App(flags) => app::create(flags, features, &folder)?,
    };
    print(&report, output)
}

/// Runs `arsenal new observer` in a folder.
///
/// # Errors
/// As for [`run`].
pub fn add_observer(
    flags: &ObserverFlags,
    folder: &Path,
    output: &mut dyn Write,
) -> Result<(), NewError> {
    let folder = folder.canonicalize().map_err(NewError::at(folder))?;
    print(&observer::add(flags, &folder)?, output)
}

pub(super) fn print(report: &[String], output: &mut dyn Write) -> Result<(), NewError> {
    let report = report.join("\n") + "\n";
    match output.write_all(report.as_bytes()).and_then(|()| output.flush()) {
        // The reader needed no more, as in `arsenal new … | head -1`.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written.map_err(NewError::failed),
    }
}
