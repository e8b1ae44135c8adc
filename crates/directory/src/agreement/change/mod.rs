//! How the voters change. Growing, shrinking, replacing, recovering and merging all take one of the
//! two ways on this page.
//!
//! A *log* is one history of decisions, identified by the store that began it. Each recovery begins
//! a new log in the next *era*. A *store* is one voter's file of a log, and a *copy* is whatever a
//! node knows of a log, from a store or from following the voters. Four records describe the
//! voters:
//!
//! | Record | Kept in | Says |
//! |---|---|---|
//! | the *group* | Raft's log | which stores vote. Nothing else ever decides that |
//! | the *choice* | a record in the log | which list an operator wants next |
//! | the *facts* | a record in the log | which log this is, and for which list its group is complete |
//! | the *list* | the file `voters`, gossip | whom a node counts for its verdict, and whom it follows |
//!
//! # While the voters decide, the list follows the log
//!
//! | Step | Authority | A node that starts here |
//! |---|---|---|
//! | 1. The old voters decide on the choice. | the old group | opens its store if the list names it |
//! | 2. The new voters open stores, and learn the log. | the old group | also if its store has the choice, and the choice or the group names it |
//! | 3. Once they have the choice, Raft makes the group joint, unless all majorities of the two groups overlap. | both groups | the same; a leader that finds a joint group completes it first |
//! | 4. Raft drops the old group. | the new group | the same |
//! | 5. With all new voters that are alive in the group, the leader writes the version of the choice into the facts. | the new group | the same, and adopts the choice as its list |
//! | 6. The list is saved and spreads. The answer says "done". | the new group | opens its store if the new list names it |
//!
//! # Otherwise it is a recovery, and the log follows the list
//!
//! The voters have lost their majority, or two logs have met. An operator's list is then published first.
//!
//! | Step | Authority | A node that starts here |
//! |---|---|---|
//! | 1. The list is saved and spreads. | the old group, if it can still decide: it then takes steps 2 to 5 above, the last only with all chosen voters | opens its store if the list names it; otherwise only reads it |
//! | 2. The first chosen voter asks all nodes for their copies ([`recovery`]). | nobody | the same |
//! | 3. It begins the log of a new era with the best copy, as its only voter. | nobody: that log refuses clients | opens its newest store that was used |
//! | 4. The other chosen voters open stores of that era, and join the group. | nobody | the same; a blank store is opened again when the new log is seen |
//! | 5. With a majority in the group, the leader writes the list into the facts. The answer says "done". | the new group | opens its newest store |
//! | 6. Each node compares its old copies with the new log, and puts their stores aside ([`leftover`]). | the new group | the same, and repeats this step |
//!
//! Step 6 also runs on a node that returns months later. The records that only its copy has are
//! held back ([`comparison`]). A new era begins above all epochs that any copy knows.
//!
//! A list that comes from the flags, or from a node of an earlier release, is treated like the list
//! of step 1. Only a list that an operator chose allows a recovery. A node of an earlier release
//! has its own way to take step 6 ([`earlier_release`]).

mod choice;
mod comparison;
mod copy;
mod earlier_release;
mod formation;
mod leftover;
mod recovery;
mod seat;

use std::{sync::Arc, time::Duration};

use arsenal_core::lean::CollectInserting as _;
use arsenal_network::ticks::TICK;
use tokio::time::{sleep, timeout, timeout_at};

#[doc(hidden)]
pub use self::choice::Choice;
use self::formation::{Situation, Step, next_step};
pub(crate) use self::recovery::Surveyed;
pub(super) use self::{
    copy::{LogCopy, Position},
    formation::{Group, LOST_AFTER, can_decide},
    leftover::Leftovers,
};
use super::{Agreed, Agreement, log_facts::LogFacts, voter::Voter};
use crate::Host;

/// The interval at which a node looks for its next step, if nothing changes.
const STEP_EVERY: Duration = TICK;

/// The pause after a step, in which the Raft library publishes its effect.
const NEXT_STEP_AFTER: Duration = Duration::from_millis(20);

