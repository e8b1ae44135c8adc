//! Tests the program as its user runs it: the annotated function alone is enough for the operation
//! to be served and documented.

#![expect(clippy::unwrap_used, reason = "a test fails if something is missing")]

use std::{
    io::{BufRead as _, BufReader},
    process::{Child, Command, Stdio},
    time::Duration,
};

use serde_json::Value;

/// A running node, which is killed when this value is dropped.
struct Node {
    process: Child,
    http: String,
    _folder: tempfile::TempDir,
}

impl Drop for Node {
    fn drop(&mut self) {
        // Killing fails if the process has already ended, which is fine.
        self.process.kill().ok();
        self.process.wait().ok();
    }
}

/// Starts the program and waits until its log shows the HTTP address.
fn start() -> Node {
    let folder = tempfile::tempdir().unwrap();
    let mut process = Command::new(env!("CARGO_BIN_EXE_custom-operation"))
        .args(["serve", "--http", "127.0.0.1:0", "--listen", "127.0.0.1:0", "--data-dir"])
        .arg(folder.path())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let log = BufReader::new(process.stderr.take().unwrap());
    let mut lines = log.lines().map_while(Result::ok);
    let http = lines.find_map(|line| {
        let (_, served) = line.split_once("HTTP on ")?;
        served.split(',').next().map(str::to_owned)
    });
    // The log is read until its end, so that the node never blocks on it.
    std::thread::spawn(move || lines.for_each(drop));
    Node { process, http: http.expect("the node ended before it served"), _folder: folder }
}

impl Node {
    fn get(&self, path: &str) -> (u16, String) {
        let agent: ureq::Agent = ureq::Agent::config_builder()
            .timeout_global(Some(Duration::from_secs(10)))
            .http_status_as_error(false)
            .build()
            .into();
        let mut response = agent.get(format!("{}{path}", self.http)).call().unwrap();
        (response.status().as_u16(), response.body_mut().read_to_string().unwrap())
    }

    fn json(&self, path: &str) -> Value {
        let (status, body) = self.get(path);
        assert_eq!(status, 200, "{path}: {body}");
        serde_json::from_str(&body).unwrap()
    }
}

#[test]
fn the_function_is_served_and_documented() {
    let node = start();
    let greeting = node.json("/api/v1/greetings/Ada%20L?times=2");
    assert_eq!(greeting["text"], "Hello, Ada L! Hello, Ada L!");

    let (status, problem) = node.get("/api/v1/greetings/Ada?times=9");
    assert_eq!(status, 422);
    assert!(problem.contains("must be 1 to 3"), "{problem}");

    let listed = node.json("/api/v1/operations?tag=greeting");
    assert_eq!(listed["items"][0]["name"], "greeting.create");
    assert_eq!(listed["items"][0]["package"], "custom-operation");

    let document = node.json("/openapi.json");
    let entry = &document["paths"]["/api/v1/greetings/{name}"]["get"];
    assert_eq!(entry["operationId"], "greeting.create");
    assert_eq!(entry["summary"], "Greets a person.");
    assert_eq!(document["tags"][0]["name"], "greeting", "its own operations come first");

    let (status, page) = node.get("/");
    assert_eq!(status, 200);
    let (_, module) = page.split_once(r#"name="arsenal-pages" content=""#).unwrap();
    let (pages, _) = module.split_once('"').unwrap();
    let pages: Value = serde_json::from_str(&pages.replace("&quot;", "\"")).unwrap();
    assert_eq!((&pages[0]["name"], &pages[0]["title"]), (&"greetings".into(), &"Greetings".into()));
    let (status, module) = node.get(&format!("/{}", pages[0]["module"].as_str().unwrap()));
    assert_eq!(status, 200);
    assert!(module.contains("export default function greetings"), "{module}");

    let (status, page) = node.get("/docs/swagger");
    assert_eq!(status, 200);
    assert!(page.contains("swagger-ui"), "{page}");
}
