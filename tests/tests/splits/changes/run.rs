//! One run: a cluster gets children, its voters change, and at one step nodes are killed and start again.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use arsenal_cluster::{
    directory::agreement::Agreement,
    node::Node,
    simulation::{TURN, ended},
};
use arsenal_core::error::{Code, OperationError};
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use super::{
    plots::{A, B, C, Change, Condition, D, E, Plot},
    site::{NODES, SYNC_MS, Site, names},
    stops::Stops,
};
use crate::{
    counter::{self, poke_on, set_time, time},
    judge::Outcome,
};

const SECOND: Duration = Duration::from_secs(1);

/// The interval at which strict children act, and at which a client tries again.
const TICK: Duration = Duration::from_millis(100);

/// The longest time for a cluster to settle.
const PATIENCE: Duration = Duration::from_mins(1);

/// The time for which stopped nodes are down: enough for the others to elect a leader.
const DOWN_FOR: Duration = Duration::from_millis(1_500);

/// The time after an answer in which the steps still belong to the change.
const AFTERMATH: Duration = Duration::from_millis(300);

/// The strict children that run throughout.
const WATCHED: [&str; 2] = ["s0", "s1"];

/// The child that voters start after they were given up.
pub(super) const OF_GIVEN_UP: &str = "of-given-up";

type Asked = Option<JoinHandle<Result<Value, OperationError>>>;

/// A run ends at its first problem.
pub(super) type Checked<T = ()> = Result<T, String>;

/// Runs a plot, and kills nodes at the stop with this number. Zero is no stop.
pub(super) fn run(plot: Plot, stop: u64) -> Outcome {
    let site = Site::new(plot.number());
    let mut run = Run {
        plot,
        stops: Stops::of(&site),
        site,
        stop,
        counted: 0,
        is_counting: false,
        stopped: None,
        lagging: None,
        given_up: &[],
        children: BTreeMap::new(),
        story: Vec::new(),
    };
    let problems = run.play().err().into_iter().collect();
    let wanted = run.site.running().first().map_or_default(|slot| run.children_on(*slot));
    Outcome {
        plot: format!("{plot}; stops: {}", run.counted),
        wanted,
        strict: WATCHED.map(String::from).into(),
        added: BTreeMap::new(),
        totals: BTreeMap::new(),
        ended_at: run.now(),
        story: run.story,
        log: counter::log(),
        problems,
    }
}

/// Returns the number of stops that the summary of a run tells.
pub(super) fn stops_in(summary: &str) -> u64 {
    let (_, count) = summary.rsplit_once("stops: ").expect("the plot of a run");
    count.trim_end_matches(')').parse().expect("a number")
}

pub(super) struct Run {
    pub(super) plot: Plot,
    pub(super) site: Site,
    stops: Stops,
    stop: u64,
    /// The stops that have passed.
    counted: u64,
    is_counting: bool,
    /// The nodes that the stop has killed, and the time at which they start again.
    stopped: Option<(Vec<usize>, Duration)>,
    /// The voter whose disk is slow, and the time until which it is.
    lagging: Option<(usize, Duration)>,
    /// Voters that were given up and decide by themselves. That they run the strict children, too, is a documented limit.
    given_up: &'static [usize],
    /// For each child whose last change was acknowledged, if it must exist or must not.
    pub(super) children: BTreeMap<&'static str, bool>,
    story: Vec<(Duration, String)>,
}

impl Run {
    fn play(&mut self) -> Checked {
        self.form()?;
        self.prepare()?;
        self.change_voters()?;
        // The voters that return still have this child.
        self.terminate("deleted-after")?;
        self.start_child("added-after", self.plot.chosen())?;
        if self.plot.do_lost_return() {
            self.let_lost_return()?;
        }
        self.settle()?;
        self.given_up = &[];
        self.check_new_majority_is_enough()?;
        self.settle()
    }

    /// Starts the nodes, and the children that are there from the beginning.
    fn form(&mut self) -> Checked {
        const OLD: &[usize] = &[A, B, C];
        let is_merged = self.plot.change == Change::Merge;
        let (first, second): (&[usize], &[usize]) =
            if is_merged { (OLD, &[D, E]) } else { (&[A, B, C, D, E], &[]) };
        // An empty node knows only its flags. It is hardest to place if they name a list that was chosen.
        let has_grown = self.plot.condition == Condition::Empty;
        self.site.configure(first, if has_grown { &[A] } else { OLD });
        self.site.configure(second, &[D]);
        self.site.cluster.world().links().cut(first, second);
        self.start(&[A, B, C, D, E]);
        self.until("the cluster has formed", Self::have_all_leases)?;
        if has_grown {
            let grow = json!({ "voters": names(OLD), "confirm": true });
            self.insist(&[A], "cluster.resolve_partition", &grow, None)?;
            self.site.configure(first, OLD);
        }
        for child in WATCHED.into_iter().chain(["deleted-before", "deleted-after"]) {
            self.start_child(child, OLD)?;
        }
        if is_merged {
            self.start_child("of-second", second)?;
        }
        Ok(())
    }

