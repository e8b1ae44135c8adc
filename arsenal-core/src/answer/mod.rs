//! The answers of operations, from one node and from many.

mod cookie;
mod download;
mod dry_run;
mod event;
mod fan_out;
mod file;
mod gathering;
mod http_reply;
mod into_reply;
mod page;
mod presentation;
mod run;
mod simple;
mod stream;
mod whole_reply;

use bytes::Bytes;
use serde::Serialize;

pub use arsenal_macros::Answer;
pub use cookie::{Cookie, SameSite};
pub use download::Download;
pub use dry_run::{DRY_RUN_MEDIA_TYPE, DryRun, DryRunNode, DryRunPartition};
pub use event::{Event, NodeEvent};
pub use fan_out::{FanOut, NodeAnswer, NodeCount};
#[cfg(all(any(test, fuzzing), feature = "routes"))]
pub(crate) use file::relative_path;
pub use futures_util::Stream;
pub use gathering::{Gather, GatherFn, RawAnswer};
#[cfg(feature = "routes")]
pub(crate) use http_reply::ByteStream;
pub use http_reply::HttpReply;
pub(crate) use http_reply::Payload;
#[doc(hidden)]
pub use http_reply::{CookieField, HeaderField};
#[doc(hidden)]
pub use into_reply::{
    AnswerCase, AnswerHeader, AnswerShape, IntoReply, PossibleResponse, RawContent, SchemaFn,
    raw_reply, raw_shape,
};
pub use page::{Cursor, Page};
#[doc(hidden)]
pub use presentation::{COLUMNS_KEYWORD, Column, PRESENTATION_KEYWORDS};
pub use presentation::{Shortfall, Unit, columns};
pub use run::{Progress, RUNS_PATH, Run, RunState};
pub use simple::{Empty, Html, Redirect, Text};
pub use stream::{Emitted, EncodedEvent, EventStream};
pub(crate) use stream::{is_event_id, is_part_of_merged_id};
pub(crate) use whole_reply::WholeReply;

use crate::error::OperationError;

/// The media type of an answer, and of a body that is not raw bytes.
pub const JSON_MEDIA_TYPE: &str = "application/json";

/// The media type of a stream.
pub const EVENTS_MEDIA_TYPE: &str = "text/event-stream";

/// The encoded answer of one node.
#[derive(Debug)]
#[non_exhaustive]
pub enum Reply {
    /// One JSON value.
    Json(Bytes),
    /// One JSON value, from an earlier run with the same idempotency key.
    Replayed(Bytes),
    /// The result of a dry run, see [`DryRun`].
    DryRun(Bytes),
    /// Events, as they happen.
    Stream(EventStream),
    /// An answer with a status, headers or a body that is not JSON.
    Http(Box<HttpReply>),
}

/// A closure in its place would be compiled again for each type of answer.
#[cold]
fn encoding_failed(error: serde_json::Error) -> OperationError {
    OperationError::internal().because(error)
}

impl Reply {
    /// Encodes a value.
    pub fn json<T: Serialize>(value: &T) -> Result<Self, OperationError> {
        let mut out = Vec::with_capacity(ANSWER_BYTES_USUAL);
        serde_json::to_writer(&mut out, value).map_err(encoding_failed)?;
        Ok(Self::Json(out.into()))
    }

    /// Returns the encoded JSON value.
    ///
    /// # Errors
    /// `internal` if the reply is a stream, because the caller has not checked what the operation
    /// answers.
    pub fn into_json(self) -> Result<Bytes, OperationError> {
        match self {
            Self::Json(bytes) | Self::Replayed(bytes) | Self::DryRun(bytes) => Ok(bytes),
            Self::Http(reply) => reply.into_json(),
            Self::Stream(_) => {
                Err(OperationError::internal().because("expected one value, got a stream"))
            }
        }
    }

    /// Returns true if this is the answer to an earlier request with the same idempotency key.
    pub(crate) fn is_replayed(&self) -> bool {
        match self {
            Self::Replayed(_) => true,
            Self::Http(reply) => reply.is_replayed,
            Self::Json(_) | Self::DryRun(_) | Self::Stream(_) => false,
        }
    }

    /// Returns the events.
    ///
    /// # Errors
    /// `internal` if the reply is one value, as for [`Reply::into_json`].
    pub fn into_events(self) -> Result<EventStream, OperationError> {
        match self {
            Self::Stream(events) => Ok(events),
            Self::Json(_) | Self::Replayed(_) | Self::DryRun(_) | Self::Http(_) => {
                Err(OperationError::internal().because("expected a stream, got one value"))
            }
        }
    }
}

/// Initial capacity of the buffer. Most answers fit without growing it.
const ANSWER_BYTES_USUAL: usize = 256;
