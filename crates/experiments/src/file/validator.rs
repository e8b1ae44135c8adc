//! Finds the mistakes of an experiment that its schema cannot express: unknown operations and nodes, keys that do not
//! fit the kind of a fault, times that do not fit the run. Pure.
//!
//! The validator works on JSON and reads each step, fault and check by itself, so that one unreadable item does not
//! hide the mistakes of the other items.

use std::collections::BTreeSet;

use arsenal_core::{
    arguments::Arguments,
    effect::Effect,
    error::{Violation, ViolationPlace},
    lean::{CollectInserting as _, from_json},
    name::NodeName,
    registry::Registry,
    spec::{Access, OperationSpec, supplement::Audience},
};
use arsenal_node::{
    findings::{DetectorRegistration, FindingCode},
    load::Template,
};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{
    CLOCKS, CheckHolds, DEFAULT_DURATION, DETECTORS, ExperimentCheck, ExperimentFault,
    ExperimentLoad, FINDINGS, PANICS, RandomFaults, Span, TargetKind, json_name,
    unmeant::{contradiction_in, has_false_placeholder},
};

/// The shortest `duration`. The nodes read the checks once a second.
const DURATION_MIN: Span = Span::from_secs(1);

/// The longest duration of one fault.
const FAULT_DURATION_MAX: Span = Span::from_secs(600);

/// The longest `timeout` of a call, and the longest `delay` of a fault.
const WAIT_MAX: Span = Span::from_secs(60);

/// The maximum number of items of a list that are validated. The schema allows no longer list.
const ITEMS_MAX: usize = 200;

/// Collects the mistakes of one file, at most one for each JSON pointer.
pub(super) struct Validator<'a> {
    /// The operations of the program that will run the experiment.
    registry: &'a Registry,
    /// The nodes on which the experiment will run.
    nodes: &'a [NodeName],
    mistakes: Vec<Violation>,
}

/// A list of the file whose items call an operation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CallList {
    Setup,
    Load,
    Checks,
    Cleanup,
}

/// The rule for one key of a fault, which depends on the kind of the fault.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyRule {
    Required,
    Optional,
    Forbidden,
}

/// An item of a list in the file.
struct Item<T> {
    /// The JSON pointer of the item, such as `/faults/2`.
    pointer: String,
    value: T,
}

impl<'a> Validator<'a> {
    /// Returns a validator for a program with these operations and nodes.
    pub(super) const fn new(registry: &'a Registry, nodes: &'a [NodeName]) -> Self {
        Self { registry, nodes, mistakes: Vec::new() }
    }

    /// Returns the mistakes, in the order in which they were found.
    pub(super) fn into_mistakes(self) -> Vec<Violation> {
        self.mistakes
    }

    /// Records a mistake. A second mistake at the same pointer is dropped, because it usually follows from the first.
    pub(super) fn add(&mut self, pointer: impl Into<String>, message: impl Into<String>) {
        let pointer = pointer.into();
        if !self.has_mistake_at(&pointer) {
            self.mistakes.push(mistake(pointer, message));
        }
    }

    fn has_mistake_at(&self, pointer: &str) -> bool {
        self.mistakes.iter().any(|mistake| mistake.pointer == pointer)
    }

    /// Validates all parts of a file.
    pub(super) fn check(&mut self, file: &Value) {
        for list in [CallList::Setup, CallList::Load, CallList::Checks, CallList::Cleanup] {
            for step in items(file, list.key()) {
                self.check_call(list, &step);
            }
        }
        for ignored in items(file, "ignore") {
            self.check_ignored(&ignored);
        }

        let duration = file.get("duration").and_then(parse).unwrap_or(DEFAULT_DURATION);
        if duration < DURATION_MIN {
            self.add("/duration", format!("must be at least {DURATION_MIN}"));
        }
        for fault in items(file, "faults") {
            self.check_fault_keys(&fault);
            self.check_fault_values(&fault);
            self.check_fault_ends_in_time(&fault, duration);
        }
        if let Some(random) = file.get("random").and_then(parse) {
            self.check_random(&random);
        }
        self.check_baseline(file);

        let load_names = self.check_loads(file);
        self.check_checks(file, &load_names);
    }

