//! Finds out for whom the actors of a type mostly wait, so that the victims of a slow actor can be told from it.
//!
//! Each measurement takes samples of actors that have a problem. If their messages derive `ArsenalMessage`, the record names
//! the callee. Otherwise the handler is polled once with a waker that notes who wakes it: a reply is sent from within the
//! handler of the callee, while the thread has the label of that actor.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
    task::{Wake, Waker},
};

use arsenal_core::{
    locks::IgnorePoison as _,
    profiling::{Label, Probe, Subject},
};
use litemap::LiteMap;

use super::ProcessTable;
use crate::recording::{Record, clock, records, short_type};

/// Number of actors of one type that a measurement samples.
pub(super) const SAMPLED_PER_TYPE: usize = 3;

/// Number of samples that are kept for each type.
const SAMPLES_MAX: usize = 24;

/// The fewest samples that show anything.
const SAMPLES_MIN: usize = 3;

/// The age at which a sample no longer counts, in nanoseconds.
const SAMPLE_AGE_MAX: u64 = 300_000_000_000;

/// The latest samples, by the full name of the waiting type.
#[derive(Debug, Default)]
pub(super) struct CalleeSamples(Mutex<LiteMap<&'static str, VecDeque<Sample>>>);

#[derive(Debug)]
struct Sample {
    at: u64,
    /// The type of the actor that was waited for, or its id if it runs on another node; `None` if there was no such actor.
    callee: Option<String>,
}

/// A sample that is complete when its handler is woken.
struct OpenSample {
    samples: Arc<CalleeSamples>,
    caller: &'static str,
}

/// The waker that completes a sample, and passes each wake-up on.
struct SamplingWaker {
    sample: Mutex<Option<OpenSample>>,
    task: Waker,
}

impl ProcessTable {
    /// Takes a sample of what an actor waits for.
    pub(super) fn sample_callee(&self, record: &Record, now: u64) {
        let caller = record.types.actor;
        let waits = record.handling(now).is_some_and(|handling| handling.waits);
        if let Some(pid) = self.callee(record) {
            let local = records::get(pid.local).filter(|_| pid.node == self.node);
            let callee = local
                .map_or_else(|| pid.to_string(), |callee| callee.of_type().short_name.to_string());
            self.callees.add(caller, Some(callee), now);
        } else if waits && !self.home.is_simulated() {
            // In a simulation, the further poll would change the run of a seed.
            record.ask(Box::new(OpenSample { samples: Arc::clone(&self.callees), caller }));
        } else {
            self.callees.add(caller, None, now);
        }
    }
}

impl CalleeSamples {
    fn add(&self, caller: &'static str, callee: Option<String>, at: u64) {
        let mut by_caller = self.0.lock().ignore_poison();
        let samples = by_caller.entry(caller).or_default();
        samples.truncate(SAMPLES_MAX - 1);
        samples.push_front(Sample { at, callee });
    }

    /// Returns the callee of most recent samples of a type, unless that is the type itself.
    pub(super) fn usual_callee(&self, caller: &'static str, now: u64) -> Option<String> {
        let by_caller = self.0.lock().ignore_poison();
        let recent = by_caller
            .get(caller)?
            .iter()
            .filter(|sample| now.saturating_sub(sample.at) < SAMPLE_AGE_MAX);
        let callees: Vec<Option<&str>> = recent.map(|sample| sample.callee.as_deref()).collect();
        let needed = SAMPLES_MIN.max(callees.len() / 2 + 1);
        let is_usual = |callee: &&str| {
            callees.iter().flatten().filter(|other| *other == callee).count() >= needed
        };
        let usual = callees.iter().copied().flatten().find(is_usual)?;
        (usual != short_type(caller)).then(|| usual.to_owned())
    }
}

impl Probe for OpenSample {
    fn waker(self: Box<Self>, task: &Waker) -> Waker {
        Arc::new(SamplingWaker { sample: Mutex::new(Some(*self)), task: task.clone() }).into()
    }
}

impl Wake for SamplingWaker {
    fn wake(self: Arc<Self>) {
        self.task.wake_by_ref();
        let Some(sample) = self.sample.lock().ignore_poison().take() else { return };
        let callee = match Label::current().subject() {
            Some(Subject::Actor(actor_type)) => Some(short_type(actor_type).into_owned()),
            Some(_) | None => None,
        };
        sample.samples.add(sample.caller, callee, clock::nanos());
    }
}
