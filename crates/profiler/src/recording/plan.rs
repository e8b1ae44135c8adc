//! The parameters of a profile: what to measure, for how long, and whose work.

use std::time::Duration;

use arsenal_actors::trace::TypePattern;
use arsenal_core::{
    error::{Code, Violation},
    prelude::*,
    time_text::{parse_age, parse_time_or_age},
};
use arsenal_node::health::{read_time, time_of_ms};
use serde::Serialize;
use serde_json::json;

use crate::profile::ProfileKind;

/// The longest time that a profile records, in ms.
pub const DURATION_MS_MAX: u32 = 60_000;

/// The rate of CPU samples unless the caller chooses another. It is not 100, because samples at a round rate could
/// fall in step with a timer of the program, and always see the same work.
const RATE_HZ_DEFAULT: u32 = 99;

/// The time by which `at` may lie in the future, in ms, because the clock of the caller may be a little ahead.
const CLOCK_TOLERANCE_MS: i64 = 1000;

/// The operation that looks a sandbox up by its id or name, without asking the nodes of the sandbox.
const SANDBOX_EXPORT: &str = "sandbox.export";

/// The kind, the time and the subject of a profile.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct ProfilePlan {
    /// The quantity to measure.
    #[param(default = ProfileKind::Cpu)]
    pub kind: ProfileKind,
    /// The time for which to record, at most one minute, in ms.
    #[param(range(min = 100, max = DURATION_MS_MAX), default = 10_000)]
    pub duration_ms: u32,
    /// For the kind `cpu`: the number of samples per second of a thread's CPU time. The kernel takes at most one sample
    /// per tick.
    #[param(range(min = 1, max = 999), default = RATE_HZ_DEFAULT)]
    pub rate_hz: u32,
    /// Only actors of this type: a substring, or the whole name with `*` as wildcard.
    #[param(name = "type")]
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<TypePattern>,
    /// Only the actors of the sandbox with this id or name.
    #[param(length(min = 1, max = 200))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// Only the operation with this name.
    #[param(length(min = 1, max = 200))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// For the kind `cpu`: returns the samples from around this time, such as `5m` (that long ago). It must be within
    /// the last 15 minutes. Needs `--always-profile` or `ARSENAL_ALWAYS_PROFILE`.
    #[param(length(max = 40))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

impl ProfilePlan {
    /// Returns the time that the profile covers.
    pub(crate) fn duration(&self) -> Duration {
        Duration::from_millis(self.duration_ms.into())
    }

    /// Replaces an age in `at` by the time that it stands for, so that all nodes look at the same moment.
    pub(crate) fn with_fixed_moment(mut self, now_ms: i64) -> Self {
        if let Some(at) = &mut self.at
            && parse_age(at).is_some()
            && let Some(moment_ms) = parse_time_or_age(at, now_ms)
        {
            *at = time_of_ms(moment_ms);
        }
        self
    }

    /// Returns `at` in ms since 1970, or `None` if the profile is to be recorded now.
    pub(crate) fn past_moment_ms(&self) -> Result<Option<i64>, OperationError> {
        self.at.as_deref().map(|at| read_time("at", at)).transpose()
    }

    /// Refuses a plan that could only give an empty profile, or has a parameter without effect. `now_ms` is in ms since 1970.
    ///
    /// # Errors
    ///
    /// `invalid_input`, with all violations at once.
    pub(crate) async fn validate(
        &self,
        context: &NodeContext,
        now_ms: i64,
    ) -> Result<(), OperationError> {
        let mut violations = self.operation_violations(context);
        violations.extend(self.sandbox_violation(context).await);
        violations.extend(self.moment_violations(now_ms));
        violations.extend(self.rate_violation());
        if violations.is_empty() { Ok(()) } else { Err(OperationError::invalid_input(violations)) }
    }

    /// Returns the violations of the parameter `operation`.
    fn operation_violations(&self, context: &NodeContext) -> Vec<Violation> {
        let Some(operation) = &self.operation else { return Vec::new() };
        let mut messages = Vec::new();
        if context.registry().get(operation).is_none() {
            messages.push("is not an operation of this program");
        }
        // Work belongs either to an operation or to an actor, so both filters together would take nothing.
        if self.actor_type.is_some() || self.sandbox.is_some() {
            messages.push("cannot be combined with `type` or `sandbox`");
        }
        if self.kind == ProfileKind::Busy {
            messages.push("cannot be combined with the kind `busy`, which measures only actors");
        }
        messages.into_iter().map(|message| Violation::of_body("operation", message)).collect()
    }

    /// Returns the violation of the parameter `sandbox`, if it is certain that there is no such sandbox.
    async fn sandbox_violation(&self, context: &NodeContext) -> Option<Violation> {
        // The sandbox of a profile of the past may have been deleted since.
        let sandbox = self.sandbox.as_ref().filter(|_| self.at.is_none())?;
        let Some(look_up) = context.registry().get(SANDBOX_EXPORT) else {
            return Some(Violation::of_body("sandbox", "needs a program with sandboxes"));
        };
        // The program may have an operation of its own with this name.
        if !look_up.is_built_in() {
            return None;
        }
        let arguments = json!({ "id": sandbox }).to_string();
        let error = context.invoke_encoded(SANDBOX_EXPORT, arguments.as_bytes()).await.err()?;
        // Other errors do not stand in the way: two sandboxes may share the name, and a profile needs no majority.
        let message =
            "is neither the id nor the name of a sandbox; `sandbox.list` lists the sandboxes";
        (*error.code() == Code::NotFound).then(|| Violation::of_body("sandbox", message))
    }

    /// Returns the violation of the parameter `rate_hz`, if the profile would not be taken at that rate.
    fn rate_violation(&self) -> Option<Violation> {
        // The default passes with each kind, because forms and generated clients send the defaults along.
        if self.rate_hz == RATE_HZ_DEFAULT {
            return None;
        }
        let message = if self.kind != ProfileKind::Cpu {
            "needs the kind `cpu`; the other kinds have no rate that can be chosen"
        } else if self.at.is_some() {
            "cannot be combined with `at`, because the samples of the past have been taken already"
        } else {
            return None;
        };
        Some(Violation::of_body("rate_hz", message))
    }

    /// Returns the violations of the parameter `at`.
    fn moment_violations(&self, now_ms: i64) -> Vec<Violation> {
        let mut messages = Vec::new();
        if self.at.is_some() && self.kind != ProfileKind::Cpu {
            messages.push("needs the kind `cpu`");
        }
        match self.past_moment_ms() {
            Err(_) => messages.push("is not a time such as 2026-01-31T12:00:00Z"),
            Ok(Some(moment_ms)) if moment_ms > now_ms + CLOCK_TOLERANCE_MS => {
                messages.push("must not be in the future; without a zone, it is in UTC");
            }
            Ok(_) => {}
        }
        messages.into_iter().map(|message| Violation::of_body("at", message)).collect()
    }
}
