//! The operations `tool.*` and their types.

use super::*;

impl Client {
    /// Lists all components, with their state and health.
    ///
    /// A node is made of components: gossip, discovery, sandboxes, tracing, and those that the
    /// program adds. A component that fails is restarted; `last_error` says why.
    ///
    /// `GET /api/v1/tools`
    #[inline]
    pub fn tool_list(&self, query: &ToolListQuery) -> Call<Gathered<Vec<Tool>>> {
        Call::json(self, Request::get("/api/v1/tools").query_of(query))
    }

    /// Restarts a component of one node, and waits until it runs again.
    ///
    /// Requests that wait for the component fail with `distributed_exit`. The operation also starts
    /// a component that has failed too often to be restarted automatically.
    ///
    /// `POST /api/v1/tools/{name}/restart`
    #[inline]
    pub fn tool_restart(
        &self,
        name: impl Display,
        query: &ToolRestartQuery,
    ) -> Call<Tool> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/tools/{name}/restart")
                .path("name", name)
                .query_of(query),
        )
    }

    /// Shows one component on every node that runs it.
    ///
    /// `GET /api/v1/tools/{name}`
    #[inline]
    pub fn tool_show(
        &self,
        name: impl Display,
        query: &ToolShowQuery,
    ) -> Call<Gathered<Vec<Tool>>> {
        Call::json(
            self,
            Request::get("/api/v1/tools/{name}").path("name", name).query_of(query),
        )
    }
}

/// The query of [`Client::tool_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ToolListQuery {
    /// Only the components of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The query of [`Client::tool_restart`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ToolRestartQuery {
    /// The node on which the component is restarted.
    pub node: String,
}

/// The query of [`Client::tool_show`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ToolShowQuery {
    /// Only the component of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The state of a component on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Tool {
    /// The health of the component; `critical` if it does not run.
    pub health: Health,
    /// The last failure; absent if there was none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// Time of the last failure (RFC 3339); absent if there was none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error_at: Option<String>,
    /// The name of the component.
    pub name: String,
    /// The components that must run before this one starts.
    pub needs: Vec<String>,
    /// The node.
    pub node: String,
    /// Number of restarts since the node started.
    pub restarts: u32,
    /// Time of the last change of `state`, or of its last restart (RFC 3339).
    pub since: String,
    /// The phase of the component's life.
    pub state: ToolState,
}

/// A phase in the life of a component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToolState {
    /// The component is being started.
    Starting,
    /// The component is running.
    Running,
    /// The component has failed, and is about to be restarted.
    Restarting,
    /// The component has failed too often, and is not restarted automatically.
    Failed,
    /// The component is being stopped.
    Stopping,
    /// The component was stopped.
    Stopped,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ToolState { Starting = "starting", Running = "running", Restarting = "restarting",
    Failed = "failed", Stopping = "stopping", Stopped = "stopped", }
}
