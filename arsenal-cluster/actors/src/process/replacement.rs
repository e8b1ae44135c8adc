//! The facts that a remedy needs: whether a process can be replaced without a person, and afterwards, whether a
//! successor runs.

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

/// The actors of one type, while they are counted.
#[derive(Default)]
struct TypeTally {
    count: u64,
    /// The highest number among the actors, which belongs to the actor that started last.
    youngest: u64,
}

#[doc(hidden)]
impl ProcessTable {
    /// Describes an instrumented process of this node. `child` is the child of the cluster that the process runs,
    /// if any.
    pub fn process_facts(&self, pid: &ProcessId, child: Option<String>) -> Option<ProcessFacts> {
        let actor = self.locate(&ProcessAddress::Id(pid.clone())).ok()?;
        let record = records::get(pid.local)?;
        let row = self.row(&*actor);
        let counts = row.counts?;
        let replacement = match self.replacement(&actor, &record, child.is_some()) {
            Ok(replacement) => replacement,
            Err(obstacle) => Replacement::None(obstacle.to_owned()),
        };
        Some(ProcessFacts {
            pid: row.pid,
            actor_type: row.actor_type?,
            age_ms: counts.age_ms,
            handling_ms: counts.handling.map(|handling| handling.for_ms),
            is_disturbed: counts.paused_for_ms.is_some() || record.is_disturbed(),
            replacement,
            child,
        })
    }

    /// Counts the instrumented actors of these types.
    pub fn type_facts(&self, wanted: &[String]) -> BTreeMap<String, TypeFacts> {
        let mut tallies: BTreeMap<&str, TypeTally> = BTreeMap::new();
        self.each_record(|record| {
            let tally = tallies.entry(record.types.actor).or_default();
            tally.count += 1;
            tally.youngest = tally.youngest.max(record.local);
        });
        let mut facts_by_type = BTreeMap::new();
        for (full_name, tally) in tallies {
            let name = short_type(full_name).into_owned();
            if !wanted.contains(&name) {
                continue;
            }
            // If the youngest actor has ended meanwhile, actors of the type come and go, which an age of zero says.
            let youngest = self.process_facts(&self.id(tally.youngest), None);
            let youngest_ms = youngest.map_or(0, |process| process.age_ms);
            // Types of different modules may have the same short name.
            let facts = facts_by_type.entry(name).or_insert(TypeFacts { count: 0, youngest_ms });
            facts.count += tally.count;
            facts.youngest_ms = facts.youngest_ms.min(youngest_ms);
        }
        facts_by_type
    }

    /// Returns the way in which a process would get a successor after a kill, or the reason why it must not be
    /// killed.
    fn replacement(
        &self,
        actor: &AnyActor,
        record: &Record,
        is_child: bool,
    ) -> Result<Replacement, &'static str> {
        if self.has_protected_in_tree(actor) {
            return Err("it is protected, or an actor below it is");
        }
        let handling = record.handling(clock::nanos());
        if handling.is_some_and(|handler| !handler.waits && handler.duration.as_secs() > 0) {
            return Err("its handler keeps a thread busy, and cannot be ended");
        }
        if is_child || self.recipe(record.local).is_some() {
            return Ok(Replacement::Blueprint);
        }
        let callback = handling.and_then(|handler| Callback::named(handler.message?));
        if callback.is_some_and(|callback| callback != Callback::HandleSupervisorEvt) {
            return Err(
                "it is starting or stopping, so its supervisor may not be notified of its end",
            );
        }
        // A supervisor with a label is one of Arsenal's own, and not a supervisor of the program.
        let supervisor = actor.supervisor().map(|supervisor| supervisor.key().pid);
        let supervisor = supervisor.filter(|local| self.label(*local).is_none());
        let supervisor = supervisor.ok_or("it has no supervisor that would start it again")?;
        if records::get(supervisor).is_some_and(|record| record.types.ends_with_child) {
            return Err("its supervisor does not handle `ActorTerminated`, and would end with it");
        }
        Ok(Replacement::Supervisor)
    }
}
