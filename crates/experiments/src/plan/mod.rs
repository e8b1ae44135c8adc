//! Turns an experiment, its seed and its stage into a list of faults at fixed times. Pure.
//!
//! The *stage* is the set of real or simulated nodes on which the experiment runs. The *runner* directs the run.
//!
//! Each fault is added only if the stage can inject it, and if the faults together stay within the `limits` of the
//! file at every moment. A listed fault that does not fit is a mistake; a random fault that does not fit is drawn again.

mod damage;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod random;
mod stage;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, ops::Range};

use arsenal_core::{
    error::{OperationError, Violation},
    lean::CollectInserting as _,
    name::NodeName,
};

pub(crate) use self::stage::RealNodes;
pub use self::{
    damage::{Change, Damage},
    stage::Stage,
};
use crate::{
    file::{Experiment, ExperimentFault, ExperimentFaultKind as Kind, RandomFaults, mistake},
    rng::SeededRng,
};

/// The time for which a node still counts as lost after its fault has ended, because it has to connect and catch up.
const REJOIN_MS: u64 = 2000;

/// The maximum number of draws for one random fault, until a draw fits the limits.
const DRAWS_MAX: usize = 100;

/// The advice for an experiment that has no fault.
pub(crate) const NO_FAULT_ADVICE: &str = "add `faults` or `random`, or set `baseline = true` if the \
    experiment is meant to have no faults";

/// The period that contains every moment of a run.
const WHOLE_RUN: Range<u64> = 0..u64::MAX;

/// The plan of one run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The experiment, as it was written.
    pub experiment: Experiment,
    /// The nodes on which the experiment runs.
    pub stage: Stage,
    /// The faults that the file lists, followed by the random faults.
    pub faults: Vec<ExperimentFault>,
    /// The index of the real node that runs the experiment. The runner of a simulation is outside of all nodes.
    pub(crate) runner: Option<usize>,
}

/// An action on a node, a link or a disk, with its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimedChange {
    /// The time from the start of the load.
    pub at_ms: u64,
    /// The action.
    pub change: Change,
}

/// The extent of the harm that faults do to a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BlastRadius {
    /// The number of nodes that do not run, or that are cut off from the others.
    pub(crate) lost_nodes: usize,
    /// The number of voters that work and all reach each other.
    pub(crate) connected_voters: usize,
}

impl Plan {
    /// Plans the run with the seed of the experiment.
    ///
    /// # Errors
    ///
    /// `invalid_input`, with a violation for each fault that the stage cannot inject or that exceeds the limits.
    pub fn new(experiment: Experiment, stage: Stage) -> Result<Self, OperationError> {
        let mut plan = Self { faults: Vec::new(), experiment, stage, runner: None };
        let mut mistakes = Vec::new();
        for (index, fault) in plan.experiment.faults.clone().into_iter().enumerate() {
            if let Err(reason) = plan.add(fault) {
                mistakes.push(mistake(format!("/faults/{index}"), reason));
            }
        }
        // The listed faults decide which node can be the runner. The random faults then have to spare that node.
        if let Some(real) = &plan.stage.real {
            plan.runner = plan.choose_runner(real);
            if plan.runner.is_none() {
                let reason = "leave no node to run the experiment: a node with --allow-faults must stay with the majority";
                mistakes.push(mistake("/faults", reason));
            }
        }
        if let Some(random) = plan.experiment.random.clone() {
            mistakes.extend(plan.add_random(&random));
        }
        if mistakes.is_empty() { Ok(plan) } else { Err(OperationError::invalid_input(mistakes)) }
    }

    /// Returns the actions on nodes, links and disks that begin and end the faults, in the order of time.
    pub fn changes(&self) -> Vec<TimedChange> {
        let times = self.faults.iter().flat_map(|fault| [fault.start_ms(), fault.end_ms()]);
        let times: BTreeSet<u64> = times.collect_inserting();

        let mut previous = Damage::default();
        let mut changes = Vec::new();
        for at_ms in times {
            let active = self.faults.iter().filter(|fault| fault.is_active_at(at_ms));
            let current = Damage::of(active, &self.stage.nodes);
            for change in previous.changes_to(&current) {
                changes.push(TimedChange { at_ms, change });
            }
            previous = current;
        }
        changes
    }

    /// Returns true if the plan is for real nodes, and false if it is for the simulator.
    pub(crate) const fn is_real(&self) -> bool {
        self.runner.is_some()
    }

    /// Returns the name of the real node that runs the experiment.
    pub(crate) fn runner_name(&self) -> Option<NodeName> {
        self.stage.nodes.get(self.runner?).cloned()
    }

