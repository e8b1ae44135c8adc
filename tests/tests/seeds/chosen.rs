//! The seeds that a test runs.

use std::{env, ops::Range};

/// Returns the first tenth of so many seeds, or those that `ARSENAL_SEEDS` names: `all`, or `FIRST..LAST` without the
/// last one.
pub(crate) fn chosen_seeds(all: u64) -> Range<u64> {
    match env::var("ARSENAL_SEEDS").as_deref() {
        Err(_) => 0..all.div_ceil(10),
        Ok("all") => 0..all,
        Ok(text) => {
            let range = text
                .split_once("..")
                .and_then(|(first, last)| Some(first.parse().ok()?..last.parse().ok()?));
            range.expect("ARSENAL_SEEDS is `all`, or FIRST..LAST with two numbers")
        }
    }
}
