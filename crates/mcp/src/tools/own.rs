//! Tools that run one operation.

use std::sync::Arc;

use arsenal_core::{
    described::{CredentialPlace, DescribedOperation},
    effect::Effect,
    spec::Method,
};
use rmcp::model::{Tool, ToolAnnotations};
use serde_json::{Map, Value, json};

use super::{
    callers::who_may_call,
    presentation::allow_columns,
    results::{answer_schema, output_schema, with_members, with_run},
    typed::member_schemas,
};
use crate::catalogue::{Catalogue, tool_name};

/// Maximum length of a name. Clients put the name of the server before it, and accept 64 characters.
const NAME_LENGTH_MAX: usize = 48;

/// Returns the tool for an operation; `None` if clients would not accept its name.
pub(super) fn tool(catalogue: &Catalogue, spec: &DescribedOperation) -> Option<Tool> {
    let name = tool_name(spec);
    if name.len() > NAME_LENGTH_MAX || super::general::is_name(&name) {
        return None;
    }
    let mut description = spec.summary.clone();
    if !spec.description.is_empty() {
        description += "\n\n";
        description += &spec.description;
    }
    if let Some(sentence) = who_may_call(spec) {
        description += "\n\n";
        description += &sentence;
    }
    let tool = Tool::new(name, description, Arc::new(object(spec.input_schema())));
    let tool = tool.with_title(&spec.name).with_annotations(hints(spec));
    if spec.is_stream {
        return Some(tool.with_raw_output_schema(output_schema(&Map::new())));
    }
    let mut answer = answer_schema(spec);
    allow_columns(&mut answer);
    let mut result = output_schema(answer.as_object()?);
    if let Some(declared) = spec.typed_answer() {
        let mut issued = catalogue.issued_by(spec);
        let issues_session =
            issued.any(|scheme| matches!(scheme.place, CredentialPlace::Cookie(_)));
        result = with_members(result, member_schemas(&declared, issues_session));
    }
    Some(tool.with_raw_output_schema(if spec.is_long { with_run(result) } else { result }))
}

/// Returns the hints by which clients decide whether to ask before a call.
fn hints(spec: &DescribedOperation) -> ToolAnnotations {
    let effect = spec.effect();
    ToolAnnotations::new()
        .read_only(effect == Effect::Reads)
        .destructive(effect == Effect::Destroys)
        .idempotent(effect == Effect::Reads || matches!(spec.method, Method::Put | Method::Delete))
        .open_world(false)
}

/// Some clients refuse a schema without these members, even if there are no parameters.
fn object(mut schema: Map<String, Value>) -> Map<String, Value> {
    schema.entry("type").or_insert_with(|| json!("object"));
    schema.entry("properties").or_insert_with(|| json!({}));
    schema
}
