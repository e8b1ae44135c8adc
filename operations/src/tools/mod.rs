//! `/api/v1/tools…`: the components of the nodes.

pub mod list;
pub mod restart;
pub mod show;

use arsenal_core::{answer::NodeAnswer, lean::SharedSort as _};
use arsenal_node::component::ComponentStatus;

/// Merges the components of all nodes, sorted by name and node.
fn of_all(answers: Vec<NodeAnswer<Vec<ComponentStatus>>>) -> Vec<ComponentStatus> {
    let mut tools: Vec<ComponentStatus> =
        answers.into_iter().flat_map(|answer| answer.answer).collect();
    tools.shared_sort_by(|a, b| (&a.name, &a.node).cmp(&(&b.name, &b.node)));
    tools
}
