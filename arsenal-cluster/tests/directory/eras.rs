//! Voters that are lost for good, and clusters that become one.

use std::{
    collections::BTreeSet,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_cluster::{
    directory::agreement::{Answer, Command, Expected, RecordKey, Revision},
    node::NodeRuntime,
    simulation::SimulatedCluster,
};
use arsenal_core::membership::Cluster as _;

use super::{PATIENCE, ask, cluster, cluster_with, name};

/// Lets the voters keep a note.
fn note(cluster: &mut SimulatedCluster, slot: usize, text: &str) {
    let (key, value) = (RecordKey::new("note", text), text.into());
    let put = Command::Put { key, value, expected: Expected::Nothing };
    let answer = ask(cluster, slot, |node| async move { node.decide(put, PATIENCE).await });
    assert!(matches!(answer, Ok(Answer::Done(_))), "{answer:?}");
}

/// Returns the notes that a node knows.
fn notes(cluster: &SimulatedCluster, slot: usize) -> Vec<String> {
    let Some(node) = cluster.world().node(slot) else { return Vec::new() };
    node.runtime()
        .directory()
        .agreement()
        .look(|agreed| agreed.records("note").map(|(name, _)| name.to_owned()).collect())
}

fn elect(cluster: &mut SimulatedCluster, slot: usize, voters: &[&str]) {
    let voters: BTreeSet<_> = voters.iter().map(|name| name.parse().unwrap()).collect();
    let elect = |node: Arc<NodeRuntime>| async move {
        node.elect(voters, None, Duration::from_secs(1)).await
    };
    ask(cluster, slot, elect).unwrap();
}

/// True if the voters have had no leader for a while, as a node sees it.
fn is_stuck(cluster: &SimulatedCluster, slot: usize) -> bool {
    let _its_time = cluster.world().runtime(slot).unwrap().enter();
    cluster.world().node(slot).unwrap().runtime().directory().agreement().is_stuck()
}

/// Claims the name `clock` as soon as that is possible.
fn claim(cluster: &mut SimulatedCluster, slot: usize) -> Revision {
    let claim = |node: Arc<NodeRuntime>| async move {
        loop {
            if let Some(session) = node.directory().agreement().session() {
                let (scope, name) = name("clock");
                let claim = Command::Claim { scope, name, session };
                if let Ok(Answer::Done(epoch)) = node.decide(claim, Duration::from_secs(1)).await {
                    return epoch;
                }
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    ask(cluster, slot, claim)
}

#[test]
fn records_outlive_the_majority_if_an_operator_gives_it_up() {
    let mut cluster = cluster(5, 4);
    note(&mut cluster, 0, "old");
    let first = claim(&mut cluster, 3);
    assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, 3) == ["old"]));
    for slot in [1, 2] {
        cluster.world_mut().kill(slot);
    }
    cluster.world_mut().run(Duration::from_secs(20));
    assert!(is_stuck(&cluster, 0), "nobody gave them up");
    elect(&mut cluster, 0, &["a", "d"]);
    assert!(cluster.run_until(PATIENCE, |cluster| !is_stuck(cluster, 0)));
    let second = claim(&mut cluster, 3);
    assert!(second > first, "{second:x} after {first:x}");
    note(&mut cluster, 3, "new");
    assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, 0) == ["new", "old"]));
    // One that was given up comes back with its old store, and follows.
    cluster.start(1).unwrap();
    assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, 1) == ["new", "old"]));
    // The new log outlives restarts, too.
    for slot in [0, 3] {
        cluster.world_mut().kill(slot);
        cluster.start(slot).unwrap();
        assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, slot) == ["new", "old"]));
    }
    assert!(claim(&mut cluster, 0) > second);
}

#[test]
fn a_voter_without_its_disk_votes_again_as_another_one() {
    let mut cluster = cluster(6, 3);
    note(&mut cluster, 0, "old");
    for slot in 0..3 {
        cluster.world_mut().kill(slot);
        cluster.disk(slot).lose();
        cluster.start(slot).unwrap();
        assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, slot) == ["old"]));
        let is_voter = |cluster: &SimulatedCluster| {
            let _its_time = cluster.world().runtime(slot).unwrap().enter();
            let node = cluster.world().node(slot).unwrap().runtime();
            node.directory().agreement().card().is_some_and(|card| !card.is_blank)
        };
        assert!(cluster.run_until(PATIENCE, is_voter));
        // The group has replaced the old voter before the next one is lost.
        cluster.world_mut().run(Duration::from_secs(10));
    }
    note(&mut cluster, 1, "new");
}

