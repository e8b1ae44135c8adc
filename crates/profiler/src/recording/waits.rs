//! Samples where handlers and operations wait.
//!
//! About ten times a second, a *round* finds all that wait, and probes a few of them for their stacks. Each answer is
//! weighted by the length of the round, and by the number of waiting handlers that it stands for. A handler that blocks
//! its thread cannot answer a probe, so the stacks of sleeping threads are read as well.
//!
//! A *probe* wakes a waiting future, and records in its next poll a stack for each thing that it waits for. A *label*
//! says whose work a thread does: that of an actor, an operation or a component. The *tally* adds up the samples of the
//! profile, and has its filter.

use std::{sync::Arc, time::Duration};

use arsenal_actors::{
    process::ProcessTable,
    recording::{clock, records},
};
use arsenal_core::{
    context::NodeParts,
    error::OperationError,
    lean::SharedSort as _,
    own_crates::is_own_crate,
    profiling::{Label, Subject},
};
use arsenal_stacks::{SleepingThreads, Stack};
use futures_util::future::join_all;
use tokio::time::{Instant, sleep_until};

use super::{ShareRecorder, Tally, tally_key::SampledWait};
use crate::waiting::{Observation, PendingWork};

/// Maximum number of probes in a round for the work that the filter accepts, and again for all other handlers.
const PROBES_MAX: usize = 16;

/// The intervals between rounds, in ms. They differ, so that the rounds keep step with no timer of the program.
const INTERVALS_MS: [u64; 7] = [71, 113, 89, 137, 59, 101, 127];

/// The interval between two rounds is at least this multiple of the time that the search for waiting handlers takes. So
/// on a node with very many actors, the searches use at most 5 % of a core.
const INTERVAL_PER_SEARCH_TIME: u32 = 20;

/// The work that one round samples.
struct Round {
    /// The handlers and operations to probe.
    targets: Vec<ProbeTarget>,
    /// The stacks of the threads that handlers and operations block.
    blocked_stacks: Vec<Stack>,
}

/// A handler or an operation that was chosen for a probe.
struct ProbeTarget {
    work: PendingWork,
    /// The number of waiting handlers and operations that this target stands for, in thousandths.
    represents_permille: u64,
}

/// The answer of a target to its probe.
struct ProbeAnswer {
    /// The label that the target had when it was probed.
    label: Label,
    /// A stack for each thing that the target waits for.
    stacks: Vec<Stack>,
    wait: SampledWait,
}

/// Adds the waits of the node during `duration` to a tally, and returns the tally.
pub(super) async fn collect(
    recorder: &ShareRecorder,
    parts: &NodeParts,
    duration: Duration,
    mut tally: Tally,
) -> Result<Tally, OperationError> {
    let mut previous_round_at = Instant::now();
    let end = previous_round_at + duration;
    let mut threads = SleepingThreads::default();
    let mut search_time = Duration::ZERO;
    for (round_number, interval_ms) in INTERVALS_MS.into_iter().cycle().enumerate() {
        let interval =
            Duration::from_millis(interval_ms).max(search_time * INTERVAL_PER_SEARCH_TIME);
        sleep_until(end.min(previous_round_at + interval)).await;
        let round_at = Instant::now();
        let operations = waiting_operations(parts, &tally);
        // The blocking thread must own what it uses, and hands it back.
        let search = move || {
            let round = Round::prepare(&tally, operations, &mut threads, round_number);
            (round, tally, threads)
        };
        let round;
        (round, tally, threads) = recorder.node.run_blocking(search).await?;
        search_time = round_at.elapsed();

        // The lengths of all rounds add up to the duration, even if the last round is late.
        let round_length = round_at.min(end) - previous_round_at;
        let round_nanos = u64::try_from(round_length.as_nanos()).unwrap_or(u64::MAX);
        let _probe_guard = recorder.probe_lock.lock().await;
        round.sample(round_nanos, &mut tally).await;
        previous_round_at = round_at;
        if round_at >= end {
            break;
        }
    }
    Ok(tally)
}

/// Returns the waiting operations that may be part of the profile.
fn waiting_operations(parts: &NodeParts, tally: &Tally) -> Vec<PendingWork> {
    let mut operations = parts.pending_operations();
    // Arsenal's own operations wait for this very profile, or for the next answer to a dashboard. They would drown the
    // waits of the program, so they count only if the filter names them.
    if tally.accepts_all() {
        operations.retain(|operation| !is_own_crate(operation.spec.source.package));
    }
    operations.into_iter().map(PendingWork::Operation).collect()
}

