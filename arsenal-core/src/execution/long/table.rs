//! The runs of one node: those that go on, and a bounded number of those that have ended.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex, MutexGuard},
};

use tokio::time::Instant;

use super::{Record, RunId};
use crate::{
    context::NodeContext,
    error::{Code, OperationError},
    limits::{RUN_KEPT, RUNS_KEPT_BYTES_MAX, RUNS_KEPT_MAX, RUNS_MAX},
    locks::IgnorePoison as _,
    spec::OperationSpec,
};

/// The runs of one node.
#[derive(Debug, Default)]
pub(crate) struct Runs(Mutex<Table>);

#[derive(Debug, Default)]
struct Table {
    /// See [`RunId::epoch`]; `None` before the first run.
    epoch: Option<u64>,
    /// The number of the latest run.
    latest: u64,
    records: BTreeMap<u64, Arc<Record>>,
    /// The runs that have ended, the oldest first.
    ended: VecDeque<Kept>,
    kept_bytes: usize,
    is_closed: bool,
}

#[derive(Debug)]
struct Kept {
    number: u64,
    since: Instant,
    bytes: usize,
}

/// The reason why a node does not have a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Missing {
    /// The run belongs to an earlier start of the node.
    Lost,
    /// The run has ended, and is no longer kept.
    Forgotten,
    /// There never was such a run.
    Unknown,
}

impl Runs {
    /// Adds a run, if there is room for one.
    pub(super) fn add(
        &self,
        spec: &'static OperationSpec,
        context: &NodeContext,
    ) -> Result<Arc<Record>, OperationError> {
        let mut table = self.table();
        let place = || context.node.place();
        if table.is_closed {
            let detail = format!("{} is shutting down, and starts no long operations", place());
            return Err(OperationError::new(Code::Overloaded, detail));
        }
        if table.records.len() - table.ended.len() >= RUNS_MAX {
            let detail = format!("at most {RUNS_MAX} long operations run at once on {}", place());
            let error = OperationError::new(Code::Overloaded, detail);
            return Err(error.suggest("wait for one of them, or cancel it"));
        }
        let epoch = *table.epoch.get_or_insert_with(|| context.node.wall_clock_ms());
        table.latest += 1;
        let id = RunId { node: context.node().clone(), epoch, number: table.latest };
        let record = Arc::new(Record::new(id, spec, context));
        table.records.insert(record.id.number, Arc::clone(&record));
        Ok(record)
    }

    /// Keeps a run that has ended, at the expense of the oldest ones.
    pub(super) fn keep(&self, id: &RunId, bytes: usize) {
        let mut table = self.table();
        table.ended.push_back(Kept { number: id.number, since: Instant::now(), bytes });
        table.kept_bytes += bytes;
        table.trim();
    }

    /// Removes a run whose function never began.
    pub(super) fn remove(&self, id: &RunId) {
        self.table().records.remove(&id.number);
    }

    /// Returns a run of this node.
    pub(crate) fn get(&self, id: &RunId) -> Result<Arc<Record>, Missing> {
        let table = self.table();
        if table.epoch != Some(id.epoch) {
            return Err(Missing::Lost);
        }
        let was_given = (1..=table.latest).contains(&id.number);
        let missing = if was_given { Missing::Forgotten } else { Missing::Unknown };
        table.records.get(&id.number).cloned().ok_or(missing)
    }

    /// Returns all runs, the newest first.
    pub(crate) fn all(&self) -> Vec<Arc<Record>> {
        self.table().records.values().rev().cloned().collect()
    }

    /// Cancels all runs and refuses new ones. The future resolves when they have ended.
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

    fn table(&self) -> MutexGuard<'_, Table> {
        let mut table = self.0.lock().ignore_poison();
        table.trim();
        table
    }
}

impl Table {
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
