//! A request body that fails if its client stops sending. Operations have such a limit, and axum's extractors have none.

use std::{
    io,
    pin::Pin,
    task::{Context, Poll, ready},
};

use axum::body::{Body, Bytes, HttpBody};
use hyper::body::{Frame, SizeHint};
use tokio::time::{Sleep, sleep};

use crate::stall::STALL_MAX;

/// A body whose reader waits at most [`STALL_MAX`] for its next part. The time that the reader itself takes does not count.
pub(super) struct PacedBody {
    body: Body,
    /// Timer that runs while the reader waits.
    stall_timer: Option<Pin<Box<Sleep>>>,
}

impl PacedBody {
    pub(super) fn around(body: Body) -> Body {
        if body.is_end_stream() { body } else { Body::new(Self { body, stall_timer: None }) }
    }
}

impl HttpBody for PacedBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let frame = Pin::new(&mut self.body).poll_frame(context);
        if frame.is_ready() {
            self.stall_timer = None;
            return frame;
        }
        let stall_timer = self.stall_timer.get_or_insert_with(|| Box::pin(sleep(STALL_MAX)));
        ready!(stall_timer.as_mut().poll(context));
        let error = io::Error::new(io::ErrorKind::TimedOut, "the client does not send its body");
        Poll::Ready(Some(Err(axum::Error::new(error))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests {
    use futures_util::{StreamExt as _, stream};
    use http_body_util::BodyExt as _;
    use tokio::time::Instant;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_body_may_take_long_but_must_not_stall() {
        let slow = stream::iter(0..5).then(async |_| {
            sleep(STALL_MAX / 2).await;
            Ok::<_, io::Error>("x")
        });
        let mut body = PacedBody::around(Body::from_stream(slow.chain(stream::pending())));
        for _ in 0..5 {
            body.frame().await.unwrap().unwrap();
        }
        let start = Instant::now();
        body.frame().await.unwrap().unwrap_err();
        assert_eq!(start.elapsed(), STALL_MAX);
    }
}
