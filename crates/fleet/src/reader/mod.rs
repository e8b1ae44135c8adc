//! Reads a cluster in the same way, whether it is the cluster of this node or another one.
//!
//! Only ordinary built-in operations are read, so the other clusters need no support for this tool.

mod operations;

use std::{fmt, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    described::{ApiDocument, DescribedOperation, merge},
    error::{Code, OperationError, Problem},
    headers::{DEADLINE_MS, MODE},
    openapi,
    principal::{Principal, Role},
    spec::OperationSpec,
};
use bytes::Bytes;
use http::Request;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;
use tokio::{task::spawn_blocking, time::timeout};

pub use self::operations::BuiltInRead;
use crate::remote::{RemoteCluster, RemoteError};

/// The time limit of one read, unless the calling operation has less time left.
const READ_TIMEOUT: Duration = Duration::from_secs(10);

/// A cluster that did not answer, or not completely.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ClusterFailure {
    /// The name of the cluster.
    pub cluster: String,
    /// The code of the problem, for programs.
    pub code: String,
    /// The description of the problem, for people.
    pub detail: String,
}

/// Reads one cluster on behalf of the caller of an operation.
#[derive(Clone)]
pub struct ClusterReader {
    /// The name of the cluster.
    pub name: String,
    /// The context of the calling operation, with its caller.
    pub(crate) context: NodeContext,
    /// The client of the cluster; `None` for the cluster of this node.
    pub(crate) remote: Option<Arc<RemoteCluster>>,
    /// The time limit of each read.
    pub(crate) timeout: Duration,
}

impl ClusterReader {
    /// Creates a reader for the caller in `context`. Without `remote`, it reads the cluster of this node.
    pub(crate) fn new(
        name: String,
        context: &NodeContext,
        remote: Option<Arc<RemoteCluster>>,
    ) -> Self {
        let timeout = READ_TIMEOUT.min(time_for_reading(context));
        Self { name, context: context.clone(), remote, timeout }
    }

    /// Runs an operation with an object of arguments, and decodes its answer.
    ///
    /// # Errors
    ///
    /// The error of the operation, or of the way to the cluster. The status is 404 if the cluster lacks the operation.
    pub async fn read<T: DeserializeOwned>(
        &self,
        operation: BuiltInRead,
        arguments: Value,
    ) -> Result<T, OperationError> {
        let json = self.read_json(operation, arguments).await?;
        serde_json::from_slice(&json).map_err(|_mismatch| {
            let answer = format!("JSON that is not an answer of `{}`", operation.name);
            RemoteError::unreadable(&answer).of_cluster(&self.name)
        })
    }

