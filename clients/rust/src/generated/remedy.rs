//! The operations `remedy.*` and their types.

use super::*;

impl Client {
    /// Approves a remedy's proposal, and runs the proposed operation.
    ///
    /// The caller needs the right to run that operation, which may restart an actor or make another
    /// change. The finding is read again first: if the finding is gone, or its actor has been
    /// replaced, the answer is `conflict`. The response is the attempt, with an `error` if the call
    /// has failed. `remedy.attempt` shows later whether the attempt has helped.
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

    /// Shows an attempt or a proposal of a remedy, with its evidence.
    ///
    /// The evidence was saved before the remedy called its operation.
    ///
    /// `GET /api/v1/health/remedy-attempts/{id}`
    #[inline]
    pub fn remedy_attempt(&self, id: impl Display) -> Call<RemedyAttempt> {
        Call::json(
            self,
            Request::get("/api/v1/health/remedy-attempts/{id}").path("id", id),
        )
    }

    /// Deletes a remedy rule, or resets a built-in rule to its defaults.
    ///
    /// A pending `undo` of the rule still runs.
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

    /// Explains what the remedies do about an alert, or why they do not.
    ///
    /// `GET /api/v1/health/alerts/{alert}/remedies`
    #[inline]
    pub fn remedy_explain(&self, alert: impl Display) -> Call<Vec<RemedyExplanation>> {
        Call::json(
            self,
            Request::get("/api/v1/health/alerts/{alert}/remedies").path("alert", alert),
        )
    }

    /// Lists what remedies did, proposed or would have done, newest first.
    ///
    /// `GET /api/v1/health/remedy-attempts`
    #[inline]
    pub fn remedy_history(
        &self,
        query: &RemedyHistoryQuery,
    ) -> Call<Vec<RemedyAttempt>> {
        Call::json(self, Request::get("/api/v1/health/remedy-attempts").query_of(query))
    }

    /// Shows a remedy rule.
    ///
    /// The rule has the format that `remedy.set` and `remedy.replay` accept.
    ///
    /// `GET /api/v1/health/remedies/{name}`
    #[inline]
    pub fn remedy_inspect(&self, name: impl Display) -> Call<RemedyRule> {
        Call::json(
            self,
            Request::get("/api/v1/health/remedies/{name}").path("name", name),
        )
    }

    /// Lists the remedy rules, with their recent activity.
    ///
    /// Each rule shows what it did, or would have done, in the last seven days.
    ///
    /// `GET /api/v1/health/remedies`
    #[inline]
    pub fn remedy_list(&self) -> Call<RemedyOverview> {
        Call::json(self, Request::get("/api/v1/health/remedies"))
    }

    /// Pauses all remedies until `remedy.resume`.
    ///
    /// An operation that a remedy has already started runs to its end.
    ///
    /// `PUT /api/v1/health/remedy-pause`
    #[inline]
    pub fn remedy_pause(&self, body: &RemedyPauseBody) -> Call<RemedyPause> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/health/remedy-pause").json_of(body),
        )
    }

    /// Lists the proposals of remedies that wait for approval.
    ///
    /// `GET /api/v1/health/remedy-proposals`
    #[inline]
    pub fn remedy_proposals(&self) -> Call<Vec<RemedyAttempt>> {
        Call::json(self, Request::get("/api/v1/health/remedy-proposals"))
    }

    /// Rejects a remedy's proposal.
    ///
    /// The rule makes no other proposal for the same alert and actor.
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

    /// Shows when a rule would have acted in the last seven days.
    ///
    /// The rule is tested against the past alerts. It is not saved, and no operation is called.
    ///
    /// `POST /api/v1/health/remedy-replays`
    #[inline]
    pub fn remedy_replay(&self, body: &RemedyReplayBody) -> Call<RemedyReplay> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/remedy-replays").json_of(body),
        )
    }

    /// Resets the budget of a rule, so that the rule can act again.
    ///
    /// This ends the finding `remedy_exhausted`. The response lists the targets that were reset.
    /// The hourly budget of all rules stays unchanged.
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

    /// Resumes all remedies after `remedy.pause`.
    ///
    /// `DELETE /api/v1/health/remedy-pause`
    #[inline]
    pub fn remedy_resume(&self) -> Call<RemedyOverview> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/health/remedy-pause"))
    }

    /// Creates or replaces a rule that responds to alerts with operations.
    ///
    /// The rule acts with the rights of the caller. If the caller uses a named token, the rule
    /// stops when that token is revoked or expires. A dry run checks the rule without saving it.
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

    /// Changes the mode or the limits of a remedy rule.
    ///
    /// Built-in rules can be changed, too. Values that the request omits stay unchanged, including
    /// those within `budget`. The caller becomes the author of the rule, and the rule acts with the
    /// caller's rights.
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
    /// Lists only the entries of this rule. The name must belong to an existing rule, or appear in
    /// the history.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// Maximum number of entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
}

