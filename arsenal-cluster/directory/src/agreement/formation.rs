//! Who votes in the log. The list of voters is that of the cluster; this module keeps the members of the
//! Raft group in line with it. Pure.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use arsenal_core::{lean::CollectInserting as _, name::NodeName};

use super::{
    VoterId,
    command::{era_of, revision},
};
pub use crate::card::VoterCard;

/// The time without a leader after which its group is given up.
pub(super) const LOST_AFTER: Duration = Duration::from_secs(5);

/// The facts from which a voter concludes its next step.
#[derive(Clone, Debug)]
pub(super) struct Situation {
    pub(super) me: NodeName,
    /// The list of voters.
    pub(super) voters: BTreeSet<NodeName>,
    /// True if an operator chose the voters, and the log does not say so yet.
    pub(super) is_new_choice: bool,
    /// The cards of this node and of all others that answer and use the same list.
    pub(super) cards: BTreeMap<NodeName, VoterCard>,
    /// The members of the group, if this node leads it.
    pub(super) leads: Option<Group>,
    /// The voters of the own group, as far as this node knows them.
    pub(super) members: BTreeSet<VoterId>,
    /// The node that led the group last.
    pub(super) leader: Option<NodeName>,
    /// The time for which this node has heard no leader.
    pub(super) leaderless: Duration,
}

/// The members of a Raft group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Group {
    pub(super) voters: BTreeSet<VoterId>,
    pub(super) learners: BTreeSet<VoterId>,
}

/// The next step of a voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Wait,
    /// Begin the log, with these voters.
    Begin(BTreeSet<VoterId>),
    /// Begin the log of a new era, with the records that this node knows.
    Found(u16),
    /// Add the records of the own group, which this node leads, to those of a newer era, and join that.
    Merge(u16),
    /// Give up the own store for one of a newer era, and wait to be taken into its group.
    Join(u16),
    /// Vote no longer.
    Leave,
    /// Let a new voter catch up.
    Teach(VoterId),
    /// Replace the voters of the group.
    Replace(BTreeSet<VoterId>),
}

/// Returns the next step of a voter.
pub(super) fn next_step(situation: &Situation) -> Step {
    let Situation { me, voters, cards, leads, members, leaderless, .. } = situation;
    let Some(own) = cards.get(me) else { return Step::Wait };
    let newest = cards.values().map(|card| card.era).max().unwrap_or_default();
    if newest > own.era {
        return match leads {
            Some(_) => Step::Merge(newest),
            None if has_nothing_to_merge(situation, own) => Step::Join(newest),
            None => Step::Wait,
        };
    }
    if leads.is_none() && !voters.contains(me) {
        // Until its group has other members, this one still counts.
        let is_member = members.contains(&VoterId { node: me.clone(), store: own.store });
        let is_needed = is_member && *leaderless < LOST_AFTER;
        return if is_needed { Step::Wait } else { Step::Leave };
    }
    let id = |node: &NodeName| {
        let card = cards.get(node).filter(|card| card.era == own.era)?;
        Some(VoterId { node: node.clone(), store: card.store })
    };
    let logs: BTreeSet<u64> = cards.values().filter_map(|card| card.begun_by).collect_inserting();
    // All of them, not only a majority: the others could begin another log.
    let all: Option<BTreeSet<VoterId>> = voters.iter().map(id).collect();
    if let Some(all) = all {
        if cards.values().all(|card| card.is_blank && card.revision == 0) {
            let begins = voters.first() == Some(me);
            return if begins { Step::Begin(all) } else { Step::Wait };
        }
        if let Some(is_founder) = new_log(situation, own, &logs) {
            let eras = cards.values().map(|card| card.era.max(era_of(card.revision)));
            let era = eras.max().unwrap_or_default().saturating_add(1);
            return if is_founder { Step::Found(era) } else { Step::Wait };
        }
    }
    let Some(Group { voters: members, learners }) = leads else { return Step::Wait };
    if logs.len() > 1 {
        return Step::Wait;
    }
    // A voter that does not answer stays as it is.
    let known = |node: &NodeName| members.iter().find(|member| member.node == *node).cloned();
    let wanted: BTreeSet<VoterId> =
        voters.iter().filter_map(|node| id(node).or_else(|| known(node))).collect_inserting();
    let is_known = |id: &VoterId| members.contains(id) || learners.contains(id);
    // The entries of another log would be taken for those of this one.
    let is_foreign = |id: &VoterId| {
        let is_of_log = |card: &VoterCard| {
            card.is_blank || (card.begun_by.is_some() && card.begun_by == own.begun_by)
        };
        !is_known(id) && !cards.get(&id.node).is_some_and(is_of_log)
    };
    if wanted.iter().any(is_foreign) {
        return Step::Wait;
    }
    match wanted.iter().find(|id| !is_known(id)) {
        Some(new) => Step::Teach(new.clone()),
        None if wanted != *members && !wanted.is_empty() => Step::Replace(wanted),
        None => Step::Wait,
    }
}

