//! Runs a plan on real nodes: drives the [`Runner`] with the real clock, and carries out its commands.
//!
//! Only one experiment may run in a cluster. That needs no lock that could outlive its runner: a node first marks itself
//! as a runner, and then asks all other nodes. Of two nodes that start together, at least one sees the other.

use std::{
    collections::{BTreeMap, BTreeSet},
    pin::pin,
    sync::Arc,
    time::Duration,
};

use arsenal_core::{context::NodeContext, error::OperationError, name::NodeName};
use arsenal_node::outage::Outage;
use futures_util::{StreamExt as _, future::join3, stream::FuturesUnordered};
use tokio::{
    sync::watch,
    time::{Instant, sleep, timeout},
};

use super::{
    Experiments, LedRun, Machines,
    operations::{call_relay, call_renew},
    preview::{already_running, survey},
};
use crate::{
    call::CallOutcome,
    plan::{Plan, Stage},
    report::{ExperimentReport, ExperimentVerdict::Aborted},
    runner::{Runner, StageCommand, StageReply},
};

/// The interval at which the runner is advanced. It is the precision of the times of faults and calls.
const TICK: Duration = Duration::from_millis(5);

/// The longest time between two ticks. A runner that stood still for longer has not followed its plan, and aborts.
const STALL_MAX: Duration = Duration::from_secs(3);

/// The time beyond the timeout of a call in which the node that makes the call can still send its outcome.
const RELAY_MARGIN: Duration = Duration::from_millis(500);

/// The interval at which outages are renewed with the owner of the processes.
const OUTAGE_RENEWAL_INTERVAL: Duration = Duration::from_millis(500);

/// The interval at which the progress is published to the caller.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(500);

/// The interval at which the run is stored, so that a report exists if this node ends.
const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(5);

/// The nodes that are not to run now.
type Outages = BTreeMap<NodeName, Outage>;

/// Guard: this node is a runner. Dropping it frees the node for the next run, however the current run ends.
struct RunnerGuard<'a>(&'a Experiments);

impl Drop for RunnerGuard<'_> {
    fn drop(&mut self) {
        *self.0.led_run() = None;
    }
}

impl Experiments {
    /// Runs a plan whose runner is this node, and returns its report. `context` is that of a long operation.
    ///
    /// # Errors
    ///
    /// Another experiment is running, or a node does not answer. Nothing has run then.
    pub async fn run(
        self: &Arc<Self>,
        context: &NodeContext,
        plan: Plan,
    ) -> Result<ExperimentReport, OperationError> {
        let stage = plan.stage.clone();
        let total_seconds = plan.experiment.duration.millis() / 1000;
        let id = self.new_run_id();
        let runner = Runner::new(plan, id.clone(), self.node.clock().now());

        // The mark comes before the survey, which refuses the run if a node is in another: see the top of this file.
        // The survey gets no patterns, because no actors need to be counted here.
        let _guard = self.become_runner(id.clone(), runner)?;
        survey(context, BTreeSet::new(), Some(&id)).await?;

        // `drive` drops the sender when the run is over, which ends the other two futures.
        let (outage_sender, outage_receiver) = watch::channel(Outages::new());
        join3(
            self.drive(context, &stage, outage_sender),
            self.hold_outages(context, outage_receiver.clone()),
            self.publish_progress(context, total_seconds, outage_receiver),
        )
        .await;

        let mut report = self.with_runner(|runner| runner.replay().report);
        if let Err(error) = self.checkpoint().await {
            report.notes.push(format!(
                "This report is only in memory, and is lost when the node ends: {}.",
                error.detail()
            ));
        }
        Ok(report)
    }

