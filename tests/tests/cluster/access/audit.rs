//! What the audit records, and that it lasts.

use std::{collections::BTreeSet, env, fs, sync::mpsc::channel, thread};

use serde_json::{Value, json};

use super::{AUDIT, TOKENS, create, endings::sign_in, revoke, until_told};
use crate::harness::{Answer, Client, Cluster, until};

const NOTE: &str = "/api/v1/test/note";

/// Returns the matching entries of all pages, the newest first.
fn entries(admin: &Client, query: &str) -> Vec<Value> {
    let (mut all, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = admin.read(&format!("{AUDIT}?{query}{cursor}")).ok(200)["data"].clone();
        all.extend(page["items"].as_array().unwrap().iter().cloned());
        let Some(next) = page["next_cursor"].as_str() else { return all };
        cursor = format!("&cursor={next}");
    }
}

fn checks(admin: &Client) -> Vec<Value> {
    admin.read(&format!("{AUDIT}/verification")).ok(200)["data"]["items"]
        .as_array()
        .unwrap()
        .clone()
}

fn problems(admin: &Client) -> Vec<Value> {
    checks(admin).iter().flat_map(|check| check["problems"].as_array().unwrap().clone()).collect()
}

fn note(client: &Client, text: &str) -> Answer {
    client.post(NOTE, &json!({ "text": text }))
}

#[test]
fn one_search_tells_who_did_what_on_all_nodes_and_an_edit_is_found() {
    let cluster = Cluster::start_all_with(2, &["--log", "error"]);
    let [a, b] = ["a", "b"].map(|name| cluster.node(name));
    a.post("/api/v1/simulation", &json!({ "node_count": 1 })).ok(201);
    let ann = create(a, "ann", &json!({ "role": "operate" }));
    let first = note(&b.using(ann.token()), "real");
    let post = |header, value| {
        a.request("POST", NOTE).header(header, value).json(&json!({ "text": header }))
    };
    let (cookie, bearer) = (sign_in(&ann), format!("Bearer {}", ann.token()));
    post("cookie", &cookie).header("arsenal-csrf", "1").send().ok(200);
    post("arsenal-mode", "simulated").header("authorization", &bearer).send().ok(200);
    post("arsenal-dry-run", "true").header("authorization", &bearer).send();
    let call = json!({ "name": "call_operation", "arguments": { "operation": "note.note", "arguments": { "text": "tool" } } });
    let message = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call });
    ann.request("POST", "/mcp")
        .with_token()
        .header("accept", "application/json, text/event-stream")
        .json(&message)
        .send();
    ann.post(NOTE, &json!({})).problem(422, "invalid_input");
    b.using(ann.token()).read(AUDIT).problem(403, "forbidden");

    let by_ann = entries(b, "by=ann&limit=2");
    let line = |entry: &Value| {
        let fields =
            ["/node", "/kind", "/surface", "/operation", "/arguments/text", "/mode", "/outcome"];
        fields.map(|field| entry.pointer(field).and_then(Value::as_str).unwrap_or("-")).join(" ")
    };
    let expected = [
        "b change http note.note real cluster ok",
        "a sign_in http - - cluster ok",
        "a change browser note.note cookie cluster ok",
        "a change http note.note arsenal-mode simulated ok",
        "a change mcp note.note tool cluster ok",
        "a refusal http note.note - cluster invalid_input",
        "b refusal http audit.list - cluster forbidden",
    ];
    assert_eq!(by_ann.iter().rev().map(line).collect::<Vec<_>>(), expected);
    assert!(
        by_ann.iter().all(|entry| entry["by"] == "token:ann" && entry["address"] == "127.0.0.1")
    );
    assert_eq!(by_ann[6]["request_id"], first.header("arsenal-request-id"));

    let refusal = a.delete(&format!("{TOKENS}/{}", ann.token())).problem(422, "invalid_input");
    assert!(refusal.to_string().contains("give its name, or its id"), "{refusal}");
    assert!(!refusal["violations"].to_string().contains(&ann.token()[21..]));
    assert_eq!(entries(a, &format!("text={}", &ann.token()[21..])).len(), 0);
    revoke(a, &ann.token()[4..20]);
    note(&ann, "too late").problem(401, "unauthenticated");
    assert_eq!(entries(a, "by=ann&outcome=unauthenticated&since=1h").len(), 1);
    filters_are_understood_or_refused(a);

    assert_eq!(problems(a), [""; 0]);
    let file = cluster.folder().join("b/audit/changes-000000000001.jsonl");
    fs::write(&file, fs::read_to_string(&file).unwrap().replace("token:ann", "token:bob")).unwrap();
    assert_eq!(problems(a), ["entry 1 was changed"]);
}