/// Returns true if the group of a voter needs it no longer, because there is a newer era. Its leader takes the records
/// along.
fn has_nothing_to_merge(situation: &Situation, own: &VoterCard) -> bool {
    let leader = situation.leader.as_ref().and_then(|leader| situation.cards.get(leader));
    own.is_blank
        || situation.leaderless >= LOST_AFTER
        || leader.is_some_and(|leader| leader.era > own.era)
}

/// Returns `None` if no new log is necessary. Otherwise returns true on the one voter that begins it.
fn new_log(situation: &Situation, own: &VoterCard, logs: &BTreeSet<u64>) -> Option<bool> {
    let Situation { me, voters, cards, members, leads, .. } = situation;
    let first_led = cards.values().find(|card| card.is_led && card.begun_by.is_some());
    if let Some(first) = first_led.filter(|_| logs.len() > 1) {
        // Clusters that were separate have become one. The others merge their records into this one.
        return Some(leads.is_some() && own.begun_by == first.begun_by);
    }
    let chosen = || voters.iter().filter_map(|node| Some((node, cards.get(node)?)));
    let answers = |id: &&VoterId| cards.get(&id.node).is_some_and(|card| card.store == id.store);
    let has_majority = members.iter().filter(answers).count() * 2 > members.len();
    let is_lost = situation.is_new_choice
        && situation.leaderless >= LOST_AFTER
        && !has_majority
        && chosen().all(|(_, card)| !can_decide(card, cards));
    is_lost.then(|| newest_copy(chosen()) == Some(me))
}

/// Returns true if a voter hears a leader that can decide. One that has lost its majority still sends its log to the
/// new voters that it was about to add.
pub(super) fn can_decide(led: &VoterCard, cards: &BTreeMap<NodeName, VoterCard>) -> bool {
    let leader = cards.values().find(|card| Some(card.store) == led.led_by);
    led.is_led && leader.is_none_or(|leader| leader.is_led)
}

/// Returns the node that knows the most decisions; of several, the first one by name.
fn newest_copy<'a>(
    cards: impl Iterator<Item = (&'a NodeName, &'a VoterCard)> + Clone,
) -> Option<&'a NodeName> {
    let used = cards.clone().filter(|(_, card)| !card.is_blank);
    let log = used.max_by_key(|(node, card)| (card.last_entry, Reverse(*node)));
    // A node that followed the voters can know more than those that are left.
    let copy = cards.max_by_key(|(node, card)| (card.revision, Reverse(*node)))?;
    let has_more = |(_, card): &(&NodeName, &VoterCard)| {
        revision(card.era, card.last_entry.1) >= copy.1.revision
    };
    Some(log.filter(has_more).unwrap_or(copy).0)
}

