//! Sends notifications, and backs off exponentially from targets that fail.

use std::time::Duration;

use tokio::time::Instant;

use super::{
    Notifier, Target, TargetKind,
    alertmanager::REPEAT_EVERY,
    sending::{Failure, Post},
};

/// The delay after the first failed delivery. It doubles with each further failure.
const RETRY_MIN: Duration = Duration::from_secs(2);

/// The longest delay for a webhook. For Alertmanager, the longest delay is [`REPEAT_EVERY`].
const RETRY_MAX: Duration = Duration::from_mins(5);

/// The last failure of a target, and the delay until the next request.
pub(super) struct Failing {
    pub(super) error: String,
    at: Instant,
    delay: Duration,
}

impl Notifier {
    /// Returns true while the target with this index is not contacted because of a failure.
    pub(super) fn is_pausing(&self, index: usize) -> bool {
        self.failing().get(&index).is_some_and(|failing| failing.at.elapsed() < failing.delay)
    }

    /// Sends a request to the target with this index. A failure is logged, and extends the target's
    /// delay.
    pub(super) async fn send(
        &self,
        index: usize,
        target: &Target,
        post: Post,
    ) -> Result<(), Failure> {
        self.sender.send(post).await.inspect_err(|failure| {
            tracing::warn!(%target, error = %failure, "an alert was not delivered");
            let longest = match target.kind {
                TargetKind::Webhook => RETRY_MAX,
                TargetKind::Alertmanager => REPEAT_EVERY,
            };
            let mut failing = self.failing();
            let delay = failing.get(&index).map_or(RETRY_MIN, |last| longest.min(last.delay * 2));
            failing
                .insert(index, Failing { error: failure.to_string(), at: Instant::now(), delay });
        })
    }
}
