//! A request for one operation, with its values in the places where they belong.

use std::{fmt::Display, time::Duration};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde_json::Value;

pub use http::Method;

/// Everything but the characters that a path segment may always contain (RFC 3986).
const SEGMENT: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'@').remove(b':');

/// The segments that every HTTP client resolves before it sends a path, however they are encoded.
pub(crate) const UNSENDABLE: [&str; 2] = [".", ".."];

/// A request for one operation.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    pub(crate) method: Method,
    pub(crate) path: String,
    pub(crate) query: Vec<(String, String)>,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: Body,
    pub(crate) timeout: Option<Duration>,
}

/// The body of a request.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Body {
    #[default]
    None,
    Json(Value),
    Raw {
        media_type: String,
        bytes: Vec<u8>,
    },
}

impl Request {
    /// Creates a request with a path template, such as `/api/v1/processes/{pid}`.
    pub fn new(method: Method, template: impl Into<String>) -> Self {
        let (query, headers) = (Vec::new(), Vec::new());
        Self { method, path: template.into(), query, headers, body: Body::None, timeout: None }
    }

    /// Creates a request that reads.
    pub fn get(template: impl Into<String>) -> Self {
        Self::new(Method::GET, template)
    }

    /// Sets a value of the path template. The value of a wildcard, `{*name}`, keeps its slashes.
    #[must_use]
    pub fn path(mut self, name: &str, value: impl Display) -> Self {
        let segment = utf8_percent_encode(&value.to_string(), SEGMENT).to_string();
        self.path = self.path.replace(&format!("{{{name}}}"), &segment);
        self.path = self.path.replace(&format!("{{*{name}}}"), &segment.replace("%2F", "/"));
        self
    }

    /// Adds a value to the query. A list has the same name several times.
    #[must_use]
    pub fn query(mut self, name: impl Into<String>, value: impl Display) -> Self {
        self.query.push((name.into(), value.to_string()));
        self
    }

    /// Sets the only value of a name in the query.
    #[must_use]
    pub fn with_query(mut self, name: &str, value: impl Display) -> Self {
        self.query.retain(|(own, _)| own != name);
        self.query(name, value)
    }

    /// Adds a header.
    #[must_use]
    pub fn header(mut self, name: impl Into<String>, value: impl Display) -> Self {
        self.headers.push((name.into(), value.to_string()));
        self
    }

    /// Sets the body.
    #[must_use]
    pub fn json(mut self, body: Value) -> Self {
        self.body = Body::Json(body);
        self
    }

    /// Sets the body to an object, as generated functions do.
    #[must_use]
    pub fn json_of(self, body: &impl Serialize) -> Self {
        self.json(serde_json::to_value(body).unwrap_or_default())
    }

    /// Sets the body to a form without files. A list has the same name several times.
    #[must_use]
    pub fn form(self, fields: &[(String, String)]) -> Self {
        self.raw("application/x-www-form-urlencoded", urlencoded(fields).into_bytes())
    }

    /// Sets a body that is not JSON.
    #[must_use]
    pub fn raw(mut self, media_type: impl Into<String>, bytes: Vec<u8>) -> Self {
        self.body = Body::Raw { media_type: media_type.into(), bytes };
        self
    }

    /// Only reports where the operation would run, and refuses what the operation would refuse.
    #[must_use]
    pub fn dry_run(self) -> Self {
        self.header("Arsenal-Dry-Run", true)
    }

    /// Sets the time after which the client stops waiting. By default, the operation has its own
    /// time limit, and the client waits a little longer.
    #[must_use]
    pub const fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout = Some(timeout);
        self
    }

    /// Returns the method.
    pub const fn method(&self) -> &Method {
        &self.method
    }

    /// Returns the path with the query, as it is sent.
    pub fn path_and_query(&self) -> String {
        let mark = if self.path.contains('?') { '&' } else { '?' };
        if self.query.is_empty() {
            self.path.clone()
        } else {
            format!("{}{mark}{}", self.path, urlencoded(&self.query))
        }
    }

    /// Adds the fields of an object to the query, as generated functions do. Fields that are null
    /// are left out, and a list has its name several times.
    #[must_use]
    pub fn query_of(mut self, parameters: &impl Serialize) -> Self {
        let Ok(Value::Object(fields)) = serde_json::to_value(parameters) else { return self };
        for (name, value) in fields {
            let values = if let Value::Array(items) = value { items } else { vec![value] };
            for value in values {
                match value {
                    Value::Null => {}
                    Value::String(text) => self.query.push((name.clone(), text)),
                    Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => {
                        self.query.push((name.clone(), value.to_string()));
                    }
                }
            }
        }
        self
    }
}

/// Returns names and values as a query or a form has them.
fn urlencoded(fields: &[(String, String)]) -> String {
    let pair = |(name, value): &(String, String)| {
        format!("{}={}", utf8_percent_encode(name, SEGMENT), utf8_percent_encode(value, SEGMENT))
    };
    fields.iter().map(pair).collect::<Vec<_>>().join("&")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn text_stays_text_in_path_and_query() {
        let request = Request::get("/nodes/{node}/{name}")
            .path("node", "a/b ?#%")
            .path("name", "@x:1")
            .query("between", "a&b=c")
            .query("between", "ä+");
        let expected = "/nodes/a%2Fb%20%3F%23%25/@x:1?between=a%26b%3Dc&between=%C3%A4%2B";
        assert_eq!(request.path_and_query(), expected);
    }

    #[test]
    fn a_wildcard_keeps_only_its_slashes() {
        let request = Request::get("/files/{*path}").path("path", "a b/%2F?.txt");
        assert_eq!(request.path_and_query(), "/files/a%20b/%252F%3F.txt");
    }

    #[test]
    fn fields_become_a_query() {
        let fields = json!({ "limit": 5, "node": null, "only": ["a", "b"], "include": true });
        let request = Request::get("/x").query_of(&fields);
        let mut pairs: Vec<_> = request.query.iter().map(|(n, v)| format!("{n}={v}")).collect();
        pairs.sort();
        assert_eq!(pairs, ["include=true", "limit=5", "only=a", "only=b"]);
    }
}
