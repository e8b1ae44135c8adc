//! Generic functions that the constants of operations point to: they decode the arguments, run the
//! operation and encode its answer.

use std::any::type_name;

use futures_util::future::BoxFuture;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::value::{RawValue, to_raw_value};

use crate::{
    answer::{IntoReply, NodeAnswer, Reply},
    arguments::Arguments,
    context::{NodeContext, Services, missing_state},
    decode::{Typed, UnknownNames, decode, read_answer},
    error::{ErrorCases, InvalidInput, OperationError},
    name::NodeName,
    spec::{
        ErrorCase, Parameter, Rehearsing,
        supplement::{ErrorFieldsFn, Supplement},
    },
};

/// The types of one operation. Implemented by the marker type in the expansion.
pub trait Operation {
    /// The parameters.
    type Input: Typed;
    /// The `#[state]` arguments.
    type States: States;
    /// The answer of one node; for a stream, the data of one event.
    type Answer: IntoReply;
    /// The error type.
    type Error: ErrorCases;
    /// The treatment of fields and query parameters that the operation does not have.
    const UNKNOWN_NAMES: UnknownNames = UnknownNames::Refused;

    /// Returns the descriptions of the parameters.
    fn parameters() -> &'static [Parameter];
}

/// A type that an operation can return as JSON.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be returned by an operation",
    label = "not an answer type",
    note = "an answer type implements `serde::Serialize` and `schemars::JsonSchema`"
)]
pub trait Answer: Serialize + JsonSchema + Send + 'static {}

#[diagnostic::do_not_recommend]
impl<T: Serialize + JsonSchema + Send + 'static> Answer for T {}

/// A `Result`, whatever its alias is called.
#[doc(hidden)]
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a `Result`",
    label = "an operation returns a `Result`"
)]
pub trait Fallible {
    /// The type of the error.
    type Error;
}

impl<T, E> Fallible for Result<T, E> {
    type Error = E;
}

/// Checks the arguments strictly, without running the operation.
pub fn check<O: Operation>(arguments: Arguments<'_>) -> Result<(), InvalidInput> {
    decode::<O::Input>(O::parameters(), arguments, O::UNKNOWN_NAMES).map(drop)
}

/// Decodes the arguments before it returns, so that they are only borrowed. The future owns what it
/// needs and runs the operation.
pub fn unary<O, F, R>(
    context: NodeContext,
    arguments: Arguments<'_>,
    run: R,
) -> BoxFuture<'static, Result<Reply, OperationError>>
where
    O: Operation,
    F: Future<Output = Result<O::Answer, O::Error>> + Send + 'static,
    R: FnOnce(NodeContext, <O::States as States>::Values, <O::Input as Typed>::Values) -> F,
{
    match prepare::<O>(&context, arguments) {
        Ok((states, values)) => {
            let running = run(context, states, values);
            Box::pin(async move {
                let reply = match running.await {
                    Ok(answer) => answer.into_reply(),
                    Err(error) => Err(error.into_error()),
                };
                // The function ran, whatever error code it returned.
                reply.map_err(OperationError::after_run)
            })
        }
        Err(error) => refused(error),
    }
}

/// Like [`unary`], for the function that returns the nodes on which the operation would run.
pub fn rehearsal<O, F, R>(context: NodeContext, arguments: Arguments<'_>, run: R) -> Rehearsing
where
    O: Operation,
    F: Future<Output = Result<Vec<NodeName>, O::Error>> + Send + 'static,
    R: FnOnce(NodeContext, <O::States as States>::Values, <O::Input as Typed>::Values) -> F,
{
    match prepare::<O>(&context, arguments) {
        Ok((states, values)) => {
            let trying = run(context, states, values);
            Box::pin(async move { trying.await.map_err(ErrorCases::into_error) })
        }
        Err(error) => Box::pin(std::future::ready(Err(error))),
    }
}

/// The states and parameters of an operation that is about to run.
pub(crate) type Prepared<O> =
    (<<O as Operation>::States as States>::Values, <<O as Operation>::Input as Typed>::Values);

#[inline]
pub(crate) fn prepare<O: Operation>(
    context: &NodeContext,
    arguments: Arguments<'_>,
) -> Result<Prepared<O>, OperationError> {
    let is_checked = context.invocation.is_from_peer;
    let unknown = if is_checked { UnknownNames::Ignored } else { O::UNKNOWN_NAMES };
    let values = decode::<O::Input>(O::parameters(), arguments, unknown)?;
    Ok((O::States::of(&context.node.services)?, values))
}

#[cold]
pub(crate) fn refused(error: OperationError) -> BoxFuture<'static, Result<Reply, OperationError>> {
    Box::pin(std::future::ready(Err(error)))
}

