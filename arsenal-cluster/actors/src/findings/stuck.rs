//! Detects handlers that do not end.

use std::cmp::Reverse;

use arsenal_core::lean::SharedSort as _;
use arsenal_node::findings::wording::span;

use super::{
    Facts, Finding, FindingCode,
    deadlock::locked,
    declaration::Declaration,
    next,
    processes::{Group, about, count, grouped, who, worst},
};
use crate::{
    process::{
        HandlerCase, HandlerVerdict, ProcessTrouble, UnhealthyProcess, open::UnhealthyProcesses,
    },
    recording::Callback,
};

/// Returns one finding for each actor type and message whose handler does not end.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let locked = locked(facts);
    let groups = grouped(facts, |trouble| StuckHandler::of(trouble).map(|handler| handler.message));
    let described = groups.into_iter().filter_map(|((actor_type, _), mut group)| {
        // A deadlock is one finding, not one for each of its actors.
        group.retain(|(_, part)| !part.worst.iter().all(|process| locked.contains(&process.pid)));
        // Remedies act on the processes of a finding, so one that hangs must not share it with one that may be healthy.
        if !group.iter().all(|(_, part)| may_be_healthy(part)) {
            group.retain(|(_, part)| !may_be_healthy(part));
        }
        group.shared_sort_by_key(|(_, part)| {
            Reverse((part.status, part.diagnosis.handler.map(HandlerVerdict::gravity)))
        });
        describe(facts, actor_type, &group)
    });
    described.collect()
}

/// The longest of some handlers that do not end.
#[derive(Clone, Copy)]
struct StuckHandler<'a> {
    /// The name of the message or of the callback, if it is known.
    message: Option<&'a str>,
    /// True if the handler awaits something, and false if it keeps a thread busy.
    waits: bool,
    duration_ms: u64,
}

impl<'a> StuckHandler<'a> {
    /// Returns the handler that does not end; `None` for any other trouble.
    fn of(trouble: &'a ProcessTrouble) -> Option<Self> {
        let ProcessTrouble::Stuck { message, waits, longest_ms } = trouble else { return None };
        Some(Self { message: message.as_deref(), waits: *waits, duration_ms: *longest_ms })
    }
}

fn may_be_healthy(processes: &UnhealthyProcesses) -> bool {
    processes.diagnosis.handler.is_some_and(HandlerVerdict::may_be_healthy)
}

/// Returns the finding for actors of one type that are stuck in the same message. The first part of the group speaks for all.
fn describe(facts: &Facts, actor_type: &str, group: &Group<'_>) -> Option<Finding> {
    let (_, gravest) = group.first()?;
    let handler = StuckHandler::of(&gravest.trouble)?;
    let StuckHandler { message, waits, .. } = handler;
    let verdict = gravest.diagnosis.handler;
    let parts = || {
        group.iter().filter_map(|(_, part)| Some((StuckHandler::of(&part.trouble)?, part.count)))
    };
    let longest_ms = parts().map(|(handler, _)| handler.duration_ms).max().unwrap_or_default();
    let blocked_threads: usize =
        parts().filter(|(handler, _)| !handler.waits).map(|(_, count)| count).sum();
    let actor_count = count(group);
    let subject =
        message.map_or_else(|| actor_type.to_owned(), |name| format!("{actor_type}.{name}"));
    let predicate = match (may_be_healthy(gravest), actor_count) {
        (true, 1) => "is slow to finish",
        (true, _) => "are slow to finish",
        (false, 1) => "does not finish",
        (false, _) => "do not finish",
    };
    let worst = worst(group);

    let mut finding = about(FindingCode::StuckHandler, &subject, group);
    finding.summary = format!("{} {predicate} {}", who(facts, actor_type, group), quoted(message));
    finding.evidence = evidence(handler, verdict);
    finding.measure = Some(String::from("handling_ms"));
    finding.meaning = String::from(meaning(message.and_then(Callback::named)));
    finding.advice = advice(waits, worst);
    finding.number("handling_ms", longest_ms);
    if blocked_threads > 0 {
        finding.number("blocked_threads", blocked_threads);
    }
    if let Some(verdict) = verdict {
        let declaration = Declaration { actor_type, place: gravest.diagnosis.limits_place };
        add_verdict(&mut finding, verdict, &how_to_declare(handler, verdict, declaration));
    }

    let Some(worst) = worst else { return Some(finding) };
    finding.next.push(next::show_process(&worst.pid));
    // A handler that keeps a thread busy cannot be ended, so no action on the process is suggested.
    if !waits {
        finding.next.push(next::show_node(&worst.pid.node));
    } else if worst.can_restart {
        finding.next.push(next::restart_process(&worst.pid));
    } else if !worst.resists_kill {
        finding.next.push(next::kill_process(&worst.pid));
    }
    if actor_count > 1 {
        finding.next.push(next::list_processes(actor_type, "handling_time"));
    }
    Some(finding)
}

fn add_verdict(finding: &mut Finding, verdict: HandlerVerdict, how_to_declare: &str) {
    finding.number("silent_ms", verdict.silent_ms);
    if verdict.case == HandlerCase::AwaitsActor {
        finding.mark_as_effect();
    }
    if verdict.may_be_healthy() {
        finding.mark_as_maybe_healthy();
        finding.advice = String::from("The actor may be healthy, so no built-in remedy ends it.");
    }
    if verdict.case == HandlerCase::AwaitsActor {
        finding.advice +=
            " If the actor that it has called waits for a reply too, they may wait for each other.";
    }
    finding.advice = format!("{} {how_to_declare}", finding.advice);
}

