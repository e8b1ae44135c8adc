//! The places that take a name: how to create a thing with it, and how to list, read and remove that.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{encoded, follow};
use crate::harness::{Answer, Client, SANDBOXES, until};

pub(super) const CHILDREN: &str = "/api/v1/supervisor/children";
const GROUPS: &str = "/api/v1/supervisor/groups";
const SILENCES: &str = "/api/v1/health/silences";

/// A kind of things with names.
pub(super) struct Place {
    /// The inputs that get the name, as `operation field`.
    pub(super) inputs: &'static [&'static str],
    pub(super) create: fn(&Client, &str) -> Answer,
    /// Absent if no operation lists such names.
    pub(super) list: Option<fn(&Client) -> BTreeSet<String>>,
    /// Gets the name, and the response to `create`.
    pub(super) read_and_remove: fn(&Client, &str, &Value),
}

pub(super) const PLACES: [Place; 14] = [
    Place {
        // A condition only compares its labels.
        inputs: &["remedy.set name", "remedy.set when.labels", "remedy.replay when.labels"],
        create: |node, name| {
            let rule = json!({ "when": { "code": "deadlock", "labels": { name: "v" } }, "steps": [], "mode": "off" });
            // No segment is empty.
            node.request(
                "PUT",
                &at("/api/v1/health/remedies", if name.is_empty() { "\n" } else { name }),
            )
            .with_token()
            .json(&rule)
            .send()
        },
        list: Some(|node| texts(&node.get("/api/v1/health/remedies").json()["rules"], "name")),
        read_and_remove: |node, name, _| {
            assert_eq!(node.delete(&at("/api/v1/health/remedies", name)).ok(200)["name"], name);
        },
    },
    Place {
        // All of them end in a report, whose address has none of them.
        inputs: &[
            "experiment.run name",
            "experiment.run checks.name",
            "experiment.run load.name",
            "experiment.plan name",
            "experiment.plan checks.name",
            "experiment.plan load.name",
            "experiment.import report.name",
            "experiment.import report.checks.name",
            "experiment.import report.load.name",
        ],
        create: |node, name| {
            let report = json!({
                "id": name, "name": name, "verdict": "passed", "stage": "real", "started_at": "2026-01-01T00:00:00Z",
                "duration_ms": 1, "seed": 0, "notes": [], "faults": [], "checks": [], "load": [],
            });
            let body = json!({ "report": report, "nodes": [], "events": [], "omitted": 0, "slice_ms": 1, "slices": [] });
            let kept = node.post("/api/v1/cluster/experiment-imports", &body).ok(201);
            node.get(&at("/api/v1/cluster/experiments", text(&kept["id"])))
        },
        list: None,
        read_and_remove: |_, name, report| assert_eq!(report["name"], name),
    },
    Place {
        inputs: &["profile.import frames.name"],
        create: |node, name| {
            let summary = json!({ "id": "", "kind": "cpu", "started_at": "2026-01-01T00:00:00Z", "duration_ms": 1, "nodes": [], "failures": [] });
            let (frames, stacks) = (
                json!([{ "kind": "function", "name": name }]),
                json!([{ "frames": [0], "value": 1 }]),
            );
            let body = json!({ "summary": summary, "frames": frames, "stacks": stacks });
            let kept = node.post("/api/v1/cluster/profile-imports", &body).ok(201);
            // It is read at once, because a node keeps only its last profiles.
            node.get(&at("/api/v1/cluster/profiles", text(&kept["id"])))
        },
        list: None,
        read_and_remove: |_, name, report| assert_eq!(report["functions"][0]["function"], name),
    },
    Place {
        inputs: &["supervisor.start_child name"],
        create: |node, name| node.post(CHILDREN, &json!({ "name": name, "blueprint": "counter" })),
        list: Some(list_children),
        read_and_remove: remove_child,
    },
    Place {
        inputs: &["supervisor.restore records.name"],
        create: restore_child,
        list: Some(list_children),
        read_and_remove: remove_child,
    },
    Place {
        inputs: &["supervisor.start_child labels"],
        create: |node, name| {
            node.post(CHILDREN, &json!({ "blueprint": "counter", "labels": { name: name } }))
        },
        list: Some(|node| {
            keys(
                &node.get(&format!("{CHILDREN}?limit=1000")).json()["items"],
                "/desired/placement/labels",
            )
        }),
        read_and_remove: |node, _, child| {
            drop(node.delete(&at(CHILDREN, text(&child["name"]))).ok(200));
        },
    },
    Place {
        inputs: &["process.start name"],
        create: |node, name| {
            node.post("/api/v1/processes", &json!({ "name": name, "blueprint": "counter" }))
        },
        list: Some(|node| texts(&rows(node, "/api/v1/cluster/processes?limit=1000"), "name")),
        read_and_remove: remove_process,
    },
    Place {
        inputs: &["registry.register name"],
        create: |node, name| node.post("/api/v1/processes/holder/names", &json!({ "name": name })),
        list: Some(|node| texts(&rows(node, "/api/v1/registry?limit=1000"), "name")),
        read_and_remove: |node, name, _| unregister(node, name, None),
    },
    Place {
        inputs: &["registry.register scope", "registry.set_value scope"],
        create: |node, scope| {
            node.post("/api/v1/processes/holder/names", &json!({ "name": "n", "scope": scope }))
        },
        list: None,
        read_and_remove: |node, scope, _| unregister(node, "n", Some(scope)),
    },
    Place {
        inputs: &["supervisor.set_group name"],
        create: create_group,
        list: Some(|node| texts(&node.get(GROUPS).json(), "name")),
        read_and_remove: |node, name, _| {
            assert_eq!(node.delete(&at(GROUPS, name)).ok(200)["name"], name);
        },
    },
    Place {
        inputs: &["sandbox.create name", "sandbox.clone name"],
        create: create_clone,
        list: Some(|node| texts(&rows(node, &format!("{SANDBOXES}?limit=1000")), "name")),
        read_and_remove: |node, name, sandbox| {
            remove_sandbox(node, &format!("name={}", encoded(name)), sandbox);
        },
    },
    Place {
        inputs: &["sandbox.create labels", "sandbox.create node_labels"],
        create: |node, key| {
            let labels = json!({ key: "v" });
            let sandbox = json!({
                "name": "s", "children": [], "labels": labels, "node_labels": labels, "best_effort": true,
            });
            node.post(SANDBOXES, &sandbox)
        },
        list: Some(|node| keys(&rows(node, &format!("{SANDBOXES}?limit=1000")), "/labels")),
        read_and_remove: |node, key, sandbox| {
            remove_sandbox(node, &format!("label={}%3Dv", encoded(key)), sandbox);
        },
    },
    Place {
        inputs: &["sandbox.load run"],
        create: create_run,
        list: Some(|node| {
            let sandboxes = rows(node, &format!("{SANDBOXES}?limit=1000&label=run"));
            let sandboxes = sandboxes.as_array().unwrap().iter();
            sandboxes.map(|sandbox| text(&sandbox["labels"]["run"]).to_owned()).collect()
        }),
        read_and_remove: remove_run,
    },
    Place {
        inputs: &["silence.create alert"],
        create: |node, name| {
            node.post(SILENCES, &json!({ "alert": format!("child_missing:{name}") }))
        },
        list: Some(|node| {
            let alerts = texts(&node.get(SILENCES).json(), "alert");
            alerts.iter().map(|alert| alert.replacen("child_missing:", "", 1)).collect()
        }),
        read_and_remove: |node, _, silence| {
            drop(node.delete(&at(SILENCES, text(&silence["id"]))).ok(200));
        },
    },
];

