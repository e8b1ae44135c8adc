//! Decides from the programs of the other nodes which requests this node forwards to them. Pure.
//!
//! A node describes its program by a *fingerprint*, a short summary of its operations, and by its OpenAPI *document*.
//! The *offers* say how the operations of the other nodes differ from those of this node. A *sandbox* is a separate
//! tree of processes for tests, whose nodes may run another version of the program.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::{
    answer::RUNS_PATH,
    described::{ApiDocument, DescribedOperation, DescribedScheme, presented_credentials},
    name::NodeName,
    offers::Offers,
    path_template,
    principal::Principal,
    registry::{DASHBOARD_PATH, OWN_PATHS, Registry},
    spec::supplement::Audience,
};
use http::Request;
use tokio::sync::OnceCell;

use super::wire::ProgramFingerprint;
use crate::{
    compare::{Difference, contract, contract_differences},
    forwarding::{Route, RouteTable},
};

/// The first segments of the paths that a server answers itself, besides its operations and [`OWN_PATHS`].
const SERVER_PATHS: [&str; 5] = [DASHBOARD_PATH, "/.well-known", "/healthz", "/mcp", "/readyz"];

/// The program of another node, as that node has described it.
pub(super) struct PeerInfo {
    pub(super) fingerprint: ProgramFingerprint,
    /// The program, which all nodes with the same fingerprint share. Empty if the node adds nothing to this node.
    pub(super) program: Arc<OnceCell<PeerProgram>>,
}

/// A program that other nodes run.
pub(super) struct PeerProgram {
    document: ApiDocument,
    /// The differences from this node's program, by the name of each operation that both have in different versions.
    differences: BTreeMap<String, Vec<Difference>>,
}

impl PeerProgram {
    /// Compares the document of another node with this node's own document.
    pub(super) fn new(document: ApiDocument, own: &ApiDocument) -> Self {
        let mut differences = BTreeMap::new();
        // Built-in operations are not compared, because releases keep them compatible.
        for own_version in own.operations.iter().filter(|operation| !operation.is_built_in) {
            let Some(other_version) = document.get(&own_version.name) else { continue };
            let changes = contract_differences(&contract(own_version), &contract(other_version));
            if !changes.is_empty() {
                differences.insert(own_version.name.clone(), changes);
            }
        }
        Self { document, differences }
    }
}

/// Another node, as an input of a plan.
pub(super) struct PlannedPeer<'a> {
    pub(super) name: &'a NodeName,
    /// Tells this start of the node from its earlier starts.
    pub(super) generation: u64,
    pub(super) info: &'a PeerInfo,
    /// True if requests can be sent to the node now.
    pub(super) is_callable: bool,
}

/// An operation that this node serves by forwarding its requests to other nodes.
#[derive(Clone)]
pub(crate) struct PeerOperation {
    /// The operation under the name and the path that it has on this node.
    pub(super) operation: Arc<DescribedOperation>,
    /// The beginning of the path that is removed before a request is forwarded. Only sandboxes have such a prefix.
    pub(super) path_prefix: String,
    /// True if an answer may be a file of any size, which is passed on while it arrives.
    pub(super) has_download: bool,
}

impl PeerOperation {
    fn new(operation: Arc<DescribedOperation>, path_prefix: String) -> Self {
        let has_download = operation.typed_answer().is_some_and(|answer| answer.has_download);
        Self { operation, path_prefix, has_download }
    }
}

/// An operation for runs, as some other nodes have it. This node cannot identify all callers who own runs there.
struct RunOperation {
    operation: Arc<DescribedOperation>,
    /// The schemes of the owners that this node does not know as such.
    unknown_schemes: Vec<DescribedScheme>,
}

/// An operation that another node has in a different version.
pub(crate) struct VersionConflict {
    /// The first node with a different version.
    pub(crate) node: NodeName,
    /// The differences from this node's version to the version of that node.
    pub(crate) differences: Vec<Difference>,
}

/// The requests that this node forwards to other nodes.
#[derive(Default)]
pub(crate) struct ForwardingPlan {
    /// The routes of other nodes' operations. The routes of this node are entered with `None`: otherwise a capture,
    /// such as `{id}`, in a route of another node would take the requests for a fixed path of this node.
    routes: RouteTable<Option<PeerOperation>>,
    run_operations: Vec<RunOperation>,
    /// The operations in which the nodes differ, by name.
    pub(crate) conflicts: BTreeMap<String, VersionConflict>,
}

