//! Runs clusters with children on virtual time, and judges what ran: through network partitions ([`story`]), and through
//! faults of nodes, disks and clocks ([`ledger`]).
//!
//! A seed determines the kind of cluster and of its children, the faults and all randomness. The checks in
//! [`judge`] see only what the processes themselves reported.
//!
//! ```sh
//! cargo test -p arsenal-tests --test splits                       # a tenth of the seeds, and the defects
//! ARSENAL_SEEDS=all cargo test -p arsenal-tests --test splits
//! ARSENAL_SEEDS=0..400 cargo test -p arsenal-tests --test splits every_split -- --nocapture
//! ARSENAL_SEED=7 cargo test -p arsenal-tests --test splits nothing_acknowledged -- --nocapture
//! ```

#![cfg(target_os = "linux")]

#[cfg(test)]
use arsenal_operations as _;

#[cfg(test)]
mod child;
#[cfg(test)]
#[path = "../seeds/chosen.rs"]
mod chosen;
#[cfg(test)]
mod counter;
#[cfg(test)]
mod judge;
#[cfg(test)]
mod ledger;
#[cfg(test)]
#[path = "../seeds/randomness.rs"]
mod randomness;
#[cfg(test)]
mod story;

#[cfg(test)]
mod tests {
    use std::{
        env,
        ops::Range,
        sync::{
            Mutex,
            atomic::{AtomicU64, Ordering},
        },
        thread,
    };

    use arsenal_core::defect::Defect;

    use super::{
        child::{Report, Story, in_child},
        chosen::chosen_seeds,
    };

    /// Number of seeds of each story in the long run.
    const SEEDS: u64 = 40;

    /// Maximum number of seeds in which a defect has to show.
    const SEEDS_FOR_DEFECTS: Range<u64> = 0..120;

    /// Runs seeds on all processors. Stops after the first red one if that is wanted.
    fn run(
        story: Story,
        seeds: Range<u64>,
        defect: Option<Defect>,
        until_red: bool,
    ) -> Vec<Report> {
        let (next, reports) = (AtomicU64::new(seeds.start), Mutex::new(Vec::new()));
        let work = || loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if !seeds.contains(&seed) {
                return;
            }
            let report = in_child(story, seed, defect, false);
            if until_red && !report.is_green {
                next.store(seeds.end, Ordering::Relaxed);
            }
            reports.lock().unwrap().push(report);
        };
        thread::scope(|scope| {
            for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
                scope.spawn(work);
            }
        });
        let mut reports = reports.into_inner().unwrap();
        reports.sort_by_key(|report| report.seed);
        reports
    }

    #[test]
    fn every_split_leaves_each_child_once() {
        assert_green(Story::Splits);
    }

    #[test]
    fn nothing_acknowledged_is_lost() {
        assert_green(Story::Ledger);
    }

    #[test]
    fn every_defect_turns_a_split_red() {
        assert_detected(Story::Splits, &Defect::OF_DIRECTORY);
    }

    #[test]
    fn every_defect_that_loses_something_turns_a_seed_red() {
        assert_detected(Story::Ledger, &Defect::OF_DURABILITY);
    }

    fn assert_green(story: Story) {
        if let Ok(seed) = env::var("ARSENAL_SEED") {
            let seed = seed.parse().expect("ARSENAL_SEED is a number");
            let defect = env::var("ARSENAL_DEFECT").ok().and_then(|name| Defect::named(&name));
            let report = in_child(story, seed, defect, true);
            println!("{}\n{}", report.text, report.summary);
            assert!(report.is_green);
            return;
        }
        let reports = run(story, chosen_seeds(SEEDS), None, false);
        for report in &reports {
            println!("seed {}: {}", report.seed, report.summary);
        }
        let red: Vec<u64> = reports.iter().filter(|it| !it.is_green).map(|it| it.seed).collect();
        assert!(red.is_empty(), "red seeds: {red:?}; replay one with ARSENAL_SEED");
    }

    fn assert_detected(story: Story, defects: &[Defect]) {
        for defect in defects.iter().copied() {
            let reports = run(story, SEEDS_FOR_DEFECTS, Some(defect), true);
            let red = reports.iter().find(|report| !report.is_green);
            let red = red.unwrap_or_else(|| panic!("no seed detects {}", defect.as_str()));
            println!("{}: seed {}: {}", defect.as_str(), red.seed, red.summary);
            let without = in_child(story, red.seed, None, false);
            assert!(without.is_green, "it is red without a defect: {}", without.summary);
        }
    }
}

#[cfg(test)]
#[test]
#[ignore = "entry point of the child processes"]
fn child() {
    child::child();
}
