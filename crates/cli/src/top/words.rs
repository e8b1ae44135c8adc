//! Numbers, states and events in the words that the dashboard uses. Unknown values are a dash,
//! never zero.

use std::sync::LazyLock;

use arsenal_core::vocabulary::is_admin_token;
use serde_json::Value;

use super::answers::{Counts, Finding, Node, Process, Quorum};
use crate::catalogue::Catalogue;
pub(super) use crate::output::units::{bytes, span, time_of};

/// Stands for an unknown value.
pub(super) const UNKNOWN: &str = "–";

/// From this duration on, a handler of a critical process counts as stuck. With a mere warning, it may be a healthy job.
const STUCK_MS: u64 = 5_000;

/// The severity of a state. It decides the colour and the sign.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    #[default]
    Plain,
    Ok,
    Warning,
    Critical,
}

impl Level {
    /// Reads a level of a finding, a health or a node.
    pub(super) fn of(state: &str) -> Self {
        match state {
            "critical" | "down" | "partitioned" | "minority" | "split_brain" => Self::Critical,
            "warning" | "suspect" | "majority" | "unstable" | "forming" => Self::Warning,
            "ok" | "up" | "whole" | "solo" => Self::Ok,
            _ => Self::Plain,
        }
    }
}

/// A duration from microseconds.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "durations")]
pub(super) fn span_of_us(us: f64) -> String {
    if us < 1_000.0 { format!("{us:.0} µs") } else { span((us / 1_000.0) as u64) }
}

/// A number with separators, or a short one.
#[expect(clippy::cast_precision_loss, reason = "one decimal is shown")]
pub(super) fn count(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        1_000..100_000 => format!("{},{:03}", number / 1_000, number % 1_000),
        100_000..1_000_000 => format!("{}K", number / 1_000),
        _ => format!("{:.1}M", number as f64 / 1_000_000.0),
    }
}

/// Something per second.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "rounded")]
pub(super) fn rate(per_s: f64) -> String {
    match per_s {
        none if none <= 0.0 => String::from("0"),
        little if little < 0.1 => String::from("<0.1"),
        some if some < 10.0 => format!("{some:.1}"),
        many => count(many.round() as u64),
    }
}

/// A share of 1.
pub(super) fn percent(share: f64) -> String {
    let decimals = usize::from(share > 0.0 && share < 0.1);
    format!("{:.*} %", decimals, share * 100.0)
}

/// "1 actor", "3 actors"
pub(super) fn many(number: u64, one: &str) -> String {
    format!("{} {one}{}", count(number), if number == 1 { "" } else { "s" })
}

/// "a, b and 3 more"
pub(super) fn list(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [one] => one.clone(),
        [first @ .., last] if names.len() <= 4 => format!("{} and {last}", first.join(", ")),
        [a, b, c, rest @ ..] => format!("{a}, {b}, {c} and {} more", rest.len()),
        [..] => names.join(", "),
    }
}

/// The time of day of a time in UTC, as in the logs of the nodes.
pub(super) fn clock(text: &str) -> String {
    text.split_once('T').map_or(text, |(_, time)| time).chars().take(8).collect()
}

/// The state of a node.
pub(super) fn seen(status: &str) -> &str {
    match status {
        "suspect" => "silent",
        "partitioned" => "cut off",
        "left" => "stopped",
        other => other,
    }
}

/// The name of a process for people: its own one, or its type.
pub(super) fn name_of(process: &Process) -> String {
    let names = [&process.name, &process.ractor_name, &process.kind];
    names.into_iter().flatten().next().unwrap_or(&process.pid).clone()
}

