//! A share whose processes run in an operating system process of their own, which is a node of the cluster. This node
//! starts it, passes on what is wanted of the share, and starts it again if it fails.
//!
//! As an observer of the cluster, that process serves all operations on processes without a second protocol.

mod requests;

use std::{
    fmt,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::{Cluster as _, Member, NodeStatus},
    name::NodeName,
    process::SandboxId,
};
use arsenal_supervisor::Budget;
use futures_util::FutureExt as _;
use tokio::{
    sync::{Notify, watch},
    task::JoinSet,
    time::{Instant, sleep, timeout},
};

use super::{STOP_WITHIN, Wanted};
use crate::sandbox::{
    Isolation, LaunchRequest, NodeRun, RestartStrategy, SandboxProcess, SandboxProgram,
    SandboxUsage, Sandboxes, ShareRequest, ShareStarted,
    launch::{joined, node_name},
    operations::shares::call_report_share,
};

/// Maximum time for a new process to join the cluster.
const JOINED_WITHIN: Duration = Duration::from_secs(20);

/// Maximum time for it to start its processes, or to follow a change.
const FOLLOWED_WITHIN: Duration = Duration::from_secs(30);

/// The time after which a process that does not answer is ended. Longer than a busy machine keeps one waiting.
const SILENT_FOR: Duration = Duration::from_secs(20);

/// The interval at which a new process is asked for its share, and its usage is measured.
const LOOK_EVERY: Duration = Duration::from_millis(50);
const MEASURED_EVERY: Duration = Duration::from_secs(1);

/// The share, as this node sees it.
pub(in crate::sandbox) struct HostedShare {
    sandbox: SandboxId,
    parts: Arc<NodeParts>,
    wanted: watch::Sender<Arc<Wanted>>,
    life: watch::Sender<Life>,
    /// Starts the process again after it was given up.
    revived: Notify,
    /// Lets the process leave the cluster in order.
    ending: Notify,
    task: Mutex<JoinSet<()>>,
    /// The experiments with programs that were replaced.
    pub(in crate::sandbox) earlier_runs: Mutex<Vec<NodeRun>>,
}

/// The known state of the operating system process.
#[derive(Clone, Debug, Default, PartialEq)]
struct Life {
    /// The node that runs the processes; `None` while there is none.
    node: Option<NodeName>,
    /// The revision that it has followed.
    revision: u64,
    restarts: u32,
    last_error: Option<String>,
    gave_up: Option<String>,
    /// The error of the last start, if it has failed.
    start_error: Option<String>,
    /// The reason for which it does not run the program that is wanted now.
    program_error: Option<String>,
    usage: SandboxUsage,
}

/// A process that runs the share.
struct Living {
    node: NodeName,
    process: Box<dyn SandboxProcess>,
    program: Option<SandboxProgram>,
}

impl HostedShare {
    /// Starts an operating system process for a share, and the share in it.
    pub(super) fn start(
        context: &NodeContext,
        request: ShareRequest,
    ) -> Result<ShareStarted, OperationError> {
        let sandboxes = Sandboxes::of(context)?;
        let sandbox = request.sandbox.clone();
        let wanted = Arc::new(Wanted::new(request));
        let processes = wanted.count();
        let host = Arc::new(Self {
            sandbox: sandbox.clone(),
            parts: Arc::clone(context.parts()),
            wanted: watch::Sender::new(wanted),
            life: watch::Sender::default(),
            revived: Notify::new(),
            ending: Notify::new(),
            task: Mutex::default(),
            earlier_runs: Mutex::default(),
        });
        sandboxes.shares().host(&sandbox, Arc::clone(&host))?;
        host.task
            .lock()
            .ignore_poison()
            .spawn(Arc::clone(&host).run(Arc::clone(sandboxes)).boxed());
        let node = sandboxes.node.me().id.name.clone();
        let generation = sandboxes.node.me().id.generation;
        Ok(ShareStarted { node, generation, processes })
    }

