//! One place for each kind of wait, two functions deep. Tests find the lines by the comments at their ends.
//!
//! `tests/programs` has this file, too.

use std::{
    hint::black_box,
    io,
    sync::atomic::{AtomicBool, Ordering::Relaxed},
    time::Duration,
};

use tokio::{
    net::TcpListener,
    sync::{Mutex, mpsc, oneshot},
    time::sleep,
};

static IS_RELEASED: AtomicBool = AtomicBool::new(false);

const PAUSE: Duration = Duration::from_millis(200);

/// Ends all waits, and those to come.
pub(crate) fn release() {
    IS_RELEASED.store(true, Relaxed);
}

/// Waits in the named way until the release.
pub(crate) async fn wait(how: &str) -> io::Result<()> {
    let boxed = Box::pin(choose(how));
    boxed.await // outer
}

async fn choose(how: &str) -> io::Result<()> {
    match how {
        "reply" => for_reply().await,
        "lock" => for_lock().await,
        "channel" => for_channel().await,
        "socket" => return for_socket().await,
        "timer" => for_timer().await,
        "select" => tokio::select! {
            () = for_timer() => {}
            () = for_lock() => {}
        },
        "blocked" => block(),
        _ => compute(),
    }
    Ok(())
}

/// Does something in another task after the release.
fn later(work: impl FnOnce() + Send + 'static) {
    tokio::runtime::Handle::current().spawn(async {
        for_timer().await;
        work();
    });
}

async fn for_reply() {
    let (sender, reply) = oneshot::channel();
    later(move || sender.send(7).expect("it still waits"));
    let number = reply.await; // reply
    assert_eq!(number, Ok(7));
}

async fn for_lock() {
    let lock = std::sync::Arc::new(Mutex::new(0));
    let mut held = lock.clone().try_lock_owned().expect("it is new");
    later(move || {
        *held = 7;
        drop(held);
    });
    let number = *lock.lock().await; // lock
    assert_eq!(number, 7);
}

async fn for_channel() {
    let (sender, mut queue) = mpsc::channel(1);
    later(move || sender.try_send(7).expect("it still waits"));
    let number = queue.recv().await; // channel
    assert_eq!(number, Some(7));
}

async fn for_socket() -> io::Result<()> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let client = std::net::TcpStream::connect(listener.local_addr()?)?;
    let (connection, _) = listener.accept().await?;
    later(move || drop(client));
    connection.peek(&mut [0]).await.map(drop) // socket
}

async fn for_timer() {
    while !IS_RELEASED.load(Relaxed) {
        sleep(PAUSE).await; // timer
    }
}

/// A signal would end this read with an error, because it has a time limit.
fn block() {
    let socket = std::net::UdpSocket::bind("127.0.0.1:0").expect("a port is free");
    socket.set_read_timeout(Some(5 * PAUSE)).expect("it is not zero");
    while !IS_RELEASED.load(Relaxed) {
        let read = socket.recv(&mut [0]); // blocked
        assert_ne!(read.map_err(|error| error.kind()), Err(io::ErrorKind::Interrupted));
    }
}

#[inline(never)]
fn compute() {
    while !black_box(&IS_RELEASED).load(Relaxed) {} // computing
}
