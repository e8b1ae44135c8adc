//! Records a change in the audit. Requests of every surface pass here, also on their way to a simulated node.
//!
//! [`Audited`] follows one request: `begin` notes it, `announce` writes it ahead if the audit is strict,
//! and `end` adds the outcome. If the client leaves in between, the drop of the value records that.

use std::{borrow::Cow, time::Duration};

use http::Uri;

use crate::{
    clock::wall_clock,
    context::NodeContext,
    dispatch::Answered,
    error::{Code, OperationError},
    membership::{Mode, Ran},
    spec::OperationSpec,
    telemetry::audit::{Given, Log, Queue, Record, Ticket, is_denial},
};

/// Time after which a client should retry a change that a strict audit could not record.
const RETRY_AFTER: Duration = Duration::from_secs(5);

/// A guard for the audit record of a change in progress. If the guard is dropped before the change has
/// ended, the record is written with the outcome that it has by then.
#[derive(Debug)]
pub struct Audited<'a> {
    /// The queue of the node's audit.
    pub queue: &'a Queue,
    /// The record of the change; `None` before the change begins, and after its record was queued.
    pub record: Option<Record>,
}

impl Audited<'_> {
    /// Starts the record of a request. The request counts as cancelled until [`Self::end`] sets its outcome.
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

    /// Writes an entry which says that the change is about to run. Fails if that entry cannot be written;
    /// a strict audit then refuses the change.
    pub async fn announce(&self) -> Result<(), OperationError> {
        let Some(record) = self.record.clone().filter(is_real) else { return Ok(()) };
        let ticket = self.queue.add(Record { outcome: "begun".into(), ..record });
        let is_written = self.queue.written(ticket).await;
        if is_written {
            return Ok(());
        }
        let detail = "the audit cannot be written, so nothing was changed (--audit strict)";
        Err(OperationError::new(Code::NodeUnavailable, detail)
            .suggest("make room on the disk of the data directory")
            .retry_after(RETRY_AFTER))
    }

    /// Queues the record with its outcome. Returns a ticket if the response must wait until the record is
    /// written, which is the case for a real change but not for a refusal.
    pub(crate) fn end(&mut self, outcome: &Result<Answered, OperationError>) -> Option<Ticket> {
        let record = self.record.as_mut()?;
        record.outcome = match outcome {
            Ok(answered) if answered.reply.is_replayed() => "replayed".into(),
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

/// Returns false for a request to a simulated node. Such a node must not wait for a real disk, because its
/// virtual time would pass meanwhile.
fn is_real(record: &Record) -> bool {
    record.mode == Mode::Cluster
}

/// Returns true unless an error proves that the function of the operation has run on no node.
pub fn may_have_run(error: &OperationError) -> bool {
    error.has_run() || error.failures().iter().any(|failure| failure.ran != Ran::No)
}

/// Returns true if a failed request has changed nothing, so that its entry belongs among the refusals.
fn is_refusal(record: &Record, error: &OperationError) -> bool {
    // Built-in operations check rights and values before they act. An operation of the program may have
    // changed something before it returned the same error.
    let is_checked_first = record.spec.is_some_and(OperationSpec::is_built_in)
        && (is_denial(error) || *error.code() == Code::InvalidInput);
    is_checked_first || !may_have_run(error)
}
