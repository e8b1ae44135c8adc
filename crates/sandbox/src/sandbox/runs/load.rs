//! Sends messages to the processes of a share, and measures the replies.

use std::{
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_actors::{message::MessageError, process::millis};
use arsenal_core::{
    context::NodeContext,
    error::{Code, Failure, OperationError, Violation, ViolationPlace},
    locks::IgnorePoison as _,
    name::NodeName,
    process::SandboxId,
};
use arsenal_node::load::{Latencies, Template};
use arsenal_runtime::process::{offered, wants_reply_of};
use futures_util::{FutureExt as _, future::join_all};
use tokio::{
    task::JoinSet,
    time::{Instant, sleep},
};

use super::{
    AppliedFault, LoadRequest, NodeRun, RunReport, RunState, report_run, sender::Sender, targets,
};
use crate::sandbox::{
    Sandboxes, Share,
    operations::shares::{call_load_share, call_stop_load_share},
    settling::inspect_to_call,
};

/// A run on this node. It ends when this value is dropped.
#[derive(Debug)]
pub(in crate::sandbox) struct Run {
    pub(in crate::sandbox) name: String,
    results: Arc<Mutex<Results>>,
    task: Mutex<JoinSet<()>>,
}

#[derive(Debug)]
pub(super) struct Results {
    pub(super) report: NodeRun,
    pub(super) latencies: Latencies,
    started: Instant,
    pub(super) failures_before: u64,
}

impl Run {
    /// Returns the results so far, if the share has had so many failures until now.
    fn report(&self, failures: u64) -> NodeRun {
        let results = self.results();
        let mut report = results.report.clone();
        if report.state == RunState::Running {
            report.ran_ms = millis(results.started.elapsed());
            report.failures = failures.saturating_sub(results.failures_before);
        }
        report.latencies = results.latencies.counts();
        report
    }

    /// Ends the run. Returns false if it has ended already.
    fn stop(&self) -> bool {
        self.task.lock().ignore_poison().abort_all();
        let mut results = self.results();
        if results.report.state == RunState::Done {
            return false;
        }
        results.report.ran_ms = millis(results.started.elapsed());
        results.report.state = RunState::Done;
        true
    }

    /// Adds a fault to the report, if the run is still active.
    pub(in crate::sandbox) fn note(&self, fault: &AppliedFault) {
        let mut results = self.results();
        if results.report.state == RunState::Running {
            results.report.faults.push(fault.clone());
        }
    }

    fn results(&self) -> MutexGuard<'_, Results> {
        self.results.lock().ignore_poison()
    }
}

/// Returns the number of failures in the share of this node.
fn failures(sandboxes: &Sandboxes, sandbox: &SandboxId) -> u64 {
    sandboxes.shares().failures(sandbox).into()
}

/// Sends messages to processes of a sandbox, from the nodes that they run on.
///
/// # Errors
///
/// `not_found`; `invalid_input` if a process has no such message; `conflict` if there is a run with this name.
pub async fn start_load(
    context: &NodeContext,
    id: &SandboxId,
    mut load: LoadRequest,
) -> Result<RunReport, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let run = load.run.get_or_insert_with(|| {
        let now = sandboxes.node.clock().now();
        now.chars().filter(char::is_ascii_digit).take(17).collect()
    });
    let run = run.clone();
    let sandbox = inspect_to_call(context, id).await?;
    let nodes = sandbox.shares.iter().filter(|share| share.processes > 0);
    let nodes: Vec<&NodeName> = nodes.map(Share::runs_on).collect();
    let calls = nodes.iter().map(|node| async {
        let started = call_load_share(context, (*node).clone(), id.clone(), load.clone()).await;
        ((*node).clone(), started)
    });
    if let Err(error) = judge(id, load.to.as_deref(), join_all(calls).await) {
        let forgotten = nodes.iter().map(|node| {
            call_stop_load_share(context, (*node).clone(), id.clone(), Some(run.clone()))
        });
        // A node that does not answer now knows a run that nobody asks for.
        drop(join_all(forgotten).await);
        return Err(error);
    }
    report_run(context, id, Some(&run), None, Duration::ZERO).await
}

/// Checks that a run has started on all nodes, for at least one process.
fn judge(
    id: &SandboxId,
    to: Option<&str>,
    started: Vec<(NodeName, Result<u32, OperationError>)>,
) -> Result<(), OperationError> {
    let mut processes = 0;
    let mut answered = 0;
    let mut failures = Vec::new();
    for (node, started) in started {
        match started {
            Ok(count) => (processes, answered) = (processes + count, answered + 1),
            // The same message is refused everywhere.
            Err(error) if *error.code() == Code::InvalidInput => return Err(error),
            Err(error) => failures.push(Failure::of_error(node, &error)),
        }
    }
    if !failures.is_empty() {
        return Err(OperationError::of_failures(answered, failures));
    }
    if processes == 0 {
        let of = to.map_or_else(String::new, |to| format!(" `{to}`"));
        return Err(OperationError::not_found(format!("`{id}` has no actor{of}")));
    }
    Ok(())
}

