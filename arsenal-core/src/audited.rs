//! Records a change in the audit. Every surface passes here, also on its way to a simulated node.

use std::{borrow::Cow, time::Duration};

use http::Uri;

use crate::{
    answer::Reply,
    clock::wall_clock,
    context::NodeContext,
    dispatch::Answered,
    error::{Code, OperationError},
    membership::{Mode, Ran},
    spec::OperationSpec,
    telemetry::audit::{Given, Log, Queue, Record, Ticket, is_denial},
};

/// A change in progress. It is recorded as it is if it is dropped before its end.
#[derive(Debug)]
pub struct Audited<'a> {
    pub queue: &'a Queue,
    pub record: Option<Record>,
}

impl Audited<'_> {
    /// Takes over the request. It counts as cancelled until it has an outcome.
    #[inline]
    pub(crate) fn begin(
        &mut self,
        spec: &'static OperationSpec,
        context: &NodeContext,
        uri: &Uri,
        given: Given,
    ) {
        self.record = Some(Record {
            log: Log::Changes,
            time: wall_clock(),
            caller: context.principal().clone(),
            spec: Some(spec),
            elsewhere: None,
            uri: uri.clone(),
            given,
            mode: context.mode(),
            outcome: "cancelled".into(),
            reason: None,
            request_id: Some(context.request_id().clone()),
        });
    }

    /// Writes that the change is about to run, and refuses it if that fails.
    pub async fn announce(&self) -> Result<(), OperationError> {
        let Some(record) = self.record.clone().filter(is_real) else { return Ok(()) };
        if self.queue.written(self.queue.add(Record { outcome: "begun".into(), ..record })).await {
            return Ok(());
        }
        let detail = "the audit cannot be written, so nothing was changed (--audit strict)";
        Err(OperationError::new(Code::NodeUnavailable, detail)
            .suggest("make room on the disk of the data directory")
            .retry_after(Duration::from_secs(5)))
    }

    /// Records the outcome. Returns the ticket for which the response has to wait.
    pub(crate) fn end(&mut self, outcome: &Result<Answered, OperationError>) -> Option<Ticket> {
        let record = self.record.as_mut()?;
        record.outcome = match outcome {
            Ok(Answered { reply: Reply::Replayed(_), .. }) => "replayed".into(),
            Ok(Answered { is_partial: true, .. }) => "partial".into(),
            Ok(_) if record.spec.is_some_and(OperationSpec::is_long) => "started".into(),
            Ok(_) => "ok".into(),
            Err(error) => Cow::Owned(error.code().as_str().to_owned()),
        };
        if outcome.as_ref().is_err_and(|error| is_refusal(record, error)) {
            record.log = Log::Refusals;
        }
        let is_awaited = record.log == Log::Changes && is_real(record);
        let ticket = self.queue.add(self.record.take()?);
        is_awaited.then_some(ticket)
    }
}

impl Drop for Audited<'_> {
    fn drop(&mut self) {
        if let Some(record) = self.record.take() {
            self.queue.add(record);
        }
    }
}

/// A simulated node must not wait for a real disk: its time would pass meanwhile.
fn is_real(record: &Record) -> bool {
    record.mode == Mode::Cluster
}

/// Returns false if it is certain that the function of the operation has run on no node.
pub fn may_have_run(error: &OperationError) -> bool {
    error.has_run() || error.failures().iter().any(|it| it.ran != Ran::No)
}

fn is_refusal(record: &Record, error: &OperationError) -> bool {
    // Arsenal's functions check before they act. One of the program may have changed something first.
    let is_checked_first = record.spec.is_some_and(OperationSpec::is_built_in)
        && (is_denial(error) || *error.code() == Code::InvalidInput);
    is_checked_first || !may_have_run(error)
}
