//! Merges the *shares* of the nodes, the stacks that each has recorded, into one profile.
//!
//! The stack of a wait for a reply is continued with the waits of the callee, which may be on another node. The nodes
//! sample independently, so single samples cannot be matched. Instead, the caller's time is divided in proportion: if
//! the callee has waited for as long as the caller, all of the caller's time continues in the callee; if for half as
//! long, half of it does.

use std::collections::BTreeMap;

use arsenal_core::{lean::SharedSort as _, process::ProcessId};
use arsenal_node::health::time_of;

use super::{Frame, Profile, ProfileBuilder, ProfileKind, ProfileSummary, Share, ShareStack};

/// Maximum number of calls through which one stack is continued.
const CHAIN_MAX: usize = 8;

/// A wait is continued only in parts that exceed its value divided by this number. That bounds the number of stacks into
/// which one wait is split.
const PARTS_MAX: u64 = 50;

/// A profile with fewer samples gets a warning, because the standard error of a percentage in it can then exceed 7
/// points.
const SAMPLES_MIN: u64 = 50;

/// A stack, with the share that has its frames.
#[derive(Clone, Copy)]
struct RecordedStack<'a> {
    share: &'a Share,
    stack: &'a ShareStack,
}

/// The state of a merge.
#[derive(Default)]
struct Merger<'a> {
    /// The waits of each process, on any node.
    waits_by_process: BTreeMap<&'a ProcessId, Vec<RecordedStack<'a>>>,
    builder: ProfileBuilder,
    /// The processes in the stack that is being continued, the first caller first.
    callers: Vec<&'a ProcessId>,
    /// The value that a part of that stack must exceed to be continued in a callee.
    part_threshold: u64,
}

/// Returns the profile of these shares. `summary` gets the nodes and the notes of the shares.
pub(crate) fn merge(mut summary: ProfileSummary, shares: &[Share]) -> Profile {
    let mut merger = Merger::default();
    for recorded in stacks_of(shares) {
        if let Some(pid) = &recorded.stack.pid {
            merger.waits_by_process.entry(pid).or_default().push(recorded);
        }
    }
    for RecordedStack { share, stack } in stacks_of(shares) {
        if !stack.is_filtered_out {
            merger.part_threshold = stack.value / PARTS_MAX;
            merger.add(&share.frames_of(stack), stack, stack.value);
        }
    }

    summary.nodes = shares.iter().map(|share| share.statistics.clone()).collect();
    // Nodes with the same program have the same notes.
    summary.notes = shares.iter().flat_map(|share| share.notes.clone()).collect();
    summary.notes.shared_sort();
    summary.notes.dedup();
    set_covered_time(&mut summary, shares);
    let mut profile = merger.builder.finish(summary);
    let warning = warning_on_size(&profile);
    profile.summary.notes.extend(warning);
    profile
}

/// Returns the stacks of all shares.
fn stacks_of(shares: &[Share]) -> impl Iterator<Item = RecordedStack<'_>> {
    shares
        .iter()
        .flat_map(|share| share.stacks.iter().map(move |stack| RecordedStack { share, stack }))
}

/// For a profile of the past, replaces the time that was requested with the time of which there are samples.
///
/// The two differ because nodes keep whole seconds, and only the last minutes.
fn set_covered_time(summary: &mut ProfileSummary, shares: &[Share]) {
    let starts = shares.iter().filter_map(|share| Some(share.covered_seconds.as_ref()?.start));
    let Some(first_second) = starts.min() else { return };
    let requested_seconds = summary.duration_ms / 1000;
    summary.started_at = time_of(first_second);
    summary.duration_ms = 0;
    for share in shares {
        let Some(covered) = &share.covered_seconds else { continue };
        let seconds = covered.len() as u64;
        summary.duration_ms = summary.duration_ms.max(seconds * 1000);
        // One missing second is normal: the seconds at both ends may lie partly outside of the requested time.
        if seconds + 1 < requested_seconds {
            let node = &share.statistics.node;
            summary
                .notes
                .push(format!("`{node}` has samples for only {seconds} s of the requested time."));
        }
    }
}

/// Returns a warning for users if a profile is empty, or has too few samples to be trusted.
fn warning_on_size(profile: &Profile) -> Option<String> {
    if profile.stacks.is_empty() {
        return warning_on_missing_actors(&profile.summary);
    }
    if profile.sample_count() >= SAMPLES_MIN {
        return None;
    }
    Some(format!(
        "With fewer than {SAMPLES_MIN} samples, the shares are rough. Record for longer, or under more load."
    ))
}

/// Returns the likely reason why a profile of actors is empty, or `None` if the profile is not about actors.
fn warning_on_missing_actors(summary: &ProfileSummary) -> Option<String> {
    let names_actors = summary.actor_type.is_some() || summary.sandbox.is_some();
    let needs_observed_actors = matches!(summary.kind, ProfileKind::Waits | ProfileKind::Busy);
    if summary.operation.is_some() || !(names_actors || needs_observed_actors) {
        return None;
    }
    let verb = match summary.kind {
        ProfileKind::Cpu | ProfileKind::Busy => "run",
        ProfileKind::Waits => "wait",
        ProfileKind::Allocations => "allocate",
    };
    let advice = if names_actors {
        "If you expected an actor here, check the name of the type or the sandbox, and check that \
         the actors are observed."
    } else {
        "A profile sees only actors that have `#[arsenal::observed]` or are instrumented in \
         another way."
    };
    Some(format!("No actor was seen to {verb}. {advice}"))
}

impl<'a> Merger<'a> {
    /// Adds `value` to the profile below `frames`, and continues as much of it as possible in the callee.
    ///
    /// `frames` is the whole stack so far, through all callers. `innermost` is the recorded stack with which it ends.
    fn add(&mut self, frames: &[&'a Frame], innermost: &'a ShareStack, value: u64) {
        let depth = self.callers.len();
        self.callers.extend(&innermost.pid);
        let callee_waits =
            if depth < CHAIN_MAX { self.waits_of_callee(innermost) } else { Vec::new() };
        let callee_total: u64 = callee_waits.iter().map(|wait| wait.stack.value).sum();
        // If the callee has waited for less time than its caller, the difference stays with the caller.
        let divisor = callee_total.max(innermost.value).max(1);
        let mut remainder = value;
        for RecordedStack { share, stack } in callee_waits {
            let part = u128::from(value) * u128::from(stack.value) / u128::from(divisor);
            let part = u64::try_from(part).unwrap_or(remainder);
            if part > self.part_threshold {
                let continued_frames = [frames, &share.frames_of(stack)].concat();
                self.add(&continued_frames, stack, part);
                remainder -= part;
            }
        }
        self.builder.add(frames.iter().copied(), remainder);
        self.callers.truncate(depth);
    }

    /// Returns the waits of the process whose reply a stack waits for.
    fn waits_of_callee(&self, stack: &ShareStack) -> Vec<RecordedStack<'a>> {
        let Some(callee) = &stack.callee else { return Vec::new() };
        // Actors that call each other would continue the stack for ever.
        if self.callers.contains(&callee) {
            return Vec::new();
        }
        self.waits_by_process.get(callee).cloned().unwrap_or_default()
    }
}
