//! Headers of every response: the node that answered, and security headers for browsers.

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    headers::{MODE, NODE},
    membership::Mode,
    name::NodeName,
};
use http::{HeaderMap, HeaderValue, header};

/// The default policy for responses without their own: scripts only from the node itself, and the
/// inline styles and images of the API documentation.
const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; style-src 'self' 'unsafe-inline'; \
     img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; \
     frame-ancestors 'none'";

/// The headers that identify the node and the cluster. The default is for a program without a cluster.
#[derive(Clone, Debug, Default)]
pub struct AnsweredBy(Option<(HeaderValue, HeaderValue)>);

impl AnsweredBy {
    /// Creates the headers of a node.
    pub fn new(node: &NodeName, mode: Mode) -> Self {
        let node = HeaderValue::from_str(node.as_str()).expect("a node name is visible ASCII");
        Self(Some((node, HeaderValue::from_static(mode.as_str()))))
    }

    /// Adds the headers to a response. Existing node and mode headers are kept.
    pub(super) fn add_headers(&self, headers: &mut HeaderMap) {
        headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        // No browser renders JSON, and the policies are longer than most answers. Nodes have always sent them.
        if self.0.is_none()
            && headers.get(header::CONTENT_TYPE).is_some_and(|it| it == JSON_MEDIA_TYPE)
        {
            return;
        }
        headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
        let policy = headers.entry(header::CONTENT_SECURITY_POLICY);
        policy.or_insert(HeaderValue::from_static(CONTENT_SECURITY_POLICY));
        if let Some((node, mode)) = &self.0 {
            headers.entry(NODE).or_insert_with(|| node.clone());
            headers.entry(MODE).or_insert_with(|| mode.clone());
        }
    }
}
