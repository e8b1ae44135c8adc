//! Operations that fail in the ways that a cluster must tolerate.

use std::{
    fs::File,
    future::pending,
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
};

use arsenal_cluster::findings::{Problem, detector};
use arsenal_core::{locks::IgnorePoison as _, prelude::*};

/// Panics.
#[operation(post, "/api/v1/test/panic", partition = any)]
pub(crate) async fn panic() -> Result<String, OperationError> {
    panic!("a secret of the program")
}

/// Panics on one node, and answers on the others.
#[operation(get, "/api/v1/test/panic-on", target = all_nodes)]
pub(crate) async fn panic_on(
    context: NodeContext,
    /// The node to panic on.
    unlucky: NodeName,
) -> Result<String, OperationError> {
    assert!(*context.node() != unlucky, "a secret of the program");
    Ok(String::from("fine"))
}

/// Never answers.
#[operation(get, "/api/v1/test/hang", timeout = "500ms")]
pub(crate) async fn hang() -> Result<String, OperationError> {
    pending().await
}

/// Never answers on any node.
#[operation(get, "/api/v1/test/hang-everywhere", target = all_nodes, timeout = "500ms")]
pub(crate) async fn hang_everywhere() -> Result<String, OperationError> {
    pending().await
}

/// Does not answer on one node.
#[operation(get, "/api/v1/test/hang-on", target = all_nodes, timeout = "500ms")]
pub(crate) async fn hang_on(
    context: NodeContext,
    /// The node to hang on.
    unlucky: NodeName,
) -> Result<String, OperationError> {
    if *context.node() == unlucky { pending().await } else { Ok(String::from("fine")) }
}

/// Fails for a reason that no caller can mend.
#[operation(get, "/api/v1/test/faulty")]
pub(crate) async fn faulty() -> Result<String, OperationError> {
    Err(OperationError::internal().because("on purpose"))
}

/// Takes most of its time limit.
#[operation(get, "/api/v1/test/slow", timeout = "400ms")]
pub(crate) async fn slow() -> Result<String, OperationError> {
    tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    Ok(String::from("fine"))
}

/// Orders that nobody has packed.
#[detector]
async fn late_orders(context: NodeContext) -> Option<Problem> {
    let summary = format!("12 orders are late on {}", context.node());
    let is_late = LATE.load(Ordering::Relaxed);
    is_late.then(|| Problem::warning("packing", summary).number("orders", 12))
}

static LATE: AtomicBool = AtomicBool::new(false);

/// Lets orders be late on this node, or no longer.
#[operation(post, "/api/v1/test/late", partition = any)]
pub(crate) async fn late(
    /// True if they are to be late.
    is_late: bool,
) -> Result<bool, OperationError> {
    LATE.store(is_late, Ordering::Relaxed);
    Ok(is_late)
}

static OPEN: Mutex<Vec<File>> = Mutex::new(Vec::new());

/// Keeps this many files open.
#[operation(post, "/api/v1/test/files", partition = any)]
pub(crate) async fn files(
    /// Number of files.
    count: u32,
) -> Result<usize, OperationError> {
    let opened = (0..count).map_while(|_| File::open("/dev/null").ok()).collect();
    let mut open = OPEN.lock().ignore_poison();
    *open = opened;
    Ok(open.len())
}