impl Round {
    /// Finds the handlers that wait or block, and chooses the targets among them and `operations`. This blocks.
    fn prepare(
        tally: &Tally,
        operations: Vec<PendingWork>,
        threads: &mut SleepingThreads,
        round_number: usize,
    ) -> Self {
        let now = clock::nanos();
        // The threads of the process say nothing about a simulated node.
        let is_simulated = tally.processes.home.is_simulated();
        let mut blocked_stacks = if is_simulated { Vec::new() } else { threads.stacks() };
        blocked_stacks.retain(|stack| is_real_handler_or_operation(stack.label));

        let mut waiting = operations;
        tally.processes.each_record(|record| {
            if record.handling(now).is_some_and(|handling| handling.waits) {
                waiting.push(PendingWork::Handler(Arc::clone(record)));
            }
        });
        // A handler that was just seen to block must not count a second time. The runs of an operation share one label,
        // so a blocked thread says nothing about any particular run.
        let is_blocked =
            |work: &PendingWork| blocked_stacks.iter().any(|stack| stack.label == work.label());
        waiting.retain(|work| !(work.is_handler() && is_blocked(work)));
        // The records come in no particular order, but a simulation must probe the same handlers in each run.
        waiting.sort_by_cached_key(PendingWork::label);

        let (accepted, mut excluded): (Vec<_>, Vec<_>) =
            waiting.into_iter().partition(|work| tally.accepts(work.label()));
        // Excluded work is needed only as a callee of accepted work, and only an actor can be a callee.
        excluded.retain(PendingWork::is_handler);
        let mut targets = choose_targets(&accepted, round_number);
        targets.extend(choose_targets(&excluded, round_number));
        Self { targets, blocked_stacks }
    }

    /// Probes the targets, and adds their waits and the blocked threads to a tally. The round stands for `round_nanos`.
    async fn sample(self, round_nanos: u64, tally: &mut Tally) {
        for stack in self.blocked_stacks {
            add_blocked_thread(stack, round_nanos, tally);
        }
        let processes = Arc::clone(&tally.processes);
        let probes = self.targets.iter().map(|target| probe(&target.work, &processes));
        let answers = join_all(probes).await;
        for (target, answer) in self.targets.iter().zip(answers) {
            match answer {
                Some(answer) => {
                    let weight = round_nanos.saturating_mul(target.represents_permille) / 1000;
                    add_answer(answer, weight, tally);
                }
                None => tally.lost_count += 1,
            }
        }
    }
}

/// Returns true for the label of a handler or an operation of a real node.
fn is_real_handler_or_operation(label: Label) -> bool {
    !label.is_simulated()
        && matches!(label.subject(), Some(Subject::Actor(_) | Subject::Operation(_)))
}

/// Chooses up to [`PROBES_MAX`] targets at even distances in a list, and others in each round.
fn choose_targets(candidates: &[PendingWork], round_number: usize) -> Vec<ProbeTarget> {
    if candidates.is_empty() {
        return Vec::new();
    }
    let target_count = candidates.len().min(PROBES_MAX);
    let represents_permille = (candidates.len() * 1000 / target_count) as u64;
    // Steps of the golden ratio (0.618) move the first target evenly through the list, without a random generator.
    let first_index = candidates.len() * (round_number * 618 % 1000) / 1000;
    let mut targets = Vec::new();
    for number in 0..target_count {
        let index = (first_index + number * candidates.len() / target_count) % candidates.len();
        if let Some(work) = candidates.get(index) {
            targets.push(ProbeTarget { work: work.clone(), represents_permille });
        }
    }
    targets
}

/// Probes a handler or an operation. Returns `None` if it was not polled in time, or has ended.
async fn probe(work: &PendingWork, processes: &ProcessTable) -> Option<ProbeAnswer> {
    let label = work.label();
    let stacks = work.probe().await?;
    let wait = SampledWait {
        observation: Observation::Awaiting,
        pid: work.pid(processes),
        callee: work.callee(processes),
    };
    Some(ProbeAnswer { label, stacks, wait })
}

/// Adds the answer to a probe to a tally.
fn add_answer(answer: ProbeAnswer, weight: u64, tally: &mut Tally) {
    let ProbeAnswer { label, stacks, wait } = answer;
    let mut stacks = stacks.into_iter().map(|stack| Stack { label, ..stack });
    // A future that nothing can wake, such as `pending()`, clones no waker. Its time counts without functions.
    let first_stack = stacks.next().unwrap_or_else(|| Stack {
        label,
        addresses: Arc::default(),
        is_complete: true,
    });
    let mut key = tally.key_for(first_stack);
    key.concurrent_stacks = stacks.collect();
    // `select!` polls its branches in any order, which must not make different keys.
    key.concurrent_stacks.shared_sort();
    key.wait = Some(wait);
    tally.add(key, weight);
}

/// Adds the stack of a thread that a handler or an operation blocks to a tally.
fn add_blocked_thread(stack: Stack, weight: u64, tally: &mut Tally) {
    let record = records::of_label(stack.label);
    let pid = record.map(|record| tally.processes.id(record.local));
    let mut key = tally.key_for(stack);
    key.wait = Some(SampledWait { observation: Observation::Blocking, pid, callee: None });
    tally.add(key, weight);
}
