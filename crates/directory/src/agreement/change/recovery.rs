//! Begins a new log from the best copy that any node has, whether that node is to vote or not.
//!
//! Only the first of the chosen voters does this, so that one list never leads to two logs. It asks
//! all nodes for a *survey* of their copies, fetches the best copy of each log, and writes their
//! records as the first state of a new era.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    io,
    sync::Arc,
    time::Duration,
};

use arsenal_core::{
    defect::Defect,
    lean::{CollectInserting as _, SharedSort as _},
    locks::IgnorePoison as _,
    name::NodeName,
};
use futures_util::future::try_join_all;
use serde::{Deserialize, Serialize};

use super::{
    LogCopy, Position,
    comparison::{Entry, additions},
    formation::{Cause, Situation},
    text,
};
use crate::{
    Host, VoterList,
    agreement::{
        Agreed, Agreement, Answer, Command, Copied, Expected, HeldRecord, Reply, Request, Revision,
        VoterId,
        command::{era_of, revision},
        digest::hash,
        epochs,
        follow::{CopyInUse, read_parts},
        log_facts::{CONFIGURED, Included, LogFacts},
        raft,
        storage::{FIRST_ERA, Opened},
        voter::Voter,
    },
    wire,
};

/// The time for a node to say which copies it has.
const SURVEYED_WITHIN: Duration = Duration::from_secs(2);

/// The answer to a survey; `None` from a node that has not read its disk yet.
pub(crate) type Surveyed = Option<Survey>;

/// The copies that one node has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Survey {
    /// The summary of each copy, by the id of its log.
    copies: BTreeMap<u64, CopySummary>,
    /// The store with which the node votes.
    open_store: Option<u64>,
    /// The highest era of any store or copy.
    highest_era: u16,
}

/// A copy without its records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct CopySummary {
    position: Position,
    /// The version of the newest list that the log was made for.
    list: u64,
    /// The ids of the earlier logs that this log includes.
    includes: BTreeSet<u64>,
    /// The voters of the copy's store: one set, or two while they change.
    group: Vec<BTreeSet<VoterId>>,
    /// True if the node leads the voters of the log.
    leads: bool,
}

/// The answers of all nodes.
struct Surveys(BTreeMap<NodeName, Survey>);

impl Surveys {
    /// Returns the copies of one log, each with its node.
    fn copies(&self, log: u64) -> impl Iterator<Item = (&NodeName, &CopySummary)> {
        self.0.iter().filter_map(move |(node, survey)| Some((node, survey.copies.get(&log)?)))
    }

    /// Returns the copies of all logs on all nodes.
    fn summaries(&self) -> impl Iterator<Item = &CopySummary> {
        self.0.values().flat_map(|survey| survey.copies.values())
    }

    /// Returns the ids of all logs, beginning with the log that the new log is to continue.
    ///
    /// A log ranks higher if it has a leader or no later log includes it, then if more of the
    /// chosen voters have it, then if its era is later. The name of its first node breaks ties.
    fn logs(&self, chosen: &BTreeSet<NodeName>) -> Vec<u64> {
        let logs = self.0.values().flat_map(|survey| survey.copies.keys().copied());
        let logs: BTreeSet<u64> = logs.collect_inserting();
        let rank = |log: &u64| {
            let is_included = self.summaries().any(|copy| copy.includes.contains(log));
            let is_led = self.copies(*log).any(|(_, copy)| copy.leads);
            let voters = self.copies(*log).filter(|(node, _)| chosen.contains(*node)).count();
            let era = self.copies(*log).map(|(_, copy)| era_of(copy.position.confirmed)).max();
            let first_node = self.copies(*log).map(|(node, _)| node.clone()).next();
            (Reverse((is_led || !is_included, voters, era)), first_node)
        };
        let mut logs: Vec<u64> = logs.into_iter().collect();
        logs.shared_sort_by_key(rank);
        logs
    }

    /// Returns the copy of a log whose store ends last. The leader's copy is preferred, because a
    /// leader stops deciding when it is asked for its copy.
    fn longest(&self, log: u64) -> Option<(&NodeName, &CopySummary)> {
        self.copies(log).max_by_key(|(_, copy)| (copy.leads, copy.position.last_entry))
    }

