//! Sandboxes as users see them: their records, with what is known of the nodes and of the processes.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_actors::frame_budget::rows_that_fit;
use arsenal_core::{
    answer::{Cursor, Page},
    context::NodeContext,
    error::{Code, OperationError},
    lean::CollectInserting as _,
    membership::{Cluster as _, MembershipView, NodeStatus},
    name::NodeName,
};
use arsenal_node::acting::Precedence;

use super::{
    SANDBOXES_MAX, Sandbox, SandboxDefinition, SandboxId, SandboxState, Share, ShareState,
    definition::hide_secrets,
};
use crate::sandbox::Sandboxes;

impl Sandboxes {
    /// Returns the number of processes that should run on this node and do not, by sandbox.
    pub(crate) fn failed_in_sandboxes(&self) -> BTreeMap<SandboxId, u32> {
        let members = self.node.members();
        let isolated = self.shares().hosts().into_iter().filter_map(|(id, node)| {
            let (facts, _) = members.others().get(&node)?.facts.as_ref()?;
            let failed = *facts.failed_in.get(&id)?;
            Some((id, failed))
        });
        self.shares().missing().into_iter().chain(isolated).collect_inserting()
    }

    /// Returns a sandbox that this node knows, with the known state of its shares, and with its secrets.
    pub fn sandbox(&self, id: &SandboxId) -> Option<Sandbox> {
        Some(self.seen(Sandbox::clone(&self.agreed_sandbox(id)?.sandbox)))
    }

    /// Returns at most `limit` of the sandboxes that this node answers for, in the order of their
    /// ids and after the id `after`. These are its own sandboxes, and its part of the sandboxes of
    /// nodes that are gone.
    pub fn sandboxes_after(&self, after: Option<&SandboxId>, limit: usize) -> Vec<Sandbox> {
        self.sandboxes_where(after, limit, |_| true)
    }

    /// Like [`Self::sandboxes_after`], with those only that fulfil a condition.
    pub fn sandboxes_where(
        &self,
        after: Option<&SandboxId>,
        limit: usize,
        holds: impl Fn(&Sandbox) -> bool,
    ) -> Vec<Sandbox> {
        let view = self.node.view();
        let is_there = |status: NodeStatus| !matches!(status, NodeStatus::Down | NodeStatus::Left);
        let members = view.members.iter().filter(|member| is_there(member.status));
        let alive: Vec<&NodeName> = members.map(|member| &member.name).collect();
        let is_ours = |sandbox: &Sandbox| {
            let responsible = Precedence::Owner(&sandbox.owner).first(alive.iter().copied());
            responsible == Some(&self.node.me().id.name)
        };
        let is_later = |id: &SandboxId| after.is_none_or(|after| id > after);
        let agreed: Vec<Arc<Sandbox>> = self.look_at_agreed(|agreed| {
            let later =
                agreed.iter().filter(|(id, _)| is_later(id)).map(|(_, record)| &record.sandbox);
            later.filter(|sandbox| is_ours(sandbox)).map(Arc::clone).collect()
        });
        let agreed = agreed.into_iter().map(|sandbox| Sandbox::clone(&sandbox));
        let mut rows = self.all_seen(agreed.collect::<Vec<_>>());
        rows.retain(holds);
        rows.into_iter().take(limit).map(Sandbox::without_secrets).collect()
    }

    /// Returns the sandboxes with this name.
    pub fn sandboxes_named(&self, name: &str) -> Vec<SandboxId> {
        self.look_at_agreed(|agreed| {
            let named = agreed.iter().filter(|(_, record)| record.sandbox.name == name);
            named.map(|(id, _)| id.clone()).collect()
        })
    }

    /// Returns the number of sandboxes that this node has created and that exist.
    pub(crate) fn count_own_sandboxes(&self) -> usize {
        let me = &self.node.me().id.name;
        self.look_at_agreed(|agreed| {
            agreed.values().filter(|record| record.sandbox.owner == *me).count()
        })
    }

    /// Checks that this node may create another sandbox.
    pub(super) fn check_room_for_sandbox(&self) -> Result<(), OperationError> {
        if self.count_own_sandboxes() < SANDBOXES_MAX {
            return Ok(());
        }
        let detail = format!("this node owns {SANDBOXES_MAX} sandboxes, which is the maximum");
        Err(OperationError::new(Code::Overloaded, detail)
            .suggest("delete some, or create the sandbox on another node"))
    }

    /// Adds what this node knows of the members and of failed processes.
    pub(super) fn seen(&self, sandbox: Sandbox) -> Sandbox {
        let [sandbox] = self.all_seen([sandbox]);
        sandbox
    }

