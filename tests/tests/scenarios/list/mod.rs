//! The scenarios: faults and changes in a cluster, with the expected states and answers. Both
//! stages play them, and `docs/contributing/scenarios.md` lists them.

mod authorities;
mod bounds;
mod deaths;
mod links;
mod members;
mod partitions;
mod pauses;
mod requests;

use crate::{scene::Scene, stage::Plan};

/// A scenario.
#[derive(Clone, Copy)]
pub(crate) struct Scenario {
    pub(crate) name: &'static str,
    /// The expected behaviour, in one line.
    pub(crate) shows: &'static str,
    pub(crate) needs: Needs,
    /// The nodes that take part.
    pub(crate) nodes: fn() -> Vec<Plan>,
    pub(crate) play: fn(&mut Scene<'_>),
}

/// The features that a stage needs for a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Needs {
    /// Processes and signals.
    Nothing,
    /// Links that can be cut.
    Cuts,
    /// Links that can be slow.
    Delays,
}

/// All scenarios, by theme.
pub(crate) fn all() -> Vec<Scenario> {
    [
        members::SCENARIOS,
        deaths::SCENARIOS,
        pauses::SCENARIOS,
        links::SCENARIOS,
        partitions::SCENARIOS,
        authorities::SCENARIOS,
        requests::SCENARIOS,
        bounds::SCENARIOS,
    ]
    .concat()
}

/// The scenarios that real processes play by default: one or two of each theme. All of them take six minutes.
const SAMPLE: [&str; 9] = [
    "rolling_restart",
    "kill",
    "restart_of_all",
    "freeze",
    "cut_of_one_link",
    "partition_two_and_one",
    "duplicate_name",
    "deadline_to_a_frozen_node",
    "nothing_runs_late_after_a_heal",
];

/// Returns the scenarios that `ARSENAL_SCENARIO` selects, by a part of their names or with `all`. By default, these are all
/// or the sample.
pub(crate) fn chosen(is_sample_enough: bool) -> Vec<Scenario> {
    let mut chosen = all();
    match std::env::var("ARSENAL_SCENARIO").as_deref() {
        Err(_) if is_sample_enough => {
            chosen.retain(|scenario| SAMPLE.contains(&scenario.name));
            assert_eq!(chosen.len(), SAMPLE.len(), "the sample names scenarios");
        }
        Err(_) | Ok("all") => {}
        Ok(part) => chosen.retain(|scenario| scenario.name.contains(part)),
    }
    assert!(!chosen.is_empty(), "ARSENAL_SCENARIO selects no scenario");
    chosen
}

/// The three nodes that most scenarios are played with.
fn three() -> Vec<Plan> {
    crate::stage::voters(&["a", "b", "c"])
}
