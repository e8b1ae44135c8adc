//! What the user can do about the selected row: end or restart an actor, or take a step that a finding offers.
//!
//! An action is first sent as a dry run, so that nobody confirms what the server refuses. Then the user is asked.

use std::time::Duration;

use arsenal_client::{Method, Request};
use serde_json::{Value, json};

use super::{
    answers::{Finding, Step},
    keys::subjects,
    model::{Dialog, Model, Page, Topic},
    query,
    receive::notify,
    update::{self, Effect},
    words::{self, Level},
};

/// The time after which the request of an action is given up.
const PATIENCE: Duration = Duration::from_secs(8);

/// The number of actions in the menu, which a digit chooses.
const OFFERED_MAX: usize = 9;

/// The length of a silence that the menu offers, in minutes.
const SILENCE_MINUTES: u32 = 60;

/// A change that the user may ask for.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    Kill(Victim),
    Restart(Victim),
    Step(Step),
}

/// An actor that an action ends, with what would be lost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Victim {
    pub pid: String,
    pub name: String,
    pub node: String,
    pub waiting: Option<u64>,
    pub children: u64,
}

impl Action {
    /// Returns the action as an order: `Kill orders`.
    pub(super) fn label(&self) -> String {
        match self {
            Self::Kill(victim) => format!("Kill {}", victim.name),
            Self::Restart(victim) => format!("Restart {}", victim.name),
            Self::Step(step) => step.label.clone(),
        }
    }

    /// Returns the request; `None` if the server has offered a step that is no request to itself.
    pub(super) fn request(&self) -> Option<Request> {
        let request = match self {
            Self::Kill(victim) => Request::new(Method::DELETE, "/api/v1/processes/{pid}")
                .path("pid", &victim.pid)
                .query("mode", "kill"),
            Self::Restart(victim) => Request::new(Method::POST, "/api/v1/processes/{pid}/restart")
                .path("pid", &victim.pid)
                .json(json!({})),
            Self::Step(step) => {
                let method = Method::from_bytes(step.method.as_bytes()).ok()?;
                let path = Some(step.path.as_str()).filter(|path| path.starts_with('/'))?;
                let request = Request::new(method, path);
                match &step.body {
                    Some(body) => request.json(body.clone()),
                    None => request,
                }
            }
        };
        Some(request.timeout(PATIENCE))
    }

    /// Returns the notice for the answer of the server.
    pub(super) fn outcome(&self, answer: &Value) -> (Level, String) {
        let text_at = |pointer: &str| answer.pointer(pointer).and_then(Value::as_str);
        match (self, text_at("/detail")) {
            (Self::Kill(victim), None) => (Level::Ok, format!("{} was killed", victim.name)),
            (Self::Kill(victim), Some(detail)) => {
                (Level::Warning, format!("{} has not ended yet: {detail}", victim.name))
            }
            (Self::Restart(victim), _) => (Level::Ok, format!("{} was restarted", victim.name)),
            (Self::Step(step), _) => {
                let is_running = text_at("/state") == Some("running");
                let text = match (text_at("/session/id"), text_at("/id").filter(|_| is_running)) {
                    (Some(trace), _) => format!("Started; see `trace show {trace}`"),
                    (None, Some(run)) => format!("Started; see `operation show-run {run}`"),
                    (None, None) => format!("Done: {}", step.label),
                };
                (Level::Ok, text)
            }
        }
    }
}

/// Opens the menu of all that can be done about the selected row.
pub(super) fn open_menu(model: &mut Model) {
    let mut actions: Vec<Action> = Vec::new();
    if let Some(finding) = selected_finding(model) {
        let changes = finding.next.iter().filter(|step| step.is_change());
        let with_reason = |step: &Step| Step { reason: finding.summary.clone(), ..step.clone() };
        actions.extend(changes.map(with_reason).map(Action::Step));
        actions.extend(acknowledgement(model, finding).map(Action::Step));
        actions.extend(silence(model, finding).map(Action::Step));
    } else if let Ok(victim) = selected_victim(model) {
        actions.extend([Action::Restart(victim.clone()), Action::Kill(victim)]);
    }
    actions.truncate(OFFERED_MAX);
    if actions.is_empty() {
        notify(model, Level::Plain, "Nothing can be done about this row from here");
    } else {
        model.dialog = Dialog::Menu(actions);
    }
}

