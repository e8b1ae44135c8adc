//! Idempotency keys: a request with a key runs once, however often it is sent. The node remembers
//! its answer.
//!
//! Such a run does not depend on a waiting client, only on the operation's own time limit: a client
//! that timed out or disconnected can repeat the request and gets the actual answer. Each node
//! remembers only its own runs; an operation that runs `here` runs again on another node.
//!
//! A repeated request is not a run. It passes the `before` hooks, which may refuse it, and is
//! counted as a replay. The `after` hooks see only the run.
//!
//! A key belongs to a principal, an operation and one node, in memory: a restart of the node forgets it. A repeated
//! fan-out runs only on the nodes on which it did not run before. A `here` operation that is repeated on another node
//! runs there.

mod input;
mod shelf;

use std::{
    fmt,
    sync::{Arc, Mutex},
};

use bytes::Bytes;
use tokio::{sync::watch, task::JoinSet, time::Instant};

use self::shelf::{Entered, KeyOwner, Shelf};
use super::{Begun, Execution, Running, Watched, replay, start};
use crate::{
    answer::{Reply, WholeReply},
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    error::{Code, OperationError, Violation, ViolationPlace},
    headers::IDEMPOTENCY_KEY,
    limits::ANONYMOUS_KEY_LENGTH_MIN,
    locks::IgnorePoison as _,
    spec::OperationSpec,
    telemetry,
};

/// The outcome of a run, kept for repeated requests.
type Remembered = Result<KeptReply, OperationError>;

/// An answer that is in memory as a whole, so that it can be sent again.
enum KeptReply {
    Json(Bytes),
    Http(WholeReply),
}

/// Receives the outcome; empty while the operation runs.
type Answer = watch::Receiver<Option<Arc<Remembered>>>;

/// The requests with keys that one node remembers.
#[derive(Default)]
pub(crate) struct Memory {
    shelf: Mutex<Shelf<Answer>>,
    /// The tasks of the runs. Each ends at the time limit of its operation.
    runs: Mutex<JoinSet<()>>,
}

/// Returns the answer to a request with a key: from a new run, or from an earlier run with the same
/// key.
pub(super) fn run_once(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
    key: String,
) -> Execution {
    let node = Arc::clone(&context.node);
    let deadline = context.invocation.deadline;
    let request_id = context.request_id().clone();
    let remembered = |begun: Begun| Execution {
        watched: Watched::Remembered(Arc::clone(&node)),
        running: Running::new(spec, deadline, None, begun),
    };
    let refused = |error: OperationError| {
        telemetry::refused(&node, spec, &request_id, &error);
        remembered(Err(error))
    };
    if !spec.is_idempotent {
        return refused(takes_no_key(&node));
    }
    if key.len() < ANONYMOUS_KEY_LENGTH_MIN
        && spec.is_open()
        && !context.principal().is_identified()
    {
        return refused(easy_to_guess().refused_by(node.name.clone()));
    }
    let principal = context.principal().name().to_owned();
    let owner = KeyOwner { operation: spec.name, principal, key };
    let input = input::digest(spec, arguments);
    let (sender, answer) = watch::channel(None);
    let entered =
        node.memory.on_shelf(|shelf| shelf.enter(owner, input, answer.clone(), Instant::now()));
    match entered {
        Entered::New(owner) => {
            let run = KeyedRun { node: Arc::clone(&node), owner, sender, outcome: None };
            context.invocation.deadline = Instant::now() + spec.timeout;
            let execution = start(spec, context, arguments);
            execution.create_span();
            node.memory.spawn(run.finish(execution));
            remembered(Ok(Box::pin(answered(answer, false))))
        }
        Entered::Known(answer) => {
            replay(spec, context, arguments, Box::pin(answered(answer, true)))
        }
        Entered::OtherInput => refused(used_otherwise(spec).refused_by(node.name.clone())),
        Entered::Full => refused(full().refused_by(node.name.clone())),
    }
}

async fn answered(mut answer: Answer, is_replayed: bool) -> Result<Reply, OperationError> {
    let found = answer.wait_for(Option::is_some).await;
    let remembered = found.ok().and_then(|found| found.clone());
    match remembered.as_deref() {
        Some(Ok(KeptReply::Json(json))) if is_replayed => Ok(Reply::Replayed(json.clone())),
        Some(Ok(KeptReply::Json(json))) => Ok(Reply::Json(json.clone())),
        Some(Ok(KeptReply::Http(reply))) => Ok(WholeReply { is_replayed, ..reply.clone() }.into()),
        Some(Err(error)) => Err(error.repeated(is_replayed)),
        None => Err(lost()),
    }
}