/// Sends messages to the processes of the share of this node. Returns their number.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox; `conflict` if its messages cannot be given as JSON, or there is a
/// run with this name; `invalid_input` if a process has no such message.
pub fn load_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    load: &LoadRequest,
) -> Result<u32, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let targets = targets::of(context, sandbox, load.to.as_deref())?;
    let template = Template::new(load.message.0.get());
    let mut offers = Vec::new();
    for target in &targets {
        let offer = offered(&target.cell)?;
        let message = template.message(0, &target.name);
        offers.push((target.clone(), offer, wants_reply_of(&target.cell, &message)));
    }
    if let Some((first, offer, _)) = offers.first()
        && let Err(MessageError::Invalid(misread)) =
            (offer.check)(&template.message(0, &first.name))
    {
        return Err(OperationError::invalid_input([Violation {
            place: ViolationPlace::Body,
            name: String::from("message"),
            pointer: format!("/message{}", misread.pointer),
            message: misread.message,
        }]));
    }
    let processes = u32::try_from(offers.len()).unwrap_or(u32::MAX);
    let run = load.run.clone().unwrap_or_default();
    let results = Arc::new(Mutex::new(Results {
        report: NodeRun {
            run: run.clone(),
            state: RunState::Running,
            started_at: sandboxes.node.clock().now(),
            processes,
            has_no_reply: !offers.is_empty() && offers.iter().all(|(.., wants_reply)| !wants_reply),
            ..NodeRun::default()
        },
        latencies: Latencies::default(),
        started: Instant::now(),
        failures_before: failures(sandboxes, sandbox),
    }));
    let mut sender = Sender {
        sandboxes: Arc::downgrade(sandboxes),
        offers,
        template,
        load: load.clone(),
        results: Arc::clone(&results),
    };
    let mut task = JoinSet::new();
    let id = sandbox.clone();
    task.spawn(
        async move {
            sender.run().await;
            sender.finish(sender.sandboxes.upgrade().map(|sandboxes| failures(&sandboxes, &id)));
        }
        .boxed(),
    );
    let run = Run { name: run, results, task: Mutex::new(task) };
    sandboxes.shares().add_run(sandbox, run)?;
    Ok(processes)
}

/// Ends all active runs of a sandbox. Returns the report of the last run.
///
/// # Errors
///
/// `not_found` if there is no such sandbox, or it has had no run.
pub async fn stop_load(context: &NodeContext, id: &SandboxId) -> Result<RunReport, OperationError> {
    let sandbox = inspect_to_call(context, id).await?;
    let calls = sandbox.shares.iter().map(|share| async move {
        let stopped =
            call_stop_load_share(context, share.runs_on().clone(), id.clone(), None).await;
        (share.node.clone(), stopped)
    });
    let failures = join_all(calls).await.into_iter().filter_map(|(node, stopped)| match stopped {
        // It runs nothing.
        Err(error) if *error.code() == Code::Gone => None,
        Err(error) => Some(Failure::of_error(node, &error)),
        Ok(_) => None,
    });
    let failures: Vec<Failure> = failures.collect();
    if !failures.is_empty() {
        return Err(OperationError::of_failures(sandbox.shares.len() - failures.len(), failures));
    }
    report_run(context, id, None, None, Duration::ZERO).await
}

/// Ends all runs of this node's share, or ends and forgets the run with this name. Returns the
/// number of runs that were active.
///
/// # Errors
///
/// `internal` if the context does not belong to a node.
pub fn stop_load_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    forgotten: Option<&str>,
) -> Result<u32, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    if let Some(name) = forgotten {
        return Ok(sandboxes.shares().forget_run(sandbox, name).into());
    }
    let mut stopped = 0;
    sandboxes.shares().each_run(sandbox, |run| stopped += u32::from(run.stop()));
    Ok(stopped)
}

/// Returns the part of this node in a run; in the last one if there is no name.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox, or knows no such run.
pub async fn report_load(
    context: &NodeContext,
    sandbox: &SandboxId,
    run: Option<&str>,
    wait: Duration,
) -> Result<NodeRun, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    if let Some(host) = sandboxes.shares().hosted(sandbox) {
        return host.report_run(context, run, wait).await;
    }
    let until = Instant::now() + wait.min(context.time_left());
    loop {
        let failures = failures(sandboxes, sandbox);
        let report = sandboxes.shares().run(sandbox, run, |run| run.report(failures));
        let mut report = report.ok_or_else(|| {
            let what = run.map_or_else(String::new, |run| format!(" `{run}`"));
            OperationError::new(Code::Gone, format!("this node knows no run{what} of `{sandbox}`"))
        })?;
        if report.state == RunState::Done || Instant::now() >= until {
            sandboxes.shares().each_run(sandbox, |run| report.runs.push(run.name.clone()));
            return Ok(report);
        }
        sleep(LOOK_EVERY.min(until.saturating_duration_since(Instant::now()))).await;
    }
}

/// The interval at which the end of a run is looked for.
const LOOK_EVERY: Duration = Duration::from_millis(50);
