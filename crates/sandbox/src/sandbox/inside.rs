//! The sandbox that a process belongs to, for the code of its blueprint.

use std::cell::RefCell;

use arsenal_actors::instrument::current_actor;
use arsenal_core::{fnv::Fnv, name::NodeName, process::ProcessAddress};
use arsenal_directory::Scope;

use super::SandboxId;
use crate::sandbox::Sandboxes;

/// The sandbox in which the function of a blueprint starts a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InSandbox {
    /// The id of the sandbox.
    pub id: SandboxId,
    /// The name of the sandbox, for people.
    pub name: Option<String>,
    /// The node that starts the process.
    pub node: NodeName,
    /// All nodes of the sandbox.
    pub nodes: Vec<NodeName>,
}

thread_local! {
    static CURRENT: RefCell<Option<InSandbox>> = const { RefCell::new(None) };
}

impl InSandbox {
    /// Returns the sandbox while the function of a blueprint runs for it; `None` everywhere else.
    pub fn current() -> Option<Self> {
        CURRENT.with_borrow(Clone::clone)
    }

    /// Returns the scope of the names that belong to this sandbox alone. It is also a scope for process groups of
    /// ractor, which cannot be separated otherwise.
    pub fn scope(&self) -> Scope {
        scope(&self.id)
    }

    /// Runs the function of a blueprint in this sandbox.
    pub(super) fn during<T>(self, build: impl FnOnce() -> T) -> T {
        /// Also resets it if the function panics.
        struct Reset(Option<InSandbox>);
        impl Drop for Reset {
            fn drop(&mut self) {
                CURRENT.set(self.0.take());
            }
        }
        let _reset = Reset(CURRENT.replace(Some(self)));
        build()
    }
}

tokio::task_local! {
    /// The sandbox of an actor that is about to start: ractor runs its `pre_start` in the task that spawns it.
    static STARTING: SandboxId;
}

/// Spawns an actor for a sandbox, so that the names that it registers in `pre_start` belong to the sandbox.
pub(super) async fn starting_in<T>(id: &SandboxId, spawned: impl Future<Output = T>) -> T {
    STARTING.scope(id.clone(), spawned).await
}

impl Sandboxes {
    /// Returns the scope that the default scope stands for in the calling code: the scope of its
    /// sandbox, if the code is part of an actor in a sandbox.
    pub(super) fn scope_of_running_code(&self) -> Option<Scope> {
        if let Ok(scope) = STARTING.try_with(scope) {
            return Some(scope);
        }
        let processes = self.node.processes();
        let cell = processes.find(&ProcessAddress::Id(processes.id(current_actor()?))).ok()?;
        processes.sandbox(&cell).map(|sandbox| scope(&sandbox.id))
    }
}

/// The beginning of the scopes of all sandboxes.
pub(super) const SCOPE_PREFIX: &str = "sandbox/";

/// Returns the scope of the names that belong to a sandbox. Its id can be longer than a scope.
pub(crate) fn scope(id: &SandboxId) -> Scope {
    let hash = Fnv::new().with(id.to_string().as_bytes()).get();
    format!("{SCOPE_PREFIX}{hash:016x}").parse().expect("it is a scope")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_blueprint_sees_its_sandbox() {
        let id: SandboxId = "a-00000001".parse().unwrap();
        let node: NodeName = "a".parse().unwrap();
        let inside = InSandbox { id, name: None, node: node.clone(), nodes: vec![node] };
        let other = InSandbox { id: "a-00000002".parse().unwrap(), ..inside.clone() };
        assert_ne!(inside.scope(), other.scope());
        assert_eq!(inside.clone().during(InSandbox::current), Some(inside));
        assert_eq!(InSandbox::current(), None);
    }
}
