//! The operations `voter.*` and their types.

use super::*;

impl Client {
    /// Deletes records that a repair or a recovery has held back.
    ///
    /// The records cannot be restored afterwards.
    ///
    /// `POST /api/v1/cluster/voters/held/drop`
    #[inline]
    pub fn voter_drop_held(&self, body: &VoterDropHeldBody) -> Call<HeldOutcome> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/voters/held/drop").json_of(body),
        )
    }

    /// Restores records that a repair or a recovery has held back.
    ///
    /// The records are checked like the records of a backup. If another version of a record is in
    /// effect, the held version is not restored, unless `replace` is set. A deletion that was held
    /// back also needs `replace`, and then deletes its record.
    ///
    /// `POST /api/v1/cluster/voters/held/keep`
    #[inline]
    pub fn voter_keep_held(&self, body: &VoterKeepHeldBody) -> Call<HeldOutcome> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/voters/held/keep").json_of(body),
        )
    }

    /// Lists the records that a repair or a recovery has held back.
    ///
    /// `GET /api/v1/cluster/voters/held`
    #[inline]
    pub fn voter_list_held(&self, query: &VoterListHeldQuery) -> Call<Page<HeldRow>> {
        Call::json(self, Request::get("/api/v1/cluster/voters/held").query_of(query))
    }

    /// Repairs differences between the voters' copies of the records.
    ///
    /// Use this operation for the finding `copies_differ`. Without `confirm`, nothing changes, and
    /// the response lists the records that are missing somewhere or differ. With `confirm`, these
    /// records are held back, because each may have been either lost or deleted on purpose. Restore
    /// them with `voter.keep_held`, or delete them with `voter.drop_held`. All voters must answer.
    /// Other changes wait for a few seconds.
    ///
    /// `POST /api/v1/cluster/voters/repair`
    #[inline]
    pub fn voter_repair(&self, body: &VoterRepairBody) -> Call<Repair> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/voters/repair").json_of(body),
        )
    }

    /// Replaces a lost voter with a spare node.
    ///
    /// The spare catches up first, and then becomes a voter in a single change. The replacement
    /// needs a majority of the voters, and every node that answers must see the voter as down or
    /// left. The dry run shows the spare. If the request is interrupted, repeat it.
    ///
    /// `POST /api/v1/cluster/nodes/{node}/replace-voter`
    #[inline]
    pub fn voter_replace(
        &self,
        node: impl Display,
        body: &VoterReplaceBody,
    ) -> Call<VoterReplacement> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/nodes/{node}/replace-voter")
                .path("node", node)
                .json_of(body),
        )
    }
}

/// The body of [`Client::voter_drop_held`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VoterDropHeldBody {
    /// Deletes all records that are held back.
    #[serde(default, skip_serializing_if = "is_default")]
    pub all: bool,
    /// The ids of the records to delete.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ids: Option<Vec<String>>,
}

/// The body of [`Client::voter_keep_held`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VoterKeepHeldBody {
    /// Restores all records that are held back.
    #[serde(default, skip_serializing_if = "is_default")]
    pub all: bool,
    /// The ids of the records to restore.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ids: Option<Vec<String>>,
    /// Replaces the versions that are in effect.
    #[serde(default, skip_serializing_if = "is_default")]
    pub replace: bool,
}

/// The query of [`Client::voter_list_held`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VoterListHeldQuery {
    /// Maximum number of rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The body of [`Client::voter_repair`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VoterRepairBody {
    /// Applies the repair. Without this, the response only shows the differences.
    #[serde(default, skip_serializing_if = "is_default")]
    pub confirm: bool,
}

/// The body of [`Client::voter_replace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VoterReplaceBody {
    /// The node that takes the place of the lost voter. By default, a node that has run for a
    /// minute, in the zone with the fewest voters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub spare: Option<String>,
}

/// A record that is not the same on all voters.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DifferingRecord {
    /// The voters whose value differs from the value of the first voter that has the record. Their
    /// values are held back.
    pub different_on: Vec<String>,
    /// The kind of record.
    pub kind: String,
    /// The voters that lack the record. If there are any, the record is removed and held back.
    pub missing_on: Vec<String>,
    /// The name of the record within its kind.
    pub name: String,
}

/// The result of keeping or dropping records.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HeldOutcome {
    /// Number of records that were kept or dropped.
    pub done: u64,
    /// Number of records that are still held back.
    pub held: u64,
}

/// A version of a record that is held back: it has no effect until an operator keeps it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HeldRow {
    /// True if another version is in effect.
    pub has_other_version: bool,
    /// The id of this version.
    pub id: String,
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// The content of the record; `null` for a deletion.
    pub value: Value,
}

/// The differences between the copies of the voters.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Repair {
    /// Number of records that are missing somewhere or differ.
    pub differing: u64,
    /// True if the copies were made equal, false for a preview.
    pub is_applied: bool,
    /// The records that are missing somewhere or differ, at most 1,000.
    pub records: Vec<DifferingRecord>,
    /// Nodes whose strict names the copies disagree about. Their strict children start again,
    /// without their state.
    pub restarted: Vec<String>,
    /// The voters that were compared, the leader first.
    pub voters: Vec<String>,
}

/// The replacement of a voter.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct VoterReplacement {
    /// The node that votes in place of the lost voter.
    pub added: String,
    /// The lost voter.
    pub removed: String,
    /// The voters afterwards.
    pub voters: Vec<String>,
}
