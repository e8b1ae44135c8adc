//! Tests that the rule of the example mends its problem.

#![expect(clippy::disallowed_methods, reason = "it waits for a real program")]

use std::{
    fs,
    io::{BufRead as _, BufReader},
    process::{Child, Command, Stdio},
    thread::sleep,
    time::Duration,
};

use serde_json::{Value, json};

/// The running program, which is killed when this value is dropped.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        self.0.kill().ok();
        self.0.wait().ok();
    }
}

#[test]
fn the_rule_signs_in_again() {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_self-healing"));
    command.env("ARSENAL_HTTP", "127.0.0.1:0").env("ARSENAL_DATA_DIR", folder.path());
    let mut program = Program(
        command.env("XDG_RUNTIME_DIR", folder.path()).stderr(Stdio::piped()).spawn().unwrap(),
    );
    let line = BufReader::new(program.0.stderr.take().unwrap()).lines().next().unwrap().unwrap();
    let address =
        line.trim_start_matches("Arsenal: ").split("/#").next().unwrap().trim_end_matches('/');
    let bearer =
        format!("Bearer {}", fs::read_to_string(folder.path().join("token")).unwrap().trim());
    let get = |path: &str| -> Value {
        let request =
            ureq::get(format!("{address}/api/v1/{path}")).header("authorization", &bearer);
        request.call().unwrap().body_mut().read_json().unwrap()
    };
    assert_eq!(get("cluster/findings")["findings"][0]["next"][0]["path"], "/api/v1/mail/session");

    let rule: Value = toml::from_str(include_str!("../sign-in.toml")).unwrap();
    let set = ureq::put(format!("{address}/api/v1/health/remedies/sign-in"));
    set.header("authorization", &bearer).send_json(rule).unwrap();
    let has_helped = (0..600).any(|_| {
        sleep(Duration::from_millis(200));
        get("health/remedy-attempts")[0]["outcome"] == "helped"
    });
    assert!(has_helped, "{}", get("health/remedy-attempts"));
    assert_eq!(
        get("health/remedy-attempts")[0]["call"],
        json!({ "operation": "mail.sign_in", "arguments": {} })
    );
    assert!(!get("cluster/findings").to_string().contains("mail_session"));
}
