//! Blueprints: functions that describe a child, so that any node can start it from plain JSON.

use std::{any::type_name, borrow::Cow, fmt, panic::AssertUnwindSafe};

use arsenal_core::{
    __private::{Arguments, Subject, Typed, UnknownNames, decode_for},
    error::{InvalidInput, OperationError},
    execution::panic_text,
    spec::{Parameter, Source, StateRequirement},
};
use futures_util::{FutureExt as _, future::BoxFuture};
use ractor::{Actor, ActorCell, SpawnErr};

use crate::{
    child_start::ChildStart,
    instrument::{Durable, Instrumented, Saving},
    message::announcing::announced_if,
    recording::short_type,
};

/// An actor that is described, but not started.
pub struct Child {
    type_name: Cow<'static, str>,
    start: Box<dyn FnOnce(Spawn) -> Starting + Send>,
    is_announced: bool,
}

type Starting = BoxFuture<'static, Result<ActorCell, SpawnErr>>;

/// The way in which the actor of a [`Child`] is spawned.
struct Spawn {
    supervisor: ActorCell,
    is_announced: bool,
}

impl Spawn {
    async fn of<A: Actor>(
        self,
        handler: A,
        arguments: A::Arguments,
    ) -> Result<ActorCell, SpawnErr> {
        // No name: ractor's names are global in the process, not in the node.
        let spawning = A::spawn_linked(None, handler, arguments, self.supervisor);
        let (actor, _task) = announced_if(self.is_announced, spawning).await?;
        Ok(actor.get_cell())
    }
}

impl Child {
    /// Describes the actor with this handler and these arguments.
    pub fn actor<A: Actor>(handler: A, arguments: A::Arguments) -> Self {
        Self::new::<A>(Box::new(|spawn| {
            let handler = Instrumented::new(handler).below(&spawn.supervisor);
            Box::pin(spawn.of(handler, arguments))
        }))
    }

    /// Describes an actor that loads its arguments from a database, and saves its state there.
    pub fn durable<A: Durable>(handler: A) -> Self {
        let epoch = ChildStart::current().epoch.unwrap_or_default();
        Self::new::<A>(Box::new(move |spawn| {
            Box::pin(async move {
                let loading = AssertUnwindSafe(handler.load(epoch)).catch_unwind();
                let loaded = loading.await.unwrap_or_else(|panic| Err(panic_text(&*panic).into()));
                let arguments = loaded.map_err(|error| {
                    SpawnErr::StartupFailed(
                        format!("the actor could not load its state: {error}").into(),
                    )
                })?;
                let handler = Instrumented::new(handler).below(&spawn.supervisor);
                spawn.of(Saving::new(handler, epoch), arguments).await
            })
        }))
    }

    fn new<A>(start: Box<dyn FnOnce(Spawn) -> Starting + Send>) -> Self {
        Self { type_name: short_type(type_name::<A>()), start, is_announced: true }
    }

    /// Sets whether other nodes get a proxy of the actor, by which their process groups reach it.
    #[doc(hidden)]
    #[must_use]
    pub fn announced(self, is_announced: bool) -> Self {
        Self { is_announced, ..self }
    }

    /// Returns the type of the handler without its modules, such as `Worker<Job>`.
    pub fn type_name(&self) -> &str {
        &self.type_name
    }

    /// Starts the actor under a supervisor, which is notified of the actor's end.
    pub async fn spawn(self, supervisor: ActorCell) -> Result<ActorCell, SpawnErr> {
        (self.start)(Spawn { supervisor, is_announced: self.is_announced }).await
    }
}

impl fmt::Debug for Child {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Child").field("type", &self.type_name).finish_non_exhaustive()
    }
}

/// A named function that describes children. Created by `#[blueprint]`, never by hand.
#[derive(Debug)]
pub struct BlueprintSpec {
    /// The name: that of the function with `-` for `_`, unless the attribute contains another one.
    pub name: &'static str,
    /// The first line of the doc comment.
    pub summary: &'static str,
    /// The rest of the doc comment.
    pub description: &'static str,
    /// The parameters, in the order of the arguments. They are the fields of one JSON object.
    pub parameters: &'static [Parameter],
    /// Checks arguments strictly, without describing a child.
    pub check: fn(&[u8]) -> Result<(), InvalidInput>,
    /// Checks arguments strictly, and describes the child.
    pub build: fn(&[u8]) -> Result<Child, OperationError>,
    /// The source location of the function.
    pub source: Source,
}

/// An actor that a blueprint names, as in `#[blueprint(actor = Cart)]`. A program declares its entities, singletons and
/// pools by such types, and gets handles from them. Implemented by that attribute, never by hand.
#[diagnostic::on_unimplemented(
    message = "no blueprint names the actor `{Self}`",
    label = "has no blueprint",
    note = "put `#[blueprint(actor = {Self})]` on the function that describes it"
)]
pub trait HasBlueprint: Actor {
    /// The parameters of the function, without those with `#[state]`: `()`, the only one, or a tuple of several.
    type Parameters;

    /// The values that the function takes from its node.
    #[doc(hidden)]
    const STATES: &'static [StateRequirement];

    /// Returns the blueprint.
    fn blueprint() -> &'static BlueprintSpec;
}

/// An entry that `inventory` collects.
#[doc(hidden)]
#[derive(Debug)]
pub struct BlueprintRegistration(pub &'static BlueprintSpec);

inventory::collect!(BlueprintRegistration);

/// The types of one blueprint. Implemented by the marker type in the macro expansion.
#[doc(hidden)]
pub trait Blueprint {
    /// The parameters of the function.
    type Input: Typed;
    /// The return type of the function.
    type Output: Built;
    /// Returns the descriptions of the parameters.
    fn parameters() -> &'static [Parameter];
    /// Calls the function, unless the node lacks one of its states.
    fn call(values: <Self::Input as Typed>::Values) -> Result<Self::Output, OperationError>;
}

/// A return type that a blueprint's function can have.
#[doc(hidden)]
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the result of a blueprint",
    label = "not a child",
    note = "a blueprint returns `Child` or `Result<Child, OperationError>`"
)]
pub trait Built {
    /// Returns the child.
    fn built(self) -> Result<Child, OperationError>;
}

impl Built for Child {
    fn built(self) -> Result<Child, OperationError> {
        Ok(self)
    }
}

impl<E: Into<OperationError>> Built for Result<Child, E> {
    fn built(self) -> Result<Child, OperationError> {
        self.map_err(Into::into)
    }
}

/// Implements [`BlueprintSpec::check`].
#[doc(hidden)]
pub fn check<B: Blueprint>(object: &[u8]) -> Result<(), InvalidInput> {
    values::<B>(object).map(drop)
}

/// Implements [`BlueprintSpec::build`].
#[doc(hidden)]
pub fn build<B: Blueprint>(object: &[u8]) -> Result<Child, OperationError> {
    B::call(values::<B>(object)?)?.built()
}

fn values<B: Blueprint>(object: &[u8]) -> Result<<B::Input as Typed>::Values, InvalidInput> {
    let arguments = Arguments::Json(object);
    decode_for::<B::Input>(Subject::Blueprint, B::parameters(), arguments, UnknownNames::Refused)
}
