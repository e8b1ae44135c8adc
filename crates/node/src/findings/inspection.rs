//! Collects the evidence of all tools and nodes, and turns it into findings.
//!
//! The evidence has two parts. Each node contributes a *report* of its own problems. The node that
//! is asked adds the *facts*, which are its view of the cluster. Every node also keeps both parts
//! for the last minutes, as *moments*, so that the findings of a past time can be made in the same
//! way.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::{Arc, LazyLock, Mutex, OnceLock},
    time::Duration,
};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::{Code, OperationError, Violation, ViolationPlace},
    health::Health,
    lean::{CollectInserting as _, SharedSort as _},
    limits::FAILURES_LISTED_MAX,
    locks::IgnorePoison as _,
    membership::NodeStatus,
    name::NodeName,
    registry::Registry,
};
use async_trait::async_trait;
use futures_util::future::join;
use tokio::time::{Instant, sleep};

use super::{
    Evidence, FINDINGS_MAX, Finding, FindingCode, Findings, LookedAt, Problem, ProgramStart,
    causes,
    changes::add_changes,
    operation::call_share_findings,
    report,
    report::Report,
    report_times::ReportTimes,
    rewind::{Rewind, pack, unpack},
};
use crate::{
    component::{Component, ComponentError},
    health::{Monitor, ThresholdName, read_time_or_age, time_of},
    node::service,
};

/// The shortest interval between two remembered moments.
const REMEMBER_EVERY: Duration = Duration::from_secs(10);

/// The time by which the clock of a caller may be ahead of this node, in ms. A later time counts as
/// the future.
const AHEAD_MAX_MS: i64 = 60_000;

/// The longest interval between two remembered moments. Taking a moment is also slow while another
/// node does not answer, and just then the moments matter most.
const REMEMBER_EVERY_MAX: Duration = Duration::from_secs(30);

/// The pause after a moment, as a multiple of the time that taking the moment took. This keeps the
/// cost at 0.5 % of the time.
const PAUSE_PER_MOMENT: u32 = 200;

/// A function that adds the findings of one tool, and counts what the tool has looked at.
///
/// In the evidence, the member `shares` has the report of each node that answered, and `at` has the
/// time of the check.
pub type Detector = fn(&Evidence, &mut Findings) -> Result<(), OperationError>;

/// The part of a tool that supplies evidence and turns it into findings.
#[async_trait]
pub trait Inspector: Send + Sync + 'static {
    /// Adds the problems of this node to its report, which must stay small however many problems
    /// there are. Returns true if the problems call for measuring the node at the full rate.
    async fn report(&self, report: &mut Evidence) -> Result<bool, OperationError>;

    /// Adds the facts about the cluster that this node knows without asking another node.
    fn observe(&self, _facts: &mut Evidence) {}

    /// Adds the facts for which other nodes have to be asked, besides their reports.
    async fn ask(&self, _context: &NodeContext, _facts: &mut Evidence) {}

    /// Adds the data that operations need to show this moment later.
    async fn remember(&self, _moment: &mut Evidence) -> Result<(), OperationError> {
        Ok(())
    }

    /// Returns the function that turns the evidence into findings.
    fn detector(&self) -> Detector;

    /// Returns a function that runs after all detectors and adds details to their findings, or replaces effects by their cause.
    fn annotator(&self) -> Option<Detector> {
        None
    }
}

/// Runs the given detectors and the built-in detectors of every node, and returns their findings
/// with the critical ones first. Within a level, causes come before effects, and then in the order of
/// [`FindingCode`].
///
/// # Errors
///
/// `internal` if a detector cannot read the evidence.
pub fn detect(
    evidence: &Evidence,
    detectors: impl IntoIterator<Item = Detector>,
) -> Result<Findings, OperationError> {
    let at = evidence.get("at").unwrap_or_default();
    let mut findings = Findings { findings: Vec::new(), looked_at: LookedAt::default(), at };
    for detect in detectors.into_iter().chain([report::detect as Detector]) {
        detect(evidence, &mut findings)?;
    }
    causes::remove_symptoms(&mut findings.findings);
    sort(&mut findings.findings);
    Ok(findings)
}

