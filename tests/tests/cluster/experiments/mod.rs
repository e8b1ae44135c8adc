//! Experiments on real nodes: whatever happens to the runner, no fault remains.

mod search;

use std::process::Stdio;

use serde_json::{Value, json};

use crate::harness::{Answer, Client, Cluster, Dev, command, send, until};

const RUNS: &str = "/api/v1/cluster/experiments";
const RUNNING: &str = "/api/v1/cluster/running-experiment";

fn until_read(node: &Client, path: &str, holds: impl Fn(&Value) -> bool) -> Value {
    until(path, || {
        let answer = node.get(path).json();
        if holds(&answer) { Ok(answer) } else { Err(answer.to_string()) }
    })
}

fn fault(kind: &str, node: &str) -> Value {
    json!({ "kind": kind, "node": node, "at": "0s", "for": "5m" })
}

fn long(faults: &[Value]) -> Value {
    json!({ "name": "long", "duration": "5m", "faults": faults })
}

fn dry_run(node: &Client, experiment: &Value) -> Answer {
    let request = node.request("POST", RUNS).with_token();
    request.header("arsenal-dry-run", "true").json(experiment).send()
}

/// Isolates c and pauses an actor of b, from a. Returns the path of the run, once b has noticed.
fn begin(cluster: &Cluster) -> String {
    cluster.until_voters_work();
    let child = json!({ "blueprint": "counter", "name": "tally", "nodes": ["b"] });
    cluster.node("a").post("/api/v1/supervisor/children", &child).ok(201);
    let mut pause = fault("pause_actors", "b");
    pause["actors"] = "tally".into();
    cluster.node("a").post(RUNS, &long(&[fault("isolate", "c"), pause])).ok(202);
    let b = cluster.node("b");
    until_read(b, "/api/v1/cluster/findings", |body| body["findings"][0]["experiment"] == "long");
    until_read(b, "/api/v1/processes/tally", |body| body.to_string().contains("paused_for_ms"));
    cluster.until_seen("b", "c", &["down"]);
    format!("{RUNS}/{}", b.get(RUNNING).ok(200)["data"][0]["id"].as_str().unwrap())
}

fn assert_aborted_without_faults(cluster: &Cluster, run: &str, reason: &str) {
    let b = cluster.node("b");
    cluster.until_seen("b", "c", &["up"]);
    until_read(b, RUNNING, |body| body["data"] == json!([]));
    until_read(b, "/api/v1/cluster/faults", |body| !body.to_string().contains("experiment"));
    b.post("/api/v1/processes/tally/message", &json!({ "message": "get" })).ok(200);
    until_read(b, run, |body| {
        body["verdict"] == "aborted" && body["problem"].to_string().contains(reason)
    });
    b.delete(run).ok(200);
    b.get(run).problem(404, "not_found");
}

#[test]
fn a_killed_runner_leaves_no_fault() {
    let mut cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let run = begin(&cluster);
    cluster.kill("a");
    assert_aborted_without_faults(&cluster, &run, "lost contact with the runner a");
    cluster.start_node("a");
    cluster.until_whole();
    until_read(cluster.node("a"), &run, |body| {
        body["problem"] == "The runner a ended during the run."
    });
}

#[test]
fn a_frozen_runner_leaves_no_fault_and_does_not_go_on() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let run = begin(&cluster);
    cluster.freeze("a");
    cluster.until_seen("b", "c", &["up"]);
    cluster.thaw("a");
    assert_aborted_without_faults(&cluster, &run, "was frozen");
}

#[test]
fn a_runner_that_is_cut_off_aborts() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let run = begin(&cluster);
    cluster.node("a").post("/api/v1/cluster/faults", &json!({ "between": ["a", "b"] })).ok(201);
    cluster.until_seen("b", "c", &["up"]);
    cluster.until_seen("c", "a", &["up"]);
    cluster.node("c").delete("/api/v1/cluster/faults").ok(200);
    assert_aborted_without_faults(&cluster, &run, "");
}

