//! The simulated world of a test, and the steps that change it.

use std::{
    sync::Arc,
    time::{Duration, SystemTime},
};

use anyhow::{Context as _, Result, bail, ensure};
use arsenal_cluster::{
    network::sim::LinkConditions,
    node::{Node, NodeBuilder},
    simulation::{Place, SimulatedCluster, TURN},
};
use arsenal_core::{
    membership::Cluster as _, name::NodeName, partition::refusal, registry::Registry,
};
use arsenal_service::equipment::Planned;
use arsenal_supervisor::Supervisor;
use tempfile::TempDir;
use tokio::runtime::{Builder, Handle, Runtime};

use crate::equipment::{Equipment, with_own};

/// The names of the nodes. All of them vote.
const NAMES: [&str; 7] = ["a", "b", "c", "d", "e", "f", "g"];

/// The longest time for the nodes to settle, by their clocks.
const SETTLED_WITHIN: Duration = Duration::from_secs(30);

/// The time for which the nodes must stay settled. A child that fails at once does not pass for a running one.
const CALM_FOR: Duration = Duration::from_millis(500);

/// The virtual time that passes in each real turn while the nodes settle. Most of that time they wait for timers, but a
/// child may wait for a real database.
const SETTLING_STEP: Duration = TURN.saturating_mul(10);

/// The nodes of a test. The fields are dropped in this order.
pub(super) struct Nodes {
    cluster: SimulatedCluster,
    /// The slot of the node on which the body of the test runs.
    current: usize,
    /// Runs the connections and tasks of the program's states.
    _runtime_of_states: Runtime,
    _data_directory: TempDir,
}

impl Nodes {
    #[expect(clippy::disallowed_methods, reason = "the clocks of the nodes begin at the real time")]
    pub(super) fn open(planned: Planned, equipment: Equipment, count: usize) -> Result<Self> {
        ensure!(
            Handle::try_current().is_err(),
            "the nodes of a test have their own runtimes: use `#[test]`, not `#[tokio::test]`"
        );
        ensure!((1..=NAMES.len()).contains(&count), "a test has 1 to {} nodes", NAMES.len());
        let names = NAMES
            .iter()
            .take(count)
            .map(|name| name.parse())
            .collect::<Result<Vec<NodeName>, _>>()?;

        let folder = TempDir::new()?;
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let opened = runtime.block_on(planned.open(|| Ok(folder.path().join("data"))))?;
        let equipment = with_own(opened.equipment, equipment);
        let registry = Registry::from_linked()?;
        let voters = names.clone();
        let make = move |place: &Place<'_>| {
            let others = place.addresses.iter().enumerate().filter(|(slot, _)| *slot != place.slot);
            let builder = equipment(NodeBuilder::new(registry.clone()));
            builder.join(others.map(|(_, address)| *address)).voters(voters.iter().cloned())
        };
        let mut cluster =
            SimulatedCluster::new(0, LinkConditions::default(), SystemTime::now(), Box::new(make));
        for name in names {
            cluster.add(name);
        }
        let mut nodes =
            Self { cluster, current: 0, _runtime_of_states: runtime, _data_directory: folder };
        (0..count).try_for_each(|slot| nodes.start(slot))?;
        nodes.settle()?;
        Ok(nodes)
    }

    pub(super) fn slot_of(&self, node: &str) -> Result<usize> {
        let slot = NAMES.iter().take(self.cluster.world().len()).position(|name| *name == node);
        slot.with_context(|| format!("the test has no node `{node}`"))
    }

    /// Runs a function as code of the node of the test.
    pub(super) fn within_current<R>(&mut self, work: impl FnOnce(&Node) -> R) -> Result<R> {
        if !self.cluster.world().is_running(self.current) {
            self.current = self.running().first().copied().unwrap_or_default();
        }
        self.cluster
            .world()
            .within(self.current, work)
            .context("the test has ended its last node; `restart` keeps one")
    }

    pub(super) fn advance(&mut self, time: Duration) {
        self.cluster.world_mut().run(time);
    }

    pub(super) fn turn_in_real_time(&mut self) {
        self.advance_after_real_turn(TURN);
    }

    #[expect(
        clippy::disallowed_methods,
        reason = "the thread of the test is outside of any runtime here"
    )]
    fn advance_after_real_turn(&mut self, time: Duration) {
        std::thread::sleep(TURN);
        self.advance(time);
    }

    pub(super) fn enter(&mut self, slot: usize) -> Result<()> {
        ensure!(
            self.cluster.world().is_running(slot),
            "the test cannot enter a node that does not run"
        );
        self.current = slot;
        Ok(())
    }

    pub(super) fn start(&mut self, slot: usize) -> Result<()> {
        self.cluster.start(slot).context("a node of the test did not start")
    }

    pub(super) fn kill(&mut self, slot: usize) -> Result<()> {
        ensure!(
            self.cluster.world().is_running(slot),
            "the test cannot kill a node that does not run"
        );
        self.cluster.world_mut().kill(slot);
        Ok(())
    }

    pub(super) fn stop(&mut self, slot: usize) -> Result<()> {
        let leaving = self
            .cluster
            .begin(slot, Node::leave)
            .context("the test cannot stop a node that does not run")?;
        while !leaving.is_finished() {
            self.turn_in_real_time();
        }
        self.kill(slot)
    }

    pub(super) fn restart(&mut self, slot: usize) -> Result<()> {
        self.stop(slot)?;
        self.start(slot)?;
        self.settle()
    }

    pub(super) fn isolate(&self, slot: usize) {
        let world = self.cluster.world();
        let all: Vec<usize> = (0..world.len()).collect();
        world.links().cut(&[slot], &all);
    }

    pub(super) fn heal(&mut self) -> Result<()> {
        self.cluster.world().links().heal();
        self.settle()
    }

    pub(super) fn settle(&mut self) -> Result<()> {
        let mut calm_since = self.cluster.world().now();
        let deadline = calm_since + SETTLED_WITHIN;
        loop {
            self.advance_after_real_turn(SETTLING_STEP);
            let running = self.running();
            let world = self.cluster.world();
            let unrest = running
                .iter()
                .find_map(|slot| world.within(*slot, |node| unrest_of(node, running.len()))?);
            match unrest {
                Some(why) if world.now() >= deadline => {
                    bail!("the nodes of the test do not settle: {why}")
                }
                Some(_) => calm_since = world.now(),
                None if world.now() >= calm_since + CALM_FOR => return Ok(()),
                None => {}
            }
        }
    }

    fn running(&self) -> Vec<usize> {
        let world = self.cluster.world();
        (0..world.len()).filter(|slot| world.is_running(*slot)).collect()
    }
}

/// Returns the reason why a node is not settled among so many running nodes.
fn unrest_of(node: &Node, running: usize) -> Option<String> {
    let runtime = node.runtime();
    let name = &runtime.me().id.name;
    if runtime.peers().len() + 1 != running {
        return Some(format!("node `{name}` does not reach all others"));
    }
    if refusal(&runtime.view().quorum).is_some()
        || runtime.directory().agreement().session().is_none()
    {
        return Some(format!("node `{name}` has no majority of the voters"));
    }
    let missing = node.parts().services.get::<Arc<Supervisor>>()?.declared_without_process();
    (!missing.is_empty()).then(|| missing.join("; "))
}
