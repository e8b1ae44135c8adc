//! The runs of a share whose processes are in an operating system process of their own. They end with that process, unless
//! another program replaces it: its runs are to be compared with earlier ones.

use std::time::Duration;

use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    name::NodeName,
    process::SandboxId,
};

use super::{NodeRun, RUNS_MAX, RunState};
use crate::sandbox::{operations::shares::call_report_load, share::HostedShare};

impl HostedShare {
    /// Copies the runs of a node that is about to end.
    pub(in crate::sandbox) async fn keep_runs(&self, context: &NodeContext, node: &NodeName) {
        let fetch = async |run: Option<&str>| {
            fetch(context, node, self.sandbox(), run, Duration::ZERO).await.ok()
        };
        let Some(last) = fetch(None).await else { return };
        for name in &last.runs {
            if let Some(run) = fetch(Some(name)).await {
                let run = NodeRun { state: RunState::Done, runs: Vec::new(), ..run };
                let mut kept = self.earlier_runs.lock().ignore_poison();
                kept.push(run);
                let surplus = kept.len().saturating_sub(RUNS_MAX);
                kept.drain(..surplus);
            }
        }
    }

    /// Returns the part of this share in a run; in the last one if there is no name.
    pub(super) async fn report_run(
        &self,
        context: &NodeContext,
        name: Option<&str>,
        wait: Duration,
    ) -> Result<NodeRun, OperationError> {
        let fetched = match self.node() {
            Some(node) => fetch(context, &node, self.sandbox(), name, wait).await,
            None => Err(OperationError::new(Code::Gone, "the sandbox's process does not run")),
        };
        let kept = self.earlier_runs.lock().ignore_poison();
        let earlier = || {
            let mut kept = kept.iter().rev();
            kept.find(|run| name.is_none_or(|name| run.run == name)).cloned()
        };
        let mut report = fetched.or_else(|error| earlier().ok_or(error))?;
        let names = kept.iter().map(|run| run.run.clone());
        report.runs = names.chain(std::mem::take(&mut report.runs)).collect();
        Ok(report)
    }
}

async fn fetch(
    context: &NodeContext,
    node: &NodeName,
    sandbox: &SandboxId,
    run: Option<&str>,
    wait: Duration,
) -> Result<NodeRun, OperationError> {
    let wait_ms = u32::try_from(wait.as_millis()).unwrap_or(u32::MAX);
    call_report_load(context, node.clone(), sandbox.clone(), run.map(str::to_owned), wait_ms).await
}
