//! Takes a node out of its cluster. The node accepts no more changes, ends its processes in order,
//! and announces its departure, so that the other nodes continue without waiting for it.

use std::{
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_actors::process::{Rest, WholeTree};
use arsenal_core::{
    context::NodeParts,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
};
use arsenal_network::PeerId;
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, Shared, join, join_all},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep, timeout_at};

use super::{ClusterNode, operations::departures::call_hear_departure};

/// The default time for the processes of a node to end.
pub const GRACE_DEFAULT: Duration = Duration::from_secs(10);

/// The minimum time for components of the program to stop, even if processes took the whole grace period.
const COMPONENTS_MIN: Duration = Duration::from_secs(1);

/// The timeout for announcing the departure to another node.
const GOODBYE_MAX: Duration = Duration::from_secs(1);

/// The duration of a gossip round, and the minimum number of rounds for a departure to reach the
/// other nodes. In a large cluster it takes more rounds.
const ROUND: Duration = Duration::from_millis(300);
const ROUNDS_MIN: u32 = 2;

/// The delay after which a client may retry. A proxy has chosen another node by then.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// The result of making a node leave its cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Drained {
    /// The node.
    pub node: NodeName,
    /// Number of sandboxes that the node owned. They continue on their other nodes, and this node
    /// gets its share back when it returns.
    pub sandboxes: usize,
    /// Number of actors that did not end in time. They were killed if that was possible.
    pub cut_off: usize,
}

/// A drain that is running or finished. Further callers wait for the same drain.
type Draining = Shared<BoxFuture<'static, Drained>>;

/// The progress of a node that leaves.
#[derive(Default)]
pub(crate) struct Departure {
    /// True if the node accepts no more changes.
    pub(super) is_draining: AtomicBool,
    /// The drain, if it is running or finished.
    draining: Mutex<Option<Draining>>,
    /// True if the node publishes that it leaves.
    pub(super) is_leaving: AtomicBool,
}

impl Departure {
    /// Forgets a drain that was given up. It holds the node.
    pub(crate) fn forget(&self) {
        let drain = self.draining.lock().ignore_poison().take();
        drop(drain);
    }
}

impl ClusterNode {
    /// Accepts no more changes, ends the processes of this node, and announces to the other nodes
    /// that it leaves. The node continues to answer reads until it ends. A second call waits for
    /// the first.
    ///
    /// # Errors
    ///
    /// `internal` if the node ends meanwhile.
    pub async fn drain(
        self: &Arc<Self>,
        parts: &Arc<NodeParts>,
        grace: Duration,
    ) -> Result<Drained, OperationError> {
        let draining = {
            let mut held = self.departure.draining.lock().ignore_poison();
            held.get_or_insert_with(|| {
                self.departure.is_draining.store(true, Ordering::Release);
                let runtime = Arc::clone(self);
                let parts = Arc::clone(parts);
                async move { runtime.end_all(&parts, Instant::now() + grace).await }
                    .boxed()
                    .shared()
            })
            .clone()
        };
        // The first caller may stop waiting.
        self.base.run_in_background_always(draining).await
    }

    async fn end_all(self: &Arc<Self>, parts: &Arc<NodeParts>, until: Instant) -> Drained {
        tracing::info!("leaving the cluster: this node accepts no more changes");
        self.restarts.leave();
        let left = || until.saturating_duration_since(Instant::now());
        // Nodes that leave together do not pass their children to each other.
        self.directory().begin_to_leave();
        self.exchange().await;
        let heard_by = Instant::now() + ROUND * ROUNDS_MIN;
        // Before the others forget this node, so that the clients of runs see their end.
        let _in_time = tokio::time::timeout(left() / 2, parts.cancel_runs()).await;
        let mut drained = Drained { node: self.me.id.name.clone(), sandboxes: 0, cut_off: 0 };
        for tool in self.tools() {
            tool.leave(parts, until, &mut drained).await;
        }
        let cut_off = match self.root() {
            Some(root) => {
                let reason = Some(String::from("the node is shut down"));
                WholeTree::new(&self.processes, reason, left(), Rest::Killed).stop_below(root).await
            }
            None => Vec::new(),
        };
        if !cut_off.is_empty() {
            tracing::warn!(processes = cut_off.len(), "processes did not end in time");
        }
        let host = self.directory_host();
        let had_lease = self.directory().agreement().session().is_some();
        self.directory().agreement().leave(&**host, GOODBYE_MAX).await;
        if had_lease && self.directory().agreement().card().is_some() {
            let _in_time = timeout_at(until, self.vote_for_other_leavers(heard_by)).await;
        }
        // Both run at the same time, because the operating system may kill a process that ends late.
        join(self.components().stop_own(left().max(COMPONENTS_MIN)), self.tell_leaving(parts))
            .await;
        Drained { cut_off: cut_off.len(), ..drained }
    }

    /// Keeps this voter in the cluster while nodes that shut down with it save their strict actors, which they may do only
    /// with a lease. Gossip has named these nodes by `heard_by`.
    async fn vote_for_other_leavers(&self, heard_by: Instant) {
        let Some(supervision) = self.supervision() else { return };
        while let Some(leaving) = supervision.leaving_with_strict_actors() {
            let is_needed = !leaving.is_empty() || Instant::now() < heard_by;
            if !is_needed || self.directory().agreement().is_stuck() {
                return;
            }
            sleep(ROUND / 10).await;
        }
    }

    /// Announces to the other nodes that this node leaves. If one of them cannot be reached, waits
    /// for gossip to spread the announcement.
    async fn tell_leaving(&self, parts: &Arc<NodeParts>) {
        self.departure.is_leaving.store(true, Ordering::Relaxed);
        self.exchange().await;
        let view = self.view();
        let others = view.members.iter().filter(|member| member.name != self.me.id.name);
        let others: Vec<_> = others.filter(|member| member.status != NodeStatus::Left).collect();
        let PeerId { name, generation } = &self.me.id;
        let context = parts.own_context(GOODBYE_MAX);
        let told = others.iter().map(|member| {
            call_hear_departure(&context, member.name.clone(), name.clone(), *generation)
        });
        let told = join_all(told).await;
        if told.iter().any(Result::is_err) {
            sleep(ROUND * (ROUNDS_MIN + others.len().ilog2())).await;
        }
    }

    /// Records that another node announced its departure.
    pub fn hear_departure(&self, peer: &PeerId) {
        self.change(|members, now| members.goodbye(peer, now));
    }

    /// Returns the error for mutating requests if this node is leaving the cluster.
    pub fn refusal_of_leaving(&self) -> Option<OperationError> {
        if !self.departure.is_draining.load(Ordering::Acquire) {
            return None;
        }
        let detail = "this node is leaving the cluster and accepts no more changes";
        let error = OperationError::new(Code::NodeUnavailable, detail).retry_after(RETRY_AFTER);
        Some(match self.another_node() {
            Some(node) => error.suggest(format!("ask {node}")),
            None => error.suggest("try again in a few seconds"),
        })
    }

    /// Returns a live node that accepts changes instead.
    fn another_node(&self) -> Option<String> {
        let members = self.members();
        let mut up = members.others().iter().filter(|(_, state)| state.status == NodeStatus::Up);
        let (name, state) = up.next()?;
        let http = state.facts.as_ref().and_then(|(facts, _)| facts.node.http_address);
        Some(match http {
            Some(address) => format!("node `{name}`, at http://{address}"),
            None => format!("node `{name}`"),
        })
    }
}
