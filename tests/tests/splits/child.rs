//! Runs one seed in a separate process: ractor and tokio keep counters in statics, so only the first world of a
//! process repeats.

use std::{env, fmt, process::Command, thread};

use arsenal_core::defect::Defect;
use tracing_subscriber::fmt::{format::Writer, time::FormatTime};

use super::{counter, judge::judge, ledger, randomness, story};

const STORY: &str = "ARSENAL_CHILD_STORY";
const SEED: &str = "ARSENAL_CHILD_SEED";
const DEFECT: &str = "ARSENAL_CHILD_DEFECT";
const PRINTS_LOG: &str = "ARSENAL_CHILD_PRINTS_LOG";

/// Prefixes of the last line.
const GREEN: &str = "green: ";
const RED: &str = "RED: ";

/// The kinds of runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Story {
    /// Children through partitions.
    Splits,
    /// Acknowledged changes through faults of nodes, disks and clocks.
    Ledger,
}

/// The result of a seed.
pub(crate) struct Report {
    pub(crate) seed: u64,
    pub(crate) summary: String,
    pub(crate) is_green: bool,
    pub(crate) text: String,
}

/// Runs a seed in a separate process, and waits for its end.
pub(crate) fn in_child(
    story: Story,
    seed: u64,
    defect: Option<Defect>,
    prints_log: bool,
) -> Report {
    let mut command = Command::new(env::current_exe().expect("this test"));
    command.args(["--exact", "child", "--ignored", "--nocapture"]);
    command.env(STORY, format!("{story:?}"));
    command.env(SEED, seed.to_string());
    command.env(DEFECT, defect.map_or("", Defect::as_str));
    command.env(PRINTS_LOG, if prints_log { "1" } else { "" });
    let output = command.output().expect("a child");
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let find =
        |start: &str| text.lines().find_map(|line| Some(line.strip_prefix(start)?.to_owned()));
    match (find(GREEN), find(RED)) {
        (Some(summary), None) => Report { seed, summary, is_green: true, text },
        (_, red) => {
            let errors = String::from_utf8_lossy(&output.stderr);
            let summary =
                red.unwrap_or_else(|| format!("it ended with {}: {errors}", output.status));
            Report { seed, summary, is_green: false, text }
        }
    }
}

/// Shows the time of the world in the log.
struct WorldTime;

impl FormatTime for WorldTime {
    fn format_time(&self, writer: &mut Writer<'_>) -> fmt::Result {
        write!(writer, "{:>9.3}", counter::time().as_secs_f64())
    }
}

/// The counterpart of [`in_child`]. It uses a separate thread, which has its own randomness.
pub(crate) fn child() {
    let Ok(seed) = env::var(SEED) else { return };
    let seed: u64 = seed.parse().expect("a number");
    if let Some(defect) = Defect::named(&env::var(DEFECT).unwrap_or_default()) {
        defect.introduce();
    }
    let prints_log = env::var(PRINTS_LOG).is_ok_and(|value| !value.is_empty());
    if prints_log {
        // The nodes share this log with the events of the processes.
        let filter = env::var("RUST_LOG").unwrap_or_else(|_| String::from("info,openraft=off"));
        tracing_subscriber::fmt()
            .with_env_filter(filter)
            .with_timer(WorldTime)
            .with_ansi(false)
            .init();
    }
    let is_ledger = env::var(STORY).is_ok_and(|story| story == format!("{:?}", Story::Ledger));
    let world = thread::spawn(move || {
        randomness::begin(seed);
        if is_ledger { ledger::run(seed) } else { story::run(seed) }
    });
    let outcome = world.join().expect("a run without a panic");
    let log = &outcome.log;
    if prints_log {
        for (at, line) in &outcome.story {
            println!("{:>9.3} *** {line}", at.as_secs_f64());
        }
        for event in log.iter().filter(|_| !is_ledger) {
            println!("{event}");
        }
        for problem in &outcome.problems {
            println!("{problem}");
        }
    }
    let plot = &outcome.plot;
    match judge(&outcome, log).first() {
        Some(violation) => println!("\n{RED}{violation} ({plot})"),
        None => println!("\n{GREEN}{plot}; {} events", log.len()),
    }
}