/// Checks the filters on a cluster in which the token `ann` was created, used and revoked.
fn filters_are_understood_or_refused(admin: &Client) {
    let count = |query: &str| entries(admin, query).len();
    assert_eq!(count("operation=token+create&outcome=OK&until=4000000000"), 1);
    assert_eq!(count("operation==no.such"), 0);
    let by_token_file = entries(admin, "by==token");
    assert!(!by_token_file.is_empty() && by_token_file.iter().all(|entry| entry["by"] == "token"));
    let by_ann = count("by=token:ann");
    let ann2 = create(admin, "ann2", &json!({ "role": "read" }));
    assert_eq!(ann2.read(AUDIT).status, 403);
    assert_eq!(count("by=token:ann"), by_ann);
    assert_eq!(count("by=token:an"), by_ann + 1);
    assert_eq!((count("by==ann"), count("by=ANN")), (by_ann, by_ann + 1));
    assert_eq!(count("kind=refusal&operation=process.list"), 0);

    for (query, hint) in [
        ("operation=token.creat", "did you mean `token.create`?"),
        ("outcome=403", "did you mean `forbidden`?"),
        ("since=2027", "write `2027-01-01` or `2027s`"),
        ("since=1h&until=2h", "must be later than `since`"),
        ("by=", "must not be empty"),
        ("by=ann,bob", "no list or pattern"),
        ("by=an*", "no list or pattern"),
        ("since=0", "`0` means now"),
        ("kind=change&operation=process.list", "`process.list` only reads"),
        ("operation=process.list&outcome=ok", "`process.list` only reads"),
        ("kind=refusal&outcome=ok", "only a `change` or a `sign_in` has the outcome `ok`"),
    ] {
        let refusal = admin.read(&format!("{AUDIT}?{query}"));
        assert!(refusal.status == 422 && refusal.text().contains(hint), "{}", refusal.text());
    }
}

#[test]
fn a_flood_of_refusals_pushes_out_only_refusals() {
    let cluster = Cluster::start_all_with(1, &["--audit-mib", "1"]);
    let admin = cluster.node("a");
    note(admin, "before").ok(200);
    let stranger = admin.using("wrong");
    until("the first refusals are dropped", || {
        (0..300).for_each(|_| assert_eq!(note(&stranger, "flood").status, 401));
        let oldest = entries(admin, "kind=refusal&limit=200").pop().unwrap();
        if oldest["sequence"] == 1 { Err(oldest.to_string()) } else { Ok(()) }
    });
    assert_eq!(entries(admin, "kind=change&text=before").len(), 1);
    assert_eq!(problems(admin), [""; 0]);
}

