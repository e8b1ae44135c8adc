//! Counts outcomes by their codes.

use std::{
    array,
    borrow::Cow,
    collections::BTreeMap,
    sync::{
        Mutex,
        atomic::{AtomicU64, Ordering},
    },
};

use crate::{
    error::{Code, FRAMEWORK_CODES},
    hooks::Outcome,
    lean::CollectInserting as _,
    locks::IgnorePoison as _,
    spec::OperationSpec,
};

/// Maximum number of custom codes that are counted separately, for each operation. Codes that the
/// operation declares are always included. Operations could create any number of codes at run time,
/// and each would be a separate time series.
const OWN_CODES_MAX: usize = 32;

/// The label for all custom codes above the limit.
const OTHER: &str = "other";

/// The outcome of an invocation, as it is counted.
#[derive(Clone, Copy, Debug)]
pub(super) enum Ending<'a> {
    /// The operation answered.
    Answered,
    /// The operation returned an error with this code.
    Failed(&'a Code),
    /// The caller left before the end.
    Cancelled,
}

impl<'a> From<Outcome<'a>> for Ending<'a> {
    fn from(outcome: Outcome<'a>) -> Self {
        match outcome {
            Outcome::Answered => Self::Answered,
            Outcome::Failed(error) => Self::Failed(error.code()),
            Outcome::Cancelled => Self::Cancelled,
        }
    }
}

impl Ending<'_> {
    /// Like [`Self::label`], with an owned or static text that can be kept.
    pub(super) fn lasting_label(&self) -> Cow<'static, str> {
        match self {
            Self::Answered => Cow::Borrowed(ANSWERED),
            Self::Failed(code) => Cow::Owned(code.as_str().to_owned()),
            Self::Cancelled => Cow::Borrowed(CANCELLED),
        }
    }

    /// Returns the name of the outcome in metrics and spans.
    pub(super) fn label(&self) -> &str {
        match self {
            Self::Answered => ANSWERED,
            Self::Failed(code) => code.as_str(),
            Self::Cancelled => CANCELLED,
        }
    }
}

const ANSWERED: &str = "ok";
const CANCELLED: &str = "cancelled";

/// Outcomes, counted by their labels.
#[derive(Debug)]
pub(super) struct Tally {
    answered: AtomicU64,
    cancelled: AtomicU64,
    framework: [AtomicU64; FRAMEWORK_CODES],
    /// Locked only if an operation failed with a custom code.
    own: Mutex<BTreeMap<Cow<'static, str>, u64>>,
    /// The part of `own` with a status of 500 or more.
    own_faults: AtomicU64,
}

impl Tally {
    pub(super) fn new(spec: &OperationSpec) -> Self {
        let named = (spec.error_cases)().iter().map(|case| (Cow::Borrowed(case.code), 0));
        Self {
            answered: AtomicU64::new(0),
            cancelled: AtomicU64::new(0),
            framework: array::from_fn(|_| AtomicU64::new(0)),
            own: Mutex::new(named.collect_inserting()),
            own_faults: AtomicU64::new(0),
        }
    }

