//! Children of the cluster, while nodes are killed, frozen and restarted. What runs is judged by what the children
//! themselves write down.
//!
//! ```sh
//! ARSENAL_ROUNDS=50 cargo test -p arsenal-tests -F heavy --test cluster children:: -- --nocapture
//! ```

use std::{
    collections::{BTreeMap, BTreeSet},
    env, fs,
    path::PathBuf,
    sync::atomic::{AtomicBool, AtomicUsize, Ordering},
    thread,
};

use serde_json::json;

use crate::harness::{Client, Cluster, until};

const CHILDREN: &str = "/api/v1/supervisor/children";

/// Number of nodes that are killed before a merge. One in five of them is frozen as well.
const ROUNDS: usize = 3;

/// Number of clients that start children during a rolling restart.
const STARTERS: usize = 16;

/// Number of lines after which it is clear which processes write for a child.
const LINES: usize = 4;

/// Children that write down when they act.
struct Clerks {
    file: PathBuf,
    names: BTreeSet<String>,
}

impl Clerks {
    fn start(cluster: &Cluster, counts: [(&str, usize); 2]) -> Self {
        let file = cluster.folder().join("clerks");
        let mut names = BTreeSet::new();
        for (class, count) in counts {
            for number in 0..count {
                let name = format!("{class}-{number}");
                let child = json!({
                    "name": name, "blueprint": "clerk", "class": class, "max_restarts": 1000,
                    "arguments": { "file": file, "name": name },
                });
                let started = cluster.node("a").post(CHILDREN, &child).ok(201);
                assert!(started["why_not_running"].is_null(), "{started}");
                names.insert(name);
            }
        }
        Self { file, names }
    }

    fn lines(&self) -> Vec<String> {
        let text = fs::read_to_string(&self.file).unwrap();
        // The last line may be there only in part.
        let (whole, _) = text.rsplit_once('\n').unwrap_or_default();
        whole.lines().map(str::to_owned).collect()
    }

    /// Waits until each child has exactly one process, and no other one writes.
    fn until_each_runs_once(&self, when: &str) {
        let mut from = self.lines().len();
        until(&format!("each child runs once {when}"), || {
            let lines = self.lines();
            let mut processes: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
            for line in &lines[from..] {
                let (name, process) = line.split_once(' ').unwrap();
                processes.entry(name).or_default().push(process);
            }
            let silent = self
                .names
                .iter()
                .find(|name| processes.get(name.as_str()).is_none_or(|lines| lines.len() < LINES));
            if let Some(name) = silent {
                return Err(format!("{name} does not run"));
            }
            let strange = processes.iter().find(|(name, lines)| {
                !self.names.contains(**name) || lines.iter().any(|line| *line != lines[0])
            });
            match strange {
                None => Ok(()),
                Some((name, lines)) => {
                    from = self.lines().len();
                    Err(format!("{name}: {lines:?}"))
                }
            }
        });
    }

    /// Checks that no process of a strict child has acted after a later one.
    fn assert_in_order(&self) {
        let mut epochs: BTreeMap<String, u64> = BTreeMap::new();
        for line in self.lines().into_iter().filter(|line| line.starts_with("strict")) {
            let (name, rest) = line.split_once(' ').unwrap();
            let epoch = rest.rsplit(' ').next().unwrap().parse().unwrap();
            let latest = epochs.entry(name.to_owned()).or_default();
            assert!(epoch > 0 && epoch >= *latest, "{line} after epoch {latest}");
            *latest = epoch;
        }
        assert!(!epochs.is_empty());
    }
}

#[test]
fn children_outlive_nodes_that_are_killed_or_frozen() {
    let rounds = env::var("ARSENAL_ROUNDS").map_or(ROUNDS, |rounds| rounds.parse().unwrap());
    let mut cluster = Cluster::start(3);
    let clerks = Clerks::start(&cluster, [("eventual", 20), ("strict", 5)]);
    clerks.until_each_runs_once("after the start");
    let names = cluster.names();
    for (round, name) in names.iter().cycle().take(rounds).enumerate() {
        cluster.kill(name);
        clerks.until_each_runs_once(&format!("without {name}, killed in round {round}"));
        cluster.start_node(name);
        cluster.until_whole();
    }
    for name in names.iter().cycle().take(rounds.div_ceil(5)) {
        cluster.freeze(name);
        clerks.until_each_runs_once(&format!("without {name}, which is frozen"));
        cluster.thaw(name);
        cluster.until_whole();
        clerks.until_each_runs_once(&format!("after {name} was frozen"));
    }
    for name in &names {
        cluster.kill(name);
    }
    for name in &names {
        cluster.start_node(name);
    }
    clerks.until_each_runs_once("after all nodes were killed");
    clerks.assert_in_order();
}

