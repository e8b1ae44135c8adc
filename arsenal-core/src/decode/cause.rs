//! The cause of the last error inside of a value, which serde passes on only as text.
//!
//! A type that derives `Parameters` notes here why it fails. The decoder, which may be separated from that type by any serde
//! types, finds the note by the text of the error. A valid request writes no note.

use std::{
    cell::{Cell, RefCell},
    fmt::Display,
};

use super::{abridged::abridged, inspect::Inspector, slots::GIVEN_TWICE};
use crate::{
    error::{Breach, RuleKind},
    spec::Rule,
};

/// One reason why a value is refused.
#[derive(Debug)]
pub(super) struct Reason {
    pub(super) message: String,
    pub(super) breach: Breach,
}

/// The rules of a newtype whose content is not of its type.
struct MistypedNewtype {
    /// The text of the error.
    error: String,
    rules: &'static [Rule],
}

thread_local! {
    /// The rules that one value breaks. The message of the first is the text of the error.
    static BROKEN_RULES: RefCell<Vec<Reason>> = const { RefCell::new(Vec::new()) };
    static MISTYPED: RefCell<Option<MistypedNewtype>> = const { RefCell::new(None) };
    /// The inspector of the outermost struct whose fields could not be read.
    static FAILED_STRUCT: Cell<Option<Inspector>> = const { Cell::new(None) };
}

/// Notes the rules that a value breaks, and returns the text for its error.
#[cold]
pub(super) fn note_broken_rules(reasons: Vec<Reason>) -> String {
    let text = reasons.first().map_or_default(|first| first.message.clone());
    BROKEN_RULES.set(reasons);
    text
}

/// Returns true if a message is that of a broken rule, which never quotes the value.
pub(super) fn is_broken_rule(message: &str) -> bool {
    BROKEN_RULES.with_borrow(|noted| noted.first().is_some_and(|first| first.message == message))
}

/// Returns all reasons behind the message of an error; at least one.
pub(super) fn reasons(message: String) -> Vec<Reason> {
    let noted = BROKEN_RULES.take();
    // A list in a query puts the position of the item before the message.
    let Some(lead) = noted.first().and_then(|first| message.strip_suffix(&first.message)) else {
        return vec![Reason { breach: rule_of_message(&message).into(), message }];
    };
    let with_lead =
        |reason: Reason| Reason { message: format!("{lead}{}", reason.message), ..reason };
    noted.into_iter().map(with_lead).collect()
}

/// Returns the rule behind a message of the decoder or of serde.
fn rule_of_message(message: &str) -> RuleKind {
    if message == "is missing" || message.starts_with("lacks the field ") {
        RuleKind::Required
    } else if message == GIVEN_TWICE || message.starts_with("has the field ") {
        RuleKind::Duplicate
    } else if message.starts_with("unknown field") {
        RuleKind::Unknown
    } else {
        RuleKind::Type
    }
}

/// Notes the rules of a newtype whose content could not be read. They narrow the bounds that the error names.
#[cold]
pub(super) fn note_mistyped(error: &dyn Display, rules: &'static [Rule]) {
    MISTYPED.set(Some(MistypedNewtype { error: abridged(error), rules }));
}

/// Returns the rules that apply to a value with this error: those of its place, and those of its newtype.
pub(super) fn rules_behind(error: &dyn Display, of_place: &[Rule]) -> Vec<Rule> {
    let newtype = MISTYPED.take().filter(|noted| noted.error == abridged(error));
    [of_place, newtype.map_or(&[], |noted| noted.rules)].concat()
}

/// Notes the inspector of a struct whose fields could not be read.
pub(super) fn note_failed_struct(inspector: Inspector) {
    FAILED_STRUCT.set(Some(inspector));
}

/// Returns the inspector that was noted since the last call.
pub(super) fn take_failed_struct() -> Option<Inspector> {
    FAILED_STRUCT.take()
}
