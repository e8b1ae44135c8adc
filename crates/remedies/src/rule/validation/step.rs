//! Checks one step of a rule: a rule may call its operation, and the arguments are valid. Pure.
//!
//! A step without arguments takes them from an *offer*, a ready-made request that the finding suggests. Given arguments
//! may have the *placeholders* `$node`, `$process` and `$child`, which the finding fills.

use arsenal_core::{
    arguments::Arguments, effect::Effect, error::Violation, registry::Registry, spec::OperationSpec,
};
use arsenal_node::findings::FindingCode;
use serde_json::{Map, Value};

use super::{RuleMistakes, Scrutiny, values};
use crate::{
    finding_kinds::{is_about_child, is_about_processes},
    rule::{PROCESS_RESTART, PROCESS_STOP, Placeholder, PlaceholderValues, RemedyStep},
};

/// The built-in tags (groups of operations) and operations that no rule may call. They work without a majority, or they
/// hand out rights.
const RESERVED_FOR_PEOPLE: [&str; 5] =
    ["cluster.resolve_partition", "remedy", "supervisor.restore", "token", "voter.repair"];

/// The circumstances in which the steps of one rule are checked.
pub(super) struct StepCheck<'a> {
    /// The code of the findings that the rule answers.
    pub(super) code: FindingCode,
    /// The operations of the program.
    pub(super) registry: &'a Registry,
    /// The strictness of the check.
    pub(super) scrutiny: Scrutiny,
}

impl StepCheck<'_> {
    /// Adds the mistakes of the step at `pointer`.
    pub(super) fn check(&self, step: &RemedyStep, pointer: &str, mistakes: &mut RuleMistakes) {
        let Some(spec) = step.spec(self.registry) else {
            mistakes.add(&format!("{pointer}/call"), &unknown_operation(&step.call, self.registry));
            return;
        };
        if let Some(reason) = unsuitability(step, spec, self.code) {
            mistakes.add(&format!("{pointer}/call"), &format!("`{}` {reason}", step.call));
            return;
        }
        let pointer = format!("{pointer}/arguments");
        match &step.arguments {
            Some(arguments) => self.check_arguments(arguments, &pointer, spec, mistakes),
            // The finding may supply the arguments. If it does not, the decision says `cannot_help`.
            None if self.scrutiny == Scrutiny::Stored || may_be_offered(step, self.code) => {}
            None => self.check_needs_no_arguments(&pointer, spec, mistakes),
        }
    }

    /// Checks a step that has no arguments, and that no finding of its rule offers.
    fn check_needs_no_arguments(
        &self,
        pointer: &str,
        spec: &OperationSpec,
        mistakes: &mut RuleMistakes,
    ) {
        let Err(refusal) = (spec.check)(Arguments::Json(b"{}")) else { return };
        for violation in refusal.violations() {
            let message = format!(
                "{}, and the finding `{}` does not offer `{}` with arguments",
                violation.message,
                self.code.as_str(),
                spec.name
            );
            mistakes.add(&pointer_to_argument(pointer, violation), &message);
        }
    }

    /// Checks the arguments at `pointer` as the operation would, with samples for the placeholders.
    fn check_arguments(
        &self,
        arguments: &Map<String, Value>,
        pointer: &str,
        spec: &OperationSpec,
        mistakes: &mut RuleMistakes,
    ) {
        if self.scrutiny == Scrutiny::Incoming {
            values::check_arguments(arguments, pointer, spec, mistakes);
        }
        let mut arguments = Value::from(arguments.clone());
        if let Err(placeholder) = sample_values(self.code).substitute(&mut arguments) {
            let code = self.code.as_str();
            mistakes.add(pointer, &format!("the finding `{code}` has no `{placeholder}`"));
            return;
        }
        let json = arguments.to_string();
        // For an incoming rule, the stricter check above has usually named the exact place already.
        if has_misspelled_placeholder(&json) && !mistakes.has(pointer) {
            let message =
                "the placeholders are `$node`, `$process` and `$child`, each as a whole value";
            mistakes.add(pointer, message);
            return;
        }
        // `remedy.inspect` shows secrets in this way, and its output can be saved again.
        if json.contains("\"***\"") {
            mistakes.add(pointer, "`***` stands for a hidden value; give the value itself");
            return;
        }
        let Err(refusal) = (spec.check)(Arguments::Json(json.as_bytes())) else { return };
        for violation in refusal.violations() {
            // A misspelled placeholder is often an invalid value, too. One message is enough.
            let pointer = pointer_to_argument(pointer, violation);
            if !mistakes.has(&pointer) {
                mistakes.add(&pointer, &violation.message);
            }
        }
    }
}

