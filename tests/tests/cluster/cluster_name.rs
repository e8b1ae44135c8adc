//! Clusters with names: whom they refuse, and where the name shows.

use serde_json::json;

use crate::harness::{Client, Cluster, Dev, Receiver, SANDBOXES, until};

const STATUS: &str = "/api/v1/cluster/status";

fn until_refuses(node: &Client, why: &str) {
    until(&format!("the node says {why}"), || {
        let connections = node.get("/api/v1/cluster/connections").ok(200);
        let failures = connections["failures"].as_array().unwrap();
        let says_why = failures.iter().any(|failure| {
            failure["code"] == "other_cluster" && failure["reason"].as_str().unwrap().contains(why)
        });
        let is_counted = connections["refused"]["connections"]["other_cluster"] != 0;
        if says_why && is_counted { Ok(()) } else { Err(connections.to_string()) }
    });
}

/// Both clusters have the same secret and the same node names, as copies of one configuration do.
#[test]
fn two_clusters_with_different_names_refuse_each_other_and_say_why() {
    let (mut prod, mut test) = (Cluster::planned(2), Cluster::planned(2));
    for node in ["a", "b"] {
        prod.start_node_with(node, &["--cluster-name", "prod", "--join", &test.address("a")]);
    }
    // Two nodes with one name that start in the same millisecond take each other for themselves.
    prod.until_whole();
    for node in ["a", "b"] {
        test.start_node_with(node, &["--cluster-name", "test", "--join", &prod.address("a")]);
    }
    for (cluster, name, other) in [(&prod, "prod", "test"), (&test, "test", "prod")] {
        cluster.until_whole();
        let why = format!("belongs to the cluster `{other}`, and this node to `{name}`");
        until_refuses(cluster.node("a"), &why);
        let dropped = format!("dropped gossip of the cluster `{other}`");
        until("a has logged both refusals", || {
            let log = cluster.process("a").output();
            if log.contains(&why) && log.contains(&dropped) { Ok(()) } else { Err(log) }
        });
        assert_eq!(cluster.node("b").get(STATUS).ok(200)["cluster_name"], name);
        assert_eq!(cluster.seen("a", "b")["cluster_address"], cluster.address("b"));
        cluster.until_whole();
    }
}

#[test]
fn a_development_cluster_and_its_isolated_sandboxes_work_with_a_name() {
    let dev = Dev::start(&["--nodes", "2", "--no-demo", "--cluster-name", "lab"]);
    assert_eq!(dev.node(1).get(STATUS).ok(200)["cluster_name"], "lab");
    let token = dev.until_printed("token ");
    let token = std::fs::read_to_string(token.split_whitespace().last().unwrap()).unwrap();
    let port = dev.node(0).address().rsplit_once(':').unwrap().1.parse().unwrap();
    let a = Client::new(port, token.trim());
    let children = json!([{ "blueprint": "counter", "count": 2 }]);
    let body = json!({ "name": "apart", "isolation": "process", "children": children });
    assert_eq!(a.post(SANDBOXES, &body).ok(201)["state"], "running");
}

#[test]
fn a_webhook_gets_the_name_the_labels_and_its_address_as_it_was_meant() {
    let webhook = Receiver::start(0);
    let mut cluster = Cluster::planned(1);
    let address = format!("http://u:p%40ss@{}/x?tags=a,b", webhook.address);
    let further =
        ["--alert-webhook", &address, "--cluster-name", "prod", "--alert-label", "team=shop"];
    cluster.start_node_with("a", &further);
    cluster.until_whole();
    cluster.node("a").post("/api/v1/health/alerts/test", &json!({})).ok(200);
    let taken = until("the test arrives", || webhook.taken().pop().ok_or_else(String::new));
    assert!(taken.head.starts_with("post /x?tags=a,b "), "{}", taken.head);
    // `u:p@ss` in base64, in lower case like the whole head.
    assert!(taken.head.contains("authorization: basic dtpwqhnz"), "{}", taken.head);
    assert_eq!(taken.json()["labels"], json!({ "cluster": "prod", "team": "shop" }));
    assert_eq!(taken.json()["text"], "[prod] Test: node a can notify you of alerts.");
}
