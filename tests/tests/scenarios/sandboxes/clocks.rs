//! Nodes with wrong clocks.

use std::time::Duration;

use arsenal_cluster::network::sim::LinkConditions;
use serde_json::json;

use super::{Lab, SANDBOXES, definition};
use crate::stage::Request;

/// Starts nodes of which these are two hours ahead.
fn with_ahead(slots: &[usize]) -> Lab {
    let mut lab = Lab::with(|_, builder| builder);
    for slot in slots {
        lab.0.set_ahead(*slot, Duration::from_hours(2));
    }
    lab.started()
}

#[test]
fn one_wrong_clock_does_not_change_the_life_of_a_sandbox() {
    // The clock of `b` is ahead, and then behind.
    for ahead in [&[1][..], &[0, 2]] {
        let mut lab = with_ahead(ahead);
        let living = |seconds: u32| definition(1, &json!({ "time_to_live_s": seconds }));
        let mut ids = vec![
            lab.create(0, living(40)),
            lab.create(1, living(40)),
            lab.create(0, living(3_600)),
        ];
        lab.ok(
            1,
            &Request::post(
                format!("{SANDBOXES}/{}/extend", ids[2]),
                json!({ "time_to_live_s": 40 }),
            ),
        );
        lab.pass(Duration::from_secs(37));
        assert!(ids.iter().all(|id| lab.record(0, id).is_some()), "{ahead:?}");
        lab.pass(Duration::from_secs(10));
        ids.retain(|id| lab.record(0, id).is_some());
        assert_eq!(ids, Vec::<String>::new(), "{ahead:?}");
    }
}

#[test]
fn of_two_clocks_both_must_have_reached_the_end() {
    let mut lab = with_ahead(&[1]);
    let id = lab.create(0, definition(1, &json!({ "time_to_live_s": 3_600 })));
    lab.0.world_mut().kill(2);
    lab.pass(Duration::from_secs(30));
    assert!(lab.record(0, &id).is_some());
}

#[test]
fn gossip_that_is_refused_for_a_wrong_clock_is_no_finding_of_its_own() {
    let mut lab = with_ahead(&[2]);
    // Simulated datagrams have no seal that would refuse them.
    for other in [0, 1] {
        lab.0.world().links().set(
            2,
            other,
            LinkConditions { loss: 1.0, ..LinkConditions::default() },
        );
    }
    lab.pass(Duration::from_secs(20));
    let shares = lab.ok(0, &Request::get("/api/v1/cluster/findings/shares"));
    assert_eq!(shares["data"]["a"]["unheard"], json!(["c"]));
    let body = lab.ok(0, &Request::get("/api/v1/cluster/findings"));
    let ids: Vec<_> = body["findings"].as_array().unwrap().iter().map(|one| &one["id"]).collect();
    // On a simulated link, loss also delays the connection.
    assert_eq!(ids, [&json!("clock_skew:c"), &json!("voters_too_far")]);
}
