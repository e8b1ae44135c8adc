//! The whole document: frame, paths, components.

use schemars::SchemaGenerator;
use serde_json::{Map, Value};

use super::{
    frame, head, lenient, names, no_cluster, operation, referenced,
    references::{Targets, rewrite},
    schemas::{Contract, DEFINITIONS, INPUT_DEFINITIONS, Schemas},
    shared, three_zero, twofold,
};
use crate::{error::Problem, lean::SharedSort as _, path_template, registry::Registry};

/// The schemas of both directions while a document is built.
pub(super) struct BothWays {
    /// The schemas of data that clients send.
    pub(super) read: Schemas,
    /// The schemas of data that nodes return.
    pub(super) written: Schemas,
}

/// Returns the OpenAPI 3.1 document of the operations that a catalogue serves to clients which name
/// no version of the API, without internal operations. The same catalogue always results in the same
/// document.
pub fn document(registry: &Registry) -> Value {
    let mut document = unfinished(registry);
    head::finish(&mut document, registry);
    document
}

/// Returns [`document`] before the program has edited it, and with the whole path of each operation.
pub fn unfinished(registry: &Registry) -> Value {
    let registry = &registry.in_api_version().documented();
    let mut schemas = BothWays::new();
    let paths = paths(registry, &mut schemas);
    let mut components = shared::components(&mut schemas.written);
    let inputs = schemas.read.into_typed_definitions();
    let outputs = schemas.written.into_typed_definitions();
    let names = names::chosen([&inputs, &outputs]);
    let (mut inputs, read) = inputs.renamed(&names);
    let (mut outputs, written) = outputs.renamed(&names);
    let renamed = [
        Targets { from: INPUT_DEFINITIONS, to: INPUT_DEFINITIONS, names: &read },
        Targets { from: DEFINITIONS, to: DEFINITIONS, names: &written },
    ];
    let mut paths = Value::Object(paths);
    if registry.is_standalone() || registry.is_for_outsiders() {
        let problem = written.get("Problem").map_or("Problem", String::as_str);
        no_cluster::strip(&mut paths, &mut components, outputs.get_mut(problem));
    }
    rewrite(&mut paths, &renamed);
    let parts = [&mut components, &mut inputs, &mut outputs];
    parts.into_iter().flat_map(Map::values_mut).for_each(|part| rewrite(part, &renamed));
    lenient::allow_unknown_fields(&mut paths, &mut inputs);
    let input_names = twofold::input_names(&inputs, &outputs);
    let definitions = twofold::merged(inputs, outputs, &input_names);
    components.insert(String::from("schemas"), Value::Object(definitions));
    let mut document = frame::frame(registry);
    document.insert(String::from("paths"), paths);
    document.insert(String::from("x-arsenal-release"), env!("CARGO_PKG_VERSION").into());
    if let Some(Value::Object(framed)) = document.get_mut("components") {
        framed.extend(components);
    }
    let mut document = Value::Object(document);
    let moved = Targets { from: INPUT_DEFINITIONS, to: DEFINITIONS, names: &input_names };
    rewrite(&mut document, &[moved]);
    referenced::keep_referenced(&mut document);
    document
}

/// As `document`, in OpenAPI 3.0, for client generators that support no later version.
pub fn document_3_0(registry: &Registry) -> Value {
    let mut document = document(registry);
    three_zero::lower(&mut document);
    document
}

impl BothWays {
    fn new() -> Self {
        let mut written = Schemas::new(Contract::Written);
        written.of(SchemaGenerator::subschema_for::<Problem>);
        Self { read: Schemas::new(Contract::Read), written }
    }
}

/// Returns every operation under its own path. Aliases are listed inside of the operation.
fn paths(registry: &Registry, schemas: &mut BothWays) -> Map<String, Value> {
    let mut paths = Map::new();
    let mut by_path = registry.operations().to_vec();
    by_path.shared_sort_by_key(|spec| (spec.path, spec.method));
    for spec in by_path {
        let item =
            paths.entry(path_template::documented(spec.path)).or_insert_with(|| Map::new().into());
        if let Value::Object(item) = item {
            let method = spec.method.as_str().to_ascii_lowercase();
            item.insert(method, operation::operation(spec, registry, schemas));
        }
    }
    paths
}
