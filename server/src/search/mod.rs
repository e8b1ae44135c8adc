//! `experiment search`, as a command and as a function for tests.
//!
//! The search is not an operation, because it needs no server: it starts this program again for each seed. Such a
//! process takes the same way to [`run`] as the search did, and turns off there to run its seed.

mod flags;
mod results;
mod seed;

use std::{
    cell::Cell,
    env,
    ffi::{OsStr, OsString},
    io::{self, Write as _},
    path::{Path, PathBuf},
    process::ExitCode,
};

use arsenal_cli::{
    Failure,
    experiments::{Document, SearchOffer, SearchProgress, join_printable},
};
use arsenal_core::{error::OperationError, registry::Registry};
use arsenal_experiments::{
    file::ExperimentFile,
    plan::{Plan, Stage},
    report::ExperimentVerdict,
};
use arsenal_search::{
    Search, SearchEvent, SearchResult,
    processes::{SeedProcess, is_for_seed, processors},
    seed::SeedJob,
};
use arsenal_service::equipment::{Planned, Title};
use clap::{CommandFactory as _, FromArgMatches as _, Parser as _};
use tokio::time::Instant;

use self::flags::SearchFlags;
use crate::equipment::Equipment;

/// The description of the command, which the help and `new experiment` need.
pub(crate) const OFFER: SearchOffer =
    SearchOffer { command: SearchFlags::command, schema: ExperimentFile::schema };

/// The number of arguments before the flags: the program, `experiment` and `search`.
const COMMAND_WORDS: usize = 3;

/// The states that a program opens, and the function that adds its own parts to a node.
type ProgramParts = (Planned, Equipment);

/// The end of a search that has run.
struct Outcome {
    /// The verdict with its reasons, and the files that were written.
    text: String,
    /// True if the experiment has passed, and all files were written.
    has_passed: bool,
}

/// Returns true if the arguments ask for `experiment search`. An operation of the program with that name has precedence.
pub(crate) fn is_asked(arguments: &[OsString]) -> bool {
    arguments.get(1..COMMAND_WORDS).is_some_and(|words| words == ["experiment", "search"])
        && Registry::linked().all(|spec| spec.name != "experiment.search")
}

/// Runs the search as a command of the program, prints its result, and returns the exit code.
pub(crate) fn as_command(title: Title, arguments: &[OsString], program: ProgramParts) -> ExitCode {
    // The first argument is the name that the usage line shows.
    let mut flag_arguments = vec![OsString::from(format!("{} experiment search", title.name))];
    flag_arguments.extend(arguments.iter().skip(COMMAND_WORDS).cloned());
    let example =
        format!("Example:\n  {} experiment search experiments/lost-node.toml", title.name);
    let matches = SearchFlags::command().after_help(example).get_matches_from(flag_arguments);
    let flags = SearchFlags::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());

    match run(&flags, SeedProcess::of_program(), program) {
        Ok(outcome) => {
            drop(writeln!(io::stdout(), "{}", outcome.text));
            if outcome.has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
        }
        Err(failure) => {
            drop(writeln!(io::stderr(), "{}: {failure}", title.name));
            ExitCode::from(failure.exit as u8)
        }
    }
}

/// Runs the search in a `#[test]`, with so many seeds.
///
/// # Errors
///
/// The experiment has not passed, or could not run.
#[expect(clippy::print_stdout, reason = "the test harness captures only these macros")]
pub(crate) fn in_test(file: &Path, seeds: u64, program: ProgramParts) -> Result<(), Failure> {
    // A test may search several times, with different programs. The process of a seed runs the test from its start, so
    // it skips the searches until it reaches the one whose marker is among its arguments.
    let marker = next_search_marker();
    if is_for_seed() && env::args_os().all(|argument| argument != marker) {
        return Ok(());
    }
    let process = SeedProcess::of_test().map(|mut process| {
        process.command.push(marker);
        process
    });

    let outcome = run(&flags_for_test(file, seeds)?, process, program)?;
    if !outcome.has_passed {
        return Err(Failure::failed(outcome.text));
    }
    println!("{}", outcome.text);
    Ok(())
}

/// Returns `search-0` for the first search of the current test, and so on.
///
/// As an argument of a test program, the marker is the name of a test that does not exist, so the harness ignores it.
fn next_search_marker() -> OsString {
    thread_local!(static SEARCH_COUNT: Cell<u32> = const { Cell::new(0) });
    let number = SEARCH_COUNT.get();
    SEARCH_COUNT.set(number + 1);
    OsString::from(format!("search-{number}"))
}