    /// Validates that a step calls an operation that exists and suits its list, with valid arguments.
    fn check_call(&mut self, list: CallList, step: &Item<Value>) {
        let Some(name) = step.value.get("call").and_then(Value::as_str) else { return };
        let call_pointer = format!("{}/call", step.pointer);
        let Some(spec) = self.registry.get(name).filter(|spec| !spec.is_internal) else {
            let hint = match self.registry.nearest(name).first() {
                Some(nearest) => format!("; did you mean `{nearest}`?"),
                None => String::new(),
            };
            self.add(call_pointer, format!("this program has no operation `{name}`{hint}"));
            return;
        };
        if let Some(reason) = list.refusal_of(spec) {
            self.add(call_pointer, format!("`{name}` {reason}"));
        }

        let arguments = list.first_arguments(&step.value);
        if let Err(invalid) = (spec.check)(Arguments::Json(&arguments)) {
            for violation in invalid.violations() {
                let pointer = format!("{}/arguments{}", step.pointer, pointer_of(violation));
                self.add(pointer, &violation.message);
            }
        }
    }

    /// Validates that an item of `ignore` names a built-in check, a detector or the code of a finding.
    fn check_ignored(&mut self, ignored: &Item<String>) {
        let name = ignored.value.as_str();
        // The id of a finding is `code:subject`, or `custom:detector:subject` for a detector of the program.
        let id = name.strip_prefix("custom:").unwrap_or(name);
        let kind = id.split_once(':').map_or(id, |(kind, _subject)| kind);
        let exists = [PANICS, CLOCKS].contains(&name)
            || DetectorRegistration::exists(kind)
            || parse::<FindingCode>(&json!(kind)).is_some();
        if !exists {
            let message = format!("`{kind}` is neither the code of a finding nor a detector");
            self.add(&ignored.pointer, message);
        } else if name.ends_with(':') {
            let message =
                format!("has nothing after `:`; add a subject, or write `{kind}` for all");
            self.add(&ignored.pointer, message);
        }
    }

    /// Validates that a fault has the keys that its kind needs, and no key that its kind would ignore.
    fn check_fault_keys(&mut self, Item { pointer, value: fault }: &Item<ExperimentFault>) {
        let kind = fault.kind;
        let target = kind.target();
        let mut check_key = |key: &str, is_present: bool, rule: KeyRule| {
            let complaint = match rule {
                KeyRule::Required if !is_present => "is required for",
                KeyRule::Forbidden if is_present => "does not apply to",
                KeyRule::Required | KeyRule::Optional | KeyRule::Forbidden => return,
            };
            self.add(format!("{pointer}/{key}"), format!("{complaint} `{}`", json_name(kind)));
        };
        let required_for =
            |needed| if target == needed { KeyRule::Required } else { KeyRule::Forbidden };
        let optional_if = |applies| if applies { KeyRule::Optional } else { KeyRule::Forbidden };

        // In a fault of actors, `node` narrows the choice of the actors.
        let is_of_actors = target == TargetKind::Actors;
        let node_rule =
            if is_of_actors { KeyRule::Optional } else { required_for(TargetKind::Node) };
        check_key("node", fault.node.is_some(), node_rule);
        check_key("nodes", fault.nodes.is_some(), required_for(TargetKind::Side));
        check_key("between", fault.between.is_some(), required_for(TargetKind::Link));
        check_key("actors", fault.actors.is_some(), required_for(TargetKind::Actors));
        check_key("count", fault.count.is_some(), optional_if(is_of_actors));
        check_key("delay", fault.delay.is_some(), optional_if(kind.has_delay()));
        check_key("percent", fault.percent.is_some(), optional_if(kind.has_percent()));
        check_key("for", fault.lasts.is_some(), optional_if(kind.has_duration()));
    }

    /// Validates the nodes and the times of a fault.
    fn check_fault_values(&mut self, Item { pointer, value: fault }: &Item<ExperimentFault>) {
        let side = fault.nodes.as_deref().unwrap_or_default();
        let link_ends = fault.between.as_deref().unwrap_or_default();
        self.check_nodes(format!("{pointer}/node"), fault.node.as_slice());
        self.check_nodes(format!("{pointer}/nodes"), side);
        self.check_nodes(format!("{pointer}/between"), link_ends);
        if let Some(duration) = fault.lasts {
            self.check_span(format!("{pointer}/for"), duration, FAULT_DURATION_MAX);
        }
        if let Some(delay) = fault.delay {
            self.check_span(format!("{pointer}/delay"), delay, WAIT_MAX);
        }
    }

