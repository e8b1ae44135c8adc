//! A node that dies while it starts a share.

use std::{fs, path::Path, time::Duration};

use serde_json::json;
use tempfile::TempDir;

use super::{Lab, definition};

/// Starts nodes of which `b` has a folder, and a sandbox on `b` whose start takes this long.
fn lab(start_ms: u64) -> (Lab, TempDir, String) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_owned();
    let lab = Lab::with(
        move |slot, builder| if slot == 1 { builder.data_folder(&path) } else { builder },
    );
    let mut lab = lab.started();
    let children = json!([{ "blueprint": "brood", "arguments": { "start_ms": start_ms } }]);
    let id = lab.create(0, definition(1, &json!({ "nodes": ["b"], "children": children })));
    lab.0.world_mut().kill(1);
    lab.0.start(1).unwrap();
    (lab, folder, id)
}

/// Lets `b` die so long after it began to start the share, and starts it again.
fn die_in_start(lab: &mut Lab, folder: &Path, id: &str, after: Duration) {
    let mark = folder.join("starting").join(id);
    let before = fs::read(&mark).ok();
    lab.until("the share starts", |_| fs::read(&mark).ok() != before);
    lab.pass(after);
    // A simulated node runs its destructors when it is killed; a real one does not.
    let left = fs::read(&mark).unwrap();
    lab.0.world_mut().kill(1);
    fs::write(&mark, left).unwrap();
    lab.0.start(1).unwrap();
}

fn assert_stopped_until_restart(lab: &mut Lab, id: &str) {
    for _ in 0..2 {
        lab.pass(Duration::from_secs(15));
        let found = lab.until_found();
        assert!(found["evidence"].to_string().contains("died while it was starting"), "{found}");
        assert_eq!((lab.processes(), lab.state(id)), ([0; 3], json!("degraded")));
        lab.0.world_mut().kill(1);
        lab.0.start(1).unwrap();
    }
    lab.pass(Duration::from_secs(7));
    let found = lab.until_found();
    lab.restart_as_advised(&found);
    assert_eq!((lab.processes(), lab.findings()), ([0, 1, 0], Vec::new()));
    lab.0.world_mut().kill(1);
    lab.0.start(1).unwrap();
    lab.until("it starts by itself again", |lab| lab.processes() == [0, 1, 0]);
}

#[test]
fn a_share_during_whose_long_start_the_node_died_waits_for_a_restart() {
    let (mut lab, folder, id) = lab(3_000);
    die_in_start(&mut lab, folder.path(), &id, Duration::from_secs(2));
    assert_stopped_until_restart(&mut lab, &id);
}

#[test]
fn a_death_in_the_first_moment_has_to_repeat() {
    let (mut lab, folder, id) = lab(600);
    die_in_start(&mut lab, folder.path(), &id, Duration::ZERO);
    lab.until("one death is a coincidence", |lab| lab.processes() == [0, 1, 0]);
    lab.0.world_mut().kill(1);
    lab.0.start(1).unwrap();
    for _ in 0..3 {
        die_in_start(&mut lab, folder.path(), &id, Duration::ZERO);
    }
    assert_stopped_until_restart(&mut lab, &id);
}