/// Returns the default flags for a file, with a folder for its results among the files that cargo builds.
fn flags_for_test(file: &Path, seeds: u64) -> Result<SearchFlags, Failure> {
    let seeds_flag = format!("--seeds={seeds}");
    let arguments = [OsStr::new("search"), seeds_flag.as_ref(), "--".as_ref(), file.as_ref()];
    let mut flags = SearchFlags::try_parse_from(arguments)
        .map_err(|error| Failure::usage(error.to_string()))?;
    let results_folder = results_folder_of_tests().unwrap_or(flags.out);
    flags.out = results_folder.join(file.file_name().unwrap_or_default());
    Ok(flags)
}

/// Returns `target/debug/experiments` for a test program in `target/debug/build/PACKAGE/HASH/out`.
fn results_folder_of_tests() -> Option<PathBuf> {
    let test_program = env::current_exe().ok()?;
    let build_folder =
        test_program.ancestors().nth(4).filter(|folder| folder.ends_with("build"))?;
    let profile_folder = build_folder.parent()?;
    Some(profile_folder.join("experiments"))
}

/// Runs the search and writes its files. In the process of a seed, runs that seed instead and does not return.
fn run(
    flags: &SearchFlags,
    process: io::Result<SeedProcess>,
    program: ProgramParts,
) -> Result<Outcome, Failure> {
    if is_for_seed() {
        let (planned, equipment) = program;
        seed::run(flags.log.as_ref(), planned, equipment);
    }
    let cannot_run_seed = |error| Failure::failed(format!("cannot run a seed: {error}"));
    let shows_log = flags.log.is_some();
    let search = Search {
        first_job: first_job(flags)?,
        process: SeedProcess { shows_output: shows_log, ..process.map_err(cannot_run_seed)? },
        seed_count: if shows_log { 1 } else { flags.seeds },
        parallelism: flags.jobs.map_or_else(processors, usize::from),
        repeat_every: flags.repeat_every,
        keeps_going: flags.keep_going,
        shrink_time_max: flags.shrink_for,
    };

    let started_at = Instant::now();
    // A progress bar would be drawn into the lines of the log.
    let result = if shows_log { search.run(&|_| {}) } else { run_with_progress(&search) };
    let result = result.map_err(cannot_run_seed)?;

    let written = results::write_files(&result, flags);
    let has_passed =
        written.is_ok() && result.replay.report.summary.verdict == ExperimentVerdict::Passed;
    let mut lines = results::describe(&result, started_at.elapsed());
    match written {
        Ok(file_lines) => lines.extend(file_lines),
        Err(error) => lines.push(error.to_string()),
    }
    Ok(Outcome { text: join_printable(&lines), has_passed })
}

/// Runs a search, and shows its progress on standard error.
fn run_with_progress(search: &Search) -> io::Result<SearchResult> {
    let progress = SearchProgress::new(&search.first_job.experiment.name);
    search.run(&|event| match event {
        SearchEvent::SeedEnded { seed, verdict, ended_count } => {
            progress.show_seeds(ended_count, search.seed_count, &format!("seed {seed} {verdict}"));
        }
        SearchEvent::Shrunk { fault_count } => {
            progress.show_step(&format!("shrinking a failure; faults left: {fault_count}"));
        }
    })
}

/// Reads the file, and returns the job of the first seed. Mistakes are reported with their lines.
fn first_job(flags: &SearchFlags) -> Result<SeedJob, Failure> {
    let registry = Registry::from_linked().map_err(|error| Failure::failed(error.to_string()))?;
    let document = Document::read_experiment(&flags.file)?;
    let file = ExperimentFile(document.value.clone());
    let nodes = file.simulated_nodes();

    let mut experiment =
        file.read(&registry, &nodes).map_err(|error| refusal(&document, &error))?;
    if let Some(seed) = flags.seed {
        experiment.seed = seed;
    }
    // Each seed makes its own plan. This plan only finds the faults that exceed the limits, before any process starts.
    let plan = Plan::new(experiment, Stage::simulated(nodes.clone()))
        .map_err(|error| refusal(&document, &error))?;
    Ok(SeedJob { experiment: plan.experiment, nodes, hung_after: flags.hung_after })
}

/// Returns the failure that lists the violations of an error at their lines in the file.
fn refusal(document: &Document, error: &OperationError) -> Failure {
    let violations = error.violations().iter();
    let mistakes: Vec<(&str, &str)> =
        violations.map(|violation| (&*violation.pointer, &*violation.message)).collect();
    document.refuse(&mistakes)
}
