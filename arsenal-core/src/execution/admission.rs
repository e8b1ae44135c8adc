//! Admission control: limits the concurrent runs of an operation on a node, and how often it
//! starts.
//!
//! Both are checked before the arguments are decoded, so that refusing a flood is cheap.

use std::sync::{Arc, Mutex};

use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::Instant,
};

use super::rate;
use crate::{
    context::NodeParts,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    spec::{Limits, OperationSpec},
};

/// A permit for one concurrent run, released when dropped. Work that continues after the function
/// has answered keeps the permit.
pub(crate) type Permit = OwnedSemaphorePermit;

/// The concurrent runs of one operation on one node, and its rate of starts.
#[derive(Debug)]
pub(super) struct Admission {
    permits: Option<Arc<Semaphore>>,
    arrival: Mutex<rate::Arrival>,
}

impl Admission {
    pub(super) fn new(limits: &Limits) -> Self {
        let permits = limits.concurrency.map(|count| {
            let count = usize::try_from(count).unwrap_or(usize::MAX);
            Arc::new(Semaphore::new(count.min(Semaphore::MAX_PERMITS)))
        });
        Self { permits, arrival: Mutex::new(None) }
    }

    /// Takes a permit, if the operation limits its concurrency. A run without a permit does not
    /// count as a start.
    fn enter(
        &self,
        spec: &OperationSpec,
        place: impl Fn() -> String,
        now: Instant,
    ) -> Result<Option<Permit>, OperationError> {
        let permit = match &self.permits {
            Some(permits) => {
                let permit = Arc::clone(permits).try_acquire_owned();
                Some(permit.map_err(|_none| crowded(spec, &place()))?)
            }
            None => None,
        };
        if let Some(rate) = spec.limits.rate {
            let mut arrival = self.arrival.lock().ignore_poison();
            *arrival = rate::start(*arrival, now, rate).map_err(|wait| {
                let detail = format!(
                    "`{}` may start at most {} times in {:?} on {}",
                    spec.name,
                    rate.count,
                    rate.per,
                    place()
                );
                OperationError::new(Code::RateLimited, detail).retry_after(wait)
            })?;
        }
        Ok(permit)
    }
}

/// Admits or refuses a run. This happens before the arguments are decoded, so that excess requests
/// cost little. Operations without limits have no overhead.
pub(super) fn enter(
    spec: &'static OperationSpec,
    node: &NodeParts,
) -> Result<Option<Permit>, OperationError> {
    if !spec.limits.are_counted() {
        return Ok(None);
    }
    let Some(state) = node.operations.get(spec) else { return Ok(None) };
    let entered = state.admission.enter(spec, || node.place(), Instant::now());
    entered.map_err(|error| error.refused_by(node.name.clone()))
}

fn crowded(spec: &OperationSpec, place: &str) -> OperationError {
    let count = spec.limits.concurrency.unwrap_or_default();
    let detail = format!("`{}` runs at most {count} times at once on {place}", spec.name);
    OperationError::new(Code::Overloaded, detail).suggest("try again when some of them have ended")
}
