//! What named tokens may do, and what becomes of them in restarts, restores and upgrades.

use arsenal_test_support::released_state;
use serde_json::{Value, json};

use super::{CALLER, TOKENS, create, dry_runs, revoke, try_create, until_told};
use crate::{
    harness::{Client, Cluster, SANDBOXES, command, create_counters, violations},
    released::start_released,
};

fn names(client: &Client) -> Vec<Value> {
    let listed = client.read(TOKENS).ok(200);
    listed["items"].as_array().unwrap().iter().map(|token| token["name"].clone()).collect()
}

#[test]
fn nobody_creates_more_than_they_have_and_what_they_created_ends_with_them() {
    let cluster = Cluster::start(1);
    let admin = cluster.node("a");
    let bad =
        try_create(admin, "Ann", &json!({ "role": "read", "ttl": "soon", "scopes": ["proces"] }));
    assert_eq!(violations(&bad.problem(422, "invalid_input")).len(), 3);
    assert!(bad.text().contains("but is `Ann`") && bad.text().contains("not `soon`"));
    scopes_that_allow_nothing_are_refused(admin);
    let scopes = ["token", "cluster", "silence", "process.list"];
    let ann = create(admin, "ann", &json!({ "role": "operate", "ttl": "2d", "scopes": scopes }));
    let bob = create(admin, "bob", &json!({ "role": "admin" }));
    for more in [
        json!({ "role": "admin", "scopes": ["cluster"] }),
        json!({ "role": "read" }),
        json!({ "role": "read", "scopes": ["*"] }),
        json!({ "role": "read", "scopes": ["process"] }),
        json!({ "role": "read", "scopes": ["metrics"] }),
        json!({ "role": "operate", "scopes": ["cluster.set_mode"] }),
        json!({ "role": "operate", "scopes": ["silence.all"] }),
        json!({ "role": "read", "scopes": ["cluster"], "ttl": "3d" }),
        json!({ "role": "read", "scopes": ["cluster"], "ttl": "never" }),
    ] {
        assert_eq!(try_create(&ann, "more", &more).status, 403, "{more}");
    }
    let agent =
        create(&ann, "agent", &json!({ "role": "operate", "scopes": ["token", "cluster.status"] }));
    let tool = create(&agent, "tool", &json!({ "role": "read", "scopes": ["cluster.status"] }));
    try_create(admin, "ann", &json!({ "role": "read" })).problem(409, "conflict");
    assert_eq!(names(&ann), ["agent", "ann", "tool"]);
    ann.delete(&format!("{TOKENS}/bob")).problem(404, "not_found");

    // A sign-in code and a restore would be other ways to a token without limits.
    bob.post("/-/session/codes", &json!({})).problem(403, "forbidden");
    let mut backup = admin.read("/api/v1/supervisor/backup").ok(200);
    assert!(!backup.to_string().contains(&ann.token()[21..]));
    backup["replace"] = true.into();
    bob.post("/api/v1/supervisor/restore", &backup).problem(403, "forbidden");

    assert_eq!(revoke(&bob, "ann")["revoked"], json!(["ann", "agent", "tool"]));
    admin.post("/api/v1/supervisor/restore", &backup).ok(200);
    create(admin, "ann", &json!({ "role": "read" })).read(CALLER).ok(200);
    for ended in [ann, agent, tool] {
        ended.read(CALLER).problem(401, "unauthenticated");
    }
}

/// Checks scopes that are words for a set of scopes, or that need a higher role.
fn scopes_that_allow_nothing_are_refused(admin: &Client) {
    for (role, scopes, message) in [
        ("read", "process.stop", "`process.stop` needs the role `operate`"),
        (
            "monitor",
            "audit,token",
            "`audit` needs the role `admin`, `token` needs the role `operate`",
        ),
        ("read", "all", "write `*` for everything that the role allows"),
        ("read", "none", "the scope `caller` allows only what every token may do"),
    ] {
        let refusal = try_create(admin, "idle", &json!({ "role": role, "scopes": [scopes] }));
        assert!(refusal.status == 422 && refusal.text().contains(message), "{}", refusal.text());
    }
    create(admin, "some", &json!({ "role": "read", "scopes": ["process.stop", "process.list"] }));
    create(admin, "least", &json!({ "role": "monitor", "scopes": ["caller"] }));
}

