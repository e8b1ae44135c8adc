//! The events of a run, each about one node. Each ends with all nodes running and all links working.

use std::sync::Arc;

use arsenal_cluster::node::Node;
use rand::RngExt as _;

use super::{NODES, Run, SECOND};

pub(super) const ORDERLY: [fn(&mut Run, usize); 2] = [drain, restart_in_order];
pub(super) const KILLS: [fn(&mut Run, usize); 2] = [kill_with_backlog, kill_in_drain];
pub(super) const CUTS: [fn(&mut Run, usize); 5] =
    [isolate_with_backlog, isolate_in_drain, reset_in_drain, cut_one_link, freeze];

fn drain(run: &mut Run, slot: usize) {
    while_drained(run, slot, |run| {
        run.until(|run| {
            let runtime = run.cluster.world().node(slot)?.runtime();
            let counts =
                runtime.directory().names().count_by_node(&"arsenal/entities".parse().unwrap());
            let left = counts.get(&runtime.me().id.name).filter(|count| **count > 0)?;
            Some(format!("a drained node has {left} entities"))
        });
    });
}

fn restart_in_order(run: &mut Run, slot: usize) {
    run.say(format_args!("{} restarts in order", NODES[slot]));
    run.fill_mailboxes(5);
    run.leaving = Some(slot);
    let left = run.cluster.begin(slot, Node::leave).unwrap();
    run.until(|_| (!left.is_finished()).then(|| String::from("a node does not leave")));
    run.cluster.world_mut().kill(slot);
    run.go_on_for_ms(100, 1_000);
    run.cluster.start(slot).unwrap();
    run.leaving = None;
}

fn kill_with_backlog(run: &mut Run, slot: usize) {
    run.fill_mailboxes(3);
    kill(run, slot);
}

fn kill_in_drain(run: &mut Run, slot: usize) {
    let drained = run.any_slot();
    while_drained(run, drained, |run| {
        until_about_a_move(run);
        kill(run, slot);
    });
}

fn isolate_with_backlog(run: &mut Run, slot: usize) {
    // More than a lease lasts.
    run.fill_mailboxes(12);
    isolate(run, slot);
}

fn isolate_in_drain(run: &mut Run, slot: usize) {
    let drained = run.any_slot();
    while_drained(run, drained, |run| {
        until_about_a_move(run);
        isolate(run, slot);
    });
}

/// Resets connections again and again, so that moves and forwarded messages lose their answers.
fn reset_in_drain(run: &mut Run, slot: usize) {
    while_drained(run, slot, |run| {
        run.say(format_args!("its connections are reset"));
        until_about_a_move(run);
        for _ in 0..10 {
            let other = other_than(run, slot);
            run.cluster.world().reset(slot, other);
            run.go_on_for_ms(10, 200);
        }
    });
}

fn cut_one_link(run: &mut Run, slot: usize) {
    let other = other_than(run, slot);
    run.say(format_args!("{} does not reach {}", NODES[slot], NODES[other]));
    run.fill_mailboxes(8);
    run.cluster.world().links().cut_one_way(&[slot], &[other]);
    run.go_on_for_ms(1_000, 6_000);
    run.cluster.world().links().heal();
}

fn freeze(run: &mut Run, slot: usize) {
    run.say(format_args!("{} is frozen", NODES[slot]));
    run.fill_mailboxes(8);
    run.cluster.world_mut().freeze(slot);
    run.go_on_for_ms(1_000, 6_000);
    run.cluster.world_mut().thaw(slot);
}

fn kill(run: &mut Run, slot: usize) {
    run.say(format_args!("{} is killed", NODES[slot]));
    run.journal.lock().killed(slot);
    run.cluster.world_mut().kill(slot);
    run.go_on_for_ms(0, 3_500);
    run.cluster.start(slot).unwrap();
}

fn isolate(run: &mut Run, slot: usize) {
    run.say(format_args!("{} is cut off", NODES[slot]));
    let all: Vec<usize> = (0..run.cluster.world().len()).collect();
    run.cluster.world().links().cut(&[slot], &all);
    run.go_on_for_ms(1_000, 7_000);
    run.cluster.world().links().heal();
}

fn other_than(run: &mut Run, slot: usize) -> usize {
    let count = run.cluster.world().len();
    (slot + run.random.random_range(1..count)) % count
}

/// Waits for the first moves of a drain, or for those of the entities with a backlog.
fn until_about_a_move(run: &mut Run) {
    if run.random.random() {
        run.go_on_for_ms(0, 60);
    } else {
        run.go_on_for_ms(500, 900);
    }
}

fn while_drained(run: &mut Run, slot: usize, meanwhile: impl FnOnce(&mut Run)) {
    run.say(format_args!("{} is drained", NODES[slot]));
    run.fill_mailboxes(6);
    set_drained(run, slot, true);
    meanwhile(run);
    set_drained(run, slot, false);
}

fn set_drained(run: &mut Run, slot: usize, is_drained: bool) {
    let change = |node: &Node| {
        let runtime = Arc::clone(node.runtime());
        async move {
            let drained = || is_drained.then(|| runtime.me().id.name.clone()).into_iter().collect();
            while runtime
                .change_redistribution(SECOND, |settings| settings.drained = drained())
                .await
                .is_err()
            {
                tokio::time::sleep(SECOND / 10).await;
            }
        }
    };
    let changed = run.cluster.begin(slot, change).unwrap();
    // In the smallest steps at first, so that the next event can meet the first moves.
    for _ in 0..20 {
        if !changed.is_finished() {
            run.go_on(super::TICK);
        }
    }
    run.until(|_| {
        (!changed.is_finished()).then(|| String::from("the voters do not decide on a drain"))
    });
}