/// Returns true if enough voters have joined the group that this node leads, and no node has to join any more.
pub(super) fn is_settled(situation: &Situation) -> bool {
    let Situation { me, voters, cards, leads: Some(Group { voters: members, .. }), .. } = situation
    else {
        return false;
    };
    let joined = members.iter().filter(|member| voters.contains(&member.node)).count();
    let era = cards.get(me).map(|card| card.era);
    joined * 2 > voters.len() && cards.values().all(|card| Some(card.era) == era)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(text: &str) -> VoterId {
        let (node, store) = text.split_once('.').unwrap();
        VoterId { node: node.parse().unwrap(), store: store.parse().unwrap() }
    }

    fn ids(text: &str) -> BTreeSet<VoterId> {
        text.split_whitespace().map(id).collect()
    }

    /// The situation of `me`. A card is `node.store`, with `+` for a used store and `^` for a new era.
    fn situation(me: &str, voters: &str, cards: &str) -> Situation {
        let cards = cards.split_whitespace().map(|card| {
            let VoterId { node, store } = id(card.trim_end_matches(['+', '^']));
            let era = 1 + u16::from(card.contains('^'));
            let is_blank = !card.contains('+');
            (node, VoterCard { era, store, is_blank, ..VoterCard::default() })
        });
        Situation {
            me: me.parse().unwrap(),
            voters: voters.split_whitespace().map(|name| name.parse().unwrap()).collect(),
            is_new_choice: false,
            cards: cards.collect(),
            leads: None,
            leader: None,
            members: BTreeSet::new(),
            leaderless: Duration::ZERO,
        }
    }

    fn step(me: &str, voters: &str, cards: &str, leads: Option<(&str, &str)>) -> Step {
        let leads =
            leads.map(|(voters, learners)| Group { voters: ids(voters), learners: ids(learners) });
        next_step(&Situation { leads, ..situation(me, voters, cards) })
    }

    #[test]
    fn a_log_begins_once_all_voters_are_there_and_new() {
        assert_eq!(step("a", "a", "a.1", None), Step::Begin(ids("a.1")), "alone");
        assert_eq!(step("a", "a b c", "a.1 b.1", None), Step::Wait, "c may have another log");
        assert_eq!(step("a", "a b c", "a.1 b.1 c.1", None), Step::Begin(ids("a.1 b.1 c.1")));
        assert_eq!(step("b", "a b c", "a.1 b.1 c.1", None), Step::Wait, "one begins");
        assert_eq!(step("a", "a b c", "a.1 b.1+ c.1", None), Step::Wait, "there is a log");
        assert_eq!(step("d", "a b c", "d.1", None), Step::Leave, "no voter");
    }

    #[test]
    fn a_voter_without_its_disk_is_replaced() {
        let group = |learners| Some(("a.1 b.1 c.1", learners));
        let lead = |cards, learners| step("a", "a b c", cards, group(learners));
        assert_eq!(lead("a.1+ b.1+ c.1+", ""), Step::Wait);
        assert_eq!(lead("a.1+ b.1+", ""), Step::Wait, "a silent voter stays");
        assert_eq!(lead("a.1+ b.1+ c.2", ""), Step::Teach(id("c.2")));
        assert_eq!(lead("a.1+ b.1+ c.2+", "c.2"), Step::Replace(ids("a.1 b.1 c.2")));
        assert_eq!(lead("a.1+ b.1+ c.2+", ""), Step::Wait, "its store has another log");
        let other_list = step("a", "a b d", "a.1+ b.1+ d.5+", group("d.5"));
        assert_eq!(other_list, Step::Replace(ids("a.1 b.1 d.5")));
    }

    #[test]
    fn a_newer_era_counts() {
        assert_eq!(step("b", "a b", "a.7^ b.1", None), Step::Join(2));
        assert_eq!(step("a", "a b", "a.7^+ b.1+", Some(("a.7", ""))), Step::Wait, "b is to join");
        assert_eq!(step("a", "a b", "a.7^+ b.9^", Some(("a.7", ""))), Step::Teach(id("b.9")));
    }

    #[test]
    fn voters_that_were_replaced_hand_over_first() {
        let group = |learners| Some(("a.1", learners));
        let lead = |learners| step("a", "b", "a.1+ b.2", group(learners));
        assert_eq!(lead(""), Step::Teach(id("b.2")));
        assert_eq!(lead("b.2"), Step::Replace(ids("b.2")));
        let mut member =
            Situation { members: ids("a.1 c.1 d.1"), ..situation("a", "b", "a.1+ b.2") };
        assert_eq!(next_step(&member), Step::Wait, "its leader needs it");
        member.leaderless = LOST_AFTER;
        assert_eq!(next_step(&member), Step::Leave);
        assert_eq!(step("a", "b", "a.1+ b.2+", None), Step::Leave, "others have replaced it");
    }

    #[test]
    fn a_new_log_begins_if_an_operator_gave_up_the_majority() {
        // `a` is left of `a`, `b`, `c`; `d` followed them, and knows more.
        let mut lost = situation("d", "a d", "a.1+ d.4");
        let mut set = |node: &str, revision| {
            lost.cards.get_mut(&node.parse::<NodeName>().unwrap()).unwrap().revision = revision;
        };
        set("a", (1 << 48) + 7);
        set("d", (1 << 48) + 9);
        assert_eq!(next_step(&lost), Step::Wait, "nobody gave them up");
        lost.is_new_choice = true;
        assert_eq!(next_step(&lost), Step::Wait, "there may be a leader soon");
        lost.leaderless = LOST_AFTER;
        assert_eq!(next_step(&lost), Step::Found(2));
        let of_a =
            Situation { me: "a".parse().unwrap(), members: ids("a.1 b.1 c.1"), ..lost.clone() };
        assert_eq!(next_step(&of_a), Step::Wait, "another one has the newest copy");
        let mut led = lost.clone();
        led.cards.values_mut().for_each(|card| card.is_led = true);
        assert_eq!(next_step(&led), Step::Wait);
        let mut taught = lost.clone();
        let new = taught.cards.get_mut(&"d".parse::<NodeName>().unwrap()).unwrap();
        (new.is_led, new.led_by) = (true, Some(1));
        assert_eq!(next_step(&taught), Step::Found(2), "`a` sends it the log, but has no majority");
        taught.cards.get_mut(&"a".parse::<NodeName>().unwrap()).unwrap().is_led = true;
        assert_eq!(next_step(&taught), Step::Wait);
        lost.members = ids("a.1 d.4");
        assert_eq!(next_step(&lost), Step::Wait, "they can elect one");
    }

    #[test]
    fn the_longest_log_counts_unless_a_follower_knows_more() {
        let mut lost = situation("a", "a b c", "a.1+ b.1+ c.1");
        let mut card = |node: &str, revision, last_entry| {
            let card = lost.cards.get_mut(&node.parse::<NodeName>().unwrap()).unwrap();
            (card.revision, card.last_entry) = (super::revision(1, revision), last_entry);
        };
        let newest = |lost: &Situation| newest_copy(lost.cards.iter()).unwrap().to_string();
        card("a", 9, (2, 9));
        card("b", 9, (2, 10));
        card("c", 8, (0, 0));
        assert_eq!(newest(&lost), "b", "its last entry may have been confirmed");
        let mut card = |node: &str, revision, last_entry| {
            let card = lost.cards.get_mut(&node.parse::<NodeName>().unwrap()).unwrap();
            (card.revision, card.last_entry) = (super::revision(1, revision), last_entry);
        };
        card("c", 11, (0, 0));
        assert_eq!(newest(&lost), "c");
    }

    /// `a` and `b` lead clusters of their own.
    fn two_clusters(me: &str, voters: &str, cards: &str) -> Situation {
        let mut both = situation(me, voters, cards);
        for card in both.cards.values_mut() {
            (card.begun_by, card.is_led) = (Some(card.store), true);
        }
        let own = both.cards[&both.me].store;
        let group = BTreeSet::from([VoterId { node: both.me.clone(), store: own }]);
        both.leads = Some(Group { voters: group.clone(), learners: BTreeSet::new() });
        Situation { members: group, ..both }
    }

    #[test]
    fn a_new_log_begins_if_there_are_two() {
        assert_eq!(next_step(&two_clusters("a", "a b", "a.1+ b.2+")), Step::Found(2));
        assert_eq!(next_step(&two_clusters("b", "a b", "a.1+ b.2+")), Step::Wait);
        let incomplete = two_clusters("b", "a b c", "a.1+ b.2+");
        assert_eq!(next_step(&incomplete), Step::Wait, "nobody teaches another log");
        let mut later = two_clusters("b", "a b", "a.7^ b.2+");
        assert_eq!(next_step(&later), Step::Merge(2));
        assert!(!is_settled(&two_clusters("a", "a", "a.7^ b.2+")), "b has not merged yet");
        later.leads = None;
        assert_eq!(next_step(&later), Step::Wait, "its leader merges");
        later.leader = "a".parse().ok();
        assert_eq!(next_step(&later), Step::Join(2));
    }
}
