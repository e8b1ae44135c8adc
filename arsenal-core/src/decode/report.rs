//! Collects the violations in the arguments of one invocation.

use std::fmt;

use serde_json::value::RawValue;

use super::{
    cause::Reason,
    inspect::{self, Budget, Finding, Inspection},
    moments, pointer, rules,
    secret::IS_HIDDEN,
};
use crate::{
    error::{Breach, InvalidInput, RuleKind, Violation, ViolationPlace},
    extensions::HIDDEN,
    lean::SharedSort as _,
    limits::VIOLATIONS_LISTED_MAX,
    spec::{Location, Parameter, Rule},
};

/// Maximum length of the message of a violation, in bytes. A type error of serde quotes the value,
/// whatever its length.
const MESSAGE_BYTES_MAX: usize = 400;

/// Maximum length of the name of an unknown field in a message, in bytes.
const NAME_BYTES_MAX: usize = 100;

/// The subject that the arguments belong to.
#[derive(Clone, Copy, Debug, Default)]
pub enum Subject {
    /// An operation.
    #[default]
    Operation,
    /// A blueprint.
    Blueprint,
    /// A struct with this name; the arguments are its fields.
    Struct(&'static str),
}

impl fmt::Display for Subject {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Operation => formatter.write_str("this operation"),
            Self::Blueprint => formatter.write_str("this blueprint"),
            Self::Struct(name) => write!(formatter, "`{name}`"),
        }
    }
}