#[test]
#[cfg(target_os = "linux")]
fn on_a_full_disk_a_change_says_that_it_is_unwritten_or_is_refused() {
    for (flags, is_strict) in [(&["--audit", "on"], false), (&["--audit", "strict"], true)] {
        let cluster = Cluster::start_all_with(1, flags);
        let admin = cluster.node("a");
        note(admin, "before").ok(200);
        let file = cluster.folder().join("a/audit/changes-000000000001.jsonl");
        let aside = cluster.folder().join("aside");
        fs::rename(&file, &aside).unwrap();
        std::os::unix::fs::symlink("/dev/full", &file).unwrap();
        let answer = note(admin, "meanwhile");
        if is_strict {
            answer.problem(503, "node_unavailable");
        } else {
            assert_eq!((answer.status, answer.header("arsenal-audit")), (200, "unwritten"));
        }
        assert!(admin.get("/metrics").text().contains("arsenal_audit_failing 1"));
        assert!(
            admin
                .get("/api/v1/cluster/findings")
                .text()
                .contains("the audit log cannot be written")
        );
        fs::rename(&aside, &file).unwrap();
        note(admin, "afterwards").ok(200);
        assert_eq!((&checks(admin)[0]["omitted"], problems(admin).len()), (&json!(1), 0));
        let log = until("the log has caught up", || {
            Some(cluster.process("a").output())
                .filter(|log| log.contains("afterwards"))
                .ok_or_else(String::new)
        });
        assert_eq!(log.contains("meanwhile"), !is_strict);
    }
}

/// A pipe that nobody reads stands for the disk: whoever opens it for writing waits for ever.
#[test]
#[cfg(target_os = "linux")]
fn on_a_disk_that_hangs_changes_and_reads_are_still_answered() {
    let cluster = Cluster::start(1);
    let admin = cluster.node("a");
    // After the first entries, a thread of the requests writes the next one.
    for text in ["first", "second"] {
        note(admin, text).ok(200);
    }
    let file = cluster.folder().join("a/audit/changes-000000000001.jsonl");
    fs::remove_file(&file).unwrap();
    assert!(std::process::Command::new("mkfifo").arg(&file).status().unwrap().success());
    for text in ["meanwhile", "later"] {
        let answer = note(admin, text);
        assert_eq!((answer.status, answer.header("arsenal-audit")), (200, "unwritten"));
    }
    assert!(admin.get("/api/v1/cluster/findings").text().contains("the disk does not answer"));
}

/// `ARSENAL_ROUNDS` sets the number of rounds.
#[test]
fn no_kill_loses_the_entry_of_an_acknowledged_change() {
    let rounds: usize = env::var("ARSENAL_ROUNDS").map_or(6, |text| text.parse().unwrap());
    let (mut cluster, mut acknowledged) = (Cluster::planned(1), BTreeSet::new());
    for round in 0..rounds {
        // Segments of 1 MiB, so that kills also meet their change.
        cluster.start_node_with("a", &["--log", "error", "--audit-mib", "16"]);
        let (admin, (done, answers)) = (cluster.node("a").clone(), channel());
        until_told(&admin, "admin");
        thread::scope(|scope| {
            for (client, done) in std::iter::repeat_n(done, 4).enumerate() {
                let admin = &admin;
                scope.spawn(move || {
                    for text in (0..u32::MAX).map(|number| format!("{round}.{client}.{number}")) {
                        let request =
                            admin.request("POST", NOTE).with_token().json(&json!({ "text": text }));
                        let Ok(answer) = request.try_send() else { return };
                        answer.ok(200);
                        done.send(text).unwrap();
                    }
                });
            }
            acknowledged.extend(answers.iter().take(1 + round * 37 % 100));
            cluster.kill("a");
        });
        acknowledged.extend(answers.iter());
    }
    cluster.start_node("a");
    let admin = cluster.node("a");
    until_told(admin, "admin");
    assert_eq!(problems(admin), [""; 0]);
    let recorded = entries(admin, "operation=note.note&outcome=ok&limit=200");
    let recorded: BTreeSet<_> = recorded
        .iter()
        .map(|entry| entry["arguments"]["text"].as_str().unwrap().to_owned())
        .collect();
    println!("{rounds} rounds: {} acknowledged, {} recorded", acknowledged.len(), recorded.len());
    assert_eq!(acknowledged.difference(&recorded).next(), None);
}
