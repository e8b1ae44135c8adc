//! Answers and events of the server.

use std::time::Duration;

use arsenal_client::{Answer, Error, Event};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{
    answers::{Counts, Gathered, LogLines, Process, Rates, Seen},
    forest,
    model::{Dialog, EVENTS_MAX, Happened, Model, Notice, TRAIL_MAX, Topic},
    query,
    update::Effect,
    words::{self, Level},
};

/// The time for which a notice is shown.
const NOTICE: Duration = Duration::from_secs(12);

/// The pause after all known nodes were tried in vain.
const ROUND: Duration = Duration::from_secs(1);

/// Takes an answer, or the reason for which there is none.
pub(super) fn answer(
    model: &mut Model,
    topic: Topic,
    server: &str,
    answer: Result<Answer<Vec<u8>>, Error>,
) -> Vec<Effect> {
    if server != model.link.server() {
        return Vec::new();
    }
    let asked = model.asked.remove(&topic);
    let error = match answer {
        Ok(answer) => {
            reached(model, &answer);
            let is_current = query::request(model, topic) == asked;
            if !is_current {
                // The user has chosen something else in the meantime.
                model.due.remove(&topic);
                return Vec::new();
            }
            match take(model, topic, &answer.value) {
                Ok(()) => {
                    model.problems.remove(&topic);
                    model.data.heard.insert(topic, model.now);
                    return Vec::new();
                }
                Err(error) => format!("cannot read the answer: {error}"),
            }
        }
        Err(Error::Problem(problem)) => {
            if problem.violations.iter().any(|violation| violation.name == "include_unranked") {
                model.lacks_unranked = true;
                model.due.remove(&topic);
                return Vec::new();
            }
            let is_ended = matches!(&*problem.code, "gone" | "not_found");
            if let (Topic::Actor, true, Some(followed)) = (topic, is_ended, &mut model.followed) {
                followed.ended = Some(problem.detail);
                return Vec::new();
            }
            let next = match &*problem.code {
                "unauthenticated" if model.token_note.is_some() => model.token_note.clone(),
                "unauthenticated" => Some(String::from("start `top` with a token for this server")),
                _ => problem.suggestion.clone(),
            };
            [Some(problem.to_string()), next].into_iter().flatten().collect::<Vec<_>>().join(": ")
        }
        Err(Error::Unusable(reason)) => reason,
        // An unexpected answer comes from a proxy without its node, or from another program.
        Err(error) => return lost(model, topic, &error),
    };
    if matches!(topic, Topic::Rehearsal | Topic::Action) {
        model.action = None;
        notify(model, Level::Critical, error);
    } else {
        model.problems.insert(topic, error);
    }
    Vec::new()
}

/// Shows a line for a while.
pub(super) fn notify(model: &mut Model, level: Level, text: impl Into<String>) {
    model.notice = Some(Notice { level, text: text.into(), until: model.now + NOTICE });
}

fn reached<T>(model: &mut Model, answer: &Answer<T>) {
    let link = &mut model.link;
    link.lost = None;
    link.tried = 0;
    link.is_simulated = answer.about.mode == "simulated";
    if link.node != answer.about.node {
        let before = std::mem::replace(&mut link.node, answer.about.node.clone());
        if !before.is_empty() {
            let text = format!("{} answers instead of {before}", link.node);
            notify(model, Level::Warning, text);
        }
    }
}

/// The node does not answer: the next one is asked.
fn lost(model: &mut Model, topic: Topic, error: &Error) -> Vec<Effect> {
    let label = model.action.take().map_or_default(|action| action.label());
    if topic == Topic::Action || model.asked.contains_key(&Topic::Action) {
        let has_arrived = topic != Topic::Action || !matches!(error, Error::Unreachable { .. });
        let text = if has_arrived {
            format!("It is not known whether “{label}” was done: {error}")
        } else {
            format!("“{label}” was not done: {error}")
        };
        notify(model, Level::Critical, text);
    }
    let link = &mut model.link;
    link.lost.get_or_insert(model.now);
    link.switch();
    link.is_watching = false;
    let pause =
        if link.tried.is_multiple_of(link.servers.len().max(1)) { ROUND } else { Duration::ZERO };
    let server = link.server().to_owned();
    model.asked.clear();
    for due in model.due.values_mut() {
        *due = model.now + pause;
    }
    vec![Effect::Connect(server)]
}

