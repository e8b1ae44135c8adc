//! Follows the decisions of the voters: each node compares its shares with the records, and the responsible node of a
//! sandbox changes its record when nodes are lost or its time is over.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    lean::CollectInserting as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
    partition,
    process::SandboxId,
};
use arsenal_directory::agreement::Revision;
use arsenal_membership::MemberState;
use arsenal_node::acting::Precedence;
use arsenal_runtime::node::CatchUp;
use futures_util::FutureExt as _;
use tokio::{task::JoinSet, time::Instant};

use super::{
    Assigned, Sandbox, SandboxState, Share, ShareChild, ShareRequest, ShareRules,
    agreed::{AgreedSandbox, SANDBOX},
    change::written,
    delete,
    duty::{Duty, SeenNode, SeenNodes, duty, plan_of},
    model::Count,
    share::{STOP_WITHIN, Wanted, end_taken, start_share},
};
use crate::sandbox::Sandboxes;

/// The interval at which everything is compared, even if nothing seems to have changed.
const COMPARE_EVERY: Duration = Duration::from_secs(1);

/// The time after which a node that is down counts as lost: it may be back in a moment.
const LOST_AFTER: Duration = Duration::from_secs(1);

/// The time for the deleting node to end the shares and to count their processes. After it, each node ends its own.
const DELETED_FOR: Duration = Duration::from_secs(1);

/// Maximum time for the voters to confirm that the copy of this node is current.
const CONFIRMED_WITHIN: Duration = Duration::from_secs(5);

/// Maximum time to start a share, or to change a record.
const DONE_WITHIN: Duration = Duration::from_secs(30);

/// The time after which a node that has started knows all others that are there.
const KNOWS_ALL_AFTER: Duration = Duration::from_secs(5);

/// The time after which any node changes a sandbox in place of the responsible node, which may know
/// less about the other nodes.
const STAND_IN_AFTER: Duration = Duration::from_secs(3);

/// The time before the end of a sandbox from which on a node reads the clocks of the others, in ms.
const CLOCKS_READ_BEFORE_MS: i64 = 2_000;

/// The work of one node for the sandboxes that the voters know.
struct Following {
    sandboxes: Arc<Sandboxes>,
    parts: Arc<NodeParts>,
    catch_up: CatchUp,
    /// The revision of each record with which the share here was compared.
    compared: BTreeMap<SandboxId, Revision>,
    /// The shares here that the voters no longer know or want, and the time at which this was noticed.
    unwanted: BTreeMap<SandboxId, Instant>,
    /// The sandboxes whose record this node is changing.
    changing: BTreeSet<SandboxId>,
    tasks: JoinSet<Option<SandboxId>>,
    /// The task that reads the clocks of the nodes, while it runs.
    reading_clocks: JoinSet<()>,
    started: Instant,
    /// The sandboxes that need a change, each with the time since which it does.
    due: BTreeMap<SandboxId, Instant>,
}

/// Runs until the node shuts down.
pub(super) async fn follow(sandboxes: &Arc<Sandboxes>, parts: &Arc<NodeParts>) {
    let mut following = Following {
        sandboxes: Arc::clone(sandboxes),
        parts: Arc::clone(parts),
        catch_up: CatchUp::default(),
        compared: BTreeMap::new(),
        unwanted: BTreeMap::new(),
        changing: BTreeSet::new(),
        tasks: JoinSet::new(),
        reading_clocks: JoinSet::new(),
        started: Instant::now(),
        due: BTreeMap::new(),
    };
    let mut decisions = sandboxes.node.directory().agreement().subscribe_to(&[SANDBOX]);
    let ticks = sandboxes.node.ticks();
    let mut compare_at = ticks.next(COMPARE_EVERY);
    loop {
        // Biased, so that a simulated world repeats.
        tokio::select! {
            biased;
            Some(done) = following.tasks.join_next(), if !following.tasks.is_empty() => {
                if let Ok(Some(id)) = done {
                    following.changing.remove(&id);
                }
            }
            _ = decisions.changed() => following.compare(),
            () = tokio::time::sleep_until(compare_at) => {}
        }
        if Instant::now() >= compare_at {
            compare_at = ticks.next(COMPARE_EVERY);
            following.compared.clear();
            following.compare();
            following.look_after();
        }
    }
}

impl Following {
    fn has_caught_up(&mut self) -> bool {
        self.catch_up
            .allows(&self.sandboxes.node, self.sandboxes.node.directory().agreement().revision())
    }