/// Returns the schema of one node's answer.
pub fn output_schema<O: Operation>(generator: &mut SchemaGenerator) -> Schema {
    O::Answer::SHAPE.json_schema(generator)
}

/// Returns the error cases that the operation itself defines.
pub fn error_cases<O: Operation>() -> &'static [ErrorCase] {
    O::Error::CASES
}

/// The `#[state]` arguments of an operation as a type: `(A, (B, ()))`.
pub trait States {
    /// The values, nested in the same way.
    type Values: Send + 'static;
    /// Copies the values from the services of the node. The registry checks at start that they
    /// exist, so a missing value is a bug in Arsenal.
    fn of(services: &Services) -> Result<Self::Values, OperationError>;
}

/// One `#[state]` argument. Implemented by a marker type in the expansion.
pub trait StateOf {
    /// The type of the argument.
    type Value: State;
}

/// A type that can be the state of a node.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the state of a node",
    label = "not a state",
    note = "a state is `Clone + Send + Sync + 'static`; wrap it in an `Arc`"
)]
pub trait State: Clone + Send + Sync + 'static {}

#[diagnostic::do_not_recommend]
impl<T: Clone + Send + Sync + 'static> State for T {}

impl States for () {
    type Values = ();
    fn of(_: &Services) -> Result<(), OperationError> {
        Ok(())
    }
}

impl<A: StateOf, R: States> States for (A, R) {
    type Values = (A::Value, R::Values);
    #[inline]
    fn of(services: &Services) -> Result<Self::Values, OperationError> {
        let value = services.get::<A::Value>().cloned().ok_or_else(missing_state::<A::Value>)?;
        Ok((value, R::of(services)?))
    }
}

/// Returns the type name of a state, for the registry.
pub fn state_name<A: StateOf>() -> &'static str {
    type_name::<A::Value>()
}

/// Returns true if the node has the state.
pub fn has_state<A: StateOf>(services: &Services) -> bool {
    services.get::<A::Value>().is_some()
}

/// Decodes the answers of many nodes, runs the user's gather function and encodes its result.
pub fn gathered<T: DeserializeOwned, G: Gathering<T>>(
    answers: Vec<NodeAnswer<Box<RawValue>>>,
    gathering: G,
) -> Result<Box<RawValue>, OperationError> {
    let typed = answers.into_iter().map(|NodeAnswer { node, answer }| {
        match read_answer(answer.get().as_bytes()) {
            Ok(answer) => Ok(NodeAnswer { node, answer }),
            Err(error) => Err(OperationError::internal()
                .because(format!("the answer of node `{node}` cannot be read: {error}"))),
        }
    });
    let result = gathering.gather(typed.collect::<Result<_, _>>()?);
    to_raw_value(&result).map_err(|error| OperationError::internal().because(error))
}

/// Returns the schema of a gather function's result.
pub fn gathered_schema<T, G: Gathering<T>>(generator: &mut SchemaGenerator, _: G) -> Schema {
    generator.subschema_for::<G::Output>()
}

/// A function that combines the answers of the nodes into one value.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot gather the answers of the nodes",
    label = "not a `fn(Vec<NodeAnswer<{T}>>) -> …`",
    note = "its result implements `serde::Serialize` and `schemars::JsonSchema`"
)]
pub trait Gathering<T> {
    /// The combined value.
    type Output: Serialize + JsonSchema;
    /// Combines the answers.
    fn gather(self, answers: Vec<NodeAnswer<T>>) -> Self::Output;
}

#[diagnostic::do_not_recommend]
impl<T, U: Serialize + JsonSchema, F: FnOnce(Vec<NodeAnswer<T>>) -> U> Gathering<T> for F {
    type Output = U;
    fn gather(self, answers: Vec<NodeAnswer<T>>) -> U {
        self(answers)
    }
}

#[doc(hidden)]
impl Supplement {
    /// Returns the properties that follow from the types of an operation.
    pub const fn of<O: Operation>() -> Self {
        let error_fields: ErrorFieldsFn = <O::Error as ErrorCases>::fields_schema;
        Self {
            unknown_names: O::UNKNOWN_NAMES,
            answer: if O::Answer::SHAPE.is_json() { None } else { Some(O::Answer::SHAPE) },
            error_fields: if <O::Error as ErrorCases>::HAS_FIELDS {
                Some(error_fields)
            } else {
                None
            },
            ..Self::DEFAULT
        }
    }
}
