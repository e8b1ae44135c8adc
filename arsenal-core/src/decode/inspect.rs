//! Finds all errors inside of one value, each with a JSON pointer.
//!
//! serde stops at the first error. Types that can report more implement [`Inspect`]: derived
//! structs, and lists, options, boxes and maps of them. Other types are searched piece by piece
//! (`piecewise.rs`). None of this runs for a valid request.

use std::{collections::BTreeMap, marker::PhantomData};

use serde_json::value::RawValue;

use super::{
    cause::{self, Reason},
    diagnose, pointer,
    report::{Report, Subject},
};
use crate::{error::Breach, lean::from_json, limits::VIOLATIONS_LISTED_MAX};

/// Maximum number of bytes of JSON that are read again to find all errors. Each level of nesting
/// counts again, so the limit is several times the largest body. Beyond it, only serde's first
/// error is reported.
const BYTES_MAX: usize = 8 << 20;

/// Maximum depth of nesting that is inspected, so that the stack suffices: half the depth that
/// `serde_json` reads at all.
const DEPTH_MAX: usize = 64;

/// Maximum number of schemas that are built to explain errors.
const SCHEMAS_MAX: usize = 2 * VIOLATIONS_LISTED_MAX;

/// The remaining budget of one invocation for inspections.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget {
    bytes: usize,
    depth: usize,
    schemas: usize,
}

impl Budget {
    /// Returns true if another schema may be built, and counts it.
    pub(super) fn spend_schema(&mut self) -> bool {
        let is_left = self.schemas > 0;
        self.schemas = self.schemas.saturating_sub(1);
        is_left
    }
}

impl Default for Budget {
    fn default() -> Self {
        Self { bytes: BYTES_MAX, depth: DEPTH_MAX, schemas: SCHEMAS_MAX }
    }
}

/// A type that can report all errors of a value.
pub trait Inspect {
    /// Inspects a value and records its errors. If there are none, the value may still be invalid.
    fn inspect(json: &RawValue, inspection: &mut Inspection);
}

/// A function that finds the errors inside of a value.
pub type Inspector = fn(&RawValue, &mut Inspection);

/// One inspection of a value.
#[derive(Debug)]
pub struct Inspection {
    budget: Budget,
    /// The pointer from the argument to the value that is being inspected.
    pointer: String,
    found: Vec<Finding>,
    /// Number of errors, including those that are not kept.
    total: usize,
}

/// One error.
#[derive(Debug)]
pub(super) struct Finding {
    /// The pointer from the argument to the invalid value.
    pub(super) pointer: String,
    pub(super) message: String,
    pub(super) breach: Breach,
}

impl Finding {
    /// Returns the errors behind one message of the decoder.
    pub(super) fn all(pointer: &str, message: String) -> Vec<Self> {
        let reasons = cause::reasons(message).into_iter();
        let here =
            |Reason { message, breach }| Self { pointer: pointer.to_owned(), message, breach };
        reasons.map(here).collect()
    }
}

impl Inspection {
    fn new(budget: Budget) -> Self {
        Self { budget, pointer: String::new(), found: Vec::new(), total: 0 }
    }

    /// Returns the errors, their total number, and the remaining budget.
    pub(super) fn into_parts(self) -> (Vec<Finding>, usize, Budget) {
        (self.found, self.total, self.budget)
    }

    /// Returns an empty report for a struct at this place.
    pub(super) fn report(&self, subject: Subject) -> Report {
        Report::within(subject, self.budget)
    }

    /// Adds the errors that were found in the struct at this place.
    pub(super) fn take(&mut self, report: Report) {
        self.budget = report.budget();
        self.total += report.total();
        for (violation, breach) in report.into_violations() {
            self.keep(&violation.pointer, violation.message, breach);
        }
    }

    /// Adds errors of the value at this place.
    pub(super) fn add(&mut self, findings: Vec<Finding>) {
        for Finding { pointer, message, breach } in findings {
            self.total += 1;
            self.keep(&pointer, message, breach);
        }
    }

    /// Returns the number of errors so far.
    pub(super) const fn total(&self) -> usize {
        self.total
    }

    /// Takes bytes from the budget. Returns false if it does not have them.
    pub(super) fn spend(&mut self, bytes: usize) -> bool {
        let left = self.budget.bytes.checked_sub(bytes);
        self.budget.bytes = left.unwrap_or_default();
        left.is_some()
    }

