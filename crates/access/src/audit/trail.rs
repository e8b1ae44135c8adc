//! The handle of a node's audit: starts the writer, and searches and verifies what it has written.

use std::{
    io,
    path::Path,
    sync::{Arc, atomic::AtomicU64},
};

use arsenal_core::{
    context::NodeParts,
    telemetry::{MetricsSource, audit::Queue},
};
use tokio::task::JoinSet;

use super::{
    AuditCheck, AuditEntry, AuditFilter, AuditSettings, Log, background,
    chain::ChainSnapshot,
    search::search,
    storage::AuditStorage,
    verify::verify,
    writer::{LOGS, SharedAudit},
};

/// The audit trail of a node. Dropping the trail ends its threads.
#[derive(Debug)]
pub struct Trail {
    shared: Arc<SharedAudit>,
}

impl Trail {
    /// All kinds of entries: changes, refusals and sign-ins. Each kind has a hash chain of its own.
    pub const LOGS: [Log; 3] = LOGS;

    /// Creates the trail for a data directory. Nothing is recorded before [`Self::start`].
    pub fn new(data_dir: &Path, settings: AuditSettings) -> Self {
        let shared = SharedAudit {
            queue: Arc::new(Queue::new(settings.is_strict)),
            storage: AuditStorage::new(data_dir, settings),
            unwritten_changes: AtomicU64::new(0),
        };
        Self { shared: Arc::new(shared) }
    }

    /// Starts to write the audit, and makes a node record its requests. The task of the audit is added to `tasks`.
    pub fn start(&self, node: &Arc<NodeParts>, tasks: &mut JoinSet<()>) -> io::Result<()> {
        background::start(&self.shared, node, tasks)?;
        node.audit_to(self.queue());
        Ok(())
    }

    /// Returns the source of the audit's metrics.
    pub fn metrics(&self) -> Arc<dyn MetricsSource> {
        Arc::<SharedAudit>::clone(&self.shared)
    }

    /// Waits until all records so far are in the files, unless the disk fails or hangs.
    pub async fn flush(&self) {
        let newest_record = self.queue().newest();
        self.queue().written(newest_record).await;
    }

    /// Returns the newest `limit` matching entries of one kind whose sequence numbers are below
    /// `before_sequence`, the newest first. Blocks while it reads the files.
    pub fn search(
        &self,
        log: Log,
        filter: &AuditFilter,
        before_sequence: u64,
        limit: usize,
    ) -> io::Result<Vec<AuditEntry>> {
        search(&self.snapshot(log)?, filter, before_sequence, limit)
    }

    /// Verifies all entries of one kind, and looks for `wanted_hash` among them. Blocks while it reads
    /// the files.
    pub fn verify(
        &self,
        node_name: &str,
        log: Log,
        wanted_hash: Option<&str>,
    ) -> io::Result<AuditCheck> {
        verify(&self.snapshot(log)?, node_name, log, wanted_hash)
    }

    /// Returns the queue of records that wait for the writer.
    pub(crate) fn queue(&self) -> &Arc<Queue> {
        &self.shared.queue
    }

    /// Opens the files of a chain. The storage is locked only meanwhile, so that a long search does not
    /// hold up the writer.
    fn snapshot(&self, log: Log) -> io::Result<ChainSnapshot> {
        self.shared.storage.with_chain(log, |chain| chain.snapshot())
    }
}

impl Drop for Trail {
    fn drop(&mut self) {
        self.queue().close();
    }
}
