//! Compatibility with earlier releases: their data, nodes, flags and metrics.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use arsenal_test_support::{LAST_RELEASE, RELEASES, released_program, released_state};
use serde_json::{Value, json};

use crate::harness::{
    Client, Cluster, PROGRAM, Process, SANDBOXES, create_counters, post_counters, until,
    until_counters, until_counters_excusing,
};

/// Returns the directories of the released states.
pub(crate) fn states() -> Vec<PathBuf> {
    RELEASES.into_iter().filter_map(released_state).collect()
}

pub(crate) fn run(line: &str) {
    assert!(Command::new("sh").args(["-c", line]).status().unwrap().success(), "{line}");
}

fn unpacked(state: &Path) -> PathBuf {
    released_program(state, env!("CARGO_TARGET_TMPDIR").as_ref())
}

/// Starts the released program as a node of the cluster.
pub(crate) fn start_released(cluster: &Cluster, name: &str, state: &Path) -> Process {
    let line = cluster.command_line(name).replace(PROGRAM, &unpacked(state).display().to_string());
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
            assert_sandboxes_work(&cluster, &state, "a", "c");
            assert_sandboxes_work(&cluster, &state, "c", "a");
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
fn assert_sandboxes_work(cluster: &Cluster, state: &Path, creator: &str, other: &str) {
    let (on_creator, on_other) = (cluster.node(creator), cluster.node(other));
    // That release may list a counter that is just ending without its type. Later ones must not.
    let has_lost_its_type =
        |row: &Value| state.ends_with("af27b3e") && row["node"] == "c" && row["type"].is_null();
    // Only the creator has this blueprint.
    let unknown = if creator == "a" { "panicking" } else { "fragile" };
    let children =
        json!([{ "blueprint": "counter", "count": 6 }, { "blueprint": unknown, "nodes": [other] }]);
    on_creator
        .post(SANDBOXES, &json!({ "name": "x", "children": children }))
        .problem(409, "conflict");
    until_counters_excusing(on_creator, &[], has_lost_its_type);

    let id = create_counters(on_creator, 6, &["a", "b", "c"]);
    for node in [on_creator, on_other] {
        until_counters_excusing(node, &[("a", 2), ("b", 2), ("c", 2)], has_lost_its_type);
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
    until_counters_excusing(on_creator, &[], has_lost_its_type);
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
        let released = start_released(&prod, "b", &state);
        prod.start_node_with("a", &["--cluster-name", "prod"]);
        prod.until_whole();
        until("the released node receives the gossip of a named one", || {
            let seen = prod.seen("b", "a");
            if seen["version"].is_string() { Ok(()) } else { Err(seen.to_string()) }
        });

        let line = test.command_line("a").replace("--name a", "--name s").replace("--voters a", "");
        let line = format!("exec {line} --cluster-name test --join {}", prod.address("b"));
        let _stranger = Process::start_line(&line, test.folder(), "stranger");
        // A release that knows of names takes over that of a, and refuses s itself. An older one tells a of s.
        let (refusing, refusal) = if state.ends_with(LAST_RELEASE) {
            (&released, "refused a node of another cluster")
        } else {
            (prod.process("a"), "it belongs to another cluster")
        };
        until("s is refused", || {
            let log = refusing.output();
            if log.contains(refusal) { Ok(()) } else { Err(log) }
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

#[test]
fn commands_of_a_release_still_take_their_flags() {
    let lists = states()
        .into_iter()
        .filter_map(|state| fs::read_to_string(state.join("commands.txt")).ok());
    let lists: Vec<String> = lists.collect();
    let mut commands: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (command, flags) in
        lists.iter().flat_map(|list| list.lines()).filter_map(|line| line.split_once(':'))
    {
        commands.entry(command).or_default().extend(flags.split_whitespace());
    }
    let home = tempfile::tempdir().unwrap();
    for (command, flags) in commands {
        let help_after = |flag: Option<String>| {
            let mut help = Command::new(PROGRAM);
            help.env_clear().env("HOME", home.path()).args(command.split(' ')).args(flag);
            help.arg("--help").output().unwrap()
        };
        let help = String::from_utf8(help_after(None).stdout).unwrap();
        let words: Vec<&str> =
            help.split(|letter: char| !letter.is_alphanumeric() && letter != '-').collect();
        for flag in flags {
            // Help leaves out the old name of a duration. An unknown flag is refused before `--help` is seen.
            let is_taken = || help_after(Some(format!("{flag}=1"))).status.success();
            assert!(words.contains(&flag) || is_taken(), "`{command}` has lost {flag}:\n{help}");
        }
    }
}

#[test]
fn the_voters_change_only_once_no_node_of_the_last_release_answers() {
    let Some(state) = released_state(LAST_RELEASE) else { return };
    let mut cluster = Cluster::planned(3);
    let mut released = start_released(&cluster, "c", &state);
    for node in ["a", "b"] {
        cluster.start_node(node);
    }
    cluster.until_whole();
    cluster.until_voters_work();
    let choice = json!({ "voters": ["a"], "confirm": true });
    let choose = || cluster.node("a").post("/api/v1/cluster/partitions/resolve", &choice);
    let refused = choose().problem(409, "conflict");
    assert!(refused["detail"].as_str().unwrap().contains("earlier release"), "{refused}");

    released.signal("TERM");
    assert_eq!(released.exit_code(), Some(0));
    cluster.until_seen("a", "c", &["left"]);
    assert_eq!(choose().ok(200)["is_done"], true);
}

#[test]
fn voters_of_the_last_release_that_return_after_a_recovery_bring_nothing_back() {
    const CHILDREN: &str = "/api/v1/supervisor/children";
    let Some(state) = released_state(LAST_RELEASE) else { return };
    let mut cluster = Cluster::planned(3);
    let start_old =
        |cluster: &Cluster| ["b", "c"].map(|name| start_released(cluster, name, &state));
    let mut old = start_old(&cluster);
    cluster.start_node("a");
    cluster.until_whole();
    cluster.until_voters_work();
    let a = cluster.node("a");
    a.post(CHILDREN, &json!({ "name": "gone", "blueprint": "counter", "class": "strict" })).ok(201);
    old.iter_mut().for_each(Process::kill);
    let choice = json!({ "voters": ["a"], "confirm": true });
    until("a decides alone", || {
        let answer = a.post("/api/v1/cluster/partitions/resolve", &choice);
        if answer.status == 200 { Ok(()) } else { Err(answer.text()) }
    });
    a.delete(&format!("{CHILDREN}/gone")).ok(200);
    a.post(CHILDREN, &json!({ "name": "later", "blueprint": "counter" })).ok(201);

    let _returned = start_old(&cluster);
    for node in ["b", "c"] {
        until("the node follows the new log", || {
            let request = cluster.node(node).request("GET", CHILDREN).with_token();
            let children = request.try_send().map_err(|error| error.to_string())?.text();
            if children.contains("later") { Ok(()) } else { Err(children) }
        });
    }
    a.read(&format!("{CHILDREN}/gone")).problem(404, "not_found");
}
