//! Runs of long operations: follow one to its end, or cancel it.

use std::time::Duration;

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};
use tokio::time::{Instant, sleep};

use crate::{Client, Error, Method, Problem, Request};

/// The time for which one request waits for the end of a run, and so the interval of progress.
const POLL: Duration = Duration::from_millis(500);

/// The time limit of that request. The server may need four seconds to give up another node.
const POLL_MAX: Duration = Duration::from_secs(6);

/// The time without an answer after which a run is given up.
const OUTAGE_MAX: Duration = Duration::from_secs(10);

/// The time limit of a cancellation, as the server has it.
const CANCEL_MAX: Duration = Duration::from_secs(10);

/// One run of a long operation, whose function returns a `T`.
///
/// ```no_run
/// # async fn example(client: arsenal_client::Client) -> Result<(), arsenal_client::Error> {
/// use arsenal_client::{Method, Request, Run};
///
/// let run: Run = client.call(&Request::new(Method::POST, "/api/v1/reports")).await?.value;
/// let run = client.follow(run, |run| println!("{:?}", run.progress.done)).await?;
/// println!("{}", run.into_result()?);
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Run<T = Value> {
    /// The id.
    pub id: String,
    /// The operation; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The state.
    pub state: RunStatus,
    /// Says whether the function ran: `yes`, `no` or `unknown`. Absent until the run has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ran: Option<String>,
    /// The time from the start until now, or until the end; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub elapsed_ms: Option<u64>,
    /// The last report of the function.
    #[serde(default)]
    pub progress: RunProgress,
    /// The answer of the function, once it has returned one. A cancelled run may have one, too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<T>,
    /// The reason why the run has failed or is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<Box<Problem>>,
    /// All other members, such as `started_by` and `started_at`.
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RunStatus {
    /// The function runs.
    Running,
    /// The function was asked to stop, and still runs.
    Cancelling,
    /// The function has returned its result.
    Succeeded,
    /// The function has returned an error, has panicked or has reached its time limit.
    Failed,
    /// The function has stopped early, because it was asked to.
    Cancelled,
    /// The server that had the run has ended or does not answer, so the outcome is unknown.
    Lost,
    /// A state of a later version of the server.
    #[serde(untagged)]
    Other(String),
}

/// The progress of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RunProgress {
    /// Number of parts of the work that are done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u64>,
    /// Number of all parts, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
    /// The current step of the function, for people.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
}

impl<T> Run<T> {
    /// Returns true if there is nothing to wait for.
    pub const fn has_ended(&self) -> bool {
        match self.state {
            RunStatus::Running | RunStatus::Cancelling => false,
            RunStatus::Succeeded | RunStatus::Failed | RunStatus::Cancelled | RunStatus::Lost => {
                true
            }
            RunStatus::Other(_) => self.ran.is_some(),
        }
    }

    /// Returns the answer of the function.
    ///
    /// # Errors
    ///
    /// The run has not succeeded. The problem has the members `run_id` and `ran`, which is `unknown`
    /// for a lost run. A cancelled run has the code `cancelled`.
    pub fn into_result(self) -> Result<T, Error>
    where
        T: DeserializeOwned,
    {
        let conflict = |code: &str, title: &str, what: &str| Problem {
            title: title.to_owned(),
            status: 409,
            detail: format!("run `{}` {what}", self.id),
            code: code.to_owned(),
            other: Map::from_iter([("type".into(), format!("urn:arsenal:problem:{code}").into())]),
            ..Problem::default()
        };
        let mut problem = match (self.state, self.result, self.error) {
            (RunStatus::Succeeded, Some(result), _) => return Ok(result),
            // A function that returns nothing has the result `null`, which is read as an absent one.
            (RunStatus::Succeeded, None, _) => {
                let nothing = T::deserialize(Value::Null);
                return nothing.map_err(|_needed| {
                    Error::Unexpected(format!("run `{}` has succeeded without a result", self.id))
                });
            }
            (RunStatus::Cancelled, ..) => conflict("cancelled", "Cancelled", "was cancelled"),
            (_, _, Some(problem)) => *problem,
            (_, _, None) => conflict("conflict", "Conflict", "has no result"),
        };
        let ran = self.ran.unwrap_or_else(|| String::from("unknown"));
        problem.other.insert(String::from("ran"), Value::String(ran));
        problem.other.insert(String::from("run_id"), Value::String(self.id));
        Err(Error::Problem(Box::new(problem)))
    }
}

