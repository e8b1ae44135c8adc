//! A caller whom the program has identified, as a [`Principal`](crate::principal::Principal) carries it.

use std::{any::Any, fmt, sync::Arc};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::value::RawValue;

use crate::unknown_names::read_answer;

/// The beginning of the name of every such caller. No name of an operator begins with it, so that none of them owns a
/// caller's runs or keys by accident.
const NAME_PREFIX: &str = "caller:";

/// The value of an `Identity`, without its type.
#[derive(Clone)]
pub(crate) struct Identified {
    /// `caller:TYPE:ID`. The type is part of the name, because two types may count their ids separately.
    name: Arc<str>,
    value: Held,
}

/// The two forms of the value.
#[derive(Clone)]
enum Held {
    /// This node has identified the caller.
    Typed(Arc<dyn AnyIdentity>),
    /// Another node has, and has sent this JSON. It is decoded when an operation names its type.
    Received(Arc<RawValue>),
}

/// The functions of `Identity` that need no type.
pub(crate) trait AnyIdentity: Any + Send + Sync {
    fn has_scope(&self, scope: &str) -> bool;
    fn to_json(&self) -> serde_json::Result<Box<RawValue>>;
}

/// An identified caller in an envelope.
#[derive(Serialize, Deserialize)]
pub(crate) struct SentIdentity {
    name: Arc<str>,
    value: Box<RawValue>,
}

impl Identified {
    pub(crate) fn new(type_name: &str, id: &str, value: Arc<dyn AnyIdentity>) -> Self {
        Self { name: format!("{NAME_PREFIX}{type_name}:{id}").into(), value: Held::Typed(value) }
    }

    /// Returns the name under which the caller owns runs, keys and rate limits.
    pub(crate) fn name(&self) -> &Arc<str> {
        &self.name
    }

    pub(crate) fn has_type_name(&self, name: &str) -> bool {
        let type_and_id = self.name.strip_prefix(NAME_PREFIX).unwrap_or_default();
        type_and_id.split_once(':').is_some_and(|(own_name, _id)| own_name == name)
    }

    /// Returns the value, if it has this type and the type has this name.
    pub(crate) fn downcast<T: Any + Clone + DeserializeOwned>(&self, type_name: &str) -> Option<T> {
        match &self.value {
            Held::Typed(value) => (&**value as &dyn Any).downcast_ref().cloned(),
            Held::Received(json) if self.has_type_name(type_name) => {
                let decoded = read_answer(json.get().as_bytes());
                let report = |_error: &serde_json::Error| {
                    // The message of the error could quote a secret of the caller.
                    tracing::error!(caller = %self.name, "cannot decode the caller that another node has sent");
                };
                decoded.inspect_err(report).ok()
            }
            Held::Received(_) => None,
        }
    }

    /// Returns true if the caller has a scope. Only the node that has identified the caller asks in this way.
    pub(crate) fn has_scope(&self, scope: &str) -> bool {
        matches!(&self.value, Held::Typed(value) if value.has_scope(scope))
    }

    /// Returns the form for another node. A value that cannot be encoded travels as `null`, and is refused there.
    pub(crate) fn to_sent(&self) -> SentIdentity {
        let value = match &self.value {
            Held::Typed(value) => value.to_json().unwrap_or_else(|_| RawValue::NULL.to_owned()),
            Held::Received(json) => RawValue::to_owned(json),
        };
        SentIdentity { name: Arc::clone(&self.name), value }
    }
}

impl From<SentIdentity> for Identified {
    fn from(sent: SentIdentity) -> Self {
        Self { name: sent.name, value: Held::Received(sent.value.into()) }
    }
}

/// Two values are equal if they stand for the same caller.
impl PartialEq for Identified {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for Identified {}

// Written by hand, because the value may contain the caller's credentials.
impl fmt::Debug for Identified {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.name)
    }
}