/// The time for a leader to decide on a record.
const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// The time that a live chosen voter has to open a store. After that, a majority continues without
/// that voter.
const AWAITED_FOR: Duration = Duration::from_secs(5);

/// The result of one attempt to take a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Acted,
    Waited,
}

impl Agreement {
    /// Takes this node's steps in every change of the voters, until the node ends.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn keep_membership(&self, host: &Arc<dyn Host>) {
        let mut changes = host.changes();
        loop {
            self.look_at_leader(&**host);
            self.adopt_choice(&**host);
            let outcome = self.step(host).await;
            if let Err(error) = &outcome {
                tracing::debug!(%error, "the voters have not changed yet");
            }
            if outcome == Ok(Outcome::Acted) {
                sleep(NEXT_STEP_AFTER).await;
            } else {
                let look_at = self.uptime.ticks().next(STEP_EVERY);
                // The end of the node is noticed elsewhere.
                let _changed = timeout_at(look_at, changes.changed()).await;
            }
        }
    }

    /// Takes the next step of this node, if there is any.
    async fn step(&self, host: &Arc<dyn Host>) -> Result<Outcome, String> {
        self.read_leftovers().await;
        let Some(voter) = self.voter() else {
            // A failure to hand over must not keep the node from voting, because it may be needed
            // for a majority. So that error is returned last.
            let handed_over = self.hand_over_leftovers(&**host).await;
            self.take_seat(host).await.map_err(text)?;
            return handed_over.map(|()| Outcome::Waited);
        };
        if self.close_if_failed(&voter).await {
            return Ok(Outcome::Waited);
        }
        let situation = self.situation(&**host, &voter);
        match next_step(&situation) {
            Step::Wait => {
                self.hand_over_leftovers(&**host).await?;
                return Ok(Outcome::Waited);
            }
            Step::Leave => self.close(&voter).await,
            Step::Begin(voters) => voter.begin(voters).await?,
            Step::Recover(cause) => self.recover(host, &voter, &situation, cause).await?,
            Step::Join(era) => self.join(host, &voter, era).await.map_err(text)?,
            Step::ForgetOtherLog => self.replace_copy(0, Agreed::default()),
            Step::Teach(new) => voter.teach(new).await?,
            Step::Dismiss(learner) => voter.dismiss(learner).await?,
            Step::Replace(voters) => voter.replace(voters).await?,
            Step::Settle(list) => {
                timeout(DECIDED_WITHIN, voter.write_facts(list)).await.map_err(text)??;
            }
        }
        Ok(Outcome::Acted)
    }

    /// Collects the facts from which [`next_step`] decides.
    fn situation(&self, host: &dyn Host, voter: &Voter) -> Situation {
        let list = host.voters();
        let facts = self.look(LogFacts::read);
        let choice = self.choice();
        let mut cards = host.voter_cards();
        cards.insert(self.me.name.clone(), self.card_of(voter));
        let mut lists_of_logs = host.lists_of_logs();
        lists_of_logs.insert(self.me.name.clone(), self.list_of_log());
        let is_listed = list.nodes.contains(&self.me.name);
        let pending = choice.as_ref().filter(|choice| host.would_adopt(&choice.text));
        let goal = pending.map_or_else(|| list.clone(), |choice| choice.list.clone());
        let is_patient = voter.time_with_goal(goal.version) < AWAITED_FOR;
        let awaited = goal.nodes.iter().filter(|node| is_patient && host.peer(node).is_some());
        Situation {
            me: self.me.name.clone(),
            awaited: awaited.cloned().collect_inserting(),
            goal,
            is_called: !is_listed && self.is_called_by(host, &voter.copy()),
            list,
            facts,
            cards,
            lists_of_logs,
            members: voter.members(),
            leaderless: self.leaderless(),
            leads: voter.leads_group(choice.map_or(0, |choice| choice.revision)),
        }
    }
}

/// Turns an error into text. The steps only log their errors, and are then repeated.
fn text(error: impl std::fmt::Display) -> String {
    error.to_string()
}
