//! Common investigations, as scripts that use the command line alone.

use std::{
    fs,
    os::unix::fs::symlink,
    path::Path,
    process::{Command, Stdio},
};

use serde_json::json;

use crate::harness::{Cluster, PROGRAM, until};

/// Runs a script with the program as `arsenal`, and returns what it prints.
fn script(cluster: &Cluster, name: &str, arguments: &[&str]) -> String {
    let folder = cluster.folder().join("bin");
    fs::create_dir_all(&folder).unwrap();
    drop(symlink(PROGRAM, folder.join("arsenal")));
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let node = cluster.node("a");
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/investigations");
    let output = Command::new("sh")
        .arg(scripts.join(name))
        .args(arguments)
        .env("PATH", path)
        .env("HOME", cluster.folder())
        .env("ARSENAL_SERVER", node.address())
        .env("ARSENAL_TOKEN", node.token())
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{name}: {:?}\n{text}\n{errors}", output.status);
    text
}

#[test]
fn a_stuck_process_is_found_and_replaced() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let node = cluster.node("b");
    let body = json!({
        "blueprint": "stuck", "name": "hanging", "arguments": { "hang_ms": 3_600_000 },
    });
    let stuck = node.post("/api/v1/processes", &body).ok(201);
    let pid = stuck["pid"].as_str().unwrap();
    until("the cluster reports it", || {
        let findings = cluster.node("a").get("/api/v1/cluster/findings").ok(200);
        if findings.to_string().contains(pid) { Ok(()) } else { Err(findings.to_string()) }
    });
    let text = script(&cluster, "stuck-process.sh", &[]);
    assert!(text.contains(&format!("stuck: {pid}")) && text.contains("hanging"), "{text}");
    assert!(text.ends_with("no actor is stuck\n"), "{text}");
}

#[test]
fn a_partition_is_found_and_healed() {
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let cut = json!({ "between": ["a", "c"] });
    drop(cluster.node("a").post("/api/v1/cluster/faults", &cut).ok(201));
    until("the cluster reports it", || {
        let findings = cluster.node("a").get("/api/v1/cluster/findings").ok(200);
        if findings.to_string().contains("link_cut") { Ok(()) } else { Err(findings.to_string()) }
    });
    let text = script(&cluster, "partition.sh", &[]);
    assert!(text.starts_with("link_cut "), "{text}");
    assert!(text.ends_with("every node reaches every other one\n"), "{text}");
}

#[test]
fn work_moves_off_a_node() {
    let cluster = Cluster::start(3);
    let node = cluster.node("a");
    for name in ["one", "two", "three"] {
        let child = json!({
            "blueprint": "counter", "name": name, "nodes": ["b", "c"], "placement": "uniform",
        });
        drop(node.post("/api/v1/supervisor/children", &child).ok(201));
    }
    let text = script(&cluster, "empty-node.sh", &["b"]);
    assert!(text.ends_with("b runs no children\n"), "{text}");
    let left = node.get("/api/v1/supervisor/children?node=c").ok(200);
    assert_eq!(left["items"].as_array().map(Vec::len), Some(3), "{left}");
}
