//! The operations `operation.*` and their types.

use super::*;

impl Client {
    /// Cancels a long operation, and waits until it has stopped.
    ///
    /// Work that the operation has already done is not undone. If the run finishes first, the
    /// request fails with `conflict`. An operator also needs the role that the cancelled operation
    /// needs. Users of the program can cancel only their own runs.
    ///
    /// `POST /api/v1/operations/runs/{id}/cancel`
    #[inline]
    pub fn operation_cancel_run(&self, id: impl Display) -> Call<OperationRun> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/operations/runs/{id}/cancel")
                .path("id", id),
        )
    }

    /// Shows an operation with its parameters and its response.
    ///
    /// `GET /api/v1/operations/{name}`
    #[inline]
    pub fn operation_inspect(&self, name: impl Display) -> Call<OperationDetail> {
        Call::json(self, Request::get("/api/v1/operations/{name}").path("name", name))
    }

    /// Shows the progress of a long operation, and finally its result.
    ///
    /// To follow a run, repeat the request with `wait_ms` until the state is neither `running` nor
    /// `cancelling`. An operator needs the role that the long operation needs. Users of the program
    /// see only their own runs.
    ///
    /// `GET /api/v1/operations/runs/{id}`
    #[inline]
    pub fn operation_inspect_run(
        &self,
        id: impl Display,
        query: &OperationInspectRunQuery,
    ) -> Call<OperationRun> {
        Call::json(
            self,
            Request::get("/api/v1/operations/runs/{id}").path("id", id).query_of(query),
        )
    }

    /// Lists the operations of this node and of the other nodes.
    ///
    /// Rows are sorted by name. With `search`, the best match comes first; a match in the name of
    /// an operation counts more than a match in its description.
    ///
    /// `GET /api/v1/operations`
    #[inline]
    pub fn operation_list(
        &self,
        query: &OperationListQuery,
    ) -> Call<Page<OperationInfo>> {
        Call::json(self, Request::get("/api/v1/operations").query_of(query))
    }

    /// Lists current long operations, and those of the last hour.
    ///
    /// The list has only the runs of operations that the caller may start. A user of the program
    /// sees only their own runs.
    ///
    /// `GET /api/v1/operations/runs`
    #[inline]
    pub fn operation_list_runs(
        &self,
        query: &OperationListRunsQuery,
    ) -> Call<OperationRuns> {
        Call::json(self, Request::get("/api/v1/operations/runs").query_of(query))
    }
}

/// The query of [`Client::operation_inspect_run`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OperationInspectRunQuery {
    /// Maximum time to wait for the end of the run, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u64>,
}

/// The query of [`Client::operation_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OperationListQuery {
    /// Only operations that contain each of these words in their name, path, summary, description
    /// or parameters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// Only operations with this tag.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tag: Option<String>,
    /// Only operations of this API version, such as `1.4`. Without it, operations of all versions
    /// are listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// Includes the operations that only other nodes call.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_internal: bool,
    /// Maximum number of rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The query of [`Client::operation_list_runs`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OperationListRunsQuery {
    /// Only the runs of this operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// Only the runs in this state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<OperationRunState>,
    /// Maximum number of runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
}

/// An operation with its schemas.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationDetail {
    /// The full description.
    pub description: String,
    /// Errors that are specific to the operation, in addition to those that every operation can
    /// return.
    pub errors: Vec<OperationErrorCase>,
    /// JSON Schema of all parameters as one object.
    pub input_schema: BTreeMap<String, Value>,
    /// The limits on one node.
    pub limits: OperationLimits,
    /// The operation as lists show it.
    pub operation: OperationInfo,
    /// JSON Schema of the response.
    pub output_schema: BTreeMap<String, Value>,
}

/// An error that only this operation returns.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationErrorCase {
    /// The error code.
    pub code: String,
    /// The condition under which the error is returned.
    pub description: String,
    /// The HTTP status.
    pub status: u16,
}

/// An operation in a list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationInfo {
    /// The required role: `read`, `operate` or `admin`.
    pub access: String,
    /// Further path templates of the operation.
    pub aliases: Vec<String>,
    /// True if clients should stop using the operation.
    pub deprecated: bool,
    /// True if only other nodes call the operation.
    pub internal: bool,
    /// The HTTP method.
    pub method: String,
    /// The permanent name.
    pub name: String,
    /// The package that defines the operation.
    pub package: String,
    /// The path template.
    pub path: String,
    /// The operation that replaces this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced_by: Option<String>,
    /// The first API version with this operation; absent if it has always existed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// One sentence about the operation.
    pub summary: String,
    /// The group of the operation in lists.
    pub tag: String,
    /// The nodes on which the operation runs: `here`, `all_nodes`, `node`, `owner` or `any`.
    pub target: String,
    /// The timeout, in ms.
    pub timeout_ms: u64,
    /// The first API version without this operation; absent if its removal is not planned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

/// The limits of an operation on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationLimits {
    /// Maximum size of the request body, in bytes.
    pub body_bytes_max: u64,
    /// Maximum number of concurrent calls; absent if not limited.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<u32>,
    /// Maximum rate of calls; absent if not limited.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<OperationRate>,
}

/// A rate limit: a number of calls per period.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationRate {
    /// Number of calls.
    pub count: u32,
    /// The length of the period, in ms.
    pub per_ms: u64,
}

/// One run of a long operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OperationRun {
    /// The time from the start until now, or until the end of the run, in ms; absent if the run is
    /// lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub elapsed_ms: Option<u64>,
    /// The reason why the run has failed or is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<crate::Problem>,
    /// The id, for `operation.inspect_run` and `operation.cancel_run`.
    pub id: String,
    /// The name of the operation; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The last progress that the operation reported.
    pub progress: OperationRunProgress,
    /// Says whether the operation ran; absent until the run has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ran: Option<Ran>,
    /// The answer of the operation, once it has returned one. A cancelled run may have one, too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<Value>,
    /// The time of the start (RFC 3339); absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The caller that started the run; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_by: Option<String>,
    /// The state of the run.
    pub state: OperationRunState,
}

/// Runs of long operations.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationRuns {
    /// The runs, the newest first, without their results and errors.
    pub items: Vec<OperationRun>,
    /// Number of all runs that match.
    pub total: u64,
    /// The servers that did not answer. Their runs are missing from the list.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unanswered: Vec<String>,
}
