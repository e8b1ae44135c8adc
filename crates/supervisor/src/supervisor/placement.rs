//! Chooses the node of a child. Pure: all nodes that see the same cluster choose the same node.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::Arc,
};

use arsenal_core::{lean::CollectInserting as _, name::NodeName, process::ProcessName};
use arsenal_node::acting::Precedence;

use super::{DesiredChild, Placement, Strategy};

/// A node that children may run on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Candidate {
    /// The labels of the node. The label `zone` is its zone.
    pub labels: BTreeMap<String, String>,
    /// Number of children that it runs.
    pub children: usize,
}

/// A node that may run children, as the supervisor knows it.
#[derive(Clone, Debug, Default)]
pub(super) struct ChildNode {
    pub(super) candidate: Candidate,
    /// The blueprints of the node; `None` if they are not known, so that it may have any.
    pub(super) blueprints: Option<Arc<BTreeSet<String>>>,
}

/// The nodes that may run children.
pub(super) type ChildNodes = BTreeMap<NodeName, ChildNode>;

impl ChildNode {
    pub(super) fn has_blueprint(&self, child: &DesiredChild) -> bool {
        self.blueprints.as_ref().is_none_or(|names| names.contains(&child.blueprint))
    }
}

/// The nodes that a child may run on.
pub type Candidates<'a> = BTreeMap<&'a NodeName, &'a Candidate>;

/// A rule to choose the node of a child. A program adds its own with
/// `NodeBuilder::placement`, on all nodes.
pub trait Place: Send + Sync + 'static {
    /// Returns one of the nodes, all of which can run the child.
    fn choose(&self, child: &ProcessName, nodes: &Candidates<'_>) -> Option<NodeName>;
}

/// The placement rules of a node, by name.
#[derive(Clone)]
pub struct Strategies(BTreeMap<String, Arc<dyn Place>>);

impl Default for Strategies {
    fn default() -> Self {
        let uniform: Arc<dyn Place> = Arc::new(Uniform);
        let least_loaded: Arc<dyn Place> = Arc::new(LeastLoaded);
        Self([("uniform".into(), uniform), ("least_loaded".into(), least_loaded)].into())
    }
}