    /// Compares the shares of this node with the records that have changed.
    fn compare(&mut self) {
        if !self.has_caught_up() || self.sandboxes.node.refusal_of_leaving().is_some() {
            return;
        }
        let compared = &self.compared;
        let (changed, known) = self.sandboxes.look_at_agreed(|agreed| {
            let is_new = |(id, record): &(&SandboxId, &AgreedSandbox)| {
                compared.get(id) != Some(&record.revision)
            };
            let changed: Vec<AgreedSandbox> =
                agreed.iter().filter(is_new).map(|(_, record)| record.clone()).collect();
            (changed, agreed.keys().cloned().collect_inserting::<BTreeSet<_>>())
        });
        for agreed in changed {
            self.compared.insert(agreed.sandbox.id.clone(), agreed.revision);
            self.compare_one(&agreed);
        }
        self.compared.retain(|id, _| known.contains(id));
        self.due.retain(|id, _| known.contains(id));
        let mut here = self.sandboxes.shares().starts();
        here.retain(|id, start| {
            !start.is_some_and(|undecided| undecided.may_be_decided(&self.sandboxes, id))
        });
        self.unwanted.retain(|id, _| here.contains_key(id));
        for id in here.into_iter().map(|(id, _)| id).filter(|id| !known.contains(id)) {
            let since = *self.unwanted.entry(id.clone()).or_insert_with(Instant::now);
            if since.elapsed() >= DELETED_FOR {
                self.end(id);
            }
        }
    }

    fn compare_one(&mut self, agreed: &AgreedSandbox) {
        let me = self.sandboxes.node.me().id.clone();
        let sandbox = &agreed.sandbox;
        let own = sandbox.shares.iter().find(|share| share.node == me.name);
        let Some(own) = own.filter(|_| sandbox.state != SandboxState::Failed) else {
            // Also a share whose node was cut off before it saw the first record.
            if self.sandboxes.shares().contains(&sandbox.id) {
                self.end(sandbox.id.clone());
            }
            return;
        };
        // A restored record can have a later generation, that of another node with this name.
        let is_lost = own.generation != me.generation;
        if own.generation < me.generation && sandbox.on_node_loss == super::NodeLoss::Fail {
            // Whoever is responsible for it ends it.
            return;
        }
        if !is_lost && self.sandboxes.shares().has_followed(&sandbox.id, agreed.revision) {
            return;
        }
        let request = request(sandbox, own, agreed.revision);
        if !self.sandboxes.shares().follow(&sandbox.id, Arc::new(Wanted::new(request.clone()))) {
            let sandboxes = Arc::clone(&self.sandboxes);
            let context = self.parts.own_context(DONE_WITHIN);
            self.tasks.spawn(
                async move {
                    let id = request.sandbox.clone();
                    // A node that has restarted has caught up already.
                    if !is_lost && !sandboxes.is_still_to_start(&id).await {
                        return None;
                    }
                    match start_share(&context, request).await {
                        Ok(started) => {
                            let processes = started.processes;
                            tracing::debug!(sandbox = %id, processes, "started a share");
                        }
                        // The node that creates the sandbox has started it meanwhile.
                        Err(_) if sandboxes.shares().contains(&id) => {}
                        Err(error) => {
                            tracing::warn!(sandbox = %id, %error, "a share does not start");
                        }
                    }
                    None
                }
                .boxed(),
            );
        }
        if is_lost {
            self.change(sandbox, move |sandbox| {
                let own = sandbox.shares.iter_mut().find(|share| share.node == me.name);
                if let Some(own) = own {
                    own.generation = me.generation;
                }
            });
        }
    }

    /// Changes a record in the background.
    fn change(&mut self, sandbox: &Sandbox, change: impl Fn(&mut Sandbox) + Send + Sync + 'static) {
        let id = sandbox.id.clone();
        if !self.changing.insert(id.clone()) {
            return;
        }
        let sandboxes = Arc::clone(&self.sandboxes);
        self.tasks.spawn(
            async move {
                let changed = sandboxes.change_sandbox(&id, DONE_WITHIN, |sandbox| {
                    change(sandbox);
                    Ok(())
                });
                // The next comparison tries again.
                if let Err(error) = changed.await {
                    tracing::debug!(sandbox = %id, %error, "a sandbox is not changed yet");
                }
                Some(id)
            }
            .boxed(),
        );
    }

