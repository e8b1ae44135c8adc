//! Headers of every response: the node that answered, and security headers for browsers.

use std::{fmt::Debug, sync::Arc};

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    headers::{CLUSTER, MODE, NODE},
    membership::Mode,
    name::NodeName,
};
use http::{HeaderMap, HeaderValue, header};

/// The content security policy for responses that set none: scripts only from the node itself, and the
/// inline styles and images of the API documentation.
const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; style-src 'self' 'unsafe-inline'; \
     img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; \
     frame-ancestors 'none'";

/// The headers that identify the node and the cluster. The default is for a program without a cluster.
#[derive(Clone, Debug, Default)]
pub struct AnsweredBy {
    node: Option<NodeHeaders>,
    cluster: Option<Arc<dyn ClusterHeader>>,
}

/// The values of the headers `Arsenal-Node` and `Arsenal-Mode`.
#[derive(Clone, Debug)]
struct NodeHeaders {
    name: HeaderValue,
    mode: HeaderValue,
}

/// The source of the name of a cluster, which a node may learn from others at any time.
pub trait ClusterHeader: Debug + Send + Sync {
    /// Returns the name of the cluster, or `None` if the cluster has no name.
    fn value(&self) -> Option<HeaderValue>;
}

impl ClusterHeader for Option<HeaderValue> {
    fn value(&self) -> Self {
        self.clone()
    }
}

impl AnsweredBy {
    /// Creates the headers of a node.
    pub fn new(node: &NodeName, mode: Mode) -> Self {
        let name = HeaderValue::from_str(node.as_str()).expect("a node name is visible ASCII");
        let mode = HeaderValue::from_static(mode.as_str());
        Self { node: Some(NodeHeaders { name, mode }), cluster: None }
    }

    /// Adds the name of the cluster.
    #[must_use]
    pub fn in_cluster(self, name: impl ClusterHeader + 'static) -> Self {
        Self { cluster: Some(Arc::new(name)), ..self }
    }

    /// Adds the headers to a response. Existing node and mode headers are kept.
    pub(super) fn add_headers(&self, headers: &mut HeaderMap) {
        headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        // A response that already names a cluster was relayed from there, and must not get the names of this node.
        let is_relayed = self.cluster.is_some() && headers.contains_key(CLUSTER);
        if !is_relayed
            && let Some(cluster) = &self.cluster
            && let Some(name) = cluster.value()
        {
            headers.insert(CLUSTER, name);
        }

        // No browser renders JSON, and the two policies are longer than most answers. So a program without a cluster
        // omits them. A node keeps sending them, because its headers are released.
        if self.node.is_none() && is_json(headers) {
            return;
        }
        headers.entry(header::REFERRER_POLICY).or_insert(HeaderValue::from_static("no-referrer"));
        let policy = headers.entry(header::CONTENT_SECURITY_POLICY);
        policy.or_insert(HeaderValue::from_static(CONTENT_SECURITY_POLICY));

        if !is_relayed && let Some(node) = &self.node {
            headers.entry(NODE).or_insert_with(|| node.name.clone());
            headers.entry(MODE).or_insert_with(|| node.mode.clone());
        }
    }
}

fn is_json(headers: &HeaderMap) -> bool {
    headers.get(header::CONTENT_TYPE).is_some_and(|media_type| media_type == JSON_MEDIA_TYPE)
}
