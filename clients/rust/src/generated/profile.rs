//! The operations `profile.*` and their types.

use super::*;

impl Client {
    /// Compares two profiles, or two nodes within one profile.
    ///
    /// The shares of actors and functions are compared, so duration and load may differ.
    ///
    /// `GET /api/v1/cluster/profiles/{id}/comparison`
    #[inline]
    pub fn profile_compare(
        &self,
        id: impl Display,
        query: &ProfileCompareQuery,
    ) -> Call<ProfileComparison> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/profiles/{id}/comparison")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Records a profile of CPU time, waits or allocations.
    ///
    /// The response lists the top functions. Each stack begins with its node, the type of its actor
    /// and the message. A node that cannot take the profile, or that stops meanwhile, is listed
    /// under `failures`. The node that receives the request keeps its last 16 profiles in memory.
    ///
    /// `POST /api/v1/cluster/profiles`
    #[inline]
    pub fn profile_create(&self, body: &ProfileCreateBody) -> Call<Value> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/profiles").json_of(body),
        )
    }

    /// Exports a profile as a flame graph, as folded stacks, or for pprof.
    ///
    /// With a baseline, the flame graph shows the differences in colour. The other formats take no
    /// baseline.
    ///
    /// `GET /api/v1/cluster/profiles/{id}/export`
    #[inline]
    pub fn profile_export(
        &self,
        id: impl Display,
        query: &ProfileExportQuery,
    ) -> Call<ProfileFile> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/profiles/{id}/export")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Imports a profile from the JSON that `profile.stacks` returns.
    ///
    /// The profile gets a new id. A profile from before a restart, or from another cluster, can
    /// then be the baseline of a comparison. The files of `profile.export` (SVG, folded stacks and
    /// pprof) cannot be imported.
    ///
    /// `POST /api/v1/cluster/profile-imports`
    #[inline]
    pub fn profile_import(&self, body: &ProfileImportBody) -> Call<ProfileSummary> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/profile-imports").json_of(body),
        )
    }

    /// Shows the top actors and functions of a profile.
    ///
    /// `GET /api/v1/cluster/profiles/{id}`
    #[inline]
    pub fn profile_inspect(
        &self,
        id: impl Display,
        query: &ProfileInspectQuery,
    ) -> Call<ProfileReport> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/profiles/{id}").path("id", id).query_of(query),
        )
    }

    /// Lists the stored profiles, the newest first.
    ///
    /// `GET /api/v1/cluster/profiles`
    #[inline]
    pub fn profile_list(&self) -> Call<Gathered<Vec<ProfileSummary>>> {
        Call::json(self, Request::get("/api/v1/cluster/profiles"))
    }

    /// Returns a whole profile as JSON, for `profile.import`.
    ///
    /// The answer may be several megabytes long. `profile.inspect` shows only the top functions.
    ///
    /// `GET /api/v1/cluster/profiles/{id}/stacks`
    #[inline]
    pub fn profile_stacks(&self, id: impl Display) -> Call<Profile> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/profiles/{id}/stacks").path("id", id),
        )
    }
}

/// The query of [`Client::profile_compare`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProfileCompareQuery {
    /// Only the stacks of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of_node: Option<String>,
    /// The id of the profile to compare with.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<String>,
    /// Only the stacks of this node in the baseline. Without `baseline`, the baseline is this node
    /// in the same profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline_node: Option<String>,
    /// Counts the time or memory of a library function towards the program's function that called
    /// it. Profiles of the kind `waits` always do so.
    #[serde(default, skip_serializing_if = "is_default")]
    pub own_code: bool,
    /// Maximum number of rows in each table.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// The body of [`Client::profile_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProfileCreateBody {
    /// For the kind `cpu`: returns the samples from around this time, such as `5m` (that long ago).
    /// It must be within the last 15 minutes. Needs `--always-profile` or `ARSENAL_ALWAYS_PROFILE`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// The time for which to record, at most one minute, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// The quantity to measure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<ProfileKind>,
    /// Only these nodes; by default, all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// Only the operation with this name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// For the kind `cpu`: the number of samples per second of a thread's CPU time. The kernel
    /// takes at most one sample per tick.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate_hz: Option<u32>,
    /// Only the actors of the sandbox with this id or name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// A title that identifies the profile in lists, such as `before the fix`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Only actors of this type: a substring, or the whole name with `*` as wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The query of [`Client::profile_export`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProfileExportQuery {
    /// The format of the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<ProfileFormat>,
    /// Only the stacks of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of_node: Option<String>,
    /// The id of the profile to compare with.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<String>,
    /// Only the stacks of this node in the baseline. Without `baseline`, the baseline is this node
    /// in the same profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline_node: Option<String>,
}

/// The body of [`Client::profile_import`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ProfileImportBody {
    /// The frames of all stacks. Stacks refer to them by index.
    pub frames: Vec<ProfileFrame>,
    /// The stacks, each with its value.
    pub stacks: Vec<ProfileStack>,
    /// The description of the profile.
    pub summary: ProfileSummary,
}

/// The query of [`Client::profile_inspect`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProfileInspectQuery {
    /// Only the stacks of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of_node: Option<String>,
    /// Counts the time or memory of a library function towards the program's function that called
    /// it. Profiles of the kind `waits` always do so.
    #[serde(default, skip_serializing_if = "is_default")]
    pub own_code: bool,
    /// Maximum number of rows in each table.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// A profile with all its stacks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Profile {
    /// The frames of all stacks. Each frame is listed once, and stacks refer to it by its index.
    pub frames: Vec<ProfileFrame>,
    /// The stacks, each with its value.
    pub stacks: Vec<ProfileStack>,
    /// The description of the profile.
    pub summary: ProfileSummary,
}

