//! Hooks that a program runs before and after its operations, such as additional checks or an audit
//! log.
//!
//! ```
//! use arsenal_core::{
//!     error::{Code, OperationError},
//!     hooks::{Hooks, Outcome, Scope},
//! };
//!
//! let hooks = Hooks::new()
//!     .before(Scope::tag("sandbox"), |spec, context| async move {
//!         if context.principal().name() == "guest" {
//!             let detail = format!("guests may not call `{}`", spec.name);
//!             return Err(OperationError::new(Code::Forbidden, detail));
//!         }
//!         Ok(())
//!     })
//!     .after(Scope::all(), |spec, context, outcome, elapsed| {
//!         let node = context.node();
//!         match outcome {
//!             Outcome::Answered => println!("{} on {node} took {elapsed:?}", spec.name),
//!             Outcome::Failed(error) => println!("{} on {node} failed: {error}", spec.name),
//!             Outcome::Cancelled => println!("{} on {node} was cancelled", spec.name),
//!         }
//!     });
//! # let _ = hooks;
//! ```
//!
//! Hooks run on the node where the operation runs, in the order in which they were added: a fan-out
//! over three nodes runs the hooks of each of the three. Hooks run within the invocation: in its
//! span, within its deadline, guarded against panics. Requests that are refused before they could
//! run (credentials, arguments, limits) do not reach any hook, and requests that a `before` hook
//! refuses do not reach the `after` hooks.
//!
//! A request that is repeated with its `Idempotency-Key` passes the `before` hooks, which may
//! refuse it. It is not a run, so the `after` hooks do not see it.
//!
//! For a stream, hooks see the start: `after` hooks run when the function has returned the stream,
//! not when the stream ends.
//!
//! Hooks are added when a node is built, with `NodeBuilder::hooks` or
//! [`NodeParts::with_hooks`](crate::context::NodeParts::with_hooks).

#[cfg(test)]
#[path = "hooks_tests.rs"]
mod tests;

use std::{fmt, sync::Arc, time::Duration};

use futures_util::future::BoxFuture;

use crate::{
    context::NodeContext, error::OperationError, nearest::meant, registry::Registry,
    spec::OperationSpec,
};

/// The operations that a hook is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scope(Operations);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Operations {
    All,
    Tag(String),
    One(String),
}

impl Scope {
    /// Every operation.
    pub const fn all() -> Self {
        Self(Operations::All)
    }

    /// The operations of a tag.
    pub fn tag(tag: impl Into<String>) -> Self {
        Self(Operations::Tag(tag.into()))
    }

    /// The operation with this name.
    pub fn operation(name: impl Into<String>) -> Self {
        Self(Operations::One(name.into()))
    }

    fn has(&self, spec: &OperationSpec) -> bool {
        match &self.0 {
            Operations::All => true,
            Operations::Tag(tag) => spec.tag == tag,
            Operations::One(name) => spec.name == name,
        }
    }

    /// Returns the reason if the scope contains no operation.
    fn problem(&self, registry: &Registry) -> Option<String> {
        if registry.operations().iter().any(|spec| self.has(spec)) {
            return None;
        }
        let (what, name, near) = match &self.0 {
            Operations::All => return None,
            Operations::Tag(tag) => ("tag", tag, meant(tag, registry.by_tag().into_keys())),
            Operations::One(name) => {
                let names = registry.operations().iter().map(|spec| spec.name);
                ("operation", name, meant(name, names))
            }
        };
        let near = near.map(|near| format!(" (did you mean `{near}`?)"));
        Some(format!("there is no {what} `{name}`{}", near.unwrap_or_default()))
    }
}

/// The outcome of an invocation, for hooks that run after it.
#[derive(Clone, Copy, Debug)]
pub enum Outcome<'a> {
    /// The operation answered.
    Answered,
    /// The operation returned an error, panicked or passed its deadline.
    Failed(&'a OperationError),
    /// The caller left before the end, and the operation was dropped.
    Cancelled,
}

