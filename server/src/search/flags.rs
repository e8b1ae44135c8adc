//! The flags of `experiment search`.

use std::{path::PathBuf, time::Duration};

use arsenal_cli::duration_of_flag;
use arsenal_experiments::file::SEED_MAX;
use arsenal_service::logs::LogFilter;
use clap::{Parser, value_parser};

/// Searches for a seed with which an experiment fails in simulation
///
/// The search runs simulated nodes of this program, and needs no cluster. A failing seed is run
/// again to prove that it repeats, and is then shrunk to an experiment file with as few faults as
/// possible. The exit code is 0 if the experiment passes, 1 if it does not, and 2 if its file has
/// mistakes.
#[derive(Clone, Debug, Parser)]
#[command(name = "search")]
pub(super) struct SearchFlags {
    /// The experiment (TOML, YAML or JSON); `new experiment` writes one
    pub(super) file: PathBuf,

    /// Number of seeds to try
    #[arg(long, value_name = "COUNT", default_value_t = 100, value_parser = value_parser!(u64).range(1..=100_000))]
    pub(super) seeds: u64,

    /// The first seed [default: the `seed` of the file]
    #[arg(long, value_parser = value_parser!(u64).range(..=SEED_MAX))]
    pub(super) seed: Option<u64>,

    /// Folder for the replay and the shrunk experiment
    #[arg(long, value_name = "FOLDER", default_value = "experiment-results")]
    pub(super) out: PathBuf,

    /// File for an XML report that CI servers read, with one test case for each seed
    #[arg(long, value_name = "FILE")]
    pub(super) junit: Option<PathBuf>,

    /// Runs all seeds, even after a seed has failed
    #[arg(long)]
    pub(super) keep_going: bool,

    /// Runs every Nth passing seed twice, to prove that it repeats
    #[arg(long, value_name = "COUNT", default_value_t = 20, value_parser = value_parser!(u64).range(1..))]
    pub(super) repeat_every: u64,

    /// Time limit for shrinking a failure
    #[arg(long, value_name = "DURATION", default_value = "2m", value_parser = duration_of_flag)]
    pub(super) shrink_for: Duration,

    /// Real time that one virtual second may take, before the seed counts as hung
    #[arg(long, value_name = "DURATION", default_value = "20s", value_parser = duration_of_flag)]
    pub(super) hung_after: Duration,

    /// Number of seeds to run in parallel [default: one for each processor]
    #[arg(long, short, value_name = "COUNT", value_parser = value_parser!(u16).range(1..=1024))]
    pub(super) jobs: Option<u16>,

    /// Runs one seed, and shows what its nodes log and print, such as `--log info`
    #[arg(long, value_name = "FILTER", conflicts_with = "seeds")]
    pub(super) log: Option<LogFilter>,
}
