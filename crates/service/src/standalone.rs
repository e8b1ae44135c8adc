//! The composition root of a program without a cluster: it puts the operations, the states, the access rules and the
//! HTTP server together.
//!
//! Such a program is a single node. Its *equipment* is what it brings besides its operations: states, hooks and metrics.
//! The equipment is only *planned* until the program serves, because the program may also run as a command.

use std::{
    env,
    io::{self, IsTerminal as _, Write as _},
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use arsenal_access::Access;
use arsenal_core::{
    context::{NodeParts, Services},
    error::{Code, OperationError},
    http::{self, Direct},
    limits::RUN_CANCEL_MAX,
    local::reachable,
    membership::{Alone, Mode},
    name::NodeName,
    registry::Registry,
};
use arsenal_http::{
    middleware::AnsweredBy,
    probes::{self, Readiness},
    sessions::{self, Sessions},
};
use axum::{Extension, Router, response::Redirect, routing::get};
use tokio::{runtime::Handle, time::timeout};

pub use crate::operations::needs_data;
use crate::{
    StartError,
    config::ServiceConfig,
    equipment::{Equipment, Opened, Planned, Title},
    exit::on_runtime,
    folders,
    guard::{self, guard},
    logs::Log,
    reload::Reread,
    server::{Served, Server},
    settings::{ConfigError, Flags, OwnSettings, Settings},
    signals::Shutdown,
};

/// Reads the settings, starts the log and a runtime, and serves until the program is asked to stop.
pub(crate) fn serve(
    title: Title,
    flags: Flags,
    own: OwnSettings,
    mut planned: Planned,
) -> Result<(), StartError> {
    if Handle::try_current().is_ok() {
        let advice = "`run` starts a runtime of its own: remove `#[tokio::main]`, and open what is asynchronous \
                      with `Program::state_from`; or use `Program::router` in a server of your own";
        return Err(anyhow::anyhow!(advice).into());
    }
    let read_config = move || {
        let mut settings = Settings::read(own.table, flags.clone(), |name| env::var(name).ok())?;
        let values = own.read(&mut settings);
        ServiceConfig::load(settings, title.name).map(|config| (config, values))
    };
    let (config, values) = read_config()?;
    let mut registry = registry(title, config.keeps_data, &planned)?;
    probes::check_beside(&registry).map_err(anyhow::Error::new)?;
    if !cfg!(feature = "cli") {
        registry = registry.without_commands();
    }
    let log = Log::start(NodeName::like(title.name).as_str(), &config.log, None)
        .map_err(|error| ConfigError::new(format!("{error:#}")))?;
    planned.setting_values = Some(values.clone());
    let reread = Arc::new(move || {
        read_config().map(|(config, new)| (config, new.variables != values.variables))
    });
    on_runtime(run(&config, &log, reread, registry, planned))
}

/// Binds the addresses, opens the states, answers until the program is asked to stop, ends the tasks, and writes the
/// rest of the audit.
async fn run(
    config: &ServiceConfig,
    log: &Log,
    reread: Reread,
    registry: Registry,
    planned: Planned,
) -> Result<(), StartError> {
    let mut server = Server::bind(config, log, Shutdown::listen(None)?, Vec::new())?;
    let tokens = config.read_tokens()?;
    let (_, access) = guard::open_alone(config)?;

    // Opening the states may take long, and the program may be asked to stop meanwhile.
    let Some(opened) = server.unless_stopped(planned.open(|| Ok(config.data_dir.clone()))).await
    else {
        return Ok(());
    };
    let Opened { equipment, routes: own_routes, tasks } = opened?;
    let services = Services::default().with(Arc::clone(&access));
    let node = Arc::new(node(registry, equipment, services)?.with_metrics(server.metrics()));

    // The background work of the access rules lasts until these tasks are dropped.
    let (mut sessions, _access_tasks) = guard::start(config, &tokens, &node)?;
    if own_routes.has_routes() || node.registry.has_path("/") {
        sessions = sessions.leading_to("docs/");
    }
    let is_stopping = Arc::new(AtomicBool::new(false));
    let readiness = ready_until(Arc::clone(&is_stopping));
    let mut other_routes = pages(&node)
        .merge(mcp_routes(&node))
        .merge(probes::routes(Arc::clone(&readiness)))
        .merge(sessions::routes(sessions.clone()));
    if !node.registry.has_path("/") {
        other_routes = other_routes.route("/", get(async || Redirect::temporary("docs/")));
    }
    // `Direct` serves the operations, beside the other routes.
    let routes = Direct::new(Arc::clone(&node), other_routes);
    let site = guard::site(&config.http_rules, &node);
    let site = guard::with_own_routes(site, &own_routes, &node, &routes)?;
    let routes = guard(&config.http_rules, site, sessions.clone(), AnsweredBy::default(), routes);
    let tasks = tasks.start(&node);
    log_addresses(config, server.address(), &node.registry, &sessions);

    let served = Served {
        node: Arc::clone(&node),
        direct_gate: guard::direct_gate(&routes),
        routes,
        readiness,
        sessions,
        reread,
        further: Vec::new(),
    };
    let leave = async {
        is_stopping.store(true, Ordering::Relaxed);
        node.close_streams();
        // A cancelled run is dropped after `RUN_CANCEL_MAX`. But a function that blocks its thread cannot be dropped,
        // so the wait has a limit of its own.
        let _in_time = timeout(2 * RUN_CANCEL_MAX, node.cancel_runs()).await;
    };
    server.run(served, leave).await?;
    tasks.stop().await;
    node.end_runs();
    access.finish().await;
    Ok(())
}

/// Returns the readiness of a program that waits for no other node: it is ready until it begins to stop.
fn ready_until(is_stopping: Arc<AtomicBool>) -> Readiness {
    Arc::new(move || {
        if is_stopping.load(Ordering::Relaxed) {
            return Err(OperationError::new(Code::NodeUnavailable, "this server is shutting down"));
        }
        Ok(())
    })
}

/// Returns the routes for a program with its own server.
pub(crate) async fn router(title: Title, planned: Planned) -> Result<Router, StartError> {
    // These routes have no named tokens and no audit, and the program has no commands for its operations.
    let keeps_data = false;
    let registry = registry(title, keeps_data, &planned)?.without_commands();
    let Opened { equipment, routes: own_routes, tasks } =
        planned.open(|| folders::default_for(title.name)).await?;
    let node = Arc::new(node(registry, equipment, Services::default())?);
    let operations = own_routes.around_operations(http::routes(Arc::clone(&node)), &node);
    let routes = operations.merge(pages(&node)).merge(mcp_routes(&node));
    let routes = own_routes.beside(routes, &node).map_err(anyhow::Error::msg)?;
    let tasks = tasks.start(&node);
    // The tasks run for as long as the routes exist.
    Ok(if tasks.is_empty() { routes } else { routes.layer(Extension(Arc::new(tasks))) })
}

/// Returns the operations of the program. If it keeps data, Arsenal adds the operations for tokens and the audit.
fn registry(
    Title { name, version }: Title,
    keeps_data: bool,
    planned: &Planned,
) -> anyhow::Result<Registry> {
    let has_operations = keeps_data || Registry::linked().any(|spec| !spec.is_built_in());
    if !has_operations && planned.routes.has_routes() {
        return Ok(Registry::without_operations().of_program(name, version));
    }
    let registry = Registry::standalone_with(|spec| keeps_data && needs_data(spec));
    Ok(registry?.of_program(name, version))
}

/// Returns the only node of a program, whose operations can use `services` and the states of the program.
pub fn node(
    mut registry: Registry,
    equipment: Equipment,
    services: Services,
) -> anyhow::Result<NodeParts> {
    crate::warn_of_replaced_operations();
    let Equipment { states, hooks, api_version, mut metrics } = equipment;
    let trail = services.get::<Arc<Access>>().and_then(|access| access.trail().ok());
    metrics.extend(trail.map(|trail| trail.metrics()));
    if let Some(version) = api_version {
        registry = registry.with_api_version(version);
    }
    let services = states.iter().fold(services, |services, add_state| add_state(services));
    registry.check_states(&services)?;
    let name = NodeName::like(registry.program().map_or("", |(name, _)| name));
    // To its operations, the program looks like a real cluster with one member.
    let alone = Arc::new(Alone::new(name.clone()));
    let node = NodeParts::new(name, alone, Arc::new(registry), services, Mode::Cluster);
    let node = metrics.into_iter().fold(node, NodeParts::with_metrics);
    Ok(node.with_hooks(&hooks.unwrap_or_default())?)
}

/// Returns the routes of the documents and of the metrics.
pub fn pages(node: &Arc<NodeParts>) -> Router {
    http::documents_router(Arc::clone(node)).merge(http::metrics_router(Arc::clone(node)))
}

/// Returns the routes that offer the operations as MCP tools.
#[cfg(feature = "mcp")]
fn mcp_routes(node: &Arc<NodeParts>) -> Router {
    arsenal_mcp::router(Arc::clone(node), http::router(Arc::clone(node)))
}

/// Returns no routes, because the program is built without MCP.
#[cfg(not(feature = "mcp"))]
fn mcp_routes(_: &Arc<NodeParts>) -> Router {
    Router::new()
}

/// Logs the address and the path of the token file, but never the token. A person at a terminal also
/// gets an address that signs in.
fn log_addresses(
    config: &ServiceConfig,
    http: SocketAddr,
    registry: &Registry,
    sessions: &Sessions,
) {
    if let Some(exposure) = config.exposure() {
        exposure.warn();
    }
    let scheme = config.scheme();
    let operations = registry.operations().len();
    tracing::info!(
        operations,
        token_file = %config.token_file().display(),
        "HTTP on {scheme}://{http}, documentation at /docs"
    );
    if io::stdout().is_terminal()
        && let Ok(code) = sessions.new_code()
    {
        let address = reachable(http);
        drop(writeln!(io::stdout(), "Documentation: {scheme}://{address}/docs/#sign-in={code}"));
    }
}
