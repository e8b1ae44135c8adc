//! The clients, and their ledger of what the cluster has promised them.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_cluster::{node::Node, simulation::ended};
use arsenal_core::{
    error::{Code, OperationError},
    membership::Ran,
};
use rand::{RngExt as _, seq::IteratorRandom as _};
use serde_json::{Value, json};

use super::{PATIENCE, Run};

/// The children that are counted with, and their classes.
pub(super) const COUNTERS: [(&str, &str); 4] =
    [("e0", "eventual"), ("e1", "eventual"), ("s0", "strict"), ("s1", "strict")];

/// The outcomes of requests. Clones are the same ledger.
#[derive(Clone, Default)]
pub(super) struct Ledger(Arc<Mutex<Entries>>);

#[derive(Default)]
pub(super) struct Entries {
    /// For each child, if it must exist or must not; `None` if the last request about it has no certain outcome.
    pub(super) children: BTreeMap<String, Option<bool>>,
    /// For each counter, the additions that were acknowledged, and those that may have been counted.
    pub(super) counts: BTreeMap<&'static str, (u64, u64)>,
    strict: BTreeSet<String>,
    acknowledged: usize,
}

impl Ledger {
    pub(super) fn entries(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap()
    }

    /// True if no request is on its way: each holds a clone.
    pub(super) fn is_idle(&self) -> bool {
        Arc::strong_count(&self.0) == 1
    }

    /// Returns the number of acknowledged changes, and the strict children that were watched.
    pub(super) fn summary(&self) -> (usize, BTreeSet<String>) {
        let entries = self.entries();
        (entries.acknowledged, entries.strict.clone())
    }
}

fn invoke(
    node: &Node,
    operation: &'static str,
    arguments: Value,
) -> impl Future<Output = Result<Value, OperationError>> + Send + use<> {
    let parts = Arc::clone(node.parts());
    async move { parts.own_context(Duration::from_secs(15)).invoke(operation, &arguments).await }
}

/// Returns true for a success, false for an error that promises that nothing has changed, and otherwise nothing.
fn has_run(answer: &Result<Value, OperationError>) -> Option<bool> {
    match answer.as_ref().map_err(OperationError::code) {
        Ok(_) => Some(true),
        Err(code) => (code.ran() == Ran::No && *code != Code::NotFound).then_some(false),
    }
}

impl Run {
    /// Invokes an operation, and waits for its answer while the clients go on.
    pub(super) fn ask(
        &mut self,
        slot: usize,
        operation: &'static str,
        arguments: Value,
    ) -> Result<Value, String> {
        let asked = self.cluster.begin(slot, |node| invoke(node, operation, arguments));
        let asked = asked.ok_or("the node does not run")?;
        let end = self.cluster.world().now() + PATIENCE;
        while !asked.is_finished() && self.cluster.world().now() < end {
            self.go_on(super::TICK);
        }
        ended(asked).ok_or("no answer")?.map_err(|error| error.to_string())
    }

    /// Sends a request through any node, and notes its outcome later. Returns false if that node does not run.
    fn send(
        &mut self,
        operation: &'static str,
        arguments: Value,
        note: impl FnOnce(&mut Entries, Option<bool>) + Send + 'static,
    ) -> bool {
        let (slot, ledger) = (self.any_slot(), self.ledger.clone());
        let send = |node: &Node| {
            let answer = invoke(node, operation, arguments);
            async move {
                let has_run = has_run(&answer.await);
                ledger.entries().acknowledged += usize::from(has_run == Some(true));
                note(&mut ledger.entries(), has_run);
            }
        };
        self.cluster.begin(slot, send).is_some()
    }

    pub(super) fn start_counters(&mut self) {
        self.until("the cluster has formed", Self::is_in_step);
        for (name, class) in COUNTERS {
            self.start_child(name.to_owned(), class, 0);
            if class == "strict" {
                self.ledger.entries().strict.insert(name.to_owned());
            }
        }
        for number in 0..self.plot.crowd {
            self.start_new(if number % 10 == 0 { "strict" } else { "eventual" }, 0);
            if number % 100 == 99 {
                self.until("a part of the crowd has started", |run| run.ledger.is_idle());
            }
        }
        self.settle(Self::wrong_counts);
    }

    /// Does what the clients do in one tick.
    pub(super) fn act(&mut self) {
        let (counter, _) = COUNTERS[self.random.random_range(0..COUNTERS.len())];
        self.add(counter);
        match self.random.random_range(0..16) {
            0 => self.start_new("strict", 0),
            1 => self.start_new("eventual", 0),
            2 | 3 => self.terminate_any(),
            _ => {}
        }
    }

    fn add(&mut self, counter: &'static str) {
        let message = json!({ "pid": counter, "message": { "add": 1 } });
        let is_sent = self.send("process.message", message, move |entries, has_run| {
            let (certain, possible) = entries.counts.entry(counter).or_default();
            *certain += u64::from(has_run == Some(true));
            *possible -= u64::from(has_run == Some(false));
        });
        self.ledger.entries().counts.entry(counter).or_default().1 += u64::from(is_sent);
    }

    /// Starts a child whose record has so many bytes more.
    pub(super) fn start_new(&mut self, class: &str, padding: usize) {
        let name = format!("child-{}", self.ledger.entries().children.len());
        self.start_child(name, class, padding);
    }

    fn start_child(&mut self, name: String, class: &str, padding: usize) {
        let child = json!({
            "name": name, "blueprint": "reporter", "class": class, "max_restarts": 1000,
            "arguments": { "child": name, "padding": "x".repeat(padding) },
        });
        self.ledger.entries().children.insert(name.clone(), None);
        self.send("supervisor.start_child", child, |entries, has_run| {
            entries.children.insert(name, has_run);
        });
    }

    fn terminate_any(&mut self) {
        let name = {
            let mut entries = self.ledger.entries();
            let known = entries.children.iter_mut().filter(|(name, _)| name.starts_with("child-"));
            let alive = known.filter(|(_, exists)| **exists == Some(true));
            let Some((name, exists)) = alive.choose(&mut self.random) else { return };
            *exists = None;
            name.clone()
        };
        self.send("supervisor.terminate_child", json!({ "name": name }), |entries, has_run| {
            entries.children.insert(name, has_run.map(|has_run| !has_run));
        });
    }
}