    /// Validates that a fault begins and ends within the `duration` of the experiment.
    fn check_fault_ends_in_time(&mut self, item: &Item<ExperimentFault>, duration: Span) {
        let Item { pointer, value: fault } = item;
        // A default may stand in for a time that was refused, and would lead to a mistake that the file does not have.
        if self.has_mistake_at("/duration") || self.has_mistake_at(&format!("{pointer}/for")) {
            return;
        }
        let end = Span::from_millis(fault.start_ms() + fault.duration_ms());
        // A one-shot fault has no duration, so only the second test refuses one that begins as the run ends.
        if end > duration || fault.at == duration {
            let fault = fault.with_times();
            self.add(pointer, format!("`{fault}` ends after the `duration` of {duration}"));
        }
    }

    /// Validates the table `random`.
    fn check_random(&mut self, random: &RandomFaults) {
        let nodes = random.nodes.as_deref().unwrap_or_default();
        self.check_nodes(String::from("/random/nodes"), nodes);
        self.check_span(String::from("/random/longest"), random.longest, FAULT_DURATION_MAX);

        let actor_kind = random.kinds().iter().find(|kind| kind.target() == TargetKind::Actors);
        match (actor_kind, &random.actors) {
            (Some(kind), None) => {
                self.add("/random/actors", format!("is required for `{}`", json_name(kind)));
            }
            (None, Some(_)) => self.add("/random/actors", "applies to none of the `kinds`"),
            (Some(_), Some(_)) | (None, None) => {}
        }
    }

    /// Validates that a baseline has no faults. A forgotten `baseline = true` must neither be ignored nor switch them off.
    fn check_baseline(&mut self, file: &Value) {
        let is_baseline = file.get("baseline") == Some(&Value::Bool(true));
        let has_faults = !items::<Value>(file, "faults").is_empty() || file.get("random").is_some();
        if is_baseline && has_faults {
            self.add(
                "/baseline",
                "means a run without faults; remove either `baseline`, or `faults` and `random`",
            );
        }
    }

    /// Validates the loads, and returns their names.
    fn check_loads(&mut self, file: &Value) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for Item { pointer, value: load } in items::<ExperimentLoad>(file, "load") {
            self.check_nodes(format!("{pointer}/via"), &load.via);
            self.check_span(format!("{pointer}/timeout"), load.timeout, WAIT_MAX);
            for (argument, value) in &load.arguments {
                if has_false_placeholder(value) {
                    let message =
                        "looks like a placeholder, but would be sent unchanged; write `$number`";
                    self.add(format!("{pointer}/arguments/{argument}"), message);
                }
            }
            let name = load.title();
            if !names.insert(name.to_owned()) {
                self.add(pointer, format!("needs a `name`, as another load is called `{name}`"));
            }
        }
        names
    }

    /// Validates the comparisons and the names of the checks.
    fn check_checks(&mut self, file: &Value, load_names: &BTreeSet<String>) {
        // A check of the file must not have the name of one of these built-in checks.
        let mut names = BTreeSet::from([DETECTORS, FINDINGS, PANICS].map(String::from));
        for check in items::<ExperimentCheck>(file, "checks") {
            self.check_comparison(&check, load_names);
            if !names.insert(check.value.name) {
                self.add(format!("{}/name", check.pointer), "is the name of another check");
            }
        }
    }

    /// Validates that the keys of a check fit together.
    fn check_comparison(&mut self, item: &Item<ExperimentCheck>, load_names: &BTreeSet<String>) {
        let check = &item.value;
        let key = |name: &str| format!("{}/{name}", item.pointer);
        let has_pointer = !check.pointer.is_empty();

        if has_pointer && !check.pointer.starts_with('/') {
            self.add(key("pointer"), "must begin with `/`, as in `/items/0/count`");
        }
        if let Some(load_name) = &check.counts
            && !load_names.contains(load_name)
        {
            self.add(key("counts"), format!("no load is called `{load_name}`"));
        }
        if has_pointer && check.equals.is_none() && !check.is_numeric() {
            self.add(key("pointer"), "needs `equals`, `at_least`, `at_most` or `counts`");
        }
        if let Some(contradiction) = contradiction_in(check) {
            self.add(&item.pointer, format!("can never hold: {contradiction}"));
        }
        if check.within.is_some() && check.holds != CheckHolds::Finally {
            self.add(key("within"), "applies to `finally` only");
        }
        if check.counts.is_some() && check.holds == CheckHolds::Sometimes {
            self.add(key("counts"), "does not apply to `sometimes`");
        }
    }

    /// Validates that each name is that of a node, and occurs once.
    fn check_nodes(&mut self, pointer: String, names: &[NodeName]) {
        if let Some(unknown) = names.iter().find(|name| !self.nodes.contains(name)) {
            let existing = NodeName::listed(self.nodes);
            self.add(pointer, format!("there is no node `{unknown}`; there are {existing}"));
            return;
        }
        let distinct: BTreeSet<&NodeName> = names.iter().collect_inserting();
        if distinct.len() < names.len() {
            self.add(pointer, "names a node twice");
        }
    }

    /// Validates that a time is neither zero nor longer than `max`.
    fn check_span(&mut self, pointer: String, span: Span, max: Span) {
        if span.millis() == 0 || span > max {
            self.add(pointer, format!("must be between 1ms and {max}"));
        }
    }
}