    /// Returns the most nodes that are lost at any moment, and the fewest voters that stay connected.
    pub(crate) fn blast_radius(&self) -> BlastRadius {
        let mut worst = BlastRadius { lost_nodes: 0, connected_voters: self.stage.voters.len() };
        for damage in self.damage_peaks(WHOLE_RUN) {
            let radius = self.radius_of(&damage);
            worst.lost_nodes = worst.lost_nodes.max(radius.lost_nodes);
            worst.connected_voters = worst.connected_voters.min(radius.connected_voters);
        }
        worst
    }

    /// Returns true if the plan has no fault although it is no baseline. Such a run cannot pass.
    pub(crate) const fn lacks_faults(&self) -> bool {
        self.faults.is_empty() && !self.experiment.baseline
    }

    /// Returns a note for the report if the run is a baseline, or has fewer random faults than the file asks for.
    pub(crate) fn note(&self) -> Option<String> {
        if self.experiment.baseline {
            return Some(String::from("This run is a baseline: it has no faults."));
        }
        let wanted = self.experiment.random.as_ref()?.count;
        let drawn = self.faults.len() - self.experiment.faults.len();
        (drawn < wanted).then(|| format!("Only {drawn} of {wanted} random faults fit the limits."))
    }

    /// Returns the types and names of the actors that faults are aimed at.
    pub(crate) fn actor_patterns(&self) -> BTreeSet<String> {
        self.faults.iter().filter_map(|fault| fault.actors.clone()).collect_inserting()
    }

    /// Checks a fault against `limits.actors_percent`, if `existing` actors match its pattern.
    ///
    /// The other faults that are active at its start and have the same pattern count too.
    pub(crate) fn check_actor_limit(
        &self,
        fault: &ExperimentFault,
        existing: usize,
    ) -> Result<(), String> {
        let Some(pattern) = &fault.actors else { return Ok(()) };
        let concurrent = self
            .faults
            .iter()
            .filter(|other| other.actors == fault.actors && other.is_active_at(fault.start_ms()));
        let requested: usize = concurrent.map(ExperimentFault::actor_count).sum();
        let affected = requested.min(existing);
        // One actor is always allowed. Otherwise a type with one or two actors could never have a fault.
        let allowed = (existing * self.experiment.limits.actors_percent / 100).max(1);
        if affected > allowed {
            return Err(format!(
                "would affect {affected} of {existing} actors `{pattern}`, but \
                 `limits.actors_percent` allows {allowed}"
            ));
        }
        Ok(())
    }

    /// Checks a state of the cluster against the limits on nodes. The error names each limit that the state breaks.
    pub(crate) fn check_node_limits(&self, damage: &Damage) -> Result<(), String> {
        let limits = &self.experiment.limits;
        let BlastRadius { lost_nodes, connected_voters } = self.radius_of(damage);
        let mut reasons = Vec::new();
        if !limits.may_lose_majority && !self.stage.is_majority(connected_voters) {
            let voters = self.stage.voters.len();
            reasons.push(format!(
                "would leave no majority: {connected_voters} of {voters} voters stay connected \
                 (set `limits.may_lose_majority` to allow this)"
            ));
        }
        if lost_nodes > limits.nodes {
            let allowed = limits.nodes;
            reasons.push(format!(
                "would take down or cut off {lost_nodes} nodes at once or within 2s \
                 (`limits.nodes` is {allowed})"
            ));
        }
        if self.runner.is_some_and(|runner| !self.can_run_on(runner, damage)) {
            reasons.push(String::from("would affect the node that runs the experiment"));
        }
        if reasons.is_empty() { Ok(()) } else { Err(reasons.join(", and ")) }
    }

    /// Returns the blast radius of one state of the cluster.
    fn radius_of(&self, damage: &Damage) -> BlastRadius {
        let node_count = self.stage.nodes.len();
        let connected_nodes = damage.connected_group((0..node_count).collect_inserting());
        let connected_voters = damage.connected_group(self.stage.voters.clone());
        BlastRadius {
            lost_nodes: node_count - connected_nodes.len(),
            connected_voters: connected_voters.len(),
        }
    }

    /// Returns the damage at the start of each fault that starts in `period`.
    ///
    /// The damage grows only when a fault starts, so these are the only moments at which a limit can be broken.
    fn damage_peaks(&self, period: Range<u64>) -> impl Iterator<Item = Damage> {
        let start_times = self.faults.iter().map(ExperimentFault::start_ms);
        start_times.filter(move |time_ms| period.contains(time_ms)).map(|time_ms| {
            let felt = self.faults.iter().filter(|fault| impact_period(fault).contains(&time_ms));
            Damage::of(felt, &self.stage.nodes)
        })
    }

