//! The sandboxes of a node as a component.

use std::{
    path::Path,
    sync::{Arc, Mutex},
};

use futures_util::future::join;

use super::{
    Cleanups, Records, SandboxLauncher, Shares, agreed::AgreedSandboxes, following::follow,
    janitor::janitor, share::StartMarks,
};
use crate::{
    component::{Component, ComponentError, ComponentNode},
    node::NodeRuntime,
};

/// The sandboxes as this node knows them, and the shares that it runs.
pub(crate) struct Sandboxes {
    records: Records,
    shares: Shares,
    cleanups: Cleanups,
    pub(super) marks: StartMarks,
    pub(super) agreed: Mutex<AgreedSandboxes>,
    pub(super) launcher: Option<Arc<dyn SandboxLauncher>>,
}

impl Sandboxes {
    pub(crate) fn new(launcher: Option<Arc<dyn SandboxLauncher>>, folder: Option<&Path>) -> Self {
        let (records, shares, cleanups, agreed) = Default::default();
        Self { records, shares, cleanups, marks: StartMarks::read(folder), agreed, launcher }
    }
}

impl Component for Sandboxes {
    fn name(&self) -> &'static str {
        "sandboxes"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["refresh", "directory"]
    }

    async fn run(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        if node.runtime.card.sandbox.is_some() {
            // The node that started this one follows the records.
            janitor(node).await;
        }
        join(janitor(node), follow(node)).await;
        Ok(())
    }
}

impl NodeRuntime {
    /// Returns the sandboxes of this node that the voters do not know yet.
    pub fn sandboxes(&self) -> &Records {
        &self.part::<Sandboxes>().records
    }

    /// Returns the shares of sandboxes that this node runs.
    pub fn shares(&self) -> &Shares {
        &self.part::<Sandboxes>().shares
    }

    /// Returns the shares that are to end on other nodes.
    pub(crate) fn cleanups(&self) -> &Cleanups {
        &self.part::<Sandboxes>().cleanups
    }
}