    /// Does the same as [`Self::read`], but returns `None` if the cluster lacks the operation.
    pub async fn read_if_served<T: DeserializeOwned>(
        &self,
        operation: BuiltInRead,
        arguments: Value,
    ) -> Result<Option<T>, OperationError> {
        match self.read(operation, arguments).await {
            Ok(answer) => Ok(Some(answer)),
            Err(error) if error.status() == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Returns an error as the entry of this cluster in a list of failures. The texts are cut, because another cluster
    /// may have written them.
    pub fn failure(&self, error: &OperationError) -> ClusterFailure {
        ClusterFailure {
            cluster: self.name.clone(),
            code: format!("{:.100}", error.code().as_str()),
            detail: format!("{:.500}", error.detail()),
        }
    }

    /// Returns the current operations of the cluster, including those that only some of its nodes have.
    pub(crate) async fn document(&self) -> Result<Arc<ApiDocument>, OperationError> {
        let Some(remote) = &self.remote else {
            let node = Arc::clone(self.context.parts());
            let document = run_blocking(move || {
                // `added` has the operations that only other nodes of this cluster have.
                let offers = node.offers().unwrap_or_default();
                own_document(&node, &offers.added)
            });
            return document.await.map(Arc::new);
        };
        require_credentials(self.context.principal())?;
        // With a maximum age of zero, the cluster must confirm its operations now, even if they are cached.
        let catalogue = timeout(self.timeout, remote.catalogue(Duration::ZERO))
            .await
            .map_err(|_elapsed| remote.error(RemoteError::timed_out()))??;
        Ok(Arc::clone(&catalogue.document))
    }

    /// Runs an operation, and returns its answer as JSON.
    async fn read_json(
        &self,
        operation: BuiltInRead,
        arguments: Value,
    ) -> Result<Bytes, OperationError> {
        // The operation ends before the read does. If a node of the cluster is silent, there is then still time to send
        // back the answers of the other nodes.
        let deadline = self.timeout * 4 / 5;
        let Some(remote) = &self.remote else {
            return self.read_locally(operation, &arguments, deadline).await;
        };
        require_credentials(self.context.principal())?;
        timeout(self.timeout, read_remotely(remote, operation, &arguments, deadline))
            .await
            .map_err(|_elapsed| remote.error(RemoteError::timed_out()))?
    }

    /// Runs an operation in the cluster of this node.
    async fn read_locally(
        &self,
        operation: BuiltInRead,
        arguments: &Value,
        deadline: Duration,
    ) -> Result<Bytes, OperationError> {
        let name = operation.name;
        // The program may have an operation of its own with this name, which answers something else.
        if !self.context.registry().get(name).is_some_and(OperationSpec::is_built_in) {
            return Err(OperationError::not_found(format!(
                "this program has no operation `{name}`"
            )));
        }
        self.context.inner(deadline).invoke_encoded(name, arguments.to_string().as_bytes()).await
    }
}

/// Runs an operation in another cluster. A problem that the cluster answers with keeps its code and its status.
async fn read_remotely(
    cluster: &RemoteCluster,
    operation: BuiltInRead,
    arguments: &Value,
    deadline: Duration,
) -> Result<Bytes, OperationError> {
    let request = Request::get(operation.path_and_query(arguments))
        // The real cluster is meant, also if the server has been switched to a simulated cluster.
        .header(MODE, "cluster")
        .header(DEADLINE_MS, deadline.as_millis().max(1).to_string())
        .body(Bytes::new())
        .map_err(|_invalid| cluster.error(RemoteError::unreadable("a name that is too long")))?;
    let open = cluster.send_with_failover(&request).await?;
    let is_success = open.response.status().is_success();
    let json = cluster.read_body(open, operation.answer_bytes_max).await?;
    if is_success {
        return Ok(json);
    }
    let Problem { code, status, detail, .. } =
        serde_json::from_slice(&json).map_err(|_unknown| {
            cluster.error(RemoteError::unreadable("an error that is not a problem document"))
        })?;
    let detail = format!("cluster `{}`: {detail}", cluster.name);
    Err(OperationError::new(Code::from_parts(&code, status), detail))
}

/// Returns the part of an operation's remaining time that it may wait for clusters. The rest is for its own answer.
pub(crate) fn time_for_reading(context: &NodeContext) -> Duration {
    context.time_left() * 9 / 10
}

/// Refuses a caller without credentials.
///
/// A node lets anybody on its machine read it. If that included the other clusters, every user of this machine could
/// read them with the node's tokens.
pub(crate) fn require_credentials(caller: &Principal) -> Result<(), OperationError> {
    // A caller whom the program has identified is authenticated, too, but has no role.
    if caller.is_authenticated() && caller.role() != Role::Nobody {
        return Ok(());
    }
    let detail = "reading other clusters needs credentials, even from this machine";
    Err(OperationError::new(Code::Unauthenticated, detail)
        .suggest("sign in, or send a token of this server"))
}

/// Returns the operations of this program, together with the operations in `added`.
///
/// The document is written and read back, as another program would read it. So equal operations compare as equal.
pub(crate) fn own_document(node: &NodeParts, added: &[Arc<DescribedOperation>]) -> ApiDocument {
    let mut document = openapi::document(&node.registry);
    merge(&mut document, added);
    ApiDocument::read(document.to_string().as_bytes()).expect("Arsenal reads its own document")
}

/// Runs work on a blocking thread, because the work takes too long for a thread that serves requests.
pub(crate) async fn run_blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, OperationError> {
    spawn_blocking(work).await.map_err(|error| OperationError::internal().because(error))
}

impl fmt::Debug for ClusterReader {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("ClusterReader").field(&self.name).finish()
    }
}