/// Begins to kill or to restart the selected actor.
pub(super) fn begin_with_actor(model: &mut Model, action: fn(Victim) -> Action) -> Vec<Effect> {
    match selected_victim(model) {
        Ok(victim) => rehearse(model, action(victim)),
        Err((level, reason)) => {
            notify(model, level, reason);
            Vec::new()
        }
    }
}

/// Begins to acknowledge the alert of the selected finding.
pub(super) fn begin_acknowledgement(model: &mut Model) -> Vec<Effect> {
    let step = selected_finding(model).and_then(|finding| acknowledgement(model, finding));
    let Some(step) = step else {
        notify(model, Level::Plain, "Select an alert that is firing, and not yet acknowledged");
        return Vec::new();
    };
    rehearse(model, Action::Step(step))
}

/// Asks the server whether an action would be refused.
pub(super) fn rehearse(model: &mut Model, action: Action) -> Vec<Effect> {
    if model.asked.contains_key(&Topic::Action) || model.asked.contains_key(&Topic::Rehearsal) {
        return Vec::new();
    }
    send(model, action, Topic::Rehearsal)
}

/// Sends the request of an action, or its dry run.
pub(super) fn send(model: &mut Model, action: Action, topic: Topic) -> Vec<Effect> {
    model.action = Some(action);
    let request = query::request(model, topic);
    request.and_then(|request| update::ask(model, topic, request)).into_iter().collect()
}

/// Returns the finding of the selected row, on the pages that list findings or alerts.
fn selected_finding(model: &Model) -> Option<&Finding> {
    let id = model.selected_id().filter(|_| model.followed.is_none())?;
    match model.page {
        Page::Now => model.data.findings.all.iter().find(|finding| finding.id == id),
        Page::Alerts => {
            let mut firing = model.data.alerts.firing.iter();
            firing.find(|alert| alert.id == id).map(|alert| &alert.finding)
        }
        Page::Actors | Page::Tree | Page::Nodes | Page::Events => None,
    }
}

/// Returns the step that acknowledges the alert of a finding, if that still needs it.
fn acknowledgement(model: &Model, finding: &Finding) -> Option<Step> {
    let mut firing = model.data.alerts.firing.iter();
    let alert = firing.find(|alert| alert.id == finding.id && alert.acknowledged.is_none())?;
    let request =
        Request::get("/api/v1/health/alerts/{alert}/acknowledge").path("alert", &alert.id);
    Some(Step {
        label: String::from("Acknowledge the alert"),
        method: String::from("POST"),
        path: request.path_and_query(),
        body: Some(json!({})),
        operation: String::from("alert.acknowledge"),
        reason: finding.summary.clone(),
    })
}

/// Returns the step that silences the alert of a finding, if that is firing.
fn silence(model: &Model, finding: &Finding) -> Option<Step> {
    let alert = model.data.alerts.firing.iter().find(|alert| alert.id == finding.id)?;
    Some(Step {
        label: String::from("Silence the alert for an hour"),
        method: String::from("POST"),
        path: String::from("/api/v1/health/silences"),
        body: Some(json!({ "alert": alert.id, "minutes": SILENCE_MINUTES })),
        operation: String::from("silence.create"),
        reason: finding.summary.clone(),
    })
}

/// Returns the one actor that the selected row is about, or the notice that says why there is none.
fn selected_victim(model: &Model) -> Result<Victim, (Level, String)> {
    let subjects = subjects(model);
    let [pid] = &*subjects else {
        return Err((Level::Plain, String::from("Select one actor first")));
    };
    let listed = model.data.processes.data.items.iter().find(|process| process.pid == *pid);
    let followed = model.followed.as_ref().and_then(|followed| followed.process.as_ref());
    match followed.or(listed) {
        Some(process) if process.protected => {
            let name = words::name_of(process);
            Err((Level::Warning, format!("{name} is protected: its node needs it")))
        }
        Some(process) => Ok(Victim {
            pid: process.pid.clone(),
            name: words::name_of(process),
            node: process.node.clone(),
            waiting: process.counts.as_ref().and_then(|counts| counts.mailbox_depth),
            children: process.children,
        }),
        None => {
            let row = model.tree.iter().find(|row| row.id == *pid);
            let name = row.map_or(pid, |row| &row.title).clone();
            let node = pid.split('.').next().unwrap_or_default().to_owned();
            let children = row.map_or(0, |row| row.below);
            Ok(Victim { pid: pid.clone(), name, node, waiting: None, children })
        }
    }
}
