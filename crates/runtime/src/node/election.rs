//! Lets an operator choose the voters of a cluster.
//!
//! A choice is planned, then begun, then awaited. It begins in one of two ways: normally the
//! present voters record it in their log, and in a recovery, when they cannot decide, this node
//! publishes the new list itself. The module `agreement::change` of `arsenal-directory` describes
//! the steps that follow.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_core::{
    defect::Defect,
    lean::{CollectInserting as _, from_json},
    name::NodeName,
};
use arsenal_directory::{
    ToldOfLog,
    agreement::{Choice, Undecided},
};
use arsenal_membership::{
    Electorate, Members,
    resolution::{Plan, Resolution, VotersRefused, Way, plan, refused},
};
use tokio::time::{Instant, sleep};

use super::{ClusterNode, adoption::adopted};

/// The time for which the voters are asked before the request fails. This is long enough to know
/// whether they have lost their majority.
const ASKED_FOR: Duration = Duration::from_secs(8);

/// The time for one answer of the voters.
const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// The longest wait until the other nodes confirm the new list.
const ADOPTED_WITHIN: Duration = Duration::from_secs(3);

/// The interval at which the progress of a change is polled.
const LOOK_EVERY: Duration = Duration::from_millis(50);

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

/// The reason why a change of the voters has not begun. It extends [`NotElected`], which is
/// released and so cannot get further variants.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum NotBegun {
    /// One of the reasons that [`NotElected`] has.
    NotElected(NotElected),
    /// The change would not be safe, or could not finish. The text says what to do.
    Obstacle(String),
    /// The voters did not answer. The change may have begun if the error says so.
    Undecided(Undecided),
}

impl From<NotElected> for NotBegun {
    fn from(why: NotElected) -> Self {
        Self::NotElected(why)
    }
}

