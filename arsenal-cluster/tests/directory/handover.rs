//! Children that change their nodes: by hand, by a drain, or because their node leaves.

use std::{sync::Arc, time::Duration};

use arsenal_cluster::{
    directory::names::NameClass,
    handle::Handle,
    network::sim::LinkConditions,
    node::{GRACE_DEFAULT, NameRequest, NodeRuntime},
    process::{self, MessageMode, MessageRequest, ProcessAddress},
    simulation::{SimulatedCluster, ended},
    supervisor::{ChildState, DesiredChild, Redistribution},
};
use futures_util::future::join_all;

use super::{
    PATIENCE, ask,
    children::{Count, add, all_run_once, child, running, start},
    cluster, cluster_of,
};

pub(super) const STRICT: &str = r#", "class": "strict""#;

pub(super) const SECOND: Duration = Duration::from_secs(1);

/// Returns what a node sees now.
pub(super) fn look<T>(
    cluster: &SimulatedCluster,
    slot: usize,
    look: impl FnOnce(&Arc<NodeRuntime>) -> T,
) -> T {
    let _its_time = cluster.world().runtime(slot).unwrap().enter();
    look(cluster.world().node(slot).unwrap().runtime())
}

/// Waits until all nodes have a lease.
pub(super) fn form(cluster: &mut SimulatedCluster) {
    let has_lease = |node: &Arc<NodeRuntime>| node.directory().agreement().session().is_some();
    let slots = 0..cluster.world().len();
    assert!(
        cluster.run_until(PATIENCE, |cluster| slots
            .clone()
            .all(|slot| look(cluster, slot, has_lease)))
    );
}

pub(super) fn leader(cluster: &SimulatedCluster) -> usize {
    (0..3).find(|slot| look(cluster, *slot, |node| node.directory().agreement().leads())).unwrap()
}

/// Starts counters, of which one in `strict_one_in` is strict. Each counts 1.
pub(super) fn counters(
    cluster: &mut SimulatedCluster,
    count: usize,
    strict_one_in: usize,
) -> Vec<String> {
    form(cluster);
    let names: Vec<String> = (0..count).map(|number| format!("child-{number}")).collect();
    let all = names.clone();
    ask(cluster, 0, |node| async move {
        let starts = all
            .iter()
            .enumerate()
            .map(async |(number, name)| {
                let child = child(if number % strict_one_in == 0 { STRICT } else { "" });
                assert!(node.start_child(name.parse().unwrap(), child, PATIENCE).await.unwrap());
                node.started_child(&name.parse().unwrap(), PATIENCE).await.unwrap();
                Handle::named(name.parse().unwrap()).send(Count::Add(1)).await.unwrap();
            })
            .collect::<Vec<_>>();
        join_all(starts).await;
    });
    names
}

/// Returns the counters that do not have this count.
fn miscounted(
    cluster: &mut SimulatedCluster,
    slot: usize,
    names: &[String],
    count: u64,
) -> Vec<String> {
    let names = names.to_vec();
    ask(cluster, slot, |_| async move {
        let totals = names.into_iter().map(|name| async move {
            let total = Handle::named(name.parse().unwrap()).call(Count::Total, 5 * SECOND).await;
            (total != Ok(count)).then(|| format!("{name}: {total:?}"))
        });
        join_all(totals).await.into_iter().flatten().collect()
    })
}

pub(super) fn prefer(cluster: &mut SimulatedCluster, name: &str, slot: usize) {
    let (name, target) = (name.parse().unwrap(), cluster.world().name(slot).cloned());
    ask(cluster, 0, |node| async move {
        let prefer = |child: &mut DesiredChild| child.preferred_node.clone_from(&target);
        node.change_child(&name, PATIENCE, prefer).await.unwrap();
    });
}

pub(super) fn is_moving(cluster: &SimulatedCluster, slot: usize, name: &str) -> bool {
    let row = look(cluster, slot, |node| node.child(&name.parse().unwrap())).unwrap();
    row.report.is_some_and(|report| report.state == ChildState::Moving)
}

fn drain_only(cluster: &mut SimulatedCluster, slots: &[usize]) {
    let nodes: Vec<_> =
        slots.iter().map(|slot| cluster.world().name(*slot).unwrap().clone()).collect();
    ask(cluster, 0, |node| async move {
        let drain =
            |settings: &mut Redistribution| settings.drained = nodes.iter().cloned().collect();
        node.change_redistribution(PATIENCE, drain).await.unwrap();
    });
}

