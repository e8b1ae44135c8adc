//! The code that the functions from `#[operation(…, call)]` share: it encodes their arguments, and invokes the
//! operation.

use std::collections::BTreeMap;

use serde::{Serialize, de::DeserializeOwned};

use crate::{
    answer::NodeAnswer,
    context::NodeContext,
    error::OperationError,
    follow::FollowedStream,
    invoke::{read_reply, unencodable},
    name::NodeName,
};

/// The answers of all nodes, if no function gathers them.
pub type ByNode<T> = BTreeMap<NodeName, T>;

/// The arguments of a call, as the members of a JSON object that is not closed yet.
#[derive(Debug, Default)]
pub struct CallArguments(Vec<u8>);

impl CallArguments {
    /// The serializer for a parameter that has the key `with`.
    pub const SERIALIZER: serde_json::value::Serializer = serde_json::value::Serializer;

    /// Adds the value of the parameter `name`.
    pub fn add(&mut self, name: &str, value: &impl Serialize) -> Result<(), OperationError> {
        self.begin_member();
        serde_json::to_writer(&mut self.0, name).map_err(unencodable)?;
        self.0.push(b':');
        serde_json::to_writer(&mut self.0, value).map_err(unencodable)
    }

    /// Adds the value that the function `serialize` of a module of serde has written, to [`Self::SERIALIZER`].
    pub fn add_written(
        &mut self,
        name: &str,
        written: serde_json::Result<serde_json::Value>,
    ) -> Result<(), OperationError> {
        self.add(name, &written.map_err(unencodable)?)
    }

    /// Adds each field of a struct as a parameter.
    pub fn flatten(&mut self, value: &impl Serialize) -> Result<(), OperationError> {
        match serde_json::to_vec(value).map_err(unencodable)?.as_slice() {
            b"{}" => {}
            [b'{', members @ .., b'}'] => {
                self.begin_member();
                self.0.extend_from_slice(members);
            }
            _ => {
                return Err(
                    OperationError::internal().because("a flattened value is not an object")
                );
            }
        }
        Ok(())
    }

    /// Invokes an operation with these arguments.
    pub async fn invoke<T: DeserializeOwned>(
        self,
        context: &NodeContext,
        operation: &str,
    ) -> Result<T, OperationError> {
        let reply = context.invoke_encoded(operation, &self.into_json()).await?;
        read_reply(operation, &reply)
    }

    /// Follows a streaming operation with these arguments.
    pub async fn follow<T: DeserializeOwned + Send + 'static>(
        self,
        context: &NodeContext,
        operation: &str,
        last_event_id: Option<String>,
    ) -> Result<FollowedStream<T>, OperationError> {
        context.follow_encoded(operation, &self.into_json(), last_event_id).await
    }

    /// Writes what precedes a member: the opening brace before the first member, and a comma before the others.
    fn begin_member(&mut self) {
        self.0.push(if self.0.is_empty() { b'{' } else { b',' });
    }

    /// Closes the object, and returns its JSON.
    fn into_json(mut self) -> Vec<u8> {
        self.0.extend_from_slice(if self.0.is_empty() { b"{}" } else { b"}" });
        self.0
    }
}

/// A bound that holds only if `Self`, the result of a gather function, is the type `Called` that a call
/// returns. It exists for its error message.
#[diagnostic::on_unimplemented(
    message = "the gather function returns `{Self}`, but the call would return `{Called}`",
    label = "write `call -> {Self}`"
)]
pub trait GatheredAs<Called> {}

#[diagnostic::do_not_recommend]
impl<T> GatheredAs<T> for T {}

/// Compiles only if a gather function returns the type `Called`.
pub fn gathers_into<T, Called, U: GatheredAs<Called>, F: FnOnce(Vec<NodeAnswer<T>>) -> U>(_: F) {}
