//! The responses of an operation whose success is more than one status with JSON.

use arsenal_core::{
    answer::{AnswerShape, JSON_MEDIA_TYPE},
    media_types::essence,
    spec::OperationSpec,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The status of an answer without a body.
pub(crate) const NO_CONTENT: u16 = 204;

/// The header in which a response sets a cookie.
const SET_COOKIE: &str = "set-cookie";

/// The responses with one status.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Response {
    /// The status, of a success or of a redirect.
    pub status: u16,
    /// The names of the operation's own headers, in lower case.
    pub headers: Vec<String>,
    /// True if the response may set cookies.
    pub sets_cookies: bool,
    /// The media types of the bodies that are no download.
    pub media_types: Vec<String>,
    /// True if the body may be a download, which can have any media type and any size.
    pub has_download: bool,
}

impl Response {
    /// Returns true if the body may be something other than JSON.
    pub(crate) fn has_raw_body(&self) -> bool {
        self.has_download || self.media_types.iter().any(|media_type| !is_json(media_type))
    }

    /// Returns true if the body may be something that cannot be printed.
    pub(crate) fn may_be_file(&self) -> bool {
        self.has_download || self.media_types.iter().any(|media_type| !is_text(media_type))
    }

    /// Returns true if a body of this media type is a file, and not something to print.
    pub(crate) fn is_file(&self, media_type: &str) -> bool {
        if self.declares(media_type) { !is_text(media_type) } else { self.has_download }
    }

    /// Returns true if a body that is no download can have this media type.
    pub(crate) fn declares(&self, media_type: &str) -> bool {
        let is_same =
            |declared: &String| essence(declared).eq_ignore_ascii_case(essence(media_type));
        self.media_types.iter().any(is_same)
    }

    fn add_header(&mut self, name: &str) {
        let name = name.to_ascii_lowercase();
        if name == SET_COOKIE {
            self.sets_cookies = true;
        } else if !self.headers.contains(&name) {
            self.headers.push(name);
        }
    }

    /// Returns true for the one response of an operation that returns a plain value.
    fn is_plain(&self) -> bool {
        let has_usual_body = self.media_types == [JSON_MEDIA_TYPE] || self.status == NO_CONTENT;
        let has_more = self.has_download || self.sets_cookies || !self.headers.is_empty();
        has_usual_body && !has_more && !is_redirect(self.status)
    }
}

/// Returns the responses of an operation of a document; none if it returns a plain value.
pub(super) fn documented(object: &Value) -> Vec<Response> {
    let all = members(object, "responses").filter_map(|(status, object)| {
        let status = status.parse().ok().filter(|status| (200..400).contains(status))?;
        let mut response = Response { status, ..Response::default() };
        // The headers of the framework are references.
        for (name, _) in
            members(object, "headers").filter(|(_, header)| header.get("$ref").is_none())
        {
            response.add_header(name);
        }
        for (media_type, content) in members(object, "content") {
            if content.get("x-arsenal-download").is_some() {
                response.has_download = true;
            } else {
                response.media_types.push(media_type.clone());
            }
        }
        Some(response)
    });
    unless_plain(all.collect())
}

/// Returns the responses of an operation of this program; none if it returns a plain value.
pub(super) fn linked(spec: &OperationSpec) -> Vec<Response> {
    let possible = spec.supplement().answer.map(|shape| shape.responses(spec.status));
    let mut responses: Vec<Response> = Vec::new();
    for case in possible.unwrap_or_default() {
        let known = responses.iter().position(|response| response.status == case.status);
        let mut response = known.map_or_default(|position| responses.remove(position));
        response.status = case.status;
        for header in &case.headers {
            response.add_header(if header.schema.is_some() { header.name } else { SET_COOKIE });
        }
        if let AnswerShape::Content(media_type) = case.body {
            response.media_types.push(media_type.to_owned());
        }
        if case.body.is_json() && !response.declares(JSON_MEDIA_TYPE) {
            response.media_types.push(JSON_MEDIA_TYPE.to_owned());
        }
        response.has_download |= case.body.has_download();
        responses.push(response);
    }
    unless_plain(responses)
}

fn unless_plain(responses: Vec<Response>) -> Vec<Response> {
    if matches!(responses.as_slice(), [only] if only.is_plain()) { Vec::new() } else { responses }
}

/// Returns the members of the object under a key; none if there is no such object.
fn members<'a>(
    object: &'a Value,
    key: &str,
) -> impl Iterator<Item = (&'a String, &'a Value)> + use<'a> {
    object.get(key).and_then(Value::as_object).into_iter().flatten()
}

/// Returns true for a status that sends the client elsewhere, or to its own copy.
pub(crate) fn is_redirect(status: u16) -> bool {
    (300..400).contains(&status)
}

/// Returns true for JSON, also of a particular kind.
pub(crate) fn is_json(media_type: &str) -> bool {
    let essence = essence(media_type).to_ascii_lowercase();
    essence.ends_with("/json") || essence.ends_with("+json")
}

/// Returns true for a media type that people can read.
pub(crate) fn is_text(media_type: &str) -> bool {
    const ENDINGS: [&str; 6] = ["json", "jsonl", "xml", "yaml", "toml", "javascript"];
    let essence = essence(media_type).to_ascii_lowercase();
    essence.starts_with("text/") || ENDINGS.iter().any(|ending| essence.ends_with(ending))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::Catalogue;

    #[test]
    fn built_in_operations_return_plain_values() {
        for operation in Catalogue::built_in().operations() {
            assert_eq!(operation.details().responses, [], "{}", operation.name);
        }
    }

    #[test]
    fn a_download_is_a_file_whatever_its_type() {
        let download = Response { has_download: true, ..Response::default() };
        assert!(download.is_file("application/json") && download.is_file("text/plain"));
        let media_types = ["text/csv", "image/png"].map(String::from).into();
        let content = Response { media_types, ..Response::default() };
        assert!(content.is_file("image/png") && !content.is_file("text/csv; charset=utf-8"));
    }
}
