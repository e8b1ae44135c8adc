//! Recognises the kind of thing that a future waits for, by the library functions at the inner end of its stack.

use arsenal_actors::recording::Awaited;
use arsenal_node::findings::WaitKind;

use super::Call;

/// For each kind of wait, the parts of paths that show it, in lower case. The first kind that matches a call is taken.
const PATHS_BY_KIND: [(WaitKind, &[&str]); 7] = [
    (WaitKind::Reply, &["sync::oneshot", "channel::oneshot"]),
    (WaitKind::Channel, &["::mpsc", "::broadcast", "sync::watch", "async_channel", "flume"]),
    (WaitKind::Lock, &["mutex", "rwlock", "semaphore"]),
    (WaitKind::Socket, &["tokio::net", "io::registration", "scheduled_io", "poll_evented"]),
    (WaitKind::Timer, &["time::sleep", "time::interval", "runtime::time"]),
    (WaitKind::Task, &["task::join", "try_read_output", "can_read_output", "tokio::fs"]),
    (WaitKind::Notification, &["sync::notify"]),
];

/// Returns the kind of thing that a future with these calls waits for. The outermost call is first.
///
/// The outermost library function that is recognised decides, because that is what the program has called: a full channel
/// waits for a semaphore inside, but the program waits for the channel.
pub(crate) fn wait_kind(calls: &[&Call]) -> WaitKind {
    let first_library_call = calls.iter().rposition(|call| call.is_own).map_or(0, |own| own + 1);
    let mut library_calls = calls.iter().skip(first_library_call);
    library_calls.find_map(|call| kind_of_call(call)).unwrap_or(WaitKind::Unknown)
}

/// Returns the kind of wait that the path of a library function shows, if it shows any.
fn kind_of_call(call: &Call) -> Option<WaitKind> {
    let path = call.module_path.to_lowercase();
    for (kind, parts) in PATHS_BY_KIND {
        if parts.iter().any(|part| path.contains(part)) {
            return Some(kind);
        }
    }
    None
}

/// Returns what one wait means for the health of its handler.
pub(crate) fn awaited(calls: &[&Call]) -> Awaited {
    let mentions = |part| {
        calls.iter().any(|call| !call.is_own && call.module_path.to_lowercase().contains(part))
    };
    let kind = wait_kind(calls);
    if kind == WaitKind::Timer {
        Awaited::Timer
    } else if kind == WaitKind::Reply && mentions("ractor::rpc") {
        Awaited::Actor
    } else if kind == WaitKind::Lock && (mentions("mutex") || mentions("rwlock")) {
        // A bare semaphore also serves as a pool or a limit of a rate, for which long waits are normal.
        Awaited::Lock
    } else if kind == WaitKind::Socket && mentions("::listener") {
        Awaited::Connection
    } else {
        Awaited::Other
    }
}
