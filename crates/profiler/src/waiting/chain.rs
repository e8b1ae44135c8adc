//! Joins the waits of actors that wait for each other's replies into one stack, and describes it in a sentence. Pure.

use std::fmt::Write as _;

use arsenal_core::process::ProcessId;
use arsenal_node::findings::{Wait, WaitKind, WaitStack};

use super::NodeWaits;

/// Maximum number of handlers in one stack.
pub(crate) const CHAIN_HANDLERS_MAX: usize = 8;

/// All waits of one handler or operation.
#[derive(Clone, Copy)]
struct HandlerWaits<'a> {
    /// The waits. Timers come last, because a timer beside another wait is only the time limit of that wait.
    waits: &'a [Wait],
    /// The note of the node that has reported the waits.
    note: Option<&'a String>,
}

/// Returns the stack that begins with the first handler whose first wait passes `is_start`, and continues in its callees.
///
/// Returns `None` if no node has reported such a handler.
pub(crate) fn chain_of_waits(
    nodes: &[&NodeWaits],
    is_start: impl Fn(&Wait) -> bool,
) -> Option<WaitStack> {
    let mut handler = find_handler(nodes, is_start)?;
    let mut stack = WaitStack::default();
    for position in 0..CHAIN_HANDLERS_MAX {
        let main_wait = handler.main_wait()?;
        // The sentence around the summary has the first handler as its subject, so only the callees are named.
        if position > 0 {
            let pid = main_wait.pid.as_ref().map_or_default(ProcessId::to_string);
            let _written = write!(stack.summary, " → {} {pid} ", main_wait.handler);
        }
        stack.summary += &describe_wait(main_wait);
        stack.waits.extend_from_slice(handler.waits);
        if stack.note.is_none() {
            stack.note = handler.note.cloned();
        }

        let Some(callee) = &main_wait.callee else { return Some(stack) };
        let is_of_callee = |wait: &Wait| wait.pid.as_ref() == Some(callee);
        let closes_cycle = stack.waits.iter().any(is_of_callee);
        match find_handler(nodes, is_of_callee) {
            Some(callee_handler) if !closes_cycle => handler = callee_handler,
            // The callee is in the stack already, as in a deadlock, or no node has reported its waits.
            Some(_) | None => {
                let _written = write!(stack.summary, " → {callee}");
                return Some(stack);
            }
        }
    }
    stack.summary += " → …";
    Some(stack)
}

/// Describes the first of these processes that waits at a place which `stack` does not show.
///
/// A finding has one stack for many processes. This keeps a second cause among them from being overlooked.
pub(super) fn describe_other_cause(
    nodes: &[&NodeWaits],
    processes: &[ProcessId],
    stack: &WaitStack,
) -> Option<String> {
    for pid in processes {
        let handler = find_handler(nodes, |wait| wait.pid.as_ref() == Some(pid));
        let Some(wait) = handler.and_then(|handler| handler.waits.first()) else { continue };
        // A wait without frames shows no place at all.
        if wait.frames.is_empty() {
            continue;
        }
        let description = describe_wait(wait);
        if stack.waits.iter().all(|wait| describe_wait(wait) != description) {
            return Some(format!("{pid} {description}"));
        }
    }
    None
}

/// Returns the waits of the first handler, on any node, whose first wait passes a test.
fn find_handler<'a>(
    nodes: &[&'a NodeWaits],
    is_wanted: impl Fn(&Wait) -> bool,
) -> Option<HandlerWaits<'a>> {
    let is_same_handler =
        |left: &Wait, right: &Wait| left.pid == right.pid && left.handler == right.handler;
    for node in nodes {
        for waits in node.waits.chunk_by(is_same_handler) {
            if waits.first().is_some_and(&is_wanted) {
                return Some(HandlerWaits { waits, note: node.note.as_ref() });
            }
        }
    }
    None
}

impl<'a> HandlerWaits<'a> {
    /// Returns the wait through which the stack continues in a callee, or else the first wait.
    fn main_wait(self) -> Option<&'a Wait> {
        self.waits.iter().find(|wait| wait.callee.is_some()).or_else(|| self.waits.first())
    }
}

