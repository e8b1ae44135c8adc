//! Sends requests, and pauses the targets that fail.

use std::time::Duration;

use tokio::time::Instant;

use super::{
    Notifier, Target, TargetKind,
    alertmanager::REPEAT_EVERY,
    sending::{Failure, Post},
};

/// The delays after failed deliveries. For Alertmanager, the longest one is [`REPEAT_EVERY`].
const RETRY_MIN: Duration = Duration::from_secs(2);
const RETRY_MAX: Duration = Duration::from_mins(5);

/// The last failure of a target, and the delay until the next request.
pub(super) struct Failing {
    pub(super) error: String,
    at: Instant,
    delay: Duration,
}

impl Notifier {
    /// Returns true while a target is left alone after a failure.
    pub(super) fn is_pausing(&self, index: usize) -> bool {
        self.failing().get(&index).is_some_and(|failing| failing.at.elapsed() < failing.delay)
    }

    /// Sends a request, and records its failure.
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
