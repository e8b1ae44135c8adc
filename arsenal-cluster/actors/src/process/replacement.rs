//! What is to be known before a process is replaced without a person, and afterwards.

use std::collections::BTreeMap;

use arsenal_core::process::{ProcessAddress, ProcessId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{AnyActor, ProcessTable};
use crate::recording::{Callback, Record, clock, records, short_type};

/// A running process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ProcessFacts {
    /// Its id.
    pub pid: ProcessId,
    /// The child of the cluster that it runs.
    pub child: Option<String>,
    /// The type of the actor.
    pub actor_type: String,
    /// Time since its start, in ms.
    pub age_ms: u64,
    /// Time for which its handler has run, in ms.
    pub handling_ms: Option<u64>,
    /// True if it is paused, or its messages are delayed or dropped on purpose.
    pub is_disturbed: bool,
    /// The way to replace it.
    pub replacement: Replacement,
}

/// The way in which a process gets a successor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ProcessReplacement")]
pub enum Replacement {
    /// The node starts it from the same blueprint.
    Blueprint,
    /// Its supervisor in the program is told of its end.
    Supervisor,
    /// There is none, for this reason.
    None(String),
}

/// The running actors of one type on one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TypeFacts {
    /// Their number.
    pub count: u64,
    /// Time since the last of them has started, in ms.
    pub youngest_ms: u64,
}

#[doc(hidden)]
impl ProcessTable {
    /// Describes an instrumented process of this node.
    pub fn process_facts(&self, pid: &ProcessId, child: Option<String>) -> Option<ProcessFacts> {
        let actor = self.locate(&ProcessAddress::Id(pid.clone())).ok()?;
        let (record, row) = (records::get(pid.local)?, self.row(&*actor));
        let counts = row.counts?;
        Some(ProcessFacts {
            pid: row.pid,
            actor_type: row.actor_type?,
            age_ms: counts.age_ms,
            handling_ms: counts.handling.map(|handling| handling.for_ms),
            is_disturbed: counts.paused_for_ms.is_some() || record.is_disturbed(),
            replacement: self
                .replacement(&actor, &record, child.is_some())
                .unwrap_or_else(|why| Replacement::None(why.to_owned())),
            child,
        })
    }

    /// Counts the instrumented actors of these types.
    pub fn type_facts(&self, wanted: &[String]) -> BTreeMap<String, TypeFacts> {
        let mut counted: BTreeMap<&str, (u64, u64)> = BTreeMap::new();
        self.each_record(|record| {
            let (count, last) = counted.entry(record.types.actor).or_default();
            (*count, *last) = (*count + 1, record.local.max(*last));
        });
        let mut types = BTreeMap::new();
        for (actor, (count, last)) in counted {
            let name = short_type(actor).into_owned();
            if wanted.contains(&name) {
                // If it has ended meanwhile, actors of the type come and go.
                let youngest_ms =
                    self.process_facts(&self.id(last), None).map_or(0, |it| it.age_ms);
                let known = types.entry(name).or_insert(TypeFacts { count: 0, youngest_ms });
                *known = TypeFacts {
                    count: known.count + count,
                    youngest_ms: known.youngest_ms.min(youngest_ms),
                };
            }
        }
        types
    }

    fn replacement(
        &self,
        actor: &AnyActor,
        record: &Record,
        is_child: bool,
    ) -> Result<Replacement, &'static str> {
        if self.ever_below(actor).iter().any(|it| self.is_protected(&**it)) {
            return Err("it is protected, or a process below it is");
        }
        let handling = record.handling(clock::nanos());
        if handling.is_some_and(|it| !it.waits && it.duration.as_secs() > 0) {
            return Err("its handler keeps a thread busy, and cannot be ended");
        }
        if is_child || self.recipe(record.local).is_some() {
            return Ok(Replacement::Blueprint);
        }
        let callback = handling.and_then(|it| Callback::named(it.message?));
        if callback.is_some_and(|it| it != Callback::HandleSupervisorEvt) {
            return Err("it is starting or stopping, so its supervisor may not hear of its end");
        }
        let supervisor =
            actor.supervisor().map(|it| it.key().pid).filter(|it| self.label(*it).is_none());
        let supervisor = supervisor.ok_or("it has no supervisor that would start it again")?;
        if records::get(supervisor).is_some_and(|it| it.types.ends_with_child) {
            return Err("its supervisor does not handle `ActorTerminated`, and would end with it");
        }
        Ok(Replacement::Supervisor)
    }
}
