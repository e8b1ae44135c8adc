//! The writer of the audit, and what it does while the disk fails.
//!
//! It turns batches of records from the queue into entries, and appends them to their chains. Records that cannot be
//! written are dropped and counted. The next successful write begins with an entry that has their number, so the audit
//! itself shows the gap.

use std::{
    io,
    mem::take,
    sync::{
        Arc, Weak,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    credential::Surface,
    principal::Principal,
    telemetry::{
        Exposition, Kind, MetricsSource,
        audit::{Batch, ByLog, Queue, Record, Settlement},
    },
};
use tokio::time::Instant;

use super::{Log, new_entry::NewEntry, storage::AuditStorage};

/// All kinds of entries, in the order in which a batch is written.
pub(super) const LOGS: [Log; 3] = [Log::Changes, Log::Refusals, Log::SignIns];

/// The time of a batch from which on the disk counts as slow, if the batch should have been quick.
const QUICK_BATCH_MAX: Duration = Duration::from_millis(50);

/// The time for which a slow disk is left to the thread.
const SLOW_FOR: Duration = Duration::from_secs(60);

/// The parts of the audit that the writer shares with the rest of the node.
#[derive(Debug)]
pub(super) struct SharedAudit {
    /// The records that wait for the writer.
    pub(super) queue: Arc<Queue>,
    pub(super) storage: AuditStorage,
    /// Number of changes since the start that have no entry, for the metrics.
    pub(super) unwritten_changes: AtomicU64,
}

/// The state of the writer. The thread and the task that write take turns with it.
pub(super) struct AuditWriter {
    shared: Arc<SharedAudit>,
    node_name: String,
    /// The node, which knows the secret arguments of its operations. The reference is weak, because the
    /// writer must not keep the node alive.
    node: Weak<NodeParts>,
    /// Number of records of each kind that were lost, and that no entry has reported yet.
    unreported_gaps: ByLog<u64>,
    /// True if the last batch failed. Only the beginning and the end of a failure are logged.
    is_failing: bool,
    /// True if the chain of changes can take the next batch at once.
    is_chain_ready: bool,
    /// The time until which the disk counts as slow.
    slow_until: Option<Instant>,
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
            is_chain_ready: false,
            slow_until: None,
        }
    }

    /// Writes the records of a batch to their chains. Blocks.
    pub(super) fn write_batch(&mut self, batch: &mut Batch) -> Settlement {
        let should_be_quick = self.is_chain_ready;
        let began_at = Instant::now();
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
        let now = Instant::now();
        if should_be_quick && now - began_at > QUICK_BATCH_MAX {
            self.slow_until = Some(now + SLOW_FOR);
        }
        let is_slow = self.slow_until.is_some_and(|until| now < until);
        let is_next_quick = self.is_chain_ready && !self.is_failing && !is_slow;
        Settlement { failure, has_lost_changes, is_next_quick }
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
        let node = self.node.upgrade();
        let entry = |record| NewEntry {
            record,
            node_name: &self.node_name,
            node: node.as_deref(),
            omitted: None,
        };
        let gap_record = (gap > 0).then(|| gap_record(log));
        let gap_entry =
            gap_record.as_ref().map(|record| NewEntry { omitted: Some(gap), ..entry(record) });
        let entries = gap_entry.into_iter().chain(records.map(entry));
        let outcome = self.shared.storage.with_chain(log, |chain| {
            chain.append(entries)?;
            Ok(chain.is_next_quick())
        });
        if log == Log::Changes {
            self.is_chain_ready = matches!(outcome, Ok(true));
        }
        if outcome.is_err() {
            *self.unreported_gaps.of(log) = gap + record_count;
            self.count_unwritten(log, record_count);
        }
        outcome.map(drop)
    }

    /// Adds lost records to the metric, which counts changes only.
    fn count_unwritten(&self, log: Log, count: u64) {
        if log == Log::Changes {
            self.shared.unwritten_changes.fetch_add(count, Ordering::Relaxed);
        }
    }
}

/// Returns the record of the entry that stands for records that were not written.
fn gap_record(log: Log) -> Record {
    // No request stands behind this entry, so the node itself is the caller, and the path is a placeholder.
    let caller = Principal::node().through(Surface::Node);
    let target = "/".parse().expect("a slash is a valid path");
    Record::new(log, caller, target, "omitted".into())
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
