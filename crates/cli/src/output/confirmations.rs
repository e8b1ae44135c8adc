//! The sentences that stand for the whole answer of a built-in change, where the answer has nothing else that people need.

use super::{line::cell, tree::Tree};

/// Returns the sentences for an answer; `None` if the answer is to be shown.
pub(super) fn of(operation: &str, answer: &Tree) -> Option<Vec<String>> {
    let text = |name: &str| answer.get(name).map_or_default(cell);
    let sentence = match operation {
        "alert.acknowledge" => format!("The alert {} is acknowledged.", text("id")),
        "alert.test" => return Some(answer.items()?.iter().map(delivery).collect()),
        "silence.delete" => format!("The silence {} has ended.", text("id")),
        "supervisor.drain" | "supervisor.undrain" => match text("drained") {
            nodes if nodes.is_empty() => String::from("All nodes take children again."),
            nodes => format!(
                "Drained: {nodes}. `child list` shows where the children run. Actors that are neither children nor entities stay."
            ),
        },
        // The answer has the child as it was, which reads as if it still ran.
        "supervisor.terminate_child" => format!("The child {} is deleted.", text("name")),
        "trouble.delete" => String::from("The sample problems have ended."),
        _ => return None,
    };
    Some(vec![sentence])
}

/// Says what has become of the test notification for one receiver.
fn delivery(receiver: &Tree) -> String {
    let target = receiver.get("target").map_or_default(cell);
    match receiver.get("error").filter(|error| !error.is_empty()) {
        Some(error) => format!("Not delivered to {target}: {}", cell(error)),
        None => format!("Delivered to {target}."),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_test_notification_says_for_each_receiver_whether_it_arrived() {
        let answer =
            json!([{ "target": "a", "error": null }, { "target": "b", "error": "status 500" }]);
        let sentences = of("alert.test", &serde_json::from_value(answer).unwrap()).unwrap();
        assert_eq!(sentences, ["Delivered to a.", "Not delivered to b: status 500"]);
    }

    #[test]
    fn a_deleted_child_is_not_shown_as_running() {
        let answer = serde_json::from_value(json!({ "name": "visits", "state": "running" }));
        let sentences = of("supervisor.terminate_child", &answer.unwrap()).unwrap();
        assert_eq!(sentences, ["The child visits is deleted."]);
    }
}
