//! The data directories of the last release open whole.

use std::fs;

use arsenal_test_support::{LAST_RELEASE, released_state};
use serde_json::Value;

use crate::{
    harness::{Client, Cluster, SANDBOXES, until},
    released::run,
};

#[test]
fn a_cluster_of_the_last_release_keeps_all_that_it_had() {
    let Some(state) = released_state(LAST_RELEASE) else { return };
    let mut cluster = Cluster::planned(3);
    let folder = cluster.folder().to_owned();
    // The nodes have other ports now, and must not dial the old ones.
    let archive = state.join("data.tar.gz");
    run(&format!("tar xzf {} -C {} --exclude=peers", archive.display(), folder.display()));
    for name in cluster.names() {
        cluster.start_node(&name);
    }
    cluster.until_whole();
    let using =
        |file| cluster.node("a").using(fs::read_to_string(folder.join(file)).unwrap().trim());
    let admin = using("token");

    until_listed(&admin, "/api/v1/supervisor/children?limit=100", "kept-11");
    until_listed(&admin, "/api/v1/supervisor/groups", "kept");
    until_listed(&admin, SANDBOXES, "kept");
    until_listed(&admin, "/api/v1/cluster/experiments", "20261230-051114-123-a");

    let thresholds = admin.read("/api/v1/health/thresholds").ok(200);
    let mailbox = thresholds.as_array().unwrap().iter().find(|row| row["name"] == "mailbox_depth");
    assert_eq!(mailbox.unwrap()["warning"], 777);
    let rule = admin.read("/api/v1/health/remedies/stuck-handler").ok(200).to_string();
    assert!(rule.contains(r#""mode":"ask""#) && rule.contains(r#""after_s":77"#), "{rule}");

    using("token-valid").read("/api/v1/caller").ok(200);
    assert_eq!(using("token-revoked").read("/api/v1/caller").status, 401);
    let audits = admin.read("/api/v1/access/audit/verification").ok(200).to_string();
    assert!(
        audits.contains(r#""intact":true"#) && !audits.contains(r#""intact":false"#),
        "{audits}"
    );
}

/// Waits until the answer of a list has this text as a value.
fn until_listed(client: &Client, path: &str, wanted: &str) {
    until(&format!("{path} has {wanted}"), || {
        let answer = client.read(path).text();
        if answer.contains(&Value::from(wanted).to_string()) { Ok(()) } else { Err(answer) }
    });
}
