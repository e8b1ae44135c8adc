//! Reads single parameters as text before typed decoding, for planning and for records.

use std::collections::BTreeMap;

use serde_json::{Value, value::RawValue};

use super::{
    encoding::{Encoding, decoded},
    members,
    query::values,
    request::capture,
};
use crate::{
    arguments::Arguments,
    lean::{from_json, json_object},
    spec::{Location, Parameter},
};

impl Arguments<'_> {
    /// Returns the text of a parameter in the path, the query or a header of an HTTP request, unchecked; a list if it is
    /// repeated, and an object if the query has its members.
    pub(crate) fn texts(&self, parameter: &Parameter) -> Option<Value> {
        let Self::Http { query, headers, .. } = *self else { return None };
        let texts: Vec<Value> = match parameter.location {
            Location::Path => return self.text(parameter.name).map(Value::from),
            Location::Query => {
                let own = decoded_texts(&mut values(query, parameter.name));
                return one_or_list(own).or_else(|| object_in(query, parameter.name));
            }
            Location::Header => (headers.get_all(parameter.name).iter())
                .filter_map(|value| value.to_str().ok().map(Value::from))
                .collect(),
            Location::Body | Location::WholeBody | Location::RawBody => return None,
        };
        one_or_list(texts)
    }

    /// Returns the decoded text of a parameter, unchecked. Searches the path, then the query; in
    /// JSON arguments, the fields. Headers and bodies of HTTP requests are ignored.
    pub(crate) fn text(&self, name: &str) -> Option<String> {
        match *self {
            Self::Http { template, path, query, .. } => {
                let raw = capture(template, path, name).map(|raw| (raw, Encoding::Path));
                let (raw, encoding) =
                    raw.or_else(|| values(query, name).next().map(|raw| (raw, Encoding::Query)))?;
                decoded(raw, encoding).map(Into::into)
            }
            Self::Json(object) => {
                // A name with an escape cannot be borrowed.
                let fields: BTreeMap<String, &RawValue> = serde_json::from_slice(object).ok()?;
                match from_json(fields.get(name)?.get()).ok()? {
                    Value::String(text) => Some(text),
                    Value::Number(number) => Some(number.to_string()),
                    Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_) => None,
                }
            }
        }
    }
}

fn decoded_texts(raw: &mut dyn Iterator<Item = &str>) -> Vec<Value> {
    raw.filter_map(|raw| decoded(raw, Encoding::Query).map(Value::from)).collect()
}

fn one_or_list(mut texts: Vec<Value>) -> Option<Value> {
    if texts.len() > 1 { Some(texts.into()) } else { texts.pop() }
}

/// Returns the texts of the members that a query has for a parameter; `None` if it has none.
fn object_in(query: &str, name: &str) -> Option<Value> {
    let members = members::find(query, name).ok().filter(|members| !members.is_empty())?;
    let entries = members.iter().filter_map(|member| {
        Some((member.key.clone(), one_or_list(decoded_texts(&mut member.texts(query).each()))?))
    });
    Some(json_object(entries))
}

#[cfg(test)]
mod tests {
    use http::HeaderMap;

    use super::*;

    #[test]
    fn a_parameter_is_found_wherever_it_may_stand() {
        let arguments = Arguments::Http {
            template: "/nodes/{node}",
            path: "/nodes/a%2Db",
            query: "limit=5&cursor=x+y",
            headers: &HeaderMap::new(),
            body: &[],
        };
        assert_eq!(arguments.text("node").as_deref(), Some("a-b"));
        assert_eq!(arguments.text("cursor").as_deref(), Some("x y"));
        assert_eq!(arguments.text("other"), None);
        let json = Arguments::Json(br#"{"node":"a","limit":5,"tags":[]}"#);
        assert_eq!(json.text("node").as_deref(), Some("a"));
        assert_eq!(json.text("limit").as_deref(), Some("5"));
        assert_eq!(json.text("tags"), None);
        assert_eq!(Arguments::Json(b"nonsense").text("node"), None);
    }
}