    /// Returns the nodes whose copies together contain everything that is known of a log: the
    /// longest store, and the latest confirmed state.
    fn sources(&self, log: u64) -> BTreeSet<&NodeName> {
        let most_confirmed = self.copies(log).max_by_key(|(_, copy)| copy.position.confirmed);
        let sources = self.longest(log).into_iter().chain(most_confirmed);
        sources.map(|(node, _)| node).collect_inserting()
    }

    /// Returns true if the voters of a log have a majority of open stores. A joint group needs a
    /// majority in both of its sets.
    fn has_majority(&self, log: u64) -> bool {
        let Some((_, CopySummary { group, .. })) = self.longest(log) else { return false };
        let votes = |voter: &&VoterId| {
            self.0.get(&voter.node).is_some_and(|survey| survey.open_store == Some(voter.store))
        };
        let is_enough =
            |voters: &BTreeSet<VoterId>| voters.iter().filter(votes).count() * 2 > voters.len();
        !group.is_empty() && group.iter().all(is_enough)
    }

    /// Checks that a recovery is justified: an operator has chosen a new list, and the old voters
    /// cannot continue by themselves.
    fn check_lost(&self, list: &VoterList) -> Result<(), &'static str> {
        let newest = self.summaries().map(|copy| copy.list).max().unwrap_or_default();
        if list.version <= newest.max(CONFIGURED) {
            return Err("the log already belongs to this list");
        }
        match self.logs(&list.nodes).first() {
            Some(log) if self.has_majority(*log) => Err("the old voters can elect a leader"),
            Some(_) | None => Ok(()),
        }
    }
}

/// Returns the state with which the log of a new era begins.
///
/// It has the records of `parent`, the records that the `others` add, and the new facts. Sessions
/// and the pending choice are not carried over.
pub(super) fn first_state(
    era: u16,
    facts: LogFacts,
    parent: &LogCopy,
    others: &[LogCopy],
) -> Agreed {
    let first = revision(era, raft::FIRST_INDEX);
    let mut agreed = parent.whole();
    let mut next_epoch = 0;
    for copy in others {
        let parent_era = era_of(parent.position.confirmed);
        let Some(extra) = additions(&agreed, parent_era, copy) else { continue };
        next_epoch = next_epoch.max(extra.next_epoch);
        for released in extra.released {
            agreed.apply(first, &released.forget());
        }
        for Entry { key, value } in extra.merged {
            let version = HeldRecord::of(key.clone(), &value);
            let put = Command::Put { key, value, expected: Expected::Nothing };
            if agreed.apply(first, &put) == Answer::Outdated {
                agreed.apply(first, &version.hold());
            }
        }
        for held in extra.held {
            agreed.apply(first, &held.hold());
        }
        for Entry { key, value } in extra.marks {
            agreed = agreed.with(first, &key, &value);
        }
    }

    let remove_choice =
        Command::Remove { key: LogFacts::choice_key(), expected: Expected::Anything };
    agreed.apply(first, &remove_choice);
    agreed = agreed.only_records(revision(era, 0));
    if let Some(raise) = epochs::raise_to(&agreed, first, next_epoch) {
        agreed.apply(first, &raise);
    }
    if let Some(log) = parent.log() {
        let mark = Included { position: parent.position, parent_of: Some(era) };
        agreed = agreed.with(first, &LogFacts::includes(log), &mark.to_text());
    }
    agreed.with(first, &LogFacts::key(), &facts.to_text())
}

