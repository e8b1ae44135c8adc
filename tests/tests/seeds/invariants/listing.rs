//! Invariants of the member list.

use std::time::Duration;

use arsenal_core::membership::NodeStatus;

use crate::{
    bounds::NOT_UP,
    history::{History, Sample},
    schedule::letter,
    truth::State,
};

/// No node lists another as `up` for longer than the detection time after the other has died, was
/// frozen, cut off or restarted.
pub(super) fn nobody_out_of_reach_is_up(history: &History) -> Option<(Duration, String)> {
    history.samples.iter().find_map(|sample| {
        let listed = sample.others.iter().filter(|(_, (status, _))| *status == NodeStatus::Up);
        listed.into_iter().find_map(|(other, (_, generation))| {
            let gone = gone_for(history, sample, *other, *generation)?;
            let (node, name) = (letter(sample.slot), letter(*other));
            let detail = format!("{node} lists {name}#{generation} as up after {gone:?}");
            (gone > NOT_UP).then_some((sample.at, detail))
        })
    })
}

/// Returns the time for which a node could have detected that a generation of another node does not
/// answer.
fn gone_for(history: &History, sample: &Sample, other: usize, generation: u64) -> Option<Duration> {
    let slot = sample.slot;
    let silent_since = |(from, to)| {
        let is_silent = |state: &State| {
            let is_there = state.running[other] == Some(generation) && state.is_awake(other);
            !is_there || state.is_broken(from, to)
        };
        history.truth.since(sample.at, is_silent)
    };
    // Each direction by itself: a ping and its answer get through if the two work one after the other.
    let gone = [(slot, other), (other, slot)].into_iter().filter_map(silent_since).min()?;
    let awake = history.truth.since(sample.at, |state| state.is_awake(slot))?;
    Some(sample.at.saturating_sub(gone.max(awake)))
}