/// Starts children on any node that takes them, until it is told to stop.
fn start_many(nodes: &[Client], next: &AtomicUsize, is_over: &AtomicBool) -> Vec<String> {
    let mut started = Vec::new();
    while !is_over.load(Ordering::Relaxed) {
        let number = next.fetch_add(1, Ordering::Relaxed);
        let name = format!("many-{number}");
        let child = json!({ "name": name, "blueprint": "counter" });
        let answers = nodes.iter().cycle().skip(number % nodes.len()).take(30);
        let is_started = answers.map(|node| {
            let request = node.request("POST", CHILDREN).with_token().json(&child);
            request.try_send().is_ok_and(|answer| matches!(answer.status, 201 | 409))
        });
        if is_started.into_iter().any(|is_started| is_started) {
            started.push(name);
        }
    }
    started
}

/// Asks for a child that is always there. Returns the number of answers, and those that deny it.
fn ask_always(nodes: &[Client], is_over: &AtomicBool) -> (usize, Vec<String>) {
    let (mut answers, mut denied) = (0, Vec::new());
    for node in nodes.iter().cycle() {
        if is_over.load(Ordering::Relaxed) {
            break;
        }
        for path in [format!("{CHILDREN}/eventual-0"), "/api/v1/processes/eventual-0".to_owned()] {
            if let Ok(answer) = node.request("GET", &path).try_send() {
                answers += 1;
                if matches!(answer.status, 404 | 410) {
                    denied.push(format!("{} {}: {}", node.address(), path, answer.text()));
                }
            }
        }
    }
    (answers, denied)
}

#[test]
fn a_rolling_restart_loses_no_child() {
    let mut cluster = Cluster::start(3);
    let clerks = Clerks::start(&cluster, [("eventual", 10), ("strict", 3)]);
    let names = cluster.names();
    let nodes: Vec<Client> = names.iter().map(|name| cluster.node(name).clone()).collect();
    let (next, is_over) = (AtomicUsize::new(0), AtomicBool::new(false));
    let (started, (answers, denied)) = thread::scope(|scope| {
        let starting: Vec<_> =
            (0..STARTERS).map(|_| scope.spawn(|| start_many(&nodes, &next, &is_over))).collect();
        let asking = scope.spawn(|| ask_always(&nodes, &is_over));
        for name in &names {
            cluster.terminate(name);
            cluster.start_node(name);
            cluster.until_whole();
        }
        is_over.store(true, Ordering::Relaxed);
        let started = starting.into_iter().flat_map(|thread| thread.join().unwrap());
        (started.collect::<Vec<_>>(), asking.join().unwrap())
    });
    println!("{} children started, {answers} answers", started.len());
    assert!(denied.is_empty(), "{denied:#?}");
    assert!(!started.is_empty() && answers > 0);
    clerks.until_each_runs_once("after the restarts");
    clerks.assert_in_order();
    until("all children run", || {
        let state = cluster.node("a").get("/api/v1/supervisor").ok(200);
        let wanted = started.len() + clerks.names.len();
        let is_so = state["children"] == wanted && state["running"] == wanted;
        if is_so { Ok(()) } else { Err(format!("{state}, wanted {wanted}")) }
    });
}

#[test]
fn a_child_that_was_stopped_reports_the_reason() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    node.post(CHILDREN, &json!({ "name": "job", "blueprint": "counter" })).ok(201);
    node.delete("/api/v1/processes/job?reason=too%20slow").ok(200);
    until("the child has the reason", || {
        let row = node.get(&format!("{CHILDREN}/job")).ok(200);
        let has_it = row["report"]["last_error"] == "it was stopped: too slow";
        has_it.then_some(()).ok_or_else(|| row.to_string())
    });
}