    /// Makes the last changes of the old voters, and brings the nodes into their condition.
    fn prepare(&mut self) -> Checked {
        let lagging = self.plot.lagging();
        let informed: Vec<usize> =
            [A, B, C].into_iter().filter(|slot| Some(*slot) != lagging).collect();
        if let Some(slot) = lagging {
            self.say(format!("{} is cut off", NODES[slot]));
            self.site.cluster.world().links().cut(&[slot], &[A, B, C, D, E]);
        }
        self.start_child("added-before", &informed)?;
        self.terminate_through("deleted-before", &informed)?;
        self.go_on(TICK);
        self.kill(self.plot.down());
        if let Some(slot) = self.plot.emptied() {
            self.say(format!("{} loses its data", NODES[slot]));
            self.kill(&[slot]);
            self.site.wipe(slot);
            if !self.plot.down().contains(&slot) {
                self.start(&[slot]);
            }
        }
        self.site.cluster.world().links().heal();
        if let Some(slot) = lagging {
            // It answers, so that it can be chosen, but stores nothing for a while.
            self.site.cluster.disk(slot).set_sync_ms(2_000..=2_000);
            self.lagging = Some((slot, self.now() + SECOND));
        }
        Ok(())
    }

    /// Does what an operator does: repeats the request until the answer says that the change is done.
    fn change_voters(&mut self) -> Checked {
        let (operation, arguments) = match self.plot.change {
            Change::Replace => ("voter.replace", json!({ "node": "c", "spare": "d" })),
            Change::Grow | Change::Shrink | Change::Move | Change::Recover | Change::Merge => {
                let voters = names(self.plot.chosen());
                ("cluster.resolve_partition", json!({ "voters": voters, "confirm": true }))
            }
        };
        if self.plot.change == Change::Merge {
            self.until("the clusters have met", Self::is_split_brain)?;
        }
        let end = self.now() + PATIENCE;
        self.is_counting = true;
        loop {
            self.say(format!("{operation} {arguments}"));
            let change = self.begin(*self.plot.chosen().last().unwrap(), operation, &arguments);
            let answer = self.answer(change);
            self.say(format!("answer: {answer:?}"));
            if answer.is_ok() || self.has_replaced_before(&answer) {
                break;
            }
            if self.now() > end {
                return Err(format!("the voters do not change: {answer:?}"));
            }
            self.go_on(TICK);
            if self.stopped.is_some() {
                self.await_restart();
                self.check_voters_decide_by_themselves()?;
            }
        }
        self.go_on(AFTERMATH);
        self.is_counting = false;
        self.await_restart();
        Ok(())
    }

    /// Returns true if a replacement is refused because an earlier request, whose answer was lost, has done it.
    fn has_replaced_before(&self, answer: &Result<Value, Option<OperationError>>) -> bool {
        let is_conflict = matches!(answer, Err(Some(error)) if *error.code() == Code::Conflict);
        self.plot.change == Change::Replace && is_conflict && self.has_chosen_list(D)
    }

    /// Starts the voters that were down together, so that they can elect a leader before they meet the others.
    fn let_lost_return(&mut self) -> Checked {
        let (lost, others) = (self.plot.down(), self.site.running());
        self.site.cluster.world().links().cut(lost, &others);
        self.start(lost);
        if self.plot.change == Change::Recover {
            self.given_up = lost;
            self.start_child(OF_GIVEN_UP, lost)?;
        }
        self.go_on(SECOND);
        self.say(String::from("the nodes that were down meet the others"));
        self.site.cluster.world().links().heal();
        self.is_counting = true;
        let has_returned = self.until("the nodes that were down follow", |run| {
            run.stopped.is_some() || (run.have_all_leases() && !run.has_stores_to_put_aside())
        });
        self.go_on(AFTERMATH);
        self.is_counting = false;
        self.await_restart();
        has_returned
    }

    /// Returns false in the run without a stop.
    pub(super) const fn is_stopped(&self) -> bool {
        self.stop > 0
    }

    pub(super) fn now(&self) -> Duration {
        self.site.cluster.world().now()
    }

    fn say(&mut self, what: String) {
        self.story.push((self.now(), what));
    }

    pub(super) fn start(&mut self, slots: &[usize]) {
        for slot in slots {
            self.say(format!("{} starts", NODES[*slot]));
            self.site.cluster.start(*slot).expect("a node that starts");
        }
    }

    pub(super) fn kill(&mut self, slots: &[usize]) {
        for slot in slots {
            self.say(format!("{} is killed", NODES[*slot]));
            self.site.cluster.world_mut().kill(*slot);
        }
    }

