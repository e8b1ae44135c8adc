//! The operations `remedy.*` and their types.

use super::*;

impl Client {
    /// Approves a proposal, and makes its call.
    ///
    /// The caller needs the right to that call, which may restart a process or change the cluster.
    /// The finding is read again first: if it is gone, or its process has been replaced, the answer
    /// is `conflict`. The response is the attempt, with an `error` if the call has failed.
    /// `remedy.attempt` shows later if it has helped.
    ///
    /// `POST /api/v1/health/remedy-proposals/{id}/approve`
    #[inline]
    pub fn remedy_approve(&self, id: impl Display) -> Call<RemedyAttempt> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/remedy-proposals/{id}/approve")
                .path("id", id),
        )
    }

    /// Shows an attempt or a proposal, with the evidence that was saved before it.
    ///
    /// `GET /api/v1/health/remedy-attempts/{id}`
    #[inline]
    pub fn remedy_attempt(&self, id: impl Display) -> Call<RemedyAttempt> {
        Call::json(
            self,
            Request::get("/api/v1/health/remedy-attempts/{id}").path("id", id),
        )
    }

    /// Removes a rule, or the changes of a built-in one.
    ///
    /// An `undo` that it still owes runs all the same.
    ///
    /// `DELETE /api/v1/health/remedies/{name}`
    #[inline]
    pub fn remedy_delete(&self, name: impl Display) -> Call<RemedyRow> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/health/remedies/{name}")
                .path("name", name),
        )
    }

    /// Says why something is done about an alert, or why not.
    ///
    /// `GET /api/v1/health/alerts/{alert}/remedies`
    #[inline]
    pub fn remedy_explain(&self, alert: impl Display) -> Call<Vec<RemedyExplanation>> {
        Call::json(
            self,
            Request::get("/api/v1/health/alerts/{alert}/remedies").path("alert", alert),
        )
    }

    /// Lists what the rules did, proposed or would have done, the newest first.
    ///
    /// `GET /api/v1/health/remedy-attempts`
    #[inline]
    pub fn remedy_history(
        &self,
        query: &RemedyHistoryQuery,
    ) -> Call<Vec<RemedyAttempt>> {
        Call::json(self, Request::get("/api/v1/health/remedy-attempts").query_of(query))
    }

    /// Shows a rule in the form that `remedy.set` and `remedy.replay` take.
    ///
    /// `GET /api/v1/health/remedies/{name}`
    #[inline]
    pub fn remedy_inspect(&self, name: impl Display) -> Call<RemedyRule> {
        Call::json(
            self,
            Request::get("/api/v1/health/remedies/{name}").path("name", name),
        )
    }

    /// Lists the rules of self-healing, with what each did or would have done in the last seven
    /// days.
    ///
    /// `GET /api/v1/health/remedies`
    #[inline]
    pub fn remedy_list(&self) -> Call<RemedyOverview> {
        Call::json(self, Request::get("/api/v1/health/remedies"))
    }

    /// Stops all remedies until `remedy.resume`.
    ///
    /// A call that has begun runs to its end.
    ///
    /// `PUT /api/v1/health/remedy-pause`
    #[inline]
    pub fn remedy_pause(&self, body: &RemedyPauseBody) -> Call<RemedyPause> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/health/remedy-pause").json_of(body),
        )
    }

    /// Lists the proposals that wait for an approval.
    ///
    /// `GET /api/v1/health/remedy-proposals`
    #[inline]
    pub fn remedy_proposals(&self) -> Call<Vec<RemedyAttempt>> {
        Call::json(self, Request::get("/api/v1/health/remedy-proposals"))
    }

    /// Rejects a proposal.
    ///
    /// The rule makes no other for the same alert and process.
    ///
    /// `POST /api/v1/health/remedy-proposals/{id}/reject`
    #[inline]
    pub fn remedy_reject(&self, id: impl Display) -> Call<RemedyAttempt> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/remedy-proposals/{id}/reject")
                .path("id", id),
        )
    }

    /// Shows when a rule would have acted on the alerts of the last seven days.
    ///
    /// Nothing is stored or called.
    ///
    /// `POST /api/v1/health/remedy-replays`
    #[inline]
    pub fn remedy_replay(&self, body: &RemedyReplayBody) -> Call<RemedyReplay> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/remedy-replays").json_of(body),
        )
    }

    /// Gives a rule its budget back, which ends `remedy_exhausted`.
    ///
    /// The response lists the targets. The budget of the whole cluster stays as it is.
    ///
    /// `POST /api/v1/health/remedies/{name}/reset`
    #[inline]
    pub fn remedy_reset(
        &self,
        name: impl Display,
        body: &RemedyResetBody,
    ) -> Call<Vec<String>> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/remedies/{name}/reset")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Ends the pause of all remedies.
    ///
    /// `DELETE /api/v1/health/remedy-pause`
    #[inline]
    pub fn remedy_resume(&self) -> Call<RemedyOverview> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/health/remedy-pause"))
    }

    /// Creates or replaces a rule that answers alerts with operations.
    ///
    /// The rule has the rights of its author, and stops with a named token that ends. The dry run
    /// checks it.
    ///
    /// `PUT /api/v1/health/remedies/{name}`
    #[inline]
    pub fn remedy_set(
        &self,
        name: impl Display,
        body: &RemedySetBody,
    ) -> Call<RemedyRow> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/health/remedies/{name}")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Changes the mode or the limits of a rule, also of a built-in one.
    ///
    /// The caller becomes its author.
    ///
    /// `PATCH /api/v1/health/remedies/{name}`
    #[inline]
    pub fn remedy_update(
        &self,
        name: impl Display,
        body: &RemedyUpdateBody,
    ) -> Call<RemedyRow> {
        Call::json(
            self,
            Request::new(Method::PATCH, "/api/v1/health/remedies/{name}")
                .path("name", name)
                .json_of(body),
        )
    }
}