    fn end(&mut self, id: SandboxId) {
        self.unwanted.remove(&id);
        let sandboxes = Arc::clone(&self.sandboxes);
        let taken = sandboxes.shares().end(&id, Instant::now());
        self.tasks.spawn(
            async move {
                match end_taken(&sandboxes, &id, taken, STOP_WITHIN).await {
                    Ok(stopped) => {
                        tracing::info!(sandbox = %id, stopped, "ended a share that nobody wants");
                    }
                    Err(error) => {
                        tracing::warn!(sandbox = %id, %error, "a share has not fully ended");
                    }
                }
                None
            }
            .boxed(),
        );
    }

    /// Does what has to be done for the sandboxes that this node is responsible for.
    fn look_after(&mut self) {
        let view = self.sandboxes.node.view();
        if partition::refusal(&view.quorum).is_some() || !self.has_caught_up() {
            return;
        }
        let all: Vec<AgreedSandbox> =
            self.sandboxes.look_at_agreed(|agreed| agreed.values().cloned().collect());
        // A node that has just started does not know all others yet.
        let is_new = self.started.elapsed() < KNOWS_ALL_AFTER;
        if !is_new && self.sandboxes.node.directory().agreement().is_current() {
            self.sandboxes.start_marks().forget(|id| !self.sandboxes.is_agreed_sandbox(id));
        }
        if all.is_empty() {
            return;
        }
        let nodes = self.sandboxes.seen_nodes();
        let now = self.cluster_time(&all);
        for AgreedSandbox { revision, sandbox } in all {
            let is_known = |share: &Share| nodes.contains_key(&share.node);
            if self.changing.contains(&sandbox.id)
                || (is_new && !sandbox.shares.iter().all(is_known))
            {
                continue;
            }
            let duty = duty(&sandbox, &nodes, now.as_deref());
            if duty == Duty::Nothing {
                self.due.remove(&sandbox.id);
                continue;
            }
            let since = *self.due.entry(sandbox.id.clone()).or_insert_with(Instant::now);
            if !self.is_responsible(&sandbox, &nodes) && since.elapsed() < STAND_IN_AFTER {
                continue;
            }
            self.due.remove(&sandbox.id);
            match duty {
                Duty::Nothing => {}
                Duty::Expire => self.expire(&sandbox, revision),
                Duty::Fail(why) => {
                    self.sandboxes.record_happened(&sandbox.id, "failed", &why);
                    self.change(&sandbox, move |sandbox| {
                        sandbox.state = SandboxState::Failed;
                        sandbox.reason = Some(why.clone());
                    });
                }
                Duty::Place(_) => {
                    let why = "its actors were redistributed over the nodes";
                    self.sandboxes.record_happened(&sandbox.id, "rescheduled", why);
                    let nodes = nodes.clone();
                    self.change(&sandbox, move |sandbox| {
                        if let Duty::Place(shares) = super::duty::duty(sandbox, &nodes, None) {
                            sandbox.shares = shares;
                        }
                    });
                }
            }
        }
    }

    /// Returns the time that most clocks have reached, if it is known. The clock of this node only says when to ask.
    fn cluster_time(&mut self, all: &[AgreedSandbox]) -> Option<String> {
        if let Some(time) = self.sandboxes.cluster_clock.cluster_time() {
            return Some(written(time.reached_ms));
        }
        let soon =
            written(self.sandboxes.node.clock().millis().saturating_add(CLOCKS_READ_BEFORE_MS));
        let is_due = |record: &AgreedSandbox| {
            record.sandbox.expires_at.as_ref().is_some_and(|at| *at <= soon)
        };
        drop(self.reading_clocks.try_join_next());
        if self.reading_clocks.is_empty() && all.iter().any(is_due) {
            let sandboxes = Arc::clone(&self.sandboxes);
            let context = self.parts.own_context(DONE_WITHIN);
            self.reading_clocks.spawn(
                async move {
                    _ = sandboxes.cluster_clock.read_cluster_time(&context).await;
                }
                .boxed(),
            );
        }
        None
    }

    /// True if this node acts for a sandbox: its owner, or the first node if that is lost.
    fn is_responsible(&self, sandbox: &Sandbox, nodes: &SeenNodes) -> bool {
        let may_act = |(_, seen): &(&NodeName, &SeenNode)| !seen.is_lost && seen.takes_more;
        let able = nodes.iter().filter(may_act).map(|(node, _)| node);
        Precedence::Owner(&sandbox.owner).first(able) == Some(&self.sandboxes.node.me().id.name)
    }

