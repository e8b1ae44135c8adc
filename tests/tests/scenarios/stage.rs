//! The actions of a scenario on a cluster, independent of the kind of cluster.

use std::{fmt, time::Duration};

use arsenal_experiments::plan::Change;
use serde_json::Value;

/// One node of a scenario. It does not run until it is started.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    /// The name in the scenario: the name of the node, unless two nodes have the same.
    pub(crate) label: &'static str,
    /// The name of the node.
    pub(crate) name: &'static str,
    /// The configured voters; empty if there are none.
    pub(crate) voters: Vec<&'static str>,
    /// The labels of the nodes that it joins.
    pub(crate) joins: Vec<&'static str>,
    pub(crate) is_observer: bool,
}

/// A request to one node, as an administrator would send it.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub(crate) method: &'static str,
    pub(crate) path: String,
    pub(crate) body: Option<Value>,
    /// The deadline that the caller sends to the node.
    pub(crate) deadline: Option<Duration>,
}

/// The response to a request.
#[derive(Clone, Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    /// `Arsenal-Stale`
    pub(crate) is_stale: bool,
    /// `Arsenal-Partial`
    pub(crate) is_partial: bool,
    pub(crate) body: Value,
}

/// The kind of a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Simulated,
    Real,
}

/// Nodes that can be started, broken and queried. Their indices follow the order of the plans.
pub(crate) trait Stage {
    fn kind(&self) -> Kind;

    /// Makes a change, and waits until a node that starts or leaves has done so.
    fn change(&mut self, change: Change);

    /// Ends all cuts.
    fn heal(&mut self);

    /// Sends a request. Returns `None` if the node does not answer.
    fn ask(&mut self, node: usize, request: &Request) -> Option<Answer>;

    /// The time since the stage was created.
    fn now(&self) -> Duration;

    /// Lets time pass.
    fn pass(&mut self, time: Duration);
}

impl Plan {
    /// A node with these voters that joins no other node.
    pub(crate) fn new(name: &'static str, voters: &[&'static str]) -> Self {
        let (voters, joins) = (voters.to_vec(), Vec::new());
        Self { label: name, name, voters, joins, is_observer: false }
    }

    pub(crate) fn joining(self, others: &[&'static str]) -> Self {
        Self { joins: others.to_vec(), ..self }
    }

    pub(crate) fn observer(self) -> Self {
        Self { is_observer: true, ..self }
    }

    pub(crate) fn called(self, label: &'static str) -> Self {
        Self { label, ..self }
    }
}

/// Voters with these names. Each joins all others.
pub(crate) fn voters(names: &[&'static str]) -> Vec<Plan> {
    let others = |name: &&'static str| -> Vec<&'static str> {
        names.iter().copied().filter(|other| other != name).collect()
    };
    names.iter().map(|name| Plan::new(name, names).joining(&others(name))).collect()
}

impl Request {
    pub(crate) fn get(path: impl Into<String>) -> Self {
        Self { method: "GET", path: path.into(), body: None, deadline: None }
    }

    pub(crate) fn post(path: impl Into<String>, body: Value) -> Self {
        Self { method: "POST", path: path.into(), body: Some(body), deadline: None }
    }

    pub(crate) fn within(self, deadline: Duration) -> Self {
        Self { deadline: Some(deadline), ..self }
    }
}

impl Answer {
    /// The code of a refusal; `ok` for a success.
    pub(crate) fn code(&self) -> &str {
        if self.status < 400 { "ok" } else { self.body["code"].as_str().unwrap_or("no code") }
    }
}

/// Omits values that differ between runs: times, ids and addresses.
impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.status, self.code())?;
        if self.is_stale {
            formatter.write_str(", stale")?;
        }
        if self.is_partial {
            formatter.write_str(", partial")?;
        }
        for failure in self.body["failures"].as_array().into_iter().flatten() {
            let text = |member: &str| failure[member].as_str().unwrap_or("?").to_owned();
            let (node, code, ran) = (text("node"), text("code"), text("ran"));
            write!(formatter, ", {node}: {code} (ran: {ran})")?;
        }
        Ok(())
    }
}
