//! Requests to the supervisor of a node, and their senders.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_core::{
    address::address,
    error::{Code, OperationError},
    lean::{CollectInserting as _, from_json},
    membership::{Cluster as _, Ran, Verdict},
    partition::refusal,
    process::ProcessName,
};
use arsenal_directory::agreement::{Answer, Command, Expected, RecordKey, Undecided};
use arsenal_runtime::node::ClusterNode;
use tokio::{
    sync::oneshot,
    time::{Instant, timeout},
};

use super::{
    CHILD, ChildClass, DesiredChild, REDISTRIBUTION, Redistribution, SETTING, Supervisor,
    checks::{check_child_size, check_record_size},
    moving::{TakeAnswer, TakeChild},
    unconfirmed::Accepted,
};

/// Maximum time for an answer of voters that have no majority.
const HOPED_FOR: Duration = Duration::from_millis(200);

/// A request to the supervisor of this node.
#[derive(Debug)]
pub(super) enum Request {
    /// To run a child, until this time at the latest.
    Take { take: TakeChild, until: Instant, answer: oneshot::Sender<TakeAnswer> },
    /// To look at a child that has become unconfirmed, or is no longer so.
    Read { name: ProcessName },
    /// To restart the process of a child that runs here.
    Restart { name: ProcessName },
    /// To move all children to other nodes, because this one is about to end.
    Leave { answer: oneshot::Sender<()> },
}

impl Supervisor {
    /// Adds a child to the cluster. Returns false if the voters cannot decide now; only this node
    /// then stores the child, until they can.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the child is too large; `conflict` if there is another child with the name;
    /// `cluster_unstable` if the voters do not decide on a child that this node cannot keep without them, and
    /// `distributed_timeout` if they may have.
    pub async fn start_child(
        self: &Arc<Self>,
        name: ProcessName,
        child: DesiredChild,
        time: Duration,
    ) -> Result<bool, OperationError> {
        check_child_size(&child)?;
        if child.class == ChildClass::Strict {
            self.check_majority()?;
        }
        if self.unconfirmed.get(&name).is_some() {
            return Err(name_taken(&name));
        }
        let known_at = self.node.directory().agreement().revision();
        let value = serde_json::to_string(&child).expect("it has only text keys").into();
        let key = RecordKey::new(CHILD, name.as_str());
        let put = Command::Put { key, value, expected: Expected::Nothing };
        // Without a majority, an answer is not worth waiting for.
        let is_minority = self.node.view().quorum.verdict == Verdict::Minority;
        let time =
            if is_minority && child.class == ChildClass::Eventual { HOPED_FOR } else { time };
        match self.node.decide(put, time).await {
            Ok(Answer::Done(_)) => Ok(true),
            Ok(_) => Err(name_taken(&name)),
            Err(undecided) if child.class == ChildClass::Strict => Err(undecided.into()),
            Err(undecided) => {
                let accepted = Accepted { child: Arc::new(child), known_at };
                self.keep_child(name, accepted, undecided).await
            }
        }
    }

    /// Stores and runs an eventual child that the voters have not decided on. Returns true if they have after all.
    async fn keep_child(
        &self,
        name: ProcessName,
        accepted: Accepted,
        undecided: Undecided,
    ) -> Result<bool, OperationError> {
        if let Some(known) = self.child(&name) {
            let is_same = known.desired == *accepted.child;
            return if is_same { Ok(!known.is_unconfirmed) } else { Err(name_taken(&name)) };
        }
        // A node that leaves may never return.
        if let Some(leaving) = self.node.refusal_of_leaving() {
            return Err(if undecided.ran == Ran::No { leaving } else { undecided.into() });
        }
        if !self.unconfirmed.add(&name, accepted).await? {
            let why = format!(
                "{}, and this node cannot store more children until the voters decide again",
                undecided.why
            );
            return Err(Undecided { ran: undecided.ran, why }.into());
        }
        self.ask_supervisor(Request::Read { name }).await?;
        Ok(false)
    }