/// The body of [`Client::remedy_pause`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyPauseBody {
    /// The reason for the pause, which others see in `remedy.list`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// The body of [`Client::remedy_replay`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyReplayBody {
    /// The time for which the finding of an alert must have lasted before the rule acts, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// The limits on the attempts for each target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The names of the experiments whose findings the rule acts on, in any mode except `off`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub experiments: Vec<String>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call
    /// itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away before a call counts as having helped, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The operations, in the order in which the rule tries them. The last step is repeated until
    /// the budget is spent.
    pub steps: Vec<RemedyStepInput>,
    /// The operation that undoes the steps once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStepInput>,
    /// The guards that are switched off. A guard holds the rule back, for example during an
    /// upgrade.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that the rule answers.
    pub when: RemedyConditionInput,
}

/// The body of [`Client::remedy_reset`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyResetBody {
    /// Resets only this target, such as `child:stock`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
}

/// The body of [`Client::remedy_set`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedySetBody {
    /// The time for which the finding of an alert must have lasted before the rule acts, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// The limits on the attempts for each target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The names of the experiments whose findings the rule acts on, in any mode except `off`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub experiments: Vec<String>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call
    /// itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away before a call counts as having helped, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The operations, in the order in which the rule tries them. The last step is repeated until
    /// the budget is spent.
    pub steps: Vec<RemedyStepInput>,
    /// The operation that undoes the steps once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStepInput>,
    /// The guards that are switched off. A guard holds the rule back, for example during an
    /// upgrade.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that the rule answers.
    pub when: RemedyConditionInput,
}

/// The body of [`Client::remedy_update`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RemedyUpdateBody {
    /// The time for which a finding must have lasted before the rule acts, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_s: Option<u32>,
    /// The limits on the attempts for each target. A limit that is left out keeps its current
    /// value, and is not reset to its default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<RemedyBudgetInput>,
    /// The names of the experiments whose findings the rule acts on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experiments: Option<Vec<String>>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call
    /// itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The time for which the finding must stay away before a call counts as having helped, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_s: Option<u32>,
    /// The guards to switch off. A guard holds the rule back, for example during an upgrade.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unguarded: Option<Vec<RemedyGuard>>,
}

/// A call that a rule has made, has proposed, or would have made.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyAttempt {
    /// The id of the alert that the rule has answered.
    pub alert: String,
    /// The caller who has approved the proposal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approved_by: Option<String>,
    /// The operation and its arguments.
    pub call: RemedyCall,
    /// The time of the decision, in ms since 1970.
    pub created_at_ms: i64,
    /// The node that has made the decision. The call is in the audit of that node.
    pub decided_by: String,
    /// The reason for the outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// The time at which the call ended or must end, or the proposal expires, in ms since 1970.
    pub ends_at_ms: i64,
    /// The error of the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The reason why the rule gave up on the target after this attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exhausted: Option<String>,
    /// The finding just before the decision, with the line at which the handler waited.
    pub finding: Finding,
    /// The number of the entry. Attempts, proposals and observations share one sequence.
    pub id: u64,
    /// The node of the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The current state, or the result.
    pub outcome: RemedyOutcome,
    /// The affected actor, if the finding names one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// The number of the proposal whose approval has led to this attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposal: Option<u64>,
    /// The id of the call in the audit and the log.
    pub request_id: String,
    /// Number of attempts in a row for the target, including this attempt.
    pub round: u32,
    /// The name of the rule.
    pub rule: String,
    /// The position of the step in the rule, from 1; 0 stands for the rule's `undo`.
    pub step: u64,
    /// The target against which the budget is counted: a child, the actors of a type on a node, or
    /// a node.
    pub target: String,
}

