//! Sets up the access control of a server: opens its tokens and its audit, starts their tasks and single
//! sign-on, and puts the routes behind the gate that authenticates each request.

use std::{convert::Infallible, sync::Arc};

use arsenal_access::{
    Access,
    audit::Trail,
    secrets::Tokens,
    settings::{FileSettings, MemorySettings, Settings},
};
use arsenal_core::{context::NodeParts, http::Direct};
use arsenal_http::{
    middleware::{AnsweredBy, DirectGate, Gate, GateRules, OwnRoutes, Site},
    sessions::Sessions,
};
use axum::{Router, extract::Request, response::Response};
use tokio::task::JoinSet;
use tower::util::Either;
use tower_service::Service;

use crate::{
    StartError,
    config::{HttpConfig, ServiceConfig},
    folders,
    listed_origins::ListedOrigins,
};

/// Routes behind the access rules, with CORS for pages of other origins if configured.
pub type Guarded<S> = Either<ListedOrigins<Gate<S>>, Gate<S>>;

/// The dashboard of a program that has taken `/`, relative to the root of the server.
pub const DASHBOARD_HOME: &str = "-";

/// Puts routes behind the access rules. CORS is outermost, because a preflight request has no credentials.
/// `answered_by` has the headers by which each response names its node and its cluster.
pub fn guard<S>(
    http: &HttpConfig,
    site: Site,
    sessions: Sessions,
    answered_by: AnsweredBy,
    routes: S,
) -> Guarded<S> {
    let HttpConfig { names, trusted, refuses_local_reads, origins, .. } = http.clone();
    let has_own_parts = site.has_own_parts();
    let site = Some(site);
    let rules = GateRules { names, trusted, refuses_local_reads, sessions, answered_by, site };
    let gate = Gate::new(rules, routes);
    if origins.is_empty() {
        Either::Right(gate)
    } else {
        Either::Left(ListedOrigins::new(origins, has_own_parts, gate))
    }
}

/// Returns the gate before the operations, unless CORS stands before it.
pub(crate) fn direct_gate(routes: &Guarded<Direct>) -> Option<DirectGate> {
    match routes {
        Either::Left(_with_cors) => None,
        Either::Right(gate) => Some(gate.clone()),
    }
}

/// Describes the operations of a program without routes and layers of its own, for [`guard`].
pub fn site(http: &HttpConfig, node: &Arc<NodeParts>) -> Site {
    Site::new(Arc::clone(node), http.origins.clone())
}

/// Adds the routes and the layers of a program to its site. `routes` are those that [`guard`] gets.
pub fn with_own_routes<S>(
    mut site: Site,
    own: &OwnRoutes,
    node: &Arc<NodeParts>,
    routes: &S,
) -> anyhow::Result<Site>
where
    S: Service<Request, Response = Response, Error = Infallible> + Clone + Send + Sync + 'static,
    S::Future: Send,
{
    if let Some(router) = own.router(node).map_err(anyhow::Error::msg)? {
        site = site.with_own_routes(router);
    }
    if !own.layers.is_empty() {
        let operations = Router::new().fallback_service(routes.clone());
        site = site.with_layered_operations(own.around_operations(operations, node));
    }
    Ok(site)
}

/// Opens the store of settings of a program without a cluster, with its named tokens and its audit.
pub fn open_alone(config: &ServiceConfig) -> Result<(Arc<dyn Settings>, Arc<Access>), StartError> {
    let data_dir = config.keeps_data.then_some(config.data_dir.as_path());
    let mut trail = None;
    if let Some(data_dir) = data_dir {
        folders::create_data_dir(data_dir)?;
        trail = config.audit.map(|audit| Trail::new(data_dir, audit));
    }
    let settings: Arc<dyn Settings> = match data_dir {
        Some(data_dir) => Arc::new(FileSettings::open(data_dir).map_err(anyhow::Error::new)?),
        None => Arc::new(MemorySettings::default()),
    };
    let access = Access::new(Arc::clone(&settings), data_dir, trail);
    Ok((settings, access))
}

/// Begins to authenticate and to audit the callers of a node, which must have an [`Access`] among its
/// services. The background work ends when the returned tasks are dropped.
pub fn start(
    config: &ServiceConfig,
    tokens: &Tokens,
    node: &Arc<NodeParts>,
) -> anyhow::Result<(Sessions, JoinSet<()>)> {
    let access = node.services.get::<Arc<Access>>().expect("each composition root adds `Access`");
    let mut sessions = Sessions::new(tokens, Arc::clone(access));
    if node.registry.has_path("/") {
        sessions = sessions.leading_to(DASHBOARD_HOME);
    }
    let tasks = access.start(node)?;
    with_provider(config, sessions, tasks)
}

/// Adds single sign-on to the sessions, and its task to the tasks, if the settings name an identity provider.
#[cfg(feature = "sso")]
fn with_provider(
    config: &ServiceConfig,
    mut sessions: Sessions,
    mut tasks: JoinSet<()>,
) -> anyhow::Result<(Sessions, JoinSet<()>)> {
    use futures_util::FutureExt as _;

    // Without a choice, `jsonwebtoken` panics in a program that turns on both of its cryptography libraries.
    arsenal_sso::choose_cryptography();
    if let Some(settings) = config.sso.clone() {
        let provider = Arc::new(arsenal_sso::Provider::new(settings)?);
        tasks.spawn(Arc::clone(&provider).run().boxed());
        sessions.sso =
            Some(arsenal_http::sessions::SingleSignOn { provider, scheme: config.scheme() });
    }
    Ok((sessions, tasks))
}

/// Returns the sessions and the tasks unchanged, because the program is built without single sign-on.
#[cfg(not(feature = "sso"))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail with the feature")]
fn with_provider(
    _: &ServiceConfig,
    sessions: Sessions,
    tasks: JoinSet<()>,
) -> anyhow::Result<(Sessions, JoinSet<()>)> {
    Ok((sessions, tasks))
}
