//! The two threads and the task of an audit.
//!
//! The thread and the task take turns as its writer: see [`Queue`]. If the disk hangs, so does the one that writes, and for
//! the task that is a thread of the runtime. The clock therefore has a thread of its own, which never touches the disk.

use std::{
    io,
    sync::{Arc, Mutex},
    thread,
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    locks::IgnorePoison as _,
    telemetry::audit::{Batch, Queue},
};
use futures_util::FutureExt as _;
use tokio::{
    runtime::Handle,
    task::{JoinSet, yield_now},
};

use super::writer::{AuditWriter, SharedAudit};

/// Interval of the queue's clock. The queue admits a limited number of refusals and sign-ins in each tick. If the
/// writer is a whole tick behind, the queue releases the requests that wait for their entries to be written.
const TICK_INTERVAL: Duration = Duration::from_secs(1);

/// The writer, with the queue from which it gets its batches.
#[derive(Clone)]
struct Writing {
    shared: Arc<SharedAudit>,
    writer: Arc<Mutex<AuditWriter>>,
}

/// Starts the threads, which end when the queue is closed, and adds the task to `tasks`.
pub(super) fn start(
    shared: &Arc<SharedAudit>,
    node: &Arc<NodeParts>,
    tasks: &mut JoinSet<()>,
) -> io::Result<()> {
    let writer = Arc::new(Mutex::new(AuditWriter::new(Arc::clone(shared), node)));
    let writing = Writing { shared: Arc::clone(shared), writer };
    let runtime = Handle::current();
    // A disk that hangs must leave a thread that answers.
    if runtime.metrics().num_workers() > 1 {
        tasks.spawn(writing.clone().write_quick_batches().boxed());
    }
    thread::Builder::new()
        .name(String::from("audit"))
        .spawn(move || writing.write_other_batches())?;
    let queue = Arc::clone(&shared.queue);
    thread::Builder::new()
        .name(String::from("audit-clock"))
        .spawn(move || keep_ticking(&queue, &runtime))?;
    Ok(())
}

impl Writing {
    #[expect(clippy::infinite_loop, reason = "it ends when its task is dropped")]
    async fn write_quick_batches(self) {
        let queue = &self.shared.queue;
        let mut batch = Batch::default();
        let mut is_crowded = false;
        loop {
            let has_waited = queue.until_quick_work().await;
            // The requests that can run now add their records first, and those of the last batch are answered before this thread
            // might hang. A lone request is spared that, because to yield wakes another thread of the runtime.
            if is_crowded || !has_waited {
                yield_now().await;
            }
            if queue.take_quick_work(&mut batch) {
                is_crowded = batch.records.len() > 1;
                self.write(&mut batch);
            }
        }
    }

    /// Writes batches until the queue is closed. Blocks.
    fn write_other_batches(self) {
        // One batch is used again and again, so that its buffer is allocated only once.
        let mut batch = Batch::default();
        while !batch.is_last {
            self.shared.queue.take(&mut batch);
            self.write(&mut batch);
        }
        self.shared.storage.close();
    }

    fn write(&self, batch: &mut Batch) {
        let settlement = self.writer.lock().ignore_poison().write_batch(batch);
        self.shared.queue.settle(batch, settlement);
    }
}

#[expect(clippy::disallowed_methods, reason = "a thread of its own, in no runtime")]
fn keep_ticking(queue: &Queue, runtime: &Handle) {
    while queue.wait_until_active() {
        let is_stalled = queue.tick();
        if is_stalled {
            // The thread that hangs may be the one that watched the sockets. A new task makes another one take over.
            drop(runtime.spawn(async {}));
        }
        thread::sleep(TICK_INTERVAL);
    }
}