    fn keep(&mut self, inside: &str, message: String, breach: Breach) {
        if self.found.len() < VIOLATIONS_LISTED_MAX {
            let pointer = format!("{}{inside}", self.pointer);
            self.found.push(Finding { pointer, message, breach });
        }
    }

    /// Inspects a part of the value if the budget allows it.
    pub(super) fn part(
        &mut self,
        step: &str,
        json: &RawValue,
        look: impl FnOnce(&RawValue, &mut Self),
    ) {
        let end = self.pointer.len();
        self.pointer.push('/');
        self.pointer.push_str(&pointer::escape(step));
        self.look(json, look);
        self.pointer.truncate(end);
    }

    fn look(&mut self, json: &RawValue, look: impl FnOnce(&RawValue, &mut Self)) {
        let bytes = self.budget.bytes.checked_sub(json.get().len());
        if let (Some(bytes), Some(depth)) = (bytes, self.budget.depth.checked_sub(1)) {
            self.budget = Budget { bytes, depth, ..self.budget };
            look(json, self);
            self.budget.depth = depth + 1;
        }
    }
}

/// Inspects a value if the budget allows it.
pub(super) fn look(
    budget: Budget,
    json: &RawValue,
    inspector: impl FnOnce(&RawValue, &mut Inspection),
) -> Inspection {
    let mut inspection = Inspection::new(budget);
    inspection.look(json, inspector);
    inspection
}

impl<T: Inspect> Inspect for Vec<T> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        each_item(json, inspection, T::inspect);
    }
}

impl<T: Inspect> Inspect for Box<T> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        T::inspect(json, inspection);
    }
}

impl<T: Inspect> Inspect for Option<T> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        if json.get() != "null" {
            T::inspect(json, inspection);
        }
    }
}

impl<K, T: Inspect> Inspect for BTreeMap<K, T> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        each_entry(json, inspection, T::inspect);
    }
}

#[expect(clippy::disallowed_types, reason = "a user's type; its order does not matter")]
impl<K, T: Inspect, S> Inspect for std::collections::HashMap<K, T, S> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        each_entry(json, inspection, T::inspect);
    }
}

/// Inspects each item of a list.
pub(super) fn each_item(
    json: &RawValue,
    inspection: &mut Inspection,
    mut look: impl FnMut(&RawValue, &mut Inspection),
) {
    let Ok(items) = from_json::<Vec<&RawValue>>(json.get()) else {
        // A value that is not a list is reported when it is decoded as a whole.
        return;
    };
    for (index, item) in items.into_iter().enumerate() {
        inspection.part(&index.to_string(), item, &mut look);
    }
}

fn each_entry(
    json: &RawValue,
    inspection: &mut Inspection,
    look: impl Fn(&RawValue, &mut Inspection),
) {
    let mut look_at_entry = |name: &str, value: &RawValue| inspection.part(name, value, &look);
    // A value that is not an object is reported when it is decoded as a whole.
    let _no_object = diagnose::each_field(json.get().as_bytes(), &mut look_at_entry);
}

/// Determines in the macro expansion if a concrete type has an inspector (autoref specialisation).
/// The compiler picks the method of the first of the traits below whose bounds hold, because each
/// trait is one reference further away.
#[derive(Debug)]
pub struct Probe<T>(PhantomData<fn() -> T>);

impl<T> Probe<T> {
    /// Creates a probe for this type.
    #[expect(clippy::new_without_default, reason = "only the expansion makes one")]
    pub const fn new() -> Self {
        Self(PhantomData)
    }
}

/// First choice: the type inspects its own values.
pub trait ByItself {
    /// Returns the inspector of the type.
    fn inspector(&self) -> Option<Inspector>;
}

impl<T: Inspect> ByItself for &Probe<T> {
    fn inspector(&self) -> Option<Inspector> {
        Some(T::inspect)
    }
}

/// Second choice: the type has no inspector.
pub trait ByNothing {
    /// Returns `None`.
    fn inspector(&self) -> Option<Inspector>;
}

impl<T> ByNothing for Probe<T> {
    fn inspector(&self) -> Option<Inspector> {
        None
    }
}