    /// Adds a fault to the plan, or returns the reason why the stage or the limits do not allow it.
    fn add(&mut self, mut fault: ExperimentFault) -> Result<(), String> {
        if self.experiment.limits.may_isolate_instead && self.stage.lacks_process_control(&fault) {
            fault.kind = Kind::Isolate;
        }
        self.stage.check_can_inject(&fault)?;

        let period = impact_period(&fault);
        self.faults.push(fault);
        let checked = self.damage_peaks(period).try_for_each(|peak| self.check_node_limits(&peak));
        if checked.is_err() {
            self.faults.pop();
        }
        checked
    }

    /// Returns true if a node can be the runner in this state: it runs, and it reaches a majority of the voters.
    fn can_run_on(&self, node: usize, damage: &Damage) -> bool {
        if damage.outages.contains_key(&node) {
            return false;
        }
        let reached = self.stage.voters.iter().filter(|voter| damage.connects(node, **voter));
        self.experiment.limits.may_lose_majority || self.stage.is_majority(reached.count())
    }

    /// Chooses the runner among the nodes that allow faults and that every listed fault spares.
    ///
    /// A node outside of `random.nodes` is preferred, because no random fault may hit the runner. Next, the node that
    /// received the request is preferred, so that the request need not be sent again.
    fn choose_runner(&self, real: &RealNodes) -> Option<usize> {
        let peaks: Vec<Damage> = self.damage_peaks(WHOLE_RUN).collect();
        let random_nodes = self.experiment.random.as_ref().and_then(|random| random.nodes.as_ref());
        let random_targets = self.stage.indexes_of(random_nodes.into_iter().flatten());

        let is_spared = |node: &usize| peaks.iter().all(|peak| self.can_run_on(*node, peak));
        let candidates = real.allowing_faults.iter().copied().filter(is_spared);
        candidates.min_by_key(|node| (random_targets.contains(node), *node != real.receiver))
    }

    /// Adds the random faults. Returns a mistake for each reason for which a kind never fits.
    ///
    /// All draws come from one generator, so their order decides the plan of a seed and must not change.
    fn add_random(&mut self, random: &RandomFaults) -> Vec<Violation> {
        let mut rng = SeededRng::new(self.experiment.seed, "plan");

        // A kind that never fits would be left out silently, and the user would believe that it was tested.
        let mut reasons = BTreeSet::new();
        for kind in random.kinds() {
            if let Err(reason) = self.check_kind_fits(random, *kind, &mut rng) {
                reasons.insert(reason);
            }
        }
        if !reasons.is_empty() {
            return reasons.into_iter().map(|reason| mistake("/random/kinds", reason)).collect();
        }

        let kinds = random::draw_kinds(random, &mut rng);
        let wanted = self.faults.len() + random.count;
        for _ in 0..random.count * DRAWS_MAX {
            if self.faults.len() >= wanted {
                break;
            }
            let Some(kind) = rng.choose(&kinds) else { break };
            let fault = self.draw_fault(random, *kind, &mut rng);
            // The number of actors is not known yet, so `limits.actors_percent` cannot be checked here. But a random
            // fault hits one actor, which is always allowed, as long as no other fault hits the same actors meanwhile.
            if !self.faults.iter().any(|other| overlap_on_same_actors(other, &fault)) {
                // A fault that does not fit is replaced by the next draw.
                drop(self.add(fault));
            }
        }
        Vec::new()
    }

    /// Draws faults of one kind until one would fit, without adding it. The error is the reason of the last draw.
    fn check_kind_fits(
        &self,
        random: &RandomFaults,
        kind: Kind,
        rng: &mut SeededRng,
    ) -> Result<(), String> {
        let mut trial = self.clone();
        let mut last_reason = String::new();
        for _ in 0..DRAWS_MAX {
            match trial.add(self.draw_fault(random, kind, rng)) {
                Ok(()) => return Ok(()),
                Err(reason) => last_reason = reason,
            }
        }
        Err(last_reason)
    }

    /// Draws a fault of this kind for the nodes and the duration of this plan.
    fn draw_fault(
        &self,
        random: &RandomFaults,
        kind: Kind,
        rng: &mut SeededRng,
    ) -> ExperimentFault {
        random::draw_fault(random, kind, &self.stage.nodes, self.experiment.duration, rng)
    }
}

/// Returns the period in which a fault counts against the limits: while it is active, and until its nodes are back.
fn impact_period(fault: &ExperimentFault) -> Range<u64> {
    fault.start_ms()..fault.end_ms() + REJOIN_MS
}

/// Returns true if two faults are aimed at the same actors, and are active at the same time.
fn overlap_on_same_actors(first: &ExperimentFault, second: &ExperimentFault) -> bool {
    let have_same_actors = first.actors.is_some() && first.actors == second.actors;
    let overlap = first.is_active_at(second.start_ms()) || second.is_active_at(first.start_ms());
    have_same_actors && overlap
}