    pub(super) fn count(&self, ending: Ending<'_>) {
        let counter = match ending {
            Ending::Answered => &self.answered,
            Ending::Cancelled => &self.cancelled,
            Ending::Failed(code) => match code.position().and_then(|row| self.framework.get(row)) {
                Some(counter) => counter,
                None => return self.count_own(code),
            },
        };
        counter.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns the counts of all labels that occurred. `ok` is always included, so that its rate
    /// has a beginning.
    pub(super) fn counts(&self) -> Vec<(Cow<'static, str>, u64)> {
        let load = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        let framework = Code::texts().zip(self.framework.iter().map(load));
        let own = self.own.lock().ignore_poison().clone();
        let failed = framework
            .chain([(CANCELLED, load(&self.cancelled))])
            .map(|(code, count)| (Cow::Borrowed(code), count))
            .chain(own)
            .filter(|(_, count)| *count > 0);
        std::iter::once((Cow::Borrowed(ANSWERED), load(&self.answered))).chain(failed).collect()
    }

    /// Returns the number of failures that no caller can mend.
    pub(super) fn faults(&self, spec: &OperationSpec) -> u64 {
        let framework = [Code::Internal, Code::DistributedTimeout].into_iter().filter_map(|code| {
            let counter = self.framework.get(code.position()?)?;
            Some(counter.load(Ordering::Relaxed))
        });
        // The custom codes of built-in operations tell of other clusters, and not of this one.
        let own = if spec.is_built_in() { 0 } else { self.own_faults.load(Ordering::Relaxed) };
        framework.sum::<u64>() + own
    }

    fn count_own(&self, code: &Code) {
        if code.status() >= 500 {
            self.own_faults.fetch_add(1, Ordering::Relaxed);
        }
        let code = code.as_str();
        let mut own = self.own.lock().ignore_poison();
        let has_room = own.len() < OWN_CODES_MAX;
        let code = if has_room || own.contains_key(code) { code } else { OTHER };
        match own.get_mut(code) {
            Some(count) => *count += 1,
            None => drop(own.insert(Cow::Owned(code.to_owned()), 1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        samples::operation,
        spec::{ErrorCase, Method},
    };

    fn tally() -> Tally {
        const SOLD_OUT: ErrorCase =
            ErrorCase { code: "shop.sold_out", status: 409, description: "" };
        Tally::new(&OperationSpec {
            error_cases: || &[SOLD_OUT],
            ..operation("own.one", Method::Get, "/own")
        })
    }

    fn count_of(tally: &Tally, label: &str) -> Option<u64> {
        tally.counts().into_iter().find(|(code, _)| code == label).map(|(_, count)| count)
    }

    #[test]
    fn every_ending_has_its_label() {
        let tally = tally();
        assert_eq!(tally.counts(), [(Cow::Borrowed("ok"), 0)]);
        let sold_out = Code::custom("shop.sold_out", 409);
        for ending in [
            Ending::Answered,
            Ending::Cancelled,
            Ending::Failed(&Code::NotFound),
            Ending::Failed(&Code::NotFound),
            Ending::Failed(&sold_out),
        ] {
            tally.count(ending);
            assert!(count_of(&tally, ending.label()).is_some());
        }
        assert_eq!(count_of(&tally, "not_found"), Some(2));
        assert_eq!(tally.counts().len(), 4);
        let spec = operation("own.one", Method::Get, "/own");
        assert_eq!(tally.faults(&spec), 0, "the caller can mend these");
        tally.count(Ending::Failed(&Code::Internal));
        assert_eq!(tally.faults(&spec), 1);
    }

    #[test]
    fn a_server_error_is_a_fault_also_if_the_operation_does_not_declare_it() {
        let tally = tally();
        tally.count(Ending::Failed(&Code::custom("shop.no_rates", 503)));
        let mut spec = operation("own.one", Method::Get, "/own");
        spec.source.package = "shop";
        assert_eq!(tally.faults(&spec), 1);
        spec.source.package = "arsenal-core";
        assert_eq!(tally.faults(&spec), 0);
    }

    #[test]
    fn codes_made_up_at_run_time_are_bounded() {
        let tally = tally();
        for number in 0..1000 {
            tally.count(Ending::Failed(&Code::custom(format!("shop.order_{number}"), 409)));
        }
        tally.count(Ending::Failed(&Code::custom("shop.sold_out", 409)));
        assert_eq!(tally.counts().len(), 1 + OWN_CODES_MAX + 1);
        assert_eq!(count_of(&tally, "shop.sold_out"), Some(1));
        let total: u64 = tally.counts().iter().map(|(_, count)| count).sum();
        assert_eq!(total, 1001);
    }
}