fn take(model: &mut Model, topic: Topic, body: &[u8]) -> Result<(), serde_json::Error> {
    fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, serde_json::Error> {
        serde_json::from_slice(body)
    }
    let data = &mut model.data;
    match topic {
        Topic::Status => data.status = read(body)?,
        Topic::Topology => {
            data.topology = read(body)?;
            // The nodes of another cluster must not get the token of this one.
            if model.cluster.is_none() {
                model.link.learn(&data.topology.nodes);
            }
        }
        Topic::Findings => data.findings = read(body)?,
        Topic::Clusters => data.clusters = read(body)?,
        Topic::AllFindings => data.all_findings = read(body)?,
        Topic::Alerts => data.alerts = read(body)?,
        Topic::Processes => {
            let before = std::mem::replace(&mut data.processes, read(body)?);
            for process in &mut data.processes.data.items {
                let earlier = before.data.items.iter().find(|each| each.pid == process.pid);
                measure(process, earlier);
            }
        }
        Topic::Trees => {
            data.trees = read(body)?;
            model.tree = forest::rows(&data.trees.data, &model.turned, model.is_alone);
        }
        Topic::Actor => {
            let mut process: Process = read(body)?;
            if let Some(followed) = &mut model.followed {
                measure(&mut process, followed.process.as_ref());
                let waiting = process.counts.as_ref().and_then(|counts| counts.mailbox_depth);
                followed.trail.extend(waiting);
                let extra = followed.trail.len().saturating_sub(TRAIL_MAX);
                followed.trail.drain(..extra);
                followed.process = Some(process);
            }
        }
        Topic::Log => {
            if let Some(log) = &mut model.log {
                log.found = Some(read::<Gathered<LogLines>>(body)?.data);
            }
        }
        Topic::Rehearsal => {
            // If the user has begun to type in the meantime, a `y` would answer the question.
            if model.dialog == Dialog::None {
                model.dialog = model.action.clone().map_or(Dialog::None, Dialog::Confirm);
            } else {
                model.action = None;
            }
        }
        Topic::Action => {
            // An operation of the program may answer without a body.
            let answer: Value = read(body).unwrap_or_default();
            if let Some((level, text)) = model.action.take().map(|action| action.outcome(&answer)) {
                notify(model, level, text);
            }
            model.due.clear();
        }
    }
    Ok(())
}

/// Replaces the rates over the life of a process by those since the answer before.
#[expect(clippy::cast_precision_loss, reason = "differences of counters")]
fn measure(process: &mut Process, before: Option<&Process>) {
    let Some(now) = &mut process.counts else { return };
    let Some(Counts { age_ms, sent, handled, busy_ms, rates, .. }) =
        before.and_then(|process| process.counts.as_ref())
    else {
        return;
    };
    let passed = now.age_ms.saturating_sub(*age_ms) as f64 / 1_000.0;
    if passed < 0.1 {
        now.rates = *rates;
        return;
    }
    let since = |now: u64, before: u64| now.saturating_sub(before) as f64 / passed;
    now.rates = Some(Rates {
        sent_per_s: now.sent.zip(*sent).map(|(now, before)| since(now, before)),
        handled_per_s: since(now.handled, *handled),
        busy_share: ((now.busy_ms - busy_ms) / 1_000.0 / passed).clamp(0.0, 1.0),
    });
}

/// Takes an event of the stream.
pub(super) fn event(model: &mut Model, event: Event) {
    if event.kind == "failure" {
        return;
    }
    if !event.id.is_empty() {
        model.link.last_event = event.id;
    }
    let Ok(Seen { at, node, change }) = serde_json::from_value(event.data) else { return };
    let (level, text) = words::tell(&change);
    let pid = change.get("pid").and_then(Value::as_str).map(str::to_owned);
    let data = &mut model.data;
    data.events_seen += 1;
    let id = data.events_seen.to_string();
    // Each node sends its events in their order, but some nodes are faster.
    let place = data.events.iter().take_while(|later| later.at > at).count();
    data.events.insert(place, Happened { id, at, node, level, text, pid });
    data.events.truncate(EVENTS_MAX);
}
