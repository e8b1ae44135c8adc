//! `arsenal supervisor backup > FILE` and `arsenal supervisor restore -f FILE`, as an operator types them.

use std::{
    fs,
    io::{BufRead as _, BufReader},
    process::Stdio,
};

use arsenal_test_support::{LAST_RELEASE, released_state};
use serde_json::{Value, json};

use crate::{
    harness::{Cluster, command, create_counters, until, violations},
    released::{start_released, states},
};

const RESTORE: &str = "/api/v1/supervisor/restore";

/// Runs a command that ends with this code. Returns its standard output and its standard error.
#[track_caller]
fn arsenal(cluster: &Cluster, line: &str, code: i32) -> (String, String) {
    let output = command(cluster, line).output().unwrap();
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(code), "{line}: {err}");
    (out, err)
}

fn save(cluster: &Cluster, text: &str) {
    fs::write(cluster.folder().join("file"), text).unwrap();
}

fn restored(cluster: &Cluster, flags: &str) -> Value {
    let (out, _) = arsenal(cluster, &format!("supervisor restore -y -f file -o json{flags}"), 0);
    serde_json::from_str(&out).unwrap()
}

/// Returns children that fit no node, so that they cost no processes.
fn children(count: usize) -> Vec<Value> {
    let value =
        json!({ "blueprint": "counter", "placement": { "labels": { "no": "x".repeat(500) } } });
    let child =
        |number| json!({ "kind": "child", "name": format!("c{number:05}"), "value": value });
    (0..count).map(child).collect()
}

fn count_children(cluster: &Cluster) -> Value {
    cluster.node("a").get("/api/v1/supervisor").ok(200)["children"].clone()
}

#[test]
fn a_backup_of_several_requests_is_checked_whole_and_restored_in_every_format() {
    let (old, new) = (Cluster::start(1), Cluster::start(1));
    let mut records = children(2_100);
    for record in &mut records[2_000..2_060] {
        record["value"]["max_seconds"] = json!(0);
    }
    records[2_099] = json!({ "kind": "child", "name": "c00000", "value": { "blueprint": "x" } });
    save(&old, &json!({ "records": records }).to_string());
    for flags in ["-y", "--dry-run"] {
        let (_, err) = arsenal(&old, &format!("supervisor restore -f file {flags}"), 2);
        for place in ["(/2000/value/max_seconds)", "(/2059/value/max_seconds)", "(/2099)"] {
            assert!(err.contains(place), "{place}: {err}");
        }
    }
    let problem = old.node("a").post(RESTORE, &json!({ "records": records[..2_001] }));
    let found = violations(&problem.problem(422, "invalid_input"));
    assert_eq!(found, ["body records /records/2000/value/max_seconds"]);
    assert_eq!(count_children(&old), 0);
    assert_eq!(restored(&old, " --skip-invalid"), json!({ "written": 2_039, "kept": 0 }));

    let (backup, _) = arsenal(&old, "supervisor backup", 0);
    assert!(backup.len() > 1 << 20);
    save(&new, &backup);
    let (_, err) = arsenal(&new, "supervisor restore -y -f file", 0);
    assert!(err.contains("sent 2040 of 2040 records"), "{err}");
    assert_eq!(count_children(&new), 2_039);
    for format in ["jsonl", "yaml", "toml"] {
        save(&new, &arsenal(&old, &format!("supervisor backup -o {format}"), 0).0);
        assert_eq!(
            restored(&new, " --replace"),
            json!({ "written": 0, "kept": 2_040 }),
            "{format}"
        );
    }
}