/// Returns the message for an operation that the program does not have.
fn unknown_operation(name: &str, registry: &Registry) -> String {
    match registry.nearest(name).first() {
        Some(similar) => {
            format!("this program has no operation `{name}`; did you mean `{similar}`?")
        }
        None => format!("this program has no operation `{name}`"),
    }
}

/// Returns the reason for which an operation cannot be this step. The reason follows the name of the
/// operation in a sentence.
fn unsuitability(
    step: &RemedyStep,
    spec: &OperationSpec,
    code: FindingCode,
) -> Option<&'static str> {
    if spec.is_stream() || spec.is_long() {
        return Some(
            "is a stream or a long operation, but a step needs an operation with a single answer",
        );
    }
    if spec.effect() == Effect::Reads {
        return Some("only reads, so it cannot solve a problem");
    }
    let is_reserved =
        RESERVED_FOR_PEOPLE.contains(&spec.tag) || RESERVED_FOR_PEOPLE.contains(&spec.name);
    if spec.is_built_in() && is_reserved {
        return Some("is reserved for people, and no rule may call it");
    }
    if step.call == PROCESS_RESTART && step.arguments.is_none() && !may_name_process(code) {
        return Some("needs a finding about running actors");
    }
    None
}

/// Returns true if a finding with this code may supply the arguments of a step.
///
/// This follows the changes that the built-in detectors offer. Offers without arguments need no entry.
fn may_be_offered(step: &RemedyStep, code: FindingCode) -> bool {
    use FindingCode as Code;

    // A detector of the program can offer any operation.
    if code == Code::Custom {
        return true;
    }
    match step.call.as_str() {
        // A restart needs no offer: it takes the affected process.
        PROCESS_RESTART => is_about_processes(code),
        PROCESS_STOP => matches!(code, Code::StuckHandler | Code::Deadlock | Code::NamesInConflict),
        "process.resume" => code == Code::ProcessUnwell,
        "process.trace" => code == Code::MailboxGrowth,
        "sandbox.delete" | "sandbox.restart" => {
            matches!(code, Code::SandboxLost | Code::SandboxStopped)
        }
        "supervisor.delete_record" => code == Code::RecordUnreadable,
        "supervisor.restart_child" => code == Code::ChildMissing,
        "tool.restart" => code == Code::ToolFailed,
        "trace.create" => matches!(code, Code::CrashLoop | Code::Failures),
        "voter.replace" => code == Code::NodeDown,
        _ => false,
    }
}

/// Returns true if a finding with this code may name a running process.
fn may_name_process(code: FindingCode) -> bool {
    is_about_processes(code) || code == FindingCode::Custom
}

/// Returns well-formed values for the placeholders that findings with this code can fill.
fn sample_values(code: FindingCode) -> PlaceholderValues {
    let has_process = may_name_process(code);
    let has_child = has_process || is_about_child(code);
    PlaceholderValues {
        node: Some(String::from("a")),
        process: has_process.then(|| String::from("a.1.1")),
        child: has_child.then(|| String::from("a")),
    }
}

/// Returns true if something like a placeholder is left in arguments whose placeholders are replaced.
fn has_misspelled_placeholder(json: &str) -> bool {
    let lowercase = json.to_lowercase();
    Placeholder::ALL.iter().any(|placeholder| lowercase.contains(placeholder.as_str()))
        // `$pid` is not a placeholder; the placeholder for the id of a process is `$process`.
        || json.contains("\"$pid\"")
}

/// Returns the pointer into the rule for a violation of the arguments at `arguments_pointer`.
fn pointer_to_argument(arguments_pointer: &str, violation: &Violation) -> String {
    // A violation of a parameter in the path or the query has a name, but no pointer.
    if violation.pointer.is_empty() && !violation.name.is_empty() {
        format!("{arguments_pointer}/{}", violation.name)
    } else {
        format!("{arguments_pointer}{}", violation.pointer)
    }
}
