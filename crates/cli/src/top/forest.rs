//! The supervision trees as rows. Internal processes are left out, and paths to failures are open.

use std::collections::BTreeMap;

use super::{
    answers::{Branch, Trees},
    words::Level,
};

/// Number of processes of a node from which on its tree is closed at first.
const MANY: u64 = 30;

/// A row of the tree.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Row {
    /// The name of a node, or the id of a process.
    pub id: String,
    pub depth: usize,
    pub title: String,
    pub level: Level,
    /// Why a process is unwell.
    pub reason: String,
    /// True if the branch is unfolded; `None` if the process has no children.
    pub is_open: Option<bool>,
    /// Number of processes below this process.
    pub below: u64,
    pub is_process: bool,
}

/// Returns the rows of all nodes, or of the one program that runs alone.
pub(super) fn rows(trees: &Trees, turned: &BTreeMap<String, bool>, is_alone: bool) -> Vec<Row> {
    let mut rows = Vec::new();
    for (node, tree) in trees {
        let roots: Vec<_> = tree.roots.iter().flat_map(visible).collect();
        let below = roots.iter().map(|root| 1 + size(root)).sum();
        let is_failing = roots.iter().any(|root| root.failing);
        let is_open = *turned.get(node).unwrap_or(&(is_failing || below <= MANY));
        rows.push(Row {
            id: node.clone(),
            title: if is_alone { node.clone() } else { format!("node {node}") },
            level: if is_failing { Level::Warning } else { Level::Ok },
            is_open: (!roots.is_empty()).then_some(is_open),
            below,
            ..Row::default()
        });
        if is_open {
            for root in roots {
                add(root, 1, turned, &mut rows);
            }
        }
    }
    rows
}

fn add(branch: &Branch, depth: usize, turned: &BTreeMap<String, bool>, rows: &mut Vec<Row>) {
    let children: Vec<_> = branch.children.iter().flat_map(visible).collect();
    let has_failing = children.iter().any(|child| child.failing);
    let is_open = *turned.get(&branch.pid).unwrap_or(&(has_failing || depth == 1));
    let health = branch.health.clone().unwrap_or_default();
    let own = Level::of(&health.status);
    rows.push(Row {
        id: branch.pid.clone(),
        depth,
        title: title(branch),
        level: if own < Level::Warning && branch.failing { Level::Warning } else { own },
        reason: health.reasons.join("; "),
        is_open: (!children.is_empty()).then_some(is_open),
        below: size(branch),
        is_process: true,
    });
    if is_open {
        for child in children {
            add(child, depth + 1, turned, rows);
        }
    }
}

fn title(branch: &Branch) -> String {
    let kind = branch.kind_of_actor.as_deref().unwrap_or_default();
    match (&branch.sandbox, &branch.name) {
        (Some(sandbox), None) if branch.kind == "internal" => format!("sandbox {}", sandbox.name),
        (_, Some(name)) => format!("{name}  {kind}"),
        (_, None) if kind.is_empty() => branch.pid.clone(),
        (_, None) => format!("{kind}  {}", branch.pid),
    }
}

/// Returns the process, or if it is internal, those below it. The supervisor of a sandbox is shown.
fn visible(branch: &Branch) -> Vec<&Branch> {
    let is_sandbox =
        branch.kind_of_actor.as_deref() == Some("Supervisor") && branch.sandbox.is_some();
    if branch.kind != "internal" || is_sandbox {
        return vec![branch];
    }
    branch.children.iter().flat_map(visible).collect()
}

/// Number of processes below a process, as far as they are known.
fn size(branch: &Branch) -> u64 {
    let known = branch.children.iter().map(|child| 1 + size(child)).sum();
    branch.children_total.max(known)
}
