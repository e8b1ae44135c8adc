//! The runs of one node: all that are still running, and a bounded number of ended runs.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex, MutexGuard},
};

use tokio::time::Instant;

use super::{RunId, RunRecord};
use crate::{
    context::NodeContext,
    error::{Code, OperationError},
    limits::{RUN_KEPT, RUNS_KEPT_BYTES_MAX, RUNS_KEPT_MAX, RUNS_MAX},
    locks::IgnorePoison as _,
    spec::OperationSpec,
};

/// The runs of one node, by their numbers.
#[derive(Debug, Default)]
pub(crate) struct RunTable(Mutex<Table>);

/// The contents of a [`RunTable`], behind its lock.
#[derive(Debug, Default)]
struct Table {
    /// See [`RunId::epoch`]; `None` before the first run.
    epoch: Option<u64>,
    /// The number of the latest run.
    latest: u64,
    /// The running and the ended runs.
    records: BTreeMap<u64, Arc<RunRecord>>,
    /// The runs that have ended, the oldest first.
    ended: VecDeque<EndedRun>,
    /// The size of the results and errors of the ended runs.
    kept_bytes: usize,
    /// Set once the node shuts down, and starts no more runs.
    is_closed: bool,
}

/// The facts that decide how long an ended run is kept.
#[derive(Debug)]
struct EndedRun {
    number: u64,
    /// The time at which the run ended.
    since: Instant,
    /// The size of the result or the error.
    bytes: usize,
}

/// The reason why a node does not have a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MissingRun {
    /// The run belongs to an earlier start of the node.
    Lost,
    /// The run has ended, and is no longer kept.
    Forgotten,
    /// There never was such a run.
    Unknown,
}

impl RunTable {
    /// Adds a run, unless the node shuts down or already executes [`RUNS_MAX`] runs.
    pub(super) fn add(
        &self,
        spec: &'static OperationSpec,
        context: &NodeContext,
    ) -> Result<Arc<RunRecord>, OperationError> {
        let mut table = self.table();
        let place = || context.node.place();
        if table.is_closed {
            let detail = format!("{} is shutting down, and starts no long operations", place());
            return Err(OperationError::new(Code::Overloaded, detail));
        }
        let running_count = table.records.len() - table.ended.len();
        if running_count >= RUNS_MAX {
            let detail = format!("at most {RUNS_MAX} long operations run at once on {}", place());
            let error = OperationError::new(Code::Overloaded, detail);
            return Err(error.suggest(
                "wait until one of these runs has ended, or cancel one with `operation.cancel_run`",
            ));
        }
        let epoch = *table.epoch.get_or_insert_with(|| context.node.wall_clock_ms());
        table.latest += 1;
        let id = RunId { node: context.node().clone(), epoch, number: table.latest };
        let record = Arc::new(RunRecord::new(id, spec, context));
        table.records.insert(record.id.number, Arc::clone(&record));
        Ok(record)
    }

    /// Notes that a run has ended with a result or an error of this size. The oldest ended runs make room for it.
    pub(super) fn keep(&self, id: &RunId, bytes: usize) {
        let mut table = self.table();
        table.ended.push_back(EndedRun { number: id.number, since: Instant::now(), bytes });
        table.kept_bytes += bytes;
        table.trim();
    }

    /// Removes a run whose function never began.
    pub(super) fn remove(&self, id: &RunId) {
        self.table().records.remove(&id.number);
    }

    /// Returns a run of this node, or the reason why the node does not have the run.
    pub(crate) fn get(&self, id: &RunId) -> Result<Arc<RunRecord>, MissingRun> {
        let table = self.table();
        if table.epoch != Some(id.epoch) {
            return Err(MissingRun::Lost);
        }
        let was_assigned = (1..=table.latest).contains(&id.number);
        let missing = if was_assigned { MissingRun::Forgotten } else { MissingRun::Unknown };
        table.records.get(&id.number).cloned().ok_or(missing)
    }

    /// Returns all runs, the newest first.
    pub(crate) fn all(&self) -> Vec<Arc<RunRecord>> {
        self.table().records.values().rev().cloned().collect()
    }

    /// Cancels all runs and refuses new runs. The future resolves when all runs have ended.
    pub(crate) fn close(&self) -> impl Future<Output = ()> + Send + use<> {
        self.table().is_closed = true;
        let records = self.all();
        for record in &records {
            record.cancel();
        }
        async move {
            for record in records {
                record.ended().await;
            }
        }
    }

    /// Locks the table. No timer removes expired runs, so each access does that first.
    fn table(&self) -> MutexGuard<'_, Table> {
        let mut table = self.0.lock().ignore_poison();
        table.trim();
        table
    }
}

impl Table {
    /// Forgets the oldest ended runs while they are too many, too large or too old.
    fn trim(&mut self) {
        while let Some(oldest) = self.ended.front()
            && (self.ended.len() > RUNS_KEPT_MAX
                || self.kept_bytes > RUNS_KEPT_BYTES_MAX
                || oldest.since.elapsed() >= RUN_KEPT)
        {
            self.kept_bytes -= oldest.bytes;
            self.records.remove(&oldest.number);
            self.ended.pop_front();
        }
    }
}