#[test]
fn a_node_that_dies_behind_a_cut_keeps_the_next_fault_from_taking_the_majority() {
    let mut cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let cut = json!({ "kind": "cut", "between": ["a", "b"], "at": "0s", "for": "6s" });
    cluster
        .node("a")
        .post(RUNS, &long(&[cut, json!({ "kind": "isolate", "node": "c", "at": "9s" })]))
        .ok(202);
    until_read(cluster.node("c"), RUNNING, |body| body["data"][0]["faults"] == json!(["cut a-b"]));
    cluster.kill("b");
    let runs = until_read(cluster.node("a"), RUNS, |body| body["data"][0]["verdict"] == "aborted");
    assert!(runs.to_string().contains("with b down, it would leave no majority"), "{runs}");
    let report = until_read(cluster.node("a"), "/api/v1/cluster/findings", |body| {
        body["findings"][0]["id"] == "node_down:b"
    });
    assert_eq!(report["findings"][0].get("experiment"), None, "a cut ends no node");
}

#[test]
fn guards_refuse_and_an_isolated_node_can_stop_the_run() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let refused = [
        (vec![fault("isolate", "b"), fault("isolate", "c")], "would leave no majority"),
        (vec![fault("kill", "b")], "arsenal dev"),
        (vec![fault("full_disk", "b")], "only the simulator"),
    ];
    for (faults, reason) in refused {
        let answer = cluster.node("a").post("/api/v1/cluster/experiment-plans", &long(&faults));
        assert!(
            answer.problem(422, "invalid_input").to_string().contains(reason),
            "{}",
            answer.text()
        );
    }
    let run = begin(&cluster);
    cluster.node("b").post("/api/v1/cluster/experiment-plans", &long(&[])).problem(409, "conflict");
    // Its own alerts must not page anybody either.
    until_read(cluster.node("c"), "/api/v1/cluster/findings", |body| {
        let mut findings = body["findings"].as_array().into_iter().flatten();
        findings.any(|finding| finding["id"] == "node_down:a" && finding["experiment"] == "long")
    });
    cluster.node("c").delete(RUNNING).ok(200);
    assert_aborted_without_faults(&cluster, &run, "stopped by");
    assert_a_dry_run_sees_a_cut_between_other_nodes(&cluster);
}

fn assert_a_dry_run_sees_a_cut_between_other_nodes(cluster: &Cluster) {
    cluster.until_whole();
    let runner = cluster.node("a");
    runner.post("/api/v1/cluster/faults", &json!({ "between": ["b", "c"] })).ok(201);
    until("the dry run is refused", || {
        let text = dry_run(runner, &long(&[fault("isolate", "c")])).text();
        if text.contains("Node b does not reach c") { Ok(()) } else { Err(text) }
    });
}

#[test]
fn the_commands_of_experiments_report_each_way_in_which_a_run_ends() {
    let cluster = Cluster::start_all_with(1, &["--allow-faults"]);
    let a = cluster.node("a");

    // Flags replace the values of the file, and `fault delete` ends a run in its setup.
    let mut file = long(&[]);
    file["setup"] = json!([{ "call": "bound.alone", "arguments": { "node": "a" } }]);
    std::fs::write(cluster.folder().join("x.json"), file.to_string()).unwrap();
    let mut run = command(&cluster, "experiment run x.json --name=other --yes");
    let run = std::thread::spawn(move || run.output().unwrap());
    until_read(a, "/api/v1/test/lingering/a", |body| *body == 1);
    assert_eq!(a.get(RUNNING).ok(200)["data"][0]["name"], "other");
    a.delete("/api/v1/cluster/faults").ok(200);
    assert_eq!(run.join().unwrap().status.code(), Some(1));
    assert_eq!(a.get(RUNS).ok(200)["data"][0]["verdict"], "aborted");

    assert_signals_end_the_faults_and_clean_up(&cluster);
    assert_a_failed_cleanup_is_no_pass(&cluster);
    assert_dry_runs_refuse_what_would_fail(&cluster);
    assert_the_dry_run_of_a_run_tries_its_setup_and_its_checks(a);
    assert_a_replay_is_imported_or_refused_with_lines(&cluster);
}

