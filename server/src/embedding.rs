//! A node inside of a program that has its own router, and possibly its own node server.

use std::{env, fmt, net::SocketAddr, path::Path, sync::Arc};

use arsenal_cluster::node::{Node, NodeBuilder};
use arsenal_core::{
    answer::IntoReply,
    error::{ErrorFormat, ErrorResponse, OperationError},
    openapi::DocumentHead,
};
use arsenal_service::{OwnRoutes, StartError, settings::Flags};
use axum::Router;
use ractor::ActorRef;
use ractor_cluster::NodeServerMessage;

use crate::{
    config::ServeConfig,
    data_dir::DataDir,
    equipment::Equipment,
    routes::surfaces,
    run::{self, Started, Surroundings},
};

/// The settings of a node inside of a program.
///
/// Other settings come from the same sources as for `arsenal serve`: environment variables
/// (`ARSENAL_VOTERS`), the file in `ARSENAL_CONFIG`, and defaults. The same combinations are
/// refused: an address that other machines can reach needs `insecure-bind = true` in that file,
/// since its traffic is not encrypted.
///
/// ```no_run
/// # async fn run(my_routes: axum::Router) -> Result<(), Box<dyn std::error::Error>> {
/// use std::net::SocketAddr;
///
/// let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
/// let arsenal = arsenal_server::Embedding::new("a", listener.local_addr()?).start().await?;
/// let routes = my_routes.nest_service("/arsenal", arsenal.router());
/// // Local clients may read without the token, so the routes need the address of the client.
/// axum::serve(listener, routes.into_make_service_with_connect_info::<SocketAddr>()).await?;
/// arsenal.close().await;
/// # Ok(())
/// # }
/// ```
#[must_use = "the node starts only when `start` is called"]
pub struct Embedding {
    flags: Flags,
    http: SocketAddr,
    equipment: Equipment,
    server: Option<ActorRef<NodeServerMessage>>,
}

impl Embedding {
    /// Creates the settings of a node with this name, in a program that serves HTTP at this
    /// address.
    pub fn new(name: &str, http: SocketAddr) -> Self {
        let flags = Flags::default().with("name", name).with("http", http.to_string());
        Self { flags, http, equipment: Arc::new(|builder| builder), server: None }
    }

    /// Uses the node server of the program instead of starting a second one, which would duplicate
    /// each member of every process group. See
    /// [`SessionServer::Given`](arsenal_cluster::network::ractor::SessionServer::Given).
    pub fn node_server(self, server: ActorRef<NodeServerMessage>) -> Self {
        Self { server: Some(server), ..self }
    }

    /// Sets Arsenal's address for connections from other nodes. Its port must differ from that of
    /// the program's node server.
    pub fn listen(mut self, address: SocketAddr) -> Self {
        self.flags = self.flags.without("listen").with("listen", address.to_string());
        self
    }

    /// Adds the cluster addresses of other nodes.
    pub fn join(mut self, addresses: impl IntoIterator<Item = SocketAddr>) -> Self {
        for address in addresses {
            self.flags = self.flags.with("join", address.to_string());
        }
        self
    }

    /// Sets the folder for data that must survive a restart. It contains the token and the secret,
    /// unless `ARSENAL_TOKEN_FILE` and `ARSENAL_SECRET_FILE` are set.
    pub fn data_dir(mut self, folder: &Path) -> Self {
        self.flags = self.flags.without("data-dir").with("data-dir", folder.display().to_string());
        self
    }

    /// Configures the node further, as [`Program::node`](crate::Program::node) does.
    pub fn node(self, equip: impl Fn(NodeBuilder) -> NodeBuilder + Send + Sync + 'static) -> Self {
        let earlier = self.equipment;
        Self { equipment: Arc::new(move |builder| equip(earlier(builder))), ..self }
    }

    /// Gives all errors of the program's operations another shape and status, as [`Program::errors`](crate::Program::errors) does.
    pub fn errors<Body: IntoReply>(
        self,
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        self.with_state(ErrorFormat::new(shape))
    }

    /// Sets the title, the description, the servers and the tags of the OpenAPI document.
    pub fn document(self, head: DocumentHead) -> Self {
        self.with_state(head)
    }

    fn with_state<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        self.node(move |node| {
            let value = value.clone();
            node.state(|_runtime| value)
        })
    }

    /// Starts the node. A process can run only one at a time.
    pub async fn start(self) -> Result<Embedded, EmbeddingError> {
        let config = ServeConfig::load(self.flags, |name| env::var(name).ok());
        let config = config.map_err(StartError::from)?;
        let data_dir = DataDir::open(&config.service.data_dir);
        let data_dir = data_dir.map_err(|error| StartError::Failed(error.into()))?;
        let surroundings = Surroundings {
            http: self.http,
            server: self.server,
            own_variables: None,
            metrics: None,
        };
        let started = run::start(&config, self.equipment, data_dir, surroundings).await?;
        let token_file = config.service.token_file();
        tracing::info!(token_file = %token_file.display(), "the node has started; changes need its token");
        Ok(Embedded(started))
    }
}

impl fmt::Debug for Embedding {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Embedding").field("flags", &self.flags).finish_non_exhaustive()
    }
}

/// A running node inside of a program.
#[derive(Debug)]
pub struct Embedded(Started);

impl Embedded {
    /// Returns the dashboard, the operations with their documentation, and the metrics, for
    /// `nest_service` of the program's router (`nest` leaves out the prefix with a final `/`). The rules of `arsenal serve` apply: changes, and reads from
    /// other machines, need the token, and web pages of other origins cannot change anything.
    pub fn router(&self) -> Router {
        let guarded = self.0.guard(surfaces(&self.0.node), &OwnRoutes::default());
        Router::new()
            .fallback_service(guarded.expect("only routes of the program can be in conflict"))
    }

    /// Returns the node.
    pub fn node(&self) -> &Node {
        &self.0.node
    }

    /// Announces to the other nodes that this node leaves, and ends its streams with a notice to
    /// their clients. Must be awaited before the program closes its HTTP server.
    pub fn leave(&self) -> impl Future<Output = ()> + Send + use<> {
        self.0.node.leave()
    }

    /// Stops the node. The program's node server, its sessions and its actors keep running.
    pub async fn close(self) {
        self.0.close().await;
    }
}

/// The reason why a node did not start.
#[derive(Debug)]
pub struct EmbeddingError(StartError);

impl From<StartError> for EmbeddingError {
    fn from(error: StartError) -> Self {
        Self(error)
    }
}

impl fmt::Display for EmbeddingError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl std::error::Error for EmbeddingError {}