/// Returns the activity of a process: `Busy 700 ms`, `Stuck 6 s`, `Idle`.
pub(super) fn doing(process: &Process) -> (Level, String) {
    let level = process.health.as_ref().map_or(Level::Plain, |health| Level::of(&health.status));
    let is_unwell = level >= Level::Warning;
    let plain = if is_unwell { level } else { Level::Plain };
    if process.status != "running" && !process.status.is_empty() {
        let mut letters = process.status.chars();
        let first = letters.next().map(|letter| letter.to_ascii_uppercase());
        return (Level::Warning, first.into_iter().chain(letters).collect());
    }
    let Some(Counts { handling, paused_for_ms, .. }) = &process.counts else {
        return (Level::Plain, String::from(UNKNOWN));
    };
    match (paused_for_ms, handling) {
        (Some(ms), _) => (Level::Warning, format!("Paused {}", span(*ms))),
        (None, Some(now)) if now.for_ms >= STUCK_MS && level == Level::Critical => {
            (level, format!("Stuck {}", span(now.for_ms)))
        }
        (None, Some(now)) => (plain, format!("Busy {}", span(now.for_ms))),
        (None, None) => (plain, String::from("Idle")),
    }
}

/// The state of the cluster in one sentence.
pub(super) fn headline(quorum: &Quorum, nodes: &[Node], findings: &[Finding]) -> (Level, String) {
    let gone: Vec<_> =
        nodes.iter().filter(|node| !matches!(&*node.status, "up" | "left")).collect();
    let own =
        Level::of(&quorum.verdict).max(if gone.is_empty() { Level::Ok } else { Level::Warning });
    let is_well = own <= Level::Ok;
    let is_of_nodes = |code: &str| {
        let codes = ["node_down", "node_silent", "node_cut_off", "partition", "minority"];
        codes.contains(&code) || matches!(code, "split_brain" | "link_cut")
    };
    // If the sentence begins with the problems of the nodes, they are not counted again.
    let others = findings.iter().filter(|finding| is_well || !is_of_nodes(&finding.code)).count();
    let others = u64::try_from(others).unwrap_or(u64::MAX);
    let need = if others == 1 { "needs" } else { "need" };
    let problems = format!("{} {need} attention", many(others, "problem"));
    let rest = match others {
        0 => String::new(),
        _ if is_well => format!(", but {problems}"),
        _ if gone.is_empty() => format!(", and {problems}"),
        _ => format!(", and {}", many(others, "other problem")),
    };
    let worst = findings.iter().map(|finding| Level::of(&finding.level)).max();
    (worst.unwrap_or(own), verdict(quorum, nodes, &gone) + &rest)
}

/// Returns the state of a program without a cluster in one sentence.
pub(super) fn headline_alone(findings: &[Finding]) -> (Level, String) {
    let worst = findings.iter().map(|finding| Level::of(&finding.level)).max();
    let text = match findings.len() {
        0 => String::from("Nothing needs attention"),
        1 => String::from("1 problem needs attention"),
        many => format!("{many} problems need attention"),
    };
    (worst.unwrap_or(Level::Ok), text)
}

fn verdict(quorum: &Quorum, nodes: &[Node], gone: &[&Node]) -> String {
    match &*quorum.verdict {
        "split_brain" => return String::from("Split brain: two sides claim the quorum"),
        "minority" => return format!("Cut off from {}", list(&quorum.missing)),
        "forming" if quorum.missing.is_empty() => return String::from("Waiting for other nodes"),
        "forming" => return format!("Waiting for {}", list(&quorum.missing)),
        "unstable" if gone.is_empty() => return String::from("Confirming the quorum"),
        _ => {}
    }
    let names: Vec<_> = gone.iter().map(|node| node.name.clone()).collect();
    let state = match gone {
        [first, rest @ ..] if rest.iter().all(|node| node.status == first.status) => {
            seen(&first.status)
        }
        _ => "not reachable",
    };
    match gone.len() {
        0 => match nodes.iter().filter(|node| node.status == "up").count() {
            1 => String::from("The only node is up"),
            up => format!("All {up} nodes are up"),
        },
        1 => format!("Node {} is {state}", list(&names)),
        2..=3 => format!("Nodes {} are {state}", list(&names)),
        number => format!("{number} of {} nodes are {state}", nodes.len()),
    }
}