impl Agreement {
    /// Begins a new log, unless the copies of all nodes show that none is needed.
    pub(super) async fn recover(
        &self,
        host: &Arc<dyn Host>,
        voter: &Voter,
        situation: &Situation,
        cause: Cause,
    ) -> Result<(), String> {
        let list = &situation.list;
        let mut surveys = self.survey_all(&**host).await?;
        // Only tests plant this defect, to show that they notice a recovery that ignores copies.
        if Defect::ListBeforeLog.is_present() {
            surveys.0.retain(|node, _| list.nodes.contains(node));
        }
        let logs = surveys.logs(&list.nodes);
        if cause == Cause::LostMajority {
            surveys.check_lost(list)?;
        }
        if logs.is_empty()
            && let Some(voters) = situation.blank_voters()
            // If no node has a copy, this is a plain beginning. The library refuses that for a
            // store that has already voted; then a new era begins without any copy.
            && voter.begin(voters).await.is_ok()
        {
            return Ok(());
        }
        let mut copies = Vec::new();
        for log in logs {
            let mut joined = LogCopy::default();
            for node in surveys.sources(log) {
                joined = joined.joined_with(self.fetch_copy(&**host, node, log).await?);
            }
            copies.push(joined);
        }
        if host.voters() != *list {
            return Err(String::from("other voters were chosen in the meantime"));
        }
        let eras = surveys.0.values().map(|survey| survey.highest_era);
        let era = eras.max().unwrap_or(FIRST_ERA).saturating_add(1);
        let opened = self.write_new_log(era, list.version, &copies).await.map_err(text)?;
        self.close(voter).await;
        self.lease.end();
        self.open(host, era, opened).await.map_err(text)
    }

    /// Creates the store of a new era, for the list with the version `list`. The new log continues
    /// the first of the copies.
    async fn write_new_log(&self, era: u16, list: u64, copies: &[LogCopy]) -> io::Result<Opened> {
        let mut opened = self.open_store(era).await?;
        let facts = LogFacts { begun_by: opened.store, list: 0, begun_for: list };
        let nothing = LogCopy::default();
        let (parent, others) = copies.split_first().unwrap_or((&nothing, &[]));
        let agreed = first_state(era, facts, parent, others);
        opened.begin(raft::first_content(&self.me.name, opened.store, &agreed)).await?;
        let logs = copies.len();
        let held = agreed.held_count();
        tracing::warn!(era, logs, held, "the voters begin a new log from the best copy");
        Ok(opened)
    }

    /// Asks every reachable node for its survey. All of them must answer, because a node that does
    /// not may have the best copy.
    async fn survey_all(&self, host: &dyn Host) -> Result<Surveys, String> {
        let requests = host.peers().into_iter().map(|peer| async move {
            match wire::ask(host, &peer, &Request::Survey, SURVEYED_WITHIN).await {
                Ok(Reply::Surveyed(Some(survey))) => Ok((peer.name, survey)),
                Ok(_) | Err(_) => Err(format!("`{}` does not say which copies it has", peer.name)),
            }
        });
        let others = try_join_all(requests).await?;
        let own = self.survey().ok_or("this node has not read its stores yet")?;
        let all = others.into_iter().chain([(self.me.name.clone(), own)]);
        Ok(Surveys(all.collect_inserting()))
    }

    /// Returns the copies that this node has.
    pub(crate) fn survey(&self) -> Surveyed {
        let led_log = self.log().filter(|_| self.leads());
        let summary = |(log, copy): (u64, LogCopy)| {
            let records = copy.own_records();
            let list = LogFacts::read(&records).map_or(0, LogFacts::newest_list);
            let includes = LogFacts::included_logs(&records);
            let leads = led_log == Some(log);
            (
                log,
                CopySummary {
                    position: copy.position,
                    list,
                    includes,
                    group: copy.group.clone(),
                    leads,
                },
            )
        };
        let copies: BTreeMap<u64, CopySummary> =
            self.copies_by_log()?.into_iter().map(summary).collect_inserting();
        let voter = self.voter();
        let eras = copies.values().map(|copy| era_of(copy.position.confirmed));
        let eras = eras.chain(voter.as_ref().map(|voter| voter.era()));
        let highest_era = eras.fold(self.leftovers().highest_era(), u16::max);
        Some(Survey { copies, open_store: voter.map(|voter| voter.store()), highest_era })
    }

    /// Fetches everything that one node has of a log. The node may be this node.
    async fn fetch_copy(
        &self,
        host: &dyn Host,
        node: &NodeName,
        log: u64,
    ) -> Result<LogCopy, String> {
        let missing = || format!("`{node}` does not send its copy");
        if *node == self.me.name {
            return self.last_copy(log).await.ok_or_else(missing);
        }
        let peer = host.peer(node).ok_or_else(missing)?;
        let request = |copy, offset| Request::LastCopy { log, copy, offset };
        let (_, bytes) = read_parts(host, &peer, request).await.ok_or_else(missing)?;
        LogCopy::from_bytes(&bytes).map_err(text)
    }

