//! Builds the supervision trees from a flat list of processes. Pure, and without recursion, because
//! the program decides how deep its trees are.

use std::mem::replace;

use arsenal_core::lean::SharedSort as _;

/// The data of one process that the trees are built from.
#[derive(Clone, Debug)]
pub(super) struct Fact<T> {
    pub(super) local: u64,
    /// The supervisor of the actor.
    pub(super) above: Option<u64>,
    /// True if a problem of the process is known.
    pub(super) ails: bool,
    /// True if the process matches the filters.
    pub(super) is_match: bool,
    /// The value that its row is created from.
    pub(super) process: T,
}

/// All processes of a node, linked to trees. A process is identified by its index in `nodes`.
#[derive(Debug)]
pub(in crate::process) struct Forest<T> {
    /// In the order of their starts.
    nodes: Vec<Node<T>>,
    /// The processes without a supervisor in the list.
    pub(super) roots: Vec<usize>,
}

/// A process in its tree.
#[derive(Debug)]
pub(super) struct Node<T> {
    pub(super) process: T,
    above: Option<usize>,
    pub(super) children: Vec<usize>,
    /// True if a problem is known of the process or of any below it.
    pub(super) fails: bool,
    is_match: bool,
    /// Number of processes to show in this subtree, including this one; 0 if this one is not to be
    /// shown.
    pub(super) asked: usize,
}

impl<T> Forest<T> {
    /// Links the processes. The paths to all matching processes are to be shown. If `only_failing`
    /// is set, only the paths to matching processes with a problem, of their own or below them.
    pub(super) fn new(mut facts: Vec<Fact<T>>, only_failing: bool) -> Self {
        facts.shared_sort_by_key(|fact| fact.local);
        let place = |local: u64| facts.binary_search_by_key(&local, |fact| fact.local).ok();
        let above: Vec<Option<usize>> =
            facts.iter().map(|fact| fact.above.and_then(place)).collect();
        let nodes = facts.into_iter().zip(above).map(|(fact, above)| Node {
            process: fact.process,
            above,
            children: Vec::new(),
            fails: fact.ails,
            is_match: fact.is_match,
            asked: 0,
        });
        let mut forest = Self { nodes: nodes.collect(), roots: Vec::new() };
        for place in 0..forest.nodes.len() {
            if let Some(above) = forest.above(place) {
                above.children.push(place);
            }
        }
        let order = forest.order();
        forest.sum_up(&order, only_failing);
        forest
    }

    pub(super) fn node(&self, place: usize) -> Option<&Node<T>> {
        self.nodes.get(place)
    }

    /// Returns the processes at these indexes that are to be shown, each with its index.
    pub(super) fn asked<'a>(
        &'a self,
        places: &'a [usize],
    ) -> impl Iterator<Item = (usize, &'a Node<T>)> {
        let found = places.iter().filter_map(|place| Some((*place, self.node(*place)?)));
        found.filter(|(_, node)| node.asked > 0)
    }

    pub(super) fn above(&mut self, place: usize) -> Option<&mut Node<T>> {
        let above = self.nodes.get(place)?.above?;
        self.nodes.get_mut(above)
    }

    /// Returns every process once, supervisors before their children; finds the roots.
    ///
    /// The list is not a snapshot of one moment. If it contains a cycle, the first process of the
    /// cycle becomes a root.
    fn order(&mut self) -> Vec<usize> {
        let count = self.nodes.len();
        let mut order = Vec::with_capacity(count);
        let mut is_seen = vec![false; count];
        let mut is_new =
            |place: usize| is_seen.get_mut(place).is_some_and(|seen| !replace(seen, true));
        let is_root = |place: &usize| self.node(*place).is_some_and(|node| node.above.is_none());
        let roots: Vec<usize> = (0..count).filter(is_root).collect();
        for start in roots.into_iter().chain(0..count) {
            if !is_new(start) {
                continue;
            }
            self.roots.push(start);
            let mut next = order.len();
            order.push(start);
            while let Some(place) = order.get(next).copied() {
                next += 1;
                if let Some(node) = self.nodes.get_mut(place) {
                    node.children.retain(|child| is_new(*child));
                    order.extend(&node.children);
                }
            }
        }
        for root in self.roots.clone() {
            if let Some(node) = self.nodes.get_mut(root) {
                node.above = None;
            }
        }
        order
    }

    /// Adds up the values of each subtree, from the leaves to the roots.
    fn sum_up(&mut self, order: &[usize], only_failing: bool) {
        for place in order.iter().rev() {
            let Some(node) = self.nodes.get_mut(*place) else { continue };
            let is_sought = node.is_match && (node.fails || !only_failing);
            if is_sought || node.asked > 0 {
                node.asked += 1;
            }
            let fails = node.fails;
            let asked = node.asked;
            if let Some(above) = self.above(*place) {
                above.fails |= fails;
                above.asked += asked;
            }
        }
    }
}
