//! Sandboxes as the voters know them: any node can act on them, and they outlive every node.
//!
//! A sandbox is one record: its definition, and the part of each node. Every change is a conditional write of it, and
//! the nodes follow, so a lost answer loses nothing. Its `owner`, which is part of its id, is the node that created it:
//! that node is the first to know it, and to act for it.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use arsenal_core::{
    context::NodeContext, decode::read_answer, error::OperationError, locks::IgnorePoison as _,
    membership::Ran,
};
use arsenal_directory::agreement::{
    Agreed, Agreement, Answer, Command, Expected, Record, RecordKey, Revision, Undecided,
};
use tokio::time::Instant;

use super::{Sandbox, SandboxId, Sandboxes};
use crate::sandbox::operations::owned::call_inspect_owned;

/// The kind of the records.
pub(crate) const SANDBOX: &str = "sandbox";

/// Maximum time for the voters to decide on a new record, and the time after which they are asked again.
const DECIDED_WITHIN: Duration = Duration::from_secs(10);
const ASKED_FOR: Duration = Duration::from_secs(2);

/// A sandbox that the voters know.
#[derive(Clone, Debug)]
pub(super) struct AgreedSandbox {
    /// The revision of its record.
    pub(super) revision: Revision,
    pub(super) sandbox: Arc<Sandbox>,
}

/// The records in a readable form, up to a revision.
#[derive(Debug, Default)]
pub(super) struct AgreedSandboxes {
    revision: Revision,
    by_id: BTreeMap<SandboxId, AgreedSandbox>,
}

impl AgreedSandboxes {
    /// Reads the records that have changed since the last time.
    fn catch_up(&mut self, agreement: &Agreement) {
        if agreement.revision() == self.revision {
            return;
        }
        if let Some((decisions, revision)) = agreement.since(self.revision) {
            self.revision = revision;
            for (_, command) in decisions {
                let (Command::Put { key, .. } | Command::Remove { key, .. }) = command else {
                    continue;
                };
                if *key.kind == *SANDBOX {
                    agreement.look(|agreed| self.read(&key.name, agreed.record(&key)));
                }
            }
            return;
        }
        self.revision = agreement.revision();
        agreement.look(|agreed: &Agreed| {
            self.by_id.retain(|id, _| agreed.record(&key(id)).is_some());
            for (name, record) in agreed.records(SANDBOX) {
                self.read(name, Some(record));
            }
        });
    }

    fn read(&mut self, name: &str, record: Option<&Record>) {
        let Ok(id) = name.parse::<SandboxId>() else { return };
        let Some(record) = record else {
            self.by_id.remove(&id);
            return;
        };
        let revision = record.revision;
        if self.by_id.get(&id).is_some_and(|known| known.revision == revision) {
            return;
        }
        match read_answer::<Sandbox>(record.value.as_bytes()) {
            // Its changes would be written to another record.
            Ok(sandbox) if sandbox.id != id => {
                tracing::warn!(sandbox = %id, other = %sandbox.id, "a sandbox cannot be read: it has another id");
            }
            Ok(sandbox) => {
                self.by_id.insert(id, AgreedSandbox { revision, sandbox: Arc::new(sandbox) });
            }
            // Of a later release, whose nodes take care of it.
            Err(error) => tracing::warn!(sandbox = %id, %error, "a sandbox cannot be read"),
        }
    }
}

fn key(id: &SandboxId) -> RecordKey {
    RecordKey::new(SANDBOX, &id.to_string())
}

impl Sandboxes {
    /// Looks at the sandboxes that the voters know. The callback must be quick.
    pub(super) fn look_at_agreed<T>(
        &self,
        look: impl FnOnce(&BTreeMap<SandboxId, AgreedSandbox>) -> T,
    ) -> T {
        let mut agreed = self.agreed.lock().ignore_poison();
        agreed.catch_up(self.node.directory().agreement());
        look(&agreed.by_id)
    }

    /// Returns a sandbox, as the voters know it.
    pub(super) fn agreed_sandbox(&self, id: &SandboxId) -> Option<AgreedSandbox> {
        self.look_at_agreed(|agreed| agreed.get(id).cloned())
    }

    /// True if the voters know a sandbox.
    pub(crate) fn is_agreed_sandbox(&self, id: &SandboxId) -> bool {
        self.node.directory().agreement().look(|agreed| agreed.record(&key(id)).is_some())
    }

