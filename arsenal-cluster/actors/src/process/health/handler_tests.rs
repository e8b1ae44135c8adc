//! The verdicts on handlers of each shape, healthy and hanging.

use HandlerCase::*;
use HealthStatus::{Critical, Warning};

use super::*;

const UNDECLARED: HandlerRule = HandlerRule {
    general: Threshold { warning: 5_000, critical: 30_000 },
    duration: Expectation::None,
    silence: None,
};

const ENDLESS: HandlerRule =
    HandlerRule { duration: Expectation::Declared(TimeLimit::Endless), ..UNDECLARED };

const fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// Returns a handler that was never woken.
fn waiting(for_s: u64, awaited: Awaited) -> Progress {
    Progress { duration: seconds(for_s), silence: seconds(for_s), awaited, ..Progress::default() }
}

/// Returns a handler that was woken each second for an hour.
fn reader(silent_s: u64, awaited: Awaited) -> Progress {
    let duration = seconds(3_600 + silent_s);
    Progress {
        duration,
        wake_ups: 3_600,
        longest_silence: seconds(1),
        ..waiting(silent_s, awaited)
    }
}

fn verdict(rule: HandlerRule, handler: Progress) -> Option<(HandlerCase, HealthStatus)> {
    rule.judge(&handler).map(|verdict| (verdict.case, verdict.status))
}

#[test]
fn time_alone_is_never_critical() {
    for (handler, case) in [
        (waiting(9_000, Awaited::Timer), Timed),
        (waiting(9_000, Awaited::Actor), AwaitsActor),
        (waiting(9_000, Awaited::LockInUse), LockInUse),
        (waiting(9_000, Awaited::Other), Silent),
        (waiting(9_000, Awaited::Unknown), Silent),
        (reader(0, Awaited::Unknown), Progressing),
        (Progress { blocks: true, ..reader(2, Awaited::Unknown) }, Progressing),
        (reader(2, Awaited::Lock), Progressing),
        (reader(9_000, Awaited::Other), FellSilent),
    ] {
        assert_eq!(verdict(UNDECLARED, handler), Some((case, Warning)));
        assert!(UNDECLARED.judge(&handler).unwrap().may_be_healthy());
    }
}

#[test]
fn a_lock_without_a_holder_and_a_blocked_thread_are_critical_also_in_an_endless_handler() {
    for rule in [UNDECLARED, ENDLESS] {
        assert!(rule.judge(&reader(9_000, Awaited::Lock)).unwrap().may_be_healthy());
        assert_eq!(verdict(rule, reader(29, Awaited::Lock)), Some((Locked, Warning)));
        assert_eq!(verdict(rule, reader(30, Awaited::Lock)), Some((Locked, Critical)));
        let blocking = Progress { blocks: true, ..reader(30, Awaited::Unknown) };
        assert_eq!(verdict(rule, blocking), Some((Blocking, Critical)));
    }
}

#[test]
fn a_usual_time_is_no_finding() {
    let job = |for_s| Progress { usual_duration: seconds(120), ..waiting(for_s, Awaited::Lock) };
    assert_eq!(verdict(UNDECLARED, job(240)), None);
    assert_eq!(verdict(UNDECLARED, job(241)), Some((Locked, Critical)));
    let pause = Progress { usual_silence: seconds(600), ..reader(900, Awaited::Other) };
    assert_eq!(verdict(ENDLESS, pause), None);
}

#[test]
fn the_general_threshold_counts_from_the_end_of_a_limit() {
    let rule = HandlerRule { duration: Expectation::Declared(seconds(300).into()), ..UNDECLARED };
    let after = |for_s| verdict(rule, waiting(for_s, Awaited::Timer));
    assert_eq!(
        [304, 305, 330].map(after),
        [None, Some((Overdue, Warning)), Some((Overdue, Critical))]
    );
}

#[test]
fn below_the_critical_threshold_of_its_type_a_handler_may_be_healthy() {
    let threshold = Threshold { warning: 10_000, critical: 600_000 };
    let rule = HandlerRule { duration: Expectation::Threshold(threshold), ..UNDECLARED };
    let after =
        |for_s| rule.judge(&waiting(for_s, Awaited::Timer)).map(HandlerVerdict::may_be_healthy);
    assert_eq!([9, 599, 600].map(after), [None, Some(true), Some(false)]);
}

#[test]
fn an_endless_handler_may_be_silent_unless_it_had_a_rhythm_or_has_a_limit() {
    let after_a_burst =
        Progress { wake_ups: 500, duration: seconds(902), ..waiting(900, Awaited::Other) };
    assert_eq!(verdict(ENDLESS, after_a_burst), None);
    assert_eq!(verdict(ENDLESS, reader(29, Awaited::Other)), None);
    assert_eq!(verdict(ENDLESS, reader(30, Awaited::Other)), Some((FellSilent, Warning)));

    let limited = HandlerRule { silence: Some(seconds(60).into()), ..ENDLESS };
    assert_eq!(verdict(limited, reader(60, Awaited::Other)), None);
    assert_eq!(verdict(limited, after_a_burst), Some((SilentTooLong, Critical)));
    let unlimited = HandlerRule { silence: Some(TimeLimit::Endless), ..ENDLESS };
    assert_eq!(verdict(unlimited, reader(9_000, Awaited::Nothing)), None);
}

#[test]
fn a_handler_that_nothing_can_wake_hangs_unless_it_is_endless() {
    let judged = |rule: HandlerRule, for_s| {
        rule.judge(&waiting(for_s, Awaited::Nothing))
            .map(|verdict| (verdict.status, verdict.may_be_healthy()))
    };
    assert_eq!(judged(UNDECLARED, 4), None);
    assert_eq!(judged(UNDECLARED, 30), Some((Critical, false)));
    assert_eq!(judged(ENDLESS, 9_000), Some((Warning, true)));
}

#[test]
fn an_endless_handler_that_waits_within_the_program_is_reported() {
    assert_eq!(verdict(ENDLESS, waiting(900, Awaited::Actor)), Some((AwaitsActor, Warning)));
    assert_eq!(verdict(ENDLESS, waiting(900, Awaited::LockInUse)), Some((LockInUse, Warning)));
}

#[test]
fn a_listener_without_clients_is_no_finding() {
    for rule in [UNDECLARED, ENDLESS] {
        assert_eq!(verdict(rule, reader(9_000, Awaited::Connection)), None);
    }
}