impl CallList {
    /// Returns the key of the list in the file.
    const fn key(self) -> &'static str {
        match self {
            Self::Setup => "setup",
            Self::Load => "load",
            Self::Checks => "checks",
            Self::Cleanup => "cleanup",
        }
    }

    /// Returns the reason why an item of this list cannot call an operation.
    fn refusal_of(self, spec: &OperationSpec) -> Option<&'static str> {
        let is_check = self == Self::Checks;
        if spec.is_stream() || spec.is_long() {
            Some("is a stream or a long operation, and a step needs one answer")
        } else if is_check && spec.effect() != Effect::Reads {
            Some("may change something, and a check only reads (GET)")
        } else if is_check
            && spec.access != Access::Read
            && spec.supplement().audience != Audience::Public
        {
            // The report shows the values of a check to every caller with the role `read`.
            Some(
                "needs more than the role `read`, but every caller with that role can read its \
                 values in the report",
            )
        } else {
            None
        }
    }

    /// Returns the arguments of the first call of a step, as JSON. In a load, `$number` is 1.
    fn first_arguments(self, step: &Value) -> Vec<u8> {
        let json = step.get("arguments").map_or_else(|| String::from("{}"), Value::to_string);
        if self == Self::Load {
            // A template also replaces `$process` with the name of a process. An experiment has none, so that
            // placeholder is replaced with itself.
            Template::new(&json).message(1, "$process")
        } else {
            json.into_bytes()
        }
    }
}

/// Returns the violation for a mistake at a JSON pointer into the file.
pub(crate) fn mistake(pointer: impl Into<String>, message: impl Into<String>) -> Violation {
    let pointer = pointer.into();
    let top_level_key = pointer.split('/').nth(1).unwrap_or_default().to_owned();
    Violation { place: ViolationPlace::Body, name: top_level_key, pointer, message: message.into() }
}

/// Returns the JSON pointer of a violation. A violation of a top-level key may have only the name of that key.
pub(super) fn pointer_of(violation: &Violation) -> String {
    if violation.pointer.is_empty() && !violation.name.is_empty() {
        format!("/{}", violation.name)
    } else {
        violation.pointer.clone()
    }
}

/// Returns the items of a top-level list that can be read as a `T`. The decoder has reported the other items.
fn items<T: DeserializeOwned>(file: &Value, key: &str) -> Vec<Item<T>> {
    let Some(Value::Array(list)) = file.get(key) else { return Vec::new() };
    let mut items = Vec::new();
    for (index, json) in list.iter().enumerate().take(ITEMS_MAX) {
        if let Some(value) = parse(json) {
            items.push(Item { pointer: format!("/{key}/{index}"), value });
        }
    }
    items
}

/// Reads a part of the file as a `T`.
fn parse<T: DeserializeOwned>(value: &Value) -> Option<T> {
    from_json(&value.to_string()).ok()
}
