//! The stack of a sleeping thread has the calls that it is in, and none that have returned.
//!
//! The remains of earlier calls depend on the layout of frames, so run it with `--release`, too.

#![cfg(all(target_os = "linux", target_arch = "x86_64"))]
#![expect(clippy::disallowed_methods, reason = "the test waits in real time")]

use std::{
    hint::black_box,
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

use arsenal_core::profiling::{Label, Subject};
use arsenal_stacks::{SleepingThreads, resolve_without_lines};

/// A lock that the test holds, so that another thread can sleep in it.
static LOCK: Mutex<()> = Mutex::new(());

#[test]
fn the_remains_of_earlier_calls_are_no_frames() {
    let _held = LOCK.lock().unwrap();
    let ways_to_sleep: [fn(); 3] =
        [|| thread::sleep(Duration::MAX), || drop(LOCK.lock()), thread::park];
    for (number, sleep) in (1..).zip(ways_to_sleep) {
        let label = Label::of(Subject::Component("sleeper")).with_instance(number);
        thread::spawn(move || {
            let _labelled = label.enter();
            earlier_call(12);
            current_call(sleep);
        });
        let mut threads = SleepingThreads::default();
        let deadline = Instant::now() + Duration::from_secs(30);
        // On its way, the thread may sleep elsewhere for a moment.
        loop {
            let stack = threads.stacks().into_iter().find(|stack| stack.label == label);
            let mut addresses = stack.map_or_default(|stack| stack.addresses.to_vec());
            addresses.sort_unstable();
            let names = format!("{:?}", resolve_without_lines(&addresses));
            // `Timespec` is the type with which the earlier call has read the clock.
            if names.contains("sleeping::current_call") && !names.contains("Timespec") {
                break;
            }
            assert!(Instant::now() < deadline, "way {number}: {names}");
            thread::sleep(Duration::from_millis(10));
        }
    }
}

/// Recurses and reads the clock, which leaves frames below the top of the stack after it has returned.
#[inline(never)]
fn earlier_call(depth: u32) {
    match depth.checked_sub(1) {
        Some(depth) => earlier_call(depth),
        None => _ = black_box(Instant::now()),
    }
    black_box(depth);
}

/// Sleeps with a large variable that is not written yet, and so still holds the frames of the earlier call.
#[inline(never)]
fn current_call(sleep: fn()) {
    sleep();
    black_box(&mut [0_u8; 2048]);
}