fn sort(findings: &mut [Finding]) {
    let rank = |finding: &Finding| (finding.level, finding.is_effect(), finding.code);
    findings.shared_sort_by(|left, right| (rank(left), &left.id).cmp(&(rank(right), &right.id)));
}

/// The source of findings on one node. It is also the component `health`, which drives the
/// [`Monitor`].
pub struct Inspection {
    pub(crate) monitor: Arc<Monitor>,
    inspectors: Vec<Arc<dyn Inspector>>,
    /// The components that must run before the inspectors have anything to report.
    needs: &'static [&'static str],
    /// The moments of the last minutes, compressed.
    rewind: Mutex<Rewind>,
    report_times: Mutex<ReportTimes>,
    start: OnceLock<ProgramStart>,
}

impl Inspection {
    /// Creates the inspection of a node. `needs` names the components that must run before the
    /// inspectors have anything to report.
    pub fn new(
        monitor: Arc<Monitor>,
        inspectors: Vec<Arc<dyn Inspector>>,
        needs: &'static [&'static str],
    ) -> Self {
        Self {
            monitor,
            inspectors,
            needs,
            rewind: Mutex::default(),
            report_times: Mutex::default(),
            start: OnceLock::new(),
        }
    }

    /// Returns the inspection of the node that runs an operation.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        service(context)
    }

    /// Returns the problems of the cluster, now or at a moment of the last 15 minutes (RFC 3339).
    ///
    /// # Errors
    ///
    /// The errors of [`Self::moment`], and the error of the fan-out if no node answers.
    pub async fn findings(
        &self,
        context: &NodeContext,
        at: Option<String>,
    ) -> Result<Findings, OperationError> {
        let clock = self.monitor.node.clock();
        let past_facts = at.as_deref().map(|at| self.part_of_moment(at, "facts")).transpose()?;
        let asked_at_ms = clock.millis();
        // The nodes read their clocks between these two times, which bounds the error of comparing
        // the clocks.
        let reports = call_share_findings(context, at).await?;
        let asked_between_ms = (asked_at_ms, clock.millis());
        let mut facts = match past_facts {
            Some(facts) => facts,
            None => {
                let mut facts = self.all_facts(context).await;
                facts.set("asked_between_ms", &asked_between_ms);
                facts
            }
        };
        facts.set("shares", &reports.data);
        facts.set("is_standalone", &context.registry().is_standalone());
        let detectors = self.inspectors.iter().map(|inspector| inspector.detector());
        let mut findings = detect(&facts, detectors)?;
        for annotate in self.inspectors.iter().filter_map(|inspector| inspector.annotator()) {
            annotate(&facts, &mut findings)?;
        }
        sort(&mut findings.findings);
        if !findings.findings.is_empty() {
            add_changes(&facts.read()?, &mut findings.findings);
        }
        for finding in &mut findings.findings {
            remove_unusable_offers(finding, context.registry());
        }

        let failed_nodes =
            reports.failures.into_iter().map(|failure| failure.node).collect_inserting();
        findings.looked_at.nodes = reports.data.keys().filter(|name| is_node(name)).count();
        findings.looked_at.missing = missing_nodes(context, failed_nodes, &reports.data);
        findings.looked_at.unlisted = findings.findings.len().saturating_sub(FINDINGS_MAX);
        findings.findings.truncate(FINDINGS_MAX);
        Ok(findings)
    }

    /// Returns the problems that the program's own detectors find, for each node that answers.
    pub async fn problems(
        context: &NodeContext,
    ) -> Result<BTreeMap<NodeName, Vec<Problem>>, OperationError> {
        let reports = call_share_findings(context, None).await?.data.into_iter();
        reports.map(|(node, report)| Ok((node, report.read::<Report>()?.own))).collect()
    }

    /// Returns the report of this node, now or at a past moment (RFC 3339).
    ///
    /// # Errors
    ///
    /// The errors of [`Self::moment`]; `internal` if the node is about to end.
    pub async fn report_at(
        &self,
        context: &NodeContext,
        at: Option<&str>,
    ) -> Result<Evidence, OperationError> {
        if let Some(at) = at {
            return self.part_of_moment(at, "share");
        }
        let mut report = Evidence::default();
        let mut has_trouble = false;
        let started_at = Instant::now();
        for inspector in &self.inspectors {
            has_trouble |= inspector.report(&mut report).await?;
        }
        self.report_times.lock().ignore_poison().record(started_at.elapsed());

        let base_report =
            Report { start: self.start.get().cloned(), ..Report::of(&self.monitor, context).await };
        self.monitor.set_trouble(has_trouble || !base_report.is_calm());
        report.add(&base_report);
        Ok(report)
    }

    /// Returns the facts about the cluster that this node knows without asking another node.
    pub fn own_facts(&self) -> Evidence {
        let mut facts = Evidence::default();
        for inspector in &self.inspectors {
            inspector.observe(&mut facts);
        }
        facts.set("at", &self.monitor.node.clock().now());
        facts.set("shares", &Evidence::default());
        facts.set("clock_skew_ms", &self.monitor.thresholds().get(ThresholdName::ClockSkewMs));
        facts
    }

    /// Returns what this node saw at a moment of the last 15 minutes (RFC 3339). The result has the
    /// members `facts` and `share` (the report), and the members that the inspectors have added.
    ///
    /// # Errors
    ///
    /// `invalid_input` if `at` is not a time or lies in the future, and `gone` if the node does not
    /// remember that moment.
    pub fn moment(&self, at: &str) -> Result<Evidence, OperationError> {
        let node = &self.monitor.node;
        let at_ms = read_time_or_age("at", at, node.clock().millis())?;
        if at_ms > node.clock().millis() + AHEAD_MAX_MS {
            let violation = Violation::of(ViolationPlace::Query, "at", "must not be in the future");
            return Err(OperationError::invalid_input([violation]));
        }
        let rewind = self.rewind.lock().ignore_poison();
        let packed = rewind.at(at_ms);
        let oldest_ms = rewind.since();
        drop(rewind);

        let moment = packed.and_then(|packed| unpack(&packed));
        moment.ok_or_else(|| forgotten_moment(node.name(), oldest_ms))
    }

    /// Returns what was different about the start of the node, once it has started.
    pub fn program_start(&self) -> Option<&ProgramStart> {
        self.start.get()
    }

    /// Returns the time that the inspectors usually take for a report.
    pub(crate) fn report_time(&self) -> Duration {
        self.report_times.lock().ignore_poison().usual()
    }

    /// Returns the member `part` of a remembered moment.
    fn part_of_moment(&self, at: &str, part: &str) -> Result<Evidence, OperationError> {
        self.moment(at)?.get(part).ok_or_else(OperationError::internal)
    }

    /// Returns the facts about the cluster, including those for which other nodes are asked.
    async fn all_facts(&self, context: &NodeContext) -> Evidence {
        let mut facts = self.own_facts();
        for inspector in &self.inspectors {
            inspector.ask(context, &mut facts).await;
        }
        facts
    }

    /// Takes a moment at intervals, until the node ends. The interval grows with the cost of a
    /// moment, so that a node with many actors spends little of its time here.
    #[expect(clippy::infinite_loop, reason = "ended with the component")]
    async fn remember(&self, parts: &Arc<NodeParts>) {
        loop {
            let started_at = Instant::now();
            if let Ok(packed) = self.packed_moment(&parts.own_context(REMEMBER_EVERY)).await {
                let now_ms = self.monitor.node.clock().millis();
                self.rewind.lock().ignore_poison().push(now_ms, packed);
            }
            let pause = started_at.elapsed() * PAUSE_PER_MOMENT;
            sleep(pause.clamp(REMEMBER_EVERY, REMEMBER_EVERY_MAX)).await;
        }
    }

    /// Takes a moment and compresses it on a blocking thread.
    async fn packed_moment(&self, context: &NodeContext) -> Result<Vec<u8>, OperationError> {
        let mut moment = Evidence::default();
        moment.set("share", &self.report_at(context, None).await?);
        moment.set("facts", &self.all_facts(context).await);
        for inspector in &self.inspectors {
            inspector.remember(&mut moment).await?;
        }
        self.monitor.node.run_blocking(move || pack(&moment)).await
    }
}

