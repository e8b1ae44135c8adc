//! What the server's access rules need to know about the operations, to admit callers without a token of Arsenal.
//!
//! The rules only decide whether such a request gets as far as an operation. The operation checks its caller itself.

use std::{fmt, sync::Arc};

use axum::response::Response;
use http::{HeaderMap, Method, header::AUTHORIZATION, request::Parts};

use super::{
    json::method,
    respond::{Responder, Surface},
    route_table::RouteTable,
};
use crate::{
    context::NodeParts,
    described::{DescribedOperation, presented_credentials},
    effect::Effect,
    error::OperationError,
    path_template,
    principal::{Principal, Role},
    spec::{OperationSpec, supplement::Audience},
};

/// The routes of all operations of a node, each with those who may call it.
pub struct OperationRoutes {
    surface: Arc<Surface>,
    table: RouteTable<OperationRoute>,
}

/// The operation of a method and a path; with versions, all its operations.
#[derive(Clone, Copy, Debug)]
pub struct OperationRoute {
    /// True if callers without a token of Arsenal may call it.
    pub admits_outsiders: bool,
    /// True if it changes something, whatever its method.
    pub is_change: bool,
    /// True if it belongs to the program, and not to Arsenal.
    pub is_own: bool,
    /// `None` if only other nodes have it.
    spec: Option<&'static OperationSpec>,
}

/// The route of an operation that only other nodes have.
struct OfferedRoute {
    route: OperationRoute,
    /// The [`path_template::precedence`] of the template that a request has matched.
    precedence: Vec<usize>,
}

impl OperationRoute {
    /// Returns the [`path_template::precedence`] of the template by which a path leads to this operation.
    fn precedence(self, path: &str) -> Vec<usize> {
        let templates =
            self.spec.into_iter().flat_map(|spec| spec.aliases.iter().chain([&spec.path]));
        let matching = templates.filter(|template| path_template::matches(template, path));
        matching.map(|template| path_template::precedence(template)).min().unwrap_or_default()
    }
}

impl OperationRoutes {
    /// Builds the table.
    pub fn new(node: Arc<NodeParts>) -> Self {
        let registry = &node.registry;
        let mut routes = Vec::new();
        for (template, operations) in super::router::templates(registry.operations()) {
            for spec in &operations {
                let versions = || operations.iter().filter(|other| other.method == spec.method);
                let route = OperationRoute {
                    admits_outsiders: versions().any(|version| registry.admits_outsiders(version)),
                    is_change: versions().any(|version| version.effect() != Effect::Reads),
                    is_own: !spec.is_built_in(),
                    spec: Some(spec),
                };
                routes.push((spec.method, template, route));
            }
        }
        Self { table: RouteTable::new(routes), surface: Arc::new(Surface::new(node)) }
    }

    /// Returns the node whose operations these are.
    pub fn node(&self) -> &Arc<NodeParts> {
        self.surface.node()
    }

    /// Returns the operation that a request is for, on this node or on another.
    pub fn find(&self, request_method: &Method, path: &str) -> Option<OperationRoute> {
        let wanted = if request_method == Method::HEAD { &Method::GET } else { request_method };
        let own = self.table.find(wanted, path).map(|route| self.with_runs_of_other_nodes(*route));
        let offered = self.offered(path, &|operation| method(operation.method) == wanted);
        // As among the routes of one node, the more specific template gets the request.
        match (own, offered) {
            (Some(own), Some(offered)) if own.precedence(path) <= offered.precedence => Some(own),
            (own, offered) => offered.map(|offered| offered.route).or(own),
        }
    }

    /// Returns an operation that has this path with any method, and preferably one that admits outsiders.
    pub fn of_any_method(&self, path: &str) -> Option<OperationRoute> {
        let own = self.table.of_any_method(path).copied();
        let offered = self.offered(path, &|_| true).map(|offered| offered.route);
        own.chain(offered).max_by_key(|route| route.admits_outsiders)
    }

