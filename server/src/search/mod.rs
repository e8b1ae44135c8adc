//! `experiment search`, as a command and in a test. It is no operation: it starts this program again for each seed.

mod flags;
mod results;
mod seed;

use std::{
    cell::Cell,
    env,
    ffi::{OsStr, OsString},
    io::{self, Write as _},
    path::Path,
    process::ExitCode,
};

use arsenal_cli::{
    Failure,
    experiments::{Document, SearchOffer, SearchProgress, harmless},
};
use arsenal_core::registry::Registry;
use arsenal_experiments::{
    file::ExperimentFile,
    plan::{Plan, Stage},
    report::ExperimentVerdict,
};
use arsenal_search::{
    Progress, Search,
    processes::{SeedProcess, is_for_seed, processors},
    seed::Job,
};
use arsenal_service::equipment::{Planned, Title};
use clap::{CommandFactory as _, Parser as _};
use tokio::time::Instant;

use self::flags::SearchFlags;
use crate::equipment::Equipment;

pub(crate) const OFFER: SearchOffer =
    SearchOffer { command: SearchFlags::command, schema: ExperimentFile::schema };

/// Returns true for this command, unless the program has an operation with its name.
pub(crate) fn is_asked(arguments: &[OsString]) -> bool {
    arguments.get(1..3).is_some_and(|words| words == ["experiment", "search"])
        && Registry::linked().all(|spec| spec.name != "experiment.search")
}

pub(crate) fn as_command(
    title: Title,
    arguments: &[OsString],
    program: (Planned, Equipment),
) -> ExitCode {
    let name = OsString::from(format!("{} experiment search", title.name));
    let flags = SearchFlags::parse_from([&name].into_iter().chain(arguments.iter().skip(3)));
    match run(&flags, SeedProcess::of_program(), program) {
        Ok((text, has_passed)) => {
            drop(writeln!(io::stdout(), "{text}"));
            ExitCode::from(u8::from(!has_passed))
        }
        Err(failure) => {
            drop(writeln!(io::stderr(), "{}: {failure}", title.name));
            ExitCode::from(failure.exit as u8)
        }
    }
}

#[expect(clippy::print_stdout, reason = "the test harness captures only these macros")]
pub(crate) fn in_test(
    file: &Path,
    seeds: u64,
    program: (Planned, Equipment),
) -> Result<(), Failure> {
    thread_local!(static CALLS: Cell<u32> = const { Cell::new(0) });
    // A seed must reach the same call of its test, which may have another program. To the harness, this is the name of
    // a test that does not exist.
    let call = OsString::from(format!("search-{}", CALLS.replace(CALLS.get() + 1)));
    if is_for_seed() && env::args_os().all(|argument| argument != call) {
        return Ok(());
    }
    let process = SeedProcess::of_test()
        .map(|it| SeedProcess { command: [it.command, vec![call]].concat(), ..it });
    let seeds = format!("--seeds={seeds}");
    let flags = SearchFlags::try_parse_from([
        OsStr::new("search"),
        seeds.as_ref(),
        "--".as_ref(),
        file.as_ref(),
    ]);
    let mut flags = flags.map_err(|error| Failure::usage(error.to_string()))?;
    // A test program is in `target/debug/deps`.
    let built =
        env::current_exe().ok().and_then(|it| Some(it.ancestors().nth(2)?.join("experiments")));
    flags.out = built.unwrap_or(flags.out).join(file.file_name().unwrap_or_default());
    let (text, has_passed) = run(&flags, process, program)?;
    has_passed.then(|| println!("{text}")).ok_or_else(|| Failure::failed(text))
}

/// Returns the text for the user, and true if the experiment has passed.
fn run(
    flags: &SearchFlags,
    process: io::Result<SeedProcess>,
    program: (Planned, Equipment),
) -> Result<(String, bool), Failure> {
    if is_for_seed() {
        seed::run(flags.log.as_ref(), program);
    }
    let unstarted = |error| Failure::failed(format!("cannot run a seed: {error}"));
    let shows_output = flags.log.is_some();
    let search = Search {
        job: first_job(flags)?,
        process: SeedProcess { shows_output, ..process.map_err(unstarted)? },
        seeds: if shows_output { 1 } else { flags.seeds },
        jobs: flags.jobs.map_or_else(processors, usize::from),
        repeat_every: flags.repeat_every,
        keeps_going: flags.keep_going,
        shrinks_for: flags.shrink_for,
    };
    let (began, shown) =
        (Instant::now(), (!shows_output).then(|| SearchProgress::new(&search.job.experiment.name)));
    let found = search.run(&|progress| match (&shown, progress) {
        (None, _) => {}
        (Some(shown), Progress::Seeds(done, seed, run)) => {
            shown.show(Some((done, search.seeds)), &format!("seed {seed} {}", run.verdict));
        }
        (Some(shown), Progress::Shrinking(faults)) => {
            shown.show(None, &format!("shrinking a failure; faults left: {faults}"));
        }
    });
    drop(shown);
    let found = found.map_err(unstarted)?;
    let files = results::write(&found, flags);
    let has_passed =
        files.is_ok() && found.replay.report.summary.verdict == ExperimentVerdict::Passed;
    let lines = [
        results::words(&found, began.elapsed()),
        files.unwrap_or_else(|error| vec![error.to_string()]),
    ];
    Ok((harmless(&lines.concat()), has_passed))
}

fn first_job(flags: &SearchFlags) -> Result<Job, Failure> {
    let registry = Registry::from_linked().map_err(|error| Failure::failed(error.to_string()))?;
    let document = Document::read(&flags.file)?;
    let file = ExperimentFile(document.value.clone());
    let nodes = file.simulated_nodes();
    let plan = file.read(&registry, &nodes).and_then(|mut experiment| {
        experiment.seed = flags.seed.unwrap_or(experiment.seed);
        Plan::new(experiment, Stage::simulated(nodes.clone()))
    });
    let plan = plan.map_err(|error| {
        document.refuse(
            &error.violations().iter().map(|it| (&*it.pointer, &*it.message)).collect::<Vec<_>>(),
        )
    })?;
    Ok(Job { experiment: plan.experiment, nodes, patience: flags.hung_after })
}
