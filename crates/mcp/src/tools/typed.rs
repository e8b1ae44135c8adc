//! The result of an operation whose type of answer has statuses, headers, cookies, text or files, and its schema. Pure.

use arsenal_core::{
    address::address,
    described::{CredentialPlace, DescribedOperation, TypedAnswer},
    media_types::extension_of,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use rmcp::model::{CallToolResult, ContentBlock, ResourceContents};
use serde_json::{Map, Value, json};

use crate::{
    calls::{BodyKind, File, SetCookie, TypedParts},
    catalogue::Catalogue,
};

/// The images that models can look at.
const IMAGE_MEDIA_TYPES: [&str; 4] = ["image/gif", "image/jpeg", "image/png", "image/webp"];

/// Returns the result for a typed answer. `value` is the JSON or the text of its body.
pub(super) fn result(
    catalogue: &Catalogue,
    operation: &DescribedOperation,
    value: Value,
    parts: TypedParts,
    mut notes: Vec<String>,
) -> CallToolResult {
    let TypedParts { status, headers, cookies, body } = parts;
    let mut members = Map::new();
    let mut set = |name: &str, member: Value| drop(members.insert(name.to_owned(), member));
    set("status", status.into());
    if (300..400).contains(&status) && headers.contains_key("location") {
        notes.push(String::from("a redirect to `headers.location`, which was not followed"));
    }
    if !headers.is_empty() {
        set("headers", headers.into());
    }
    let (sessions, others): (Vec<_>, Vec<_>) =
        cookies.into_iter().partition(|cookie| is_issued_session(catalogue, operation, cookie));
    for SetCookie { name, .. } in others {
        notes.push(format!("the answer sets the cookie `{name}`, whose value is not shown"));
    }
    if !sessions.is_empty() {
        set("cookies", sessions.into_iter().map(|cookie| (cookie.name, cookie.value)).collect());
    }
    let mut file_content = None;
    match body {
        BodyKind::Absent => {}
        BodyKind::Value => set("answer", value),
        BodyKind::File(file) => {
            let name = file.name.clone().unwrap_or_else(|| default_name(&file.media_type));
            let uri = address("arsenal://answers/{}/{}", &[&operation.name, &name]);
            set(
                "file",
                json!({ "name": name, "media_type": file.media_type, "bytes": file.bytes.len() }),
            );
            file_content = Some(content(file, uri));
        }
    }
    if !notes.is_empty() {
        set("notes", notes.into());
    }
    let mut result = CallToolResult::structured(members.into());
    result.content.extend(file_content);
    result
}

/// Returns true if a cookie is the credential for which an operation is called. No other cookie is any business of a model.
fn is_issued_session(
    catalogue: &Catalogue,
    operation: &DescribedOperation,
    cookie: &SetCookie,
) -> bool {
    let place = CredentialPlace::Cookie(cookie.name.clone());
    !cookie.value.is_empty() && catalogue.issued_by(operation).any(|scheme| scheme.place == place)
}

fn default_name(media_type: &str) -> String {
    extension_of(media_type)
        .map_or_else(|| String::from("file"), |extension| format!("file.{extension}"))
}

/// Returns a file as an image, or else as an embedded resource with text or bytes.
fn content(file: File, uri: String) -> ContentBlock {
    let File { media_type, bytes, .. } = file;
    if IMAGE_MEDIA_TYPES.contains(&media_type.as_str()) {
        return ContentBlock::image(BASE64_STANDARD.encode(bytes), media_type);
    }
    let is_text = media_type.starts_with("text/")
        || ["json", "xml", "yaml"].iter().any(|format| media_type.ends_with(format));
    let contents = match str::from_utf8(&bytes) {
        Ok(text) if is_text => ResourceContents::text(text, uri),
        Ok(_) | Err(_) => ResourceContents::blob(BASE64_STANDARD.encode(bytes), uri),
    };
    ContentBlock::resource(contents.with_mime_type(media_type))
}

/// Returns the schema of the member `answer`, given the schema of the operation's JSON.
pub(super) fn value_schema(declared: &TypedAnswer, mut json: Map<String, Value>) -> Value {
    let text = json!({ "type": "string" });
    match (declared.has_json, declared.has_text) {
        (true, false) => json.into(),
        (false, true) => text,
        (false, false) => json!({ "type": "null" }),
        (true, true) => {
            // References begin at the root, so the definitions stay there.
            let mut either = Map::new();
            either.extend(json.remove_entry("$defs"));
            either.insert(String::from("anyOf"), json!([json, text]));
            either.into()
        }
    }
}

/// Returns the schemas of the members that the result has beside `answer` and `notes`.
pub(super) fn member_schemas(declared: &TypedAnswer, issues_session: bool) -> Map<String, Value> {
    let mut members = Map::new();
    let mut set = |name: &str, schema: Value| drop(members.insert(name.to_owned(), schema));
    set("status", json!({ "type": "integer", "description": "The HTTP status." }));
    if !declared.headers.is_empty() {
        let headers = declared.headers.iter().map(|header| {
            (&header.name, json!({ "type": header.json_type, "description": header.description }))
        });
        set("headers", json!({ "type": "object", "properties": headers.collect::<Value>() }));
    }
    if issues_session {
        set("cookies", json!({ "type": "object", "description": "The cookie of the session." }));
    }
    // A text that is too long for `answer` becomes a file.
    if declared.has_text || declared.has_bytes || declared.has_download {
        let about = "`name`, `media_type` and `bytes` of the file in the content of the result.";
        set("file", json!({ "type": "object", "description": about }));
    }
    members
}