/// The limits of a rule for each target.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyBudget {
    /// Maximum number of attempts in a row.
    pub attempts: u32,
    /// The pause after the first attempt, in seconds. The pause doubles with each further attempt.
    pub pause_s: u32,
    /// The time without the finding after which the count of attempts starts again from zero, in
    /// seconds.
    pub period_s: u32,
}

/// The limits of a rule for each target.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyBudgetInput {
    /// Maximum number of attempts in a row.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attempts: Option<u32>,
    /// The pause after the first attempt, in seconds. The pause doubles with each further attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pause_s: Option<u32>,
    /// The time without the finding after which the count of attempts starts again from zero, in
    /// seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period_s: Option<u32>,
}

/// A call of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyCall {
    /// The arguments by name, with secrets hidden.
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub operation: String,
}

/// The alerts that a rule answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyCondition {
    /// The kind of the finding; `custom` for a detector of the program.
    pub code: FindingCode,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Limits the rule to nodes that have all these labels.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// Limits the rule to actors of this type, named without modules. For all types, leave the key
    /// out.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The alerts that a rule answers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyConditionInput {
    /// The kind of the finding; `custom` for a detector of the program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Limits the rule to nodes that have all these labels.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// Limits the rule to actors of this type, named without modules. For all types, leave the key
    /// out.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The current decision about a target of an alert, with the reason.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyExplanation {
    /// The call that is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub call: Option<RemedyCall>,
    /// The mode of that rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<RemedyMode>,
    /// The reason for the decision.
    pub reason: String,
    /// The name of the rule that is in charge.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The decision.
    pub state: RemedyState,
    /// The target; absent if the alert has no target at the moment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target: Option<String>,
}

/// A guard that a rule can switch off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyGuard {
    /// The rule does not act if more than a third of the nodes, or of the actors of a type, are
    /// affected.
    CommonCause,
    /// The rule does not act while nodes run different versions, or for two minutes after a node
    /// has left or started.
    Upgrade,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyGuard { CommonCause = "common_cause", Upgrade = "upgrade", }
}

/// The action that a rule takes when a step is due.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyMode {
    /// Does nothing.
    Off,
    /// Records the call that the rule would have made.
    Observe,
    /// Makes a proposal, which a person or an agent can approve.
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
    /// The rule would have made the call, but only observes.
    WouldHave,
    /// The proposal waits for an approval.
    Proposed,
    /// The proposal was approved, and its call was made as a new attempt.
    Approved,
    /// The proposal was rejected.
    Rejected,
    /// The proposal has expired, or no longer fits the finding.
    Withdrawn,
    /// The attempt is stored, and the call has not ended.
    Running,
    /// The call has ended, and the rule is checking that the finding does not come back.
    Proving,
    /// The finding has not come back.
    Helped,
    /// The finding has remained, or has come back.
    NotHelped,
    /// The finding could not be checked, or might have ended by itself, so the effect of the call
    /// is unknown.
    Unproven,
    /// The operation has answered with an error.
    Failed,
    /// The call was refused, and the operation did not run.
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

/// All rules, with the state that they share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyOverview {
    /// Number of attempts that the hourly limit still allows.
    pub attempts_left: u64,
    /// Maximum number of attempts of all rules in an hour.
    pub attempts_per_hour: u64,
    /// The reason why this node can neither act nor record decisions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The pause of all remedies; absent if they are not paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused: Option<RemedyPause>,
    /// The rules, sorted by name.
    pub rules: Vec<RemedyRow>,
}

/// The pause of all remedies.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyPause {
    /// The caller who has paused the remedies.
    pub by: String,
    /// The start of the pause, in ms since 1970.
    pub paused_at_ms: i64,
    /// The reason that the caller has given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// The decisions that a rule would have made about past alerts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyReplay {
    /// The alerts that match the rule, the oldest first, once for each target.
    pub alerts: Vec<ReplayedAlert>,
    /// Number of times that the finding was gone before the rule was due.
    pub ended_before: u64,
    /// Number of ended alerts that the node remembers.
    pub looked_at: u64,
    /// A description of what a replay cannot know.
    pub note: String,
    /// Number of times that the rule would have acted.
    pub would_act: u64,
}

