//! Answers that stay true, and shares that end, although messages are lost.

use std::time::Duration;

use arsenal_cluster::node::Node;
use serde_json::json;

use super::{Lab, PATIENCE, SANDBOXES, definition, delete, scale};
use crate::stage::Request;

impl Lab {
    fn leader(&self) -> usize {
        let leads = |node: &Node| node.runtime().directory().agreement().leads();
        (0..3).find(|slot| self.0.world().node(*slot).is_some_and(leads)).unwrap()
    }

    /// Cuts a node off from the others.
    fn isolate(&mut self, slot: usize) {
        self.0.world().links().cut(&[slot], &[(slot + 1) % 3, (slot + 2) % 3]);
    }

    /// Starts a share as a creator does, before the voters know its sandbox.
    fn start_share(&mut self, slot: usize, id: &str) {
        let body = json!({ "node": self.0.world().name(slot), "sandbox": id, "owner_generation": self.0.world().generation(0),
            "children": [{ "blueprint": "brood", "first": 7, "count": 1 }] });
        let start = |node: &Node| {
            let context = node.parts().own_context(PATIENCE);
            async move { context.invoke::<serde_json::Value>("sandbox.start_share", &body).await }
        };
        self.0.ask(slot, PATIENCE, start).unwrap().unwrap();
    }
}

#[test]
fn a_change_that_the_voters_may_still_make_is_not_said_to_be_refused() {
    let requests: [fn(&str, &str) -> Request; 4] = [
        |_, node| Request::post(SANDBOXES, definition(1, &json!({ "nodes": [node] }))),
        |id, _| scale(id, 5),
        |id, _| delete(id),
        |_, _| Request {
            method: "PUT",
            ..Request::post(
                "/api/v1/health/thresholds/mailbox_depth",
                json!({ "warning": 5, "critical": 9 }),
            )
        },
    ];
    let mut lab = Lab::start();
    for request in requests {
        let id = lab.create(0, definition(1, &json!({})));
        lab.pass(Duration::from_secs(1));
        let leader = lab.leader();
        let request = request(&id, lab.0.world().name(leader).unwrap().as_str());
        // The leader has the command in its log, and would decide on it if it were elected again.
        lab.isolate(leader);
        let answer = lab.ask(leader, &request);
        assert_eq!(answer.code(), "distributed_timeout", "{request:?}: {}", answer.body);
        lab.0.world().links().heal();
        lab.pass(Duration::from_secs(12));
    }
}

#[test]
fn a_node_with_an_old_copy_does_not_acknowledge_a_change_to_its_old_value() {
    let mut lab = Lab::start();
    let id = lab.create(0, definition(3, &json!({})));
    lab.pass(Duration::from_secs(1));
    let (leader, behind) = (lab.leader(), (lab.leader() + 1) % 3);
    lab.isolate(behind);
    lab.ask(leader, &scale(&id, 5).within(Duration::from_millis(500)));
    assert_eq!(lab.record(leader, &id).unwrap()["children"][0]["count"], 5);
    let answer = lab.ask(behind, &scale(&id, 3));
    assert_eq!(answer.code(), "distributed_timeout", "{}", answer.body);
}

#[test]
fn a_share_ends_whose_node_never_saw_a_record_with_it() {
    let mut lab = Lab::start();
    // The first was rescheduled, and the second deleted, while `c` was cut off.
    lab.start_share(2, "a-00000001");
    lab.start_share(2, "a-00000002");
    lab.put("a-00000001", &super::record("a-00000001", ["a", "b"], &json!({})));
    lab.until("the first ends", |lab| lab.processes() == [2, 2, 1]);
    lab.until("the second ends", |lab| lab.processes() == [2, 2, 0]);
}
