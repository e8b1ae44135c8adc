//! Measures the program in which Arsenal is a guest, and reports when the runtime of that program is blocked.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_actors::process::ProcessTable;
use arsenal_core::{
    clock::WallClock,
    context::NodeParts,
    duration::milliseconds,
    error::OperationError,
    locks::IgnorePoison as _,
    name::NodeName,
    process::ProcessCounts,
    telemetry::{Exposition, MetricsSource},
};
use arsenal_node::{
    component::{Component, ComponentError},
    findings::{
        Detector, Evidence, Finding, FindingCode, FindingLevel, Findings, Inspector, NotJudged,
        wording::span,
    },
    health::{Probe, Series, Thresholds, Totals, Values, as_f64},
};
use arsenal_service::clock::now;
use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio::{
    runtime::Handle,
    time::{Instant, sleep},
};

use super::scheduling_delay::SchedulingDelay;

/// The shortest pause between two measurements.
const PAUSE_MIN: Duration = Duration::from_secs(2);

/// The longest pause between two measurements.
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// The pause after the actors were counted, as a multiple of the time that the count took. So counting takes half a
/// percent of one core, even with very many actors.
const PAUSE_PER_COUNT: u32 = 200;

/// The program in which Arsenal is a guest. As a component (a background task of the node) it counts the actors. As a
/// probe it gives the measurements to the history. As an inspector it reports a blocked runtime as a *finding*, which
/// is a current problem with evidence and advice.
pub(super) struct Host {
    processes: Arc<ProcessTable>,
    /// The runtime of the program; `None` if Arsenal was started outside of any runtime.
    runtime: Option<Handle>,
    clock: WallClock,
    /// The numbers of actors at the last count.
    counts: Mutex<Option<ProcessCounts>>,
    scheduling_delay: SchedulingDelay,
}

impl Host {
    /// The name of the component in `tool.list`.
    pub(super) const NAME: &str = "processes";

    pub(super) fn new(
        processes: Arc<ProcessTable>,
        runtime: Option<Handle>,
        clock: WallClock,
    ) -> Self {
        Self {
            processes,
            runtime,
            clock,
            counts: Mutex::default(),
            scheduling_delay: SchedulingDelay::default(),
        }
    }

    /// Returns the last counts, with the current total.
    fn counts(&self) -> Option<ProcessCounts> {
        let mut counts = self.counts.lock().ignore_poison().clone()?;
        self.processes.update_totals(&mut counts);
        Some(counts)
    }
}

impl MetricsSource for Host {
    fn write(&self, text: &mut Exposition) {
        if let Some(counts) = self.counts() {
            self.processes.write_metrics(&counts, text);
        }
    }
}

#[async_trait]
impl Component for Host {
    fn name(&self) -> &'static str {
        Self::NAME
    }

    async fn run(self: Arc<Self>, _parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        loop {
            // Sets the node's clock again if the clock of the machine has been changed.
            self.clock.compare(now());
            if let Some(runtime) = &self.runtime {
                self.scheduling_delay.probe(runtime);
            }
            let count_started_at = Instant::now();
            let counts = self.processes.run_blocking(ProcessTable::measure).await?;
            *self.counts.lock().ignore_poison() = Some(counts);
            let pause = count_started_at.elapsed() * PAUSE_PER_COUNT;
            sleep(pause.clamp(PAUSE_MIN, PAUSE_MAX)).await;
        }
    }
}

impl Probe for Host {
    fn use_thresholds(&self, thresholds: &Thresholds) {
        self.processes.use_thresholds(thresholds);
    }

    fn read(&self, values: &mut Values) -> Totals {
        values.write(Series::Actors, self.counts().map(|counts| as_f64(counts.total as u64)));
        let totals = self.processes.read(values);
        // `#[observed]` cannot count a mailbox, so 0 would be a claim without a measurement.
        let waiting = values.read(Series::MailboxMessages).filter(|waiting| *waiting > 0.0);
        values.write(Series::MailboxMessages, waiting);
        totals
    }

    fn runtime(&self) -> Option<Handle> {
        self.runtime.clone()
    }

    /// Ignores the lateness of the monitor's own timer, because that timer runs on the thread of Arsenal.
    fn runtime_delay(&self, _late: Duration) -> Option<Duration> {
        self.scheduling_delay.latest()
    }
}

/// The facts that the host adds to the evidence of its node, from which the findings are derived.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct RuntimeReport {
    /// The time for which the runtime has run no task, if that is longer than a handler may take.
    blocked_ms: Option<u64>,
    /// True if Arsenal was started outside of any runtime, and so cannot measure one.
    lacks_runtime: bool,
}

/// The part of the gathered evidence that [`detect_blocked_runtime`] reads.
#[derive(Deserialize)]
struct RuntimeReports {
    /// The report of each node.
    shares: BTreeMap<NodeName, RuntimeReport>,
}

#[async_trait]
impl Inspector for Host {
    /// Returns true if the runtime is blocked, so that the node is then measured at the full rate.
    async fn report(&self, evidence: &mut Evidence) -> Result<bool, OperationError> {
        if self.runtime.is_none() {
            evidence.add(&RuntimeReport { blocked_ms: None, lacks_runtime: true });
        }
        let Some(delay) = self.scheduling_delay.pending() else { return Ok(false) };
        let delay_ms = milliseconds(delay);
        let is_blocked = self.processes.thresholds().handling_ms.status(delay_ms).is_some();
        let blocked_ms = is_blocked.then_some(delay_ms);
        evidence.add(&RuntimeReport { blocked_ms, lacks_runtime: false });
        Ok(is_blocked)
    }

    fn detector(&self) -> Detector {
        detect_blocked_runtime
    }
}

/// Adds the finding that the runtime is blocked, or the note that this could not be measured.
fn detect_blocked_runtime(
    evidence: &Evidence,
    findings: &mut Findings,
) -> Result<(), OperationError> {
    for (node, report) in evidence.read::<RuntimeReports>()?.shares {
        if report.lacks_runtime {
            findings.looked_at.not_judged.push(NotJudged {
                what: String::from("runtime"),
                count: 0,
                summary: String::from(
                    "Not measured: whether the runtime of the program is blocked",
                ),
                advice: String::from("Call `arsenal::observe()` inside that runtime."),
            });
        }
        let Some(blocked_ms) = report.blocked_ms else { continue };
        let mut finding =
            Finding::new(FindingCode::StuckHandler, FindingLevel::Critical, "runtime");
        finding.summary = String::from("The runtime of the program is blocked");
        finding.nodes = vec![node];
        finding.evidence = format!("A new task has waited for {}", span(blocked_ms));
        finding.meaning =
            String::from("No actor, timer or connection on this runtime makes progress.");
        finding.advice = advice_for_blocked_runtime(&findings.findings);
        finding.number("blocked_ms", blocked_ms);
        findings.findings.push(finding);
    }
    Ok(())
}

/// Returns advice that names the actor types which block threads, as far as earlier detectors have found them.
fn advice_for_blocked_runtime(earlier_findings: &[Finding]) -> String {
    let blocking_types: Vec<&str> = earlier_findings
        .iter()
        .filter(|finding| finding.numbers.contains_key("blocked_threads"))
        .filter_map(|finding| finding.actor_type.as_deref())
        .collect();
    if blocking_types.is_empty() {
        return String::from(
            "No observed actor blocks the runtime: look for a task or an actor that computes or blocks without an `.await`.",
        );
    }
    format!(
        "The runtime is blocked by {}: move that work to `spawn_blocking`.",
        blocking_types.join(", ")
    )
}
