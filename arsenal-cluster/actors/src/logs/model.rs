//! Log lines as operations show them, and the filter that selects them.

use arsenal_core::{
    answer::{Unit, columns},
    name::NodeName,
    prelude::Parameters,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tracing_core::Level;

use crate::process::ProcessId;

/// The level of a log line, from the most severe to the most verbose.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LogLevel {
    #[serde(alias = "ERROR")]
    Error = 1,
    #[serde(alias = "WARN", alias = "warning", alias = "WARNING")]
    Warn,
    #[serde(alias = "INFO")]
    Info,
    #[serde(alias = "DEBUG")]
    Debug,
    #[serde(alias = "TRACE")]
    Trace,
}

/// The lines that are wanted. A line must pass all conditions.
#[derive(Clone, Debug, Default, Parameters)]
#[non_exhaustive]
pub struct LogFilter {
    /// Only lines that contain this text, in upper or lower case.
    #[param(length(max = 256))]
    pub text: Option<String>,
    /// Only lines of this level, and more severe ones.
    pub level: Option<LogLevel>,
    /// Only lines written by or about this actor, even if it has ended: its id, or its whole name with `*` as wildcard.
    #[param(length(max = 512))]
    pub actor: Option<String>,
    /// Only lines of actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[param(name = "type", length(max = 256))]
    pub actor_type: Option<String>,
    /// Only lines from the handler of this message, or from this callback.
    #[param(length(max = 256))]
    pub message: Option<String>,
    /// Only lines caused by requests for this operation.
    #[param(length(max = 256))]
    pub operation: Option<String>,
    /// Only lines of this request: the header `Arsenal-Request-Id` of its response.
    #[param(length(max = 256))]
    pub request: Option<String>,
    /// Only lines of this trace: its id, or a whole `traceparent`.
    #[param(length(max = 256))]
    pub trace: Option<String>,
    /// Only lines from this time on, such as `5m` (that long ago) or `2026-11-24 09:00` (UTC).
    #[param(length(max = 40), example = "5m")]
    pub since: Option<String>,
    /// Only lines before this time, which is written like `since`.
    #[param(length(max = 40), example = "1s")]
    pub until: Option<String>,
}

/// The last lines that pass a filter.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct LogLines {
    /// The lines, the oldest first, by the clocks of their nodes.
    pub lines: Vec<LogLine>,
    /// Number of earlier lines that also match. Use `until` to read them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
    /// The nodes that no longer have all lines of the time that was asked for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gaps: Vec<LogCoverage>,
}

/// The log lines that a node has dropped to make room for newer ones.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "forgotten", "complete_since"]))]
#[non_exhaustive]
pub struct LogCoverage {
    /// The node.
    pub node: NodeName,
    /// Number of lines that were dropped, whether or not they match the filter.
    pub forgotten: u64,
    /// The time since which no line is missing (RFC 3339). Warnings and errors usually reach further back.
    #[schemars(transform = Unit::Time)]
    pub complete_since: String,
}

/// A log line.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["at", "node", "level", "text", "times", "actor", "type", "message"]))]
#[non_exhaustive]
pub struct LogLine {
    /// The time by the clock of the node (RFC 3339).
    pub at: String,
    /// The node.
    pub node: NodeName,
    /// The level.
    pub level: LogLevel,
    /// The text, followed by the fields. It may contain anything that a client has sent.
    pub text: String,
    /// The file and the line of the statement, or else its module.
    pub place: String,
    /// The name of the actor that wrote the line; for a line of Arsenal, the actor that the line is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The id of the actor that wrote the line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pid: Option<ProcessId>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The message that the actor was handling, or the callback that was running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The operation whose request caused the line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The id of the request that caused the line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// The id of the request's W3C trace.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// In a grouped list, the number of equal lines on the node. The row shows the last of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// Number of lines that a stream has skipped; present only in the line that marks the gap.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missed: Option<u64>,
}

impl LogLevel {
    #[inline]
    pub(super) const fn of(level: Level) -> Self {
        match level {
            Level::ERROR => Self::Error,
            Level::WARN => Self::Warn,
            Level::INFO => Self::Info,
            Level::DEBUG => Self::Debug,
            Level::TRACE => Self::Trace,
        }
    }
}
