//! Alerts for the tests of this folder.

use arsenal_node::alerts::Alert;
use serde_json::json;

/// Returns the critical alert `node_down:c`, which fired and perhaps ended at these seconds.
pub(super) fn alert(fired: i64, ended: Option<i64>) -> Alert {
    let alert = json!({
        "id": "node_down:c", "is_firing": ended.is_none(), "since": "", "raised_by": "a",
        "fired_at_ms": fired * 1000, "ended_at_ms": ended.map(|ended| ended * 1000),
        "changed_at_ms": ended.unwrap_or(fired) * 1000,
        "finding": {
            "id": "node_down:c", "code": "node_down", "level": "critical", "summary": "Node c is down",
            "nodes": ["c"], "evidence": "", "numbers": {}, "meaning": "", "advice": "", "next": [],
        },
    });
    serde_json::from_value(alert).unwrap()
}
