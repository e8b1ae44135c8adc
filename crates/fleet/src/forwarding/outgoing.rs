//! Prepares a request for its way to another program: reads the whole body, and keeps only the headers that may travel.

use arsenal_core::{
    described::{
        DescribedOperation, DescribedScheme, is_own_cookie, named_cookie, presented_credentials,
    },
    effect::Effect,
    error::{Code, OperationError},
    headers::{CLUSTER, CSRF, IDEMPOTENCY_KEY, LAST_EVENT_ID, OPERATION, TRACE_PARENT},
    http::{drain, remove_credentials_of_foreign_page, whole_body},
    limits::BODY_BYTES_MAX,
    principal::Principal,
    registry::Registry,
};
use axum::extract::Request;
use bytes::Bytes;
use http::{
    HeaderMap, HeaderName, HeaderValue, Method,
    header::{
        ACCEPT, AUTHORIZATION, CONTENT_ENCODING, CONTENT_TYPE, COOKIE, IF_MATCH, IF_MODIFIED_SINCE,
        IF_NONE_MATCH, IF_RANGE, IF_UNMODIFIED_SINCE, RANGE,
    },
    request::Parts,
};

use super::Destination;

/// Maximum size of a body for another cluster. A body for another node has a lower limit, because it travels in a
/// single message between the nodes.
const RELAYED_BYTES_MAX: usize = 64 << 20;

/// The headers that always travel, besides Arsenal's own headers and the parameters of the operation.
const ALWAYS_FORWARDED: [HeaderName; 6] =
    [ACCEPT, CONTENT_ENCODING, CONTENT_TYPE, IDEMPOTENCY_KEY, LAST_EVENT_ID, TRACE_PARENT];

/// The headers that ask for a part of an answer, or for none if it has not changed. They travel only to other nodes: the
/// validators in the answer of another cluster do not reach the client.
const CONDITIONS: [HeaderName; 6] =
    [IF_MATCH, IF_MODIFIED_SINCE, IF_NONE_MATCH, IF_RANGE, IF_UNMODIFIED_SINCE, RANGE];

/// Parts of the names of headers that carry the identity of the caller, or belong to one connection.
///
/// No other cluster gets such a header, even if its OpenAPI document declares the header as a parameter. Otherwise a
/// cluster could collect the credentials of this node's callers by asking for them.
const SENSITIVE_NAME_PARTS: [&str; 10] = [
    "auth",
    "cookie",
    "forwarded",
    "jwt",
    "oidc",
    "proxy",
    "connection",
    "content-length",
    "transfer-",
    "upgrade",
];

/// The headers that clients and proxies add for this server, whatever the operation is.
const HOP_HEADERS: [&str; 7] = [
    "authorization",
    "connection",
    "content-length",
    "cookie",
    "forwarded",
    "host",
    "transfer-encoding",
];

/// The way of one request to an operation of another program.
pub(super) struct Passage<'a> {
    pub(super) operation: &'a DescribedOperation,
    pub(super) destination: &'a Destination,
    /// The caller that this server has found in the request.
    pub(super) caller: &'a Principal,
    /// The operations of this program, whose callers have credentials in headers of any name.
    pub(super) registry: &'a Registry,
}

/// Returns the request as it travels: with its whole body, and only with the headers that its operation needs.
pub(super) async fn prepare(
    request: Request,
    passage: &Passage<'_>,
) -> Result<http::Request<Bytes>, OperationError> {
    let Passage { operation, destination, .. } = *passage;
    if let Err(error) = passage.refuse_lost_parameters(request.headers()) {
        drain(request).await;
        return Err(error);
    }
    let destination_bytes_max = match destination {
        Destination::Node => BODY_BYTES_MAX,
        Destination::Cluster(_) => RELAYED_BYTES_MAX,
    };
    let bytes_max = destination_bytes_max.min(operation.body_bytes_max);
    let (mut head, body) = whole_body(request, bytes_max).await?.into_parts();
    if body.len() > bytes_max {
        let detail =
            format!("the body is larger than {bytes_max} bytes; the operation did not run");
        return Err(OperationError::new(Code::TooLarge, detail));
    }
    passage.keep_travelling_headers(&mut head);
    // The answer is read and checked like any other. The server leaves its body out when it answers the client.
    if head.method == Method::HEAD {
        head.method = Method::GET;
    }
    Ok(http::Request::from_parts(head, body))
}