fn leave(cluster: &mut SimulatedCluster, slot: usize, grace: Duration) {
    cluster.ask(slot, PATIENCE, |node| node.leave_within(grace)).unwrap();
}

fn slow(cluster: &SimulatedCluster, one: usize, other: usize, ms: u64) {
    let delay = Duration::from_millis(ms);
    cluster.world().links().set(one, other, LinkConditions { delay, ..LinkConditions::default() });
}

/// Starts four nodes. Node `d` does not vote, and gets the decisions later than the answers of the leader.
fn cluster_with_laggard(seed: u64) -> SimulatedCluster {
    let mut cluster = cluster(seed, 4);
    form(&mut cluster);
    // It follows another voter from now on.
    let leads = leader(&cluster);
    cluster.world().links().cut(&[leads], &[3]);
    cluster.world_mut().run(3 * SECOND);
    cluster.world().links().heal();
    cluster.world_mut().run(2 * SECOND);
    form(&mut cluster);
    for voter in (0..3).filter(|voter| *voter != leads) {
        slow(&cluster, voter, 3, 60);
    }
    cluster
}

#[test]
fn a_child_that_was_moved_by_hand_runs_once_after_a_partition() {
    for seed in 0..4 {
        let mut cluster = cluster(100 + seed, 3);
        let names: Vec<String> = (0..4).map(|number| format!("child-{number}")).collect();
        for name in &names {
            start(&mut cluster, name, "");
            prefer(&mut cluster, name, 0);
        }
        let run_on = |slots: &'static [usize]| {
            let names = names.clone();
            move |cluster: &SimulatedCluster| {
                names.iter().all(|name| running(cluster, name) == slots)
            }
        };
        assert!(cluster.run_until(PATIENCE, run_on(&[0])));
        cluster.world_mut().run(SECOND);
        for name in &names {
            assert_eq!(add(&mut cluster, 0, name, 1), Ok(1));
        }
        cluster.world().links().partition(&[vec![0, 1], vec![2]]);
        assert!(cluster.run_until(PATIENCE, run_on(&[0, 2])));
        cluster.world().links().heal();
        assert!(cluster.run_until(PATIENCE, run_on(&[0])), "seed {seed}");
        assert_eq!(miscounted(&mut cluster, 0, &names, 1), [""; 0], "the older ones stay");
    }
}

#[test]
fn strict_children_keep_their_state_on_a_node_that_learns_of_moves_late() {
    let mut cluster = cluster_with_laggard(110);
    let names = counters(&mut cluster, 40, 1);
    for (drained, free) in [(&[0, 1, 2][..], &[3][..]), (&[3], &[0, 1, 2])] {
        drain_only(&mut cluster, drained);
        let have_moved = |cluster: &SimulatedCluster| {
            names
                .iter()
                .all(|name| matches!(running(cluster, name)[..], [slot] if free.contains(&slot)))
        };
        assert!(cluster.run_until(PATIENCE, have_moved));
        cluster.world_mut().run(2 * SECOND);
        assert_eq!(miscounted(&mut cluster, 0, &names, 1), [""; 0]);
    }
}

#[test]
fn a_process_acts_for_a_strict_name_as_soon_as_it_has_got_it() {
    let mut cluster = cluster_with_laggard(111);
    start(&mut cluster, "owner", r#", "placement": {"nodes": ["d"]}"#);
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "owner") == [3]));
    let total = ask(&mut cluster, 3, |node| async move {
        let cell = node.processes().find(&ProcessAddress::Name("owner".parse().unwrap())).unwrap();
        let (scope, name) = super::name("lock");
        let request = NameRequest {
            scope: scope.clone(),
            name: name.clone(),
            class: NameClass::Strict,
            value: None,
        };
        let entry = node.register_name(&cell, request, PATIENCE).await.unwrap();
        assert_eq!(node.directory().agreement().may_act(&scope, &name), Some(entry.stamp));
        Handle::named(name).call(Count::Total, SECOND).await
    });
    assert_eq!(total, Ok(0));
}

