//! New children that the voters cannot decide on, or must not keep.

use std::assert_matches;

use arsenal_cluster::{
    simulation::SimulatedCluster,
    supervisor::{DesiredChild, Redistribution},
};
use arsenal_core::{
    error::{Code, OperationError},
    limits::RECORD_BYTES_MAX,
    membership::{Cluster as _, Verdict},
};

use super::{
    PATIENCE, ask,
    children::{child, running},
    cluster,
    handover::{SECOND, STRICT, form, leader, look},
};

fn start(
    cluster: &mut SimulatedCluster,
    slot: usize,
    child: DesiredChild,
) -> Result<bool, OperationError> {
    ask(
        cluster,
        slot,
        |node| async move { node.start_child("p".parse().unwrap(), child, SECOND).await },
    )
}

fn terminate(cluster: &mut SimulatedCluster, slot: usize) {
    ask(cluster, slot, |node| async move {
        node.terminate_child(&"p".parse().unwrap(), 10 * SECOND).await
    })
    .unwrap();
}

/// Returns `is_unconfirmed` of the child, if a node lists it.
fn listed(cluster: &SimulatedCluster, slot: usize) -> Option<bool> {
    let rows = look(cluster, slot, |node| node.children_after(None, 9, |_| true));
    rows.first().map(|row| row.is_unconfirmed)
}

/// Cuts node `c` off, and starts a child through it.
fn cluster_with_unconfirmed(seed: u64) -> SimulatedCluster {
    let mut cluster = cluster(seed, 3);
    form(&mut cluster);
    cluster.world_mut().run(SECOND);
    cluster.world().links().partition(&[vec![0, 1], vec![2]]);
    assert!(cluster.run_until(PATIENCE, |cluster| look(
        cluster,
        2,
        |node| node.view().quorum.verdict == Verdict::Minority
    )));
    assert!(!start(&mut cluster, 2, child("")).unwrap());
    assert_eq!(listed(&cluster, 2), Some(true));
    cluster
}

fn restart(cluster: &mut SimulatedCluster, slot: usize) {
    cluster.world_mut().kill(slot);
    cluster.start(slot).unwrap();
}

fn assert_gone(cluster: &mut SimulatedCluster) {
    form(cluster);
    cluster.world_mut().run(5 * SECOND);
    assert_eq!([0, 1, 2].map(|slot| listed(cluster, slot)), [None; 3]);
    assert_matches!(running(cluster, "p")[..], []);
}

#[test]
fn a_child_that_was_accepted_without_a_majority_outlives_all_nodes() {
    let mut cluster = cluster_with_unconfirmed(130);
    for slot in 0..3 {
        restart(&mut cluster, slot);
    }
    assert_eq!(*start(&mut cluster, 2, child("")).unwrap_err().code(), Code::Conflict);
    cluster.world().links().heal();
    assert!(cluster.run_until(PATIENCE, |cluster| {
        (0..3).all(|slot| listed(cluster, slot) == Some(false)) && running(cluster, "p").len() == 1
    }));
}

#[test]
fn such_a_child_is_gone_once_it_is_terminated() {
    for via in [0, 2] {
        let mut cluster = cluster_with_unconfirmed(131);
        assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "p") == [2]));
        cluster.world().links().heal();
        assert!(cluster.run_until(PATIENCE, |cluster| {
            listed(cluster, via).is_some()
                && look(cluster, via, |node| node.view().quorum.verdict == Verdict::Whole)
        }));
        terminate(&mut cluster, via);
        assert_gone(&mut cluster);
        restart(&mut cluster, 2);
        assert_gone(&mut cluster);
    }
}

/// Lets a follower lose the answer to a start that the voters decide on. Returns the follower and its result.
fn lose_answer(
    cluster: &mut SimulatedCluster,
    child: DesiredChild,
) -> (usize, Result<bool, OperationError>) {
    form(cluster);
    let leads = leader(cluster);
    let (via, other) = ((leads + 1) % 3, (leads + 2) % 3);
    cluster.world().links().stall(leads, via);
    cluster.world().links().stall(other, via);
    let started = start(cluster, via, child);
    assert_eq!(listed(cluster, leads), Some(false));
    (via, started)
}

#[test]
fn a_child_whose_answer_was_lost_does_not_return_after_it_was_terminated() {
    let mut cluster = cluster(132, 3);
    let (via, started) = lose_answer(&mut cluster, child(""));
    assert!(!started.unwrap());
    terminate(&mut cluster, (via + 1) % 3);
    restart(&mut cluster, via);
    cluster.world().links().heal();
    assert_gone(&mut cluster);
}

#[test]
fn a_start_that_may_take_effect_is_not_reported_as_refused() {
    let (_, started) = lose_answer(&mut cluster(133, 3), child(STRICT));
    assert_eq!(*started.unwrap_err().code(), Code::DistributedTimeout);
}

#[test]
fn records_that_are_too_large_are_refused() {
    let mut cluster = cluster(134, 1);
    let sized = |bytes: usize| {
        let with = |text: &str| child(&format!(r#", "arguments": {{"text": "{text}"}}"#));
        with(&"x".repeat(bytes - serde_json::to_string(&with("")).unwrap().len()))
    };
    form(&mut cluster);
    let refused = start(&mut cluster, 0, sized(RECORD_BYTES_MAX + 1)).unwrap_err();
    assert_eq!((refused.code(), listed(&cluster, 0)), (&Code::InvalidInput, None));
    assert!(start(&mut cluster, 0, sized(RECORD_BYTES_MAX)).unwrap());
    let refused = ask(&mut cluster, 0, |node| async move {
        let drain = |settings: &mut Redistribution| {
            settings.drained = (0..RECORD_BYTES_MAX / 32)
                .map(|number| format!("n{number:031}").parse().unwrap())
                .collect();
        };
        node.change_redistribution(PATIENCE, drain).await
    });
    assert_eq!(*refused.unwrap_err().code(), Code::InvalidInput);
}
