//! Detects handlers that do not end.

use arsenal_actors::process::ProcessTrouble;
use arsenal_node::findings::wording::{actors, span};

use super::{
    Facts, Finding, FindingCode,
    deadlock::locked,
    next,
    processes::{Group, about, count, grouped, worst},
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
        ProcessTrouble::Behind { .. } | ProcessTrouble::Paused { .. } | ProcessTrouble::Other => {
            None
        }
    }
}

fn describe(kind: &str, message: Option<&str>, waits: bool, group: &Group<'_>) -> Finding {
    let number = count(group);
    let longest = group.iter().map(|(_, unhealthy)| match unhealthy.trouble {
        ProcessTrouble::Stuck { longest_ms, .. } => longest_ms,
        ProcessTrouble::Behind { .. } | ProcessTrouble::Paused { .. } | ProcessTrouble::Other => 0,
    });
    let longest = longest.max().unwrap_or_default();
    let what = message.map_or_else(|| String::from("a message"), |name| format!("`{name}`"));
    let how = if waits { "waited for something" } else { "kept a thread busy" };
    let subject = message.map_or_else(|| kind.to_owned(), |name| format!("{kind}.{name}"));
    let mut found = Finding {
        summary: format!(
            "{} {} not finish {what}",
            actors(number, kind),
            if number == 1 { "does" } else { "do" }
        ),
        evidence: format!("The handler of {what} has {how} for {}", span(longest)),
        measure: Some(String::from("handling_ms")),
        meaning: String::from("The actor handles no other message until this handler returns."),
        advice: String::from(if waits {
            "Read the code of the handler: it waits for a response that does not arrive. A restart ends the \
             wait, but loses the state and the messages of the actor."
        } else {
            "The actor cannot be stopped while it computes. Correct its handler, and restart its node."
        }),
        ..about(FindingCode::StuckHandler, &subject, group)
    };
    found.number("handling_ms", longest);
    let Some(worst) = worst(group) else { return found };
    found.next.push(next::show_process(&worst.pid));
    if waits {
        let can_restart = worst.can_restart;
        let end = if can_restart { next::restart_process } else { next::kill_process };
        found.next.push(end(&worst.pid));
    } else {
        found.next.push(next::show_node(&worst.pid.node));
    }
    if number > 1 {
        found.next.push(next::list_processes(kind, "handling_time"));
    }
    found
}
