//! Tests of a connection that a session and frames share, over a pipe in memory.

use std::{sync::Mutex, time::Duration};

use arsenal_core::locks::IgnorePoison as _;
use bytes::Bytes;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _, DuplexStream, duplex, split},
    task::JoinSet,
    time::timeout,
};

use super::*;
use crate::{Down, FRAME_BYTES_MAX, Peer, PeerId, SendError, Sink};

#[derive(Default)]
struct Inbox(Mutex<Vec<Bytes>>);

impl Inbox {
    fn frames(&self) -> Vec<Bytes> {
        self.0.lock().ignore_poison().clone()
    }

    async fn until(&self, count: usize) -> Vec<Bytes> {
        let arrive = async {
            while self.frames().len() < count {
                tokio::task::yield_now().await;
            }
        };
        timeout(Duration::from_secs(20), arrive).await.expect("the frames arrive");
        self.frames()
    }
}

impl Sink for Inbox {
    fn up(&self, _: &Peer) {}
    fn frame(&self, _: &PeerId, frame: Bytes) {
        self.0.lock().ignore_poison().push(frame);
    }
    fn down(&self, _: &PeerId, _: Down) {}
    fn datagram(&self, _: SocketAddr, _: Bytes) {}
}

/// One end of a connection: the halves of the session, and the frames.
struct End {
    reader: BoxRead,
    writer: BoxWrite,
    frames: Frames,
    inbox: Arc<Inbox>,
}

impl End {
    fn new(stream: DuplexStream) -> Self {
        let (reader, writer) = split(stream);
        let address = ([127, 0, 0, 1], 1).into();
        let halves = (Box::new(reader) as _, Box::new(writer) as _);
        let (session, frames) = shared(address, halves, &Handle::current());
        let (reader, writer) = Box::new(session).split();
        Self { reader, writer, frames, inbox: Arc::default() }
    }

    fn open(&self) {
        self.frames.gate.open(Arc::clone(&self.inbox) as _, "b#1".parse().unwrap());
    }
}

fn ends(capacity: usize) -> (End, End) {
    let (a, b) = duplex(capacity);
    (End::new(a), End::new(b))
}

/// Returns a message as the session writes it.
fn message(byte: u8, length: usize) -> Vec<u8> {
    let head = u64::try_from(length).unwrap().to_be_bytes();
    [&head[..], &vec![byte; length]].concat()
}

fn frame(number: usize) -> Vec<u8> {
    let length = [0, 1, 20, 300, 9_000, 40_000][number % 6];
    vec![u8::try_from(number % 251).unwrap(); length]
}

/// Whatever the size of the pieces in which the connection takes and returns bytes.
#[tokio::test]
async fn frames_and_messages_arrive_complete_and_in_their_order() {
    for capacity in [1, 7, 100, 100_000] {
        let (mut a, mut b) = ends(capacity);
        b.open();
        let messages: Vec<u8> =
            (0..40).flat_map(|number| message(number, usize::from(number) * 37)).collect();
        let expected = messages.clone();
        let count = if capacity < 100 { 30 } else { 300 };
        let writing = async {
            for piece in messages.chunks(23) {
                a.writer.write_all(piece).await.unwrap();
                tokio::task::yield_now().await;
            }
        };
        let sending = async {
            for number in 0..count {
                a.frames.writer.send(&frame(number), number % 5 == 0).unwrap();
                tokio::task::yield_now().await;
            }
        };
        let reading = async {
            let mut read = vec![0; expected.len()];
            b.reader.read_exact(&mut read).await.unwrap();
            assert!(read == expected, "the messages differ, with pieces of {capacity}");
            // The session keeps reading, which delivers the frames.
            let mut nothing = [0];
            tokio::select! {
                read = b.reader.read(&mut nothing) => panic!("{read:?}"),
                frames = b.inbox.until(count) => frames,
            }
        };
        let ((), (), frames) = tokio::join!(writing, sending, reading);
        assert!(
            frames.iter().enumerate().all(|(number, received)| *received == frame(number)),
            "{capacity}"
        );
    }
}

#[tokio::test]
async fn frames_wait_for_their_path_and_end_with_it() {
    let (a, mut b) = ends(1000);
    let mut reading = JoinSet::new();
    reading.spawn(async move { b.reader.read(&mut [0]).await.map_err(|error| error.kind()) });
    let send = |byte| a.frames.writer.send(&[byte], true).unwrap();
    send(1);
    send(2);
    while !b.frames.gate.has_early(2) {
        tokio::task::yield_now().await;
    }
    assert!(b.inbox.frames().is_empty(), "the path is not up yet");
    let gate = Arc::clone(&b.frames.gate);
    gate.open(Arc::clone(&b.inbox) as _, "a#1".parse().unwrap());
    send(3);
    assert_eq!(b.inbox.until(3).await, [&[1][..], &[2], &[3]]);
    gate.close();
    send(4);
    drop(a);
    let read = reading.join_next().await.unwrap().unwrap();
    assert_eq!(read, Ok(0), "the connection ends with the session of one end");
    assert_eq!(b.inbox.frames().len(), 3);
}

