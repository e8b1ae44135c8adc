//! Processes whose names belong to others: they were asked to end, and may still handle a message.

use std::sync::Mutex;

use arsenal_actors::process::millis;
use arsenal_core::{
    locks::IgnorePoison as _,
    process::{ProcessAddress, ProcessId, ProcessName},
};
use arsenal_directory::names::LostName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use super::ClusterNode;

/// The time for which a process may take to end before that is a problem.
const ENDS_WITHIN: Duration = Duration::from_secs(2);

/// Maximum number of processes that are remembered.
const NAMELESS_MAX: usize = 100;

/// An actor that goes on although its name belongs to another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamelessProcess {
    /// The name.
    pub name: String,
    /// The actor that is to end.
    pub pid: ProcessId,
    /// The actor that keeps the name.
    pub kept_by: ProcessId,
    /// Time since it was asked to end, in ms.
    pub for_ms: u64,
}

/// The processes that were asked to end.
#[derive(Debug, Default)]
pub(crate) struct Nameless(Mutex<Vec<Asked>>);

#[derive(Debug)]
struct Asked {
    name: ProcessName,
    pid: ProcessId,
    kept_by: ProcessId,
    at: Instant,
}

impl Nameless {
    pub(super) fn add(&self, LostName { lost, kept }: &LostName) {
        let mut asked = self.0.lock().ignore_poison();
        if asked.len() < NAMELESS_MAX {
            asked.push(Asked {
                name: lost.name.clone(),
                pid: lost.process.clone(),
                kept_by: kept.process.clone(),
                at: Instant::now(),
            });
        }
    }
}

impl ClusterNode {
    /// Returns the processes that were asked to end because of their names, and still run.
    pub fn nameless_processes(&self) -> Vec<NamelessProcess> {
        let mut asked = self.nameless().0.lock().ignore_poison();
        asked.retain(|one| self.processes.find(&ProcessAddress::Id(one.pid.clone())).is_ok());
        let late = asked.iter().filter(|one| one.at.elapsed() >= ENDS_WITHIN);
        let late = late.map(|Asked { name, pid, kept_by, at }| NamelessProcess {
            name: name.to_string(),
            pid: pid.clone(),
            kept_by: kept_by.clone(),
            for_ms: millis(at.elapsed()),
        });
        late.collect()
    }
}