    /// Keeps the process running until the share ends.
    async fn run(self: Arc<Self>, sandboxes: Arc<Sandboxes>) {
        let rules = self.wanted.borrow().rules().restart.clone();
        let period = Duration::from_secs(rules.max_seconds.into());
        let mut budget = Budget::new(rules.max_restarts, period);
        let mut wanted = Arc::clone(&self.wanted.borrow());
        let mut living = self.live(&wanted, &sandboxes, false).await;
        loop {
            self.life.send_modify(|life| life.start_error = living.as_ref().err().cloned());
            let why = match living {
                Ok(living) => match self.accompany(living, &sandboxes).await {
                    Some(why) => why,
                    None => return,
                },
                Err(why) => why,
            };
            tracing::warn!(sandbox = %self.sandbox, why, "a sandbox process has ended");
            let delay = match rules.strategy {
                RestartStrategy::Never => None,
                RestartStrategy::OneForOne
                | RestartStrategy::OneForAll
                | RestartStrategy::RestForOne => budget.take(Instant::now()),
            };
            if delay.is_none() {
                sandboxes.record_happened(&self.sandbox, "gave_up", &why);
            }
            self.life.send_modify(|life| {
                if delay.is_none() {
                    life.revision = wanted.revision();
                }
                life.node = None;
                life.usage = SandboxUsage::default();
                life.restarts = budget.total();
                life.last_error = Some(why.clone());
                life.gave_up = delay.is_none().then_some(why);
            });
            if let Some(delay) = delay {
                sleep(delay).await;
            } else {
                self.rest(&wanted).await;
                self.life.send_modify(|life| life.gave_up = None);
                budget.renew();
            }
            wanted = Arc::clone(&self.wanted.borrow());
            living = self.live(&wanted, &sandboxes, false).await;
        }
    }

    /// Waits until a restart or another program is requested.
    async fn rest(&self, failed: &Wanted) {
        let mut changes = self.wanted.subscribe();
        changes.mark_changed();
        loop {
            tokio::select! {
                biased;
                () = self.revived.notified() => return,
                Ok(()) = changes.changed() => {
                    let wanted = Arc::clone(&changes.borrow_and_update());
                    if wanted.rules().program != failed.rules().program {
                        return;
                    }
                    self.life.send_modify(|life| life.revision = wanted.revision());
                }
            }
        }
    }

    /// Starts a process, and the share in it. With `is_whole`, all processes of the share have to start. The error says
    /// why there is none.
    async fn live(
        &self,
        wanted: &Wanted,
        sandboxes: &Sandboxes,
        is_whole: bool,
    ) -> Result<Living, String> {
        let launcher = sandboxes.sandbox_launcher().map_err(|error| error.to_string())?;
        let node = node_name(&sandboxes.node.me().id.name)?;
        let program = wanted.rules().program.clone();
        let order = LaunchRequest {
            node: node.clone(),
            sandbox: self.sandbox.clone(),
            host: sandboxes.node.me().id.name.clone(),
            join: sandboxes.node.me().address,
            program: program.clone(),
            limits: wanted.rules().limits.clone(),
        };
        let mut process = launcher.launch(order).await?;
        let starting = async {
            timeout(JOINED_WITHIN, joined(sandboxes, &node)).await.map_err(|_elapsed| {
                let seconds = JOINED_WITHIN.as_secs();
                format!(
                    "the sandbox's process did not join the cluster within {seconds} s; is the \
                     machine busy?"
                )
            })?;
            self.start_at(wanted, &node, is_whole).await
        };
        let started = tokio::select! {
            biased;
            why = process.ended() => return Err(why),
            started = starting => started,
        };
        if let Err(why) = started {
            process.end(STOP_WITHIN).await;
            return Err(why);
        }
        self.life.send_modify(|life| {
            (life.node, life.revision) = (Some(node.clone()), wanted.revision());
        });
        Ok(Living { node, process, program })
    }

    /// Passes on changes until the process ends. Returns the reason; `None` if the share ends.
    async fn accompany(&self, mut living: Living, sandboxes: &Sandboxes) -> Option<String> {
        let mut changes = self.wanted.subscribe();
        changes.mark_changed();
        let mut refused = None;
        let mut heard_at = Instant::now();
        loop {
            tokio::select! {
                biased;
                why = living.process.ended() => return Some(why),
                () = self.ending.notified() => {
                    living.process.end(STOP_WITHIN).await;
                    return None;
                }
                Ok(()) = changes.changed() => {
                    let wanted = Arc::clone(&changes.borrow_and_update());
                    let program = &wanted.rules().program;
                    let mut error = None;
                    if *program == living.program {
                        refused = None;
                    } else if refused.as_ref() != Some(program) {
                        (living, error) = self.replace(living, &wanted, sandboxes).await;
                        // It is not tried again until somebody wants another one.
                        refused = error.is_some().then(|| program.clone());
                    }
                    if refused.is_none() || error.is_some() {
                        self.life.send_modify(|life| life.program_error = error);
                    }
                    // Also after a replacement: if the old program continues, it has to follow.
                    if let Err(why) = self.pass_on(&wanted, &living.node).await {
                        tracing::warn!(sandbox = %self.sandbox, why, "a share does not follow");
                        changes.mark_changed();
                        sleep(MEASURED_EVERY).await;
                        continue;
                    }
                    self.life.send_modify(|life| life.revision = wanted.revision());
                }
                () = sleep(MEASURED_EVERY) => {}
            }
            let is_up = |member: &Member| member.status == NodeStatus::Up;
            if sandboxes.node.view().member(living.node.as_str()).is_some_and(is_up) {
                heard_at = Instant::now();
            } else if heard_at.elapsed() >= SILENT_FOR {
                living.process.end(Duration::ZERO).await;
                let seconds = SILENT_FOR.as_secs();
                return Some(format!("the sandbox's process did not answer for {seconds} s"));
            }
            let usage = living.process.usage();
            self.life.send_modify(|life| life.usage = usage);
        }
    }

