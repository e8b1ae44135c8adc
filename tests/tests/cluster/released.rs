//! Compatibility with earlier releases: their data, nodes, flags and metrics.
//!
//! The released states are next to the repository (`../shared/released`, or the directory in
//! `ARSENAL_RELEASED`). Without them, these tests are skipped with a message.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use arsenal_test_support::skip;
use serde_json::json;

use crate::harness::{
    Client, Cluster, PROGRAM, Process, SANDBOXES, create_counters, post_counters, until,
    until_counters,
};

/// Returns the directories of the released states.
pub(crate) fn states() -> Vec<PathBuf> {
    let beside = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../shared/released");
    let folder = env::var("ARSENAL_RELEASED").map_or(beside, PathBuf::from);
    let entries = fs::read_dir(&folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let states: Vec<_> = entries.filter(|path| path.is_dir()).collect();
    if states.is_empty() {
        skip("compatibility with releases", &format!("their states in {}", folder.display()));
    }
    states
}

fn run(line: &str) {
    assert!(Command::new("sh").args(["-c", line]).status().unwrap().success(), "{line}");
}

/// Starts the released program as a node of the cluster.
pub(crate) fn start_released(cluster: &Cluster, name: &str, state: &Path) -> Process {
    let program = cluster.folder().join("released");
    let (packed, unpacked) = (state.join("arsenal.xz"), program.display());
    if !program.exists() {
        run(&format!("xz -dkc {} > {unpacked} && chmod +x {unpacked}", packed.display()));
    }
    let line = cluster.command_line(name).replace(PROGRAM, &unpacked.to_string());
    let flags = if state.ends_with("816309b") { "" } else { "--allow-faults" };
    Process::start_line(
        &format!("exec {line} {flags}"),
        cluster.folder(),
        &format!("released-{name}"),
    )
}

#[test]
fn nodes_of_two_releases_form_one_cluster() {
    for state in states() {
        let mut cluster = Cluster::planned(3);
        let mut released = start_released(&cluster, "c", &state);
        for node in ["a", "b"] {
            cluster.start_node(node);
        }
        cluster.until_whole();
        if state.ends_with("816309b") {
            assert_sandboxes_are_refused(&cluster);
        } else {
            assert_sandboxes_work(&cluster, "a", "c");
            assert_sandboxes_work(&cluster, "c", "a");
        }

        // A node leaves while the released one runs. Then the released node is replaced by a
        // current one.
        cluster.terminate("b");
        cluster.until_seen("c", "b", &["left", "down"]);
        cluster.start_node("b");
        cluster.until_whole();
        released.signal("TERM");
        assert_eq!(released.exit_code(), Some(0));
        cluster.start_node("c");
        cluster.until_whole();
    }
}

/// Checks that a sandbox that one node creates starts whole or not at all, and that the other node can change it.
fn assert_sandboxes_work(cluster: &Cluster, creator: &str, other: &str) {
    let (on_creator, on_other) = (cluster.node(creator), cluster.node(other));
    // Only the creator has this blueprint.
    let unknown = if creator == "a" { "panicking" } else { "fragile" };
    let children =
        json!([{ "blueprint": "counter", "count": 6 }, { "blueprint": unknown, "nodes": [other] }]);
    on_creator
        .post(SANDBOXES, &json!({ "name": "x", "children": children }))
        .problem(409, "conflict");
    until_counters(on_creator, &[]);

    let id = create_counters(on_creator, 6, &["a", "b", "c"]);
    for node in [on_creator, on_other] {
        until_counters(node, &[("a", 2), ("b", 2), ("c", 2)]);
    }
    let (path, first) = (format!("{SANDBOXES}/{id}"), format!("/api/v1/processes/{id}.counter.0"));
    on_other.post(&format!("{first}/message"), &json!({ "message": { "add": 5 } })).ok(200);
    for (from, to) in [("a", "c"), ("c", "a")] {
        on_other.post(&format!("{path}/migrate"), &json!({ "from": from, "to": to })).ok(200);
        until("it has moved with its state", || {
            let state = on_other.get(&format!("{first}/state")).json();
            let has_moved = state["pid"].as_str().is_some_and(|pid| pid.starts_with(to));
            if has_moved && state["state"]["count"] == 5 { Ok(()) } else { Err(state.to_string()) }
        });
    }
    assert_eq!(on_other.delete(&path).ok(200)["stopped"], 6);
    until_counters(on_creator, &[]);
}

/// Checks that a node two releases back takes part in no sandbox, and is told what to do.
fn assert_sandboxes_are_refused(cluster: &Cluster) {
    for node in ["a", "c"] {
        until("the release of `c` is known", || {
            let seen = cluster.seen("a", "c");
            if seen["version"].is_string() { Ok(()) } else { Err(seen.to_string()) }
        });
        let refused = post_counters(cluster.node(node), 6, &["a", "c"]).problem(409, "conflict");
        assert!(refused["detail"].as_str().unwrap().contains("too old"), "{refused}");
    }
    until_counters(cluster.node("a"), &[]);
}

#[test]
fn a_node_of_a_release_joins_a_named_cluster_and_does_not_mix_it_with_another() {
    for state in states() {
        let (mut prod, test) = (Cluster::planned(2), Cluster::planned(1));
        let _released = start_released(&prod, "b", &state);
        prod.start_node_with("a", &["--cluster-name", "prod"]);
        prod.until_whole();
        until("the released node receives the gossip of a named one", || {
            let seen = prod.seen("b", "a");
            if seen["version"].is_string() { Ok(()) } else { Err(seen.to_string()) }
        });

        let line = test.command_line("a").replace("--name a", "--name s").replace("--voters a", "");
        let line = format!("exec {line} --cluster-name test --join {}", prod.address("b"));
        let _stranger = Process::start_line(&line, test.folder(), "stranger");
        until("a has learned of s through b", || {
            let log = prod.process("a").output();
            if log.contains("it belongs to another cluster") { Ok(()) } else { Err(log) }
        });
        let topology = prod.node("a").get("/api/v1/cluster/topology").ok(200);
        assert_eq!(topology["nodes"].as_array().unwrap().len(), 2, "{topology}");
    }
}

#[test]
fn data_of_a_release_is_read() {
    for state in states() {
        let cluster = Cluster::planned(1);
        let folder = cluster.folder().join("old");
        fs::create_dir(&folder).unwrap();
        run(&format!("tar xzf {} -C {}", state.join("data.tar.gz").display(), folder.display()));
        let number = |path: &Path| fs::read_to_string(path).unwrap().trim().parse::<u64>().unwrap();
        let before = number(&folder.join("a/generation"));
        let token = fs::read_to_string(folder.join("token")).unwrap();
        let http = cluster.spare_port();
        let line = format!(
            "exec {PROGRAM} serve --name a --http 127.0.0.1:{http} --listen {} --data-dir {folder}/a \
             --token-file {folder}/token --secret-file {folder}/secret --no-local-reads",
            cluster.address("a"),
            folder = folder.display()
        );
        let _node = Process::start_line(&line, cluster.folder(), "old-data");
        let client = Client::new(http, token.trim());
        let status = until("the node accepts its token", || {
            let answer = client.request("GET", "/api/v1/cluster/status").with_token().try_send();
            let answer = answer.map_err(|error| error.to_string())?;
            if answer.status == 200 { Ok(answer.json()) } else { Err(answer.text()) }
        });
        assert_eq!(status["quorum"]["expected"], json!(["a", "b"]), "as chosen before");
        assert!(number(&folder.join("a/generation")) > before);
    }
}

#[test]
fn flags_and_metrics_of_a_release_are_still_there() {
    for state in states() {
        let released = fs::read_to_string(state.join("help.txt")).unwrap();
        let help = |command: &str| {
            let words = command.split_whitespace().chain(["--help"]);
            let output = Command::new(PROGRAM).args(words).output().unwrap();
            String::from_utf8_lossy(&output.stdout).into_owned()
        };
        let today = ["", "dev", "serve", "certs dev"].map(help).concat();
        for flag in
            released.split_whitespace().filter(|word| word.starts_with("--") && word.len() > 2)
        {
            let flag = flag.trim_matches(|letter: char| !letter.is_alphanumeric() && letter != '-');
            assert!(today.contains(flag), "{flag}");
        }
        let cluster = Cluster::start(1);
        let families = fs::read_to_string(state.join("metrics.txt")).unwrap();
        // Some appear with the first measurement.
        until("the node has all released metrics", || {
            let metrics = cluster.node("a").get("/metrics").text();
            let missing = families.lines().find(|line| !metrics.contains(line));
            missing.map_or(Ok(()), |line| Err(line.to_owned()))
        });
    }
}
