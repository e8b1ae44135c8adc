//! Transfers the response of a simulated node out of the simulation.
//!
//! A stream is read inside of the simulation, because its timers belong to the simulated node. Its
//! chunks go through a bounded channel, so that a slow client only delays its own stream.

use std::{
    io,
    sync::{Arc, Weak},
};

use ::http::{header::CONTENT_TYPE, response::Parts};
use arsenal_cluster::simulation::live::Simulation;
use arsenal_core::{
    answer::EVENTS_MEDIA_TYPE,
    context::NodeParts,
    error::{Code, OperationError},
    headers::REQUEST_ID,
    http,
};
use axum::{
    body::{Body, HttpBody as _},
    extract::Request,
    response::Response,
};
use bytes::Bytes;
use futures_util::{
    future::BoxFuture,
    stream::{self, Stream},
};
use http_body_util::BodyExt as _;
use tokio::sync::{mpsc, oneshot};

/// Maximum number of chunks that wait for the client.
const PIECES_WAITING_MAX: usize = 16;

/// The sending end, inside of the simulation.
pub(super) struct Outlet {
    head: oneshot::Sender<Head>,
    pieces: mpsc::Sender<Piece>,
}

/// The receiving end, outside of the simulation.
pub(super) struct Inlet {
    pub(super) head: oneshot::Receiver<Head>,
    pieces: mpsc::Receiver<Piece>,
}

/// The first part of a response.
pub(super) enum Head {
    /// The complete response.
    Whole(Response),
    /// The response without its body, which follows in chunks.
    Stream(Parts),
}

/// A chunk of the body.
enum Piece {
    Data(Bytes),
    End,
}

/// Creates both ends.
pub(super) fn relay() -> (Outlet, Inlet) {
    let (head, first) = oneshot::channel();
    let (pieces, rest) = mpsc::channel(PIECES_WAITING_MAX);
    (Outlet { head, pieces }, Inlet { head: first, pieces: rest })
}

impl Outlet {
    /// Serves a request inside of a simulated node, until the response is complete or the client
    /// disconnects.
    pub(super) async fn serve(self, parts: Arc<NodeParts>, request: Request) {
        let response = http::answer_once(parts, request).await;
        if response.body().size_hint().exact().is_some() {
            // The client may have disconnected.
            drop(self.head.send(Head::Whole(response)));
            return;
        }
        let (head, mut body) = response.into_parts();
        if self.head.send(Head::Stream(head)).is_err() {
            return;
        }
        while let Some(frame) = body.frame().await {
            // If `End` is missing, the client sees that the stream was interrupted.
            let Ok(frame) = frame else { return };
            if let Ok(data) = frame.into_data()
                && self.pieces.send(Piece::Data(data)).await.is_err()
            {
                return;
            }
        }
        drop(self.pieces.send(Piece::End).await);
    }
}

/// The dependencies of a stream while it is read.
pub(super) struct Bonds {
    /// The task that produces the stream. It ends when this value is dropped.
    #[expect(dead_code, reason = "held until dropped")]
    pub(super) work: oneshot::Receiver<()>,
    pub(super) simulation: Weak<Simulation>,
    /// Resolves when the real node closes its streams or the access of the client ends, with the error to send.
    pub(super) closed: BoxFuture<'static, OperationError>,
}

impl Inlet {
    /// Returns the response with this head.
    pub(super) fn response(self, head: Head, bonds: Bonds) -> Response {
        match head {
            Head::Whole(response) => response,
            Head::Stream(head) => {
                let id = head.headers.get(REQUEST_ID).and_then(|id| id.to_str().ok());
                let request_id = id.unwrap_or_default().to_owned();
                let media_type = head.headers.get(CONTENT_TYPE);
                let has_events =
                    media_type.is_some_and(|media_type| media_type == EVENTS_MEDIA_TYPE);
                let reading = Reading { pieces: self.pieces, bonds, request_id, has_events };
                Response::from_parts(head, Body::from_stream(reading.pieces()))
            }
        }
    }
}

struct Reading {
    pieces: mpsc::Receiver<Piece>,
    bonds: Bonds,
    request_id: String,
    /// False for a download.
    has_events: bool,
}

impl Reading {
    fn pieces(self) -> impl Stream<Item = io::Result<Bytes>> {
        stream::unfold(Some(self), async |reading| {
            let mut reading = reading?;
            tokio::select! {
                biased;
                error = &mut reading.bonds.closed => Some((reading.last(&error), None)),
                piece = reading.pieces.recv() => match piece {
                    Some(Piece::Data(data)) => Some((Ok(data), Some(reading))),
                    Some(Piece::End) => None,
                    None => Some((reading.broken_off(), None)),
                },
            }
        })
    }

    /// Returns the last chunk of an interrupted stream. If the node failed, the connection is
    /// aborted. If the simulation was ended, the client receives a problem event.
    fn broken_off(&self) -> io::Result<Bytes> {
        if self.bonds.simulation.upgrade().is_some_and(|simulation| simulation.is_alive()) {
            return Err(io::Error::new(io::ErrorKind::ConnectionAborted, "the node has failed"));
        }
        let error = OperationError::new(Code::Gone, "the simulated cluster was deleted")
            .suggest("`simulation.create` creates a new one");
        self.last(&error)
    }

    /// Returns the event for an error. A download is aborted instead, or the event would become a part of the file.
    fn last(&self, error: &OperationError) -> io::Result<Bytes> {
        if !self.has_events {
            return Err(io::Error::new(io::ErrorKind::ConnectionAborted, error.to_string()));
        }
        Ok(http::problem_event(error, &self.request_id))
    }
}