/// Writes `x.json`: it starts the child `one`, pauses it for the whole `duration`, and then ends the child `cleaned`.
fn write_pause_of_a_child(cluster: &Cluster, duration: &str, cleaned: &str) {
    let file = json!({
        "name": "paused", "duration": duration,
        "setup": [{ "call": "supervisor.start_child", "arguments": { "name": "one", "blueprint": "counter" } }],
        "faults": [{ "kind": "pause_actors", "actors": "one", "at": "0s", "for": duration }],
        "cleanup": [{ "call": "supervisor.terminate_child", "arguments": { "name": cleaned } }],
    });
    std::fs::write(cluster.folder().join("x.json"), file.to_string()).unwrap();
}

fn assert_signals_end_the_faults_and_clean_up(cluster: &Cluster) {
    let node = cluster.node("a");
    cluster.until_voters_work();
    write_pause_of_a_child(cluster, "5m", "one");
    for signal in ["TERM", "HUP"] {
        // The tests may run under `nohup`, whose ignored SIGHUP the command would inherit and respect.
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
        let ignored = ignored.map(|mask| u64::from_str_radix(mask.trim(), 16).unwrap());
        if signal == "HUP" && ignored.is_none_or(|mask| mask & 1 == 1) {
            continue;
        }
        let mut run = command(cluster, "experiment run x.json --yes");
        let run = run.stderr(Stdio::piped()).spawn().unwrap();
        until_read(node, RUNNING, |body| body["data"][0]["faults"] == json!(["pause_actors one"]));
        // `timeout` sends its signal twice.
        assert!(send(signal, run.id()));
        send(signal, run.id());

        let output = run.wait_with_output().unwrap();
        assert_eq!(output.status.code(), Some(130), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("was cancelled"), "{output:?}");
        assert_eq!(node.get(RUNNING).ok(200)["data"], json!([]));
        assert_eq!(node.get(RUNS).ok(200)["data"][0]["problem"], "The run was cancelled.");
        node.get("/api/v1/processes/one").problem(404, "not_found");
    }
}

fn assert_a_failed_cleanup_is_no_pass(cluster: &Cluster) {
    write_pause_of_a_child(cluster, "1s", "misspelled");
    let output = command(cluster, "experiment run x.json --yes").output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let runs = cluster.node("a").get(RUNS).ok(200);
    assert_eq!(runs["data"][0]["verdict"], "inconclusive");
    assert!(runs["data"][0]["problem"].as_str().unwrap().starts_with("Cleanup step 1"), "{runs}");
}

fn assert_a_replay_is_imported_or_refused_with_lines(cluster: &Cluster) {
    let node = cluster.node("a");
    let runs = || node.get(RUNS).ok(200)["data"].as_array().unwrap().clone();
    let import = |text: &str| {
        std::fs::write(cluster.folder().join("x.replay.json"), text).unwrap();
        command(cluster, "experiment import x.replay.json").output().unwrap()
    };
    let runs_before = runs();
    let id = runs_before[0]["id"].as_str().unwrap();
    let replay = node.get(&format!("{RUNS}/{id}/replay")).ok(200).to_string();

    let output = import(&replay.replacen("\"omitted\":0", "\n\"omitted\":-1", 1));
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    let message = String::from_utf8_lossy(&output.stderr);
    assert!(message.contains("x.replay.json:2: omitted:"), "{message}");

    assert_eq!(import(&replay).status.code(), Some(0));
    assert_eq!(runs().len(), runs_before.len() + 1);
}

