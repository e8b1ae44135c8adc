//! Judges a run by what the processes reported. It knows nothing of leases, claims or votes.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    time::Duration,
};

use super::counter::{Deed, Event};

/// The result of a run.
pub(crate) struct Outcome {
    /// The kind of the run, for people.
    pub(crate) plot: String,
    /// The children that should run in the end.
    pub(crate) wanted: BTreeSet<String>,
    /// The children of which only one process may act at any moment.
    pub(crate) strict: BTreeSet<String>,
    /// The sum of the additions to each child, and its count.
    pub(crate) added: BTreeMap<String, u64>,
    pub(crate) totals: BTreeMap<String, u64>,
    pub(crate) ended_at: Duration,
    pub(crate) story: Vec<(Duration, String)>,
    /// The reports of the processes while the cluster ran.
    pub(crate) log: Vec<Event>,
    /// The problems that the run itself has found.
    pub(crate) problems: Vec<String>,
}

/// A broken rule.
#[derive(Debug)]
pub(crate) struct Violation {
    at: Duration,
    what: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:.3} {}", self.at.as_secs_f64(), self.what)
    }
}

/// Returns all violations, the first one first.
pub(crate) fn judge(outcome: &Outcome, log: &[Event]) -> Vec<Violation> {
    let at_the_end = outcome.problems.iter().cloned().chain(wrong_processes(&outcome.wanted, log));
    let mut violations: Vec<Violation> =
        at_the_end.map(|what| Violation { at: outcome.ended_at, what }).collect();
    violations.extend(outcome.strict.iter().flat_map(|child| one_at_a_time(child, log)));
    violations.extend(outcome.strict.iter().filter_map(|child| epochs_never_fall(child, log)));
    violations.extend(counted_once(outcome));
    violations.sort_by_key(|violation| violation.at);
    violations
}

/// Checks that each wanted child has one process, and that nothing else runs.
pub(crate) fn wrong_processes(wanted: &BTreeSet<String>, log: &[Event]) -> Vec<String> {
    let mut running: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    for event in log {
        let processes = running.entry(&event.child).or_default();
        match event.deed {
            Deed::Started => drop(processes.insert(event.process)),
            Deed::Gone => drop(processes.remove(&event.process)),
            Deed::Handled => {}
        }
    }
    let count = |child: &str| running.get(child).map_or(0, BTreeSet::len);
    let missing = wanted.iter().filter_map(|child| match count(child) {
        1 => None,
        0 => Some(format!("{child} is lost")),
        more => Some(format!("{child} has {more} processes")),
    });
    let orphans = running
        .iter()
        .filter(|(child, processes)| !wanted.contains(**child) && !processes.is_empty());
    missing.chain(orphans.map(|(child, _)| format!("{child} is an orphan"))).collect()
}

/// Once a process of a strict child has acted, no earlier one acts again.
fn one_at_a_time(child: &str, log: &[Event]) -> Vec<Violation> {
    let acts = log.iter().filter(|event| event.child == child && event.deed == Deed::Handled);
    let (mut last, mut former, mut violations) = (None::<&Event>, BTreeSet::new(), Vec::new());
    for event in acts {
        if former.contains(&event.process) {
            let what = format!("{child}: #{} acts after a later process", event.process);
            violations.push(Violation { at: event.at, what });
        }
        if let Some(last) = last.filter(|last| last.process != event.process) {
            former.insert(last.process);
            if last.at == event.at {
                let what = format!("{child}: two processes act at the same moment");
                violations.push(Violation { at: event.at, what });
            }
        }
        last = Some(event);
    }
    violations
}

/// No process of a strict child acts with a lower epoch than one that acted before it.
fn epochs_never_fall(child: &str, log: &[Event]) -> Option<Violation> {
    let acts = log.iter().filter(|event| event.child == child && event.deed == Deed::Handled);
    let mut pairs = acts.clone().zip(acts.skip(1));
    let (earlier, later) = pairs.find(|(earlier, later)| later.epoch < earlier.epoch)?;
    let what = format!("{child}: the epoch falls from {:?} to {:?}", earlier.epoch, later.epoch);
    Some(Violation { at: later.at, what })
}

/// No message was handled twice.
fn counted_once(outcome: &Outcome) -> Vec<Violation> {
    let over = outcome
        .totals
        .iter()
        .filter(|(child, total)| **total > outcome.added.get(*child).copied().unwrap_or_default());
    let violation = |(child, total): (&String, &u64)| {
        let added = outcome.added.get(child).copied().unwrap_or_default();
        Violation { at: outcome.ended_at, what: format!("{child} counted {total} of {added}") }
    };
    over.map(violation).collect()
}