    /// Opens a route for runs to outsiders, if they can start a long operation that only other nodes have.
    fn with_runs_of_other_nodes(&self, mut route: OperationRoute) -> OperationRoute {
        if !route.admits_outsiders
            && let Some(offers) = self.node().offers()
            && let Some(spec) = route.spec
        {
            route.admits_outsiders = spec.supplement().audience == Audience::RunOwners
                && offers.for_run_owners.iter().any(|operation| operation.name == spec.name);
        }
        route
    }

    /// Returns the operation with this path among those that only other nodes have.
    fn offered(
        &self,
        path: &str,
        is_wanted: &dyn Fn(&DescribedOperation) -> bool,
    ) -> Option<OfferedRoute> {
        let offers = self.node().offers()?;
        let precedence = |operation: &DescribedOperation| {
            let matching = operation.routes().filter(|route| path_template::matches(route, path));
            matching.map(|route| path_template::precedence(&route)).min()
        };
        let wanted = offers.added.iter().filter(|operation| is_wanted(operation));
        let ranked = wanted.filter_map(|operation| Some((precedence(operation)?, operation)));
        let (precedence, operation) = ranked.min_by(|(left, _), (right, _)| left.cmp(right))?;
        let route = OperationRoute {
            admits_outsiders: operation.audience != Audience::Operators,
            is_change: operation.effect() != Effect::Reads,
            is_own: !operation.is_built_in,
            spec: None,
        };
        Some(OfferedRoute { route, precedence })
    }

    /// Returns the response for an error, in the shape of the program's errors unless the route is Arsenal's own.
    pub fn refusal(
        &self,
        route: Option<OperationRoute>,
        error: &OperationError,
        headers: &HeaderMap,
    ) -> Response {
        let responder = Responder::new(Arc::clone(&self.surface), headers);
        match route.and_then(|route| route.spec) {
            Some(spec) => responder.failure(spec, error),
            None => responder.in_own_shape(error),
        }
    }

    /// Returns true if a scheme of the program reads the header `Authorization` of a request.
    pub fn reads_authorization(&self, headers: &HeaderMap) -> bool {
        let mut schemes = self.node().registry.schemes();
        let is_read_here = schemes.any(|scheme| {
            AUTHORIZATION.as_str().eq_ignore_ascii_case(scheme.header_name())
                && !matches!(scheme.read(headers), Ok(None))
        });
        is_read_here || self.other_nodes_read_authorization(headers)
    }

    /// Returns true if an operation that only other nodes have would get the header `Authorization` of a request.
    fn other_nodes_read_authorization(&self, headers: &HeaderMap) -> bool {
        let Some(offers) = self.node().offers() else { return false };
        let anonymous = Principal::nobody();
        offers.added.iter().filter(|operation| operation.audience.is_open()).any(|operation| {
            presented_credentials(&operation.schemes, headers, &anonymous)
                .contains_key(AUTHORIZATION)
        })
    }

    /// Returns true if a request has credentials of the program that no browser adds by itself.
    pub fn has_explicit_credentials(&self, headers: &HeaderMap) -> bool {
        let mut explicit = self.node().registry.schemes().filter(|scheme| !scheme.is_ambient());
        explicit.any(|scheme| matches!(scheme.read(headers), Ok(Some(_))))
    }
}

/// Returns true if the sender of a request may see only the open operations.
///
/// A program without any shows everything to whoever reaches its routes, as a program with a server of its own expects.
pub fn is_outsider(node: &NodeParts, head: &Parts) -> bool {
    is_outside(node, head.extensions.get())
}

pub(super) fn is_outside(node: &NodeParts, sender: Option<&Principal>) -> bool {
    match sender.map(Principal::role) {
        Some(Role::Read | Role::Operate | Role::Admin) => false,
        // The open operations of other nodes come and go, and what an outsider sees must not depend on that moment.
        Some(Role::Nobody) if !node.registry.is_standalone() => true,
        Some(Role::Nobody) | None => node.registry.has_open_operations(),
    }
}

impl fmt::Debug for OperationRoutes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("OperationRoutes").finish_non_exhaustive()
    }
}
