//! Upgrades a request to a WebSocket (RFC 6455), if the request is valid and allowed.
//!
//! tokio-websockets takes over afterwards. Its own handshake needs the raw connection, and that of axum a second
//! library for the same frames.

use arsenal_core::{
    error::{Code, OperationError},
    http::OwnPage,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use http::{
    HeaderMap, HeaderName, HeaderValue, Request, Uri,
    header::{CONNECTION, HOST, ORIGIN, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE},
    uri::Authority,
};
use sha1_smol::Sha1;

/// The fixed GUID of RFC 6455, by which the server confirms that it supports `WebSockets`.
const MARK: &[u8] = b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/// Returns true if a request asks for a WebSocket.
pub(super) fn is_wanted(headers: &HeaderMap) -> bool {
    has_word(headers, &UPGRADE, "websocket")
}

/// Returns the value of `Sec-WebSocket-Accept`.
///
/// # Errors
///
/// Returns an error if the request is not a valid WebSocket request, or if a page of another origin
/// sent it. Browsers let any page open a WebSocket and read its messages.
pub(super) fn accepted<B>(request: &Request<B>) -> Result<HeaderValue, OperationError> {
    let headers = request.headers();
    if request.extensions().get::<OwnPage>().is_none() && !is_same_origin(request.uri(), headers) {
        return Err(OperationError::forbidden(
            "web pages of another origin may not open this WebSocket",
        ));
    }
    let is_known = has_word(headers, &CONNECTION, "upgrade")
        && headers.get(SEC_WEBSOCKET_VERSION).is_some_and(|version| version == "13");
    let key = headers.get(SEC_WEBSOCKET_KEY).filter(|_| is_known).ok_or_else(|| {
        OperationError::new(Code::Malformed, "not a valid request for a WebSocket of version 13")
    })?;
    let mut hash = Sha1::new();
    hash.update(key.as_bytes());
    hash.update(MARK);
    let answer = BASE64_STANDARD.encode(hash.digest().bytes());
    Ok(HeaderValue::try_from(answer).expect("Base64 is visible ASCII"))
}

/// Returns true if the request comes from a page of this host. Clients other than browsers send no
/// origin.
fn is_same_origin(uri: &Uri, headers: &HeaderMap) -> bool {
    let host = uri.authority().map(Authority::as_str);
    let host = host.or_else(|| headers.get(HOST)?.to_str().ok());
    headers.get_all(ORIGIN).iter().all(|origin| {
        let origin = origin.to_str().ok().and_then(|origin| Some(origin.split_once("://")?.1));
        origin.zip(host).is_some_and(|(origin, host)| origin.eq_ignore_ascii_case(host))
    })
}

fn has_word(headers: &HeaderMap, name: &HeaderName, word: &str) -> bool {
    let values = headers.get_all(name).iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).any(|part| part.trim().eq_ignore_ascii_case(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(changes: &[(HeaderName, &'static str)]) -> Result<HeaderValue, u16> {
        answer_to(false, changes)
    }

    fn answer_to(
        is_let_in: bool,
        changes: &[(HeaderName, &'static str)],
    ) -> Result<HeaderValue, u16> {
        let mut request = Request::new(());
        *request.headers_mut() = HeaderMap::from_iter(
            [
                (HOST, "127.0.0.1:4000"),
                (UPGRADE, "websocket"),
                (CONNECTION, "keep-alive, Upgrade"),
                (SEC_WEBSOCKET_VERSION, "13"),
                (SEC_WEBSOCKET_KEY, "dGhlIHNhbXBsZSBub25jZQ=="),
            ]
            .map(|(name, value)| (name, HeaderValue::from_static(value))),
        );
        for (name, value) in changes {
            request.headers_mut().insert(name, HeaderValue::from_static(value));
        }
        if is_let_in {
            request.extensions_mut().insert(OwnPage);
        }
        accepted(&request).map_err(|error| error.status())
    }

    #[test]
    fn the_example_of_the_standard_is_answered_as_it_says() {
        assert_eq!(answer(&[]).unwrap(), "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        assert_eq!(answer(&[(SEC_WEBSOCKET_VERSION, "8")]), Err(400));
        assert_eq!(answer(&[(CONNECTION, "close")]), Err(400));
    }

    #[test]
    fn a_page_of_another_origin_watches_nothing() {
        assert!(answer(&[(ORIGIN, "http://127.0.0.1:4000")]).is_ok());
        for origin in ["http://127.0.0.1:3000", "http://evil.example", "null"] {
            assert_eq!(answer(&[(ORIGIN, origin)]), Err(403), "{origin}");
            assert!(answer_to(true, &[(ORIGIN, origin)]).is_ok(), "the program has checked it");
        }
    }
}
