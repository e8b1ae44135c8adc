//! Mutating requests: the caller, the operation and the outcome. Each request is one line of the
//! log and one entry in the node's change log, on the node that received it.

use std::sync::Arc;

use tracing::Level;

use super::{TraceContext, apart::Line, audit::is_change, tally::Ending};
use crate::{
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    effect::Effect,
    request_id::RequestId,
    spec::{Access, OperationSpec},
};

/// The target of these lines in log filters.
pub(super) const TARGET: &str = "arsenal::change";

/// Maximum length of a logged path, in characters.
const PATH_CHARS_MAX: usize = 200;

/// A mutating request that has ended. It never includes any content of the request.
#[derive(Clone, Copy, Debug)]
pub struct ChangeMade<'a> {
    /// The operation.
    pub operation: &'static str,
    /// The requested path, still percent-encoded; a long path is truncated.
    pub path: &'a str,
    /// The name of the caller.
    pub by: &'a str,
    /// `ok`, the code of the error, or `cancelled`.
    pub outcome: &'a str,
}

/// Stores mutating requests.
pub trait ChangeLog: Send + Sync + 'static {
    /// Records a mutating request that has ended. Called by the task that answers it, so it must
    /// not block.
    fn changed(&self, change: ChangeMade<'_>);
}

/// A mutating request in progress.
pub(super) struct Change {
    request_id: RequestId,
    trace: TraceContext,
    by: Arc<str>,
    /// Still percent-encoded, so that it cannot break the line.
    path: String,
}

/// Returns true if the requests for an operation are listed: those that the audit records, and the reads of Arsenal's own that
/// need more than read access.
pub(crate) fn is_listed(spec: &OperationSpec) -> bool {
    is_change(spec) || (spec.access != Access::Read && spec.is_built_in())
}

impl Change {
    /// Returns `None` for dry runs, and if no log wants the request.
    pub(super) fn of(
        spec: &OperationSpec,
        context: &NodeContext,
        arguments: &Arguments<'_>,
    ) -> Option<Box<Self>> {
        let invocation = &context.invocation;
        let is_wanted =
            || context.node.changes.is_some() || tracing::enabled!(target: TARGET, Level::INFO);
        if invocation.is_dry_run || !is_wanted() {
            return None;
        }
        let path = arguments.path(spec);
        let end = path.char_indices().nth(PATH_CHARS_MAX).map_or(path.len(), |(end, _)| end);
        let path = path.split_at(end).0.to_owned();
        let request_id = invocation.request_id.clone();
        let trace = invocation.trace;
        Some(Box::new(Self { request_id, trace, by: invocation.principal.name().into(), path }))
    }

    pub(super) fn tell(self, node: &NodeParts, spec: &OperationSpec, ending: &Ending<'_>) {
        let Self { request_id, trace, by, path } = self;
        // A read that needs a role is logged, but it changes nothing.
        if let Some(log) = node.changes.as_ref().filter(|_| is_change(spec)) {
            let path = &*path;
            let by = &*by;
            let outcome = ending.label();
            log.changed(ChangeMade { operation: spec.name, path, by, outcome });
        }
        if tracing::enabled!(target: TARGET, Level::INFO) {
            let is_read = spec.effect() == Effect::Reads;
            let message = if is_read { "privileged read" } else { "mutating request" };
            let operation = spec.name;
            let outcome = ending.lasting_label();
            Line { message, operation, path, by, outcome, request_id, trace }.write_apart();
        }
    }
}
