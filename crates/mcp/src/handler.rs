//! Answers the requests of the protocol. The handler keeps no state for a client: the address and the headers of each
//! request say which cluster and which operations the client sees.

use std::sync::Arc;

use arsenal_core::{context::NodeParts, http::is_outsider, principal::Principal};
use axum::Router;
use http::request::Parts;
use rmcp::{
    ErrorData, RoleServer, ServerHandler,
    model::{
        CallToolRequestParams, CallToolResponse, DiscoverResult, GetPromptRequestParams,
        GetPromptResponse, Implementation, InitializeRequestParams, InitializeResult,
        ListPromptsResult, ListResourceTemplatesResult, ListResourcesResult, ListToolsResult,
        PaginatedRequestParams, ReadResourceRequestParams, ReadResourceResponse,
        ServerCapabilities, ServerConfig,
    },
    service::RequestContext,
};

use crate::{
    arguments::Arguments,
    calls::{Caller, ProgressListener, Waiter},
    cancellations::Cancellations,
    catalogue::Catalogue,
    echo::echoed,
    profile::CheckedProfile,
    prompts, resources,
    tools::{self, Toolbox},
};

/// The instructions for the model about the general tools.
const SEARCHING: &str = "find an operation with `search_operations`, read its arguments with \
    `describe_operation`, and run it with `read_operation` or `call_operation`";

/// Serves the requests of all clients of a node.
#[derive(Clone, Debug)]
pub(crate) struct Handler {
    node: Arc<NodeParts>,
    /// The operations of this program.
    catalogue: Arc<Catalogue>,
    /// The operations that callers without a token of Arsenal may see.
    open_catalogue: Arc<Catalogue>,
    /// The routes to which each call of an operation is sent.
    operations: Router,
    cancellations: Cancellations,
}

/// The operations that one client sees at this moment, and its choice among them.
struct ClientView {
    catalogue: Arc<Catalogue>,
    profile: CheckedProfile,
}

impl ClientView {
    fn toolbox(&self) -> Toolbox<'_> {
        Toolbox { catalogue: &self.catalogue, profile: &self.profile }
    }
}

type Context = RequestContext<RoleServer>;

impl Handler {
    pub(crate) fn new(
        node: Arc<NodeParts>,
        operations: Router,
        cancellations: Cancellations,
    ) -> Self {
        let catalogue = Arc::new(Catalogue::new(&node.registry));
        let open_catalogue = Arc::new(Catalogue::for_outsiders(&node.registry));
        Self { node, catalogue, open_catalogue, operations, cancellations }
    }

    /// Returns the caller that runs operations for the sender of a request.
    fn caller(&self, context: &Context, view: &ClientView) -> Result<Caller, ErrorData> {
        let request = request(context)?;
        let disconnected = context.ct.clone();
        let cancellation = self.cancellations.watch(request, &serde_json::json!(context.id));
        let cancelled = async move {
            tokio::select! {
                () = disconnected.cancelled() => {}
                () = cancellation.notified() => {}
            }
        };
        let progress_token = context.meta.get_progress_token();
        let listener =
            progress_token.map(|token| ProgressListener { client: context.peer.clone(), token });
        let mut caller = Caller::new(self.operations.clone(), request);
        caller.present_credentials(view.catalogue.schemes(), request);
        // The profile lowers the role, too, because some operations answer by the role of their caller, such as those
        // for runs.
        if let Some(access) = view.profile.access {
            caller.principal = caller.principal.at_most(arsenal_core::authorize::role_for(access));
        }
        caller.waiter = Arc::new(Waiter::new(cancelled, listener));
        Ok(caller)
    }

    /// Returns what the server says about itself to the sender of a request.
    async fn introduction(&self, context: &Context) -> Result<ServerConfig, ErrorData> {
        let view = self.view(context).await?;
        let request = request(context)?;
        let mut info = self.info(self.own_catalogue(request));
        let mut instructions = instructions(&info.server_info.name, &view);
        let caller = request.extensions.get().cloned().unwrap_or_else(Principal::nobody);
        if let Some(about_callers) = tools::instructions_about_callers(&view.catalogue, &caller) {
            instructions = format!("{instructions} {about_callers}");
        }
        info.instructions = Some(instructions);
        Ok(info)
    }

    /// Returns the name and the capabilities of the server, for the clients of a catalogue. The name is that of the program,
    /// or that of Arsenal for a cluster.
    fn info(&self, catalogue: &Catalogue) -> ServerConfig {
        let mut capabilities = ServerCapabilities::builder()
            .enable_tools()
            .enable_resources()
            .enable_prompts()
            .build();
        let mut server = match self.node.registry.program() {
            Some((name, version)) if !catalogue.has_cluster => Implementation::new(name, version),
            _ => Implementation::new("arsenal", env!("CARGO_PKG_VERSION")),
        };
        if catalogue.has_cluster {
            server = server.with_title(format!("Arsenal, node {}", self.node.name));
        } else {
            capabilities.prompts = None;
        }
        let mut info = ServerConfig::new(capabilities);
        info.server_info = server;
        info
    }

    /// Returns the operations of this program that the sender of a request may see.
    fn own_catalogue(&self, request: &Parts) -> &Arc<Catalogue> {
        if is_outsider(&self.node, request) { &self.open_catalogue } else { &self.catalogue }
    }