fn assert_dry_runs_refuse_what_would_fail(cluster: &Cluster) {
    let exit_code = |words: &str| {
        let output = command(cluster, &format!("experiment {words} --dry-run")).output().unwrap();
        output.status.code().unwrap()
    };
    let runs = cluster.node("a").get(RUNS).ok(200);
    let id = runs["data"][0]["id"].as_str().unwrap();
    for verb in ["delete", "inspect", "replay", "export", &format!("compare {id} --baseline")] {
        assert_eq!(exit_code(&format!("{verb} {id}")), 0, "{verb}");
        assert_eq!(exit_code(&format!("{verb} nothing")), 3, "{verb}");
    }
    std::fs::write(cluster.folder().join("x.json"), long(&[]).to_string()).unwrap();
    assert_eq!(exit_code("run x.json"), 2, "it has no fault");
    assert_eq!(exit_code("run x.json --baseline"), 0);
}

/// The child `one` is running.
fn assert_the_dry_run_of_a_run_tries_its_setup_and_its_checks(node: &Client) {
    let start = |name: &str, blueprint: &str| {
        let arguments = json!({ "name": name, "blueprint": blueprint });
        json!({ "call": "supervisor.start_child", "arguments": arguments })
    };
    let check = |pointer: &str, at_most: u32| {
        let call = "cluster.status";
        json!([{ "name": "c", "call": call, "pointer": pointer, "at_least": 1, "at_most": at_most }])
    };
    let kill = |actors: &str| json!([{ "kind": "kill_actors", "actors": actors, "at": "1s" }]);
    let load = json!([{ "call": "process.inspect", "arguments": { "pid": "x-${number}" } }]);
    let rehearse = |key: &str, value: Value| {
        let mut experiment = json!({ "name": "x", "faults": kill("one") });
        experiment[key] = value;
        dry_run(node, &experiment)
    };

    for (key, value, status, expected) in [
        ("setup", json!([start("x", "countr")]), 409, "did you mean `counter`"),
        ("setup", json!([start("one", "counter")]), 409, "there is another child `one`"),
        ("setup", json!([start("x", "counter"), start("y", "countr")]), 200, "Setup step 2"),
        ("checks", check("/quorum/live", 0), 422, "no value is at least 1 and at most 0"),
        ("checks", check("/nodez", 1), 409, "there is no `/nodez`"),
        ("faults", kill("Tikker"), 200, "No instrumented actor matches `Tikker`"),
        ("load", load, 422, "looks like a placeholder"),
    ] {
        let answer = rehearse(key, value);
        assert_eq!(answer.status, status, "{expected}: {}", answer.text());
        assert!(answer.text().contains(expected), "{expected}: {}", answer.text());
    }
    node.get("/api/v1/processes/x").problem(404, "not_found");

    let approved = rehearse("checks", check("/quorum/live", 1)).json();
    assert_eq!(approved["preview"]["runner"], "a", "{approved}");
    assert_eq!(approved["preview"].get("notes"), None);
}

#[test]
fn dev_kills_and_slows_a_node_and_the_run_passes() {
    let dev = Dev::start(&["--no-demo"]);
    let line = dev.until_printed("token ");
    let token = std::fs::read_to_string(line.split_whitespace().last().unwrap()).unwrap();
    let a = dev.node(0).using(token.trim());
    let faults = json!([
        { "kind": "slow_link", "between": ["a", "c"], "delay": "100ms", "at": "0s", "for": "2s" },
        { "kind": "kill", "node": "c", "at": "2s", "for": "3s" },
    ]);
    let load = json!([{ "call": "caller.show", "via": ["c"] }]);
    a.post(RUNS, &json!({ "name": "x", "duration": "5s", "faults": faults, "load": load })).ok(202);
    let runs = until_read(&a, RUNS, |body| {
        body["data"][0]["verdict"].as_str().is_some_and(|verdict| verdict != "running")
    });
    let report = a.get(&format!("{RUNS}/{}", runs["data"][0]["id"].as_str().unwrap())).ok(200);
    assert_eq!(report["verdict"], "passed", "{report}");
    assert!(
        report["faults"][1]["detect_ms"].is_u64() && report["faults"][1]["recover_ms"].is_u64(),
        "{report}"
    );
    assert!(report["load"][0]["p99_ms"].as_f64().unwrap() >= 190.0, "{report}");
}