impl Strategies {
    /// Adds a rule, or replaces the one with its name.
    pub fn add(&mut self, name: &str, strategy: impl Place) {
        self.0.insert(name.to_owned(), Arc::new(strategy));
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Returns the node that a child should run on; `None` if no node fits.
    pub(super) fn choose(
        &self,
        name: &ProcessName,
        child: &DesiredChild,
        nodes: &ChildNodes,
    ) -> Option<NodeName> {
        let fitting = nodes.iter().filter(|(node, known)| fits(child, node, known));
        let fitting: Candidates<'_> =
            fitting.map(|(node, known)| (node, &known.candidate)).collect_inserting();
        if let Some(preferred) = child.preferred_node.as_ref()
            && fitting.contains_key(preferred)
        {
            return Some(preferred.clone());
        }
        let Strategy(strategy) = &child.placement.strategy;
        self.choose_by(strategy, name, &fitting)
    }

    /// Returns the candidate that a rule prefers.
    pub(super) fn choose_by(
        &self,
        rule: &str,
        name: &ProcessName,
        nodes: &Candidates<'_>,
    ) -> Option<NodeName> {
        // A rule of another release: the child runs nevertheless.
        let strategy = self.0.get(rule).map_or(&Uniform as &dyn Place, |known| &**known);
        strategy.choose(name, nodes).filter(|chosen| nodes.contains_key(chosen))
    }
}

/// True if a node can run a child.
pub(super) fn fits(child: &DesiredChild, node: &NodeName, known: &ChildNode) -> bool {
    allows(child, node, &known.candidate) && known.has_blueprint(child)
}

/// True if the placement of a child allows a node.
fn allows(child: &DesiredChild, node: &NodeName, candidate: &Candidate) -> bool {
    let placement = &child.placement;
    let has = |(key, value): (&String, &String)| candidate.labels.get(key) == Some(value);
    (placement.nodes.is_empty() || placement.nodes.contains(node))
        && placement.labels.iter().all(has)
}

/// Returns the condition of a placement that no node meets, as text.
pub(super) fn unmet(child: &DesiredChild, nodes: &ChildNodes) -> String {
    let placed = || nodes.iter().filter(|(node, known)| allows(child, node, &known.candidate));
    if placed().next().is_some() && !placed().any(|(_, known)| known.has_blueprint(child)) {
        return format!("no live node of its placement has the blueprint `{}`", child.blueprint);
    }
    let Placement { nodes: allowed, labels, .. } = &child.placement;
    let allows = |node: &NodeName| allowed.is_empty() || allowed.contains(node);
    let left: Vec<&Candidate> =
        nodes.iter().filter(|(node, _)| allows(node)).map(|(_, known)| &known.candidate).collect();
    if left.is_empty() && !allowed.is_empty() {
        return format!("no node of its placement can run it now: {}", listed(allowed));
    }
    if left.is_empty() {
        return String::from(
            "no node can run children now: all nodes are drained or are leaving the cluster",
        );
    }
    let of = if allowed.is_empty() { String::new() } else { format!(" among {}", listed(allowed)) };
    let has = |(key, value): &(&String, &String)| {
        left.iter().any(|candidate| candidate.labels.get(*key) == Some(value))
    };
    match labels.iter().find(|label| !has(label)) {
        Some((key, value)) => format!("no live node{of} has the label {key}={value}"),
        None => format!("no live node{of} has all labels of its placement"),
    }
}

fn listed(nodes: &BTreeSet<NodeName>) -> String {
    NodeName::listed(nodes)
}

/// Spreads children by their names.
struct Uniform;

impl Place for Uniform {
    fn choose(&self, child: &ProcessName, nodes: &Candidates<'_>) -> Option<NodeName> {
        Precedence::Spread(child.as_str()).first(nodes.keys().copied()).cloned()
    }
}

/// Takes the node with the fewest children.
struct LeastLoaded;

impl Place for LeastLoaded {
    fn choose(&self, child: &ProcessName, nodes: &Candidates<'_>) -> Option<NodeName> {
        let least = nodes.values().map(|node| node.children).min()?;
        let idle = nodes.iter().filter(|(_, node)| node.children == least);
        Precedence::Spread(child.as_str()).first(idle.map(|(name, _)| *name)).cloned()
    }
}

impl fmt::Debug for Strategies {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_set().entries(self.0.keys()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(text: &str) -> ChildNodes {
        let one = |entry: &str| {
            let (name, children) = entry.split_once(':').unwrap();
            let labels = [(String::from("disk"), name.repeat(2))].into();
            let candidate = Candidate { labels, children: children.parse().unwrap() };
            (name.parse().unwrap(), ChildNode { candidate, blueprints: None })
        };
        text.split_whitespace().map(one).collect()
    }

    fn child(placement: &str) -> DesiredChild {
        let text = format!(r#"{{"blueprint": "x", "placement": {placement}}}"#);
        serde_json::from_str(&text).unwrap()
    }

    fn choose(child: &DesiredChild, nodes: &ChildNodes, name: &str) -> String {
        let chosen = Strategies::default().choose(&name.parse().unwrap(), child, nodes);
        chosen.map_or_else(String::new, |node| node.to_string())
    }

    #[test]
    fn children_spread_evenly_and_only_those_of_a_lost_node_move() {
        let three = nodes("a:0 b:0 c:0");
        let two = nodes("a:0 b:0");
        let uniform = child("{}");
        let mut counts = BTreeMap::<String, u32>::new();
        for number in 0..3_000 {
            let name = format!("child-{number}");
            let before = choose(&uniform, &three, &name);
            let after = choose(&uniform, &two, &name);
            assert!(before == after || before == "c", "{name}: {before} -> {after}");
            *counts.entry(before).or_default() += 1;
        }
        assert!(counts.values().all(|count| (900..1_100).contains(count)), "{counts:?}");
    }

    #[test]
    fn the_other_rules() {
        let three = nodes("a:3 b:1 c:2");
        let chosen = |placement: &str| choose(&child(placement), &three, "clock");
        assert_eq!(chosen(r#"{"strategy": "least_loaded"}"#), "b");
        assert_eq!(chosen(r#"{"strategy": "least_loaded", "nodes": ["a", "c"]}"#), "c");
        assert_eq!(chosen(r#"{"labels": {"disk": "aa"}}"#), "a");
        assert_eq!(chosen(r#"{"labels": {"disk": "aa"}, "nodes": ["b"]}"#), "", "no node fits");
        let moved = DesiredChild { preferred_node: "c".parse().ok(), ..child("{}") };
        assert_eq!(choose(&moved, &three, "clock"), "c");
        let elsewhere = DesiredChild { preferred_node: "z".parse().ok(), ..child("{}") };
        assert_eq!(choose(&elsewhere, &three, "clock"), chosen("{}"), "a lost node is no wish");
        assert_eq!(chosen(r#"{"strategy": "of a later release"}"#), chosen("{}"));
    }

    #[test]
    fn a_placement_that_no_node_meets_is_explained() {
        let three = nodes("a:3 b:1 c:2");
        let why = |placement: &str| unmet(&child(placement), &three);
        assert_eq!(
            why(r#"{"nodes": ["x", "y"]}"#),
            "no node of its placement can run it now: x, y"
        );
        assert_eq!(why(r#"{"labels": {"disk": "dd"}}"#), "no live node has the label disk=dd");
        let here = r#"{"nodes": ["a"], "labels": {"disk": "bb"}}"#;
        assert_eq!(why(here), "no live node among a has the label disk=bb");
        assert_eq!(
            unmet(&child("{}"), &BTreeMap::new()),
            "no node can run children now: all nodes are drained or are leaving the cluster"
        );
    }
}
