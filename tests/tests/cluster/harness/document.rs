//! Checks answers against the OpenAPI document of the built-in operations.

use std::{
    cell::RefCell,
    collections::BTreeMap,
    sync::{LazyLock, Mutex},
};

use arsenal_core::locks::IgnorePoison as _;
use boon::{Compiler, Draft, SchemaIndex, Schemas};
use serde_json::Value;

/// The address under which the validator knows the document. Nothing is fetched from it.
const ADDRESS: &str = "urn:arsenal:openapi";

/// The document describes this answer once, for all operations.
const DRY_RUN: &str = "application/vnd.arsenal.dry-run+json";

static DOCUMENT: LazyLock<Value> = LazyLock::new(|| {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../openapi/arsenal.json");
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
});

static SCHEMAS: LazyLock<Mutex<Schemas>> = LazyLock::new(Mutex::default);

/// The schemas that were needed so far, by their pointers.
static COMPILED: Mutex<BTreeMap<String, SchemaIndex>> = Mutex::new(BTreeMap::new());

thread_local! {
    /// A compiler cannot be shared between threads.
    static COMPILER: RefCell<Compiler> = RefCell::new(new_compiler());
}

/// Panics if an operation of the document answers with JSON that its schema does not allow.
#[track_caller]
pub(crate) fn assert_documented(
    (method, path): (&str, &str),
    status: u16,
    media_type: &str,
    body: &[u8],
) {
    let Ok(answer) = serde_json::from_slice::<Value>(body) else { return };
    let schema = if media_type == DRY_RUN {
        Some(format!("/components/responses/DryRun/content/{}/schema", escaped(DRY_RUN)))
    } else {
        schema_of(&method.to_lowercase(), path, status)
    };
    let Some(schema) = schema else { return };
    if let Err(violations) = validate(&schema, &answer) {
        panic!(
            "{method} {path}: the answer {status} violates the document: {violations}\n{answer}"
        );
    }
}

/// Returns the pointer to the schema of an answer; `None` for a route that the document does not have.
fn schema_of(method: &str, path: &str, status: u16) -> Option<String> {
    let routes = DOCUMENT["paths"].as_object().unwrap().keys();
    // As in the router, a fixed segment goes before a parameter, and `{` sorts after the letters.
    let route = routes.filter(|route| matches(route, path)).min()?;
    let responses = DOCUMENT["paths"][route].get(method)?["responses"].as_object()?;
    let status = status.to_string();
    let key = if responses.contains_key(&status) { &status } else { "default" };
    let response = responses[key]["$ref"].as_str().map_or_else(
        || format!("/paths/{}/{method}/responses/{key}", escaped(route)),
        |reference| reference.trim_start_matches('#').to_owned(),
    );
    let mut media_types = DOCUMENT.pointer(&response)?["content"].as_object()?.keys();
    let json = media_types.find(|media_type| media_type.ends_with("json"))?;
    Some(format!("{response}/content/{}/schema", escaped(json)))
}

fn matches(route: &str, path: &str) -> bool {
    let (expected, given) = (route.split('/'), path.split('/'));
    expected.clone().count() == given.clone().count()
        && expected
            .zip(given)
            .all(|(expected, given)| expected == given || expected.starts_with('{'))
}

fn escaped(key: &str) -> String {
    key.replace('/', "~1")
}

fn validate(pointer: &str, answer: &Value) -> Result<(), String> {
    let mut schemas = SCHEMAS.lock().ignore_poison();
    let index = *COMPILED.lock().ignore_poison().entry(pointer.to_owned()).or_insert_with(|| {
        let location = format!("{ADDRESS}#{}", pointer.replace('{', "%7B").replace('}', "%7D"));
        COMPILER.with_borrow_mut(|compiler| compiler.compile(&location, &mut schemas).unwrap())
    });
    schemas.validate(answer, index).map_err(|violations| violations.to_string())
}

fn new_compiler() -> Compiler {
    let mut compiler = Compiler::new();
    compiler.set_default_draft(Draft::V2020_12);
    compiler.add_resource(ADDRESS, DOCUMENT.clone()).unwrap();
    compiler
}

#[test]
#[should_panic = "missing properties"]
fn an_answer_without_a_required_field_is_noticed() {
    assert_documented(("GET", "/api/v1/supervisor/children/one"), 200, "application/json", b"{}");
}
