//! Finds the node that takes the place of a lost voter. Pure.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::name::NodeName;
use arsenal_membership::Electorate;
use serde::Deserialize;

use super::{VoterReplacement, standing::Standing};

/// The time for which a spare must have run, in seconds, unless the request names the spare.
const SPARE_UP_S: u64 = 60;

/// The standing of each node that answers.
pub(super) type Standings = BTreeMap<NodeName, Standing>;

/// A step of a replacement by the previous release, which first added the spare to the list and
/// then removed the lost voter.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct EarlierStep {
    /// The version of the voter list that the step leads to.
    version: u64,
    lost: NodeName,
    spare: NodeName,
    /// True for the second step, which removes the lost voter.
    is_last: bool,
}

/// The facts from which a replacement follows.
#[derive(Clone, Debug)]
pub(super) struct Situation {
    /// The voter list in use.
    pub(super) list: Electorate,
    /// The voters of a change that has not finished.
    pub(super) pending: Option<BTreeSet<NodeName>>,
    pub(super) earlier_step: Option<EarlierStep>,
    pub(super) nodes: Standings,
}

impl Situation {
    /// Returns the replacement of a voter, or the reason against it. `named` is the spare that the
    /// request names.
    pub(super) fn replacement(
        &self,
        lost: &NodeName,
        named: Option<&NodeName>,
    ) -> Result<VoterReplacement, String> {
        self.check_lost(lost)?;
        // If a change is pending, its new voter is the spare, so that a repeated request continues
        // that change.
        let pending_spare =
            self.pending.as_ref().and_then(|new| new.difference(&self.list.voters).next());
        let added = match self.extra_voter(lost) {
            Some(extra) if named.is_some_and(|named| named != extra) => {
                return Err(format!("`{extra}` has already been added to the voters as the spare"));
            }
            Some(extra) => extra.clone(),
            None => self.spare(named.or(pending_spare))?,
        };
        let mut voters = self.list.voters.clone();
        voters.remove(lost);
        voters.insert(added.clone());
        if let Some(other) = self.pending.as_ref().filter(|pending| **pending != voters) {
            return Err(format!("a change to the voters {} has begun", NodeName::listed(other)));
        }
        self.check_others(lost)?;
        Ok(VoterReplacement { removed: lost.clone(), added, voters })
    }

    /// Checks that `lost` is a voter, and that no node sees it alive.
    fn check_lost(&self, lost: &NodeName) -> Result<(), String> {
        if !self.list.voters.contains(lost) {
            let voters = NodeName::listed(&self.list.voters);
            return Err(format!("`{lost}` is not among the voters {voters}"));
        }
        match self.nodes.iter().find(|(_, node)| node.alive.contains(lost)) {
            Some((witness, _)) => {
                Err(format!("`{lost}` is not down: node `{witness}` still sees it as alive"))
            }
            None => Ok(()),
        }
    }

    /// Checks that the remaining voters are fit to vote, and are a majority of the present list.
    fn check_others(&self, lost: &NodeName) -> Result<(), String> {
        let stays = |name: &NodeName| self.list.voters.contains(name) && name != lost;
        let staying = || self.nodes.iter().filter(|(name, _)| stays(name));
        if let Some((name, why)) =
            staying().find_map(|(name, node)| Some((name, node.unfit.as_ref()?)))
        {
            return Err(format!("the voter `{name}` {why}"));
        }
        if staying().count() * 2 <= self.list.voters.len() {
            return Err(String::from("too few voters answer"));
        }
        Ok(())
    }

    /// Returns the surplus voter that an interrupted replacement by the previous release has left
    /// in the list. It takes the place of whichever voter is lost now, so no further spare is
    /// needed.
    fn extra_voter(&self, lost: &NodeName) -> Option<&NodeName> {
        let step = self.earlier_step.as_ref()?;
        // The list is between the two steps if the first step has taken effect, or the second has
        // not.
        let is_half_done = step.version == self.list.version + u64::from(step.is_last);
        let extra = if step.spare == *lost { &step.lost } else { &step.spare };
        Some(extra).filter(|extra| is_half_done && self.list.voters.contains(*extra))
    }

