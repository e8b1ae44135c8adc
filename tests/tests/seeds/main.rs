//! Runs whole clusters with random faults on virtual time, one seed after the other.
//!
//! A seed determines the schedule of faults, the requests of the clients, and all randomness of the
//! nodes. The same seed produces the same run, bit for bit. `docs/contributing/testing.md` lists the
//! invariants of every run.
//!
//! ```sh
//! cargo test -p arsenal-tests -F heavy --test seeds                        # a tenth of the seeds
//! ARSENAL_SEEDS=all cargo test -p arsenal-tests -F heavy --test seeds
//! ARSENAL_SEEDS=1000..2000 cargo test -p arsenal-tests -F heavy --test seeds every_seed_holds -- --nocapture
//! ARSENAL_SEED=7 cargo test -p arsenal-tests -F heavy --test seeds every_seed_holds -- --nocapture
//! ```

#![cfg(target_os = "linux")]

#[cfg(test)]
use arsenal_operations as _;

#[cfg(test)]
mod bounds;
#[cfg(test)]
mod chosen;
#[cfg(test)]
mod clients;
#[cfg(test)]
mod history;
#[cfg(test)]
mod invariants;
#[cfg(test)]
mod jobs;
#[cfg(test)]
mod operations;
#[cfg(test)]
mod run;
#[cfg(test)]
mod sandboxes;
#[cfg(test)]
mod schedule;
#[cfg(test)]
mod truth;
#[cfg(test)]
mod verdict;

#[cfg(test)]
mod tests {
    use std::process::Command;

    use arsenal_core::defect::Defect;
    use arsenal_test_support::skip;

    use super::{
        chosen::chosen_seeds,
        jobs::{Options, Report, Seeds},
        sandboxes,
        verdict::members,
    };

    /// Number of seeds in the long run, and of those with sandboxes.
    const SEEDS: u64 = 300;
    const SANDBOX_SEEDS: u64 = 30;

    #[test]
    fn every_seed_holds() {
        Seeds::of(members).assert_green(chosen_seeds(SEEDS));
    }

    #[test]
    fn sandboxes_are_as_wanted_after_all_faults() {
        let story = |seed, _| {
            let result = sandboxes::run(seed);
            let (is_green, Ok(summary) | Err(summary)) = (result.is_ok(), result);
            Report { seed, summary, is_green, text: String::new() }
        };
        Seeds::of(story).assert_green(chosen_seeds(SANDBOX_SEEDS));
    }

    #[test]
    fn a_seed_repeats_bit_for_bit() {
        let seeds = Seeds::of(members);
        for seed in [1, 3] {
            let options = Options { prints_log: true, ..Options::default() };
            let once = seeds.run(seed, options);
            assert!(once.is_green, "{}", once.summary);
            assert_same(&once, &seeds.run(seed, options));
            if Command::new("taskset").arg("--version").output().is_ok() {
                let is_on_one_processor = true;
                assert_same(&once, &seeds.run(seed, Options { is_on_one_processor, ..options }));
            } else {
                skip("a seed on a single processor", "taskset");
            }
            let other = seeds.run(seed + 4, options);
            assert_ne!(once.summary, other.summary, "another seed is another run");
        }
    }

    fn assert_same(one: &Report, other: &Report) {
        let lines = one.text.lines().zip(other.text.lines());
        let difference = lines.into_iter().find(|(one, other)| one != other);
        assert_eq!(difference, None, "the first line that is not the same");
        assert_eq!(one, other);
    }

    #[test]
    fn every_defect_turns_a_seed_red() {
        Seeds::of(members).assert_detected(0..SEEDS, &Defect::OF_MEMBERS);
    }
}