/// The query of [`Client::remedy_history`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyHistoryQuery {
    /// Only of this rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// Maximum number of entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
}

/// The body of [`Client::remedy_pause`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyPauseBody {
    /// The reason, for others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// The body of [`Client::remedy_replay`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyReplayBody {
    /// The time for which the finding must have lasted, in seconds. It must be an alert, too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// The limits for each target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The experiments on whose findings it acts, in any mode but `off`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub experiments: Vec<String>,
    /// What the rule does when it is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The operations, in the order in which they are tried. The last one is repeated until the
    /// budget is spent.
    pub steps: Vec<RemedyStepInput>,
    /// The operation that takes the steps back, once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStepInput>,
    /// The guards that are switched off.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that it is for.
    pub when: RemedyConditionInput,
}

/// The body of [`Client::remedy_reset`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyResetBody {
    /// Only for this target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
}

/// The body of [`Client::remedy_set`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedySetBody {
    /// The time for which the finding must have lasted, in seconds. It must be an alert, too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// The limits for each target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The experiments on whose findings it acts, in any mode but `off`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub experiments: Vec<String>,
    /// What the rule does when it is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The operations, in the order in which they are tried. The last one is repeated until the
    /// budget is spent.
    pub steps: Vec<RemedyStepInput>,
    /// The operation that takes the steps back, once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStepInput>,
    /// The guards that are switched off.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that it is for.
    pub when: RemedyConditionInput,
}

/// The body of [`Client::remedy_update`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyUpdateBody {
    /// The time for which the finding must have lasted, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// All limits for each target; one that is absent gets its default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The experiments on whose findings it acts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experiments: Option<Vec<String>>,
    /// What the rule does when it is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The guards that are switched off.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unguarded: Option<Vec<RemedyGuard>>,
}

/// What a rule did, proposed or would have done.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyAttempt {
    /// The alert.
    pub alert: String,
    /// The caller who approved it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approved_by: Option<String>,
    /// The operation.
    pub call: RemedyCall,
    /// The time of the decision, in ms since 1970.
    pub created_at_ms: i64,
    /// The node that decided, and has the call in its audit.
    pub decided_by: String,
    /// The reason for the outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// The time at which the call ended or must end, or the proposal expires, in ms since 1970.
    pub ends_at_ms: i64,
    /// The error of the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The reason for which the rule now rests for the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exhausted: Option<String>,
    /// The finding just before, with the line at which the handler waited.
    pub finding: Finding,
    /// Its number.
    pub id: u64,
    /// The node of the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Its state or result.
    pub outcome: RemedyOutcome,
    /// The process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// The proposal that it comes from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposal: Option<u64>,
    /// The id of the call in the audit and the log.
    pub request_id: String,
    /// The number of attempts in a row for the target, with this one.
    pub round: u32,
    /// The rule.
    pub rule: String,
    /// The place of the step in the rule, from 1; 0 for its `undo`.
    pub step: u64,
    /// What its budget counts by: a child, the actors of a type on a node, or a node.
    pub target: String,
}

