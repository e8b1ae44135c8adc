//! The WebSocket of a tab.

use std::mem;

use arsenal_core::error::OperationError;
use futures_util::{FutureExt as _, SinkExt as _, StreamExt as _};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::{
    io::{copy, sink},
    time::{Instant, interval_at, timeout},
};
use tokio_websockets::{CloseCode, Limits, Message, ServerBuilder, WebSocketStream};

use super::{
    limits::{FRAMES_AT_ONCE_MAX, GOODBYE_MAX, MESSAGE_BYTES_MAX, PING_EVERY, STALL_MAX},
    tab::Tab,
};

type Socket = WebSocketStream<TokioIo<Upgraded>>;

/// Sends updates to a tab until it disconnects, or until `ended` resolves with the reason to close
/// the connection.
pub(super) async fn serve(
    connection: Upgraded,
    mut tab: Tab,
    ended: impl Future<Output = OperationError> + Send,
) {
    let limits = Limits::default().max_payload_len(Some(MESSAGE_BYTES_MAX));
    let mut socket = ServerBuilder::new().limits(limits).serve(TokioIo::new(connection));
    let told = tell(&mut socket, &mut tab);
    let error = tokio::select! {
        () = told => return,
        error = ended => error,
    };
    let goodbye = Message::close(Some(CloseCode::GOING_AWAY), error.detail());
    drop(timeout(GOODBYE_MAX, socket.send(goodbye)).await);
}

/// Returns when the tab has disconnected.
async fn tell(socket: &mut Socket, tab: &mut Tab) {
    let mut ping = interval_at(Instant::now() + PING_EVERY, PING_EVERY);
    let mut is_there = true;
    loop {
        let message = tokio::select! {
            heard = socket.next() => {
                let heard = match heard {
                    Some(Ok(heard)) => heard,
                    Some(Err(_)) => return drop(timeout(GOODBYE_MAX, refuse(socket)).await),
                    None => return,
                };
                is_there = true;
                match heard.as_text().and_then(|text| tab.hear(text)) {
                    Some(refusal) => Message::text(refusal),
                    None => continue,
                }
            }
            frame = tab.next() => Message::text(frame),
            _ = ping.tick() => {
                // The tab must have answered the previous ping.
                if !mem::take(&mut is_there) { return }
                Message::ping("")
            }
        };
        let sent = timeout(STALL_MAX, send(socket, tab, message)).await;
        if !matches!(sent, Ok(Ok(()))) {
            return;
        }
    }
}

/// Sends the close frame that the socket has queued for an invalid message. If the message was too
/// long, the frame names the limit.
async fn refuse(socket: &mut Socket) -> Result<(), tokio_websockets::Error> {
    socket.flush().await?;
    // A connection that is closed with unread bytes is reset, and the tab may lose the frame.
    copy(socket.get_mut(), &mut sink()).await?;
    Ok(())
}

/// Sends a message together with all other available frames, up to a limit, so that messages from
/// the tab are still read.
async fn send(
    socket: &mut Socket,
    tab: &mut Tab,
    message: Message,
) -> Result<(), tokio_websockets::Error> {
    socket.feed(message).await?;
    for _ in 1..FRAMES_AT_ONCE_MAX {
        let Some(frame) = tab.next().now_or_never() else { break };
        socket.feed(Message::text(frame)).await?;
    }
    socket.flush().await
}