    /// Marks this node as the runner of a run, unless it leads another run.
    fn become_runner(&self, id: String, runner: Runner) -> Result<RunnerGuard<'_>, OperationError> {
        let mut led_run = self.led_run();
        if let Some(other) = led_run.as_ref() {
            return Err(already_running(&other.runner.summary().name));
        }
        *led_run = Some(LedRun { id, runner, is_deleted: false });
        Ok(RunnerGuard(self))
    }

    /// Locks the runner for some work. Requests that read or stop the run share it.
    fn with_runner<T>(&self, work: impl FnOnce(&mut Runner) -> T) -> T {
        let mut led_run = self.led_run();
        work(&mut led_run.as_mut().expect("only the `RunnerGuard` removes the run").runner)
    }

    /// Advances the runner at each tick and with each reply, and carries out its commands, until the run is over.
    async fn drive(&self, context: &NodeContext, stage: &Stage, outages: watch::Sender<Outages>) {
        let signalled_nodes = stage.nodes_allowing_faults();
        let started_at = Instant::now();
        let mut last_tick_at = started_at;
        let mut reply = None;
        let mut in_flight = FuturesUnordered::new();
        let mut cancelled = pin!(context.cancelled());

        while !self.with_runner(|runner| runner.is_over()) {
            let pause = last_tick_at.elapsed();
            last_tick_at = Instant::now();
            let commands = self.with_runner(|runner| {
                if pause > STALL_MAX {
                    let problem = format!("The runner was frozen for {}s.", pause.as_secs());
                    runner.end(Aborted, problem);
                }
                // The time advances first, because the runner dates a reply by its own clock.
                let commands = runner.advance(started_at.elapsed());
                if let Some(reply) = reply.take() {
                    runner.on_reply(reply);
                }
                commands
            });
            self.publish_outages(stage, &outages);
            for command in commands {
                in_flight.push(self.carry_out(context, stage, &signalled_nodes, command));
            }

            // A cancellation ends the faults, but not the cleanup that follows the verdict.
            let has_verdict = self.with_runner(|runner| runner.has_verdict());
            tokio::select! {
                biased;
                () = &mut cancelled, if !has_verdict => {
                    self.with_runner(|runner| runner.end(Aborted, String::from("The run was cancelled.")));
                }
                Some(next_reply) = in_flight.next() => reply = next_reply,
                () = sleep(TICK) => {}
            }
        }
    }

    /// Passes the outages that the runner wants now to [`Self::hold_outages`], if they have changed.
    fn publish_outages(&self, stage: &Stage, sender: &watch::Sender<Outages>) {
        let mut outages = Outages::new();
        for (node, outage) in self.with_runner(|runner| runner.damage().outages.clone()) {
            if let Some(name) = stage.nodes.get(node) {
                outages.insert(name.clone(), outage);
            }
        }
        if *sender.borrow() != outages {
            sender.send_replace(outages);
        }
    }

    /// Carries out one command of the runner. Returns `None` if a node does not answer its renewal.
    ///
    /// The nodes in `signalled_nodes` get each lease (their list of the active faults) as a datagram too, because they
    /// may be behind an injected cut, which only these datagrams pass.
    async fn carry_out(
        &self,
        context: &NodeContext,
        stage: &Stage,
        signalled_nodes: &[NodeName],
        command: StageCommand,
    ) -> Option<StageReply> {
        match command {
            StageCommand::Call { call_id, node, call } => {
                let name = stage.nodes.get(node)?;
                let relay_timeout = Duration::from_millis(call.timeout_ms) + RELAY_MARGIN;
                let result = call_relay(&context.inner(relay_timeout), name.clone(), call).await;
                let outcome = match result {
                    Ok(outcome) => outcome,
                    // The node was not reached. The error says whether it may have made the call.
                    Err(_) => CallOutcome::of(name, &result),
                };
                Some(StageReply::Call { call_id, outcome })
            }
            StageCommand::Renew { node, renewal } => {
                let name = stage.nodes.get(node)?;
                if signalled_nodes.contains(name) {
                    self.signal(name, &renewal.lease);
                }
                let reply = call_renew(context, name.clone(), renewal).await.ok()?;
                Some(StageReply::Renew { node, reply })
            }
        }
    }

    /// Has the owner of the processes kill and freeze nodes as the runner wants, until the run is over.
    async fn hold_outages(&self, context: &NodeContext, mut wanted: watch::Receiver<Outages>) {
        let Some(machines) = context.service::<Arc<dyn Machines>>() else { return };
        loop {
            let has_changed = match timeout(OUTAGE_RENEWAL_INTERVAL, wanted.changed()).await {
                Ok(Ok(())) => true,
                Ok(Err(_run_is_over)) => return,
                Err(_elapsed) => false,
            };
            let outages = wanted.borrow_and_update().clone();
            // The owner ends an outage that is not renewed, so the request is repeated while any outage lasts.
            if !has_changed && outages.is_empty() {
                continue;
            }
            let controlled = machines.hold(Some(outages.clone())).await.unwrap_or_default();
            if let Some(node) = outages.keys().find(|node| !controlled.contains(*node)) {
                let problem = format!("`arsenal dev` no longer controls node {node}.");
                self.with_runner(|runner| runner.end(Aborted, problem));
            }
        }
    }

    /// Publishes the progress and stores checkpoints, until the sender of `outages` is dropped at the end of the run.
    async fn publish_progress(
        self: &Arc<Self>,
        context: &NodeContext,
        total_seconds: u64,
        mut outages: watch::Receiver<Outages>,
    ) {
        let mut next_checkpoint_at = Instant::now();
        let mut is_verdict_stored = false;
        loop {
            let seconds = self.with_runner(|runner| runner.time_ms()) / 1000;
            context.progress(seconds.min(total_seconds), total_seconds);
            context.step(&self.with_runner(|runner| runner.activity()));

            let has_verdict = self.with_runner(|runner| runner.has_verdict());
            if Instant::now() >= next_checkpoint_at || (has_verdict && !is_verdict_stored) {
                next_checkpoint_at = Instant::now() + CHECKPOINT_INTERVAL;
                is_verdict_stored = has_verdict;
                // The last checkpoint, after the run, reports its error.
                drop(self.checkpoint().await);
            }
            if let Ok(Err(_run_is_over)) = timeout(PROGRESS_INTERVAL, outages.changed()).await {
                return;
            }
        }
    }

    /// Stores the run in the form in which it is to be read if this node ends now. A deleted run is removed instead.
    async fn checkpoint(self: &Arc<Self>) -> Result<(), OperationError> {
        let replay = self.with_runner(|runner| runner.replay_if_runner_ends());
        let is_deleted = self.led_run().as_ref().is_some_and(|led_run| led_run.is_deleted);
        if is_deleted {
            let id = replay.report.summary.id;
            self.with_store(move |store| store.remove(&id)).await?;
            return Ok(());
        }
        self.store_replay(replay).await
    }
}