impl Client {
    /// Follows a run until it has ended, and returns it. `on_progress` gets the run at once, and then
    /// twice a second while it has not ended. If the future is dropped, the run continues.
    ///
    /// # Errors
    ///
    /// The server refuses to show the run. If it cannot be reached for about ten seconds, the error is
    /// [`Error::Unanswered`], since the run may continue.
    pub async fn follow<T: DeserializeOwned>(
        &self,
        mut run: Run<T>,
        mut on_progress: impl FnMut(&Run<T>),
    ) -> Result<Run<T>, Error> {
        let request = Request::get("/api/v1/operations/runs/{id}").path("id", &run.id);
        let request = request.query("wait_ms", POLL.as_millis()).timeout(POLL_MAX);
        let mut answered_at = Instant::now();
        while !run.has_ended() {
            on_progress(&run);
            let error = match self.call(&request).await {
                Ok(answer) => {
                    (run, answered_at) = (answer.value, Instant::now());
                    continue;
                }
                Err(error) => error,
            };
            let reason = outage(error)?;
            if answered_at.elapsed() >= OUTAGE_MAX {
                let reason = format!("{reason}; the outcome of run `{}` is unknown", run.id);
                return Err(Error::Unanswered { server: self.server().to_owned(), reason });
            }
            sleep(POLL).await;
        }
        Ok(run)
    }

    /// Cancels a run, waits until its function has stopped, and returns the run.
    ///
    /// # Errors
    ///
    /// See [`Error`]. If the run has ended by itself first, the problem has the code `conflict`.
    pub async fn cancel<T: DeserializeOwned>(&self, id: &str) -> Result<Run<T>, Error> {
        let request = Request::new(Method::POST, "/api/v1/operations/runs/{id}/cancel");
        Ok(self.call(&request.path("id", id).timeout(CANCEL_MAX)).await?.value)
    }
}

/// Returns the reason of an error that may pass. Any other error is returned unchanged.
fn outage(error: Error) -> Result<String, Error> {
    match error {
        Error::Unreachable { reason, .. } | Error::Unanswered { reason, .. } => Ok(reason),
        Error::Problem(problem) if matches!(problem.status, 429 | 502..=504) => {
            Ok(problem.to_string())
        }
        // A proxy answers in its own way while the server behind it restarts.
        Error::Unexpected(reason) if reason.contains("answers with status 50") => Ok(reason),
        Error::Unusable(_) | Error::Problem(_) | Error::Unexpected(_) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn run<T: DeserializeOwned>(run: Value) -> Run<T> {
        serde_json::from_value(run).unwrap()
    }

    #[test]
    fn runs_of_later_servers_can_be_read() {
        let queued: Run = run(json!({ "id": "a-1", "state": "queued", "place": 3 }));
        assert_eq!(queued.state, RunStatus::Other(String::from("queued")));
        assert!(!queued.has_ended());
        assert_eq!(serde_json::to_value(queued).unwrap()["place"], 3);
        assert!(run::<u8>(json!({ "id": "a-1", "state": "expired", "ran": "no" })).has_ended());
    }

    #[test]
    fn only_a_run_that_has_succeeded_has_a_result() {
        let ended = |state, ran| json!({ "id": "a-1", "state": state, "ran": ran, "result": 7 });
        assert_eq!(run::<u8>(ended("succeeded", "yes")).into_result().unwrap(), 7);
        let nothing = json!({ "id": "a-1", "state": "succeeded", "result": null });
        run::<()>(nothing).into_result().unwrap();

        let cancelled = run::<u8>(ended("cancelled", "yes")).into_result().unwrap_err();
        assert_eq!(cancelled.problem().unwrap().code, "cancelled");
        let lost = run::<u8>(ended("lost", "unknown")).into_result().unwrap_err();
        assert_eq!(lost.problem().unwrap().other["ran"], "unknown");
    }
}
