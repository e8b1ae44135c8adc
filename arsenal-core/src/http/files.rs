//! Serves content that does not change while the program runs, with an entity tag and with gzip.

use std::{io::Write as _, sync::OnceLock};

use axum::{body::Body, response::Response};
use bytes::Bytes;
use flate2::{Compression, write::GzEncoder};
use http::{
    HeaderMap, HeaderName, HeaderValue, StatusCode,
    header::{ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, ETAG, IF_NONE_MATCH, VARY},
};

use super::respond::Responder;
use crate::fnv::Fnv;

/// The body of a response that is the same for all requests, such as a file of a page.
pub(super) struct StaticContent {
    media_type: &'static str,
    /// The entity tag, in quotes, as in the header `ETag`.
    tag: String,
    /// The content without compression.
    plain: Bytes,
    /// The compressed content, from the first request that accepts gzip on.
    gzipped: OnceLock<Bytes>,
}

impl StaticContent {
    /// Creates content whose entity tag is a hash of its bytes.
    pub(super) fn new(media_type: &'static str, plain: impl Into<Bytes>) -> Self {
        let plain = plain.into();
        let tag = format!("\"{:016x}\"", Fnv::new().with(&plain).get());
        Self::tagged(media_type, tag, plain)
    }

    /// Creates content with an entity tag that the caller has computed.
    pub(super) fn tagged(media_type: &'static str, tag: String, plain: Bytes) -> Self {
        Self { media_type, tag, plain, gzipped: OnceLock::new() }
    }

    #[cfg(test)]
    pub(super) fn plain(&self) -> &[u8] {
        &self.plain
    }

    /// Answers with the content in a coding that the client accepts, or with 304 if the client has the content
    /// already.
    pub(super) fn response(&self, responder: &Responder, request_headers: &HeaderMap) -> Response {
        let uses_gzip = accepts_gzip(request_headers);
        let mut response = if has_tag(request_headers, &self.tag) {
            responder.bare(StatusCode::NOT_MODIFIED.as_u16(), Body::empty())
        } else {
            let body = if uses_gzip {
                self.gzipped.get_or_init(|| gzip(&self.plain))
            } else {
                &self.plain
            };
            let media_type = HeaderValue::from_static(self.media_type);
            let mut response =
                responder.response(StatusCode::OK.as_u16(), media_type, body.clone().into());
            if uses_gzip {
                response.headers_mut().insert(CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            }
            response
        };
        // Both codings share one tag. A strong tag promises the same bytes, so the compressed coding gets a weak tag.
        let tag = format!("{}{}", if uses_gzip { "W/" } else { "" }, self.tag);
        response.headers_mut().extend([
            (ETAG, HeaderValue::try_from(tag).expect("ASCII")),
            (VARY, HeaderValue::from(ACCEPT_ENCODING)),
            (CACHE_CONTROL, HeaderValue::from_static("no-cache")),
        ]);
        response
    }
}

/// Returns true if `If-None-Match` lists this entity tag, as a strong or as a weak tag.
fn has_tag(request_headers: &HeaderMap, tag: &str) -> bool {
    list_items(request_headers, IF_NONE_MATCH)
        .any(|listed| listed.trim().trim_start_matches("W/") == tag)
}

/// Returns the items of a header that is a list with commas, and that may be repeated.
fn list_items(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let values = headers.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(','))
}

/// Compresses at a low level, because the first client waits for the result, often in a build without
/// optimisation.
fn gzip(plain: &[u8]) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::new(2));
    encoder
        .write_all(plain)
        .and_then(|()| encoder.finish())
        .expect("writing to a vector cannot fail")
        .into()
}

/// Returns true if a request accepts content that is compressed with gzip.
pub fn accepts_gzip(request_headers: &HeaderMap) -> bool {
    list_items(request_headers, ACCEPT_ENCODING).any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, ""));
        let weight =
            weight.split_once('=').and_then(|(_, weight)| weight.trim().parse::<f32>().ok());
        // `gzip;q=0` refuses the coding.
        name.trim().eq_ignore_ascii_case("gzip") && weight.is_none_or(|weight| weight > 0.0)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gzip_is_used_only_if_the_client_accepts_it() {
        let accepts = |codings| {
            accepts_gzip(&HeaderMap::from_iter([(
                ACCEPT_ENCODING,
                HeaderValue::from_static(codings),
            )]))
        };
        assert!(accepts("gzip") && accepts("br, GZip;q=0.5"));
        assert!(!accepts("br") && !accepts("gzip; q=0.0") && !accepts("identity"));
    }
}