    /// Waits until the voters have a child that this node has accepted without them. Otherwise a change could be
    /// undone when the child is handed to them. Also waits until the copy of this node is current, if it lacks the child.
    pub(super) async fn confirmed(
        self: &Arc<Self>,
        name: &ProcessName,
        until: Instant,
    ) -> Result<(), OperationError> {
        let mut watcher = self.watchers.watch(name);
        while self.unconfirmed.get(name).is_some() {
            self.check_majority()?;
            if Instant::now() >= until {
                let detail = format!("the voters have not stored the child `{name}` yet");
                let error = OperationError::new(Code::ClusterUnstable, detail);
                return Err(error.suggest("try again in a few seconds"));
            }
            watcher.changed(until).await;
        }
        let key = RecordKey::new(CHILD, name.as_str());
        let agreement = self.node.directory().agreement();
        let find = || agreement.look(|agreed| agreed.record(&key).map(drop));
        let time = until.saturating_duration_since(Instant::now());
        self.node.look_up(time, find).await.map(drop)
    }

    /// Changes a child, as one step.
    ///
    /// # Errors
    ///
    /// `not_found`; `cluster_unstable` if the voters do not decide, and `distributed_timeout` if they may have.
    pub async fn change_child(
        self: &Arc<Self>,
        name: &ProcessName,
        time: Duration,
        change: impl Fn(&mut DesiredChild) + Send,
    ) -> Result<(), OperationError> {
        let key = RecordKey::new(CHILD, name.as_str());
        let until = Instant::now() + time;
        self.confirmed(name, until).await?;
        loop {
            let record =
                self.node.directory().agreement().look(|agreed| agreed.record(&key).cloned());
            let record = record.ok_or_else(|| no_child(name))?;
            let mut child: DesiredChild = from_json(&record.value)
                .map_err(|error| OperationError::internal().because(error))?;
            change(&mut child);
            let value = serde_json::to_string(&child).expect("it has only text keys").into();
            let expected = Expected::Revision(record.revision);
            let put = Command::Put { key: key.clone(), value, expected };
            if self.decided(put, until).await? != Answer::Outdated {
                return Ok(());
            }
            // Somebody else changed it. Their change arrives here in a moment.
            self.changed_after(record.revision, until).await;
        }
    }

    /// Removes a child, wherever it runs. Its process is stopped.
    ///
    /// # Errors
    ///
    /// `not_found`; `conflict` if the program declares the child;
    /// `cluster_unstable` if the voters do not decide, and `distributed_timeout` if they may have.
    pub async fn terminate_child(
        self: &Arc<Self>,
        name: &ProcessName,
        time: Duration,
    ) -> Result<(), OperationError> {
        let key = RecordKey::new(CHILD, name.as_str());
        let until = Instant::now() + time;
        self.confirmed(name, until).await?;
        self.check_not_declared(name)?;
        if self.node.directory().agreement().look(|agreed| agreed.record(&key).is_none()) {
            return Err(no_child(name));
        }
        let remove = Command::Remove { key, expected: Expected::Anything };
        self.decided(remove, until).await.map(drop)
    }

    /// Returns how the supervisor moves children.
    pub fn redistribution(&self) -> Redistribution {
        redistribution_of(&self.node)
    }

    /// Changes how the supervisor moves children, as one step.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the settings get too large; `cluster_unstable` if the voters do not decide, and
    /// `distributed_timeout` if they may have.
    pub async fn change_redistribution(
        self: &Arc<Self>,
        time: Duration,
        change: impl Fn(&mut Redistribution) + Send,
    ) -> Result<Redistribution, OperationError> {
        let key = RecordKey::new(SETTING, REDISTRIBUTION);
        let until = Instant::now() + time;
        loop {
            let known = self
                .node
                .directory()
                .agreement()
                .look(|agreed| agreed.record(&key).map(|record| record.revision));
            let mut settings = self.redistribution();
            let drained = settings.drained.len();
            change(&mut settings);
            let value: Box<str> =
                serde_json::to_string(&settings).expect("it has only text keys").into();
            // Nothing else lets the record grow, and one that is too large must be able to shrink.
            if settings.drained.len() > drained {
                check_record_size("node", &value)?;
            }
            let expected = known.map_or(Expected::Nothing, Expected::Revision);
            let put = Command::Put { key: key.clone(), value, expected };
            if self.decided(put, until).await? != Answer::Outdated {
                return Ok(settings);
            }
            self.changed_after(known.unwrap_or_default(), until).await;
        }
    }

