//! The place in the code at which a handler or an operation waits.

use arsenal_core::process::ProcessId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The place at which a handler or an operation waits, followed through all actors whose replies it waits for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WaitStack {
    /// The waits in one sentence, without its subject; empty if none is known.
    pub summary: String,
    /// The waits of the handler, then those of the actor whose reply it waits for, and so on. A handler has several
    /// waits in a `select!` or under a time limit.
    pub waits: Vec<Wait>,
    /// The information that the stack lacks, and how to get it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// One thing that a handler or an operation waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Wait {
    /// The id of the actor; absent for an operation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pid: Option<ProcessId>,
    /// The type of the actor with its message, such as `Till.Pay`, or the name of the operation.
    pub handler: String,
    /// The kind of thing that the handler waits for.
    pub kind: WaitKind,
    /// The actor whose reply is awaited, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub callee: Option<ProcessId>,
    /// The functions of the program, from the waiting function up to the handler; then the
    /// functions of the library in which it waits.
    pub frames: Vec<StackFrame>,
}

/// The kind of thing that code waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WaitKind {
    /// The reply to a call, or another channel for one value.
    Reply,
    /// A mutex, a read-write lock or a semaphore.
    Lock,
    /// A value from a channel, or room in it.
    Channel,
    /// A socket or a pipe.
    Socket,
    /// A sleep, an interval or a time limit.
    Timer,
    /// The end of another task.
    Task,
    /// A notification.
    Notification,
    /// The thread sleeps in a blocking call.
    Blocked,
    /// The thread is computing.
    Computing,
    /// Something else.
    #[serde(other)]
    Unknown,
}

/// A function in a stack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StackFrame {
    /// The name of the function.
    pub function: String,
    /// The source file, relative to the folder of its package; absent without line tables.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The line of the `.await` or of the call in this function.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// True for code of the program, false for code of a library.
    pub is_own: bool,
}

impl WaitKind {
    /// Returns the kind as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Reply => "reply",
            Self::Lock => "lock",
            Self::Channel => "channel",
            Self::Socket => "socket",
            Self::Timer => "timer",
            Self::Task => "task",
            Self::Notification => "notification",
            Self::Blocked => "blocked",
            Self::Computing => "computing",
            Self::Unknown => "unknown",
        }
    }
}

impl StackFrame {
    /// Returns `file:line`, if both are known.
    pub fn place(&self) -> Option<String> {
        Some(format!("{}:{}", self.file.as_ref()?, self.line?))
    }
}