impl ForwardingPlan {
    /// Returns the plan for a node with the operations `own`, and the offers that tell the rest of the node about it.
    pub(super) fn new(
        own: &Registry,
        own_sandbox: Option<&str>,
        peers: &[PlannedPeer<'_>],
    ) -> (Self, Offers) {
        let mut planner = Planner {
            own,
            own_sandbox,
            plan: Self::default(),
            offers: Offers::default(),
            added: BTreeMap::new(),
            own_run_owners: run_owner_schemes(own),
        };
        for peer in peers {
            planner.consider(peer);
        }
        planner.finish()
    }

    /// Returns the route of a request that this node forwards; `None` if this node answers the request itself.
    pub(crate) fn find<Body>(&self, request: &Request<Body>) -> Option<Route<PeerOperation>> {
        let path = request.uri().path();
        if path.starts_with(RUNS_PATH)
            && let Some(route) = self.find_for_run_owner(request)
        {
            return Some(route);
        }
        let route = self.routes.find(request.method(), path)?;
        let operation = route.value.as_ref()?;
        if is_server_path(path) {
            return None;
        }
        Some(Route { template: route.template.clone(), value: operation.clone() })
    }

    /// Returns the route of a request for runs that has the credentials of an owner whom only other nodes can identify. Any
    /// such node will do: it finds the runs on all others.
    fn find_for_run_owner<Body>(&self, request: &Request<Body>) -> Option<Route<PeerOperation>> {
        let anonymous = Principal::nobody();
        let caller = request.extensions().get().unwrap_or(&anonymous);
        let found =
            self.run_operations.iter().find(|RunOperation { operation, unknown_schemes }| {
                request.method() == operation.method.as_str()
                    && path_template::matches(&operation.path, request.uri().path())
                    && !presented_credentials(unknown_schemes, request.headers(), caller).is_empty()
            })?;
        let operation = Arc::clone(&found.operation);
        let value = PeerOperation { operation, path_prefix: String::new(), has_download: false };
        Some(Route { template: found.operation.path.clone(), value })
    }

    /// Adds the routes of an operation. Returns false, and adds none, if its main route is taken.
    fn add_routes(&mut self, added: &PeerOperation) -> bool {
        let method = added.operation.method;
        let mut routes = added.operation.routes();
        if !routes.next().is_some_and(|main| self.routes.add(method, &main, Some(added.clone()))) {
            return false;
        }
        for alias in routes {
            self.routes.add(method, &alias, Some(added.clone()));
        }
        true
    }
}

/// A plan in the making.
struct Planner<'a> {
    own: &'a Registry,
    own_sandbox: Option<&'a str>,
    plan: ForwardingPlan,
    offers: Offers,
    /// The operations that the other nodes add, by name.
    added: BTreeMap<String, PeerOperation>,
    /// The schemes of the callers who can start a long operation of this node.
    own_run_owners: Vec<DescribedScheme>,
}

