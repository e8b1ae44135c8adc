//! Puts a node together, and starts its parts in the order of their dependencies.

mod actor_budget;
mod assembly;
mod config;
mod error;
mod running;
mod shared;

use std::{sync::Arc, time::SystemTime};

use arsenal_actors::{blueprint_catalogue::BlueprintCatalogue, process::Supervisor};
use arsenal_core::{context::NodeParts, telemetry::note_requests_of_spans};
use arsenal_membership::open::Change;
use arsenal_network::{Network, endpoint::Endpoint};
use arsenal_node::{Assembly, findings::Inspection};
use ractor::{Actor as _, ActorCell};
use tokio::runtime::Handle;

pub use self::{
    actor_budget::ACTOR_BYTES,
    assembly::ClusterAssembly,
    config::{AddProgram, AddTool, Config},
    error::StartError,
    running::Running,
};
use crate::node::{Agent, ClusterNode, parts::NamesOfNode};

impl Config {
    /// Starts the node on a network, in the current tokio runtime. `now` sets its wall clock.
    pub async fn start(
        mut self,
        network: Arc<dyn Network>,
        now: SystemTime,
    ) -> Result<Running, StartError> {
        let is_simulated = self.is_simulated();
        let blueprints = BlueprintCatalogue::from_linked().map_err(StartError::Blueprints)?;
        let blueprints = blueprints.without(self.without_blueprints);
        let node = Arc::new_cyclic(|this| self.node(network, blueprints, now, this));
        note_requests_of_spans();
        node.share_process_names();
        node.be_current();
        node.processes().set_cluster_names(NamesOfNode(Arc::downgrade(&node)));

        let Assembly { services, components, metrics, .. } =
            ClusterAssembly::assemble(&node, &mut self);
        let (services, program_components) = (self.program)(services);
        self.registry.check_states(&services).map_err(StartError::Registry)?;
        let name = node.me().id.name.clone();
        let registry = Arc::new(self.registry);
        let parts = NodeParts::new(name, Arc::clone(&node) as _, registry, services, self.mode)
            .with_change_log(Arc::clone(node.activity()) as _);
        let parts = metrics.into_iter().fold(parts, NodeParts::with_metrics);
        let parts = if is_simulated { parts.with_wall_clock(now) } else { parts };
        let parts = Arc::new(parts.with_hooks(&self.hooks).map_err(StartError::Hooks)?);

        let _only_once = node.parts.set(Arc::downgrade(&parts));
        let root = start_root(&node).await?;
        let agent = Arc::new(Agent { parts: Arc::clone(&parts), runtime: Arc::clone(&node) });
        let network = Arc::clone(&node.network);
        let uptime = node.uptime.clone();
        // Heartbeats must not wait behind requests, so the two can have runtimes of their own.
        let endpoint = match &self.cluster_runtime {
            Some(heartbeat_runtime) => {
                let request_runtime = Handle::current();
                let _entered = heartbeat_runtime.enter();
                Endpoint::start_apart(network, agent, uptime, request_runtime)
            }
            None => Endpoint::start(network, agent, uptime),
        };
        let _only_once = node.endpoint.set(Arc::downgrade(&endpoint));
        // If a component does not start, dropping this ends all that has started already.
        let running = Running { node, parts, root, endpoint };
        let table = running.node.components();
        let heartbeat_runtime = self.cluster_runtime.unwrap_or_else(Handle::current);
        table.start(&running.parts, heartbeat_runtime, components, program_components).await?;
        let inspection = running.parts.services.get::<Arc<Inspection>>();
        if let Some(start) = inspection.and_then(|inspection| inspection.program_start()).cloned() {
            running.node.activity().tell(Change::node_started(
                start.program,
                start.previous_program,
                start.changed_settings,
            ));
        }
        Ok(running)
    }
}

/// Starts the actor that supervises all processes which are started through the node.
async fn start_root(node: &Arc<ClusterNode>) -> Result<ActorCell, StartError> {
    let (root, _) =
        Supervisor::spawn(None, Supervisor, node.child_ended()).await.map_err(StartError::Root)?;
    let root = root.get_cell();
    let root_pid = root.get_id().pid();
    node.processes().started(root_pid, None);
    node.processes().set_label(root_pid, "Root");
    node.processes().set_root(root.clone());
    let _only_once = node.root.set(root.clone());
    Ok(root)
}