/// Returns the predicate of a sentence about a wait, such as "waits for a lock in `shop::reserve` (shop/src/stock.rs:42)".
#[expect(clippy::wildcard_enum_match_arm, reason = "the names of the other kinds are nouns")]
fn describe_wait(wait: &Wait) -> String {
    let activity = match wait.kind {
        WaitKind::Blocked => String::from("blocks its thread"),
        WaitKind::Computing => String::from("computes"),
        WaitKind::Unknown if wait.frames.is_empty() => {
            String::from("waits at an unknown line: it was not polled, or nothing can wake it")
        }
        WaitKind::Unknown => String::from("waits"),
        kind => format!("waits for a {}", kind.as_str()),
    };
    let Some(frame) = wait.frames.first() else { return activity };
    match frame.place() {
        Some(place) => format!("{activity} in `{}` ({place})", frame.function),
        None => format!("{activity} in `{}`", frame.function),
    }
}

#[cfg(test)]
mod tests {
    use arsenal_node::findings::StackFrame;

    use super::*;

    /// Returns a wait of a `Till.Pay` handler in line 7 of the function `pay`.
    fn wait(pid: &str, kind: WaitKind, callee: Option<&str>) -> Wait {
        let file = Some(String::from("shop/src/till.rs"));
        Wait {
            pid: pid.parse().ok(),
            handler: "Till.Pay".into(),
            kind,
            callee: callee.map(|pid| pid.parse().unwrap()),
            frames: vec![StackFrame { function: "pay".into(), file, line: Some(7), is_own: true }],
        }
    }

    /// Checks the stack that begins with the first wait of the first node. Its summary is compared without the places.
    #[track_caller]
    fn assert_chain(waits_by_node: &[Vec<Wait>], summary: &str, wait_count: usize) {
        let nodes: Vec<NodeWaits> = waits_by_node
            .iter()
            .map(|waits| NodeWaits { waits: waits.clone(), note: None })
            .collect();
        let stack = chain_of_waits(&nodes.iter().collect::<Vec<_>>(), |_| true).unwrap();
        assert_eq!(stack.summary.replace(" in `pay` (shop/src/till.rs:7)", ""), summary);
        assert_eq!(stack.waits.len(), wait_count);
    }

    #[test]
    fn a_second_cause_among_the_processes_is_named() {
        let waits = vec![
            wait("a.1.1", WaitKind::Reply, None),
            wait("a.1.2", WaitKind::Reply, None),
            wait("a.1.3", WaitKind::Lock, None),
        ];
        let pids: Vec<ProcessId> = waits.iter().filter_map(|wait| wait.pid.clone()).collect();
        let nodes = [&NodeWaits { waits, note: None }];
        let stack = chain_of_waits(&nodes, |_| true).unwrap();
        assert_eq!(describe_other_cause(&nodes, &pids[..2], &stack), None);
        let other_cause = describe_other_cause(&nodes, &pids, &stack).unwrap();
        assert!(other_cause.starts_with("a.1.3 waits for a lock"));
    }

    #[test]
    fn a_stack_goes_on_in_the_callee_and_ends_at_a_cycle_or_a_gap() {
        let caller = vec![
            wait("a.1.1", WaitKind::Reply, Some("b.1.2")),
            wait("a.1.1", WaitKind::Timer, None),
        ];
        let locked =
            vec![wait("b.1.9", WaitKind::Socket, None), wait("b.1.2", WaitKind::Lock, None)];
        let summary = "waits for a reply → Till.Pay b.1.2 waits for a lock";
        assert_chain(&[caller.clone(), locked], summary, 3);

        let calling_back = vec![wait("b.1.2", WaitKind::Reply, Some("a.1.1"))];
        let summary = "waits for a reply → Till.Pay b.1.2 waits for a reply → a.1.1";
        assert_chain(&[caller.clone(), calling_back], summary, 3);

        assert_chain(&[caller], "waits for a reply → b.1.2", 2);
    }
}
