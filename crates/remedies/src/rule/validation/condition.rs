//! Checks the condition of a rule, its `when`: some alert must be able to meet it. Pure.

use arsenal_node::findings::{DetectorRegistration, FindingCode};

use super::RuleMistakes;
use crate::{
    finding_kinds::{is_about_failed_actors, is_about_processes},
    rule::RemedyCondition,
};

/// Adds the mistakes of a condition.
pub(super) fn check(condition: &RemedyCondition, mistakes: &mut RuleMistakes) {
    check_code(condition.code, mistakes);
    check_detector(condition.code, condition.detector.as_deref(), mistakes);
    if let Some(actor_type) = &condition.actor_type {
        check_actor_type(condition.code, actor_type, mistakes);
    }
}

/// Refuses the findings that no rule can answer.
fn check_code(code: FindingCode, mistakes: &mut RuleMistakes) {
    // The voters store an attempt before its call, and these findings say that they store nothing.
    if code.properties().blocks_decisions {
        mistakes.add(
            "/when/code",
            "cannot have a rule: the voters must store each attempt, which they cannot do while \
             this finding lasts",
        );
    }
    // This finding reports that a rule has given up.
    if code == FindingCode::RemedyExhausted {
        mistakes.add(
            "/when/code",
            "cannot have a rule, because it reports that a rule has given up; add a step to that \
             rule instead",
        );
    }
}

/// Checks that the code `custom`, and no other code, comes with a detector: a function of the program that reports
/// findings.
fn check_detector(code: FindingCode, detector: Option<&str>, mistakes: &mut RuleMistakes) {
    let Some(detector) = detector else {
        if code == FindingCode::Custom {
            mistakes.add("/when", "needs a `detector`, or the `code` of a built-in finding");
        }
        return;
    };
    if code != FindingCode::Custom {
        mistakes.add("/when/detector", "is only for the code `custom`");
    }
    if !DetectorRegistration::exists(detector) {
        mistakes
            .add("/when/detector", "is not the name of a `#[detector]` function of this program");
    }
}

/// Checks that findings with this code can have this actor type.
fn check_actor_type(code: FindingCode, actor_type: &str, mistakes: &mut RuleMistakes) {
    let findings_have_type =
        is_about_processes(code) || code == FindingCode::Custom || is_about_failed_actors(code);
    if !findings_have_type {
        mistakes.add("/when/type", "is only for findings about actors");
    }
    // Types are compared for equality, so neither a path nor a pattern would ever match.
    if actor_type.contains("::") || actor_type.contains('*') {
        mistakes.add(
            "/when/type",
            "must be the whole name of a type, without modules or wildcards, as findings show it",
        );
    }
}
