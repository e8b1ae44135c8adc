//! Tests that profiles find the faults of the shop.

#![cfg(target_os = "linux")]

use std::{
    fs,
    io::{BufRead as _, BufReader},
    process::{Child, Command, Stdio},
};

use serde_json::{Value, json};

/// The running shop, which is killed when this value is dropped.
struct Shop(Child);

impl Drop for Shop {
    fn drop(&mut self) {
        self.0.kill().ok();
        self.0.wait().ok();
    }
}

#[test]
fn each_kind_of_profile_has_its_fault_at_the_top() {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_slow-shop"));
    command.env("ARSENAL_HTTP", "127.0.0.1:0").env("ARSENAL_DATA_DIR", folder.path());
    let mut shop =
        Shop(command.env("XDG_RUNTIME_DIR", folder.path()).stderr(Stdio::piped()).spawn().unwrap());
    let line = BufReader::new(shop.0.stderr.take().unwrap()).lines().next().unwrap().unwrap();
    let address =
        line.trim_start_matches("Arsenal: ").split("/#").next().unwrap().trim_end_matches('/');
    let bearer =
        format!("Bearer {}", fs::read_to_string(folder.path().join("token")).unwrap().trim());
    let top = |kind: &str, actor: &str| {
        let start = ureq::post(format!("{address}/api/v1/cluster/profiles"))
            .header("authorization", &bearer);
        let plan = json!({ "kind": kind, "type": actor, "duration_ms": 2000 });
        let run: Value = start.send_json(plan).unwrap().body_mut().read_json().unwrap();
        let get = |path: String| -> Value {
            let request =
                ureq::get(format!("{address}/api/v1/{path}")).header("authorization", &bearer);
            request.call().unwrap().body_mut().read_json().unwrap()
        };
        let run = get(format!("operations/runs/{}?wait_ms=30000", run["id"].as_str().unwrap()));
        let id = run["result"]["id"].as_str().expect("the profile has succeeded");
        get(format!("cluster/profiles/{id}?own_code=true"))["functions"].clone()
    };
    assert_eq!(top("cpu", "*")[0]["function"], "slow_shop::catalogue::best_discount");
    assert_eq!(
        top("allocations", "Catalogue")[0]["function"],
        "slow_shop::catalogue::article_names"
    );
    let waits = top("waits", "Checkout");
    let lock =
        waits.as_array().unwrap().iter().find(|row| row["waits_for"] == "lock").expect("a lock");
    let line =
        include_str!("../src/checkout.rs").lines().position(|line| line.contains(".lock().await"));
    assert_eq!(lock["place"], format!("slow-shop/src/checkout.rs:{}", line.unwrap() + 1));
}