fn quoted(message: Option<&str>) -> String {
    message.map_or_else(|| String::from("a message"), |name| format!("`{name}`"))
}

/// Returns the sentence that says which case it is. An earlier release reports no verdict.
fn evidence(handler: StuckHandler<'_>, verdict: Option<HandlerVerdict>) -> String {
    let owner = if handler.message.and_then(Callback::named).is_some() {
        "The callback"
    } else {
        "The handler of"
    };
    let subject = format!("{owner} {}", quoted(handler.message));
    let duration = span(handler.duration_ms);
    let activity = if handler.waits { "been waiting" } else { "kept a thread busy" };
    let Some(verdict) = verdict else { return format!("{subject} has {activity} for {duration}") };

    let silence = span(verdict.silent_ms);
    let expected = span(verdict.expected_ms);
    let usual = if verdict.expected_ms > 0 {
        format!(" (usually up to {expected})")
    } else {
        String::new()
    };
    let run = format!("{subject} has run for {duration}{usual}");
    let silent = if verdict.silent_ms + 1_000 >= handler.duration_ms {
        format!("{run} without being woken")
    } else {
        format!("{run}, and was last woken {silence} ago")
    };
    match verdict.case {
        HandlerCase::Progressing => format!("{run}, but it is still being woken and continues"),
        HandlerCase::Silent => silent,
        HandlerCase::Timed => format!("{silent}, but a timer will wake it"),
        HandlerCase::AwaitsActor => format!("{silent}, because another actor has not replied"),
        HandlerCase::LockInUse => format!("{silent}, but an older handler may hold its lock"),
        HandlerCase::Locked => format!("{silent}, and no running handler seems to hold its lock"),
        HandlerCase::Unwakeable => format!("{silent}, and nothing can wake it"),
        HandlerCase::FellSilent => {
            format!(
                "{subject} used to be woken at least every {expected}, but has not been woken for \
                 {silence}"
            )
        }
        HandlerCase::SilentTooLong => {
            format!("{subject} has not been woken for {silence}; its limit is {expected}")
        }
        HandlerCase::Overdue => {
            format!("{subject} has run for {duration}; its limit is {expected}")
        }
        HandlerCase::AboveThreshold => {
            format!("{subject} has run for {duration}; its threshold is {expected}")
        }
        HandlerCase::Blocking => format!("{subject} has kept a thread busy for {silence}"),
    }
}

/// Returns the sentence with the line that would make the handler no finding.
fn how_to_declare(
    handler: StuckHandler<'_>,
    verdict: HandlerVerdict,
    declaration: Declaration<'_>,
) -> String {
    let handling = |seen_ms| declaration.time("handling", handler.message, seen_ms);
    let limited = handling(Some(handler.duration_ms));
    let any_silence = declaration.time("silence", None, None);
    if verdict.case == HandlerCase::AboveThreshold || (verdict.is_endless && !handler.waits) {
        String::from(
            "If that duration is normal, raise the threshold `handling_ms` for this actor type.",
        )
    } else if verdict.case == HandlerCase::Unwakeable {
        format!(
            "If the handler is meant to wait for ever, declare {}.",
            if verdict.is_endless { any_silence } else { handling(None) }
        )
    } else if verdict.case == HandlerCase::Silent
        || (verdict.case == HandlerCase::FellSilent && !verdict.is_endless)
    {
        format!(
            "If the handler may wait for any length of time, as on a quiet connection, declare {}. \
             Otherwise declare its limit, such as {limited}.",
            handling(None)
        )
    } else if verdict.case == HandlerCase::Progressing {
        format!(
            "If the handler is meant never to end, declare {}. Otherwise declare its limit, such \
             as {limited}.",
            handling(None)
        )
    } else if verdict.case == HandlerCase::SilentTooLong || verdict.is_endless {
        let pause = declaration.time("silence", None, Some(verdict.silent_ms));
        format!(
            "If such pauses are normal, add {pause}. To allow pauses of any length, add \
             {any_silence}."
        )
    } else {
        format!("If that duration is normal, declare a limit, such as {limited}.")
    }
}

/// Returns the consequence of a callback that does not end; `None` stands for the handler of a message.
const fn meaning(callback: Option<Callback>) -> &'static str {
    match callback {
        None => "The actor handles no other message until this handler returns.",
        Some(Callback::PreStart) => {
            "The actor does not start, and the code that spawns it keeps waiting."
        }
        Some(Callback::PostStart) => "The actor handles no message until this callback returns.",
        Some(Callback::HandleSupervisorEvt) => {
            "The actor handles no message, and replaces no child, until this callback returns."
        }
        Some(Callback::PostStop) => {
            "The actor does not end, so its supervisor does not replace it."
        }
    }
}

/// Returns the advice, which names only the actions that are possible for the worst process.
fn advice(waits: bool, worst: Option<&UnhealthyProcess>) -> String {
    if !waits {
        return String::from(
            "The actor cannot be stopped while it computes or blocks. Move that work to `spawn_blocking`, and \
             restart the program.",
        );
    }
    let remedy = match worst {
        Some(worst) if worst.can_restart => {
            " Restarting the actor ends the wait, but loses its state and its waiting messages."
        }
        Some(worst) if !worst.resists_kill => {
            " Killing the actor ends the wait; only its supervisor can start another one."
        }
        Some(_) | None => "",
    };
    format!("The actor awaits something that does not complete.{remedy}")
}