#[test]
fn no_command_loses_a_token_and_no_dry_run_approves_a_wrong_name() {
    let cluster = Cluster::start(1);
    let admin = cluster.node("a");
    let run = |line: &str| command(&cluster, line).output().unwrap();
    for flags in ["-o name", "--columns name", "--columns token,nope"] {
        let refused = run(&format!("token create ci --role read {flags}"));
        assert_eq!(refused.status.code(), Some(2), "{refused:?}");
    }
    assert_eq!(names(admin), [""; 0]);

    let created = run("token create ci --role admin --columns token,scopes");
    let printed = String::from_utf8(created.stdout).unwrap();
    assert!(printed.contains("token   ars_") && printed.contains("scopes  all"), "{printed}");

    let search = run("audit list --since 2026-01-01 --operation token.create -o jsonl");
    assert!(String::from_utf8(search.stderr).unwrap().contains("--since is read as UTC"));
    assert!(String::from_utf8(search.stdout).unwrap().contains("/tokens/ci"));

    let unknown = run(&format!("audit verify --hash {}", "a".repeat(64)));
    assert!(String::from_utf8(unknown.stderr).unwrap().contains("(no entry has the hash"));

    an_empty_variable_gives_no_rights(&cluster);
    dry_runs::agree_with_real_calls(admin);
}

