//! The actual state of the world: running nodes and working links. It follows from the faults, not
//! from reports of the nodes. Pure.

use std::{collections::BTreeSet, time::Duration};

use arsenal_experiments::plan::Change as Fault;

/// The state of the world between two faults.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The generation of each node that runs.
    pub(crate) running: Vec<Option<u64>>,
    /// The last generation of each node.
    generations: Vec<u64>,
    /// Nodes that run, but are frozen.
    pub(crate) frozen: BTreeSet<usize>,
    /// The directions in which connections are broken.
    broken: BTreeSet<(usize, usize)>,
}

/// The states of the world, in order of time.
#[derive(Clone, Debug)]
pub(crate) struct Truth {
    states: Vec<(Duration, State)>,
}

impl State {
    fn all_running(nodes: usize) -> Self {
        Self { running: vec![Some(1); nodes], generations: vec![1; nodes], ..Self::default() }
    }

    fn after(&self, fault: &Fault) -> Self {
        let mut state = self.clone();
        match fault {
            Fault::Kill(slot) => {
                state.running[*slot] = None;
                state.frozen.remove(slot);
            }
            Fault::Start(slot) => {
                state.generations[*slot] += 1;
                state.running[*slot] = Some(state.generations[*slot]);
            }
            Fault::Freeze(slot) => {
                state.frozen.insert(*slot);
            }
            Fault::Thaw(slot) => {
                state.frozen.remove(slot);
            }
            Fault::Cut(from, to) | Fault::Stall(from, to) => {
                state.broken.insert((*from, *to));
            }
            Fault::Heal(from, to) => {
                state.broken.remove(&(*from, *to));
            }
            Fault::Reset(..) | Fault::Quality { .. } => {}
            Fault::Leave(_) | Fault::FullDisk(..) => panic!("no schedule has {fault:?}"),
        }
        state
    }

    /// True if a node runs and is not frozen.
    pub(crate) fn is_awake(&self, slot: usize) -> bool {
        self.running[slot].is_some() && !self.frozen.contains(&slot)
    }

    /// True if nothing passes in this direction.
    pub(crate) fn is_broken(&self, from: usize, to: usize) -> bool {
        self.broken.contains(&(from, to))
    }

    /// Returns the nodes that a node can exchange messages with, including itself.
    pub(crate) fn side(&self, slot: usize) -> BTreeSet<usize> {
        let is_reached = |other: &usize| {
            self.is_awake(*other) && !self.is_broken(slot, *other) && !self.is_broken(*other, slot)
        };
        (0..self.running.len()).filter(|other| *other == slot || is_reached(other)).collect()
    }
}

impl Truth {
    pub(crate) fn new(nodes: usize) -> Self {
        Self { states: vec![(Duration::ZERO, State::all_running(nodes))] }
    }

    pub(crate) fn add(&mut self, at: Duration, fault: &Fault) {
        let state = self.last().after(fault);
        self.states.push((at, state));
    }

    /// Returns the state after the last fault.
    pub(crate) fn last(&self) -> &State {
        let (_, state) = self.states.last().expect("there is a first one");
        state
    }

    /// Returns the state at a time. Faults come between turns, before all other events of the same
    /// time.
    pub(crate) fn at(&self, at: Duration) -> &State {
        let begun = self.states.partition_point(|(from, _)| *from <= at);
        let (_, state) = &self.states[begun - 1];
        state
    }

    /// Returns the time since which a condition has held without a break, if it holds at this time.
    pub(crate) fn since(&self, at: Duration, holds: impl Fn(&State) -> bool) -> Option<Duration> {
        let until_then = self.states.iter().rev().skip_while(|(from, _)| *from > at);
        until_then.take_while(|(_, state)| holds(state)).last().map(|(from, _)| *from)
    }

    /// Returns all nodes that were on the side of a node at some time in this span.
    pub(crate) fn met(&self, slot: usize, (from, until): (Duration, Duration)) -> BTreeSet<usize> {
        let begun = self.states.partition_point(|(at, _)| *at <= from).saturating_sub(1);
        let states = self.states[begun..].iter().take_while(|(at, _)| *at <= until);
        states.flat_map(|(_, state)| state.side(slot)).collect()
    }

    /// Returns the total time for which a node was frozen between two times. Only freezes that are
    /// shorter than this limit count, which the node does not detect.
    pub(crate) fn short_stops(
        &self,
        slot: usize,
        (from, until): (Duration, Duration),
        shorter_than: Duration,
    ) -> Duration {
        let mut total = Duration::ZERO;
        let mut stopped: Option<Duration> = None;
        let ends = self.states.iter().map(|(at, state)| (*at, state.frozen.contains(&slot)));
        for (at, is_frozen) in ends {
            match (stopped, is_frozen) {
                (None, true) => stopped = Some(at),
                (Some(since), false) => {
                    stopped = None;
                    let stop = at.saturating_sub(since);
                    if since >= from && at <= until && stop < shorter_than {
                        total += stop;
                    }
                }
                (None, false) | (Some(_), true) => {}
            }
        }
        total
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn s(seconds: u64) -> Duration {
        Duration::from_secs(seconds)
    }

    #[test]
    fn sides_follow_from_faults() {
        let mut truth = Truth::new(3);
        truth.add(s(1), &Fault::Cut(0, 1));
        truth.add(s(2), &Fault::Freeze(2));
        truth.add(s(4), &Fault::Thaw(2));
        truth.add(s(5), &Fault::Kill(2));
        truth.add(s(9), &Fault::Start(2));
        truth.add(s(9), &Fault::Heal(0, 1));
        let side = |at, slot| truth.at(s(at)).side(slot).into_iter().collect::<Vec<_>>();
        assert_eq!(side(0, 0), [0, 1, 2]);
        assert_eq!((side(1, 0), side(1, 1), side(1, 2)), (vec![0, 2], vec![1, 2], vec![0, 1, 2]));
        assert_eq!(side(2, 0), [0], "a frozen node is not reached");
        assert_eq!(side(6, 0), [0]);
        assert_eq!(side(9, 0), [0, 1, 2]);
        let alone = |at, slot| truth.since(s(at), |state| state.side(slot).len() == 1);
        assert_eq!((alone(1, 0), alone(3, 0), alone(4, 0)), (None, Some(s(2)), None));
        assert_eq!((alone(8, 1), alone(9, 1)), (Some(s(5)), None));
        assert_eq!(truth.at(s(9)).running[2], Some(2));
        let met = |from, until| truth.met(0, (s(from), s(until))).into_iter().collect::<Vec<_>>();
        assert_eq!((met(0, 3), met(1, 1), met(2, 3)), (vec![0, 1, 2], vec![0, 2], vec![0]));
        assert_eq!(truth.short_stops(2, (s(1), s(9)), s(3)), s(2));
        assert_eq!(truth.short_stops(2, (s(1), s(9)), s(1)), s(0), "long ones are detected");
        assert_eq!(truth.short_stops(2, (s(3), s(9)), s(3)), s(0));
    }
}
