//! The findings about children.

use arsenal_cluster::{handle::Handle, process::ProcessTrouble, simulation::SimulatedCluster};

use super::{
    PATIENCE, ask,
    children::{Count, all_run_once, running, start},
    cluster,
    handover::{SECOND, counters, is_moving, leader, look, prefer},
};

#[test]
fn children_behind_a_cut_link_are_not_missing() {
    let mut cluster = cluster(120, 3);
    let names = counters(&mut cluster, 12, 2);
    start(&mut cluster, "homeless", r#", "placement": {"nodes": ["z"]}"#);
    let leads = leader(&cluster);
    cluster.world().links().cut(&[(leads + 1) % 3], &[(leads + 2) % 3]);
    cluster.world_mut().run(20 * SECOND);
    assert!(all_run_once(&cluster, &names));
    for slot in 0..3 {
        let missing = look(&cluster, slot, |node| node.missing_children());
        let missing: Vec<_> = missing.iter().map(|(_, row)| row.name.as_str()).collect();
        assert_eq!(missing, ["homeless"], "node {slot}");
    }
}

#[test]
fn a_hung_child_that_is_to_move_is_stuck_and_never_paused() {
    let mut cluster = cluster(121, 3);
    start(&mut cluster, "hung", r#", "preferred_node": "a""#);
    assert!(cluster.run_until(PATIENCE, |cluster| running(cluster, "hung") == [0]));
    ask(&mut cluster, 0, |_| async {
        Handle::named("hung".parse().unwrap()).send(Count::Hang(60)).await
    })
    .unwrap();
    prefer(&mut cluster, "hung", 1);
    let troubles = |cluster: &mut SimulatedCluster| {
        assert!(cluster.run_until(PATIENCE, |cluster| is_moving(cluster, 0, "hung")));
        cluster.world_mut().run(SECOND / 10);
        let found =
            ask(cluster, 0, |node| async move { node.processes().troubles().await.unwrap() });
        found.unhealthy.into_iter().map(|group| group.trouble).collect::<Vec<_>>()
    };
    assert_eq!(troubles(&mut cluster), []);
    cluster.world_mut().run(7 * SECOND);
    let later = troubles(&mut cluster);
    assert!(matches!(later[..], [ProcessTrouble::Stuck { .. }]), "{later:?}");
}
