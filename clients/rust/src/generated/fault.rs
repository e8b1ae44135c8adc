//! The operations `fault.*` and their types.

use super::*;

impl Client {
    /// Injects a fault: cuts the link between two nodes for a while.
    ///
    /// All messages between the two nodes are lost, as behind a broken switch; no node is notified.
    /// The cut begins after half a second. It ends when its time is over, on `fault.delete`, or
    /// when one of the two nodes restarts. Both nodes must run with `--allow-faults`, which
    /// `arsenal dev` sets. With the header `Arsenal-Mode: simulated`, the cut affects nodes of a
    /// simulated cluster.
    ///
    /// For a slow link, and for faults of actors, use `experiment.run`.
    ///
    /// `POST /api/v1/cluster/faults`
    #[inline]
    pub fn fault_create(&self, body: &FaultCreateBody) -> Call<Fault> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/faults").json_of(body),
        )
    }

    /// Ends all injected faults, or the cut of one link.
    ///
    /// If this node cannot reach a node behind a cut, another node that can reach it forwards the
    /// request. If there is none, the links of that node stay cut until their time is over. A
    /// running experiment is stopped in any case.
    ///
    /// `DELETE /api/v1/cluster/faults`
    #[inline]
    pub fn fault_delete(&self, query: &FaultDeleteQuery) -> Call<HealedLinks> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/faults").query_of(query),
        )
    }

    /// Lists the active faults, and the nodes that allow faults.
    ///
    /// During a cut, one of the two ends may be unreachable. The fault is then reported by the
    /// other end only.
    ///
    /// `GET /api/v1/cluster/faults`
    #[inline]
    pub fn fault_list(&self) -> Call<Gathered<Faults>> {
        Call::json(self, Request::get("/api/v1/cluster/faults"))
    }
}

/// The body of [`Client::fault_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FaultCreateBody {
    /// The two nodes at the ends of the link.
    pub between: Vec<String>,
    /// Time until the fault ends, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// The kind of fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<FaultKind>,
}

/// The query of [`Client::fault_delete`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FaultDeleteQuery {
    /// Ends only the cut between these two nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub between: Vec<String>,
}

/// A fault that an operator injected.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    /// The start time (RFC 3339).
    pub begins_at: String,
    /// The two ends of the link, sorted by name.
    pub between: Vec<String>,
    /// The caller who injected the fault.
    pub by: String,
    /// The time at which the fault ends by itself (RFC 3339).
    pub ends_at: String,
    /// Remaining time in ms until the fault ends by itself.
    pub ends_in_ms: u64,
    /// The kind of the fault.
    pub kind: FaultKind,
    /// The nodes that report the fault. During a cut, one of its two ends may be unreachable and
    /// missing here.
    pub said_by: Vec<String>,
}

/// The kind of a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// All messages between two nodes are lost, in both directions.
    Cut,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FaultKind { Cut = "cut", }
}

/// The faults of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Faults {
    /// The nodes that allow faults: those that were started with `--allow-faults`, or are
    /// simulated.
    pub allowed_on: Vec<String>,
    /// The faults, each once.
    pub faults: Vec<Fault>,
}

/// The result of ending faults.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HealedLinks {
    /// The faults that were ended.
    pub ended: Vec<Fault>,
    /// The nodes that could not be reached. Their links stay cut until the fault ends by itself.
    pub unreached: Vec<String>,
}
