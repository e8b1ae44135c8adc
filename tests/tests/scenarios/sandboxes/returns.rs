//! Nodes that return with an old copy of the records, or with none.

use std::time::Duration;

use serde_json::json;

use super::{Lab, PATIENCE, definition, delete, scale};
use crate::stage::Request;

const CHILDREN: &str = "/api/v1/supervisor/children";

/// Starts `c` again with a disk so slow that it sees the others long before it has their decisions. Returns the largest
/// number of processes that it runs in the next ten seconds.
fn most_after_return(lab: &mut Lab) -> usize {
    lab.0.disk(2).set_sync_ms(1_200..=1_200);
    lab.0.start(2).unwrap();
    let counts = (0..500).map(|_| {
        lab.pass(Duration::from_millis(20));
        lab.processes()[2]
    });
    counts.max().unwrap()
}

/// Lets the voters make more decisions than one message carries. Each backup is one.
fn lengthen_log(lab: &mut Lab) {
    for _ in 0..300 {
        lab.ok(0, &Request::get("/api/v1/supervisor/backup"));
    }
}

#[test]
fn a_node_that_returns_starts_no_sandbox_that_was_deleted_meanwhile() {
    let mut lab = Lab::start();
    let on_c = json!({ "nodes": ["c"] });
    let [deleted, _] = [9, 2].map(|count| lab.create(0, definition(count, &on_c)));
    lab.0.world_mut().kill(2);
    lab.pass(Duration::from_secs(3));
    lab.ok(0, &delete(&deleted));
    assert_eq!(most_after_return(&mut lab), 2);
}

#[test]
fn a_node_that_has_lost_its_disk_starts_a_sandbox_at_its_last_size() {
    let mut lab = Lab::start();
    let id = lab.create(0, definition(9, &json!({ "nodes": ["c"] })));
    lengthen_log(&mut lab);
    lab.ok(0, &scale(&id, 2));
    lab.0.world_mut().kill(2);
    lab.0.disk(2).lose();
    assert_eq!(most_after_return(&mut lab), 2);
}

#[test]
fn a_node_that_returns_starts_no_child_that_was_deleted_meanwhile() {
    let mut lab = Lab::start();
    // So many that `c` is responsible for starting some.
    for number in 0..12 {
        let child = json!({ "name": format!("p{number}"), "blueprint": "counter", "nodes": ["c"] });
        lab.ok(0, &Request::post(CHILDREN, child));
    }
    lab.0.world_mut().kill(2);
    lab.pass(Duration::from_secs(3));
    lengthen_log(&mut lab);
    for number in 1..12 {
        lab.ok(0, &Request { method: "DELETE", ..Request::get(format!("{CHILDREN}/p{number}")) });
    }
    assert_eq!(most_after_return(&mut lab), 1);
}

#[test]
fn nodes_that_start_leave_its_children_to_a_node_of_which_gossip_says_that_it_has_left() {
    let mut lab = Lab::with(|slot, builder| if slot == 3 { builder.observer() } else { builder });
    let witness = lab.0.add("d".parse().unwrap());
    lab.0.start(witness).unwrap();
    let mut lab = lab.started();
    // The witness hears that `c` leaves, but not that it returns.
    lab.0.ask(2, PATIENCE, |node| node.leave_within(PATIENCE)).unwrap();
    lab.pass(Duration::from_secs(2));
    lab.0.world_mut().kill(2);
    lab.0.world().links().cut(&[witness], &[0, 1, 2]);
    lab.0.start(2).unwrap();
    lab.pass(Duration::from_secs(10));

    let on_others = |lab: &mut Lab, action: &str| {
        for node in ["a", "b"] {
            lab.ok(
                0,
                &Request::post(format!("/api/v1/supervisor/nodes/{node}/{action}"), json!({})),
            );
        }
    };
    on_others(&mut lab, "drain");
    for number in 0..12 {
        let child = json!({ "name": format!("p{number}"), "blueprint": "counter" });
        lab.ok(0, &Request::post(CHILDREN, child));
    }
    on_others(&mut lab, "undrain");
    assert_eq!(lab.processes(), [0, 0, 12]);

    for slot in [0, 1] {
        lab.0.world_mut().kill(slot);
    }
    lab.0.world().links().heal();
    lab.0.world().links().cut(&[2], &[0, 1, witness]);
    for slot in [0, 1] {
        lab.0.start(slot).unwrap();
    }
    lab.until("a and b have sessions", |lab| {
        let nodes = [0, 1].map(|slot| lab.0.world().node(slot).unwrap());
        nodes.iter().all(|node| node.runtime().directory().agreement().session().is_some())
    });
    lab.pass(Duration::from_millis(500));
    assert_eq!(lab.processes(), [0, 0, 12]);
}

#[test]
fn a_node_without_a_copy_salvages_no_empty_backup() {
    let mut lab = Lab::with(|_, builder| builder);
    lab.0.start(0).unwrap();
    lab.pass(Duration::from_secs(1));
    assert_eq!(lab.ask(0, &Request::get("/api/v1/supervisor/salvage")).code(), "conflict");
}