/// Waits until a node knows so many others.
fn meet(cluster: &mut SimulatedCluster, slot: usize, count: usize) {
    let have_met = |cluster: &SimulatedCluster| {
        let runtime = cluster.world().node(slot).unwrap().runtime();
        runtime.view().members.len() == count
    };
    assert!(cluster.run_until(PATIENCE, have_met));
}

fn all_know(cluster: &mut SimulatedCluster, slots: usize, wanted: &[&str]) {
    for slot in 0..slots {
        let knows = |cluster: &SimulatedCluster| notes(cluster, slot) == wanted;
        assert!(cluster.run_until(PATIENCE, knows), "{slot}: {:?}", notes(cluster, slot));
    }
}

#[test]
fn clusters_of_one_node_become_one_and_keep_the_records_of_all() {
    for seed in 100..110 {
        let own = |me: &str| ["a", "b", "c"].into_iter().filter(|name| *name == me).collect();
        let mut cluster = cluster_with(seed, 3, own);
        for (slot, text) in ["of a", "of b", "of c"].into_iter().enumerate() {
            note(&mut cluster, slot, text);
        }
        let first = claim(&mut cluster, 1);
        meet(&mut cluster, 0, 3);
        elect(&mut cluster, 0, &["a", "b", "c"]);
        all_know(&mut cluster, 3, &["of a", "of b", "of c"]);
        assert!(claim(&mut cluster, 0) > first);
        note(&mut cluster, 1, "of all");
        all_know(&mut cluster, 3, &["of a", "of all", "of b", "of c"]);
    }
}

#[test]
fn clusters_of_three_nodes_become_one_and_keep_the_records_of_all() {
    for (seed, chosen) in [(110, ["a", "b", "c"]), (111, ["d", "e", "f"]), (112, ["a", "b", "f"])] {
        let mut cluster =
            cluster_with(
                seed,
                6,
                |me| {
                    if me < "d" { vec!["a", "b", "c"] } else { vec!["d", "e", "f"] }
                },
            );
        note(&mut cluster, 1, "of abc");
        note(&mut cluster, 4, "of def");
        let first = claim(&mut cluster, 4);
        meet(&mut cluster, 0, 6);
        elect(&mut cluster, 0, &chosen);
        all_know(&mut cluster, 6, &["of abc", "of def"]);
        assert!(claim(&mut cluster, 2) > first);
    }
}

#[test]
fn voters_can_all_be_replaced_at_once() {
    for seed in 120..125 {
        let mut cluster = cluster(seed, 6);
        note(&mut cluster, 0, "old");
        meet(&mut cluster, 0, 6);
        elect(&mut cluster, 0, &["d", "e", "f"]);
        // Decided by the old voters or by the new ones.
        for text in ["p", "q", "r", "s"] {
            note(&mut cluster, 2, text);
        }
        all_know(&mut cluster, 6, &["old", "p", "q", "r", "s"]);
        let has_new_list = |cluster: &SimulatedCluster| {
            cluster.world().node(0).unwrap().runtime().electorate().version == 2
        };
        assert!(cluster.run_until(PATIENCE, has_new_list));
        for slot in 0..3 {
            cluster.world_mut().kill(slot);
        }
        note(&mut cluster, 5, "z");
    }
}

#[test]
fn a_leader_that_lost_all_others_over_a_restart_begins_anew() {
    let mut cluster = cluster(130, 3);
    note(&mut cluster, 0, "old");
    for slot in 0..3 {
        let leads = |cluster: &SimulatedCluster| {
            let _its_time = cluster.world().runtime(slot).unwrap().enter();
            cluster.world().node(slot).unwrap().runtime().directory().agreement().leads()
        };
        if !leads(&cluster) {
            continue;
        }
        for other in 0..3 {
            cluster.world_mut().kill(other);
            if other != slot {
                cluster.disk(other).lose();
            }
        }
        for slot in 0..3 {
            cluster.start(slot).unwrap();
        }
        cluster.world_mut().run(Duration::from_secs(20));
        assert!((0..3).all(|slot| is_stuck(&cluster, slot)));
        elect(&mut cluster, slot, &["a", "b", "c"]);
        return all_know(&mut cluster, 3, &["old"]);
    }
    panic!("nobody leads");
}

