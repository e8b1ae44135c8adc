//! Fuzzes the values of paths, queries and headers. An input is `PATH?QUERY`, and a line for each value of a header.

use std::collections::{BTreeMap, BTreeSet};

use http::{HeaderMap, HeaderValue};
use percent_encoding::percent_decode_str;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use crate::{
    address::address,
    answer::Cursor,
    arguments::Arguments,
    decode::{Parameters, Text, UnknownNames, decode},
    error::InvalidInput,
    name::NodeName,
    spec::{Location, Parameter},
};

crate::fuzz_target!(values, SAMPLES, read);

const SAMPLES: [&str; 5] = [
    "/items/1?labels[a]=1,2&labels%5Bb+c%5D[]=3&labels[b%20c][]=4",
    "/items/a%2Fb+%C3%A9?text=x+y%26&node=node-1&cursor=eA&_=1",
    "/items/7?limit=1.5e1&offset=-170141183460469231731687303715884105728&ratio=-1e-3",
    "/items/%?kinds=actor,supervisor&pair=1,2&flag=True&letter=%C3%A9",
    "/items/x?kinds=actor&k%69nds=actor\n1, 2\n3",
];

/// A parameter of each type that has a parser of its own.
#[derive(Debug, PartialEq, crate::Parameters)]
struct Values {
    id: String,
    text: Option<String>,
    node: Option<NodeName>,
    cursor: Option<Cursor>,
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    offset: Option<i128>,
    ratio: Option<f32>,
    flag: Option<bool>,
    letter: Option<char>,
    pair: Option<(u8, i64)>,
    #[param(length(max = 3))]
    kinds: Option<Vec<Kind>>,
    header: Option<Vec<u16>>,
    labels: Option<BTreeMap<String, Vec<u8>>>,
}

#[derive(Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Actor,
    Supervisor,
}

/// Checks that accepted values obey their rules, and that all readers of a request agree on them. Returns true
/// if the input is valid.
fn read(input: &[u8]) -> bool {
    let mut lines = input.split(|byte| *byte == b'\n');
    let target = String::from_utf8_lossy(lines.next().unwrap_or_default());
    let mut headers = HeaderMap::new();
    for value in lines.filter_map(|line| HeaderValue::from_bytes(line).ok()) {
        headers.append("header", value);
    }
    let arguments = request(&target, &headers);
    let values = match decode_values(arguments) {
        Ok(values) => values,
        Err(invalid) => {
            assert!(!invalid.violations().is_empty(), "a refusal has a reason");
            return false;
        }
    };
    assert!((1..=1000).contains(&values.limit) && values.ratio.is_none_or(f32::is_finite));
    assert!(values.kinds.is_none_or(|kinds| kinds.len() <= 3));
    let labels =
        Parameter { location: Location::Query, ..*Values::PARAMETERS.last().expect("labels") };
    if let Some(Value::Object(recorded)) = arguments.texts(&labels) {
        let read = values.labels.iter().flat_map(BTreeMap::keys);
        assert_eq!(
            read.collect::<BTreeSet<_>>(),
            recorded.keys().collect(),
            "the audit has the same members"
        );
    }

    // The nodes of a request are chosen by these texts, so the operation must get the same values.
    assert_eq!(arguments.text("id").as_ref(), Some(&values.id));
    assert_eq!(arguments.text("text"), values.text);

    let segment = target.split('?').next().and_then(|path| path.rsplit('/').next());
    let decoded_by_library = percent_decode_str(segment.unwrap_or_default()).decode_utf8();
    assert_eq!(decoded_by_library.as_deref(), Ok(values.id.as_str()));

    let suggested = address("/items/{}?text={}", &[&values.id, &values.id]);
    let round_trip =
        decode_values(request(&suggested, &headers)).expect("a suggested address is valid");
    assert_eq!((&round_trip.id, round_trip.text.as_ref()), (&values.id, Some(&values.id)));
    true
}

/// Returns the arguments of a request for `/items/{id}` with this path and query.
fn request<'a>(target: &'a str, headers: &'a HeaderMap) -> Arguments<'a> {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    Arguments::Http { template: "/items/{id}", path, query, headers, body: b"" }
}

/// Decodes the arguments without an `#[operation]`, which would join the registry of all other tests.
fn decode_values(arguments: Arguments<'_>) -> Result<Values, InvalidInput> {
    let mut parameters: Vec<Parameter> = Values::PARAMETERS.to_vec();
    for parameter in &mut parameters {
        parameter.location = match parameter.name {
            "id" => Location::Path,
            "header" => Location::Header,
            _ => Location::Query,
        };
    }
    decode::<<Values as Parameters>::Slots<Text>>(&parameters, arguments, UnknownNames::Refused)
}
