//! The state that a node keeps for each of its operations, in addition to the operation's constant.

use std::{ptr, sync::Arc};

use super::{
    admission::Admission,
    pending::{PendingOperation, PendingOperations},
};
use crate::{
    hooks::{Hooks, OperationHooks},
    lean::SharedSort as _,
    profiling::{Label, Subject},
    registry::Registry,
    spec::OperationSpec,
    telemetry::{OperationMetrics, is_listed},
};

/// The state of one operation on one node.
#[derive(Debug)]
pub(crate) struct OperationState {
    pub(super) admission: Admission,
    pub(crate) metrics: OperationMetrics,
    pub(crate) hooks: OperationHooks,
    /// True if its requests are logged and listed as changes.
    pub(crate) is_listed: bool,
    pub(super) label: Label,
    pub(super) pending: PendingOperations,
}

impl OperationState {
    fn new(spec: &'static OperationSpec, is_simulated: bool) -> Self {
        Self {
            admission: Admission::new(spec),
            metrics: OperationMetrics::new(spec),
            hooks: OperationHooks::default(),
            is_listed: is_listed(spec),
            label: Label::of(Subject::Operation(spec.name)).simulated(is_simulated),
            pending: PendingOperations::default(),
        }
    }
}

/// Index of an operation's state on its node, so that each run looks it up only once.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StateIndex(usize);

/// The states of all operations of a node. They are looked up by the address of the operation's
/// constant, because every request needs one.
#[derive(Debug, Default)]
pub(crate) struct OperationStates(Vec<(usize, OperationState)>);

impl OperationStates {
    pub(crate) fn of(registry: &Registry, is_simulated: bool) -> Self {
        let state = |spec: &&'static OperationSpec| {
            (address(spec), OperationState::new(spec, is_simulated))
        };
        let mut states: Vec<_> = registry.operations().iter().map(state).collect();
        states.shared_sort_by_key(|(address, _)| *address);
        Self(states)
    }

    pub(crate) fn set_hooks(&mut self, registry: &Registry, hooks: &Hooks) {
        for spec in registry.operations() {
            let state = self.index(spec).and_then(|index| self.0.get_mut(index.0));
            if let Some((_, state)) = state {
                state.hooks = hooks.of(spec);
            }
        }
    }

    pub(crate) fn pending(&self) -> Vec<Arc<PendingOperation>> {
        self.0.iter().flat_map(|(_, state)| state.pending.all()).collect()
    }

    /// Returns the state of an operation; `None` if the node's registry does not contain it.
    pub(crate) fn get(&self, spec: &'static OperationSpec) -> Option<&OperationState> {
        self.at(self.index(spec)?)
    }

    /// Returns the state at a known index.
    pub(crate) fn at(&self, index: StateIndex) -> Option<&OperationState> {
        self.0.get(index.0).map(|(_, state)| state)
    }

    /// Returns the index of an operation's state, which never changes while the node runs.
    pub(crate) fn index(&self, spec: &'static OperationSpec) -> Option<StateIndex> {
        let wanted = address(spec);
        self.0.binary_search_by_key(&wanted, |(address, _)| *address).ok().map(StateIndex)
    }
}

fn address(spec: &'static OperationSpec) -> usize {
    ptr::from_ref(spec).addr()
}
