//! The settings, the tokens and the routes of Arsenal inside of a program.
//!
//! The *fleet* is the feature that relays a request to another cluster, if the request names that cluster.

use std::sync::Arc;

use anyhow::anyhow;
use arsenal_access::secrets::{Token, Tokens};
use arsenal_core::{context::NodeParts, http, local::reachable, registry::Registry};
#[cfg(feature = "fleet")]
use arsenal_fleet::to_clusters;
use arsenal_http::{
    middleware::AnsweredBy,
    probes,
    sessions::{self, Sessions},
};
use arsenal_service::{
    StartError,
    config::ServiceConfig,
    equipment::{Planned, Title},
    guard::{self, guard},
    guest::GuestListener,
    server,
    settings::Flags,
    standalone,
};
use axum::{Router, http::HeaderValue};
use futures_util::FutureExt as _;
use tokio::{runtime::Handle, task::JoinSet};

use super::{
    Observing,
    assembly::start_node,
    config::{Config, ServedBy},
};

/// A node that has started inside of a program. It answers requests after [`serve`](Self::serve), or through the
/// routes of [`router`](Self::router).
pub(super) struct Guest {
    config: ServiceConfig,
    node: Arc<NodeParts>,
    sessions: Sessions,
    /// The address of the dashboard, until it is served; `None` if the program serves the routes.
    listener: Option<GuestListener>,
    /// The headers by which a response says where it comes from.
    answered_by: AnsweredBy,
    /// The background work of the server, which ends when the guest is dropped.
    tasks: JoinSet<()>,
}

impl Guest {
    /// Starts the node on the current runtime. `program_runtime` is the runtime on which the actors of the program run.
    pub(super) async fn start(
        #[cfg_attr(
            not(feature = "fleet"),
            expect(unused_variables, reason = "only the fleet reloads")
        )]
        flags: Flags,
        config: Config,
        planned: Planned,
        program_runtime: Option<Handle>,
    ) -> Result<Self, StartError> {
        // The address for probes is fixed, so the dashboard must not move onto it.
        let probe_listener = GuestListener::for_probes(&config.service)?;
        let listener = match config.served_by {
            ServedBy::Arsenal => {
                Some(GuestListener::bind(&config.service, config.has_default_address)?)
            }
            ServedBy::Program => None,
        };
        let tokens = read_tokens(&config.service)?;
        let registry = registry(&config.service)?;
        if config.served_by == ServedBy::Arsenal {
            probes::check_beside(&registry).map_err(anyhow::Error::new)?;
        }
        let opened = planned.open(|| Ok(config.service.data_dir.clone())).await?;
        let node =
            start_node(registry, opened.equipment, &config, program_runtime, listener.as_ref())
                .await?;
        let (sessions, mut tasks) = guard::start(&config.service, &tokens, &node)?;
        #[cfg(feature = "fleet")]
        super::fleet::start(&node, flags, &config, &mut tasks)?;
        if let Some(probe_listener) = probe_listener {
            tasks.spawn(probe_listener.serve_probes(Arc::clone(&node)));
        }
        let cluster_name = config.cluster_name.and_then(|name| HeaderValue::try_from(name).ok());
        let answered_by = AnsweredBy::default().in_cluster(cluster_name);
        Ok(Self { config: config.service, node, sessions, listener, answered_by, tasks })
    }

    /// Answers requests at the address of the dashboard from now on.
    pub(super) fn serve(&mut self) -> Result<Observing, StartError> {
        let listener = self.listener.take().expect("a guest that serves has bound its address");
        let address = listener.address();
        let sign_in_code = self.sessions.new_code().map_err(|error| anyhow!("{error}"))?;
        // While the announcement exists, commands of the same user find this server without any settings.
        let announcement = server::announce(&self.config, address, &self.node);
        let always_ready = Arc::new(|| Ok(()));
        let routes = self.guarded_routes(probes::routes(always_ready));
        let serving = async move {
            // A guest never shuts down by itself: it ends with the program.
            listener.serve(routes).await;
            drop(announcement);
        };
        self.tasks.spawn(serving.boxed());

        let scheme = self.config.scheme();
        let host = reachable(address);
        let home = self.sessions.home();
        let sign_in_url = format!("{scheme}://{host}/{home}#sign-in={sign_in_code}");
        Ok(Observing { address, sign_in_url })
    }

    /// Returns the routes for the server of the program. They lack the health probes, which that server has itself.
    pub(super) fn router(&self) -> Router {
        self.guarded_routes(Router::new())
    }

    /// Returns all routes of Arsenal and `further_routes`, behind the access rules.
    fn guarded_routes(&self, further_routes: Router) -> Router {
        let node = &self.node;
        let operations = standalone::pages(node).merge(http::router(Arc::clone(node)));
        // The dashboard and MCP call operations inside of the process, and such a call may name another cluster, too.
        let inner_calls = Router::new().fallback_service(to_clusters(operations.clone(), node));
        let routes = further_routes
            .merge(sessions::routes(self.sessions.clone()))
            .merge(arsenal_dashboard::router(Arc::clone(node), inner_calls.clone()))
            .merge(arsenal_mcp::router(Arc::clone(node), inner_calls))
            .merge(operations);
        Router::new().fallback_service(guard(
            &self.config.http_rules,
            guard::site(&self.config.http_rules, node),
            self.sessions.clone(),
            self.answered_by.clone(),
            to_clusters(routes, node),
        ))
    }
}

/// Without the fleet, no request takes a detour to another cluster.
#[cfg(not(feature = "fleet"))]
const fn to_clusters(routes: Router, _node: &NodeParts) -> Router {
    routes
}

/// Returns the operations of the program, and the built-in operations that work without a cluster.
fn registry(config: &ServiceConfig) -> anyhow::Result<Registry> {
    let registry = Registry::standalone_with(|spec| {
        // The operations of tokens and of the audit exist only with a data directory.
        let has_its_data = config.keeps_data && standalone::needs_data(spec);
        spec.works_without_cluster() || has_its_data
    })?;
    let Title { name, version } = Title::of_program();
    // The command line belongs to the program, so suggestions name the commands of the program `arsenal`.
    Ok(registry.of_program(name, version).without_commands())
}

/// Reads the tokens. If nothing is configured and the default folder cannot be written, as in many containers, the
/// token exists only in memory, and the printed address is the one way to sign in.
fn read_tokens(config: &ServiceConfig) -> Result<Tokens, StartError> {
    let files = &config.tokens;
    let is_configured = config.keeps_data
        || files.current.is_some()
        || files.accepted.is_some()
        || files.reading.is_some();
    match config.read_tokens() {
        Ok(tokens) => Ok(tokens),
        Err(error) if is_configured => Err(error.into()),
        Err(_no_folder) => {
            let current = Token::random().map_err(|error| anyhow!("{error}"))?;
            Ok(Tokens { current, accepted: None, reading: None })
        }
    }
}
