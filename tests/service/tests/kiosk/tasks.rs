//! Background tasks: their failures, and their end.

use std::io::{self, Write as _};

use rustix::process::Signal;

use crate::kiosk::Plan;

#[test]
fn a_task_starts_again_after_an_error_and_after_a_panic() {
    let kiosk = Plan::new(&[]).start();
    kiosk.wait_for("data/journal", &"flaky starts\n".repeat(3));
    let log = kiosk.wait_for("output", "it has panicked: out of ink");
    for expected in ["the printer is jammed", "again in 100ms", "again in 200ms", "flaky"] {
        assert!(log.contains(expected), "{expected}: {log}");
    }
    let metrics = kiosk.operate("GET", "/metrics").text;
    assert!(metrics.contains("arsenal_task_failures_total{task=\"flaky\"} 2"), "{metrics}");
    assert!(metrics.contains("arsenal_task_running{task=\"flaky\"} 1"), "{metrics}");
}

#[test]
fn tasks_end_after_the_requests_and_the_last_one_first() {
    let mut kiosk = Plan::new(&[]).start();
    let mut upload = kiosk.begin("POST", "/upload", &[("content-length", "2")]);
    kiosk.wait_for("data/journal", "upload begins");
    kiosk.signal(Signal::TERM);
    kiosk.wait_for("output", "shutting down");
    upload.write_all(b"ab").unwrap();
    assert!(io::read_to_string(upload).unwrap().ends_with("2 bytes"));
    assert_eq!(kiosk.exit_code(), 0);
    assert_eq!(
        kiosk.read("data/journal").replace("flaky starts\n", ""),
        "upload begins\nupload ends\nlast stops\nlast has stopped\nfirst stops\nfirst has stopped\n"
    );
    assert!(!kiosk.read("output").contains("is aborted"));
}

#[test]
fn a_task_that_does_not_end_is_aborted_and_the_others_still_end() {
    let mut kiosk = Plan::new(&[]).variant("stubborn").start();
    kiosk.signal(Signal::TERM);
    assert_eq!(kiosk.exit_code(), 0);
    let log = kiosk.read("output");
    assert!(
        log.lines().any(|line| line.contains("is aborted") && line.contains("stubborn")),
        "{log}"
    );
    assert!(kiosk.read("data/journal").ends_with("first has stopped\n"));
}

#[test]
fn two_tasks_cannot_have_one_name() {
    let (code, output) = Plan::new(&[]).variant("same-task").run();
    assert_eq!((code, output.trim()), (1, "kiosk: two tasks have the name `first`"));
}
