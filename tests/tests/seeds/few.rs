//! The sample of the seeds that `cargo test` runs. `main.rs` has the others.

#![cfg(target_os = "linux")]

#[cfg(test)]
use arsenal_operations as _;

#[cfg(test)]
mod bounds;
#[cfg(test)]
mod child;
#[cfg(test)]
mod clients;
#[cfg(test)]
mod fault;
#[cfg(test)]
mod history;
#[cfg(test)]
mod invariants;
#[cfg(test)]
mod operations;
#[cfg(test)]
#[expect(dead_code, reason = "`main.rs` uses it all")]
mod pool;
#[cfg(test)]
mod randomness;
#[cfg(test)]
mod run;
#[cfg(test)]
mod sandboxes;
#[cfg(test)]
mod schedule;
#[cfg(test)]
mod truth;

/// Few, because a seed takes several times as long without the profile `heavy`.
const SEEDS: u64 = 4;

#[cfg(test)]
#[test]
fn the_first_seeds_hold() {
    for report in pool::reports(0..SEEDS, child::Options::default()) {
        assert!(report.is_green, "{}\nseed {}: {}", report.text, report.seed, report.summary);
    }
}

#[cfg(test)]
#[test]
#[ignore = "entry point of the child processes"]
fn child() {
    child::child();
}