/// The known names that the violation of an unknown name mentions.
pub(super) enum NameHint {
    /// The name that was probably meant.
    Nearest(&'static str),
    /// All names, because none is similar. The list is not empty.
    All(Vec<&'static str>),
}

/// Violations by parameter. Unknown names come last.
#[derive(Debug, Default)]
pub struct Report {
    subject: Subject,
    of_parameters: Vec<(usize, Violation, Breach)>,
    /// Number of violations of parameters that are not listed.
    unlisted: usize,
    /// Parameters for which no further violation is reported.
    suppressed: Vec<usize>,
    of_unknown: Vec<(Violation, Breach)>,
    /// Number of unknown names, including those that are not listed.
    unknown: usize,
    /// The remaining budget for inspections of values.
    budget: Budget,
}

impl Report {
    pub(super) fn about(subject: Subject) -> Self {
        Self { subject, ..Self::default() }
    }

    pub(super) fn within(subject: Subject, budget: Budget) -> Self {
        Self { subject, budget, ..Self::default() }
    }

    /// Records that a parameter is invalid. `inside` is the pointer from its value to the invalid
    /// part.
    pub(super) fn parameter(
        &mut self,
        index: usize,
        parameter: &Parameter,
        inside: &str,
        message: impl Into<String>,
    ) {
        self.add_findings((index, parameter), Finding::all(inside, message.into()));
    }

    /// Records errors of a parameter.
    pub(super) fn add_findings(&mut self, place: (usize, &Parameter), findings: Vec<Finding>) {
        for Finding { pointer, message, breach } in findings {
            let message = self.with_advice(place.1, &pointer, message);
            self.add(place, &pointer, message, breach);
        }
    }

    /// Replaces the advice for any date or time by that for the format of the value.
    fn with_advice(&mut self, parameter: &Parameter, inside: &str, message: String) -> String {
        let lead = message.strip_suffix(moments::ANY_MOMENT).filter(|_| self.spend_schema());
        let precise =
            lead.and_then(|lead| Some(lead.to_owned() + &moments::advice(parameter, inside)?));
        precise.unwrap_or(message)
    }

    fn add(
        &mut self,
        (index, parameter): (usize, &Parameter),
        inside: &str,
        message: String,
        breach: Breach,
    ) {
        let violation = Violation {
            place: parameter.location.place(),
            name: parameter.name.to_owned(),
            pointer: pointer_in_body(parameter, inside),
            message: shortened(message, MESSAGE_BYTES_MAX),
        };
        self.of_parameters.push((index, violation, breach));
    }

    /// Records that a parameter breaks a rule.
    #[cold]
    pub(super) fn broken_rule(
        &mut self,
        index: usize,
        parameter: &Parameter,
        rule: &Rule,
        breach: Breach,
    ) {
        self.add((index, parameter), "", rules::message(rule), breach);
    }

    /// Records the items of a parameter that break rules, each with its position in the list.
    #[cold]
    pub(super) fn broken_items(
        &mut self,
        index: usize,
        parameter: &Parameter,
        broken: impl Iterator<Item = (usize, Rule, Breach)>,
    ) {
        for (listed, (item, rule, breach)) in broken.enumerate() {
            let message = rules::message(&rule);
            if listed >= VIOLATIONS_LISTED_MAX {
                self.unlisted += 1;
            } else if parameter.location.is_in_body() {
                self.add((index, parameter), &format!("/{item}"), message, breach);
            } else {
                // Worded like the decoder of texts: outside of a body there is no pointer.
                self.add((index, parameter), "", format!("item {}: {message}", item + 1), breach);
            }
        }
    }

    /// As [`Report::broken_items`], for a set: the positions of its items are not known any more.
    #[cold]
    pub(super) fn broken_somewhere(
        &mut self,
        index: usize,
        parameter: &Parameter,
        broken: impl Iterator<Item = (Rule, Breach)>,
    ) {
        for (rule, breach) in broken {
            let message = format!("an item {}", rules::message(&rule));
            self.add((index, parameter), "", message, breach);
        }
    }

    /// Inspects a value that could not be decoded. Returns false if the inspection finds no error.
    #[cold]
    pub(super) fn inspect(
        &mut self,
        index: usize,
        parameter: &Parameter,
        json: &RawValue,
        inspector: impl FnOnce(&RawValue, &mut Inspection),
    ) -> bool {
        let (found, total, budget) = inspect::look(self.budget, json, inspector).into_parts();
        self.budget = budget;
        self.unlisted += total.saturating_sub(found.len());
        let is_said = !found.is_empty();
        self.add_findings((index, parameter), found);
        is_said
    }

    /// Records that the body as a whole is invalid.
    pub(super) fn body(&mut self, message: String) {
        self.unknown += 1;
        let message = shortened(message, MESSAGE_BYTES_MAX);
        self.of_unknown
            .push((Violation::of(ViolationPlace::Body, "", message), RuleKind::Type.into()));
    }

    /// Records a name that the operation does not have, with a hint at the known names.
    pub(super) fn unknown(&mut self, place: ViolationPlace, name: &str, hint: Option<NameHint>) {
        self.unknown += 1;
        if self.of_unknown.len() >= VIOLATIONS_LISTED_MAX {
            return;
        }
        let name = shortened(name.to_owned(), NAME_BYTES_MAX);
        let is_body = place == ViolationPlace::Body;
        let what = if is_body { "is not a field" } else { "is not a parameter" };
        let message = match hint {
            _ if name == HIDDEN => IS_HIDDEN.to_owned(),
            Some(NameHint::Nearest(nearest)) => {
                format!("{what} of {}; did you mean `{nearest}`?", self.subject)
            }
            Some(NameHint::All(names)) => {
                let message =
                    format!("{what} of {}, which has `{}`", self.subject, names.join("`, `"));
                shortened(message, MESSAGE_BYTES_MAX)
            }
            None => format!("{what} of {}", self.subject),
        };
        let pointer = if is_body { format!("/{}", pointer::escape(&name)) } else { String::new() };
        self.of_unknown
            .push((Violation { place, name, pointer, message }, RuleKind::Unknown.into()));
    }

    /// Returns the number of unknown names so far.
    pub(super) fn unknown_count(&self) -> usize {
        self.unknown
    }

    /// Suppresses further violations of a parameter.
    pub(super) fn suppress(&mut self, index: usize) {
        self.suppressed.push(index);
    }

    /// True if a violation of this parameter was recorded, or its violations are suppressed.
    #[inline]
    pub(super) fn has(&self, index: usize) -> bool {
        self.suppressed.contains(&index)
            || self.of_parameters.iter().any(|(wrong, ..)| *wrong == index)
    }

    /// Returns the number of violations, including those that are not listed.
    pub(super) fn total(&self) -> usize {
        self.of_parameters.len() + self.unlisted + self.unknown
    }

    /// Returns the remaining budget for inspections.
    pub(super) fn budget(&self) -> Budget {
        self.budget
    }

    /// Takes the right to build one schema from the budget. Returns false if it is used up.
    pub(super) fn spend_schema(&mut self) -> bool {
        self.budget.spend_schema()
    }

    /// Returns the listed violations as the reasons of one error, in the words that a function chooses.
    #[cold]
    pub(super) fn into_reasons(self, word: fn(Violation) -> String) -> Vec<Reason> {
        let reasons = self.into_violations();
        reasons.map(|(violation, breach)| Reason { message: word(violation), breach }).collect()
    }

    /// Returns the listed violations, in the order of the parameters.
    pub(super) fn into_violations(mut self) -> impl Iterator<Item = (Violation, Breach)> {
        self.of_parameters.shared_sort_by_key(|(index, ..)| *index);
        self.of_parameters
            .into_iter()
            .map(|(_, violation, breach)| (violation, breach))
            .chain(self.of_unknown)
    }

    /// Returns an error with all violations, in the order of the parameters, if there are any.
    pub(super) fn into_result(self) -> Result<(), InvalidInput> {
        match self.total() {
            0 => Ok(()),
            total => Err(InvalidInput::with_rules(self.into_violations(), total)),
        }
    }
}

fn pointer_in_body(parameter: &Parameter, inside: &str) -> String {
    let mut pointer = String::new();
    if parameter.location == Location::Body {
        pointer.push('/');
        pointer.push_str(&pointer::escape(parameter.name));
    }
    if parameter.location.is_in_body() {
        pointer.push_str(inside);
    }
    pointer
}

fn shortened(mut text: String, bytes_max: usize) -> String {
    if text.len() > bytes_max {
        let end = (0..=bytes_max).rev().find(|end| text.is_char_boundary(*end));
        text.truncate(end.unwrap_or_default());
        text.push('…');
    }
    text
}