    /// Restarts the process of a child, wherever it runs, also if the child was given up.
    ///
    /// # Errors
    ///
    /// `not_found`; `cluster_unstable` if the voters do not decide, and `distributed_timeout` if they may have.
    pub async fn restart_child(
        self: &Arc<Self>,
        name: &ProcessName,
        time: Duration,
    ) -> Result<(), OperationError> {
        self.change_child(name, time, |child| child.restart_requests += 1).await
    }

    /// Restarts the process of a child that runs on this node. The voters are not needed for that.
    ///
    /// # Errors
    ///
    /// `internal` if the node is ending.
    pub(crate) async fn restart_own_child(&self, name: &ProcessName) -> Result<(), OperationError> {
        self.ask_supervisor(Request::Restart { name: name.clone() }).await
    }

    /// Moves the children of this node to other nodes, because it is about to end. Returns the children
    /// that end with it: no other node fits, or they did not move in this time.
    pub(crate) async fn leave_children(&self, within: Duration) -> BTreeSet<ProcessName> {
        let (answer, answered) = oneshot::channel();
        let leaving = async {
            if self.ask_supervisor(Request::Leave { answer }).await.is_ok() {
                let _failed = answered.await;
            }
            // The children need the messages that waited for them here.
            self.node.until_forwarded().await;
        };
        let _in_time = timeout(within, leaving).await;
        self.own_children()
    }

    /// Runs a child that another node passes on.
    pub(crate) async fn take_child(&self, take: TakeChild, time_left: Duration) -> TakeAnswer {
        let (answer, answered) = oneshot::channel();
        let until = Instant::now() + time_left;
        let asked = self.ask_supervisor(Request::Take { take, until, answer }).await;
        asked.map_err(|error| error.to_string())?;
        answered.await.unwrap_or_else(|_| Err(String::from("the supervisor of the node failed")))
    }

    /// True if this node has the claim to a child.
    pub(crate) fn has_child(&self, name: &str) -> bool {
        let Ok(name) = name.parse::<ProcessName>() else { return false };
        self.own_claim(&name).is_some()
    }

    /// Returns the children that this node has the claims to.
    pub(super) fn own_children(&self) -> BTreeSet<ProcessName> {
        self.own_claims().into_keys().collect_inserting()
    }

    pub(super) async fn ask_supervisor(&self, request: Request) -> Result<(), OperationError> {
        let sent = self.requests.send(request).await;
        sent.map_err(|_closed| OperationError::internal().because("the supervisor has ended"))
    }

    pub(super) async fn decided(
        self: &Arc<Self>,
        command: Command,
        until: Instant,
    ) -> Result<Answer, OperationError> {
        self.check_majority()?;
        let left = until.saturating_duration_since(Instant::now());
        self.node.decide(command, left).await.map_err(Into::into)
    }

    /// Checks that the voters may decide now. While the cluster forms, or its majority is not
    /// stable yet, the request waits for them.
    fn check_majority(&self) -> Result<(), OperationError> {
        let quorum = &self.node.view().quorum;
        let is_certain = matches!(quorum.verdict, Verdict::Minority | Verdict::SplitBrain);
        let refused = refusal(quorum).filter(|_| is_certain);
        refused.map_or(Ok(()), Err)
    }

    /// Waits until this node knows a later decision.
    async fn changed_after(&self, revision: u64, until: Instant) {
        let mut revisions = self.node.directory().agreement().subscribe();
        let later = revisions.wait_for(|known| *known > revision);
        let left = until.saturating_duration_since(Instant::now());
        let _in_time = timeout(left, later).await.map(drop);
    }
}

pub(super) fn name_taken(name: &ProcessName) -> OperationError {
    let request = address("DELETE /api/v1/supervisor/children/{}", &[name]);
    OperationError::conflict(format!("there is another child `{name}`")).suggest(format!(
        "choose another name, or delete that child with `supervisor.terminate_child`: {request}"
    ))
}

fn no_child(name: &ProcessName) -> OperationError {
    OperationError::not_found(format!("the supervisor has no child `{name}`"))
}

/// Returns how the supervisor moves children, as far as a node knows.
pub(super) fn redistribution_of(node: &ClusterNode) -> Redistribution {
    let key = RecordKey::new(SETTING, REDISTRIBUTION);
    let agreement = node.directory().agreement();
    let known = agreement
        .look(|agreed| agreed.record(&key).and_then(|record| from_json(&record.value).ok()));
    known.unwrap_or_default()
}