/// Starts the process that gets further names.
pub(super) fn prepare(node: &Client) {
    node.post("/api/v1/processes", &json!({ "name": "holder", "blueprint": "counter" })).ok(201);
}

fn at(collection: &str, name: &str) -> String {
    format!("{collection}/{}", encoded(name))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Returns the rows of a list over all nodes.
fn rows(node: &Client, path: &str) -> Value {
    node.get(path).ok(200)["data"]["items"].take()
}

fn texts(rows: &Value, field: &str) -> BTreeSet<String> {
    rows.as_array()
        .unwrap()
        .iter()
        .filter_map(|row| row[field].as_str())
        .map(str::to_owned)
        .collect()
}

fn keys(rows: &Value, pointer: &str) -> BTreeSet<String> {
    let maps = rows.as_array().unwrap().iter().filter_map(|row| row.pointer(pointer)?.as_object());
    maps.flat_map(|map| map.keys().cloned()).collect()
}

fn list_children(node: &Client) -> BTreeSet<String> {
    texts(&node.get(&format!("{CHILDREN}?limit=1000")).ok(200)["items"], "name")
}

pub(super) fn restore_child(node: &Client, name: &str) -> Answer {
    let record = json!({ "kind": "child", "name": name, "value": { "blueprint": "counter" } });
    node.post("/api/v1/supervisor/restore", &json!({ "records": [record] }))
}

/// Removes a child with the request that a conflict suggests.
fn remove_child(node: &Client, name: &str, _: &Value) {
    assert_eq!(node.get(&at(CHILDREN, name)).ok(200)["name"], name);
    let other = json!({ "name": name, "blueprint": "counter", "max_restarts": 7 });
    let taken = node.post(CHILDREN, &other).problem(409, "conflict");
    assert_eq!(follow(node, &taken["suggestion"]).ok(200)["name"], name);
}

/// Stops a process by its name, or by the address that the refusal of its name suggests.
fn remove_process(node: &Client, name: &str, process: &Value) {
    let found = node.get(&at("/api/v1/cluster/processes/named", name)).ok(200);
    assert_eq!(found["data"][0]["pid"], process["pid"], "{name:?}");
    let mut answer = node.delete(&at("/api/v1/processes", name));
    if answer.status == 404 {
        let address = text(&answer.json()["suggestion"]).split('`').nth(1).unwrap().to_owned();
        answer = node.delete(&at("/api/v1/processes", &address));
    }
    assert_eq!(answer.ok(200)["pid"], process["pid"], "{name:?}");
}

fn unregister(node: &Client, name: &str, scope: Option<&str>) {
    let path = at("/api/v1/registry", name);
    let set = node.request("PUT", &format!("{path}/value")).with_token();
    assert_eq!(set.json(&json!({ "value": 1, "scope": scope })).send().ok(200)["name"], name);
    let query = scope.map_or_else(String::new, |scope| format!("?scope={}", encoded(scope)));
    assert_eq!(node.delete(&(path + &query)).ok(200)["name"], name);
}

/// Creates a group of one new child, because a child belongs to one group at most.
fn create_group(node: &Client, name: &str) -> Answer {
    let child = node.post(CHILDREN, &json!({ "blueprint": "counter" })).ok(201);
    let group = json!({ "strategy": "one_for_all", "children": [child["name"]] });
    // No segment is empty, so another invalid name stands in for the empty one.
    let path = at(GROUPS, if name.is_empty() { "\n" } else { name });
    node.request("PUT", &path).with_token().json(&group).send()
}

/// Creates a sandbox with the name, and replaces it by a clone with that name.
fn create_clone(node: &Client, name: &str) -> Answer {
    let created = node.post(SANDBOXES, &json!({ "name": name, "children": [] }));
    if created.status != 201 {
        return created;
    }
    let path = at(SANDBOXES, text(&created.json()["id"]));
    let clone = node.post(&format!("{path}/clone"), &json!({ "name": name }));
    node.delete(&path).ok(200);
    clone
}

fn remove_sandbox(node: &Client, filter: &str, sandbox: &Value) {
    let id = text(&sandbox["id"]);
    assert!(texts(&rows(node, &format!("{SANDBOXES}?{filter}")), "id").contains(id), "{filter}");
    node.delete(&at(SANDBOXES, id)).ok(200);
}

/// Starts a run in a sandbox of its own, which has the name of the run as a label.
fn create_run(node: &Client, run: &str) -> Answer {
    let sandbox =
        json!({ "name": "s", "children": [{ "blueprint": "counter" }], "labels": { "run": run } });
    let path = at(SANDBOXES, text(&node.post(SANDBOXES, &sandbox).ok(201)["id"]));
    let load = json!({ "run": run, "message": { "add": 1 }, "duration_s": 1 });
    let answer = node.post(&format!("{path}/load"), &load);
    if answer.status >= 300 {
        node.delete(&path).ok(200);
    }
    answer
}

fn remove_run(node: &Client, run: &str, _: &Value) {
    let sandboxes = rows(node, &format!("{SANDBOXES}?label=run%3D{}", encoded(run)));
    let path = at(SANDBOXES, text(&sandboxes[0]["id"]));
    until("the run has a report", || {
        let report = node.get(&format!("{path}/report?run={}", encoded(run)));
        (report.json()["run"] == run).then_some(()).ok_or_else(|| report.text())
    });
    node.delete(&path).ok(200);
}