    /// Returns one part of this node's encoded copy of a log. The first request has no `copy` and
    /// takes the snapshot of the bytes; later requests name that snapshot.
    pub(crate) async fn part_of_last_copy(
        &self,
        log: u64,
        copy: Option<Revision>,
        offset: u64,
    ) -> Copied {
        if copy.is_none() {
            let bytes = self.last_copy(log).await?.to_bytes();
            *self.last_copy.lock().ignore_poison() = Some(CopyInUse::new(hash(&bytes), bytes));
        }
        self.last_copy.lock().ignore_poison().as_mut()?.part(copy, offset)
    }

    /// Returns everything that this node has of a log. If the node leads that log, it first stops
    /// deciding for a while, so that no decision is acknowledged after the copy was taken.
    async fn last_copy(&self, log: u64) -> Option<LogCopy> {
        if let Some(voter) = self.voter().filter(|_| self.log() == Some(log)) {
            voter.pause().await;
        }
        self.copies_by_log()?.remove(&log)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(text: &str) -> NodeName {
        text.parse().unwrap()
    }

    fn list(version: u64, voters: &str) -> VoterList {
        VoterList { version, nodes: voters.split_whitespace().map(name).collect() }
    }

    /// Returns a group in which each voter has the store number 1.
    fn group(voters: &str) -> BTreeSet<VoterId> {
        voters.split_whitespace().map(|node| VoterId { node: name(node), store: 1 }).collect()
    }

    fn store(era: u16, confirmed: u64, last_entry: (u64, u64)) -> CopySummary {
        let position =
            Position { confirmed: revision(era, confirmed), last_entry: Some(last_entry) };
        CopySummary { position, list: 1, group: vec![group("a b c")], ..CopySummary::default() }
    }

    /// Returns the surveys of nodes with one copy each. An entry has the node, the id of the log,
    /// and the copy.
    fn surveys(copies: Vec<(&str, u64, CopySummary)>) -> Surveys {
        let survey = |(node, log, copy): (&str, u64, CopySummary)| {
            let copies = BTreeMap::from([(log, copy)]);
            (name(node), Survey { copies, open_store: Some(1), highest_era: 1 })
        };
        Surveys(copies.into_iter().map(survey).collect())
    }

    #[test]
    fn the_longest_store_and_the_newest_state_are_read_wherever_they_are() {
        let position = Position { confirmed: revision(1, 9), last_entry: None };
        let follower = CopySummary { position, ..CopySummary::default() };
        let copies = vec![
            ("a", 7, store(1, 8, (2, 10))),
            ("b", 7, store(1, 5, (1, 20))),
            ("d", 7, follower),
        ];
        assert_eq!(surveys(copies).sources(7), BTreeSet::from([&name("a"), &name("d")]));
    }

    #[test]
    fn a_joint_group_needs_a_majority_of_both_lists() {
        let joint = vec![group("a b c"), group("a b c d e")];
        let copy = CopySummary { group: joint, ..store(1, 8, (2, 10)) };
        let of = |nodes: &'static str| {
            surveys(nodes.split_whitespace().map(|node| (node, 7, copy.clone())).collect())
        };
        assert_eq!(of("c d e").check_lost(&list(2, "c d e")), Ok(()));
        assert!(of("b c d").check_lost(&list(2, "b c d")).is_err());
        assert!(of("c d e").check_lost(&list(1, "c d e")).is_err(), "no operator chose them");
    }

    #[test]
    fn the_new_log_continues_that_of_the_chosen_voters_unless_it_was_replaced() {
        let recovered = CopySummary { includes: BTreeSet::from([7]), ..store(2, 3, (1, 3)) };
        let old = store(1, 8, (2, 10));
        let with = |old: CopySummary| surveys(vec![("a", 9, recovered.clone()), ("b", 7, old)]);
        assert_eq!(with(old.clone()).logs(&list(3, "b").nodes), [9, 7]);
        let led = with(CopySummary { leads: true, ..old });
        assert_eq!(led.logs(&list(3, "b").nodes), [7, 9]);
        assert_eq!(led.logs(&list(3, "a").nodes), [9, 7]);
    }
}
