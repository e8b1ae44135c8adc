//! Reads, merges and calls the operations of small documents.

use bytes::Bytes;
use http::{HeaderMap, HeaderValue, Request};
use serde_json::{Value, json};

use super::{ApiDocument, merge, presented_credentials};
use crate::{
    media_types::{FORM_MEDIA_TYPE, MULTIPART_MEDIA_TYPE},
    openapi::FIELDS_DESCRIPTION,
    principal::Principal,
};

fn document(name: &str, price: &str) -> Value {
    let order =
        json!({ "application/json": { "schema": { "$ref": "#/components/schemas/Order" } } });
    json!({
        "info": { "title": "shop", "version": "1" },
        "x-arsenal-release": "0.2.0",
        "paths": { format!("/{name}/{{id}}"): { "put": {
            "operationId": format!("order.{name}"),
            "x-arsenal-access": "operate",
            "x-arsenal-package": "shop",
            "parameters": [
                { "name": "id", "in": "path", "required": true, "schema": { "type": "string" } },
                { "name": "tag", "in": "query", "schema": { "type": "array" } },
            ],
            "requestBody": { "content": order },
            "responses": { "200": { "content": order } },
        } } },
        "components": { "schemas": {
            "Order": { "properties": {
                "price": { "$ref": "#/components/schemas/Price" },
                "note": { "$ref": "#/components/schemas/Note" },
                "next": { "$ref": "#/components/schemas/Order" },
            } },
            "Price": { "type": price },
            "Note": { "type": "string" },
        } },
    })
}

fn read(document: &Value) -> ApiDocument {
    ApiDocument::read(document.to_string().as_bytes()).unwrap()
}

#[test]
fn types_with_one_name_stay_apart_if_they_differ() {
    let mut merged = document("old", "integer");
    merge(&mut merged, &read(&document("new", "string")).operations);
    let names: Vec<_> = merged["components"]["schemas"].as_object().unwrap().keys().collect();
    assert_eq!(names, ["Note", "Order", "Order_2", "Price", "Price_2"]);
    let schema = |name| read(&merged).get(name).unwrap().result_schema();
    assert_eq!(schema("order.old")["$defs"]["Price"]["type"], "integer");
    assert_eq!(schema("order.new")["$defs"]["Price_2"]["type"], "string");
}

