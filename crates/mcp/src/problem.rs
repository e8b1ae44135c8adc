//! The error of a call, with all members of its problem document. Pure.

use std::ops::Deref;

use arsenal_core::error::{OperationError, Problem};
use serde::Deserialize as _;
use serde_json::{Value, json};

/// A problem document. Unlike a [`Problem`], it keeps the fields of the error and the rules of its violations.
#[derive(Clone, Debug)]
pub(crate) struct WholeProblem {
    /// The members that every problem has.
    common: Box<Problem>,
    /// The document as an operation has sent it; `None` for an error of the endpoint itself.
    sent: Option<Value>,
}

impl WholeProblem {
    /// Reads the document that an operation has sent. Anything else counts as an internal error.
    pub(crate) fn read(document: Value) -> Self {
        match Problem::deserialize(&document) {
            Ok(common) => Self { common: Box::new(common), sent: Some(document) },
            Err(error) => OperationError::internal().because(error).into(),
        }
    }

    /// Sets the suggested next step, unless the problem has one.
    pub(crate) fn or_suggest(mut self, suggestion: String) -> Self {
        if self.common.suggestion.is_none() {
            if let Some(Value::Object(members)) = &mut self.sent {
                members.insert(String::from("suggestion"), suggestion.as_str().into());
            }
            self.common.suggestion = Some(suggestion);
        }
        self
    }

    pub(crate) fn to_json(&self) -> Value {
        self.sent.clone().unwrap_or_else(|| json!(self.common))
    }
}

impl From<OperationError> for WholeProblem {
    fn from(error: OperationError) -> Self {
        Self { common: Box::new(error.to_problem("")), sent: None }
    }
}

impl Deref for WholeProblem {
    type Target = Problem;

    fn deref(&self) -> &Problem {
        &self.common
    }
}