    /// Lets one turn pass. If the stop of this run follows it, kills its nodes.
    fn turn(&mut self) {
        if self.now().as_micros().is_multiple_of(TICK.as_micros()) {
            let watched = (0..NODES.len()).filter(|slot| !self.given_up.contains(slot));
            poke_on(&self.site.cluster, watched, "s");
        }
        if let Some((slot, _)) = self.lagging.take_if(|(_, until)| *until <= time()) {
            self.site.cluster.disk(slot).set_sync_ms(SYNC_MS);
        }
        self.site.cluster.world_mut().run(TURN);
        let now = self.now();
        set_time(now);
        if let Some((nodes, _)) = self.stopped.take_if(|(_, until)| *until <= now) {
            self.start(&nodes);
        }
        for nodes in self.stops.after_turn(&mut self.site) {
            self.counted += u64::from(self.is_counting);
            if self.is_counting && self.counted == self.stop {
                self.kill(&nodes);
                self.stopped = Some((nodes, now + DOWN_FOR));
            }
        }
    }

    pub(super) fn go_on(&mut self, time: Duration) {
        let end = self.now() + time;
        while self.now() < end {
            self.turn();
        }
    }

    fn await_restart(&mut self) {
        while self.stopped.is_some() {
            self.turn();
        }
    }

    /// Lets time pass until a check finds nothing.
    pub(super) fn until_passed(&mut self, mut check: impl FnMut(&mut Self) -> Checked) -> Checked {
        let end = self.now() + PATIENCE;
        loop {
            let checked = check(self);
            if checked.is_ok() || self.now() > end {
                return checked;
            }
            self.go_on(TICK);
        }
    }

    fn until(&mut self, what: &str, holds: impl Fn(&mut Self) -> bool) -> Checked {
        self.until_passed(|run| {
            holds(run).then_some(()).ok_or_else(|| format!("waited in vain until {what}"))
        })
    }

    fn have_all_leases(&mut self) -> bool {
        let has_lease = |slot| self.site.look(slot, Agreement::session).flatten().is_some();
        self.site.running().into_iter().all(has_lease)
    }

    fn has_stores_to_put_aside(&mut self) -> bool {
        let running = self.site.running();
        let era = |slot| self.site.look(slot, Agreement::card).flatten().map(|card| card.era);
        let newest = running.iter().copied().filter_map(era).max();
        let mut stored = running.into_iter().flat_map(|slot| self.site.cluster.disk(slot).eras());
        stored.any(|era| Some(era) != newest)
    }

    fn is_split_brain(&mut self) -> bool {
        let status = self.ask(D, "cluster.status", &json!({}));
        status.is_ok_and(|status| status.to_string().contains("split_brain"))
    }

    fn begin(&self, slot: usize, operation: &'static str, arguments: &Value) -> Asked {
        self.site.cluster.begin(slot, |node: &Node| {
            let (parts, arguments) = (Arc::clone(node.parts()), arguments.clone());
            async move { parts.own_context(30 * SECOND).invoke(operation, &arguments).await }
        })
    }

    /// Waits for an answer. The error is `None` if the node was killed, or did not run.
    fn answer(&mut self, asked: Asked) -> Result<Value, Option<OperationError>> {
        let asked = asked.ok_or(None)?;
        while !asked.is_finished() {
            self.turn();
        }
        ended(asked).ok_or(None)?.map_err(Some)
    }

    pub(super) fn ask(
        &mut self,
        slot: usize,
        operation: &'static str,
        arguments: &Value,
    ) -> Result<Value, Option<OperationError>> {
        let asked = self.begin(slot, operation, arguments);
        self.answer(asked)
    }

    /// Repeats a request through these nodes until it succeeds, or fails with the code that says that it had.
    pub(super) fn insist(
        &mut self,
        through: &[usize],
        operation: &'static str,
        arguments: &Value,
        done_before: Option<&Code>,
    ) -> Checked {
        let (mut slots, mut is_repeated) = (through.iter().cycle(), false);
        self.until_passed(|run| {
            let answer = run.ask(*slots.next().unwrap(), operation, arguments);
            let was_repeated = std::mem::replace(&mut is_repeated, true);
            match answer {
                Ok(_) => Ok(()),
                Err(Some(error)) if was_repeated && Some(error.code()) == done_before => Ok(()),
                Err(error) => Err(format!("{operation} {arguments} fails: {error:?}")),
            }
        })
    }

    /// Starts a strict child, and notes that the cluster has promised to keep it.
    pub(super) fn start_child(&mut self, name: &'static str, through: &[usize]) -> Checked {
        let child = json!({
            "name": name, "blueprint": "reporter", "class": "strict", "max_restarts": 1000,
            "arguments": { "child": name },
        });
        self.insist(through, "supervisor.start_child", &child, Some(&Code::Conflict))?;
        self.children.insert(name, true);
        Ok(())
    }

    fn terminate(&mut self, name: &'static str) -> Checked {
        self.terminate_through(name, self.plot.chosen())
    }

    fn terminate_through(&mut self, name: &'static str, through: &[usize]) -> Checked {
        let child = json!({ "name": name });
        self.insist(through, "supervisor.terminate_child", &child, Some(&Code::NotFound))?;
        self.children.insert(name, false);
        Ok(())
    }

    pub(super) fn children_on(&self, slot: usize) -> BTreeSet<String> {
        let children = |agreement: &Agreement| {
            agreement
                .look(|agreed| agreed.records("child").map(|(name, _)| name.to_owned()).collect())
        };
        self.site.look(slot, children).unwrap_or_default()
    }
}
