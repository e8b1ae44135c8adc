//! A network of two nodes in one process. A frame costs a queue and a task's turn, and its bytes are
//! counted.

use std::{
    net::SocketAddr,
    sync::{
        Arc, OnceLock,
        atomic::{AtomicU64, Ordering::Relaxed},
    },
};

use arsenal_cluster::network::{Attempt, Network, Peer, PeerId, SendError, Sink, WantedPeer};
use bytes::Bytes;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

/// The bytes before each frame on a real connection.
const FRAME_HEAD_BYTES: usize = 5;

/// The bytes of all frames so far.
pub static SENT: AtomicU64 = AtomicU64::new(0);

enum Parcel {
    Up(Peer),
    Frame(Bytes),
    Datagram(SocketAddr, Bytes),
}

/// One end of the network.
pub struct Half {
    me: Peer,
    to_other: UnboundedSender<Parcel>,
    incoming: OnceLock<()>,
    parcels: std::sync::Mutex<Option<UnboundedReceiver<Parcel>>>,
}

/// Connects two nodes.
pub fn pair(names: [&str; 2]) -> [Arc<Half>; 2] {
    let peer = |number: u16| Peer {
        id: PeerId { name: names[usize::from(number)].parse().expect("a name"), generation: 1 },
        address: ([127, 0, 0, 1], number + 1).into(),
    };
    let ((to_a, for_a), (to_b, for_b)) = (unbounded_channel(), unbounded_channel());
    let half = |me, to_other, parcels| {
        let parcels = std::sync::Mutex::new(Some(parcels));
        Arc::new(Half { me, to_other, incoming: OnceLock::new(), parcels })
    };
    [half(peer(0), to_b, for_a), half(peer(1), to_a, for_b)]
}

impl Half {
    fn post(&self, parcel: Parcel) {
        // The other node has ended.
        _ = self.to_other.send(parcel);
    }
}

impl Network for Half {
    fn me(&self) -> &Peer {
        &self.me
    }

    fn start(&self, sink: Arc<dyn Sink>) {
        let mut parcels = self.parcels.lock().unwrap().take().expect("started once");
        tokio::spawn(async move {
            let mut from = None;
            while let Some(parcel) = parcels.recv().await {
                match (parcel, &from) {
                    (Parcel::Up(peer), _) => {
                        sink.up(&peer);
                        from = Some(peer.id);
                    }
                    (Parcel::Frame(frame), Some(from)) => sink.frame(from, frame),
                    (Parcel::Frame(_), None) => {}
                    (Parcel::Datagram(from, bytes), _) => sink.datagram(from, bytes),
                }
            }
        });
    }

    /// The path is up as soon as the other node is wanted.
    fn want(&self, peers: Vec<WantedPeer>) {
        if !peers.is_empty() && self.incoming.set(()).is_ok() {
            self.post(Parcel::Up(self.me.clone()));
        }
    }

    fn reset(&self, _: &PeerId) {}

    fn send(&self, _: &PeerId, frame: Bytes) -> Result<(), SendError> {
        SENT.fetch_add((FRAME_HEAD_BYTES + frame.len()) as u64, Relaxed);
        self.post(Parcel::Frame(frame));
        Ok(())
    }

    fn attempts(&self) -> Vec<Attempt> {
        Vec::new()
    }

    fn datagram(&self, _: SocketAddr, bytes: &[u8]) {
        self.post(Parcel::Datagram(self.me.address, Bytes::copy_from_slice(bytes)));
    }
}
