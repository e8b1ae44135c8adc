//! Nodes that find nodes of a cluster with another name, or with none, in a simulated world.

use std::{
    sync::{Arc, Mutex},
    time::{Duration, SystemTime},
};

use arsenal_cluster::{
    network::sim::LinkConditions,
    node::NodeBuilder,
    simulation::{Place, SimulatedCluster},
};
use arsenal_core::{membership::Cluster as _, registry::Registry};

const PATIENCE: Duration = Duration::from_secs(30);

/// Nodes `a`, `b`, …, each of which has the addresses of all others. `a` is the only voter.
struct World {
    cluster: SimulatedCluster,
    /// The cluster name with which each node starts next; empty for none.
    names: Arc<Mutex<Vec<&'static str>>>,
}

impl World {
    fn new(seed: u64, names: &[&'static str]) -> Self {
        let count = names.len();
        let names = Arc::new(Mutex::new(names.to_vec()));
        let given = Arc::clone(&names);
        let make = move |place: &Place<'_>| {
            let builder = NodeBuilder::new(Registry::default()).voters(["a".parse().unwrap()]);
            let name = given.lock().unwrap()[place.slot].parse().ok();
            let builder = builder.join(place.addresses.iter().copied());
            name.into_iter().fold(builder, NodeBuilder::cluster_name)
        };
        let (usual, began_at) = (LinkConditions::default(), SystemTime::UNIX_EPOCH);
        let mut cluster = SimulatedCluster::new(seed, usual, began_at, Box::new(make));
        for node in ('a'..).take(count) {
            cluster.add(node.to_string().parse().unwrap());
        }
        (0..count).for_each(|slot| cluster.start(slot).unwrap());
        Self { cluster, names }
    }

    fn restart(&mut self, slot: usize, name: &'static str) {
        self.names.lock().unwrap()[slot] = name;
        self.cluster.world_mut().kill(slot);
        self.cluster.start(slot).unwrap();
    }

    /// Waits until the nodes have one of these pictures.
    #[track_caller]
    fn until(&mut self, expected: &[&str]) {
        let holds =
            self.cluster.run_until(PATIENCE, |cluster| expected.contains(&&*picture(cluster)));
        assert!(holds, "{}", picture(&self.cluster));
    }
}

/// Returns the cluster name of each node, and the nodes to which it has a path.
fn picture(cluster: &SimulatedCluster) -> String {
    let one = |slot| {
        let runtime = cluster.world().node(slot).unwrap().runtime();
        let peers: String = runtime.peers().keys().map(|peer| peer.as_str().to_owned()).collect();
        format!("{}:{peers}", runtime.cluster_name().map_or_default(|name| name.to_string()))
    };
    (0..cluster.world().len()).map(one).collect::<Vec<_>>().join(" ")
}

#[test]
fn nodes_with_different_names_never_meet_and_say_why() {
    let mut world = World::new(1, &["prod", "prod", "test"]);
    let knows_c = |cluster: &SimulatedCluster| {
        let _entered = cluster.world().runtime(0).unwrap().enter();
        cluster.world().node(0).unwrap().runtime().view().member("c").is_some()
    };
    assert!(!world.cluster.run_until(Duration::from_secs(10), knows_c));
    assert_eq!(picture(&world.cluster), "prod:b prod:a test:");
    for (slot, why) in [(0, "the cluster `test`"), (2, "the cluster `prod`")] {
        let ask =
            |node: &arsenal_cluster::node::Node| std::future::ready(node.runtime().connections());
        let failures = world.cluster.ask(slot, PATIENCE, ask).unwrap().failures;
        assert!(
            failures[0].code == "other_cluster" && failures[0].reason.contains(why),
            "{failures:?}"
        );
    }
}

#[test]
fn a_node_without_a_name_does_not_connect_two_clusters() {
    let either = ["prod:c test: prod:a", "prod: test:c test:b"];
    for seed in 0..5 {
        let mut world = World::new(seed, &["prod", "test", ""]);
        world.until(&either);
        let has_changed = |cluster: &SimulatedCluster| !either.contains(&&*picture(cluster));
        assert!(!world.cluster.run_until(Duration::from_secs(10), has_changed), "seed {seed}");
    }
}

#[test]
fn a_running_cluster_is_named_and_renamed_one_node_at_a_time() {
    let mut world = World::new(2, &["", "", ""]);
    world.until(&[":bc :ac :ab"]);
    for (name, expected) in [("x", ["x", "x", "x"]), ("", ["x", "x", ""]), ("y", ["y", "y", "y"])] {
        for (slot, all) in expected.into_iter().enumerate() {
            world.restart(slot, name);
            world.until(&[&format!("{all}:bc {all}:ac {all}:ab")]);
        }
    }
}