/// A choice of voters, as this node would make it now.
#[derive(Debug)]
pub(crate) struct Election {
    /// The effects of the choice, as the operator sees them.
    pub(crate) plan: Resolution,
    /// The way in which the list would change: through the log, by a recovery, or not at all.
    pub(crate) way: Way,
    /// The reason why the change must not begin, with the step that an operator can take.
    pub(crate) obstacle: Option<String>,
    /// The list that would be used afterwards.
    pub(crate) list: Electorate,
    /// The last choice in the log. The voters record the new choice only if this is still the last.
    last_choice: Option<Choice>,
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
        Ok(self.election(voters, self.directory().agreement().choice())?.plan)
    }

    /// Makes these nodes the voters, and waits for at most `patience` until the new voters decide.
    /// If `version` is given, the list changes only if the new list gets that version.
    ///
    /// If `is_done` is false in the result, its first warning says whether the change was refused
    /// or continues by itself.
    ///
    /// # Errors
    ///
    /// The reason why the voters were not changed.
    pub async fn elect(
        self: &Arc<Self>,
        voters: BTreeSet<NodeName>,
        version: Option<u64>,
        patience: Duration,
    ) -> Result<Resolution, NotElected> {
        let reason = match self.begin_election(&voters, version, ASKED_FOR).await {
            Ok(begun) => return Ok(self.finish_election(begun, patience).await),
            Err(NotBegun::NotElected(reason)) => return Err(reason),
            Err(NotBegun::Obstacle(obstacle)) => format!("nothing was changed: {obstacle}"),
            Err(NotBegun::Undecided(undecided)) => undecided.to_string(),
        };
        let mut plan = self.plan_election(&voters).map_err(NotElected::Refused)?;
        plan.warnings.insert(0, reason);
        Ok(plan)
    }

    /// Chooses the voters like [`elect`](Self::elect), but takes at most `time` altogether, and
    /// returns every reason for a refusal as an error.
    #[doc(hidden)]
    pub async fn choose_voters(
        self: &Arc<Self>,
        voters: &BTreeSet<NodeName>,
        version: Option<u64>,
        time: Duration,
    ) -> Result<Resolution, NotBegun> {
        let deadline = Instant::now() + time;
        let begun = self.begin_election(voters, version, time.min(ASKED_FOR)).await?;
        Ok(self.finish_election(begun, deadline.saturating_duration_since(Instant::now())).await)
    }

    /// Plans a choice of voters that follows `last_choice`. Changes nothing.
    pub(crate) fn election(
        &self,
        voters: &BTreeSet<NodeName>,
        last_choice: Option<Choice>,
    ) -> Result<Election, Vec<VotersRefused>> {
        let agreement = self.directory().agreement();
        let pending = last_choice.as_ref().and_then(|choice| self.pending_list(&choice.text));
        // The new version must be above every list that the members, the log or a pending choice
        // have.
        let pending_version = pending.as_ref().map_or(0, |list| list.version);
        let version_in_log = agreement.list_of_log().max(pending_version);
        let members = self.members();
        let duplicates = members.duplicates(Instant::now());
        let version = members.next_version().max(version_in_log + 1);
        drop(members);

        let is_stuck = agreement.has_no_leader(self.voter_cards());
        let is_recovering = agreement.is_recovering();
        let earlier_releases = self.earlier_releases();
        let (plan, way, obstacle) = self.with_known(|known| {
            let refused = refused(known, voters);
            if !refused.is_empty() {
                return Err(refused);
            }
            let input = Plan {
                known,
                duplicates: &duplicates,
                voters,
                version,
                is_stuck,
                is_recovering,
                pending: pending.as_ref(),
                earlier_releases: &earlier_releases,
            };
            Ok((plan(input), input.way(), input.obstacle()))
        })?;

        let members = self.members();
        let list = match pending {
            // A repeated request continues the pending change, with exactly its list.
            Some(repeated) if repeated.version == plan.after.version => repeated,
            _ if way == Way::Unchanged => members.electorate().clone(),
            pending => members.draft(plan.after.version, voters.clone(), pending.as_ref()),
        };
        drop(members);
        Ok(Election { plan, way, obstacle, list, last_choice })
    }

    /// Parses the text of a choice that the voters have recorded. Returns `None` unless its list
    /// succeeds the list that this node uses.
    pub(crate) fn pending_list(&self, choice: &str) -> Option<Electorate> {
        let list: Electorate = from_json(choice).ok()?;
        list.succeeds(self.members().electorate()).then_some(list)
    }

    /// Returns the reachable nodes that run an earlier release, which publishes a voter list before
    /// the log has moved to it.
    fn earlier_releases(&self) -> BTreeSet<NodeName> {
        let members = self.members();
        let earlier = members.others().iter().filter(|(_, state)| {
            let facts = state.facts.as_ref().filter(|_| state.path.is_some());
            facts.is_some_and(|(facts, _)| {
                facts.directory.as_deref().and_then(ToldOfLog::read).is_none()
            })
        });
        earlier.map(|(name, _)| name.clone()).collect_inserting()
    }

    /// Returns the nodes among `voters` that cannot vote yet: they are reachable and use the list
    /// of this node, but have no store open.
    pub(crate) fn without_log(&self, voters: &BTreeSet<NodeName>) -> BTreeSet<NodeName> {
        let cards = self.voter_cards();
        let members = self.members();
        let has_list = |node: &NodeName| {
            let state = members.others().get(node).filter(|state| state.path.is_some());
            let facts = state.and_then(|state| state.facts.as_ref());
            facts.is_some_and(|(facts, _)| facts.electorate.is_same(members.electorate()))
        };
        let lacks_log = |node: &&NodeName| has_list(node) && !cards.contains_key(*node);
        voters.iter().filter(lacks_log).cloned().collect_inserting()
    }

    /// Begins a change: lets the voters record the choice, or publishes the list if this is a
    /// recovery.
    ///
    /// The choice is planned again after each attempt to reach the voters, for at most `time`,
    /// because it turns into a recovery once they are known to have no leader.
    async fn begin_election(
        self: &Arc<Self>,
        voters: &BTreeSet<NodeName>,
        version: Option<u64>,
        time: Duration,
    ) -> Result<Election, NotBegun> {
        let deadline = Instant::now() + time;
        // The choice is recorded only after the voters have confirmed this node's copy: a plan from
        // an old copy could repeat a choice that a later choice has replaced.
        let mut catch_up_result = None;
        loop {
            let election = self.election(voters, self.directory().agreement().choice());
            let election = election.map_err(NotElected::Refused)?;
            check(&self.members(), &election, version)?;
            if election.way == Way::Recovery || Defect::ListBeforeLog.is_present() {
                if let Some(obstacle) = election.obstacle {
                    return Err(NotBegun::Obstacle(obstacle));
                }
                return self.publish(election).await;
            }
            // A recovery to these very voters is under way, so there is nothing to begin.
            if election.way == Way::Unchanged && self.directory().agreement().is_recovering() {
                return Ok(election);
            }
            match catch_up_result.take() {
                Some(Ok(())) => return self.record(election).await,
                Some(Err(undecided)) if Instant::now() >= deadline => {
                    return Err(NotBegun::Undecided(undecided));
                }
                Some(Err(_)) | None => {}
            }
            let time_left = deadline.saturating_duration_since(Instant::now());
            catch_up_result = Some(self.catch_up_with_voters(time_left.min(DECIDED_WITHIN)).await);
        }
    }

    /// Lets the voters record a choice in their log, unless it changes nothing.
    pub(crate) async fn record(self: &Arc<Self>, election: Election) -> Result<Election, NotBegun> {
        if let Some(obstacle) = election.obstacle {
            return Err(NotBegun::Obstacle(obstacle));
        }
        if election.way == Way::Unchanged {
            return Ok(election);
        }
        let text = serde_json::to_string(&election.list).expect("it has only text keys");
        let agreement = self.directory().agreement();
        let host = self.directory_host();
        let last_choice = election.last_choice.as_ref();
        match agreement.record_choice(&**host, &text, last_choice, DECIDED_WITHIN).await {
            Ok(true) => Ok(election),
            Ok(false) => Err(NotElected::Outdated(election.list.version + 1).into()),
            Err(undecided) => Err(NotBegun::Undecided(undecided)),
        }
    }

    /// Makes this node use and publish a voter list that no log has yet. This is the start of a
    /// recovery.
    async fn publish(&self, election: Election) -> Result<Election, NotBegun> {
        let mut is_adopted = false;
        self.change(|members, now| {
            members.adopt(election.list.clone(), now);
            is_adopted = members.electorate().is_same(&election.list);
        });
        if !is_adopted {
            return Err(NotElected::Outdated(self.members().next_version()).into());
        }
        // The disk gets more time here than in the refresh loop: this node should not publish a list that it may forget.
        self.keep_voters(ADOPTED_WITHIN).await;
        self.exchange().await;
        Ok(election)
    }

    /// Waits for at most `time` until a change that has begun is complete. Returns the plan,
    /// completed with the outcome.
    pub(crate) async fn finish_election(
        self: &Arc<Self>,
        Election { mut plan, list, .. }: Election,
        time: Duration,
    ) -> Resolution {
        let deadline = Instant::now() + time;
        let has_moved = || {
            self.electorate().version >= list.version
                && self.directory().agreement().has_moved_to(&**self.directory_host(), list.version)
        };
        wait_until(deadline, has_moved).await;
        let adopted =
            adopted(self, &list, &plan.asked, deadline.min(Instant::now() + ADOPTED_WITHIN)).await;
        // Checked again, because a second log becomes visible only once its nodes have the list.
        let has_moved = wait_until(deadline, has_moved).await;
        self.keep_voters(ADOPTED_WITHIN).await;
        let current_voters = self.electorate().voters;
        plan.is_done = has_moved && current_voters == list.voters;
        if has_moved && !plan.is_done {
            let overtaken = format!(
                "another request has chosen the voters {} in the meantime",
                NodeName::listed(&current_voters)
            );
            plan.warnings.insert(0, overtaken);
        } else if !has_moved {
            plan.warnings.insert(0, String::from("the change has begun, and continues by itself"));
        }
        let without_log = self.without_log(&list.voters);
        if plan.is_done && !without_log.is_empty() {
            let nodes = NodeName::listed(&without_log);
            plan.warnings.insert(0, format!("{nodes} cannot vote yet: see `cluster.findings`"));
        }
        plan.pending = Some(plan.asked.difference(&adopted).cloned().collect_inserting());
        plan.adopted = Some(adopted);
        plan.is_kept = Some(self.voter_store.is_kept());
        plan
    }
}

/// Checks the preconditions of every choice: the version that the operator expects, and that no two
/// processes claim the name of an old or a new voter.
fn check(
    members: &Members,
    election: &Election,
    expected_version: Option<u64>,
) -> Result<(), NotElected> {
    let new_list = &election.list;
    if expected_version.is_some_and(|expected| expected != new_list.version) {
        return Err(NotElected::Outdated(new_list.version));
    }
    // Each of the two processes with such a name would vote in its own part of the cluster.
    let old_voters = &members.electorate().voters;
    for name in members.duplicates(Instant::now()).into_keys() {
        if new_list.voters.contains(&name) || old_voters.contains(&name) {
            return Err(NotElected::DuplicateName(name));
        }
    }
    Ok(())
}

/// Polls a condition until it holds. Returns false if it does not hold by the deadline.
async fn wait_until(deadline: Instant, holds: impl Fn() -> bool) -> bool {
    while !holds() {
        if Instant::now() >= deadline {
            return false;
        }
        sleep(LOOK_EVERY).await;
    }
    true
}
