//! Scenarios with faults and changes in a cluster. Each is played twice, in the simulated world and
//! on real processes, with the same checks of states, answers and error codes. The observations of
//! both are compared.
//!
//! Real processes play a sample, unless `ARSENAL_SCENARIO` is `all` or a part of names.

#[cfg(test)]
mod detection;
#[cfg(test)]
mod document;
#[cfg(test)]
mod findings;
#[cfg(test)]
#[path = "../cluster/harness/mod.rs"]
#[expect(
    dead_code,
    unused_imports,
    reason = "shared with the tests of the cluster, which use it all"
)]
mod harness;
#[cfg(test)]
mod list;
#[cfg(test)]
mod play;
#[cfg(test)]
mod real;
#[cfg(test)]
mod report;
#[cfg(test)]
mod sandboxes;
#[cfg(test)]
mod scene;
#[cfg(test)]
mod simulated;
#[cfg(test)]
mod stage;

// Operations of the program under test: the simulated nodes serve them, too.
#[cfg(test)]
#[path = "../../src/place.rs"]
mod place;

use std::io::Write as _;

use arsenal_test_support::skip;

#[cfg(test)]
use crate::{
    detection::{Figure, late, table},
    list::{Scenario, all, chosen},
    play::{Outcome, real, simulated},
    report::Report,
};

arsenal_core::operations!(arsenal_server);

// Two tests, because a world has one thread.
#[test]
fn the_simulated_world_shows_every_even_scenario() {
    assert_simulated(&chosen(false).into_iter().step_by(2).collect::<Vec<_>>());
}

#[test]
fn the_simulated_world_shows_every_odd_scenario() {
    assert_simulated(&chosen(false).into_iter().skip(1).step_by(2).collect::<Vec<_>>());
}

#[test]
fn real_processes_show_the_same() {
    let scenarios = chosen(true);
    let report = Report { simulated: assert_simulated(&scenarios), real: real(&scenarios) };
    tell(&report.to_string());
    let figures: Vec<_> = report.real.iter().flat_map(Outcome::figures).copied().collect();
    tell(&table("real processes", &figures));
    let differences = report.differences();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert_in_time(&figures);
    for outcome in &report.real {
        if let Outcome::Skipped(name, need) = outcome {
            skip(&format!("the scenario {name} on real processes"), need);
        }
    }
}

#[test]
fn the_document_lists_the_scenarios() {
    document::assert_lists(&all());
}

#[cfg(test)]
fn assert_simulated(scenarios: &[Scenario]) -> Vec<Outcome> {
    let outcomes = simulated(scenarios);
    let figures: Vec<_> = outcomes.iter().flat_map(Outcome::figures).copied().collect();
    tell(&table("simulated, virtual time", &figures));
    let failed: Vec<String> = outcomes.iter().filter_map(Outcome::failure).collect();
    assert!(failed.is_empty(), "{}", failed.join("\n"));
    assert_in_time(&figures);
    outcomes
}

#[cfg(test)]
fn assert_in_time(figures: &[Figure]) {
    let late = late(figures);
    assert!(late.is_empty(), "{}", late.join("\n"));
}

/// Prints to stderr directly, because the test runner hides the output of successful tests.
fn tell(text: &str) {
    let mut out = std::io::stderr().lock();
    writeln!(out, "\n{text}").expect("stderr is open");
}
