//! Joins the events of several clusters into one list, on one clock. Pure.
//!
//! The measured differences of the clocks place unrelated events. Where a handler has called another cluster, the
//! message that arrives there counts as sent by that handler, so the rules between nodes apply between clusters, too.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::{Duration, UNIX_EPOCH},
};

use arsenal_core::{lean::CollectInserting as _, name::NodeName, telemetry::SPAN_FAMILY};

use super::{
    ChromeTrace, TraceEvent, TraceKind, chrome,
    order::{order, parent, received_span, span},
    skew::shifts,
};

/// The end of the year 9999, after which a time cannot be written.
const LAST_US: u64 = 253_402_300_799_000_000;

/// The events of one session.
#[derive(Debug)]
pub struct ClusterEvents {
    /// The name of the cluster.
    pub cluster: String,
    /// The time by which the clock of the cluster is ahead.
    pub ahead_us: i64,
    /// The events, by its own clocks.
    pub events: Vec<TraceEvent>,
}

/// The events of several clusters, in order.
#[derive(Debug)]
pub struct Joined {
    /// Each has its lane in place of its node, because the names of nodes repeat.
    events: Vec<TraceEvent>,
    lanes: BTreeMap<NodeName, (String, NodeName)>,
}

impl Joined {
    /// Joins one session of each cluster.
    pub fn of(parts: Vec<ClusterEvents>) -> Self {
        let (mut events, mut lanes) = (Vec::new(), BTreeMap::new());
        for ClusterEvents { cluster, ahead_us, events: own } in parts {
            for event in own {
                let count = lanes.len();
                let lane = lanes.entry((cluster.clone(), event.node));
                let node = lane.or_insert_with(|| NodeName::like(&format!("{count:06}"))).clone();
                let at_us =
                    event.at_us.saturating_add_signed(ahead_us.saturating_neg()).min(LAST_US);
                events.push(TraceEvent { node, at_us, ..event });
            }
        }
        let mut events = with_calls(events);
        let shifts = shifts(&events);
        for event in &mut events {
            event.at_us = event
                .at_us
                .saturating_add(shifts.get(&event.node).copied().unwrap_or(0))
                .min(LAST_US);
            event.at =
                humantime::format_rfc3339_micros(UNIX_EPOCH + Duration::from_micros(event.at_us))
                    .to_string();
        }
        Self {
            events: order(events),
            lanes: lanes.into_iter().map(|(place, lane)| (lane, place)).collect_inserting(),
        }
    }

    /// Returns each event with its cluster.
    pub fn into_events(self) -> impl Iterator<Item = (String, TraceEvent)> {
        self.events.into_iter().filter_map(move |event| {
            let (cluster, node) = self.lanes.get(&event.node)?.clone();
            Some((cluster, TraceEvent { node, ..event }))
        })
    }

    /// Returns the file for Perfetto, with a process `cluster/node` for each node.
    pub fn chrome(&self) -> ChromeTrace {
        let mut drawn = chrome(&self.events);
        let titles =
            drawn.trace_events.iter_mut().filter(|it| it.ph == "M" && it.name == "process_name");
        for name in titles.filter_map(|it| it.args.get_mut("name")) {
            if let Some((cluster, node)) =
                self.lanes.get(&NodeName::like(name.as_str().unwrap_or_default()))
            {
                *name = format!("{cluster}/{node}").into();
            }
        }
        drawn
    }
}

/// Moves the sending of each message that an operation has sent for a handler elsewhere to that handler.
fn with_calls(events: Vec<TraceEvent>) -> Vec<TraceEvent> {
    let known: BTreeSet<u64> = events.iter().filter_map(span).collect_inserting();
    let family = |event: &TraceEvent, span: u64| (event.trace_id.clone(), span & SPAN_FAMILY);
    let handlers: BTreeMap<_, _> = events
        .iter()
        .filter_map(|it| Some((family(it, received_span(it)?), it.clone())))
        .collect_inserting();
    let ends = events.iter().filter(|it| matches!(it.kind, TraceKind::Handled | TraceKind::Failed));
    let ends: BTreeMap<_, _> = ends.map(|it| (span(it), it.at_us)).collect_inserting();
    let numbers: BTreeMap<_, _> =
        events.iter().map(|it| ((it.node.clone(), it.at_us), it.number)).collect_inserting();
    let (mut others, mut calls) = (Vec::new(), Vec::new());
    for mut event in events {
        let invocation = parent(&event).filter(|it| !known.contains(it));
        let caller = invocation
            .and_then(|it| handlers.get(&family(&event, it)))
            .filter(|it| it.node != event.node);
        event.parent_span_id = caller.map_or(event.parent_span_id, |caller| caller.span_id.clone());
        let Some(TraceEvent { node, pid, actor_type, at_us, number, .. }) =
            caller.filter(|_| event.kind == TraceKind::Sent).cloned()
        else {
            others.push(event);
            continue;
        };
        let latest = ends.get(&parent(&event)).map_or(u64::MAX, |end| end.saturating_sub(1));
        let at_us = event.at_us.min(latest).max(at_us);
        let before = numbers.range(..=(node.clone(), at_us)).next_back();
        let number = before.map_or(number, |(_, before)| number.max(*before));
        calls.push(TraceEvent { node, pid, actor_type, at_us, number, to: None, ..event });
    }
    // A call has the number of the event before it, and the sort is stable.
    others.append(&mut calls);
    others
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn part(
        cluster: &str,
        start: u64,
        (span, parent): (&str, &str),
        kinds: [&str; 3],
    ) -> ClusterEvents {
        let events = (1..).zip(kinds).map(|(number, kind)| {
            let at_us = start + number * 1000;
            json!({ "node": "a", "number": number, "at": "", "at_us": at_us, "kind": kind, "trace_id": "7", "span_id": span, "parent_span_id": parent })
        });
        ClusterEvents {
            cluster: cluster.to_owned(),
            ahead_us: 0,
            events: serde_json::from_value(events.collect()).unwrap(),
        }
    }

    #[test]
    fn a_call_follows_its_caller_even_if_the_clocks_were_not_measured() {
        let kinds = ["sent", "received", "handled"];
        let caller = part("shop", 9_000_000, ("abcdef0000000001", "1111110000000001"), kinds);
        let callee = part("depot", 4_000_000, ("2222220000000001", "abcdef9999999999"), kinds);
        let events: Vec<_> = Joined::of(vec![callee, caller]).into_events().collect();
        let steps: Vec<_> =
            events.iter().map(|(cluster, it)| format!("{cluster} {:?}", it.kind)).collect();
        assert_eq!(steps[..4], ["shop Sent", "shop Received", "shop Sent", "depot Received"]);
        assert_eq!(events[3].1.parent_span_id, events[1].1.span_id);
        assert!(events.is_sorted_by_key(|(_, it)| it.at_us));
    }
}
