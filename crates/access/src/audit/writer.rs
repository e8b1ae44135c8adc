//! The thread that writes the audit, and what it does while the disk fails.
//!
//! The thread takes batches of records from the queue, turns the records into entries, and appends them
//! to their chains. Records that cannot be written are dropped and counted. The next successful write
//! begins with an entry that has their number, so the audit itself shows the gap.

use std::{
    io,
    mem::take,
    sync::{
        Arc, Weak,
        atomic::{AtomicU64, Ordering},
    },
};

use arsenal_core::{
    context::NodeParts,
    credential::Surface,
    principal::Principal,
    telemetry::{
        Exposition, Kind, MetricsSource,
        audit::{Batch, ByLog, Queue, Record},
    },
};

use super::{AuditEntry, Log, storage::AuditStorage};

/// All kinds of entries, in the order in which a batch is written.
pub(super) const LOGS: [Log; 3] = [Log::Changes, Log::Refusals, Log::SignIns];

/// The parts of the audit that the writing thread shares with the rest of the node.
#[derive(Debug)]
pub(super) struct SharedAudit {
    /// The records that wait for the writer.
    pub(super) queue: Arc<Queue>,
    pub(super) storage: AuditStorage,
    /// Number of changes since the start that have no entry, for the metrics.
    pub(super) unwritten_changes: AtomicU64,
}

/// The state of the thread that writes the audit.
pub(super) struct AuditWriter {
    shared: Arc<SharedAudit>,
    node_name: String,
    /// The node, which knows the secret arguments of its operations. The reference is weak, because the
    /// thread must not keep the node alive.
    node: Weak<NodeParts>,
    /// Number of records of each kind that were lost, and that no entry has reported yet.
    unreported_gaps: ByLog<u64>,
    /// True if the last batch failed. Only the beginning and the end of a failure are logged.
    is_failing: bool,
}

impl AuditWriter {
    /// Creates the writer for the audit of a node.
    pub(super) fn new(shared: Arc<SharedAudit>, node: &Arc<NodeParts>) -> Self {
        Self {
            shared,
            node_name: node.name.to_string(),
            node: Arc::downgrade(node),
            unreported_gaps: ByLog::default(),
            is_failing: false,
        }
    }

    /// Writes batches until the queue is closed. Blocks.
    pub(super) fn run(mut self) {
        // One batch is used again and again, so that its buffer is allocated only once.
        let mut batch = Batch::default();
        while !batch.is_last {
            self.shared.queue.take(&mut batch);
            self.write_batch(&mut batch);
        }
        self.shared.storage.close();
    }

    /// Writes the records of a batch to their chains, and wakes the requests that wait for them.
    fn write_batch(&mut self, batch: &mut Batch) {
        let mut failure = None;
        let mut has_lost_changes = false;
        for log in LOGS {
            if let Err(error) = self.write_chain(log, batch) {
                has_lost_changes |= log == Log::Changes;
                failure = Some(error.to_string());
            }
        }
        match &failure {
            Some(error) if !self.is_failing => {
                tracing::error!(error, "the audit cannot be written");
            }
            None if self.is_failing => tracing::warn!("the audit is written again"),
            Some(_) | None => {}
        }
        self.is_failing = failure.is_some();
        batch.records.clear();
        self.shared.queue.settle(batch, failure, has_lost_changes);
    }

    /// Appends the records of one kind to their chain, after an entry for any gap before them.
    fn write_chain(&mut self, log: Log, batch: &mut Batch) -> io::Result<()> {
        // The queue only counts the records for which it has no room, as in a flood of refusals.
        let rejected_by_queue = take(batch.omitted.of(log));
        self.count_unwritten(log, rejected_by_queue);
        let gap = take(self.unreported_gaps.of(log)) + rejected_by_queue;
        let records = batch.records.iter().filter(|record| record.log == log);
        let record_count = records.clone().count() as u64;
        if gap == 0 && record_count == 0 {
            return Ok(());
        }
        let gap_entry = (gap > 0).then(|| self.gap_entry(log, gap));
        let entries = gap_entry.into_iter().chain(records.map(|record| self.entry(record)));
        let outcome = self.shared.storage.with_chain(log, |chain| chain.append(entries));
        if outcome.is_err() {
            *self.unreported_gaps.of(log) = gap + record_count;
            self.count_unwritten(log, record_count);
        }
        outcome
    }

    /// Returns the entry for a record.
    fn entry(&self, record: &Record) -> AuditEntry {
        AuditEntry::from_record(record, &self.node_name, self.node.upgrade().as_deref())
    }

    /// Returns the entry that stands for a number of records that were not written.
    fn gap_entry(&self, log: Log, omitted: u64) -> AuditEntry {
        // No request stands behind this entry, so the node itself is the caller, and the path is a placeholder.
        let caller = Principal::node().through(Surface::Node);
        let target = "/".parse().expect("a slash is a valid path");
        let record = Record::new(log, caller, target, "omitted".into());
        let entry = AuditEntry::from_record(&record, &self.node_name, None);
        AuditEntry { omitted: Some(omitted), ..entry }
    }

    /// Adds lost records to the metric, which counts changes only.
    fn count_unwritten(&self, log: Log, count: u64) {
        if log == Log::Changes {
            self.shared.unwritten_changes.fetch_add(count, Ordering::Relaxed);
        }
    }
}

impl MetricsSource for SharedAudit {
    fn write(&self, text: &mut Exposition) {
        let is_failing = self.queue.failure().is_some();
        text.family("arsenal_audit_failing", Kind::Gauge, "1 while the audit cannot be written.")
            .sample(&[], u64::from(is_failing));
        let help = "Number of changes that the audit lacks.";
        text.family("arsenal_audit_changes_unwritten", Kind::Counter, help)
            .sample(&[], self.unwritten_changes.load(Ordering::Relaxed));
    }
}
