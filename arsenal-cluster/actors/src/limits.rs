//! The limits that a program declares for a type of actor: what is normal for it, and so no finding.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The normal times and numbers of one type of actor. These are the keys of `#[observed]` as a value, for
/// [`declare_limits`](crate::declare_limits).
///
/// The general thresholds count from the end of a limit: by default, there is a warning 5 s later, which is critical after 30 s.
///
/// ```
/// # use arsenal_actors as arsenal;
/// use std::time::Duration;
///
/// use arsenal::{ActorLimits, TimeLimit};
///
/// struct Importer;
///
/// let limits = ActorLimits::new().handling(Duration::from_secs(300)).handling_of("Watch", TimeLimit::Endless);
/// arsenal::declare_limits::<Importer>(limits);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[must_use]
pub struct ActorLimits {
    pub(crate) handling: Option<TimeLimit>,
    messages: Vec<MessageLimit>,
    pub(crate) silence: Option<TimeLimit>,
    pub(crate) backlog: Option<TimeLimit>,
    pub(crate) actors: Option<u64>,
}

/// The time for which something may last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum TimeLimit {
    /// This time at most.
    AtMost(Duration),
    /// As long as the actor lives.
    Endless,
}

/// The place in which the program would declare the limits of a type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum LimitsPlace {
    /// `#[arsenal::observed]`.
    Attribute,
    /// `#[arsenal_actors::observed]`, as a library writes it.
    LibraryAttribute,
    /// A call of `declare_limits`.
    #[default]
    #[serde(other)]
    Call,
}

/// The time for one message or callback.
#[derive(Clone, Debug, PartialEq, Eq)]
struct MessageLimit {
    name: &'static str,
    limit: TimeLimit,
}

impl ActorLimits {
    /// Creates limits that declare nothing.
    pub const fn new() -> Self {
        Self { handling: None, messages: Vec::new(), silence: None, backlog: None, actors: None }
    }

    /// Sets the time that each handler and callback may take.
    pub fn handling(self, limit: impl Into<TimeLimit>) -> Self {
        Self { handling: Some(limit.into()), ..self }
    }

    /// Sets the time for one variant of the messages, such as `"Import"`, or for one callback, such as `"post_start"`.
    pub fn handling_of(mut self, message: &'static str, limit: impl Into<TimeLimit>) -> Self {
        self.messages.retain(|earlier| !is_same_message(earlier.name, message));
        self.messages.push(MessageLimit { name: message, limit: limit.into() });
        self
    }

    /// Sets the time for which a handler may wait without being woken, such as the pause between two events of a stream.
    pub fn silence(self, limit: impl Into<TimeLimit>) -> Self {
        Self { silence: Some(limit.into()), ..self }
    }

    /// Sets the time for which messages may wait, however many they are. An endless backlog is reported only while it grows.
    pub fn backlog(self, limit: impl Into<TimeLimit>) -> Self {
        Self { backlog: Some(limit.into()), ..self }
    }

    /// Sets the number of actors up to which a steady rise is no leak.
    pub fn actors(self, count: u64) -> Self {
        Self { actors: Some(count), ..self }
    }

    /// Returns the time that is declared for this message or callback in particular.
    pub(crate) fn of_message(&self, name: &str) -> Option<TimeLimit> {
        let declared = self.messages.iter().find(|message| is_same_message(message.name, name));
        declared.map(|message| message.limit)
    }

    /// Returns all times that are declared for handlers and callbacks.
    pub(crate) fn handling_times(&self) -> impl Iterator<Item = TimeLimit> {
        self.handling.into_iter().chain(self.messages.iter().map(|message| message.limit))
    }
}

impl From<Duration> for TimeLimit {
    fn from(time: Duration) -> Self {
        Self::AtMost(time)
    }
}

/// Compares two names of a variant. The attribute knows it as `RunJob`, and a derive as `run_job`.
pub(crate) fn is_same_message(left: &str, right: &str) -> bool {
    let letters =
        |name| str::chars(name).filter(|letter| *letter != '_').flat_map(char::to_lowercase);
    letters(left).eq(letters(right))
}