    /// Starts the processes on a new node. Like any node that joins, it may lose its first
    /// connections.
    async fn start_at(
        &self,
        wanted: &Wanted,
        node: &NodeName,
        is_whole: bool,
    ) -> Result<(), String> {
        let until = Instant::now() + FOLLOWED_WITHIN;
        let sandbox = &self.sandbox;
        let revision = wanted.revision();
        loop {
            let context = self.parts.own_context(until.saturating_duration_since(Instant::now()));
            let kept = request(wanted, node).keep(&context).await;
            let report = match kept {
                Ok(()) => {
                    call_report_share(&context, node.clone(), sandbox.clone(), revision).await
                }
                Err(error) => Err(error),
            };
            match report {
                Ok(report) if report.missing() == 0 || !is_whole => return Ok(()),
                Ok(report) => match report.last_error.or(report.gave_up) {
                    Some(why) => return Err(why),
                    None if Instant::now() < until => sleep(LOOK_EVERY).await,
                    None => return Err(String::from("the sandbox's actors did not start in time")),
                },
                Err(error) if is_of_connection(&error) && Instant::now() < until => {
                    sleep(LOOK_EVERY).await;
                }
                Err(error) => return Err(error.to_string()),
            }
        }
    }

    async fn pass_on(&self, wanted: &Wanted, node: &NodeName) -> Result<(), String> {
        let context = self.parts.own_context(FOLLOWED_WITHIN);
        let followed = request(wanted, node).keep(&context).await;
        followed.map_err(|error| error.to_string())
    }

    /// Starts another program, and ends the one that runs as soon as all processes of the new one do. If they do not start,
    /// the old one continues, and the reason is returned.
    async fn replace(
        &self,
        old: Living,
        wanted: &Wanted,
        sandboxes: &Sandboxes,
    ) -> (Living, Option<String>) {
        match self.live(wanted, sandboxes, true).await {
            Ok(new) => {
                self.keep_runs(&self.parts.own_context(STOP_WITHIN), &old.node).await;
                self.stop(&old.node, STOP_WITHIN).await;
                let mut process = old.process;
                process.end(STOP_WITHIN).await;
                (new, None)
            }
            Err(why) => {
                tracing::warn!(sandbox = %self.sandbox, why, "the new program does not start");
                (old, Some(why))
            }
        }
    }

    pub(super) fn follow(&self, wanted: Arc<Wanted>) {
        self.wanted.send_if_modified(|known| {
            let is_newer = known.revision() < wanted.revision();
            if is_newer {
                *known = wanted;
            }
            is_newer
        });
    }

    /// Returns the number of processes that do not run because there is no process for them.
    pub(super) fn missing(&self) -> u32 {
        if self.node().is_some() { 0 } else { self.wanted.borrow().count() }
    }

    /// Returns the reason for which the process is not started again, or does not start.
    pub(super) fn stopped(&self) -> Option<String> {
        let Life { gave_up, start_error, .. } = self.life.borrow().clone();
        gave_up.or(start_error).filter(|_| self.missing() > 0)
    }

    pub(super) fn has_followed(&self, revision: u64) -> bool {
        self.wanted.borrow().revision() >= revision
    }

    pub(in crate::sandbox) const fn sandbox(&self) -> &SandboxId {
        &self.sandbox
    }

    pub(in crate::sandbox) fn node(&self) -> Option<NodeName> {
        self.life.borrow().node.clone()
    }

    /// Ends the task, and with it the operating system process.
    pub(super) fn abort(&self) {
        self.tasks().abort_all();
    }

    fn tasks(&self) -> MutexGuard<'_, JoinSet<()>> {
        self.task.lock().ignore_poison()
    }
}

/// Returns the request for the node that runs the processes, which is isolated already.
fn request(wanted: &Wanted, node: &NodeName) -> ShareRequest {
    let mut request = wanted.request.clone();
    request.node = node.clone();
    request.rules.isolation = Isolation::InNode;
    request.rules.program = None;
    request
}

fn is_of_connection(error: &OperationError) -> bool {
    [Code::NodeUnavailable, Code::DistributedExit, Code::DistributedTimeout].contains(error.code())
}

impl fmt::Debug for HostedShare {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("HostedShare").field("life", &self.life).finish_non_exhaustive()
    }
}
