//! The routes, layers, settings and tasks of a program, on the nodes of `dev`.

use std::{fs, io::read_to_string};

use flate2::read::GzDecoder;
use serde_json::json;

use crate::harness::{Dev, Process, SANDBOXES, until};

const KIOSK: [(&str, &str); 1] = [("TEST_KIOSK", "1")];

#[test]
fn each_node_has_the_routes_settings_and_tasks_of_the_program() {
    let flags = ["--no-demo", "--nodes", "2", "--sign", "News", "--coins=false"];
    let mut dev = Dev::start_with_variables(&flags, &KIOSK);
    for (number, name) in [(0, "a"), (1, "b")] {
        let node = dev.node(number);
        let from_outside = |path| node.request("GET", path).header("via", "proxy").send();
        let door = from_outside("/kiosk/door");
        assert_eq!(door.text(), format!("News on {name}, coins: false"));
        assert_eq!(door.header("server"), "kiosk");
        from_outside("/kiosk/till").problem(401, "unauthenticated");
        assert_eq!(node.request("GET", "/kiosk/till").send().text(), door.text());
    }

    // The process of a sandbox is the same program, which does not start without its required setting.
    let token_line = dev.until_printed("token ");
    let token = fs::read_to_string(token_line.split_whitespace().last().unwrap()).unwrap();
    let operator = dev.node(0).using(token.trim());
    let body = json!({ "name": "apart", "nodes": ["a"], "isolation": "process", "children": [{ "blueprint": "counter" }] });
    let sandbox = operator.post(SANDBOXES, &body).ok(201);
    let path = format!("{SANDBOXES}/{}", sandbox["id"].as_str().unwrap());
    until("the sandbox runs", || {
        let sandbox = operator.get(&path).ok(200);
        if sandbox["state"] == "running" { Ok(()) } else { Err(sandbox.to_string()) }
    });

    dev.process.signal("TERM");
    assert_eq!(dev.process.exit_code(), Some(0));
    let output = dev.process.output();
    assert!(
        output.contains("keeper of a goes home") && output.contains("keeper of b goes home"),
        "{output}"
    );
    assert_eq!(output.matches("goes home").count(), 2, "{output}");
}

#[test]
fn a_layer_of_tower_http_compresses_operations_and_routes_on_request() {
    // The layer leaves the shortest answers as they are.
    let long_text = "News".repeat(20);
    let flags = ["--no-demo", "--nodes", "1", "--sign", &long_text];
    let dev = Dev::start_with_variables(&flags, &KIOSK);
    let node = dev.node(0);
    for path in ["/api/v1/test/author", "/kiosk/door"] {
        let request = || node.request("GET", path).header("x-author", &long_text);
        let plain = request().send();
        assert!(plain.text().contains(&long_text), "{}", plain.text());
        let compressed = request().header("accept-encoding", "gzip").send();
        assert_eq!(compressed.header("content-encoding"), "gzip", "{path}");
        assert_eq!(read_to_string(GzDecoder::new(&*compressed.body)).unwrap(), plain.text());
    }
}

#[test]
fn a_missing_setting_is_reported_once() {
    let folder = tempfile::tempdir().unwrap();
    let mut dev =
        Process::start_with_variables(&["dev", "--ephemeral"], &KIOSK, folder.path(), "dev");
    assert_eq!(dev.exit_code(), Some(2));
    assert_eq!(dev.output().matches("--sign: is missing").count(), 1, "{}", dev.output());
}