/// The shares of a function or of an owner in two profiles.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProfileChange {
    /// The share in the baseline. The share of a function does not include the functions that it
    /// calls.
    pub baseline_percent: f64,
    /// The difference of the two shares, in percentage points.
    pub change_points: f64,
    /// True if the difference is too large to be chance, given the number of samples.
    pub is_significant: bool,
    /// The kind of thing that `name` names.
    pub kind: ProfileFrameKind,
    /// The name of the function or the owner. If a function waits, the kind of the wait follows in
    /// brackets.
    pub name: String,
    /// The share in the profile.
    pub share_percent: f64,
}

/// The differences between a profile and its baseline.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProfileComparison {
    /// The actors, operations and functions whose shares differ most.
    pub changes: Vec<ProfileChange>,
    /// The main differences, as sentences.
    pub summary: String,
}

/// An exported file. The command line writes only its content.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProfileFile {
    /// The content of a binary file, in Base64.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub base64: Option<String>,
    /// The media type of the file.
    pub media_type: String,
    /// A name for the file.
    pub name: String,
    /// The content of a text file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// The format of an exported profile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProfileFormat {
    /// A flame graph that needs nothing but a browser.
    Svg,
    /// One line for each stack, for speedscope and other tools for flame graphs.
    Folded,
    /// The format of `go tool pprof` and Pyroscope, with labels for nodes, actors and messages.
    Pprof,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProfileFormat { Svg = "svg", Folded = "folded", Pprof = "pprof", }
}

/// One level of a stack.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProfileFrame {
    /// The source file of a function. The path begins with its package.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// True for a function of the program, false for a function of Arsenal or another library.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_own: Option<bool>,
    /// The kind of thing that the frame names.
    pub kind: ProfileFrameKind,
    /// The line in the source file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// The name of the node, the actor type, the function or whatever else the frame stands for.
    pub name: String,
}

/// The kind of thing that a frame names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProfileFrameKind {
    /// A cluster, in a profile of several clusters.
    Cluster,
    /// A node.
    Node,
    /// A sandbox.
    Sandbox,
    /// The type of a supervisor.
    Supervisor,
    /// The type of an actor.
    Actor,
    /// A message, or a callback.
    Message,
    /// An operation.
    Operation,
    /// A component of a node.
    Component,
    /// A function.
    Function,
    /// The kind of thing that a function waits for.
    Wait,
    /// Work that belongs to no actor, operation or component: the runtime, other tasks and other
    /// threads.
    Unlabelled,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProfileFrameKind { Cluster = "cluster", Node = "node", Sandbox = "sandbox",
    Supervisor = "supervisor", Actor = "actor", Message = "message", Operation =
    "operation", Component = "component", Function = "function", Wait = "wait",
    Unlabelled = "unlabelled", }
}

/// The share of a function in a profile.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProfileFunction {
    /// The name of the function.
    pub function: String,
    /// True for a function of the program.
    pub is_own: bool,
    /// The file and the line at which the function has its largest share.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// The function's share without the functions that it calls.
    pub self_percent: f64,
    /// The function's share including the functions that it calls.
    pub total_percent: f64,
    /// The kind of thing that the function waits for at this line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<String>,
}

/// The share of an owner of work: an actor type with one of its messages, an operation, or a
/// component.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProfileOwner {
    /// The kind of the owner.
    pub kind: ProfileFrameKind,
    /// The name of the owner, such as `Till.Pay`.
    pub name: String,
    /// The owner's share of the whole profile.
    pub share_percent: f64,
}

/// A profile as tables of the owners and the functions with the largest shares.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProfileReport {
    /// The length of the time that the profile covers, in ms.
    pub duration_ms: u64,
    /// The nodes whose stacks are missing.
    pub failures: Vec<crate::NodeFailure>,
    /// The functions with the largest shares, not counting the functions that they call.
    pub functions: Vec<ProfileFunction>,
    /// The id of the profile, which begins with the name of the node that keeps it.
    pub id: String,
    /// The quantity that the profile measures.
    pub kind: ProfileKind,
    /// The nodes whose stacks are in the profile.
    pub nodes: Vec<NodeProfile>,
    /// Notes on what the stacks lack, such as lines, and how to get that.
    #[serde(default, skip_serializing_if = "is_default")]
    pub notes: Vec<String>,
    /// The operation to which the profile is narrowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The actors, operations and components with the largest shares.
    pub owners: Vec<ProfileOwner>,
    /// The sandbox to which the profile is narrowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// The start of the time that the profile covers (RFC 3339).
    pub started_at: String,
    /// The title that the profile was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The sum of all stacks; only for the kind `allocations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total_bytes: Option<u64>,
    /// The sum of all stacks; absent for the kind `allocations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total_ms: Option<u64>,
    /// The type of actors to which the profile is narrowed.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// A stack, with the time or the memory that was measured for it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProfileStack {
    /// Indexes into the frames of the profile: the node first, the function that ran or the wait
    /// last.
    pub frames: Vec<u64>,
    /// The value of the stack: microseconds, or bytes for the kind `allocations`.
    pub value: u64,
}
