//! Selects the processes of a forest that are shown, level by level, up to the limits. Pure.

use super::{
    Omission, OmittedBy, SupervisedProcess, SupervisionTrees,
    forest::{Forest, Node},
};
use crate::{
    frame_budget::{FirstRow, FrameBudget},
    process::{ENTITIES_LABEL, ProcessKind},
};

/// The limits of the part that is shown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    /// Maximum number of levels.
    pub(super) depth: usize,
    /// Maximum number of processes.
    pub(super) limit: usize,
}

/// The part that is shown so far.
struct Picture<'a, T, S> {
    forest: &'a Forest<T>,
    bounds: Bounds,
    show: S,
    /// Level by level, so that supervisors come before their children.
    shown: Vec<SelectedProcess>,
    fitting: FrameBudget,
}

/// A process that the limits let into the answer, before its row is added to the row of its supervisor.
struct SelectedProcess {
    /// The index of the process in the forest.
    place: usize,
    /// The level of the process in its tree; 1 for a root.
    depth: usize,
    /// Index of its supervisor in `shown`; `None` for a root.
    above: Option<usize>,
    row: SupervisedProcess,
}

/// Returns the trees of a forest, as far as the limits allow; `show` creates the row of a process,
/// without its children.
pub(super) fn picture<T>(
    forest: &Forest<T>,
    bounds: Bounds,
    show: impl Fn(&T) -> SupervisedProcess,
) -> SupervisionTrees {
    let fitting = FrameBudget::new(FirstRow::IfItFits);
    let mut picture = Picture { forest, bounds, show, shown: Vec::new(), fitting };
    let omitted = picture.add(&forest.roots, None, 1);
    // Entities get the room that the other processes leave.
    let mut above_entities = Vec::new();
    let mut next = 0;
    while next < picture.shown.len() || !above_entities.is_empty() {
        if let Some(SelectedProcess { row, .. }) = picture.shown.get(next) {
            if row.kind == ProcessKind::Internal
                && row.actor_type.as_deref() == Some(ENTITIES_LABEL)
            {
                above_entities.push(next);
            } else {
                picture.add_below(next);
            }
            next += 1;
        } else {
            picture.add_below(above_entities.remove(0));
        }
    }
    let processes = forest.asked(&forest.roots).map(|(_, root)| root.asked).sum();
    let shown = picture.shown.len();
    SupervisionTrees { roots: assembled(picture.shown), processes, shown, omitted }
}

impl<T, S: Fn(&T) -> SupervisedProcess> Picture<'_, T, S> {
    /// Adds the children to show of a process that is shown; `None` if there is no such process.
    fn add_below(&mut self, shown: usize) -> Option<()> {
        let &SelectedProcess { place, depth, .. } = self.shown.get(shown)?;
        let omitted = self.add(&self.forest.node(place)?.children, Some(shown), depth + 1);
        self.shown.get_mut(shown)?.row.omitted = omitted;
        Some(())
    }

    /// Adds the processes at these indexes that are to be shown. Returns the number of processes that did not fit.
    fn add(&mut self, places: &[usize], above: Option<usize>, depth: usize) -> Option<Omission> {
        let by = if depth > self.bounds.depth { OmittedBy::Depth } else { OmittedBy::Limit };
        let mut omitted = 0;
        for (place, node) in self.forest.asked(places) {
            match self.row(node, depth) {
                Some(row) => self.shown.push(SelectedProcess { place, depth, above, row }),
                None => omitted += node.asked,
            }
        }
        (omitted > 0).then_some(Omission { processes: omitted, by })
    }

    /// Returns the row of a process; `None` if the limits exclude it.
    fn row(&mut self, node: &Node<T>, depth: usize) -> Option<SupervisedProcess> {
        let is_full = self.shown.len() >= self.bounds.limit || self.fitting.is_full();
        if is_full || depth > self.bounds.depth {
            return None;
        }
        let mut row = (self.show)(&node.process);
        row.failing = node.fails;
        row.children_total = node.children.len();
        self.fitting.takes(&row).then_some(row)
    }
}

/// Adds each row to the row of its supervisor. The last row goes first, so the children of a row are complete
/// when the row is moved.
fn assembled(mut shown: Vec<SelectedProcess>) -> Vec<SupervisedProcess> {
    let mut roots = Vec::new();
    while let Some(SelectedProcess { above, mut row, .. }) = shown.pop() {
        row.children.reverse();
        match above.and_then(|above| shown.get_mut(above)) {
            Some(above) => above.row.children.push(row),
            None => roots.push(row),
        }
    }
    roots.reverse();
    roots
}
