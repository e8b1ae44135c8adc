//! Lets an operator choose the voters of a cluster.

#[cfg(test)]
#[path = "election_tests.rs"]
mod tests;

use std::{collections::BTreeSet, time::Duration};

use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use arsenal_membership::{
    Electorate, Members,
    resolution::{Plan, Resolution, VotersRefused, plan, refused},
};
use tokio::time::Instant;

use super::{ClusterNode, adoption::adopted};

/// The reason why the voters were not changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotElected {
    /// These names cannot be voters.
    Refused(Vec<VotersRefused>),
    /// Two processes have the same name. The split brain would remain, whatever voters are chosen.
    DuplicateName(NodeName),
    /// The voter list has changed since the operator read it. A new list would now get this
    /// version.
    Outdated(u64),
}

impl ClusterNode {
    /// Returns the effects that choosing these voters would have.
    ///
    /// # Errors
    ///
    /// The names that cannot be voters.
    pub fn plan_election(
        &self,
        voters: &BTreeSet<NodeName>,
    ) -> Result<Resolution, Vec<VotersRefused>> {
        let (duplicates, version) = {
            let members = self.members();
            (members.duplicates(Instant::now()), members.next_version())
        };
        let is_stuck = self.directory().agreement().is_stuck();
        self.with_known(|known| {
            let refused = refused(known, voters);
            if !refused.is_empty() {
                return Err(refused);
            }
            Ok(plan(Plan { known, duplicates: &duplicates, voters, version, is_stuck }))
        })
    }

    /// Makes these nodes the voters, publishes the list to all reachable nodes, and waits for them
    /// to adopt it, for at most `patience`. If `version` is given, the list only changes if the new
    /// one gets that version.
    ///
    /// # Errors
    ///
    /// The reason why the voters were not changed.
    pub async fn elect(
        &self,
        voters: BTreeSet<NodeName>,
        version: Option<u64>,
        patience: Duration,
    ) -> Result<Resolution, NotElected> {
        let mut done = self.plan_election(&voters).map_err(NotElected::Refused)?;
        let mut chosen = Err(NotElected::Outdated(done.after.version));
        self.change(|members, now| chosen = decide(members, &done, version, now));
        let chosen = chosen?;
        let end = Instant::now() + patience;
        // The disk gets more time here than in the refresh loop: this node should not publish a
        // list that it may forget.
        self.keep_voters(patience).await;
        self.exchange().await;
        let adopted = adopted(self, &chosen, &done.asked, end).await;
        done.is_done = true;
        done.after = chosen.into();
        done.pending = Some(done.asked.difference(&adopted).cloned().collect_inserting());
        done.adopted = Some(adopted);
        done.is_kept = Some(self.voter_store.is_kept());
        Ok(done)
    }
}

/// Applies the plan if it is still valid: the cluster may have changed since it was made.
fn decide(
    members: &mut Members,
    planned: &Resolution,
    version: Option<u64>,
    now: Instant,
) -> Result<Electorate, NotElected> {
    let is_change = planned.after.version != planned.before.version;
    let standing = members.electorate();
    let gets = if is_change { members.next_version() } else { standing.version };
    let stands = standing.voters == planned.after.voters;
    if version.is_some_and(|version| version != gets) || !(is_change || stands) {
        let next = if stands { gets } else { members.next_version() };
        tracing::debug!(version, next, "the voter list has changed");
        return Err(NotElected::Outdated(next));
    }
    if let Some(name) = disputed(members, &planned.after.voters, now) {
        return Err(NotElected::DuplicateName(name));
    }
    Ok(if is_change { members.elect(planned.after.voters.clone(), now) } else { standing.clone() })
}

/// Returns a current or new voter whose name two processes use, each in a part of the cluster.
fn disputed(members: &Members, voters: &BTreeSet<NodeName>, now: Instant) -> Option<NodeName> {
    let before = &members.electorate().voters;
    let mut duplicates = members.duplicates(now).into_keys();
    duplicates.find(|name| voters.contains(name) || before.contains(name))
}
