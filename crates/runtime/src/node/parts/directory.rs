//! The directory as a component, and the node as the directory uses it.

use std::{
    collections::BTreeMap,
    sync::{Arc, OnceLock, Weak},
    time::Duration,
};

use arsenal_actors::process::{ClusterNames, NameListener};
use arsenal_core::{
    context::NodeParts,
    defect::Defect,
    error::OperationError,
    health::Health,
    lean::CollectInserting as _,
    membership::{CallError, Cluster as _, NodeStatus},
    name::NodeName,
    partition::{is_stale, refusal},
    process::{ProcessId, ProcessName},
};
use arsenal_directory::{
    Directory, Host, Scope, Told, ToldOfLog, VoterList,
    agreement::{Answer, Command, Storage, Undecided, VoterCard},
    names::{LostName, NO_PROCESS, NameClass, NameEntry, Names, NewName},
    wire,
};
use arsenal_membership::Electorate;
use arsenal_network::{PeerId, endpoint::Priority, uptime::Uptime};
use arsenal_node::component::{Component, ComponentError};
use async_trait::async_trait;
use bytes::Bytes;
use futures_util::future::{BoxFuture, join};
use tokio::sync::{mpsc, watch};

use crate::node::{
    ClusterNode, direct::DirectRoom, entities_scope, nameless::Nameless, registering::StrictNames,
};

/// The directory of a node.
pub(crate) struct DirectoryPart {
    directory: Arc<Directory>,
    host: OnceLock<Arc<dyn Host>>,
    strict: StrictNames,
    nameless: Nameless,
    room: DirectRoom,
}

impl DirectoryPart {
    pub(crate) fn new(me: &PeerId, storage: Storage, uptime: &Uptime) -> Self {
        let directory = Directory::new(me.clone(), storage, uptime.clone());
        Self {
            directory: Arc::new(directory),
            host: OnceLock::new(),
            strict: StrictNames::default(),
            nameless: Nameless::default(),
            room: DirectRoom::default(),
        }
    }

    fn host(&self, runtime: &Arc<ClusterNode>) -> &Arc<dyn Host> {
        self.host.get_or_init(|| Arc::new(RuntimeHost(Arc::downgrade(runtime))))
    }
}

#[async_trait]
impl Component for DirectoryPart {
    fn name(&self) -> &'static str {
        "directory"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["refresh"]
    }

    async fn start(&self, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        self.directory.agreement().start(self.host(ClusterNode::with(parts))).await?;
        Ok(())
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        let directory = self.directory.run(self.host(ClusterNode::with(parts)));
        join(directory, ClusterNode::with(parts).guard_strict_names()).await;
        Ok(())
    }

    fn health(&self) -> Health {
        let error = self.directory.agreement().store_error();
        error.map_or_else(Health::ok, |why| {
            Health::critical(format!("this node cannot vote: {why}"))
        })
    }

    fn is_urgent(&self) -> bool {
        true
    }
}

/// Shows the names that this node gives its processes to all other nodes.
struct ProcessNames {
    names: Arc<Names>,
    strict: mpsc::UnboundedSender<NameEntry>,
}

impl NameListener for ProcessNames {
    fn named(&self, name: &ProcessName, local: u64) {
        let scope = Scope::default();
        let name = name.clone();
        let class = NameClass::Local;
        let new = NewName { scope, name, class, local, stamp: None, value: None };
        if let Err(refused) = self.names.register(new) {
            tracing::warn!(%refused, "other nodes do not see the name of a process");
        }
    }

    fn ended(&self, local: u64) {
        for entry in self.names.process_ended(local) {
            if entry.class == NameClass::Strict {
                // The node may be ending.
                let _gone = self.strict.send(entry);
            }
        }
    }
}

/// The names of the cluster, for look-ups on this node.
pub(crate) struct NamesOfNode(pub(crate) Weak<ClusterNode>);

impl ClusterNames for NamesOfNode {
    fn local(&self, name: &ProcessName) -> Option<u64> {
        let entry = self.0.upgrade()?.directory().names().own_entry(&Scope::default(), name)?;
        Some(entry.process.local)
    }

    fn first(&self, scope: &str, name: &str) -> Option<ProcessId> {
        let scope = scope.parse().ok()?;
        let name = name.parse().ok()?;
        Some(self.0.upgrade()?.directory().names().first(&scope, &name)?.0)
    }

    fn missing(&self, name: &ProcessName) -> Option<OperationError> {
        self.0.upgrade()?.supervision()?.missing(name)
    }
}

