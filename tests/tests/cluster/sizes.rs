//! Bodies and files that are within their limits, but would take far more memory than their size.

use std::fs;

use serde_json::json;

use crate::harness::{Cluster, command, violations};

#[test]
fn a_large_body_is_refused_before_its_values_are_built() {
    let cluster = Cluster::start(1);
    let refusal = |path: &str, body: String| {
        let request = cluster.node("a").request("POST", path).with_token();
        let request = request.header("content-type", "application/json");
        request.bytes(body).send().problem(422, "invalid_input")
    };
    let objects = format!("[{}0]", r#"{"a":0},"#.repeat(400_000));
    for (path, body) in [
        ("/api/v1/clusters/differences", format!(r#"{{"parts":{{"x":{{"y":{objects}}}}}}}"#)),
        ("/api/v1/health/alerts/shares", format!(r#"{{"from":"b","alerts":{objects}}}"#)),
    ] {
        let problem = refusal(path, body).to_string();
        assert!(problem.contains("has too many values"), "{path}: {problem}");
    }

    let records = vec![r#"{"kind":"a","name":"b","value":0}"#; 100_001].join(",");
    let problem = refusal("/api/v1/supervisor/restore", format!(r#"{{"records":[{records}]}}"#));
    assert_eq!(violations(&problem), ["body records /records"]);
}

#[test]
fn a_command_does_not_send_a_body_that_is_too_large() {
    let cluster = Cluster::start(1);
    let definition = json!({ "name": "x".repeat(2 << 20) });
    fs::write(cluster.folder().join("file"), definition.to_string()).unwrap();
    let output = command(&cluster, "sandbox create -f file").output().unwrap();
    let message = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2), "{message}");
    assert!(message.contains("may have 1048576; nothing was sent"), "{message}");
}
