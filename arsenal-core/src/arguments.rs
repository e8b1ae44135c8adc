//! The arguments of an invocation, undecoded so that they can be forwarded to another node.

use std::borrow::Cow;

use bytes::Bytes;
use http::HeaderMap;
use serde::{Deserialize, Serialize};

use crate::{
    address::address,
    path_template::{self, Segment},
    spec::{Location, OperationSpec},
};

/// Undecoded, borrowed arguments.
#[derive(Clone, Copy, Debug)]
pub enum Arguments<'a> {
    /// From an HTTP request.
    Http {
        /// The template that the path matched: the path of the operation or one of its aliases.
        template: &'a str,
        /// The raw path, still percent-encoded.
        path: &'a str,
        /// The raw query, without `?`.
        query: &'a str,
        /// All headers.
        headers: &'a HeaderMap,
        /// The body; empty if there is none.
        body: &'a [u8],
    },
    /// One JSON object with all parameters by name, regardless of their location.
    Json(&'a [u8]),
}

impl<'a> Arguments<'a> {
    /// Returns the requested path, percent-encoded. For JSON, it is the path of an equivalent HTTP
    /// request; a missing value is `-`.
    pub(crate) fn path(&self, spec: &OperationSpec) -> Cow<'a, str> {
        match self {
            Self::Http { path, .. } => Cow::Borrowed(path),
            Self::Json(_) => {
                let value = |_: Segment<'_>, name: &str| {
                    let value = self.text(name).filter(|value| !value.is_empty());
                    address("{}", &[&value.as_deref().unwrap_or("-")])
                };
                Cow::Owned(path_template::fill(spec.path, value))
            }
        }
    }
}

/// Undecoded arguments that own their bytes, as an envelope carries them.
#[derive(Clone, Debug)]
pub enum OwnedArguments {
    /// From an HTTP request, with only those headers that are parameters.
    Http {
        /// The template, path and query.
        request: HttpArguments,
        /// The headers that are parameters.
        headers: HeaderMap,
        /// The body.
        body: Bytes,
    },
    /// One JSON object.
    Json(Bytes),
}

/// The template, path and query of an HTTP request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HttpArguments {
    /// The template that the path matched.
    pub template: String,
    /// The raw path.
    pub path: String,
    /// The raw query.
    pub query: String,
}

impl OwnedArguments {
    /// Copies only what the operation may read, so that no cookie leaves this node.
    pub fn copied(spec: &OperationSpec, arguments: Arguments<'_>) -> Self {
        match arguments {
            Arguments::Http { template, path, query, headers, body } => Self::Http {
                request: HttpArguments {
                    template: template.to_owned(),
                    path: path.to_owned(),
                    query: query.to_owned(),
                },
                headers: parameter_headers(spec, headers),
                body: Bytes::copy_from_slice(body),
            },
            Arguments::Json(object) => Self::Json(Bytes::copy_from_slice(object)),
        }
    }

    /// Borrows the arguments.
    pub fn borrowed(&self) -> Arguments<'_> {
        match self {
            Self::Http { request, headers, body } => Arguments::Http {
                template: &request.template,
                path: &request.path,
                query: &request.query,
                headers,
                body,
            },
            Self::Json(object) => Arguments::Json(object),
        }
    }
}

pub(crate) fn parameter_headers(spec: &OperationSpec, all: &HeaderMap) -> HeaderMap {
    let names = spec.parameters.iter().filter(|p| p.location == Location::Header).map(|p| p.name);
    let mut kept = HeaderMap::new();
    for name in names {
        for value in all.get_all(name) {
            if let Ok(name) = http::HeaderName::try_from(name) {
                kept.append(name, value.clone());
            }
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{samples::operation, spec::Method};

    #[test]
    fn json_arguments_have_the_path_of_the_same_http_request() {
        let spec = operation("item.show", Method::Get, "/items/{id}/parts/{part}");
        let path = |json: &'static str| Arguments::Json(json.as_bytes()).path(&spec);
        assert_eq!(path(r#"{"id":"a/b c","part":7}"#), "/items/a%2Fb%20c/parts/7");
        assert_eq!(path(r#"{"id":""}"#), "/items/-/parts/-");
    }
}