impl ClusterNode {
    /// Makes the names of this node's processes known to all other nodes.
    pub(crate) fn share_process_names(&self) {
        let names = Arc::clone(self.directory().names());
        let strict = self.strict_names().ended.clone();
        self.processes.names().listen(ProcessNames { names, strict });
    }

    pub(crate) fn strict_names(&self) -> &StrictNames {
        &self.directory.strict
    }

    pub(crate) fn nameless(&self) -> &Nameless {
        &self.directory.nameless
    }

    pub(crate) fn direct_room(&self) -> &DirectRoom {
        &self.directory.room
    }

    /// Returns the names of processes in the cluster, and what its voters have agreed on.
    pub fn directory(&self) -> &Arc<Directory> {
        &self.directory.directory
    }

    /// Returns this node as its directory uses it.
    pub fn directory_host(self: &Arc<Self>) -> &Arc<dyn Host> {
        self.directory.host(self)
    }

    /// Begins to answer a request to the directory; `None` if it is for something else.
    pub(crate) fn answer_directory(
        self: &Arc<Self>,
        from: &PeerId,
        body: &Bytes,
    ) -> Option<BoxFuture<'static, Option<Bytes>>> {
        if body.first() != Some(&wire::TAG) {
            return None;
        }
        let runtime = Arc::clone(self);
        let from = from.clone();
        let body = body.clone();
        Some(Box::pin(async move {
            let host = runtime.directory_host();
            runtime.directory().answer(&**host, &from, body).await
        }))
    }

    /// Lets the voters of the cluster decide on a command.
    ///
    /// # Errors
    ///
    /// They did not answer in time.
    pub async fn decide(
        self: &Arc<Self>,
        command: Command,
        time: Duration,
    ) -> Result<Answer, Undecided> {
        let host = Arc::clone(self.directory_host());
        self.directory().agreement().decide(&*host, command, time).await
    }

    /// Waits until this node has all decisions that were acknowledged before the call.
    pub async fn catch_up_with_voters(self: &Arc<Self>, time: Duration) -> Result<(), Undecided> {
        self.directory().agreement().catch_up(&**self.directory_host(), time).await
    }

    /// Looks for a record in the copy of this node. Returns `None` only if the voters have confirmed that the copy is
    /// current: another node may have acknowledged the record a moment ago, or behind a cut.
    ///
    /// # Errors
    ///
    /// The copy lacks the record, and the voters do not answer.
    pub async fn look_up<T>(
        self: &Arc<Self>,
        time: Duration,
        find: impl Fn() -> Option<T> + Send,
    ) -> Result<Option<T>, OperationError> {
        if let Some(found) = find() {
            return Ok(Some(found));
        }
        self.confirm_copy(time).await?;
        Ok(find())
    }

    /// Like [`catch_up_with_voters`](Self::catch_up_with_voters), but refuses at once where they cannot answer.
    pub(crate) async fn confirm_copy(
        self: &Arc<Self>,
        time: Duration,
    ) -> Result<(), OperationError> {
        let view = self.view();
        if let Some(refused) = refusal(&view.quorum).filter(|_| is_stale(&view.quorum)) {
            return Err(refused);
        }
        Ok(self.catch_up_with_voters(time).await?)
    }

    /// Returns the cards of the reachable nodes that use the same voter list.
    pub(crate) fn voter_cards(&self) -> BTreeMap<NodeName, VoterCard> {
        let members = self.members();
        let list = members.electorate();
        let answering = members.others().iter().filter(|(_, state)| state.path.is_some());
        let cards = answering.filter_map(|(node, state)| {
            let (facts, _) = state.facts.as_ref()?;
            let has_list =
                facts.electorate.version == list.version && facts.electorate.voters == list.voters;
            let told = facts.directory.as_deref().filter(|_| has_list)?;
            Some((node.clone(), Told::read(told)?.voter?))
        });
        cards.collect_inserting()
    }

    /// Hides the names of nodes that do not answer, and forgets the names of nodes that have left
    /// or restarted.
    pub(crate) fn show_names(&self) {
        self.directory().names().see(|peer| {
            let members = self.members();
            let state = members.others().get(&peer.name)?;
            let is_there = state.status != NodeStatus::Left && state.generation <= peer.generation;
            is_there.then_some(state.path.is_some())
        });
    }

    /// Ends a process of this node whose name another process keeps.
    fn end_nameless(&self, name: &LostName) {
        let LostName { lost, kept } = name;
        if lost.process.local == NO_PROCESS {
            // Whoever claimed it sees the event.
            return;
        }
        if lost.scope == *entities_scope()
            && let Some(supervision) = self.supervision()
        {
            return supervision.entity_lost_name(&lost.name);
        }
        tracing::info!(
            name = %lost.name, process = %lost.process, kept_by = %kept.process,
            "two processes have the same name: the younger one ends"
        );
        let address = arsenal_core::process::ProcessAddress::Id(lost.process.clone());
        if let Ok(cell) = self.processes.find(&address) {
            self.nameless().add(name);
            cell.stop(Some(format!("its name `{}` belongs to `{}`", kept.name, kept.process)));
        }
    }
}

