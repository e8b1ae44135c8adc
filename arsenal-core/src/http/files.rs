//! Content that does not change while the program runs: its media type, its compression and its tag.

use std::{io::Write as _, sync::OnceLock};

use axum::{body::Body, response::Response};
use bytes::Bytes;
use flate2::{Compression, write::GzEncoder};
use http::{
    HeaderMap, HeaderValue, StatusCode,
    header::{ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, ETAG, IF_NONE_MATCH, VARY},
};

use super::respond::Responder;
use crate::fnv::Fnv;

/// Content with its tag. It is compressed when a client first accepts that.
pub(super) struct Fixed {
    media_type: &'static str,
    /// In quotes, as in the header `ETag`.
    tag: String,
    plain: Bytes,
    packed: OnceLock<Bytes>,
}

impl Fixed {
    pub(super) fn new(media_type: &'static str, plain: impl Into<Bytes>) -> Self {
        let plain = plain.into();
        let tag = format!("\"{:016x}\"", Fnv::new().with(&plain).get());
        Self::tagged(media_type, tag, plain)
    }

    pub(super) fn tagged(media_type: &'static str, tag: String, plain: Bytes) -> Self {
        Self { media_type, tag, plain, packed: OnceLock::new() }
    }

    #[cfg(test)]
    pub(super) fn plain(&self) -> &[u8] {
        &self.plain
    }

    /// Returns the content in a coding that the client accepts, unless the client has it.
    pub(super) fn response(&self, responder: &Responder, request: &HeaderMap) -> Response {
        let is_packed = accepts_gzip(request);
        let mut response = if has_tag(request, &self.tag) {
            responder.bare(StatusCode::NOT_MODIFIED.as_u16(), Body::empty())
        } else {
            let body =
                if is_packed { self.packed.get_or_init(|| gzip(&self.plain)) } else { &self.plain };
            let media_type = HeaderValue::from_static(self.media_type);
            let mut response =
                responder.response(StatusCode::OK.as_u16(), media_type, body.clone().into());
            let coding = is_packed.then_some((CONTENT_ENCODING, HeaderValue::from_static("gzip")));
            response.headers_mut().extend(coding);
            response
        };
        // A strong tag would promise the same bytes.
        let tag = format!("{}{}", if is_packed { "W/" } else { "" }, self.tag);
        response.headers_mut().extend([
            (ETAG, HeaderValue::try_from(tag).expect("ASCII")),
            (VARY, HeaderValue::from(ACCEPT_ENCODING)),
            (CACHE_CONTROL, HeaderValue::from_static("no-cache")),
        ]);
        response
    }
}

fn has_tag(request: &HeaderMap, tag: &str) -> bool {
    let known = request.get_all(IF_NONE_MATCH).iter().filter_map(|tags| tags.to_str().ok());
    known.flat_map(|tags| tags.split(',')).any(|one| one.trim().trim_start_matches("W/") == tag)
}

/// Compresses at a low level: the first client waits for it, often in a build without optimisation.
fn gzip(plain: &[u8]) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::new(2));
    encoder
        .write_all(plain)
        .and_then(|()| encoder.finish())
        .expect("memory takes everything")
        .into()
}

/// Returns true if a request accepts content that is compressed with gzip.
pub fn accepts_gzip(request: &HeaderMap) -> bool {
    let accepted = request.get_all(ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    accepted.flat_map(|value| value.split(',')).any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, ""));
        let weight =
            weight.split_once('=').and_then(|(_, weight)| weight.trim().parse::<f32>().ok());
        name.trim().eq_ignore_ascii_case("gzip") && weight.is_none_or(|weight| weight > 0.0)
    })
}

/// Returns the media type of a file of a page, by its name.
pub fn media_type_of(name: &str) -> &'static str {
    match name.rsplit_once('.').map(|(_, kind)| kind) {
        Some("css") => "text/css; charset=utf-8",
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("json") => "application/json",
        Some("png") => "image/png",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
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
