//! Turns the next steps of a finding, which are HTTP requests, into calls of tools. Pure.

use arsenal_core::{
    described::DescribedOperation,
    path_template::{self, Segment},
};
use percent_encoding::percent_decode_str;
use serde_json::{Map, Value, json};

use super::convert::convert;
use crate::catalogue::Catalogue;

/// Returns `{"label": …, "operation": …, "arguments": {…}}` for `{"label": …, "operation": …,
/// "path": …, "body": …}`.
pub(super) fn for_tools(catalogue: &Catalogue, step: &Value) -> Option<Value> {
    let spec = catalogue.get(step.get("operation")?.as_str()?)?;
    let arguments = arguments(spec, step.get("path")?.as_str()?, step.get("body"));
    Some(json!({ "label": step.get("label"), "operation": spec.name, "arguments": arguments }))
}

fn arguments(spec: &DescribedOperation, path: &str, body: Option<&Value>) -> Map<String, Value> {
    let (path, query) = path.split_once('?').unwrap_or((path, ""));
    let route = spec.routes().next().unwrap_or_default();
    let captures = path_template::segments(&route).filter_map(Segment::name).filter_map(|name| {
        let value = path_template::capture(&route, path, name)?;
        Some((name.to_owned(), percent_decode_str(value).decode_utf8_lossy().into_owned()))
    });
    let query = form_urlencoded::parse(query.as_bytes()).into_owned();
    let mut arguments = Map::new();
    for (name, text) in captures.chain(query) {
        // The query repeats the name for each item of a list.
        match arguments.get_mut(&name) {
            Some(Value::Array(items)) => items.push(text.into()),
            Some(first) => *first = json!([first, text]),
            None => drop(arguments.insert(name, text.into())),
        }
    }
    let converted = convert(&arguments.clone().into(), spec.input_schema()).ok();
    let mut arguments = converted.and_then(|typed| typed.to_values().ok()).unwrap_or(arguments);
    arguments.extend(body.and_then(Value::as_object).cloned().unwrap_or_default());
    arguments
}

#[cfg(test)]
mod tests {
    use arsenal_core::registry::Registry;

    use super::*;

    #[test]
    fn an_address_becomes_arguments_with_their_types() {
        let catalogue = Catalogue::new(&Registry::from_linked().unwrap());
        let step = |operation: &str, path: &str| {
            let step = json!({ "label": "Do it", "operation": operation, "path": path });
            for_tools(&catalogue, &step).unwrap()["arguments"].take()
        };
        let forget = step("greeting.forget", "/api/v1/greetings/A%20B?reasons=1&reasons=b");
        assert_eq!(forget, json!({ "name": "A B", "reasons": ["1", "b"] }));
        assert_eq!(step("number.all", "/api/v1/numbers/all?count=3"), json!({ "count": 3 }));
    }
}