/// A rule, with the results of the last seven days.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyRow {
    /// Number of attempts.
    pub attempts: u64,
    /// The caller with whose rights the rule acts; absent for a built-in rule without changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The reason why the rule cannot be used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The targets on which the rule has given up.
    pub exhausted: Vec<String>,
    /// Number of attempts that have helped.
    pub helped: u64,
    /// The name of the rule.
    pub name: String,
    /// Number of proposals.
    pub proposals: u64,
    /// The rule, with secrets hidden.
    pub rule: RemedyRule,
    /// The condition and the steps, on a single line.
    pub summary: String,
    /// Number of times that the rule would have acted, but only observed.
    pub would_have: u64,
}

/// A rule that answers alerts with operations.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RemedyRule {
    /// The time for which the finding of an alert must have lasted before the rule acts, in
    /// seconds.
    pub after_s: u32,
    /// The limits on the attempts for each target.
    pub budget: RemedyBudget,
    /// The names of the experiments whose findings the rule acts on, in any mode except `off`.
    #[serde(default)]
    pub experiments: Vec<String>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call
    /// itself.
    pub mode: RemedyMode,
    /// The time for which the finding must stay away before a call counts as having helped, in
    /// seconds.
    pub proof_s: u32,
    /// The operations, in the order in which the rule tries them. The last step is repeated until
    /// the budget is spent.
    pub steps: Vec<RemedyStep>,
    /// The operation that undoes the steps once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStep>,
    /// The guards that are switched off. A guard holds the rule back, for example during an
    /// upgrade.
    #[serde(default)]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that the rule answers.
    pub when: RemedyCondition,
}

/// The reason why a rule acts on an alert, or does not act.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyState {
    /// The rule is about to act, to propose or to observe, as its mode says.
    Due,
    /// No rule matches, or the matching rule is off.
    NoRule,
    /// The finding is gone.
    Gone,
    /// The finding has not lasted long enough, or the pause after an attempt has not ended.
    Waiting,
    /// All remedies are paused.
    Paused,
    /// The rule cannot act: no attempt can be stored, the rule no longer fits the program, or its
    /// author's token is no longer valid.
    Blocked,
    /// The alert is silenced.
    Silenced,
    /// A person has acknowledged the alert.
    Acknowledged,
    /// The problem was caused on purpose: by a fault, a pause or an experiment.
    OnPurpose,
    /// Nodes are restarting, or run different versions.
    Upgrade,
    /// Too many nodes or actors are affected.
    CommonCause,
    /// The step does not apply to the target.
    CannotHelp,
    /// An attempt is running, or its effect is being checked.
    Busy,
    /// The hourly budget of all rules is spent.
    OverBudget,
    /// The rule has given up on the target.
    Exhausted,
    /// The rule has recorded the call that it would have made.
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

/// A step of a rule: an operation and its arguments.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyStep {
    /// The arguments by name. A whole value may be one of the placeholders `$node`, `$process` (the
    /// actor id) and `$child`. By default, the rule uses the arguments with which the finding
    /// offers the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<BTreeMap<String, Value>>,
    /// The name of the operation.
    pub call: String,
}

/// A step of a rule: an operation and its arguments.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RemedyStepInput {
    /// The arguments by name. A whole value may be one of the placeholders `$node`, `$process` (the
    /// actor id) and `$child`. By default, the rule uses the arguments with which the finding
    /// offers the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<BTreeMap<String, Value>>,
    /// The name of the operation.
    pub call: String,
}

/// The decision about one target of a past alert.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ReplayedAlert {
    /// The id of the alert.
    pub alert: String,
    /// The time at which the rule was due, in ms since 1970.
    pub due_at_ms: i64,
    /// The time for which the finding lasted, in ms.
    pub lasted_ms: u64,
    /// The reason for the decision.
    pub reason: String,
    /// The decision; `due` if the rule would have acted.
    pub state: RemedyState,
    /// The target against which the budget is counted.
    pub target: String,
}