#[test]
fn a_majority_without_its_disks_decides_nothing_until_it_is_chosen_again() {
    let mut cluster = cluster(10, 3);
    note(&mut cluster, 0, "old");
    for slot in [1, 2] {
        cluster.world_mut().kill(slot);
        cluster.disk(slot).lose();
    }
    for slot in [1, 2] {
        cluster.start(slot).unwrap();
    }
    cluster.world_mut().run(Duration::from_secs(20));
    assert!(is_stuck(&cluster, 0), "the one that is left does not forget the others");
    elect(&mut cluster, 1, &["a", "b", "c"]);
    for slot in 0..3 {
        assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, slot) == ["old"]));
    }
    note(&mut cluster, 1, "new");
}

#[test]
fn what_a_majority_decided_after_it_was_given_up_by_mistake_is_held_back() {
    let mut cluster = cluster(11, 3);
    note(&mut cluster, 0, "old");
    cluster.world().links().partition(&[vec![0], vec![1, 2]]);
    cluster.world_mut().run(Duration::from_secs(10));
    elect(&mut cluster, 0, &["a"]);
    note(&mut cluster, 0, "of a");
    note(&mut cluster, 1, "of b and c");
    let of_majority = claim(&mut cluster, 1);
    cluster.world().links().heal();
    for slot in 0..3 {
        let has_all = |cluster: &SimulatedCluster| {
            let agreement = cluster.world().node(slot).unwrap().runtime().directory().agreement();
            let held: Vec<_> =
                agreement.look(|agreed| agreed.held_after("").map(|held| held.key).collect());
            notes(cluster, slot) == ["of a", "old"]
                && held == [RecordKey::new("note", "of b and c")]
        };
        assert!(cluster.run_until(PATIENCE, has_all), "{:?}", notes(&cluster, slot));
    }
    assert!(claim(&mut cluster, 2) > of_majority, "epochs grow");
}

#[test]
fn a_node_that_was_away_for_long_gets_a_copy() {
    const DECISIONS: usize = 4_500;
    let mut cluster = cluster(12, 4);
    note(&mut cluster, 0, "old");
    assert!(cluster.run_until(PATIENCE, |cluster| notes(cluster, 3) == ["old"]));
    cluster.world().links().partition(&[vec![0, 1, 2], vec![3]]);
    let many = |node: Arc<NodeRuntime>| async move {
        let puts = (0..DECISIONS).map(|number| {
            let (key, value) = (RecordKey::new("note", &format!("n{number}")), "x".into());
            let put = Command::Put { key, value, expected: Expected::Anything };
            let node = Arc::clone(&node);
            async move { node.decide(put, PATIENCE).await.is_ok() }
        });
        futures_util::future::join_all(puts).await.into_iter().all(|is_decided| is_decided)
    };
    assert!(ask(&mut cluster, 0, many));
    cluster.world().links().heal();
    let has_all = |cluster: &SimulatedCluster| notes(cluster, 3).len() == DECISIONS + 1;
    assert!(cluster.run_until(PATIENCE, has_all));
}

#[test]
fn a_node_that_joins_another_cluster_brings_its_records() {
    static HAS_JOINED: AtomicBool = AtomicBool::new(false);
    let mut cluster = cluster_with(140, 2, |me| match me {
        "b" if !HAS_JOINED.load(Ordering::Relaxed) => vec!["b"],
        _ => vec!["a"],
    });
    note(&mut cluster, 0, "of a");
    note(&mut cluster, 1, "of b");
    cluster.world_mut().run(Duration::from_secs(2));
    cluster.world_mut().kill(1);
    HAS_JOINED.store(true, Ordering::Relaxed);
    cluster.start(1).unwrap();
    all_know(&mut cluster, 2, &["of a", "of b"]);
    elect(&mut cluster, 0, &["a", "b"]);
    cluster.world_mut().run(Duration::from_secs(5));
    note(&mut cluster, 1, "of both");
    all_know(&mut cluster, 2, &["of a", "of b", "of both"]);
    assert!((0..2).all(|slot| !is_stuck(&cluster, slot)));
}