/// Time stands still, so that the second frame follows the first at once, and waits for others.
#[tokio::test(start_paused = true)]
async fn frames_that_wait_for_others_are_written_before_the_end() {
    let (a, mut b) = ends(1000);
    b.open();
    for byte in [1, 2] {
        a.frames.writer.send(&[byte], false).unwrap();
    }
    drop(a);
    assert_eq!(b.reader.read(&mut [0]).await.unwrap(), 0);
    assert_eq!(b.inbox.frames(), [&[1][..], &[2]]);
}

#[tokio::test]
async fn whoever_does_not_belong_here_is_cut_off() {
    let too_large = u32::try_from(FRAME_BYTES_MAX + 1).unwrap().to_le_bytes();
    let early = [&[FRAME, 1, 0, 0, 0, 7][..]; 65].concat();
    // Its length is enough, without the rest.
    let large = [FRAME, 0, 0, 2, 0, 1].to_vec();
    for sent in [vec![7; 30], [&[FRAME][..], &too_large].concat(), early, large] {
        let (mut stranger, ours) = duplex(1 << 20);
        let mut ours = End::new(ours);
        stranger.write_all(&sent).await.unwrap();
        let error = ours.reader.read(&mut [0]).await.unwrap_err();
        assert_eq!(error.kind(), std::io::ErrorKind::InvalidData);
    }
}

#[tokio::test]
async fn a_session_waits_while_the_other_end_does_not_read() {
    let (mut a, mut b) = ends(100);
    let large = [message(1, 3 << 20), message(3, 1 << 20)].concat();
    // The first one is being written, and the other one waits.
    a.writer.write_all(&large[..MESSAGE_HEAD_BYTES + (3 << 20)]).await.unwrap();
    a.writer.write_all(&large[MESSAGE_HEAD_BYTES + (3 << 20)..]).await.unwrap();
    let next = message(2, 10);
    let waits = timeout(Duration::from_millis(20), a.writer.write_all(&next));
    assert!(waits.await.is_err(), "a megabyte may wait, and no more");
    a.frames.writer.send(b"frame", true).expect("frames have a limit of their own");
    let mut read = vec![0; large.len()];
    let reading = async { b.reader.read_exact(&mut read).await.unwrap() };
    let (written, _) = tokio::join!(a.writer.write_all(&next), reading);
    written.unwrap();
    assert!(read == large);
    drop(a.writer);
    assert_eq!(a.frames.writer.send(b"late", true), Err(SendError::NoPath));
}

/// A sink that notes the first byte of each frame, and whether the thread `borrower` has delivered it.
#[derive(Default)]
struct Readers(Mutex<Vec<(u8, bool)>>);

impl Sink for Readers {
    fn up(&self, _: &Peer) {}
    fn frame(&self, _: &PeerId, frame: Bytes) {
        let is_borrower = std::thread::current().name() == Some("borrower");
        self.0.lock().ignore_poison().push((frame[0], is_borrower));
    }
    fn down(&self, _: &PeerId, _: Down) {}
    fn datagram(&self, _: SocketAddr, _: Bytes) {}
}

#[tokio::test]
async fn a_lent_connection_is_taken_back_from_a_runtime_that_blocks() {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let borrower = builder.worker_threads(1).thread_name("borrower").build().unwrap();
    let (a, mut b) = ends(1000);
    let readers = Arc::new(Readers::default());
    b.frames.gate.open(Arc::clone(&readers) as _, "a#1".parse().unwrap());
    let mut session = JoinSet::new();
    session.spawn(async move { b.reader.read(&mut [0]).await.is_ok() });
    // Sends a frame, and returns true if the borrower has delivered it.
    let is_read_by_borrower = async |byte: u8| {
        let count = readers.0.lock().ignore_poison().len();
        b.frames.lend(borrower.handle(), &Handle::current());
        a.frames.writer.send(&[byte], true).unwrap();
        loop {
            tokio::task::yield_now().await;
            if let Some(&(delivered, is_borrower)) = readers.0.lock().ignore_poison().get(count) {
                assert_eq!(delivered, byte);
                return is_borrower;
            }
        }
    };
    let lend_block_and_lend_again = async {
        while !is_read_by_borrower(1).await {}
        let (release, released) = std::sync::mpsc::channel::<()>();
        let (blocks, is_blocked) = tokio::sync::oneshot::channel();
        borrower.spawn(async move { blocks.send(()).map(|()| released.recv().is_ok()) });
        is_blocked.await.unwrap();
        for byte in 2..20 {
            assert!(!is_read_by_borrower(byte).await);
        }
        drop(release);
        while !is_read_by_borrower(20).await {}
    };
    let outcome = timeout(Duration::from_secs(20), lend_block_and_lend_again).await;
    borrower.shutdown_background();
    outcome.expect("each frame arrives");
}
