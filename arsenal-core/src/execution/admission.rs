//! Admission control: limits the concurrent runs of an operation on a node, and how often it
//! starts.
//!
//! Both are checked before the arguments are decoded, so that refusing a flood is cheap.

use std::{
    net::IpAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use hmac_sha256::Hash;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::Instant,
};

use super::rate::{Arrivals, RateKey};
use crate::{
    context::NodeContext,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    principal::Principal,
    spec::{OperationSpec, Rate, supplement::RateScope},
};

/// A permit for one concurrent run, released when dropped. Work that continues after the function
/// has answered keeps the permit.
pub(crate) type Permit = OwnedSemaphorePermit;

/// The concurrent runs of one operation on one node, and its rate of starts.
#[derive(Debug)]
pub(super) struct Admission {
    permits: Option<Arc<Semaphore>>,
    rate_scope: RateScope,
    arrivals: Mutex<Arrivals>,
}

impl Admission {
    pub(super) fn new(spec: &OperationSpec) -> Self {
        let permits = spec.limits.concurrency.map(|count| {
            let count = usize::try_from(count).unwrap_or(usize::MAX);
            Arc::new(Semaphore::new(count.min(Semaphore::MAX_PERMITS)))
        });
        Self { permits, rate_scope: spec.supplement().rate_scope, arrivals: Mutex::default() }
    }

    /// Takes a permit, if the operation limits its concurrency. A run without a permit does not
    /// count as a start.
    fn enter(
        &self,
        spec: &OperationSpec,
        context: &NodeContext,
    ) -> Result<Option<Permit>, OperationError> {
        let permit = match &self.permits {
            Some(permits) => {
                let permit = Arc::clone(permits).try_acquire_owned();
                Some(permit.map_err(|_none| crowded(spec, &context.node.place()))?)
            }
            None => None,
        };
        self.consult_rate(spec, context, Arrivals::start)?;
        Ok(permit)
    }

    /// Asks the table of arrivals about the caller with `consult`, if the operation has a rate.
    fn consult_rate(
        &self,
        spec: &OperationSpec,
        context: &NodeContext,
        consult: fn(&mut Arrivals, RateKey, Instant, Rate) -> Result<(), Duration>,
    ) -> Result<(), OperationError> {
        let Some(rate) = spec.limits.rate else { return Ok(()) };
        let key = rate_key(self.rate_scope, context.principal());
        let verdict = consult(&mut self.arrivals.lock().ignore_poison(), key, Instant::now(), rate);
        verdict.map_err(|wait| {
            let scope = match self.rate_scope {
                RateScope::Total => format!("on {}", context.node.place()),
                RateScope::Caller => String::from("for each caller"),
                RateScope::Address => String::from("for each address"),
            };
            let Rate { count, per } = rate;
            let detail = format!(
                "`{}` has reached its rate of {count} starts in {per:?} {scope}",
                spec.name
            );
            OperationError::new(Code::RateLimited, detail).retry_after(wait)
        })
    }
}

/// Returns the key under which the starts of a caller are counted. It is a digest, because callers may choose long names.
fn rate_key(scope: RateScope, caller: &Principal) -> RateKey {
    let digest = match scope {
        RateScope::Total => return 0,
        RateScope::Caller if caller.is_authenticated() => Hash::hash(caller.name().as_bytes()),
        RateScope::Caller | RateScope::Address => match caller.origin().address {
            None => return 0,
            Some(IpAddr::V4(address)) => Hash::hash(&address.octets()),
            // A customer of a provider has a whole network of 64 bits.
            Some(IpAddr::V6(address)) => Hash::hash(&(address.to_bits() >> 64).to_be_bytes()),
        },
    };
    RateKey::from_be_bytes(*digest.first_chunk().expect("a digest has 32 bytes"))
}

/// Admits or refuses a run. This happens before the arguments are decoded, so that excess requests
/// cost little. Operations without limits have no overhead.
pub(super) fn enter(
    spec: &'static OperationSpec,
    context: &NodeContext,
) -> Result<Option<Permit>, OperationError> {
    if !spec.limits.are_counted() {
        return Ok(None);
    }
    let Some(state) = context.node.operations.get(spec) else { return Ok(None) };
    state.admission.enter(spec, context).map_err(|error| error.refused_by(context.node().clone()))
}

/// Refuses a request whose rate is used up, before work that precedes the run: the check of a password, or the receipt of a
/// file. Counts nothing.
pub(crate) fn check_rate(
    spec: &'static OperationSpec,
    context: &NodeContext,
) -> Result<(), OperationError> {
    let Some(state) = context.node.operations.get(spec) else { return Ok(()) };
    state
        .admission
        .consult_rate(spec, context, |arrivals, key, now, rate| arrivals.check(key, now, rate))
}

/// Counts a request that never became a run, because its credentials were wrong.
pub(crate) fn count_attempt(spec: &'static OperationSpec, context: &NodeContext) {
    if let Some(state) = context.node.operations.get(spec) {
        // If the rate is used up, nothing is left to count.
        drop(state.admission.consult_rate(spec, context, Arrivals::start));
    }
}

fn crowded(spec: &OperationSpec, place: &str) -> OperationError {
    let count = spec.limits.concurrency.unwrap_or_default();
    let name = spec.name;
    let detail = format!("`{name}` has reached its limit of concurrent calls ({count}) on {place}");
    OperationError::new(Code::Overloaded, detail)
        .suggest("try again when a running call has finished")
}
