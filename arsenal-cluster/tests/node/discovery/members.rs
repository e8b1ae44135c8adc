//! Tests in a simulated world that discovery finds members, but does not determine the membership.

use std::{
    io::Error,
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, SystemTime},
};

use arsenal_cluster::{
    discovery::{Answer, DiscoveryKind, LookError, Strategy},
    network::{Peer, sim::LinkConditions},
    node::Node,
    simulation::World,
};
use arsenal_core::membership::{Cluster as _, NodeStatus, Verdict};
use futures_util::future::BoxFuture;

use crate::discovery::bench::builder;

/// Returns these answers in order, and then fails forever.
struct Scripted(Vec<Answer>);

impl Strategy for Scripted {
    fn kind(&self) -> DiscoveryKind {
        DiscoveryKind::Custom
    }
    fn watches(&self) -> String {
        String::from("a script")
    }
    fn every(&self) -> Duration {
        Duration::from_secs(10)
    }
    fn look<'a>(&'a mut self, _: &'a Peer) -> BoxFuture<'a, Result<Answer, LookError>> {
        let answer = if self.0.is_empty() { None } else { Some(self.0.remove(0)) };
        Box::pin(async { answer.ok_or_else(|| "SERVFAIL".into()) })
    }
}

/// Panics when its interval is read for the first time.
struct PanicsOnce(Scripted, AtomicBool);

impl Strategy for PanicsOnce {
    fn kind(&self) -> DiscoveryKind {
        self.0.kind()
    }
    fn watches(&self) -> String {
        self.0.watches()
    }
    fn every(&self) -> Duration {
        assert!(self.1.swap(true, Ordering::Relaxed), "on purpose");
        self.0.every()
    }
    fn look<'a>(&'a mut self, me: &'a Peer) -> BoxFuture<'a, Result<Answer, LookError>> {
        self.0.look(me)
    }
}

struct Two {
    world: World<Node>,
    a: usize,
}

impl Two {
    /// Starts node `a` with these lookup results, and node `b` without discovery.
    fn start(script: impl FnOnce(SocketAddr) -> Vec<Answer>) -> Self {
        Self::discovering(|b| Scripted(script(b)))
    }

    /// Starts node `a` with this strategy, and node `b` without discovery.
    fn discovering<S: Strategy>(strategy: impl FnOnce(SocketAddr) -> S) -> Self {
        let mut world = World::new(7, LinkConditions::default());
        let [a, b] = ["a", "b"].map(|name| world.add(name.parse().unwrap()));
        let strategy = strategy(world.address(b).unwrap());
        for (slot, builder) in [(a, builder().discover(strategy)), (b, builder())] {
            let started = world.start(slot, async |network| {
                let started = builder.start(Arc::clone(&network) as _, SystemTime::UNIX_EPOCH);
                started.await.map_err(Error::other)
            });
            started.unwrap();
        }
        Self { world, a }
    }

    fn run(&mut self, time: Duration) -> &mut Self {
        self.world.run(time);
        self
    }

    /// Returns the status of `b` as `a` sees it; `None` if `a` does not know `b`.
    fn b(&self) -> Option<NodeStatus> {
        let topology = self.world.node(self.a).unwrap().runtime().topology();
        let b = topology.nodes.into_iter().find(|node| node.name.as_str() == "b");
        b.map(|node| node.status)
    }
}

#[test]
fn a_member_that_no_answer_names_any_more_stays() {
    let mut two = Two::start(|b| vec![Answer::whole([b]), Answer::whole([])]);
    two.run(Duration::from_secs(8));
    assert_eq!(two.b(), Some(NodeStatus::Up));
    two.run(Duration::from_mins(2));
    assert_eq!(two.b(), Some(NodeStatus::Up));
    let runtime = two.world.node(two.a).unwrap().runtime();
    let [script] = <[_; 1]>::try_from(runtime.discoveries()).unwrap();
    assert_eq!((script.addresses, script.failures > 5), (Vec::new(), true));
    assert_eq!(script.last_error.unwrap().message, "SERVFAIL");
    let events = serde_json::to_string(&runtime.events().after(0)).unwrap();
    assert_eq!(events.matches("node_status").count(), 2, "discovered, then always up: {events}");
}

#[test]
fn what_is_found_late_is_met_at_once() {
    let mut two = Two::start(|b| vec![Answer::part([]), Answer::part([b])]);
    two.run(Duration::from_secs(9));
    assert_eq!(two.b(), None);
    two.run(Duration::from_secs(3));
    assert_eq!(two.b(), Some(NodeStatus::Up));
}

#[test]
fn a_strategy_that_panics_outside_of_a_lookup_is_restarted() {
    let script = |b| Scripted(vec![Answer::part([]), Answer::part([b])]);
    let mut two = Two::discovering(|b| PanicsOnce(script(b), AtomicBool::new(false)));
    two.run(Duration::from_secs(8));
    assert_eq!(two.b(), Some(NodeStatus::Up));
    let discovery = two.world.node(two.a).unwrap().runtime().components().get("discovery").unwrap();
    assert_eq!(discovery.restarts, 1);
    assert!(discovery.last_error.unwrap().contains("on purpose"));
}

#[test]
fn whoever_looks_for_others_does_not_decide_alone() {
    let two = Two::start(|_| Vec::new());
    let verdict = |slot| two.world.node(slot).unwrap().runtime().view().quorum.verdict;
    assert_eq!([verdict(0), verdict(1)], [Verdict::Forming, Verdict::Solo]);
}