impl Planner<'_> {
    /// Takes one other node into account.
    fn consider(&mut self, peer: &PlannedPeer<'_>) {
        let fingerprint = &peer.info.fingerprint;
        let peer_sandbox = fingerprint.sandbox.as_deref();
        if self.own_sandbox.is_some() && peer_sandbox == self.own_sandbox {
            self.offers.sandbox_peers.insert(peer.name.clone());
        }
        let Some(program) = peer.info.program.get() else { return };
        // This also holds for an unreachable node: a call on all nodes must not report it as failed for an operation
        // that it lacks.
        for spec in self.own.operations() {
            if !spec.is_built_in() && !fingerprint.operations.contains(spec.name) {
                let lacking = self.offers.lacking.entry(spec.name.to_owned()).or_default();
                lacking.insert(peer.name.clone());
            }
        }
        if !peer.is_callable {
            return;
        }
        self.offers.differing.extend(program.differences.keys().cloned());
        // A sandbox exists to run another version, so its differences are no conflict.
        if self.own_sandbox.is_none() && peer_sandbox.is_none() {
            for (name, differences) in &program.differences {
                self.plan.conflicts.entry(name.clone()).or_insert_with(|| VersionConflict {
                    node: peer.name.clone(),
                    differences: differences.clone(),
                });
            }
        }
        for operation in &program.document.operations {
            if operation.audience == Audience::RunOwners && peer_sandbox.is_none() {
                self.consider_run_operation(operation, peer.name);
            }
            let added = match peer_sandbox {
                Some(id) if !operation.is_built_in => in_sandbox(operation, id),
                None if self.own.get(&operation.name).is_none() => {
                    PeerOperation::new(Arc::clone(operation), String::new())
                }
                _ => continue,
            };
            // If several nodes add an operation, the version of the first node describes it.
            let entry = self.added.entry(added.operation.name.clone()).or_insert(added);
            Arc::make_mut(&mut entry.operation).nodes.push(peer.name.clone());
        }
    }

    /// Takes an operation for runs into account, which another node serves to the callers of its program.
    fn consider_run_operation(&mut self, operation: &Arc<DescribedOperation>, peer: &NodeName) {
        let is_known = |scheme: &DescribedScheme| {
            self.own_run_owners
                .iter()
                .any(|own| own.name == scheme.name && own.place == scheme.place)
        };
        let mut unknown_schemes = operation.schemes.clone();
        unknown_schemes.retain(|scheme| !is_known(scheme));
        if unknown_schemes.is_empty() {
            return;
        }
        let alike = self.plan.run_operations.iter_mut().find(|earlier| {
            earlier.operation.name == operation.name
                && earlier.operation.schemes == operation.schemes
        });
        if let Some(alike) = alike {
            Arc::make_mut(&mut alike.operation).nodes.push(peer.clone());
            return;
        }
        let mut operation = Arc::clone(operation);
        Arc::make_mut(&mut operation).nodes.push(peer.clone());
        self.plan.run_operations.push(RunOperation { operation, unknown_schemes });
    }

    /// Enters the routes. An operation whose route this node or an earlier operation has is not offered.
    fn finish(mut self) -> (ForwardingPlan, Offers) {
        if !self.added.is_empty() {
            for spec in self.own.operations() {
                for template in std::iter::once(&spec.path).chain(spec.aliases) {
                    self.plan.routes.add(spec.method, template, None);
                }
            }
        }
        for added in self.added.into_values() {
            if self.plan.add_routes(&added) {
                self.offers.added.push(added.operation);
            }
        }
        let for_runs = self.plan.run_operations.iter();
        self.offers.for_run_owners = for_runs.map(|entry| Arc::clone(&entry.operation)).collect();
        (self.plan, self.offers)
    }
}

/// Returns the schemes of the callers who can start a long operation of a program.
fn run_owner_schemes(registry: &Registry) -> Vec<DescribedScheme> {
    let long_operations = registry.operations().iter().filter(|spec| spec.is_long());
    long_operations.flat_map(|spec| DescribedOperation::from(*spec).schemes).collect()
}

/// Gives an operation a name and a path within its sandbox, so that it stands beside the cluster's own version.
fn in_sandbox(original: &DescribedOperation, sandbox: &str) -> PeerOperation {
    let path_prefix = format!("/api/v1/cluster/sandboxes/{sandbox}/program");
    let mut operation = original.clone();
    operation.tag = format!("sandbox_{}", sandbox.replace('-', "_"));
    operation.name = format!("{}.{}", operation.tag, original.name.replace('.', "_"));
    operation.scope = String::from("sandbox");
    // A version that is being tried out is not for the public.
    operation.audience = Audience::Operators;
    operation.path.insert_str(0, &path_prefix);
    operation.aliases.clear();
    PeerOperation::new(Arc::new(operation), path_prefix)
}

/// Returns true if a path begins with a segment that the server keeps for itself, such as `/docs`. A route of another
/// node that begins with a capture would match such a path, too.
fn is_server_path(path: &str) -> bool {
    let first_segment = path.split('/').nth(1);
    let mut reserved = OWN_PATHS.iter().chain(&SERVER_PATHS);
    reserved.any(|reserved| reserved.split('/').nth(1) == first_segment)
}