    /// Returns what the sender of a request sees.
    async fn view(&self, context: &Context) -> Result<ClientView, ErrorData> {
        let request = request(context)?;
        let catalogue = self.catalogue_for(request).await?;
        let query = request.uri.query().unwrap_or_default();
        let profile = CheckedProfile::read(query, &catalogue)
            .map_err(|error| ErrorData::invalid_params(error.to_string(), None))?;
        Ok(ClientView { catalogue, profile })
    }

    /// Returns the operations of the cluster that a request names, or else those of this node and of the other nodes.
    async fn catalogue_for(&self, request: &Parts) -> Result<Arc<Catalogue>, ErrorData> {
        let caller = Caller::new(self.operations.clone(), request);
        let foreign = caller.foreign().await.map_err(|problem| resources::failed(&problem))?;
        if let Some(document) = foreign {
            return Ok(Arc::new(Catalogue::of_other_cluster(&document)));
        }
        let own = self.own_catalogue(request);
        Ok(self.node.offers().map_or_else(|| Arc::clone(own), |offers| Arc::new(own.with(&offers))))
    }
}

/// Returns the text that clients give the model about the tools of a program.
fn instructions(program: &str, view: &ClientView) -> String {
    if view.catalogue.has_cluster {
        format!(
            "This server runs operations on a cluster of actors. Begin with `diagnose`. For \
             anything else, {SEARCHING}."
        )
    } else if view.toolbox().has_general() {
        format!("This server runs the operations of `{program}`. If no tool fits, {SEARCHING}.")
    } else {
        format!("This server runs the operations of `{program}`. Each of them is a tool.")
    }
}

/// Returns the HTTP request that carried the message.
fn request(context: &Context) -> Result<&Parts, ErrorData> {
    let parts = context.extensions.get::<Parts>();
    parts.ok_or_else(|| ErrorData::internal_error("the request did not come over HTTP", None))
}

impl ServerHandler for Handler {
    /// The library may show this to anybody. `initialize` and `discover` know their client, and say more.
    fn get_info(&self) -> ServerConfig {
        self.info(&self.open_catalogue)
    }

    async fn initialize(
        &self,
        request: InitializeRequestParams,
        context: Context,
    ) -> Result<InitializeResult, ErrorData> {
        let info = self.introduction(&context).await?;
        context.peer.set_peer_info(request.clone());
        let mut result = self.negotiate_initialize(&request)?;
        result.capabilities = info.capabilities;
        result.server_info = info.server_info;
        result.instructions = info.instructions;
        Ok(result)
    }

    async fn discover(&self, context: Context) -> Result<DiscoverResult, ErrorData> {
        let info = self.introduction(&context).await?;
        let versions = self.supported_protocol_versions().into_owned();
        Ok(DiscoverResult::from_server_info(versions, info))
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        context: Context,
    ) -> Result<ListToolsResult, ErrorData> {
        let view = self.view(&context).await?;
        Ok(ListToolsResult::with_all_items(view.toolbox().list()))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        context: Context,
    ) -> Result<CallToolResponse, ErrorData> {
        let view = self.view(&context).await?;
        let caller = self.caller(&context, &view)?;
        // The middleware `admit` takes the arguments out of each message in which it finds them.
        let taken_out = self::request(&context)?.extensions.get::<Arc<Arguments>>().cloned();
        let left_in = request.arguments.unwrap_or_default();
        let arguments = taken_out.unwrap_or_else(|| Arc::new(left_in.into()));
        let result = tools::call(view.toolbox(), &caller, &request.name, &arguments).await;
        let name = echoed(&request.name);
        let unknown = || ErrorData::invalid_params(format!("no tool `{name}`"), None);
        result.map(CallToolResponse::from).ok_or_else(unknown)
    }

    async fn list_resources(
        &self,
        _: Option<PaginatedRequestParams>,
        context: Context,
    ) -> Result<ListResourcesResult, ErrorData> {
        let catalogue = self.own_catalogue(request(&context)?);
        Ok(ListResourcesResult::with_all_items(resources::list(catalogue)))
    }

    async fn list_resource_templates(
        &self,
        _: Option<PaginatedRequestParams>,
        _: Context,
    ) -> Result<ListResourceTemplatesResult, ErrorData> {
        Ok(ListResourceTemplatesResult::with_all_items(resources::templates()))
    }

    async fn read_resource(
        &self,
        request: ReadResourceRequestParams,
        context: Context,
    ) -> Result<ReadResourceResponse, ErrorData> {
        let view = self.view(&context).await?;
        let caller = self.caller(&context, &view)?;
        let contents = resources::read(&view.catalogue, &caller, &request.uri).await?;
        Ok(contents.into())
    }

    async fn list_prompts(
        &self,
        _: Option<PaginatedRequestParams>,
        context: Context,
    ) -> Result<ListPromptsResult, ErrorData> {
        let catalogue = self.own_catalogue(request(&context)?);
        Ok(ListPromptsResult::with_all_items(prompts::list(catalogue)))
    }

    async fn get_prompt(
        &self,
        request: GetPromptRequestParams,
        context: Context,
    ) -> Result<GetPromptResponse, ErrorData> {
        let catalogue = self.own_catalogue(self::request(&context)?);
        let arguments = request.arguments.unwrap_or_default();
        prompts::get(catalogue, &request.name, &arguments).map(GetPromptResponse::from)
    }
}