#[test]
fn no_count_is_lost_while_nodes_are_drained_and_leave_in_turn() {
    let mut cluster = cluster(112, 3);
    let names = counters(&mut cluster, 12, 2);
    let mut count = 1;
    for round in 0..6 {
        let (slot, via) = (round % 3, (round + 1) % 3);
        // The third node hears of the new claims long after the end of the old ones.
        slow(&cluster, via, (round + 2) % 3, 40);
        let all = names.clone();
        let adding = cluster
            .begin(via, |_| async move {
                let adds = all.into_iter().map(|name| async move {
                    for _ in 0..50 {
                        Handle::named(name.parse().unwrap()).send(Count::Add(1)).await.unwrap();
                        tokio::time::sleep(SECOND / 500).await;
                    }
                });
                join_all(adds).await;
            })
            .unwrap();
        count += 50;
        if round < 3 {
            drain_only(&mut cluster, &[slot]);
        } else {
            leave(&mut cluster, slot, GRACE_DEFAULT);
            cluster.world_mut().kill(slot);
        }
        assert!(cluster.run_until(PATIENCE, |_| adding.is_finished()));
        assert_eq!(ended(adding), Some(()), "round {round}");
        cluster.world().links().set_all(LinkConditions::default());
        cluster.start(slot).unwrap();
        form(&mut cluster);
        drain_only(&mut cluster, &[]);
        cluster.world_mut().run(2 * SECOND);
        assert!(all_run_once(&cluster, &names), "round {round}");
        assert_eq!(miscounted(&mut cluster, via, &names, count), [""; 0], "round {round}");
    }
}

#[test]
fn a_node_hands_hundreds_of_children_over_in_a_moment() {
    let mut cluster = cluster(113, 3);
    let names = counters(&mut cluster, 900, 10);
    cluster
        .world()
        .links()
        .set_all(LinkConditions { delay: SECOND / 50, ..LinkConditions::default() });
    drain_only(&mut cluster, &[1]);
    let is_empty =
        |cluster: &SimulatedCluster| look(cluster, 1, |node| node.processes().names().is_empty());
    assert!(cluster.run_until(SECOND, is_empty));
    leave(&mut cluster, 2, 3 * SECOND);
    cluster.world_mut().kill(2);
    assert_eq!(miscounted(&mut cluster, 0, &names, 1), [""; 0]);
}

#[test]
fn children_that_did_not_move_in_time_are_taken_over() {
    let mut cluster = cluster(114, 3);
    let mut names = counters(&mut cluster, 12, 4);
    for (name, restart) in [("once", "temporary"), ("until-done", "transient")] {
        start(&mut cluster, name, &format!(r#", "restart": "{restart}", "preferred_node": "c""#));
        assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, name) == [2]));
        names.push(name.to_owned());
    }
    // They can go nowhere.
    drain_only(&mut cluster, &[0, 1]);
    leave(&mut cluster, 2, SECOND);
    drain_only(&mut cluster, &[]);
    // A node that has left still answers until its process ends.
    cluster.world_mut().run(7 * SECOND);
    cluster.world_mut().kill(2);
    assert!(cluster.run_until(PATIENCE, |cluster| all_run_once(cluster, &names)));
    cluster.world_mut().run(SECOND);
    for slot in [0, 1] {
        let state = look(&cluster, slot, |node| node.supervisor_state());
        assert_eq!((state.children, state.running), (names.len(), names.len()));
        let rows = look(&cluster, slot, |node| node.children_after(None, usize::MAX, |_| true));
        assert!(
            rows.iter().all(|row| row.node.as_ref().is_some_and(|node| node.as_str() != "c")),
            "{rows:?}"
        );
    }
}

#[test]
fn a_child_that_ends_during_a_move_that_fails_is_restarted() {
    let mut cluster = cluster(115, 3);
    start(&mut cluster, "frail", r#", "preferred_node": "a""#);
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "frail") == [0]));
    let target = if leader(&cluster) == 1 { 2 } else { 1 };
    cluster.world_mut().freeze(target);
    prefer(&mut cluster, "frail", target);
    cluster.world_mut().run(SECOND / 10);
    assert!(is_moving(&cluster, 0, "frail"));
    ask(&mut cluster, 0, |node| async move {
        node.processes().find(&ProcessAddress::Name("frail".parse().unwrap())).unwrap().kill();
    });
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "frail").is_empty()));
    cluster.world_mut().kill(target);
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "frail") == [0]));
}

