//! The part of the functions of `#[operation(…, call)]` that is the same for all operations.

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
    /// Adds a parameter.
    pub fn add(&mut self, name: &str, value: &impl Serialize) -> Result<(), OperationError> {
        self.separate();
        serde_json::to_writer(&mut self.0, name).map_err(unencodable)?;
        self.0.push(b':');
        serde_json::to_writer(&mut self.0, value).map_err(unencodable)
    }

    /// Adds each field of a struct as a parameter.
    pub fn flatten(&mut self, value: &impl Serialize) -> Result<(), OperationError> {
        match serde_json::to_vec(value).map_err(unencodable)?.as_slice() {
            b"{}" => {}
            [b'{', members @ .., b'}'] => {
                self.separate();
                self.0.extend_from_slice(members);
            }
            _ => return Err(OperationError::internal().because("a flattened value is no object")),
        }
        Ok(())
    }

    /// Invokes an operation with these arguments.
    pub async fn invoke<T: DeserializeOwned>(
        self,
        context: &NodeContext,
        operation: &str,
    ) -> Result<T, OperationError> {
        read_reply(operation, &context.invoke_encoded(operation, &self.closed()).await?)
    }

    /// Follows a streaming operation with these arguments.
    pub async fn follow<T: DeserializeOwned + Send + 'static>(
        self,
        context: &NodeContext,
        operation: &str,
        last_event_id: Option<String>,
    ) -> Result<FollowedStream<T>, OperationError> {
        context.follow_encoded(operation, &self.closed(), last_event_id).await
    }

    fn separate(&mut self) {
        self.0.push(if self.0.is_empty() { b'{' } else { b',' });
    }

    fn closed(mut self) -> Vec<u8> {
        self.0.extend_from_slice(if self.0.is_empty() { b"{}" } else { b"}" });
        self.0
    }
}

/// Holds if the result of a gather function is the type that a call returns.
#[diagnostic::on_unimplemented(
    message = "the gather function returns `{Self}`, but the call would return `{Called}`",
    label = "write `call -> {Self}`"
)]
pub trait GatheredAs<Called> {}

#[diagnostic::do_not_recommend]
impl<T> GatheredAs<T> for T {}

/// Compiles only if a gather function returns the type `Called`.
pub fn gathers_into<T, Called, U: GatheredAs<Called>, F: FnOnce(Vec<NodeAnswer<T>>) -> U>(_: F) {}
