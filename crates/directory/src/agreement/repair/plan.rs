//! The differences between copies, and the commands that remove them. Pure.

use std::collections::BTreeSet;

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::held::{HELD, HeldRecord};
use crate::agreement::{
    command::{Command, Expected, RecordKey, Session},
    epochs, log_facts,
    state::{Agreed, Record},
};

/// Maximum number of differing records that an answer lists.
const LISTED_MAX: usize = 1_000;

/// The differences between the copies of the voters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Repair {
    /// True if the copies were made equal, false for a preview.
    pub is_applied: bool,
    /// The voters that were compared, the leader first.
    pub voters: Vec<NodeName>,
    /// Number of records that are missing somewhere or differ.
    pub differing: usize,
    /// The records that are missing somewhere or differ, at most 1,000.
    pub records: Vec<DifferingRecord>,
    /// Nodes whose strict names the copies disagree about. Their strict children start again, without their state.
    pub restarted: Vec<NodeName>,
}

impl Repair {
    /// Adds the differences of another comparison.
    pub(super) fn add(&mut self, later: Self) {
        self.voters = later.voters;
        self.differing += later.differing;
        self.records.extend(later.records);
        self.records.truncate(LISTED_MAX);
        self.restarted.extend(later.restarted);
        self.restarted.shared_sort();
        self.restarted.dedup();
    }
}

/// A record that is not the same on all voters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct DifferingRecord {
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// The voters that lack the record. If there are any, the record is removed and held back.
    pub missing_on: Vec<NodeName>,
    /// The voters whose value differs from the value of the first voter that has the record. Their
    /// values are held back.
    pub different_on: Vec<NodeName>,
}

/// The steps of a repair, in their order.
#[derive(Debug, Default)]
pub(super) struct Plan {
    /// The differences, as the operator sees them.
    pub(super) repair: Repair,
    /// The commands that hold versions back.
    pub(super) holds: Vec<Command>,
    /// The commands that make the records equal.
    pub(super) fixes: Vec<Command>,
    /// The sessions to end.
    pub(super) sessions: BTreeSet<Session>,
}

/// Returns the plan for copies at the same revision. The first copy is the leader's.
pub(super) fn plan(copies: &[(NodeName, Agreed)]) -> Plan {
    let mut plan = Plan::default();
    plan.repair.voters = copies.iter().map(|(node, _)| node.clone()).collect();
    let states = || copies.iter().map(|(_, copy)| copy);
    let keys: BTreeSet<&RecordKey> =
        states().flat_map(|copy| copy.all_records().keys()).collect_inserting();
    // An offset that is written again applies only to later ownerships, so the epochs of the
    // present owners would fall. Their sessions then have to end.
    let mut is_offset_moved = false;
    for key in keys {
        if !are_equal(states().map(|copy| copy.record(key))) {
            let versions: Vec<_> =
                copies.iter().map(|(node, copy)| (node, copy.record(key))).collect();
            plan.equalise(key, &versions);
            is_offset_moved |= *key.kind == *epochs::KIND;
        }
    }

    // A session ends if the copies disagree about it or about its names.
    let mut restarted = BTreeSet::new();
    for (session, holder) in states().flat_map(Agreed::sessions) {
        let views = states().map(|copy| {
            let names = copy.owned_by(*session).map(|name| (name, copy.owner(&name.0, &name.1)));
            (copy.session(*session), names.collect::<Vec<_>>())
        });
        let has_names = || states().any(|copy| copy.owned_by(*session).next().is_some());
        if !are_equal(views) || (is_offset_moved && has_names()) {
            plan.sessions.insert(*session);
            restarted.insert(holder.node.clone());
        }
    }
    plan.repair.restarted = restarted.into_iter().collect();
    plan
}

/// Returns true if all items are equal.
fn are_equal<T: PartialEq>(mut all: impl Iterator<Item = T>) -> bool {
    all.next().is_none_or(|first| all.all(|other| other == first))
}