#[test]
fn a_restore_that_stops_says_so_and_can_be_repeated() {
    let mut cluster = Cluster::start(1);
    save(&cluster, &json!({ "records": children(4_000) }).to_string());
    let mut restore = command(&cluster, "supervisor restore -y -f file");
    let mut restore = restore.stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(restore.stderr.take().unwrap()).lines().map(Result::unwrap);
    assert!(lines.any(|line| line.starts_with("sent ")));
    cluster.kill("a");
    let last = lines.last().unwrap();
    assert!(last.contains("of 4000 records; it is safe to repeat"), "{last}");
    assert_eq!(restore.wait().unwrap().code(), Some(6));
    cluster.start_node("a");
    cluster.until_whole();
    assert_ne!(restored(&cluster, "")["kept"], 0);
    assert_eq!(count_children(&cluster), 4_000);
}

#[test]
fn exports_are_documents_by_default() {
    let cluster = Cluster::start(1);
    let sandbox = create_counters(cluster.node("a"), 1, &["a"]);
    save(&cluster, &arsenal(&cluster, &format!("sandbox export {sandbox}"), 0).0);
    arsenal(&cluster, "sandbox create -f file", 0);
    let trace = cluster.node("a").post("/api/v1/traces", &json!({ "type": "Counter" })).ok(201);
    let id = trace["session"]["id"].as_str().unwrap();
    let (file, _) = arsenal(&cluster, &format!("trace export {id}"), 0);
    assert_eq!(serde_json::from_str::<Value>(&file).unwrap()["session"]["id"], id);
    let (table, _) = arsenal(&cluster, "supervisor backup -o table", 0);
    assert!(table.contains("KIND"), "{table}");
}

#[test]
fn backups_and_unreadable_records_of_earlier_releases() {
    for state in states().into_iter().filter(|state| state.join("backup.json").exists()) {
        let backup = fs::read_to_string(state.join("backup.json")).unwrap();
        let count = backup.matches("\"kind\"").count();
        let new = Cluster::start(1);
        save(&new, &backup);
        let mut expected = json!({ "written": count, "kept": 0 });
        if state.ends_with(LAST_RELEASE) {
            expected["valid_tokens"] = json!(["valid"]);
        }
        assert_eq!(restored(&new, ""), expected);
        until("a strict child has an epoch above those of that release", || {
            let names = new.node("a").get("/api/v1/registry?name=kept-1").ok(200);
            let epoch = names["data"]["items"][0]["epoch"].as_u64();
            epoch.filter(|epoch| *epoch > 16 << 48).ok_or_else(|| names.to_string())
        });
    }

    // Later releases refuse to store such records.
    if let Some(state) = released_state("af27b3e") {
        let new = Cluster::start(1);
        let mut old = Cluster::planned(1);
        let mut released = start_released(&old, "a", &state);
        old.until_whole();
        let bad = |name| json!({ "kind": "child", "name": name, "value": { "x": 1 } });
        old.node("a").post(RESTORE, &json!({ "records": [bad("bad"), bad("..")] })).ok(200);
        save(&new, &arsenal(&old, "supervisor backup", 0).0);
        assert_eq!(restored(&new, " --skip-invalid"), json!({ "written": 0, "kept": 0 }));
        released.kill();
        old.start_node("a");
        old.until_whole();
        arsenal(&old, "supervisor delete-record -y --kind child --name ..", 0);
        arsenal(&old, "supervisor terminate-child -y bad", 0);
        assert_eq!(count_children(&old), 0);
        arsenal(&old, "supervisor start-child --name bad --blueprint counter", 0);
    }
}

#[test]
fn epochs_do_not_rise_while_a_node_would_give_lower_ones() {
    if let Some(state) = released_state("af27b3e") {
        let mut cluster = Cluster::planned(2);
        let _released = start_released(&cluster, "b", &state);
        cluster.start_node("a");
        cluster.until_whole();
        let restore = |highest: u64| {
            let epochs =
                json!({ "kind": "setting", "name": "epochs", "value": { "highest": highest } });
            cluster.node("a").post(RESTORE, &json!({ "records": [epochs] }))
        };
        assert_eq!(restore(1 << 48).ok(200), json!({ "written": 0, "kept": 1 }));
        restore(1 << 52).problem(409, "conflict");
    }
}