#[test]
fn arguments_go_to_their_places() {
    let document = read(&document("set", "integer"));
    let request =
        |arguments: Value| document.operations[0].request(arguments.as_object().unwrap().clone());
    let sent = request(json!({ "id": "a/b", "tag": ["x&y", 2], "body": { "price": 1 } })).unwrap();
    assert_eq!(sent.uri(), "/set/%61%2F%62?tag=x%26y&tag=2");
    assert_eq!(sent.body(), r#"{"price":1}"#);
    assert_eq!(request(json!({ "di": 1 })).unwrap_err().violations().len(), 2);
}

#[test]
fn an_unknown_role_or_framework_gives_no_operation() {
    let mut later = document("set", "integer");
    later["paths"]["/set/{id}"]["put"]["x-arsenal-access"] = "root".into();
    assert!(read(&later).operations.is_empty());
    assert!(ApiDocument::read(br#"{"info":{"title":"x","version":"1"},"paths":{}}"#).is_none());
}

/// Returns the document of a program for the public, whose only operation is `POST /files/{path}` with these members.
fn public_document(members: Value) -> Value {
    let mut operation = json!({
        "operationId": "file.put",
        "x-arsenal-access": "operate",
        "x-arsenal-package": "files",
        "x-arsenal-audience": "callers",
        "security": [{ "Token": [] }, { "sid": [] }, { "Key": [] }, { "Jwt": [] }],
        "parameters": [
            { "name": "path", "in": "path", "schema": {}, "x-arsenal-wildcard": true },
            { "name": "theme", "in": "cookie", "schema": {} },
        ],
    });
    let Value::Object(members) = members else { panic!("no object") };
    operation.as_object_mut().unwrap().extend(members);
    json!({
        "info": { "title": "files", "version": "1" },
        "x-arsenal-release": "0.2.0",
        "paths": { "/files/{path}": { "post": operation } },
        "components": { "securitySchemes": {
            "bearer": { "type": "http", "scheme": "bearer" },
            "Token": { "x-arsenal-caller": { "prefix": "Token" } },
            "Jwt": { "x-arsenal-caller": { "prefix": "Bearer" } },
            "sid": { "in": "cookie", "name": "sid", "x-arsenal-caller": {} },
            "Key": { "in": "header", "name": "X-Key", "x-arsenal-caller": {} },
            "Unused": { "in": "header", "name": "X-Unused", "x-arsenal-caller": {} },
        } },
    })
}

fn request_with_body(media_type: &str, schema: &Value, arguments: &Value) -> Request<Bytes> {
    let has_fields = schema.get("properties").is_some();
    let description = if has_fields { FIELDS_DESCRIPTION } else { "" };
    let body =
        json!({ "description": description, "content": { media_type: { "schema": schema } } });
    let document = read(&public_document(json!({ "requestBody": body })));
    document.operations[0].request(arguments.as_object().unwrap().clone()).unwrap()
}

#[test]
fn a_form_a_cookie_and_a_wildcard_are_sent_as_such() {
    let schema = json!({ "properties": { "note": {}, "years": {}, "none": {} } });
    let arguments =
        json!({ "path": "a/b.csv", "theme": "x; y", "note": "a&b", "years": [1, 2], "none": null });
    let sent = request_with_body(FORM_MEDIA_TYPE, &schema, &arguments);
    assert_eq!(sent.uri().path(), "/files/%61/%62.cs%76");
    assert_eq!(sent.headers()["cookie"], "theme=x%3B%20y");
    assert_eq!(sent.headers()["content-type"], FORM_MEDIA_TYPE);
    assert_eq!(sent.body(), "note=a%26b&years=1&years=2");
}

#[test]
fn files_are_decoded_and_their_names_stay_text() {
    let upload = json!({ "type": "string", "format": "binary", "x-arsenal-upload": true });
    let file = json!({ "name": "a\"\r\nX: y", "content_type": "image/png", "content": "YWJj" });
    let whole = request_with_body("*/*", &upload, &json!({ "path": "a", "body": file }));
    assert_eq!(whole.headers()["content-type"], "image/png");
    assert_eq!(whole.body(), "abc");

    let schema = json!({ "properties": { "files": { "type": "array", "items": upload } } });
    let arguments = json!({ "path": "a", "files": [file] });
    let sent = request_with_body(MULTIPART_MEDIA_TYPE, &schema, &arguments);
    let (_, boundary) = sent.headers()["content-type"].to_str().unwrap().split_once('=').unwrap();
    let expected = format!(
        "--{boundary}\r\nContent-Disposition: form-data; name=\"files\"; filename=\"a%22X: y\"\r\n\
         Content-Type: image/png\r\n\r\nabc\r\n--{boundary}--\r\n"
    );
    assert_eq!(sent.body(), &expected);
}

#[test]
fn only_the_credentials_of_the_program_are_picked() {
    let document = read(&public_document(json!({})));
    let picked = |lines: &[(&'static str, &'static str)]| {
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, HeaderValue::from_static(value));
        }
        let schemes = &document.operations[0].schemes;
        let picked = presented_credentials(schemes, &headers, &Principal::nobody());
        let lines =
            picked.iter().map(|(name, value)| format!("{name}: {}", value.to_str().unwrap()));
        lines.collect::<Vec<_>>()
    };
    assert_eq!(picked(&[("cookie", "arsenal_session=s; sid=1; other=2")]), ["cookie: sid=1"]);
    assert_eq!(picked(&[("x-key", "k"), ("x-unused", "u")]), ["x-key: k"]);
    assert_eq!(picked(&[("authorization", "token t")]), ["authorization: token t"]);
    assert_eq!(picked(&[("authorization", "Basic YTpi")]), [""; 0]);
    assert_eq!(picked(&[("authorization", "Bearer ars_ended")]), [""; 0]);
}

#[test]
fn schemes_are_merged_and_stay_apart_if_they_differ() {
    let other_key = json!({ "in": "header", "name": "X-Other", "x-arsenal-caller": {} });
    let mut merged = document("old", "integer");
    merged["components"]["securitySchemes"] = json!({ "Key": other_key });
    merge(&mut merged, &read(&public_document(json!({}))).operations);
    let operation = read(&merged).get("file.put").cloned().unwrap();
    let names: Vec<_> = operation.schemes.iter().map(|scheme| scheme.name.as_str()).collect();
    assert_eq!(names, ["Jwt", "Key_2", "Token", "sid"]);
    assert_eq!(operation.schemes[1].place.header_name(), "X-Key");
    assert_eq!(merged["components"]["securitySchemes"]["Key"], other_key);
}

#[test]
fn all_successes_describe_the_answer() {
    let json_of = |name: &str| json!({ "application/json": { "schema": { "type": name } } });
    let responses = json!({
        "200": { "content": json_of("string") },
        "201": { "content": json_of("integer"), "headers": { "X-Count": { "schema": { "type": "integer" } } } },
        "206": { "content": { "image/png": { "schema": {}, "x-arsenal-download": true } } },
        "404": { "content": json_of("object") },
    });
    let typed = read(&public_document(json!({ "responses": responses })));
    let operation = &typed.operations[0];
    assert_eq!(
        operation.result_schema()["anyOf"],
        json!([{ "type": "string" }, { "type": "integer" }])
    );
    let answer = operation.typed_answer().unwrap();
    assert!(answer.has_json && answer.has_download && !answer.has_text);
    assert_eq!(
        (answer.headers[0].name.as_str(), answer.headers[0].json_type),
        ("x-count", "integer")
    );
    assert_eq!(read(&document("set", "integer")).operations[0].typed_answer(), None);
}