    fn all_seen<S: AsMut<[Sandbox]>>(&self, mut sandboxes: S) -> S {
        let view = self.node.view();
        let here = self.failed_in_sandboxes();
        let members = self.node.members();
        for sandbox in sandboxes.as_mut() {
            for share in &mut sandbox.shares {
                share.state = state(share, &view);
                let told = if share.node == self.node.me().id.name {
                    Some(&here)
                } else {
                    let facts =
                        members.others().get(&share.node).and_then(|one| one.facts.as_ref());
                    let of_this_start =
                        facts.filter(|(facts, _)| facts.generation == share.generation);
                    of_this_start.map(|(facts, _)| &facts.failed_in)
                };
                share.failed = told.and_then(|told| told.get(&sandbox.id)).copied();
            }
            sandbox.judge();
        }
        sandboxes
    }
}

impl Sandbox {
    /// Returns the sandbox as an answer may show it.
    #[must_use]
    pub fn without_secrets(mut self) -> Self {
        hide_secrets(&mut self.children);
        self
    }
}

/// Returns the first page of these sandboxes: at most `limit`, and no more than can be sent to another node.
pub fn page_of_sandboxes(rows: Vec<Sandbox>, limit: usize) -> Page<Sandbox> {
    let limit = limit.min(rows_that_fit(&rows));
    Page::take(rows, limit, |row| Cursor::new(row.id.to_string()))
}

/// Returns the definition from which another sandbox like this one can be created, with its secrets.
///
/// # Errors
///
/// `not_found` if there is no such sandbox.
pub async fn definition(
    context: &NodeContext,
    id: &SandboxId,
) -> Result<SandboxDefinition, OperationError> {
    let sandbox = Sandboxes::of(context)?.find_sandbox(context, id).await?;
    Ok(SandboxDefinition {
        name: sandbox.name,
        children: sandbox.children,
        nodes: sandbox.nodes,
        node_labels: sandbox.node_labels,
        placement_strategy: sandbox.placement_strategy,
        isolation: sandbox.isolation,
        program: sandbox.program,
        on_node_loss: sandbox.on_node_loss,
        restart: sandbox.restart,
        limits: sandbox.limits,
        labels: sandbox.labels,
        time_to_live_s: sandbox.time_to_live_s,
    })
}

fn state(share: &Share, view: &MembershipView) -> ShareState {
    match view.member(share.node.as_str()) {
        Some(member) if member.generation != share.generation => ShareState::Lost,
        Some(member) if member.status.is_callable() => ShareState::Started,
        // A node that leaves ends its processes.
        None if view.left.contains(&share.node) => ShareState::Lost,
        Some(_) | None => ShareState::Unreachable,
    }
}

impl Sandbox {
    /// Describes the processes that have no node, if there are any.
    pub(crate) fn unplaced(&self) -> Option<String> {
        let missing = self.wanted().saturating_sub(self.planned());
        (missing > 0)
            .then(|| format!("no suitable node was found for {missing} of the sandbox's actors"))
    }

    /// Derives the state of the sandbox from its shares, unless it has failed or is paused.
    pub(super) fn judge(&mut self) {
        if matches!(self.state, SandboxState::Failed | SandboxState::Paused) {
            return;
        }
        let mut troubles: Vec<String> = self.shares.iter().filter_map(Share::trouble).collect();
        troubles.extend(self.unplaced());
        if troubles.is_empty() {
            (self.state, self.reason) = (SandboxState::Running, None);
        } else {
            (self.state, self.reason) = (SandboxState::Degraded, Some(troubles.join("; ")));
        }
    }
}

impl Share {
    /// Returns the reason for which some of its processes do not run.
    fn trouble(&self) -> Option<String> {
        let node = &self.node;
        let processes = self.processes;
        if processes == 0 {
            return None;
        }
        match (self.state, &self.report, self.failed) {
            (ShareState::Lost, _, _) => Some(format!("node `{node}` has lost {processes} actors")),
            (ShareState::Unreachable, _, _) => Some(format!("node `{node}` does not answer")),
            (ShareState::Started, Some(report), _) => {
                if let Some(why) = &report.gave_up {
                    return Some(format!("node `{node}` has ended the sandbox's actors: {why}"));
                }
                // Until its first processes have started, a share reports that it wants none.
                let missing = if report.wanted == 0 { processes } else { report.missing() };
                let error = report.last_error.as_deref().unwrap_or("they have not started yet");
                (missing > 0)
                    .then(|| format!("{} not run on node `{node}`: {error}", counted(missing)))
            }
            (ShareState::Started, None, Some(failed)) => {
                Some(format!("{} not run on node `{node}`", counted(failed)))
            }
            (ShareState::Started, None, None) => None,
        }
    }
}

fn counted(missing: u32) -> String {
    format!("{missing} {}", if missing == 1 { "actor does" } else { "actors do" })
}
