//! The next step of a replacement. Pure.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::name::NodeName;
use arsenal_membership::{Electorate, VOTERS_MAX};
use serde::{Deserialize, Serialize};

use super::standing::Standing;

/// The time for which a spare must have run, unless a person names it.
const SPARE_UP_S: u64 = 60;

/// A voter list that differs from the one before by one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Step {
    pub(super) version: u64,
    pub(super) voters: BTreeSet<NodeName>,
    pub(super) lost: NodeName,
    pub(super) spare: NodeName,
    /// True if it removes the lost voter.
    pub(super) is_last: bool,
}

/// The facts from which the next step follows.
#[derive(Clone, Debug)]
pub(super) struct Situation {
    pub(super) list: Electorate,
    /// The step that the voters have recorded last.
    pub(super) recorded: Option<Step>,
    /// The nodes that answer.
    pub(super) nodes: BTreeMap<NodeName, Standing>,
}

impl Situation {
    /// Checks that a voter is lost to all nodes.
    pub(super) fn check_lost(&self, lost: &NodeName) -> Result<(), String> {
        if !self.list.voters.contains(lost) {
            return Err(format!(
                "`{lost}` is not among the voters {}",
                NodeName::listed(&self.list.voters)
            ));
        }
        match self.nodes.iter().find(|(_, node)| node.alive.contains(lost)) {
            Some((witness, _)) => Err(format!("`{lost}` is not down, as `{witness}` sees it")),
            None => Ok(()),
        }
    }

    /// Returns the next step, or the reason against it.
    pub(super) fn next(&self, lost: &NodeName, spare: Option<&NodeName>) -> Result<Step, String> {
        let (version, mut voters) = (self.list.version + 1, self.list.voters.clone());
        // Its author may have published it unseen, and another list with its version would be a split brain.
        let binding = self.recorded.as_ref().filter(|step| step.version == version);
        let is_half_done = |step: &&Step| {
            if step.is_last {
                step.version == version
            } else {
                step.voters == voters && step.version == self.list.version
            }
        };
        let step = if let Some(added) = self.recorded.as_ref().filter(is_half_done) {
            // The extra voter stands in for whichever is lost now, or else each interruption would lengthen the list.
            let extra = if added.spare == *lost { &added.lost } else { &added.spare };
            voters.remove(lost);
            Step { version, voters, lost: lost.clone(), spare: extra.clone(), is_last: true }
        } else {
            let spare = self.spare(spare.or_else(|| Some(&binding?.spare)))?;
            voters.insert(spare.clone());
            Step { version, voters, lost: lost.clone(), spare, is_last: false }
        };
        if let Some(other) = binding.filter(|other| other.voters != step.voters) {
            return Err(format!(
                "a change to the voters {} has begun",
                NodeName::listed(&other.voters)
            ));
        }
        if spare.is_some_and(|wanted| *wanted != step.spare) {
            return Err(format!("`{}` has already been added", step.spare));
        }
        self.check_in_step(lost)?;
        Ok(step)
    }

    /// Checks that a majority has stored the current list and votes by it, and so can never decide by an older one.
    pub(super) fn check_in_step(&self, lost: &NodeName) -> Result<(), String> {
        let voters =
            self.nodes.iter().filter(|(name, _)| self.list.voters.contains(*name) && *name != lost);
        for (name, voter) in voters.clone() {
            if let Some(why) = &voter.unfit {
                return Err(format!("the voter `{name}` {why}"));
            }
            let follows = voters.clone().all(|(other, _)| voter.voting.contains(other))
                && voter.voting.is_subset(&self.list.voters);
            if voter.kept_version != Some(self.list.version) || !follows {
                return Err(format!("the voter `{name}` has not caught up with the voter list"));
            }
        }
        if voters.count() * 2 <= self.list.voters.len() {
            return Err(String::from("too few voters answer"));
        }
        Ok(())
    }

