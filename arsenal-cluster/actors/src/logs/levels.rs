//! Levels that are raised for a while, for one type or one actor.

use std::{
    sync::{
        RwLock,
        atomic::{AtomicU8, Ordering::Relaxed},
    },
    time::Duration,
};

use arsenal_core::{
    OperationError,
    answer::{Unit, columns},
    locks::IgnorePoison as _,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tracing_core::{LevelFilter, Metadata, callsite::rebuild_interest_cache};

use super::{
    LogLevel,
    search::{ActorChoice, ensure_keeping},
};
use crate::{
    process::{Pattern, ProcessTable},
    recording::{NodeScope, Record, clock, records},
};

/// Maximum number of levels that are raised at a time.
pub const RAISED_MAX: usize = 32;

static RAISED: RwLock<Vec<Raised>> = RwLock::new(Vec::new());

/// The most verbose of the raised levels, as a number; zero if there is none.
static HIGHEST: AtomicU8 = AtomicU8::new(0);

/// The highest value that [`HIGHEST`] has had. A line may have been admitted just before its level ended.
static HIGHEST_EVER: AtomicU8 = AtomicU8::new(0);

/// A log level that was raised for some actors on one node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "type", "actor", "level", "actors", "Ends=until"]))]
#[non_exhaustive]
pub struct RaisedLevel {
    /// The node.
    pub node: NodeName,
    /// The type of the actors, if one was given.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The name or the id of the actor, if one was given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The most verbose level that is kept.
    pub level: LogLevel,
    /// Number of actors that matched when the level was raised. The level also applies to matching actors that start
    /// later.
    pub actors: usize,
    /// The time at which the level returns to normal (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub until: String,
}

struct Raised {
    shown: RaisedLevel,
    actor_type: Option<Pattern>,
    actor: Option<ActorChoice>,
    until_tick: u32,
}

impl Raised {
    fn applies_to(&self, record: &Record) -> bool {
        self.actor_type.as_ref().is_none_or(|pattern| pattern.matches(&record.of_type().short_name))
            && self
                .actor
                .as_ref()
                .is_none_or(|choice| choice.matches(Some(record.local), record.name()))
    }
}

pub(super) fn highest() -> LevelFilter {
    let filters = [
        LevelFilter::OFF,
        LevelFilter::ERROR,
        LevelFilter::WARN,
        LevelFilter::INFO,
        LevelFilter::DEBUG,
    ];
    filters.get(usize::from(HIGHEST.load(Relaxed))).copied().unwrap_or(LevelFilter::TRACE)
}

/// Never true for a record of the crate `log`: all of them share one statement, whose target is not theirs.
#[inline]
pub(super) fn was_ever_raised_to(metadata: &Metadata<'_>) -> bool {
    LogLevel::of(*metadata.level()) as u8 <= HIGHEST_EVER.load(Relaxed)
        && metadata.fields().field("log.target").is_none()
}

/// Returns true if some actors may write the lines of this statement. Spans stay as the program has filtered them.
pub(super) fn is_raised_to(metadata: &Metadata<'_>) -> bool {
    !metadata.is_span() && *metadata.level() <= highest()
}

/// Returns true if the actor whose code this thread runs may write them.
pub(super) fn is_raised_here(metadata: &Metadata<'_>) -> bool {
    let is_possible = is_raised_to(metadata) && !NodeScope::current().is_simulated();
    let Some(record) = is_possible.then(records::current).flatten() else { return false };
    let level = LogLevel::of(*metadata.level());
    RAISED.read().ignore_poison().iter().any(|raised| {
        level <= raised.shown.level
            && clock::tick() < raised.until_tick
            && raised.applies_to(&record)
    })
}

/// Lets the statements of the levels that have ended cost nothing again.
pub(crate) fn end_expired_levels() {
    if HIGHEST.load(Relaxed) > 0 && !NodeScope::current().is_simulated() {
        change(|_| {});
    }
}

fn change<T>(edit: impl FnOnce(&mut Vec<Raised>) -> T) -> T {
    let mut all = RAISED.write().ignore_poison();
    all.retain(|raised| clock::tick_without_waking() < raised.until_tick);
    let result = edit(&mut all);
    let highest = all.iter().map(|raised| raised.shown.level as u8).max().unwrap_or(0);
    HIGHEST_EVER.fetch_max(highest, Relaxed);
    // Under the lock, so that the last change is also the last to be applied.
    if HIGHEST.swap(highest, Relaxed) != highest {
        rebuild_interest_cache();
    }
    result
}

#[doc(hidden)]
impl ProcessTable {
    /// Checks that the levels of this node can be changed.
    fn check_log_levels(&self) -> Result<(), OperationError> {
        if self.home.is_simulated() {
            return Err(OperationError::conflict(
                "a simulated node has the log level of its program",
            ));
        }
        ensure_keeping()
    }

    /// Keeps more lines of some actors for a while, in place of an earlier level for the same ones.
    pub fn raise_log_level(
        &self,
        actor_type: Option<String>,
        actor: Option<String>,
        level: LogLevel,
        time: Duration,
    ) -> Result<RaisedLevel, OperationError> {
        self.check_log_levels()?;
        let until =
            clock::nanos().saturating_add(u64::try_from(time.as_nanos()).unwrap_or(u64::MAX));
        let mut raised = Raised {
            actor_type: actor_type.as_deref().map(Pattern::in_any_case),
            actor: actor.as_deref().map(|actor| ActorChoice::of(self, actor)),
            until_tick: clock::tick_of(until),
            shown: RaisedLevel {
                node: self.node.clone(),
                actor_type,
                actor,
                level,
                actors: 0,
                until: self.time_of(until),
            },
        };
        self.each_record(|record| raised.shown.actors += usize::from(raised.applies_to(record)));
        let shown = raised.shown.clone();
        change(|all| {
            all.retain(|other| {
                other.shown.actor_type != shown.actor_type || other.shown.actor != shown.actor
            });
            if all.len() >= RAISED_MAX {
                return Err(OperationError::conflict(format!(
                    "{RAISED_MAX} log levels are raised already, which is the maximum"
                ))
                .suggest("reset them with `log.reset`"));
            }
            all.push(raised);
            Ok(shown)
        })
    }

    /// Returns the levels that are raised.
    pub fn raised_log_levels(&self) -> Vec<RaisedLevel> {
        if self.home.is_simulated() {
            return Vec::new();
        }
        change(|all| all.iter().map(|raised| raised.shown.clone()).collect())
    }

    /// Ends all raised levels, and returns them.
    pub fn reset_log_levels(&self) -> Vec<RaisedLevel> {
        if self.home.is_simulated() {
            return Vec::new();
        }
        change(|all| all.drain(..).map(|raised| raised.shown).collect())
    }
}