#[async_trait]
impl Component for Inspection {
    fn name(&self) -> &'static str {
        "health"
    }

    fn needs(&self) -> &'static [&'static str] {
        self.needs
    }

    async fn start(&self, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        self.monitor.restore().await;
        if self.start.get().is_none() {
            let _only_once = self.start.set(ProgramStart::note(&self.monitor, parts).await);
        }
        Ok(())
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        join(self.monitor.measure(parts), self.remember(parts)).await;
        Ok(())
    }

    async fn stop(&self) {
        self.monitor.save().await;
    }

    fn health(&self) -> Health {
        self.monitor.health()
    }
}

impl fmt::Debug for Inspection {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Inspection").finish_non_exhaustive()
    }
}

/// Removes the offered operations that would fail, or that would run something else than the
/// finding means.
fn remove_unusable_offers(finding: &mut Finding, registry: &Registry) {
    // A program without a cluster lacks some of the built-in operations.
    if registry.is_standalone() {
        finding.next.retain(|offer| registry.get(&offer.operation).is_some());
    }
    // A built-in finding must not lead to an operation of the program that has taken the name of a
    // built-in operation.
    if finding.code != FindingCode::Custom {
        finding.next.retain(|offer| !is_replaced(&offer.operation));
    }
}

/// Returns the nodes that sent no report, sorted by name. `failed` are the nodes that the fan-out
/// lists as failures.
fn missing_nodes(
    context: &NodeContext,
    mut failed: BTreeSet<NodeName>,
    reports: &BTreeMap<NodeName, Evidence>,
) -> Vec<NodeName> {
    // A fan-out lists a limited number of failures and only counts the rest, so the membership has to
    // supply their names.
    if failed.len() >= FAILURES_LISTED_MAX {
        for member in &context.membership().members {
            let is_expected = member.status != NodeStatus::Left && is_node(&member.name);
            if is_expected && !reports.contains_key(&member.name) {
                failed.insert(member.name.clone());
            }
        }
    }
    failed.into_iter().collect()
}

/// Returns false for the process of a sandbox, which is a member of the cluster but not a node to
/// operators.
fn is_node(member: &NodeName) -> bool {
    member.sandbox_host().is_none()
}

/// Returns the error for a moment that a node does not remember. `oldest_ms` is the time of its
/// oldest moment.
fn forgotten_moment(node: &NodeName, oldest_ms: Option<i64>) -> OperationError {
    let oldest_second = oldest_ms.and_then(|ms| u32::try_from(ms / 1000).ok());
    let reason = match oldest_second {
        Some(second) => format!("its records begin at {}", time_of(second)),
        None => String::from("it has just started"),
    };
    OperationError::new(Code::Gone, format!("node `{node}` does not remember that time: {reason}"))
}

/// Returns true if an operation of the program has displaced the built-in operation with this name.
fn is_replaced(name: &str) -> bool {
    static REPLACED: LazyLock<Vec<&str>> = LazyLock::new(|| {
        Registry::replaced().iter().map(|replacement| replacement.built_in.name).collect()
    });
    REPLACED.contains(&name)
}