/// One run of a request with a key. Dropping it, for whatever reason, sends the outcome to all
/// waiting requests.
struct KeyedRun {
    node: Arc<NodeParts>,
    owner: Arc<KeyOwner>,
    sender: watch::Sender<Option<Arc<Remembered>>>,
    outcome: Option<Result<Reply, OperationError>>,
}

impl KeyedRun {
    async fn finish(mut self, execution: Execution) {
        self.outcome = Some(execution.await);
    }
}

impl Drop for KeyedRun {
    fn drop(&mut self) {
        let outcome = self.outcome.take().unwrap_or_else(|| Err(lost()));
        // The run has logged the private source, which may contain any data of the user.
        let remembered = outcome.and_then(kept).map_err(OperationError::without_source);
        let bytes = size(&remembered);
        self.node.memory.on_shelf(|shelf| match &remembered {
            Err(error) if !error.has_run() => shelf.forget(&self.owner),
            _ => shelf.finish(Arc::clone(&self.owner), bytes, Instant::now()),
        });
        self.sender.send_replace(Some(Arc::new(remembered)));
    }
}

fn kept(reply: Reply) -> Result<KeptReply, OperationError> {
    match reply {
        Reply::Http(reply) => WholeReply::try_from(*reply).map(KeptReply::Http),
        Reply::Json(_) | Reply::Replayed(_) | Reply::DryRun(_) | Reply::Stream(_) => {
            reply.into_json().map(KeptReply::Json)
        }
    }
}

/// Returns the approximate size in memory.
fn size(remembered: &Remembered) -> usize {
    match remembered {
        Ok(KeptReply::Json(json)) => json.len(),
        Ok(KeptReply::Http(reply)) => reply.size(),
        Err(error) => serde_json::to_vec(&error.to_document("")).map_or(0, |json| json.len()),
    }
}

impl Memory {
    /// Runs `work` on the shelf. Evicted answers are dropped after the lock is released, because
    /// they can be large and many.
    fn on_shelf<T>(&self, work: impl FnOnce(&mut Shelf<Answer>) -> T) -> T {
        let mut shelf = self.shelf.lock().ignore_poison();
        let done = work(&mut shelf);
        let evicted = shelf.take_evicted();
        drop(shelf);
        drop(evicted);
        done
    }

    /// Spawns a run that does not depend on its client.
    pub(super) fn spawn(&self, run: impl Future<Output = ()> + Send + 'static) {
        let mut runs = self.runs.lock().ignore_poison();
        while runs.try_join_next().is_some() {}
        runs.spawn(run);
    }

    /// Aborts all runs. Requests that wait for one of them fail with an error that says it was
    /// lost.
    pub(crate) fn end_runs(&self) {
        self.runs.lock().ignore_poison().abort_all();
    }
}

impl fmt::Debug for Memory {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Memory").finish_non_exhaustive()
    }
}

/// Returns the error for an operation that takes no key, if a node of another version accepted the
/// key.
fn takes_no_key(node: &NodeParts) -> OperationError {
    let message = "this operation takes no Idempotency-Key";
    let violation = Violation::of(ViolationPlace::Header, IDEMPOTENCY_KEY.as_str(), message);
    OperationError::invalid_input([violation]).refused_by(node.name.clone())
}

/// Returns the error for a key that was used for another request. This is not a `conflict`, because
/// clients would wait for a conflict to end.
fn used_otherwise(spec: &OperationSpec) -> OperationError {
    let message = format!("was used for another request to `{}`", spec.name);
    let violation = Violation::of(ViolationPlace::Header, IDEMPOTENCY_KEY.as_str(), message);
    OperationError::invalid_input([violation]).suggest("use a new key for every request")
}

/// Returns the error for a key with which another anonymous caller could get the same answer.
fn easy_to_guess() -> OperationError {
    let message =
        format!("must have at least {ANONYMOUS_KEY_LENGTH_MIN} characters without a sign-in");
    let violation = Violation::of(ViolationPlace::Header, IDEMPOTENCY_KEY.as_str(), message);
    OperationError::invalid_input([violation]).suggest("use a random key, such as a UUID")
}

fn full() -> OperationError {
    let detail = "too many requests with an Idempotency-Key are running at once";
    OperationError::new(Code::Overloaded, detail)
        .suggest("try again when one of these requests has finished")
}

#[cold]
fn lost() -> OperationError {
    OperationError::new(
        Code::DistributedExit,
        "the operation was interrupted, so its outcome is unknown",
    )
    .after_run()
}
