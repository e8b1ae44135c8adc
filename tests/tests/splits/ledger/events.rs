//! The events of a run. Each ends with all nodes running and all links working.

use std::time::Duration;

use arsenal_cluster::node::Node;
use arsenal_core::limits::RECORD_BYTES_MAX;
use rand::RngExt as _;
use serde_json::json;

use super::{NODES, Run, SECOND, clients::COUNTERS};

/// The events through which no state may be lost.
pub(super) const ORDERLY: [fn(&mut Run); 3] = [drain, leave, move_by_hand];

/// The events through which no acknowledged change may be lost.
pub(super) const FAULTS: [fn(&mut Run); 9] = [
    restart_in_turn,
    restart_all,
    fill_disk,
    fail_sync,
    return_as_old_copy,
    jump_clock,
    part_after_move,
    write_large_records,
    leave_with_children,
];

fn drain(run: &mut Run) {
    let slot = run.any_slot();
    set_drained(run, "supervisor.drain", slot, slot);
    run.until("a drained node is empty", |run| {
        run.cluster.world().node(slot).is_some_and(|node| node.runtime().own_claims().is_empty())
    });
    set_drained(run, "supervisor.undrain", slot, slot);
}

fn set_drained(run: &mut Run, operation: &'static str, slot: usize, through: usize) {
    run.say(format!("{operation} {}", NODES[slot]));
    run.until(operation, |run| run.ask(through, operation, json!({ "node": NODES[slot] })).is_ok());
}

fn leave(run: &mut Run) {
    let slot = run.any_slot();
    leave_within(run, slot, 30 * SECOND);
    run.cluster.world_mut().kill(slot);
    run.go_on(SECOND);
    start(run, slot);
    run.until("the node is back", Run::is_in_step);
}

/// Lets a node leave whose children can go nowhere at that moment. The others must run them while it is away.
fn leave_with_children(run: &mut Run) {
    run.until("all nodes are in step", Run::is_in_step);
    let slot = run.any_slot();
    let others: Vec<usize> = (0..run.plot.nodes).filter(|other| *other != slot).collect();
    for other in &others {
        set_drained(run, "supervisor.drain", *other, slot);
    }
    run.is_busy = false;
    run.go_on(2 * SECOND);
    leave_within(run, slot, SECOND);
    for other in &others {
        set_drained(run, "supervisor.undrain", *other, *other);
    }
    // It answers until its process ends.
    let lingers = run.random.random_range(0..=1) * 7;
    run.go_on(lingers * SECOND);
    run.cluster.world_mut().kill(slot);
    run.until("the children of a node that has left run", |run| run.wrong_processes().is_empty());
    start(run, slot);
}

fn leave_within(run: &mut Run, slot: usize, grace: Duration) {
    run.say(format!("{} leaves within {grace:?}", NODES[slot]));
    let left = run.cluster.begin(slot, |node: &Node| node.leave_within(grace)).expect("it runs");
    run.until("a node has left", |_| left.is_finished());
}

fn move_by_hand(run: &mut Run) {
    let to = run.any_slot();
    move_counters(run, to);
}

fn move_counters(run: &mut Run, to: usize) {
    for (name, _) in COUNTERS {
        let through = run.any_slot();
        let moved =
            run.ask(through, "supervisor.move_child", json!({ "name": name, "node": NODES[to] }));
        run.say(format!("move {name} to {}: {:?}", NODES[to], moved.map(drop)));
    }
}

fn start(run: &mut Run, slot: usize) {
    run.cluster.start(slot).expect("a node starts");
}

/// Kills nodes in the middle of writes, and starts them again at once.
fn restart(run: &mut Run, slots: &[usize]) {
    run.until("the voters decide", Run::is_in_step);
    for _ in 0..12 {
        run.start_new("strict", 0);
        let pause = run.random.random_range(0..=12);
        run.cluster.world_mut().run(Duration::from_millis(pause));
    }
    run.say(format!("kill and start {slots:?}"));
    for slot in slots {
        run.cluster.world_mut().kill(*slot);
    }
    for slot in slots {
        start(run, *slot);
    }
}

fn restart_in_turn(run: &mut Run) {
    (0..run.plot.nodes).for_each(|slot| restart(run, &[slot]));
}

fn restart_all(run: &mut Run) {
    let all: Vec<usize> = (0..run.plot.nodes).collect();
    (0..2).for_each(|_| restart(run, &all));
}

fn fill_disk(run: &mut Run) {
    let slot = run.random.random_range(0..run.plot.voters);
    run.say(format!("the disk of {} is full", NODES[slot]));
    run.cluster.disk(slot).set_full(true);
    let id = format!("store_failing:directory@{}", NODES[slot]);
    run.until("a full disk is a finding", |run| run.findings().contains(&id));
    run.go_on(2 * SECOND);
    run.cluster.disk(slot).set_full(false);
}

fn fail_sync(run: &mut Run) {
    for (slot, name) in NODES.iter().enumerate().take(run.plot.voters) {
        run.say(format!("a sync of {name} fails"));
        run.cluster.disk(slot).fail_next_sync();
        let pause = run.random.random_range(0..=2);
        run.go_on(pause * SECOND);
    }
}

/// Starts a voter from an old copy of its disk, while all others have what it lacks.
fn return_as_old_copy(run: &mut Run) {
    let slot = run.random.random_range(0..run.plot.voters);
    let image = run.cluster.disk(slot).image();
    run.go_on(3 * SECOND);
    run.is_busy = false;
    run.until("all copies are equal", |run| run.ledger.is_idle() && run.is_in_step());
    run.say(format!("{} returns as an old copy", NODES[slot]));
    run.cluster.world_mut().kill(slot);
    run.cluster.disk(slot).put_back(image);
    start(run, slot);
    run.is_busy = true;
    run.until("an old copy has caught up", Run::is_in_step);
}

fn jump_clock(run: &mut Run) {
    let (slot, jump) = (run.any_slot(), Duration::from_hours(2));
    let set = |run: &mut Run, time| {
        let _its_time = run.cluster.world().runtime(slot).expect("it runs").enter();
        run.cluster.world().node(slot).expect("it runs").runtime().clock().compare(time);
    };
    let right = run.cluster.wall_clock();
    let wrong = if run.random.random() { right + jump } else { right - jump };
    run.say(format!("the clock of {} jumps", NODES[slot]));
    set(run, wrong);
    run.go_on(4 * SECOND);
    set(run, run.cluster.wall_clock());
}

fn part_after_move(run: &mut Run) {
    run.until("all nodes are in step", Run::is_in_step);
    let to = run.any_slot();
    move_counters(run, to);
    let alone = run.any_slot();
    let others: Vec<usize> = (0..run.plot.nodes).filter(|slot| *slot != alone).collect();
    run.say(format!("{} is cut off", NODES[alone]));
    run.cluster.world().links().cut(&[alone], &others);
    let time = run.random.random_range(6..=12);
    run.go_on(time * SECOND);
    run.cluster.world().links().heal();
    run.is_busy = false;
    run.until("each child runs once after a partition", |run| run.wrong_processes().is_empty());
}

/// Writes more of the largest records than a frame holds, while one node is away and has to catch up.
fn write_large_records(run: &mut Run) {
    run.until("all nodes are in step", Run::is_in_step);
    let away = run.any_slot();
    run.say(format!("large records while {} is away", NODES[away]));
    run.cluster.world_mut().kill(away);
    for _ in 0..12 {
        run.start_new("strict", RECORD_BYTES_MAX - 1_000);
    }
    run.go_on(4 * SECOND);
    start(run, away);
    run.until("the node has caught up", Run::is_in_step);
}
