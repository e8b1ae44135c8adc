//! Detects handlers that do not end.

use arsenal_node::findings::wording::{actors, span};

use super::{
    Facts, Finding, FindingCode,
    deadlock::locked,
    next,
    processes::{Group, about, count, grouped, worst},
};
use crate::{
    process::{ProcessTrouble, UnhealthyProcess},
    recording::Callback,
};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let locked = locked(facts);
    // A deadlock is one finding, not one for each of its actors.
    let is_locked = |group: &Group<'_>| {
        let mut worst = group.iter().flat_map(|(_, unhealthy)| &unhealthy.worst);
        worst.all(|process| locked.contains(&process.pid))
    };
    let groups = grouped(facts, stuck).into_iter().filter(|(_, group)| !is_locked(group));
    groups.map(|((kind, (message, waits)), group)| describe(kind, message, waits, &group)).collect()
}

/// Returns the message that a handler does not finish, and true if the handler waits.
fn stuck(trouble: &ProcessTrouble) -> Option<(Option<&str>, bool)> {
    match trouble {
        ProcessTrouble::Stuck { message, waits, .. } => Some((message.as_deref(), *waits)),
        ProcessTrouble::Behind { .. }
        | ProcessTrouble::Late { .. }
        | ProcessTrouble::NeverIdle { .. }
        | ProcessTrouble::Paused { .. }
        | ProcessTrouble::Other => None,
    }
}

fn describe(kind: &str, message: Option<&str>, waits: bool, group: &Group<'_>) -> Finding {
    let number = count(group);
    let longest = group.iter().map(|(_, unhealthy)| match unhealthy.trouble {
        ProcessTrouble::Stuck { longest_ms, .. } => longest_ms,
        ProcessTrouble::Behind { .. }
        | ProcessTrouble::Late { .. }
        | ProcessTrouble::NeverIdle { .. }
        | ProcessTrouble::Paused { .. }
        | ProcessTrouble::Other => 0,
    });
    let longest = longest.max().unwrap_or_default();
    let what = message.map_or_else(|| String::from("a message"), |name| format!("`{name}`"));
    let how = if waits { "waited for something" } else { "kept a thread busy" };
    let subject = message.map_or_else(|| kind.to_owned(), |name| format!("{kind}.{name}"));
    let (callback, worst) = (message.and_then(Callback::named), worst(group));
    let of = if callback.is_some() { "Its" } else { "The handler of" };
    let mut found = about(FindingCode::StuckHandler, &subject, group);
    found.summary = format!(
        "{} {} not finish {what}",
        actors(number, kind),
        if number == 1 { "does" } else { "do" }
    );
    found.evidence = format!("{of} {what} has {how} for {}", span(longest));
    found.measure = Some(String::from("handling_ms"));
    found.meaning = String::from(meaning(callback));
    found.advice = advice(waits, worst);
    found.number("handling_ms", longest);
    if !waits {
        found.number("blocked_threads", number);
    }
    let Some(worst) = worst else { return found };
    found.next.push(next::show_process(&worst.pid));
    if !waits {
        found.next.push(next::show_node(&worst.pid.node));
    } else if worst.can_restart {
        found.next.push(next::restart_process(&worst.pid));
    } else if !worst.resists_kill {
        found.next.push(next::kill_process(&worst.pid));
    }
    if number > 1 {
        found.next.push(next::list_processes(kind, "handling_time"));
    }
    found
}

const fn meaning(callback: Option<Callback>) -> &'static str {
    match callback {
        None => "The actor handles no other message until this handler returns.",
        Some(Callback::PreStart) => "The actor does not start, and whoever spawns it waits.",
        Some(Callback::PostStart) => "The actor handles no message until this callback returns.",
        Some(Callback::HandleSupervisorEvt) => {
            "The actor handles no message, and replaces no child, until this callback returns."
        }
        Some(Callback::PostStop) => {
            "The actor does not end, so its supervisor does not replace it."
        }
    }
}

fn advice(waits: bool, worst: Option<&UnhealthyProcess>) -> String {
    if !waits {
        return String::from(
            "The actor cannot be stopped while it computes or blocks. Move that work to `spawn_blocking`, and \
             restart the program.",
        );
    }
    let remedy = match worst {
        Some(worst) if worst.can_restart => {
            " A restart ends the wait, but loses the state and the messages of the actor."
        }
        Some(worst) if !worst.resists_kill => {
            " A kill ends the wait and the actor; only its supervisor can start another one."
        }
        Some(_) | None => "",
    };
    format!("Something that it awaits does not complete.{remedy}")
}
