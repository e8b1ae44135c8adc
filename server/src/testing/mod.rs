//! The nodes of a test: a simulated world on the thread of the test, so that tests share nothing.
//!
//! The body of the test is polled between the turns of the world, as code of one node. While it waits, virtual time passes
//! no faster than real time, or a query to a real database would outlast every time limit.

mod nodes;

use std::{
    cell::RefCell,
    fmt,
    pin::pin,
    rc::Rc,
    task::{Context, Poll, Waker},
    time::Duration,
};

use arsenal_core::testing::on_node;
use arsenal_service::equipment::Planned;
use tokio::sync::oneshot;

use self::nodes::Nodes;
use crate::equipment::Equipment;

/// A change of the world, which waits until the body of the test is not being polled.
type Step = Box<dyn FnOnce(&mut Nodes) -> anyhow::Result<()>>;

/// The nodes of a test: see `Program::test_cluster`.
///
/// The test runs on node `a`, and goes on on the first running node if that one ends. Each method panics if there is no
/// node with the given name.
#[derive(Clone)]
pub struct TestCluster {
    steps: Rc<RefCell<Vec<Step>>>,
}

impl TestCluster {
    /// Lets time pass on all nodes, as quickly as they can do their work.
    pub async fn advance(&self, time: Duration) {
        self.take(move |nodes| {
            nodes.advance(time);
            Ok(())
        })
        .await;
    }

    /// Lets the test go on on this node, from which its calls and messages then come.
    pub async fn enter(&self, node: &str) {
        self.take_at(node, Nodes::enter).await;
    }

    /// Ends a node like `kill -9`. Returns at once, before the other nodes have taken over. One node must keep running.
    pub async fn kill(&self, node: &str) {
        self.take_at(node, Nodes::kill).await;
    }

    /// Shuts a node down in order, so that its children and entities move. One node must keep running.
    pub async fn stop(&self, node: &str) {
        self.take_at(node, Nodes::stop).await;
    }

    /// Starts a node again, with its data.
    pub async fn start(&self, node: &str) {
        self.take_at(node, Nodes::start).await;
    }

    /// Shuts a node down in order, starts it again, and waits as [`settle`](Self::settle) does.
    pub async fn restart(&self, node: &str) {
        self.take_at(node, Nodes::restart).await;
    }

    /// Cuts a node off from all others. They notice that after a few seconds.
    pub async fn isolate(&self, node: &str) {
        self.take_at(node, |nodes, slot| {
            nodes.isolate(slot);
            Ok(())
        })
        .await;
    }

    /// Ends all cuts, and waits as [`settle`](Self::settle) does.
    pub async fn heal(&self) {
        self.take(Nodes::heal).await;
    }

    /// Waits until the running nodes reach each other and the voters, and all declared children run. Panics with the
    /// reason if that takes more than 30 s of their time.
    pub async fn settle(&self) {
        self.take(Nodes::settle).await;
    }

    async fn take_at(&self, node: &str, step: fn(&mut Nodes, usize) -> anyhow::Result<()>) {
        let node = node.to_owned();
        self.take(move |nodes| step(nodes, nodes.slot_of(&node)?)).await;
    }

    async fn take(&self, step: impl FnOnce(&mut Nodes) -> anyhow::Result<()> + 'static) {
        let (done, is_done) = oneshot::channel::<()>();
        self.steps.borrow_mut().push(Box::new(|nodes| step(nodes).map(|()| drop(done))));
        let _dropped = is_done.await;
    }
}

/// Runs the body of a test on so many nodes.
#[track_caller]
#[expect(clippy::panic, reason = "that is how a test fails")]
pub(crate) fn run<T>(
    planned: Planned,
    equipment: Equipment,
    count: usize,
    body: impl AsyncFnOnce(TestCluster) -> T,
) -> T {
    match Nodes::open(planned, equipment, count).and_then(|mut nodes| drive(&mut nodes, body)) {
        Ok(output) => output,
        Err(error) => panic!("{error:#}"),
    }
}

fn drive<T>(nodes: &mut Nodes, body: impl AsyncFnOnce(TestCluster) -> T) -> anyhow::Result<T> {
    let cluster = TestCluster { steps: Rc::default() };
    let steps = Rc::clone(&cluster.steps);
    let mut body = pin!(async { body(cluster).await });
    loop {
        // It is polled after each turn, and so needs no waker.
        let poll = || body.as_mut().poll(&mut Context::from_waker(Waker::noop()));
        if let Poll::Ready(output) = nodes.within_current(|node| on_node(node.parts(), poll))? {
            return Ok(output);
        }
        for step in steps.take() {
            step(nodes)?;
        }
        nodes.turn_in_real_time();
    }
}

impl fmt::Debug for TestCluster {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("TestCluster").finish_non_exhaustive()
    }
}