type Before = dyn Fn(&'static OperationSpec, NodeContext) -> BoxFuture<'static, Result<(), OperationError>>
    + Send
    + Sync;

type After = dyn Fn(&'static OperationSpec, &NodeContext, Outcome<'_>, Duration) + Send + Sync;

/// The hooks of a program, in order.
#[derive(Clone, Default)]
pub struct Hooks {
    before: Vec<(Scope, Arc<Before>)>,
    after: Vec<(Scope, Arc<After>)>,
}

impl Hooks {
    /// Creates an empty list of hooks.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a hook that runs before each operation in the scope, after the arguments were checked.
    /// If the hook returns an error, the invocation is refused with this error, and nothing further
    /// runs.
    #[must_use]
    pub fn before<F>(
        mut self,
        scope: Scope,
        hook: impl Fn(&'static OperationSpec, NodeContext) -> F + Send + Sync + 'static,
    ) -> Self
    where
        F: Future<Output = Result<(), OperationError>> + Send + 'static,
    {
        let boxed: Arc<Before> = Arc::new(move |spec, context| Box::pin(hook(spec, context)));
        self.before.push((scope, boxed));
        self
    }

    /// Adds a hook that runs after each operation in the scope that has run, however it ended, with
    /// the time that it took. For a stream, the hook runs once the stream has started or failed to
    /// start. Requests that were refused before, for example by a hook, did not run. The hook
    /// cannot change the outcome. Long work belongs into a task that the hook starts.
    #[must_use]
    pub fn after(
        mut self,
        scope: Scope,
        hook: impl Fn(&'static OperationSpec, &NodeContext, Outcome<'_>, Duration)
        + Send
        + Sync
        + 'static,
    ) -> Self {
        self.after.push((scope, Arc::new(hook)));
        self
    }

    /// Checks that every scope contains an operation.
    pub(crate) fn check(&self, registry: &Registry) -> Result<(), HookError> {
        let before = self.before.iter().map(|(scope, _)| scope);
        let scopes = before.chain(self.after.iter().map(|(scope, _)| scope));
        let problems: Vec<String> = scopes.filter_map(|scope| scope.problem(registry)).collect();
        if problems.is_empty() { Ok(()) } else { Err(HookError { problems }) }
    }

    /// Returns the hooks of one operation.
    pub(crate) fn of(&self, spec: &OperationSpec) -> OperationHooks {
        fn chosen<T: ?Sized>(hooks: &[(Scope, Arc<T>)], spec: &OperationSpec) -> Arc<[Arc<T>]> {
            let chosen = hooks.iter().filter(|(scope, _)| scope.has(spec));
            chosen.map(|(_, hook)| Arc::clone(hook)).collect()
        }
        OperationHooks { before: chosen(&self.before, spec), after: chosen(&self.after, spec) }
    }
}

impl fmt::Debug for Hooks {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let before: Vec<_> = self.before.iter().map(|(scope, _)| scope).collect();
        let after: Vec<_> = self.after.iter().map(|(scope, _)| scope).collect();
        formatter.debug_struct("Hooks").field("before", &before).field("after", &after).finish()
    }
}

/// Hooks that are for no operation of the node. A node with such hooks does not start, because the
/// checks that they contain would never run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HookError {
    problems: Vec<String>,
}

impl fmt::Display for HookError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "hooks for unknown operations: {}", self.problems.join("; "))
    }
}

impl std::error::Error for HookError {}

/// The hooks of one operation on one node, chosen when the node is built.
#[derive(Default)]
pub(crate) struct OperationHooks {
    before: Arc<[Arc<Before>]>,
    after: Arc<[Arc<After>]>,
}

impl OperationHooks {
    pub(crate) fn has_before(&self) -> bool {
        !self.before.is_empty()
    }

    pub(crate) fn has_after(&self) -> bool {
        !self.after.is_empty()
    }

    /// Runs the `before` hooks one after the other, up to the first that refuses.
    pub(crate) fn run_before(
        &self,
        spec: &'static OperationSpec,
        context: NodeContext,
    ) -> impl Future<Output = Result<(), OperationError>> + Send + use<> {
        let hooks = Arc::clone(&self.before);
        async move {
            for hook in &*hooks {
                hook(spec, context.clone()).await?;
            }
            Ok(())
        }
    }

    /// Returns the `after` hooks.
    pub(crate) fn after(&self) -> impl Iterator<Item = &After> {
        self.after.iter().map(|hook| &**hook)
    }
}

impl fmt::Debug for OperationHooks {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("OperationHooks")
            .field("before", &self.before.len())
            .field("after", &self.after.len())
            .finish()
    }
}
