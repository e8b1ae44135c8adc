//! Stops nodes at each step of a change of the voters, and checks the promises of `docs/reliability.md`.
//!
//! A [`Plot`] is a kind of change with the condition of one voter. Its first run stops nobody, and counts the
//! [`stops`] that are possible. Each further run is the same one up to its stop. The seed 70123 is stop 123 of plot 7.

mod checks;
mod plots;
mod run;
mod site;
mod stops;

use std::{env, ops::ControlFlow};

use arsenal_core::defect::Defect;
use arsenal_search::{
    processes::{in_parallel, processors},
    randomness::seeded,
};

use self::plots::{Change, Condition, Plot};
use crate::{
    jobs::{Options, Report, Seeds},
    tests::report,
};

/// The distance between the seeds of two plots.
const SEEDS_PER_PLOT: u64 = 10_000;

/// Without `ARSENAL_SEEDS=all`, one of so many stops is tried.
const SAMPLED_ONE_OF: usize = 199;

/// The stops of a plot that are searched for one that shows a defect.
const STOPS_FOR_DEFECTS: u64 = 400;

fn story(seed: u64, prints_log: bool) -> Report {
    let run = |seed| {
        let number = seed / SEEDS_PER_PLOT;
        let plot = Plot::numbered(number);
        // All runs of a plot need the same randomness.
        let run = seeded(number, move || run::run(plot, seed % SEEDS_PER_PLOT));
        run.join().expect("a run without a panic")
    };
    report(run, seed, prints_log)
}

/// Runs each plot without a stop, and returns the seeds of all its stops.
fn seeds_of_stops(seeds: &Seeds) -> Vec<u64> {
    let by_plot = in_parallel(processors(), Plot::all(), |plot| {
        let first = plot.number() * SEEDS_PER_PLOT;
        let report = seeds.run(first, Options::default());
        println!("seed {first}: {}", report.summary);
        ControlFlow::Continue(report)
    });
    assert!(
        by_plot.iter().all(|report| report.is_green),
        "a plot is red although nobody was stopped"
    );
    let stops = |report: &Report| report.seed + 1..=report.seed + run::stops_in(&report.summary);
    by_plot.iter().flat_map(stops).collect()
}

#[test]
fn no_stop_breaks_a_promise() {
    let seeds = Seeds::of(story);
    if env::var_os("ARSENAL_SEED").is_some() {
        return seeds.assert_green(std::iter::empty());
    }
    let all = seeds_of_stops(&seeds);
    println!("{} stops", all.len());
    if env::var_os("ARSENAL_SEEDS").is_some() {
        let chosen = crate::chosen::chosen_seeds(u64::MAX);
        seeds.assert_green(all.into_iter().filter(|seed| chosen.contains(seed)));
    } else {
        seeds.assert_green(all.into_iter().step_by(SAMPLED_ONE_OF));
    }
}

#[test]
fn every_defect_of_changes_turns_a_stop_red() {
    let seeds = Seeds::of(story);
    let plots = [
        (Change::Shrink, Condition::Lagging),
        (Change::Recover, Condition::Returning),
        (Change::Replace, Condition::Empty),
        (Change::Grow, Condition::Sound),
    ];
    for (defect, (change, condition)) in Defect::OF_CHANGES.into_iter().zip(plots) {
        let first = Plot { change, condition }.number() * SEEDS_PER_PLOT;
        // Every stop, as in the long run: a defect may show at a few only, which a sample can miss.
        seeds.assert_detected(first..first + STOPS_FOR_DEFECTS, &[defect]);
    }
}