#[test]
fn a_strict_child_does_not_start_again_on_a_node_that_learns_late_that_it_has_gone() {
    let mut cluster = cluster_with_laggard(117);
    start(&mut cluster, "nomad", r#", "class": "strict", "preferred_node": "d""#);
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "nomad") == [3]));
    let leads = leader(&cluster);
    prefer(&mut cluster, "nomad", leads);
    assert!(cluster.run_until(PATIENCE, |cluster| is_moving(cluster, 3, "nomad")));
    for voter in (0..3).filter(|voter| *voter != leads) {
        cluster.world().links().stall(voter, 3);
    }
    assert!(cluster.run_until(SECOND, |cluster| running(cluster, "nomad") == [leads]));
    assert!(!cluster.run_until(3 * SECOND, |cluster| running(cluster, "nomad") != [leads]));
}

#[test]
fn a_node_that_learns_of_a_move_late_does_not_send_the_child_back() {
    let mut cluster = cluster_with_laggard(120);
    let leads = leader(&cluster);
    start(&mut cluster, "nomad", "");
    prefer(&mut cluster, "nomad", leads);
    cluster.world_mut().run(SECOND);
    assert_eq!(running(&cluster, "nomad"), [leads]);
    for voter in (0..3).filter(|voter| *voter != leads) {
        cluster.world().links().stall(voter, 3);
    }
    prefer(&mut cluster, "nomad", 3);
    assert!(cluster.run_until(SECOND, |cluster| running(cluster, "nomad") == [3]));
    assert!(!cluster.run_until(3 * SECOND, |cluster| running(cluster, "nomad").contains(&leads)));
}

#[test]
fn the_answer_to_a_call_that_was_passed_on_names_the_process_that_replied() {
    for class in ["", STRICT] {
        let mut cluster = cluster(119, 3);
        start(&mut cluster, "nomad", &format!(r#"{class}, "preferred_node": "b""#));
        assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "nomad") == [1]));
        let delay = Duration::from_millis(50);
        cluster.world().links().set_all(LinkConditions { delay, ..LinkConditions::default() });
        prefer(&mut cluster, "nomad", 2);
        assert!(cluster.run_until(PATIENCE, |cluster| is_moving(cluster, 1, "nomad")));
        let called = cluster.ask(1, PATIENCE, |node| {
            let context = node.parts().own_context(PATIENCE);
            let message = serde_json::from_str(r#""total""#).unwrap();
            let request = MessageRequest { message, mode: MessageMode::Call, timeout: PATIENCE };
            let address = ProcessAddress::Name("nomad".parse().unwrap());
            async move { process::message(&context, &address, request).await }
        });
        assert_eq!(called.unwrap().unwrap().pid.node.as_str(), "c", "{class}");
    }
}

#[test]
fn a_node_that_hears_of_a_new_claim_late_does_not_start_the_child() {
    let mut cluster = cluster_with_laggard(118);
    let leads = leader(&cluster);
    drain_only(&mut cluster, &[(leads + 1) % 3, (leads + 2) % 3, 3]);
    cluster.world_mut().run(SECOND);
    let names = counters(&mut cluster, 16, usize::MAX);
    drain_only(&mut cluster, &[]);
    cluster.world_mut().run(SECOND);
    for name in &names {
        prefer(&mut cluster, name, (leads + 1) % 3);
        assert!(
            !cluster.run_until(SECOND / 4, |cluster| running(cluster, name).contains(&3)),
            "{name}"
        );
    }
}

#[test]
fn children_avoid_a_node_without_their_blueprint() {
    let mut cluster = cluster_of(116, 3, |node, builder| {
        let builder = builder.voters(["a", "b", "c"].map(|name| name.parse().unwrap()));
        if node == "c" { builder.without_blueprints(&["tally"]) } else { builder }
    });
    let names = counters(&mut cluster, 20, 2);
    cluster.world_mut().kill(0);
    let on_b = |cluster: &SimulatedCluster| names.iter().all(|name| running(cluster, name) == [1]);
    assert!(cluster.run_until(PATIENCE, on_b));
    cluster.world_mut().kill(1);
    let why = |cluster: &SimulatedCluster| {
        look(cluster, 2, |node| node.child(&"child-1".parse().unwrap())).unwrap()
    };
    assert!(cluster.run_until(PATIENCE, |cluster| why(cluster).desired_node.is_none()));
    cluster.world_mut().run(2 * SECOND);
    assert_eq!(why(&cluster).node, None);
}