impl Plan {
    /// Adds the commands for one record whose versions differ.
    ///
    /// If all voters have the record, the first version stays. If some lack it, it may have been
    /// deleted, so it is removed. Every version that does not stay is held back.
    fn equalise(&mut self, key: &RecordKey, versions: &[(&NodeName, Option<&Record>)]) {
        let values = || versions.iter().filter_map(|(_, record)| Some(&*(*record)?.value));
        let Some(first) = values().next() else { return };
        let nodes = |is_selected: &dyn Fn(Option<&Record>) -> bool| -> Vec<NodeName> {
            versions
                .iter()
                .filter(|(_, record)| is_selected(*record))
                .map(|(node, _)| (*node).clone())
                .collect()
        };
        let missing_on = nodes(&|record| record.is_none());
        let different_on = nodes(&|record| record.is_some_and(|record| *record.value != *first));
        // Nobody deletes the records about the log or the epochs on purpose, and a held record
        // stays held. So these records always stay, and are not reported.
        let is_internal = [log_facts::KIND, epochs::KIND, HELD].contains(&&*key.kind);
        let stays = is_internal || missing_on.is_empty();
        let expected = Expected::Anything;
        self.fixes.push(if stays {
            Command::Put { key: key.clone(), value: first.into(), expected }
        } else {
            Command::Remove { key: key.clone(), expected }
        });
        let held: BTreeSet<&str> =
            values().filter(|value| !stays || *value != first).collect_inserting();
        if is_internal || held.is_empty() {
            return;
        }
        self.holds.extend(held.into_iter().map(|value| HeldRecord::of(key.clone(), value).hold()));
        self.repair.differing += 1;
        if self.repair.records.len() < LISTED_MAX {
            self.repair.records.push(DifferingRecord {
                kind: key.kind.to_string(),
                name: key.name.to_string(),
                missing_on,
                different_on,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::SmallRng};

    use super::*;
    use crate::Scope;

    fn random_command(random: &mut SmallRng, revision: u64) -> Command {
        let key = RecordKey::new("child", &format!("c:{}", random.random_range(0..6)));
        let scope = Scope::default();
        let name = key.name.replace(':', "").parse().unwrap();
        let earlier = random.random_range(0..revision);
        let value = revision.to_string().into();
        match random.random_range(0..8) {
            0 => Command::Enter { node: "a".parse().unwrap(), generation: revision },
            1 => Command::End { session: earlier },
            2 | 3 => Command::Claim { scope, name, session: earlier },
            4 => Command::Remove { key, expected: Expected::Anything },
            5 => Command::Put { key, value, expected: Expected::Anything },
            _ => Command::Put { key, value, expected: Expected::Nothing },
        }
    }

    #[test]
    fn owners_start_again_if_the_offset_of_their_epochs_is_written_again() {
        let offset = Command::Put {
            key: RecordKey::new(epochs::KIND, "900"),
            value: "900".into(),
            expected: Expected::Nothing,
        };
        let mut copies = ["a", "b"].map(|node| (node.parse().unwrap(), Agreed::default()));
        copies[0].1.apply(1, &offset);
        for (_, copy) in &mut copies {
            copy.apply(2, &Command::Enter { node: "a".parse().unwrap(), generation: 1 });
            copy.apply(3, &Command::Enter { node: "b".parse().unwrap(), generation: 1 });
            let name = "stock".parse().unwrap();
            copy.apply(4, &Command::Claim { scope: Scope::default(), name, session: 2 });
        }
        let Plan { repair, sessions, .. } = plan(&copies);
        assert_eq!((sessions, repair.restarted), ([2].into(), vec![copies[0].0.clone()]));
    }

    #[test]
    fn copies_become_equal_and_no_value_is_lost() {
        let mut repaired = 0;
        for seed in 0..300 {
            let mut random = SmallRng::seed_from_u64(seed);
            let mut copies = ["a", "b", "c"].map(|node| (node.parse().unwrap(), Agreed::default()));
            for revision in 1..30 {
                let usual = random_command(&mut random, revision);
                for (_, copy) in &mut copies {
                    let other =
                        random.random_bool(0.05).then(|| random_command(&mut random, revision));
                    copy.apply(revision, other.as_ref().unwrap_or(&usual));
                }
            }
            let before = copies.clone();
            let digests = |copies: &[(NodeName, Agreed)]| {
                are_equal(copies.iter().map(|(_, copy)| copy.digest()))
            };
            assert_eq!(
                digests(&before),
                are_equal(before.iter().map(|(_, copy)| copy)),
                "seed {seed}"
            );
            let Plan { repair, holds, fixes, sessions } = plan(&copies);
            let ends = sessions.into_iter().map(|session| Command::End { session });
            for (command, revision) in holds.into_iter().chain(fixes).chain(ends).zip(100..) {
                for (_, copy) in &mut copies {
                    copy.apply(revision, &command);
                }
            }
            assert!(
                are_equal(copies.iter().map(|(_, copy)| copy)) && digests(&copies),
                "seed {seed}"
            );
            let after = &copies[0].1;
            assert_eq!(after.clone().indexed().digest(), after.digest(), "seed {seed}");
            for (key, Record { value, .. }) in
                before.iter().flat_map(|(_, copy)| copy.all_records())
            {
                let is_held =
                    after.held_after("").any(|held| held.key == *key && held.value == *value);
                let is_live = after.record(key).is_some_and(|record| record.value == *value);
                assert_ne!(is_held, is_live, "seed {seed}: {key:?}");
                let was_everywhere = before.iter().all(|(_, copy)| copy.record(key).is_some());
                assert_eq!(after.record(key).is_some(), was_everywhere, "seed {seed}: {key:?}");
            }
            repaired += repair.differing;
        }
        assert!(repaired > 100, "only {repaired} records differed");
    }
}
