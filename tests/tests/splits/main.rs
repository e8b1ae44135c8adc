//! Runs clusters with children on virtual time, and judges what ran: through network partitions ([`story`]), and through
//! faults of nodes, disks and clocks ([`ledger`]). [`remedies`] does the same for rules that act, and
//! [`changes`] for each step of a change of the voters. [`entities`] has processes that start with their messages.
//!
//! A seed determines the kind of cluster and of its children, the faults and all randomness. The checks in
//! [`judge`] see only what the processes themselves reported.
//!
//! ```sh
//! cargo test -p arsenal-tests -F heavy --test splits                       # a tenth of the seeds, and the defects
//! ARSENAL_SEEDS=all cargo test -p arsenal-tests -F heavy --test splits
//! ARSENAL_SEEDS=0..400 cargo test -p arsenal-tests -F heavy --test splits every_split -- --nocapture
//! ARSENAL_SEED=7 cargo test -p arsenal-tests -F heavy --test splits nothing_acknowledged -- --nocapture
//! ```

#![cfg(target_os = "linux")]

#[cfg(test)]
use arsenal_operations as _;

#[cfg(test)]
mod changes;
#[cfg(test)]
#[path = "../seeds/chosen.rs"]
mod chosen;
#[cfg(test)]
mod counter;
#[cfg(test)]
mod entities;
#[cfg(test)]
#[path = "../seeds/jobs.rs"]
mod jobs;
#[cfg(test)]
mod judge;
#[cfg(test)]
mod ledger;
#[cfg(test)]
mod remedies;
#[cfg(test)]
mod story;

#[cfg(test)]
mod tests {
    use std::{env, fmt, ops::Range};

    use arsenal_core::defect::Defect;
    use tracing_subscriber::fmt::format::Writer;

    use super::{
        chosen::chosen_seeds,
        counter,
        jobs::{Report, Seeds, Story},
        judge::{Outcome, judge},
        ledger, remedies, story,
    };

    /// Number of seeds of each story in the long run.
    const SEEDS: u64 = 40;

    /// Maximum number of seeds in which a defect has to show.
    const SEEDS_FOR_DEFECTS: Range<u64> = 0..120;

    const SPLITS: Story = |seed, prints_log| report(story::run, seed, prints_log);
    const LEDGER: Story = |seed, prints_log| report(ledger::run, seed, prints_log);

    #[test]
    fn every_split_leaves_each_child_once() {
        Seeds::of(SPLITS).assert_green(chosen_seeds(SEEDS));
    }

    #[test]
    fn nothing_acknowledged_is_lost() {
        Seeds::of(LEDGER).assert_green(chosen_seeds(SEEDS));
    }

    #[test]
    fn every_defect_turns_a_split_red() {
        Seeds::of(SPLITS).assert_detected(SEEDS_FOR_DEFECTS, &Defect::OF_DIRECTORY);
    }

    #[test]
    fn every_defect_that_loses_something_turns_a_seed_red() {
        Seeds::of(LEDGER).assert_detected(SEEDS_FOR_DEFECTS, &Defect::OF_DURABILITY);
    }

    #[test]
    fn remedies_act_once_and_within_their_budgets() {
        Seeds::of(remedies::run).assert_green(chosen_seeds(SEEDS));
    }

    #[test]
    fn every_defect_of_remedies_turns_a_seed_red() {
        Seeds::of(remedies::run).assert_detected(SEEDS_FOR_DEFECTS, &Defect::OF_REMEDIES);
    }

    /// Prints the log of the nodes, with the time of their world.
    pub(crate) fn print_log() {
        let filter = env::var("RUST_LOG").unwrap_or_else(|_| String::from("info,openraft=off"));
        let time: fn(&mut Writer<'_>) -> fmt::Result =
            |line| write!(line, "{:>9.3}", counter::time().as_secs_f64());
        tracing_subscriber::fmt().with_env_filter(filter).with_timer(time).with_ansi(false).init();
    }

    pub(crate) fn report(run: fn(u64) -> Outcome, seed: u64, prints_log: bool) -> Report {
        if prints_log {
            print_log();
        }
        let outcome = run(seed);
        let (plot, log) = (&outcome.plot, &outcome.log);
        let story =
            outcome.story.iter().map(|(at, line)| format!("{:>9.3} *** {line}", at.as_secs_f64()));
        let lines =
            log.iter().map(ToString::to_string).chain(story).chain(outcome.problems.clone());
        let text = lines.take_while(|_| prints_log).collect::<Vec<_>>().join("\n");
        let broken = judge(&outcome, log);
        let summary =
            broken.first().map_or_else(|| format!("{} events", log.len()), ToString::to_string);
        Report { seed, summary: format!("{summary} ({plot})"), is_green: broken.is_empty(), text }
    }
}