    fn spare(&self, named: Option<&NodeName>) -> Result<NodeName, String> {
        if self.list.voters.len() >= VOTERS_MAX {
            return Err(format!("there is no room for more than {VOTERS_MAX} voters"));
        }
        let votes = |name: &NodeName| self.list.voters.contains(name);
        if let Some(name) = named {
            let node = self
                .nodes
                .get(name)
                .ok_or_else(|| format!("the spare `{name}` does not answer"))?;
            let unfit = votes(name).then_some("is a voter").or(node.unfit.as_deref());
            return unfit
                .map_or_else(|| Ok(name.clone()), |why| Err(format!("the spare `{name}` {why}")));
        }
        let neighbours = |zone: &Option<String>| {
            self.nodes.iter().filter(|(name, it)| votes(name) && it.zone == *zone).count()
        };
        let fit = self
            .nodes
            .iter()
            .filter(|(name, it)| !votes(name) && it.unfit.is_none() && it.up_s >= SPARE_UP_S);
        let best = fit.min_by_key(|(_, it)| neighbours(&it.zone));
        best.map(|(name, _)| name.clone()).ok_or_else(|| {
            String::from("there is no spare: a node with a data directory that is no observer, and has run for a minute or is \
                 named as `spare`")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(name: &str) -> NodeName {
        name.parse().unwrap()
    }

    fn names(names: &str) -> BTreeSet<NodeName> {
        names.split(' ').map(name).collect()
    }

    /// All of a, b, d and e answer, and are in step with this list.
    fn with(version: u64, voters: &str, recorded: Option<Step>) -> Situation {
        let standing = Standing {
            kept_version: Some(version),
            voting: names(voters),
            up_s: 60,
            ..Standing::default()
        };
        let nodes = names("a b d e").into_iter().map(|name| (name, standing.clone())).collect();
        Situation { list: Electorate::new(version, names(voters)), recorded, nodes }
    }

    fn changed(
        mut situation: Situation,
        node: &str,
        change: fn(&mut Standing),
    ) -> Result<Step, String> {
        change(situation.nodes.get_mut(&name(node)).unwrap());
        situation.check_lost(&name("c"))?;
        situation.next(&name("c"), None)
    }

    #[test]
    fn the_lost_voter_goes_only_after_the_spare_has_caught_up() {
        let first = with(1, "a b c", None).next(&name("c"), None).unwrap();
        assert_eq!((first.version, &first.voters), (2, &names("a b c d")));
        let half = || with(2, "a b c d", Some(first.clone()));
        assert!(changed(half(), "d", |it| it.voting.clear()).unwrap_err().contains("caught up"));
        assert!(
            changed(half(), "b", |it| it.kept_version = None).unwrap_err().contains("caught up")
        );
        assert_eq!(half().next(&name("c"), None).unwrap().voters, names("a b d"));
        // Four voters that a person chose stay four.
        assert_eq!(with(3, "a b c d", Some(first)).next(&name("c"), None).unwrap().voters.len(), 5);
    }

    #[test]
    fn after_an_interruption_the_next_loss_adds_no_further_voter() {
        let mut half = with(2, "a b c d", with(1, "a b c", None).next(&name("c"), None).ok());
        half.nodes.insert(name("c"), half.nodes[&name("a")].clone());
        for (lost, added, voters) in [("b", "d", "a c d"), ("d", "c", "a b c")] {
            let step = half.next(&name(lost), None).unwrap();
            assert_eq!((step.spare, step.voters), (name(added), names(voters)));
        }
    }

    #[test]
    fn a_recorded_step_binds_whoever_goes_on() {
        let first = with(1, "a b c", None).next(&name("c"), Some(&name("e"))).unwrap();
        let begun = with(1, "a b c", Some(first.clone()));
        assert_eq!(begun.next(&name("c"), None), Ok(first));
        assert!(begun.next(&name("c"), Some(&name("d"))).unwrap_err().contains("has begun"));
    }

    #[test]
    fn the_spare_is_fit_and_in_a_zone_without_voters() {
        let spare = |node, change| changed(with(1, "a b c", None), node, change).map(|it| it.spare);
        assert_eq!(spare("e", |it| it.zone = Some("west".into())), Ok(name("e")));
        assert_eq!(spare("d", |it| it.up_s = 59), Ok(name("e")));
        assert_eq!(spare("d", |it| it.unfit = Some("is an observer".into())), Ok(name("e")));
        assert!(spare("e", |it| it.alive = names("c")).unwrap_err().contains("not down"));
    }
}