    /// Checks the named spare, or else chooses the fit node whose zone has the fewest voters.
    fn spare(&self, named: Option<&NodeName>) -> Result<NodeName, String> {
        let votes = |name: &NodeName| self.list.voters.contains(name);
        if let Some(name) = named {
            let Some(node) = self.nodes.get(name) else {
                return Err(format!("the spare `{name}` does not answer"));
            };
            if votes(name) {
                return Err(format!("the spare `{name}` is already a voter"));
            }
            if let Some(reason) = &node.unfit {
                return Err(format!("the spare `{name}` {reason}"));
            }
            return Ok(name.clone());
        }

        let voters_in = |zone: &Option<String>| {
            self.nodes.iter().filter(|(name, node)| votes(name) && node.zone == *zone).count()
        };
        let fit = self
            .nodes
            .iter()
            .filter(|(name, node)| !votes(name) && node.unfit.is_none() && node.up_s >= SPARE_UP_S);
        let best = fit.min_by_key(|(_, node)| voters_in(&node.zone));
        best.map(|(name, _)| name.clone()).ok_or_else(|| {
            String::from(
                "there is no spare: a spare needs a data directory, must not run with --observer, and \
                 must have run for a minute unless it is named as `spare`",
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::{name, names};

    /// Returns a situation in which the nodes a, b, d and e answer.
    fn with(version: u64, voters: &str) -> Situation {
        let standing = Standing { up_s: 60, ..Standing::default() };
        let nodes = names("a b d e").into_iter().map(|name| (name, standing.clone())).collect();
        let list = Electorate::new(version, names(voters));
        Situation { list, pending: None, earlier_step: None, nodes }
    }

    /// Returns the spare for `c` after a change of one node.
    fn spare(node: &str, change: fn(&mut Standing)) -> Result<NodeName, String> {
        let mut situation = with(1, "a b c");
        change(situation.nodes.get_mut(&name(node)).unwrap());
        Ok(situation.replacement(&name("c"), None)?.added)
    }

    #[test]
    fn after_an_interruption_in_the_last_release_the_next_loss_adds_no_further_voter() {
        let step = EarlierStep { version: 2, lost: name("c"), spare: name("d"), is_last: false };
        let mut half = Situation { earlier_step: Some(step), ..with(2, "a b c d") };
        half.nodes.insert(name("c"), half.nodes[&name("a")].clone());
        for (lost, added, voters) in [("b", "d", "a c d"), ("d", "c", "a b c"), ("c", "d", "a b d")]
        {
            let replacement = half.replacement(&name(lost), None).unwrap();
            assert_eq!((replacement.added, replacement.voters), (name(added), names(voters)));
        }
        half.list.version = 3;
        let chosen_by_person = half.replacement(&name("c"), None).unwrap();
        assert_eq!(chosen_by_person.voters, names("a b d e"));
    }

    #[test]
    fn a_recorded_choice_binds_whoever_goes_on() {
        let begun = Situation { pending: Some(names("a b e")), ..with(1, "a b c") };
        assert_eq!(begun.replacement(&name("c"), None).unwrap().added, name("e"));
        assert!(begun.replacement(&name("c"), Some(&name("d"))).unwrap_err().contains("has begun"));
    }

    #[test]
    fn the_spare_is_fit_and_in_a_zone_without_voters() {
        assert_eq!(spare("e", |node| node.zone = Some("west".into())), Ok(name("e")));
        assert_eq!(spare("d", |node| node.up_s = 59), Ok(name("e")));
        assert_eq!(spare("d", |node| node.unfit = Some("is an observer".into())), Ok(name("e")));
        assert!(spare("e", |node| node.alive = names("c")).unwrap_err().contains("not down"));
        let unfit_voter = spare("b", |node| node.unfit = Some("is leaving".into()));
        assert_eq!(unfit_voter.unwrap_err(), "the voter `b` is leaving");
    }
}