impl Passage<'_> {
    /// Refuses a request that sets a parameter of the operation in a header which does not travel. The operation would
    /// otherwise run without that argument, and nobody would notice.
    fn refuse_lost_parameters(&self, headers: &HeaderMap) -> Result<(), OperationError> {
        let is_lost = |name: &&HeaderName| {
            is_parameter(name, self.operation)
                && !is_for_this_server(name)
                && !self.is_forwarded(name)
        };
        let Some(name) = headers.keys().find(is_lost) else { return Ok(()) };
        let detail = format!(
            "the header `{name}` is not passed on to another cluster, because its name suggests a credential; the \
             operation did not run"
        );
        Err(OperationError::new(Code::InvalidInput, detail)
            .suggest("leave it out, or call that cluster directly"))
    }

    /// Removes all headers that do not travel. Only another node gets credentials and cookies, and only those of its operation.
    fn keep_travelling_headers(&self, head: &mut Parts) {
        // The other side does not learn the origin of the request, so the verdict on it is carried out here.
        if !head.method.is_safe() || self.operation.effect() != Effect::Reads {
            remove_credentials_of_foreign_page(head);
        }
        let mut forwarded = HeaderMap::new();
        for (name, value) in head.headers.iter().filter(|(name, _)| self.is_forwarded(name)) {
            forwarded.append(name, value.clone());
        }
        if let Destination::Node = self.destination {
            forwarded.extend(presented_credentials(
                &self.operation.schemes,
                &head.headers,
                self.caller,
            ));
            for cookie in self.cookie_arguments(&head.headers) {
                forwarded.append(COOKIE, cookie);
            }
        }
        head.headers = forwarded;
    }

    /// Returns the cookies that are arguments of the operation. If the whole header is one, these are all but Arsenal's.
    fn cookie_arguments(&self, headers: &HeaderMap) -> Vec<HeaderValue> {
        if !is_parameter(&COOKIE, self.operation) {
            let names = self.operation.cookies.iter();
            return names.filter_map(|name| named_cookie(headers, name)).collect();
        }
        let lines = headers.get_all(COOKIE).iter().filter_map(|line| line.to_str().ok());
        let cookies = lines.flat_map(|line| line.split(';')).map(str::trim);
        let line = cookies.filter(|cookie| !is_own_cookie(cookie)).collect::<Vec<_>>().join("; ");
        HeaderValue::try_from(line).into_iter().filter(|line| !line.is_empty()).collect()
    }

    /// Returns true if a header travels as it is.
    fn is_forwarded(&self, name: &HeaderName) -> bool {
        if name.as_str().starts_with("arsenal-") {
            // These three are meant for this server. Without `Arsenal-Cluster`, a request is never relayed twice.
            return ![CLUSTER, CSRF, OPERATION].contains(name);
        }
        if ALWAYS_FORWARDED.contains(name) {
            return true;
        }
        match self.destination {
            // These two may have the credentials of an operator.
            Destination::Node if [AUTHORIZATION, COOKIE].contains(name) => false,
            Destination::Node => CONDITIONS.contains(name) || is_parameter(name, self.operation),
            Destination::Cluster(_) => {
                is_parameter(name, self.operation) && !self.is_sensitive(name)
            }
        }
    }

    /// Returns true if no other cluster may get a header.
    fn is_sensitive(&self, name: &HeaderName) -> bool {
        let name = name.as_str();
        let mut schemes = self.registry.schemes().map(DescribedScheme::from);
        name == "host"
            || SENSITIVE_NAME_PARTS.iter().any(|part| name.contains(part))
            || schemes.any(|scheme| scheme.place.header_name().eq_ignore_ascii_case(name))
    }
}