/// The limits of a rule for each target.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyBudget {
    /// Maximum number of attempts in a row.
    pub attempts: u32,
    /// The pause after the first attempt, in seconds. It doubles with each further one.
    pub pause_s: u32,
    /// The time without the finding after which the count begins again, in seconds.
    pub period_s: u32,
}

/// The limits of a rule for each target.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyBudgetInput {
    /// Maximum number of attempts in a row.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attempts: Option<u32>,
    /// The pause after the first attempt, in seconds. It doubles with each further one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pause_s: Option<u32>,
    /// The time without the finding after which the count begins again, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period_s: Option<u32>,
}

/// A call of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyCall {
    /// Its arguments, without secrets.
    pub arguments: BTreeMap<String, Value>,
    /// The operation.
    pub operation: String,
}

/// The alerts that a rule is for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyCondition {
    /// The kind of the finding; `custom` for a detector of the program.
    pub code: FindingCode,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Only nodes with all these labels.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// Only actors of this type, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The alerts that a rule is for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyConditionInput {
    /// The kind of the finding; `custom` for a detector of the program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Only nodes with all these labels.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// Only actors of this type, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The reason for which something is done for one target of an alert, or not.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyExplanation {
    /// The call that is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub call: Option<RemedyCall>,
    /// Its mode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The reason.
    pub reason: String,
    /// The rule that is in charge.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The decision.
    pub state: RemedyState,
    /// The target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
}

/// A guard that a rule can do without.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyGuard {
    /// Nothing is done if more than a third of the nodes, or of the actors of a type, is affected.
    CommonCause,
    /// Nothing is done while versions differ, nor for two minutes after a node has left or started.
    Upgrade,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyGuard { CommonCause = "common_cause", Upgrade = "upgrade", }
}

/// What a rule does when it is due.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyMode {
    /// Nothing.
    Off,
    /// Records what it would have done.
    Observe,
    /// Makes a proposal, which somebody can approve.
    Ask,
    /// Calls the operation.
    Act,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyMode { Off = "off", Observe = "observe", Ask = "ask", Act = "act", }
}

/// The state or the result of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyOutcome {
    /// The rule only observes.
    WouldHave,
    /// It waits for an approval.
    Proposed,
    /// The proposal has become an attempt.
    Approved,
    /// Somebody has rejected the proposal.
    Rejected,
    /// The proposal has expired, or no longer fits.
    Withdrawn,
    /// It is claimed, and the call has not ended.
    Running,
    /// The call has ended, and the finding is watched.
    Proving,
    /// The finding has stayed away.
    Helped,
    /// The finding has stayed, or come back.
    NotHelped,
    /// The finding could not be watched.
    Unproven,
    /// The operation has answered with an error.
    Failed,
    /// The call was refused before it ran.
    NotRun,
    /// The `undo` of the rule has run.
    Undone,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyOutcome { WouldHave = "would_have", Proposed = "proposed", Approved =
    "approved", Rejected = "rejected", Withdrawn = "withdrawn", Running = "running",
    Proving = "proving", Helped = "helped", NotHelped = "not_helped", Unproven =
    "unproven", Failed = "failed", NotRun = "not_run", Undone = "undone", }
}

/// The rules, and what holds for all of them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyOverview {
    /// Number of those that are left.
    pub attempts_left: u64,
    /// Maximum number of attempts of all rules in an hour.
    pub attempts_per_hour: u64,
    /// The reason for which this node can neither act nor record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// Set while all remedies are paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused: Option<RemedyPause>,
    /// The rules, by name.
    pub rules: Vec<RemedyRow>,
}

/// All remedies are paused.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyPause {
    /// The caller.
    pub by: String,
    /// The time, in ms since 1970.
    pub paused_at_ms: i64,
    /// The reason, for others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// What a rule would have done about past alerts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyReplay {
    /// The alerts that fit the rule, the oldest first, once for each target.
    pub alerts: Vec<ReplayedAlert>,
    /// Number of times that the finding was gone before the rule was due.
    pub ended_before: u64,
    /// Number of ended alerts that the node remembers.
    pub looked_at: u64,
    /// The limits of a replay.
    pub note: String,
    /// Number of times that the rule would have acted.
    pub would_act: u64,
}