    fn expire(&mut self, sandbox: &Sandbox, revision: Revision) {
        let id = sandbox.id.clone();
        if !self.changing.insert(id.clone()) {
            return;
        }
        self.sandboxes.record_happened(&id, "expired", "its time to live is over");
        let context = self.parts.own_context(DONE_WITHIN);
        self.tasks.spawn(
            async move {
                match delete::expire(&context, &id, revision).await {
                    Ok(_) => tracing::info!(sandbox = %id, "deleted a sandbox whose time is over"),
                    Err(error) => {
                        tracing::warn!(sandbox = %id, %error, "a sandbox outlives its time");
                    }
                }
                Some(id)
            }
            .boxed(),
        );
    }
}

/// Returns the request for the share that a record describes.
pub(super) fn request(sandbox: &Sandbox, own: &Share, revision: Revision) -> ShareRequest {
    let plan = plan_of(sandbox);
    let children = plan.get(&own.node).map_or_default(|plan| children_of(sandbox, plan));
    let moves_here = |assigned: &&Assigned| assigned.from.as_ref() == Some(&own.node);
    let others = plan.iter().filter(|(node, _)| **node != own.node).flat_map(|(_, plan)| plan);
    let leaving: Vec<Assigned> = others.filter(moves_here).cloned().collect();
    ShareRequest {
        node: own.node.clone(),
        sandbox: sandbox.id.clone(),
        name: Some(sandbox.name.clone()),
        owner_generation: 0,
        leaving: children_of(sandbox, &leaving),
        children,
        rules: rules(sandbox, revision),
    }
}

/// Returns the rules for all shares of a sandbox.
pub(super) fn rules(sandbox: &Sandbox, revision: Revision) -> ShareRules {
    ShareRules {
        revision,
        nodes: sandbox.shares.iter().map(|share| share.node.clone()).collect(),
        restart: sandbox.restart.clone(),
        limits: sandbox.limits.clone(),
        isolation: sandbox.isolation,
        program: sandbox.program.clone(),
        is_paused: sandbox.state == SandboxState::Paused,
    }
}

pub(super) fn children_of(sandbox: &Sandbox, plan: &[Assigned]) -> Vec<ShareChild> {
    let one = |Assigned { child, first, count, from }: &Assigned| {
        let child = sandbox.children.get(usize::try_from(*child).ok()?)?;
        Some(ShareChild {
            blueprint: child.blueprint.clone(),
            arguments: child.arguments.clone(),
            first: *first,
            count: Count::new(*count)?,
            children: child.children.clone(),
            from: from.clone(),
        })
    };
    plan.iter().filter_map(one).collect()
}

impl Sandboxes {
    /// True if a share is still wanted, and has not started meanwhile. A node that was cut off or frozen gets the record of
    /// a withdrawn sandbox before its removal, so it asks the voters. If they do not answer, it goes by what it knows.
    async fn is_still_to_start(&self, id: &SandboxId) -> bool {
        let _unconfirmed = self.node.catch_up_with_voters(CONFIRMED_WITHIN).await;
        self.is_agreed_sandbox(id) && !self.shares().contains(id)
    }

    /// Returns the members of the cluster as the placement of sandboxes needs them.
    pub(super) fn seen_nodes(&self) -> SeenNodes {
        let count = |total: usize| u32::try_from(total).unwrap_or(u32::MAX);
        let me = SeenNode {
            generation: self.node.me().id.generation,
            is_lost: false,
            takes_more: self.node.card().follows_sandboxes
                && self.node.refusal_of_leaving().is_none(),
            labels: self.node.card().placement_labels(),
            processes: count(self.node.counts_now().total),
        };
        let seen = |state: &MemberState| {
            let facts = state.facts.as_ref().map(|(facts, _)| facts);
            let is_gone = matches!(state.status, NodeStatus::Down | NodeStatus::Left);
            SeenNode {
                generation: state.generation,
                is_lost: is_gone && state.since.elapsed() >= LOST_AFTER,
                takes_more: state.status == NodeStatus::Up
                    && facts.is_some_and(|facts| facts.node.follows_sandboxes && !facts.is_leaving),
                labels: facts.map_or_default(|facts| facts.node.placement_labels()),
                processes: facts.map_or_default(|facts| count(facts.processes.total)),
            }
        };
        let members = self.node.members();
        let others = members.others().iter().map(|(node, state)| (node.clone(), seen(state)));
        others.chain([(self.node.me().id.name.clone(), me)]).collect_inserting()
    }
}