#[test]
fn a_command_takes_the_role_viewer_for_read() {
    let cluster = Cluster::start(1);
    let created = command(&cluster, "token create ci --role viewer -o json").output().unwrap();
    assert!(created.status.success(), "{created:?}");
    let printed = String::from_utf8(created.stdout).unwrap();
    assert!(printed.contains(r#""role": "read""#), "{printed}");
}

/// Checks commands whose variable for the token is set but empty.
fn an_empty_variable_gives_no_rights(cluster: &Cluster) {
    for (variable, value) in [("ARSENAL_TOKEN", " "), ("ARSENAL_TOKEN_FILE", "")] {
        for (line, code) in [("token create x --role admin", 5), ("mcp", 0), ("top --once", 0)] {
            let mut command = command(cluster, line);
            let output = command.env_remove("ARSENAL_TOKEN").env(variable, value).output().unwrap();
            assert_eq!(output.status.code(), Some(code), "{line}: {output:?}");
            let note = format!("{variable} is set but empty");
            let has_note = String::from_utf8_lossy(&output.stderr).contains(&note);
            assert_eq!(has_note, line != "top --once", "{line}: {output:?}");
        }
    }
}

#[test]
fn scopes_allow_the_work_of_an_operation_and_a_monitor_sees_no_contents() {
    let cluster = Cluster::start(2);
    let admin = cluster.node("a");
    let lab = create(admin, "lab", &json!({ "role": "operate", "scopes": ["sandbox.create"] }));
    create_counters(&lab, 2, &["a", "b"]);
    lab.read("/metrics").problem(403, "forbidden");

    let usual = create(admin, "usual", &json!({ "role": "operate" }));
    let wide = create(
        admin,
        "wide",
        &json!({ "role": "operate", "scopes": ["*,silence.all", "cluster.set_mode"] }),
    );
    usual.post("/api/v1/health/silences", &json!({ "node": "b" })).ok(201);
    for (path, body, status) in
        [("health/silences", json!({}), 201), ("cluster/mode", json!({ "mode": "cluster" }), 200)]
    {
        usual.post(&format!("/api/v1/{path}"), &body).problem(403, "forbidden");
        wide.post(&format!("/api/v1/{path}"), &body).ok(status);
    }

    let arguments = json!({ "start": 987_654_321 });
    let child = json!({ "name": "till", "blueprint": "counter", "arguments": arguments });
    admin.post("/api/v1/supervisor/children", &child).ok(201);
    let process = json!({ "name": "loose", "blueprint": "counter", "arguments": arguments });
    admin.post("/api/v1/processes", &process).ok(201);
    let children = json!([{ "blueprint": "counter", "arguments": arguments }]);
    let sandbox = admin.post(SANDBOXES, &json!({ "name": "s", "children": children })).ok(201);
    let value = json!({ "value": 987_654_321 });
    admin.request("PUT", "/api/v1/registry/till/value").with_token().json(&value).send().ok(200);
    let wall = create(admin, "wall", &json!({ "role": "monitor" }));
    let one = format!("cluster/sandboxes/{}", sandbox["id"].as_str().unwrap());
    for path in [
        "processes/loose",
        "supervisor/children",
        "supervisor/children/till",
        "registry",
        "cluster/sandboxes",
        &one,
    ] {
        let shows = |client: &Client| {
            client.read(&format!("/api/v1/{path}")).ok(200).to_string().contains("987654321")
        };
        assert_eq!((shows(&usual), shows(&wall)), (true, false), "{path}");
    }
    assert_eq!(wall.read("/metrics").status, 200);
    wall.read("/api/v1/test/numbers").problem(403, "forbidden");
}

#[test]
fn a_node_without_the_others_knows_the_tokens_also_after_a_crash() {
    let mut cluster = Cluster::start(3);
    let admin = cluster.node("a").clone();
    let [kept, gone] = ["kept", "gone"].map(|name| {
        cluster.node("c").using(create(&admin, name, &json!({ "role": "operate" })).token())
    });
    let last_use = |asked: &Client| {
        asked.read(&format!("{TOKENS}?state=valid")).ok(200)["items"]
            .as_array()
            .unwrap()
            .last()
            .unwrap()["last_used_at"]
            .clone()
    };
    assert_eq!(last_use(&admin), Value::Null);
    kept.read(CALLER).ok(200);
    let used = last_use(&admin);
    assert!(used.is_string());
    cluster.kill("b");
    cluster.until_seen("a", "b", &["down"]);
    assert_eq!(revoke(&admin, "gone")["unanswered"], json!(["b"]));
    cluster.kill("c");
    cluster.kill("a");
    cluster.start_node("c");
    until_told(&gone, "was revoked");
    assert_eq!(last_use(cluster.node("c")), used);
    kept.read(CALLER).ok(200);
}

#[test]
fn token_files_and_sessions_work_throughout_an_upgrade_and_named_tokens_after_it() {
    let Some(state) = released_state("af27b3e") else { return };
    let mut cluster = Cluster::planned(3);
    let released = ["a", "b", "c"].map(|name| (name, start_released(&cluster, name, &state)));
    cluster.until_whole();
    cluster.until_voters_work();
    let admin = cluster.node("a").clone();
    let cookie = super::endings::sign_in(&admin);
    for (name, mut old) in released {
        if name != "a" {
            let refused =
                try_create(&admin, "ann", &json!({ "role": "read" })).problem(409, "conflict");
            assert!(
                refused["detail"]
                    .as_str()
                    .unwrap()
                    .contains(&format!("earlier release runs on {name}")),
                "{refused}"
            );
        }
        old.signal("TERM");
        assert_eq!(old.exit_code(), Some(0));
        cluster.start_node(name);
        cluster.until_whole();
        for node in ["a", "b", "c"].map(|name| cluster.node(name)) {
            node.post("/api/v1/health/silences", &json!({})).ok(201);
            assert_eq!(
                node.request("GET", CALLER).header("cookie", &cookie).send().ok(200)["role"],
                "admin"
            );
        }
    }
    let ann = create(&admin, "ann", &json!({ "role": "read" }));
    assert_eq!(cluster.node("c").using(ann.token()).read(CALLER).ok(200)["name"], "token:ann");
}

#[test]
fn a_revocation_names_a_stopped_node_and_outlives_a_restore() {
    let mut cluster = Cluster::start(3);
    let admin = cluster.node("a").clone();
    let gone = create(&admin, "gone", &json!({ "role": "admin" }));
    let mut backup = admin.read("/api/v1/supervisor/backup").ok(200);
    cluster.terminate("c");
    cluster.until_seen("a", "c", &["left"]);
    assert_eq!(revoke(&admin, "gone")["unanswered"], json!(["c"]));

    backup["replace"] = json!(true);
    let restored = admin.post("/api/v1/supervisor/restore", &backup).ok(200);
    assert_eq!(restored["valid_tokens"], Value::Null, "{restored}");
    std::fs::remove_dir_all(cluster.folder().join("c")).unwrap();
    cluster.start_node("c");
    cluster.until_whole();
    until_told(&cluster.node("c").using(gone.token()), "was revoked");
}
