//! Fuzzes the search for all violations in a type that serde alone decodes.

#![expect(dead_code, reason = "the fields are only decoded")]

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;

use crate::{
    arguments::Arguments,
    decode::{Field, Parameters, UnknownNames, decode},
};

crate::fuzz_target!(serde_types, SAMPLES, read);

const SAMPLES: [&str; 2] = [
    r#"{"order":{"count":1,"lines":[{"share":2,"pair":["a",3]},{"share":9}],"probe":0}}"#,
    "{\"order\":{\"amount\":2,\n\"probe\":7,\"prices\":{\"a/b\":[1,-2]},\"to\":{\"line\":{\"share\":1}}}}",
];

#[derive(crate::Parameters)]
struct Body {
    order: Order,
}

#[derive(Deserialize, JsonSchema)]
struct Order {
    #[serde(alias = "amount")]
    count: u8,
    probe: u8,
    #[serde(default)]
    lines: Vec<Line>,
    prices: Option<BTreeMap<String, Vec<i8>>>,
    to: Option<Destination>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct Line {
    share: Share,
    pair: Option<(String, u8)>,
}

#[derive(crate::Parameters)]
struct Share(#[param(range(min = 1, max = 9))] u8);

#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Destination {
    Line(Line),
}

/// Checks that the field `probe` is reported if and only if it is wrong, whatever else is. Returns true if the input is valid.
fn read(input: &[u8]) -> bool {
    let arguments = Arguments::Json(input);
    let Err(invalid) = decode::<<Body as Parameters>::Slots<Field>>(
        Body::PARAMETERS,
        arguments,
        UnknownNames::Refused,
    ) else {
        return true;
    };
    assert!(!invalid.violations().is_empty(), "a refusal has a reason");
    let Ok(body) = serde_json::from_slice::<Value>(input) else { return false };
    // A `Value` keeps only the last of several fields with one name, and a name may be written with escapes.
    let text = String::from_utf8_lossy(input);
    let is_unambiguous =
        ["\"order\"", "\"probe\""].iter().all(|name| text.matches(name).count() == 1)
            && !text.contains('\\')
            && invalid.violations().len() < crate::limits::VIOLATIONS_LISTED_MAX;
    if let Some(probe) =
        body.pointer("/order/probe").filter(|probe| is_unambiguous && !probe.is_f64())
    {
        let mut pointers = invalid.violations().iter().map(|violation| &violation.pointer);
        let is_reported = pointers.any(|pointer| pointer == "/order/probe");
        assert_eq!(is_reported, u8::deserialize(probe).is_err(), "{invalid:?}");
    }
    false
}
