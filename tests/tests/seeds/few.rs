//! The sample of the seeds that `cargo test` runs. `main.rs` has the others.

#![cfg(target_os = "linux")]

#[cfg(test)]
use arsenal_operations as _;

#[cfg(test)]
mod bounds;
#[cfg(test)]
mod clients;
#[cfg(test)]
mod history;
#[cfg(test)]
mod invariants;
#[cfg(test)]
#[expect(dead_code, reason = "`main.rs` uses it all")]
mod jobs;
#[cfg(test)]
#[expect(dead_code, reason = "`main.rs` uses it all")]
mod operations;
#[cfg(test)]
mod run;
#[cfg(test)]
mod schedule;
#[cfg(test)]
mod truth;
#[cfg(test)]
mod verdict;

/// Few, because a seed takes several times as long without the profile `heavy`.
const SEEDS: u64 = 4;

#[cfg(test)]
#[test]
fn the_first_seeds_hold() {
    jobs::Seeds::of(verdict::members).assert_green(0..SEEDS);
}
