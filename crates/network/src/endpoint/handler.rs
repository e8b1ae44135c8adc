//! The interface between the endpoint and its node.

use std::{net::SocketAddr, time::Duration};

use bytes::Bytes;
use futures_util::{future::BoxFuture, stream::BoxStream};

use crate::{Down, Peer, PeerId};

/// The node, as used by its endpoint. All methods except [`call`](Self::call) and
/// [`open`](Self::open) must return at once, because the delivery of all frames waits for them.
pub trait Handler: Send + Sync + 'static {
    /// Handles a request. The reply is opaque to the endpoint; a failure of the operation is sent
    /// as a reply, too.
    ///
    /// Called and awaited in its own task, never during the delivery of frames. The future is
    /// dropped when `time_left` has passed.
    fn call(&self, from: &PeerId, body: Bytes, time_left: Duration) -> BoxFuture<'static, Bytes>;

    /// Takes a message to a process, which must not wait behind others. Returns `None` for all other requests, which
    /// [`urgent`](Self::urgent) gets next.
    ///
    /// Called during the delivery of frames, in their order, and the future is first polled there, too. So both must return at
    /// once. The future goes on on the runtime that has read the request, and is dropped when `time_left` has passed.
    fn message(
        &self,
        _from: &PeerId,
        _body: &Bytes,
        _time_left: Duration,
    ) -> Option<BoxFuture<'static, Bytes>> {
        None
    }

    /// Takes a request that must not wait behind others: the work of the directory. Returns `None` for all other
    /// requests, which [`call`](Self::call) then handles.
    ///
    /// Called during the delivery of frames, in their order, so it must return at once. The future
    /// runs on the runtime that keeps the paths alive, and is dropped when `time_left` has passed.
    fn urgent(
        &self,
        _from: &PeerId,
        _body: &Bytes,
        _time_left: Duration,
    ) -> Option<BoxFuture<'static, Bytes>> {
        None
    }

    /// Handles a request for a stream. The items are opaque to the endpoint; a failure of the
    /// operation is sent as an item, too.
    ///
    /// Called and polled in its own task, and only as far as the peer has room for items. The
    /// stream is dropped when the peer no longer waits for it. It is also dropped if neither its
    /// first item nor its end is there within `time_left`. After the first item, the stream has no
    /// deadline.
    fn open(&self, from: &PeerId, body: Bytes, time_left: Duration) -> BoxStream<'static, Bytes>;

    /// Returns the reply that replaces one that is longer than a frame.
    fn reply_too_large(&self) -> Bytes;

    /// Called when a path is up. Calls to the peer work from now on.
    fn up(&self, peer: &Peer);

    /// Called when a path is gone. Pending calls have already failed.
    fn down(&self, peer: &PeerId, why: Down);

    /// Called for each datagram from a node of this cluster. The endpoint only passes it on.
    fn datagram(&self, from: SocketAddr, bytes: Bytes);

    /// Returns the incarnation that holds the name of a new peer, if it is another one that is
    /// alive but has no path to this node. The new peer is then refused.
    fn holder(&self, _newcomer: &PeerId) -> Option<PeerId> {
        None
    }

    /// Called when a new peer was refused because another incarnation of its node is alive.
    fn refused(&self, _newcomer: &PeerId, _holder: &PeerId) {}

    /// Called when a peer refused this node because another incarnation of this node is alive.
    fn name_held(&self, _holder: &PeerId) {}
}