/// Describes an event in a sentence.
pub(super) fn tell(change: &Value) -> (Level, String) {
    let text = |field: &str| change.get(field).and_then(Value::as_str).unwrap_or_default();
    let first = |fields: &[&str]| {
        let found = fields.iter().map(|field| text(field)).find(|value| !value.is_empty());
        found.unwrap_or("something").to_owned()
    };
    let node = text("node");
    let kind = text("kind");
    let often = match change.get("times").and_then(Value::as_u64) {
        Some(times) if times > 1 => format!(" {} times", count(times)),
        _ => String::new(),
    };
    match kind {
        "node_status" if text("before").is_empty() => {
            (Level::Plain, format!("{node} was discovered"))
        }
        "node_status" => {
            let status = text("status");
            (Level::of(status), format!("{node} is {}: {}", seen(status), text("reason")))
        }
        "node_forgotten" => (Level::Plain, format!("{node} was removed from the member list")),
        "verdict" => {
            let now = text("verdict");
            (Level::of(now), format!("Quorum: {} → {now}", text("before")))
        }
        "voters" => (Level::Plain, String::from("The list of voters changed")),
        "split_brain" => (Level::Critical, String::from("Split brain detected")),
        "split_brain_resolved" => (Level::Ok, String::from("Split brain resolved")),
        "name_refused" => (Level::Warning, format!("Rejected a second node with the name {node}")),
        "link_cut" => (Level::Warning, format!("The connection to {node} was cut on purpose")),
        "link_healed" => (Level::Ok, format!("The connection to {node} is no longer cut")),
        "events_missed" => (Level::Plain, String::from("Earlier events are no longer available")),
        "changed" => {
            let by = if is_admin_token(text("by")) {
                String::from("The admin token")
            } else {
                first(&["by"])
            };
            let outcome = text("outcome");
            let is_done = matches!(outcome, "" | "ok");
            let end =
                if is_done { String::new() } else { format!(": {}", outcome.replace('_', " ")) };
            let level = if is_done { Level::Plain } else { Level::Warning };
            (level, format!("{by} ran {}{often}{end}", text("operation")))
        }
        "process_failed" => {
            let who = first(&["type", "name", "pid"]);
            (Level::Warning, format!("{who} failed{often}: {}", text("error")))
        }
        "node_started" => (Level::Plain, format!("Started as {}", text("program"))),
        "child" => {
            let is_lost = change.get("state_kept") == Some(&Value::Bool(false));
            (
                if is_lost { Level::Warning } else { Level::Plain },
                format!("{}{often}", text("summary")),
            )
        }
        "alert" => (
            if text("step") == "ended" { Level::Ok } else { Level::Warning },
            format!("Alert {}: {}", text("step"), text("summary")),
        ),
        "process_restarted" => {
            (Level::Plain, format!("{} was restarted{often}", first(&["type", "pid"])))
        }
        "sandbox_created" | "sandbox_deleted" => {
            let end = kind.trim_start_matches("sandbox_");
            (Level::Plain, format!("Sandbox {} was {end}{often}", first(&["name", "id"])))
        }
        other => (Level::Plain, other.replace('_', " ")),
    }
}

/// Returns a text with commands in place of the operations that it names.
pub(super) fn with_commands(text: &str) -> String {
    static CATALOGUE: LazyLock<Catalogue> = LazyLock::new(Catalogue::linked);
    CATALOGUE.with_commands_in(text)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_long_handler_is_stuck_only_if_it_is_critical() {
        for (status, expected) in [("warning", "Busy 6.2 s"), ("critical", "Stuck 6.2 s")] {
            let process = json!({
                "health": { "status": status }, "counts": { "handling": { "for_ms": 6_200 } },
            });
            assert_eq!(doing(&serde_json::from_value(process).unwrap()).1, expected);
        }
    }
}