/// Returns true if the operation declares a header as one of its parameters.
fn is_parameter(name: &HeaderName, operation: &DescribedOperation) -> bool {
    operation.headers.iter().any(|declared| declared.eq_ignore_ascii_case(name.as_str()))
}

/// Returns true for a header that clients and proxies send to this server whatever the operation is. Such a header is
/// not an argument that the caller has chosen.
fn is_for_this_server(name: &HeaderName) -> bool {
    let name = name.as_str();
    HOP_HEADERS.contains(&name) || name.starts_with("x-forwarded-") || name.starts_with("arsenal-")
}

#[cfg(test)]
mod tests {
    use arsenal_core::{
        caller::{Credentials, Identity, Scheme},
        described::ApiDocument,
        prelude::*,
    };
    use serde::{Deserialize, Serialize};
    use serde_json::json;

    use super::*;

    /// A caller of this program.
    #[derive(Clone, Serialize, Deserialize)]
    struct Partner;

    impl Identity for Partner {
        const SCHEMES: &'static [Scheme] = &[Scheme::header("X-Key")];

        async fn identify(_: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
            Ok(Self)
        }

        fn id(&self) -> String {
            String::new()
        }
    }

    /// Greets a partner.
    #[operation(get, "/greeting", name = "partner.greet")]
    async fn greet(#[caller] _partner: Partner) -> Result<bool, OperationError> {
        Ok(true)
    }

    /// Returns the headers with which a request from a page travels to an operation that asks for all credentials.
    fn travelling(destination: &Destination, site: &'static str) -> Vec<String> {
        let in_header = |name: &str| json!({ "name": name, "in": "header" });
        let in_cookie = |name: &str| json!({ "name": name, "in": "cookie" });
        let document = json!({
            "info": { "title": "other", "version": "1" },
            "x-arsenal-release": "0.2.0",
            "paths": { "/notes": { "post": {
                "operationId": "note.add",
                "x-arsenal-access": "operate",
                "security": [{ "Jwt": [] }, { "sid": [] }],
                "parameters": [in_header("authorization"), in_header("x-key"), in_cookie("theme"), in_cookie("arsenal-1")],
            } } },
            "components": { "securitySchemes": {
                "Jwt": { "x-arsenal-caller": { "prefix": "Bearer" } },
                "sid": { "in": "cookie", "name": "sid", "x-arsenal-caller": {} },
            } },
        });
        let document = ApiDocument::read(document.to_string().as_bytes()).unwrap();
        let specs = Registry::linked().filter(|spec| spec.tag == "partner").collect();
        let passage = Passage {
            operation: &document.operations[0],
            destination,
            caller: &Principal::nobody(),
            registry: &Registry::from_specs(specs).unwrap(),
        };
        let request = http::Request::post("/notes")
            .header("authorization", "Bearer ars_1")
            .header("cookie", "arsenal-1=s; sid=1; theme=dark; other=2")
            .header("x-key", "k")
            .header("range", "bytes=0-1")
            .header("sec-fetch-site", site);
        let (mut head, ()) = request.body(()).unwrap().into_parts();
        passage.keep_travelling_headers(&mut head);
        head.headers
            .iter()
            .map(|(name, value)| format!("{name}: {}", value.to_str().unwrap()))
            .collect()
    }

    #[test]
    fn a_node_gets_what_its_operation_reads_and_nothing_of_arsenal() {
        let expected = ["x-key: k", "range: bytes=0-1", "cookie: sid=1", "cookie: theme=dark"];
        assert_eq!(travelling(&Destination::Node, "same-origin"), expected);
        assert_eq!(travelling(&Destination::Node, "cross-site"), expected[..2]);
    }

    #[test]
    fn another_cluster_gets_no_credential_even_if_it_asks() {
        assert_eq!(travelling(&Destination::Cluster(String::from("eu")), "same-origin"), [""; 0]);
    }
}