    /// Lets the voters keep the record of a new sandbox, in a part of this time. Returns its revision.
    pub(super) async fn agree_on_sandbox(
        self: &Arc<Self>,
        sandbox: &Sandbox,
        time: Duration,
    ) -> Result<Revision, Undecided> {
        let until = Instant::now() + DECIDED_WITHIN.min(time / 2);
        let mut ran = Ran::No;
        loop {
            let error = match self.node.decide(put(sandbox, Expected::Nothing), ASKED_FOR).await {
                Ok(Answer::Done(revision)) => return Ok(revision),
                // They have it, and another node has changed it already.
                Ok(_) => {
                    let why = String::from("this node has not received their decision");
                    Undecided { ran: Ran::Unknown, why }
                }
                Err(undecided) => undecided,
            };
            // The answer may have been lost.
            if let Some(known) = self.agreed_sandbox(&sandbox.id) {
                return Ok(known.revision);
            }
            if error.ran != Ran::No {
                ran = Ran::Unknown;
            }
            if Instant::now() >= until {
                let why = format!("{}; the sandbox is withdrawn", error.why);
                return Err(Undecided { ran, why });
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    }

    /// Lets the voters forget a sandbox, if its record is as expected.
    ///
    /// # Errors
    ///
    /// The voters do not decide; `conflict` if the record has changed.
    pub(super) async fn forget_sandbox(
        self: &Arc<Self>,
        id: &SandboxId,
        expected: Expected,
        time: Duration,
    ) -> Result<(), OperationError> {
        // Also if this node does not know the record: it may be a little behind.
        let is_certain = expected != Expected::Anything;
        let answer = self.node.decide(Command::Remove { key: key(id), expected }, time).await?;
        if is_certain && !matches!(answer, Answer::Done(_)) {
            return Err(OperationError::conflict(format!("`{id}` has changed in the meantime")));
        }
        Ok(())
    }

    /// Returns a sandbox that another node may have created or changed just now.
    ///
    /// # Errors
    ///
    /// `not_found` if there is none.
    pub(super) async fn find_sandbox(
        &self,
        context: &NodeContext,
        id: &SandboxId,
    ) -> Result<Sandbox, OperationError> {
        if let Some(sandbox) = self.sandbox(id) {
            return Ok(sandbox);
        }
        let owner = id.owner();
        if *owner == self.node.me().id.name {
            return Err(not_found(id));
        }
        // Only a node gets the secrets, which a clone needs.
        let as_node = context.parts().own_context(context.time_left());
        let created = call_inspect_owned(&as_node, owner.clone(), id.clone()).await;
        // Without its owner, this node knows all that the voters know.
        let created = created.map_err(|_error| not_found(id))?;
        let until = Instant::now() + LEARNT_WITHIN;
        while Instant::now() < until {
            if let Some(sandbox) = self.sandbox(id) {
                return Ok(sandbox);
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
        Ok(created)
    }

    /// Changes the record of a sandbox as one step. Returns the changed record. It is also written if `change` does
    /// nothing, because only the voters know if the copy of this node is current.
    ///
    /// # Errors
    ///
    /// `not_found`; the error of `change`, or the voters do not decide.
    pub(super) async fn change_sandbox(
        self: &Arc<Self>,
        id: &SandboxId,
        time: Duration,
        change: impl Fn(&mut Sandbox) -> Result<(), OperationError> + Send,
    ) -> Result<AgreedSandbox, OperationError> {
        let until = Instant::now() + time;
        // A write whose answer was lost is repeated, and refused if another one has followed it.
        let mut may_have_run = false;
        loop {
            let known = self.agreed_sandbox(id).ok_or_else(|| not_found(id))?;
            let mut sandbox = Sandbox::clone(&known.sandbox);
            change(&mut sandbox)?;
            let put = put(&sandbox, Expected::Revision(known.revision));
            let left = until.saturating_duration_since(Instant::now());
            match self.node.decide(put, left).await {
                Ok(Answer::Done(revision)) => {
                    return Ok(AgreedSandbox { revision, sandbox: Arc::new(sandbox) });
                }
                // Another node has changed it, which this node learns in a moment.
                Ok(_) if !left.is_zero() => {
                    may_have_run = true;
                    tokio::time::sleep(LOOK_EVERY).await;
                }
                Ok(_) => {
                    let detail = format!("other requests are changing `{id}` at the same time");
                    return Err(OperationError::conflict(detail));
                }
                Err(error) if may_have_run => {
                    return Err(Undecided { ran: Ran::Unknown, ..error }.into());
                }
                Err(error) => return Err(error.into()),
            }
        }
    }
}

/// Maximum time for this node to learn what the voters have decided.
const LEARNT_WITHIN: Duration = Duration::from_secs(2);

/// The interval at which a changed record is looked for.
const LOOK_EVERY: Duration = Duration::from_millis(10);

fn not_found(id: &SandboxId) -> OperationError {
    OperationError::not_found(format!("no sandbox `{id}`"))
}

fn put(sandbox: &Sandbox, expected: Expected) -> Command {
    let value = serde_json::to_string(sandbox).expect("it has only text keys").into();
    Command::Put { key: key(&sandbox.id), value, expected }
}