/// Weak, because the runtime owns the directory.
struct RuntimeHost(Weak<ClusterNode>);

impl RuntimeHost {
    fn runtime(&self) -> Option<Arc<ClusterNode>> {
        self.0.upgrade()
    }
}

impl Host for RuntimeHost {
    fn call(
        &self,
        to: &PeerId,
        request: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'static, Result<Bytes, CallError>> {
        let endpoint = self.runtime().and_then(|runtime| runtime.endpoint());
        let to = to.clone();
        Box::pin(async move {
            let endpoint = endpoint.ok_or(CallError::Unavailable)?;
            endpoint.call_with(Priority::Urgent, &to, request, timeout).await
        })
    }

    fn peers(&self) -> Vec<PeerId> {
        let Some(runtime) = self.runtime() else { return Vec::new() };
        let members = runtime.members();
        let answering = members.others().iter().filter(|(_, state)| state.path.is_some());
        let id = |(name, state): (&NodeName, &arsenal_membership::MemberState)| PeerId {
            name: name.clone(),
            generation: state.generation,
        };
        answering.map(id).collect()
    }

    fn peer(&self, node: &NodeName) -> Option<PeerId> {
        let runtime = self.runtime()?;
        let members = runtime.members();
        let state = members.others().get(node).filter(|state| state.path.is_some())?;
        Some(PeerId { name: node.clone(), generation: state.generation })
    }

    fn has_left(&self, peer: &PeerId) -> bool {
        let Some(runtime) = self.runtime() else { return false };
        let has_left = runtime.members().others().get(&peer.name).is_some_and(|state| {
            state.generation == peer.generation && state.status == NodeStatus::Left
        });
        has_left && !Defect::LeftChildrenKept.is_present()
    }

    fn voters(&self) -> VoterList {
        let electorate = self.runtime().map(|runtime| runtime.electorate());
        let list = |Electorate { version, voters, .. }| VoterList { version, nodes: voters };
        electorate.map_or_default(list)
    }

    fn voter_cards(&self) -> BTreeMap<NodeName, VoterCard> {
        self.runtime().map_or_default(|runtime| runtime.voter_cards())
    }

    fn lists_of_logs(&self) -> BTreeMap<NodeName, u64> {
        let Some(runtime) = self.runtime() else { return BTreeMap::new() };
        let members = runtime.members();
        let answering = members.others().iter().filter(|(_, state)| state.path.is_some());
        let lists = answering.filter_map(|(node, state)| {
            let (facts, _) = state.facts.as_ref()?;
            Some((node.clone(), ToldOfLog::read(facts.directory.as_deref()?)?.list_of_log))
        });
        lists.collect_inserting()
    }

    fn card_of_earlier_release(&self, node: &NodeName) -> Option<VoterCard> {
        let runtime = self.runtime()?;
        let members = runtime.members();
        let (facts, _) = members.others().get(node)?.facts.as_ref()?;
        let told = facts.directory.as_deref().filter(|told| ToldOfLog::read(told).is_none())?;
        Told::read(told)?.voter
    }

    fn would_adopt(&self, choice: &str) -> bool {
        self.runtime().is_some_and(|runtime| runtime.pending_list(choice).is_some())
    }

    fn adopt(&self, choice: &str) {
        if let Some(runtime) = self.runtime()
            && let Some(list) = runtime.pending_list(choice)
        {
            runtime.change(|members, now| members.adopt(list, now));
        }
    }

    fn changes(&self) -> watch::Receiver<()> {
        match self.runtime() {
            Some(runtime) => runtime.members_changed.subscribe(),
            None => watch::channel(()).1,
        }
    }

    fn lost_name(&self, lost: &LostName) {
        if let Some(runtime) = self.runtime() {
            runtime.end_nameless(lost);
        }
    }
}