/// A rule, and its last seven days.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyRow {
    /// Number of its attempts.
    pub attempts: u64,
    /// The caller whose rights it has; absent for a built-in rule that nobody has changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The reason for which it does nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The targets for which it rests.
    pub exhausted: Vec<String>,
    /// Number of those that have helped.
    pub helped: u64,
    /// The name.
    pub name: String,
    /// Number of its proposals.
    pub proposals: u64,
    /// The rule, without secrets.
    pub rule: RemedyRule,
    /// Its condition and its steps in one line.
    pub summary: String,
    /// Number of times that it would have acted.
    pub would_have: u64,
}

/// A rule that answers alerts with operations.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyRule {
    /// The time for which the finding must have lasted, in seconds. It must be an alert, too.
    pub after_s: u32,
    /// The limits for each target.
    pub budget: RemedyBudget,
    /// The experiments on whose findings it acts, in any mode but `off`.
    #[serde(default)]
    pub experiments: Vec<String>,
    /// What the rule does when it is due.
    pub mode: RemedyMode,
    /// The time for which the finding must stay away, in seconds.
    pub proof_s: u32,
    /// The operations, in the order in which they are tried. The last one is repeated until the
    /// budget is spent.
    pub steps: Vec<RemedyStep>,
    /// The operation that takes the steps back, once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStep>,
    /// The guards that are switched off.
    #[serde(default)]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that it is for.
    pub when: RemedyCondition,
}

/// The reason for which something is done about an alert, or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyState {
    /// The rule is about to do what its mode says.
    Due,
    /// No rule fits, or it is off.
    NoRule,
    /// The finding is gone.
    Gone,
    /// The finding has not lasted long enough, or the pause after an attempt has not ended.
    Waiting,
    /// All remedies are paused.
    Paused,
    /// Nothing can be claimed, or the author of the rule has lost the right.
    Blocked,
    /// The alert is silenced.
    Silenced,
    /// Somebody takes care of the alert.
    Acknowledged,
    /// The fault was made on purpose.
    OnPurpose,
    /// Nodes restart, or run different versions.
    Upgrade,
    /// Too many nodes or actors are affected.
    CommonCause,
    /// The step does not apply to the target.
    CannotHelp,
    /// An attempt runs, or is being proved.
    Busy,
    /// The budget of the cluster is spent.
    OverBudget,
    /// The rule rests for the target.
    Exhausted,
    /// The rule has recorded what it would have done.
    Observed,
    /// A proposal waits for an approval.
    Proposed,
    /// The proposal was rejected.
    Rejected,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyState { Due = "due", NoRule = "no_rule", Gone = "gone", Waiting = "waiting",
    Paused = "paused", Blocked = "blocked", Silenced = "silenced", Acknowledged =
    "acknowledged", OnPurpose = "on_purpose", Upgrade = "upgrade", CommonCause =
    "common_cause", CannotHelp = "cannot_help", Busy = "busy", OverBudget =
    "over_budget", Exhausted = "exhausted", Observed = "observed", Proposed = "proposed",
    Rejected = "rejected", }
}

/// One operation of a rule.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyStep {
    /// Its parameters by name, with `$node`, `$process` and `$child` as whole values. By default,
    /// those with which the finding offers it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<BTreeMap<String, Value>>,
    /// The operation.
    pub call: String,
}

/// One operation of a rule.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyStepInput {
    /// Its parameters by name, with `$node`, `$process` and `$child` as whole values. By default,
    /// those with which the finding offers it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<BTreeMap<String, Value>>,
    /// The operation.
    pub call: String,
}

/// The decision about a past alert.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ReplayedAlert {
    /// The alert.
    pub alert: String,
    /// The time at which the rule was due, in ms since 1970.
    pub due_at_ms: i64,
    /// The time for which the finding lasted, in ms.
    pub lasted_ms: u64,
    /// The reason.
    pub reason: String,
    /// The decision; `due` if it would have acted.
    pub state: RemedyState,
    /// The target.
    pub target: String,
}
