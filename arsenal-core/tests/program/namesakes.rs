//! Types of a program that are spelled like special types of Arsenal or of axum stay ordinary arguments.

#![expect(clippy::unwrap_used, reason = "a test binary")]

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeParts, Services},
    membership::{Alone, Mode},
    openapi::document,
    prelude::*,
    request,
};
use chrono::{DateTime, Utc};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct Upload(String);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct Patch<T> {
    lines: T,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct Json<T>(T);

/// Takes the program's own types, in places and with keys that Arsenal's would not allow.
#[operation(post, "/reviews", name = "review.add", target = any, idempotent, call)]
async fn review(
    upload: Upload,
    #[param(query)] uploads: Option<Vec<Upload>>,
    patch: Patch<u8>,
    json: Json<u8>,
) -> Result<String, OperationError> {
    Ok(format!("{upload:?} {uploads:?} {patch:?} {json:?}"))
}

/// Takes values that a call must leave out, or write in their own format.
#[operation(patch, "/reviews", name = "review.change", call)]
#[expect(clippy::option_option, reason = "the three states are the subject")]
async fn change(
    title: request::Patch<Option<u8>>,
    stars: Option<Option<u8>>,
    #[param(schema = i64, with = chrono::serde::ts_seconds)] at: DateTime<Utc>,
) -> Result<String, OperationError> {
    Ok(format!("{title:?} {stars:?} {}", at.timestamp()))
}

fn context() -> NodeContext {
    let name: NodeName = "a".parse().unwrap();
    let cluster = Arc::new(Alone::new(name.clone()));
    let registry = Arc::new(crate::registry_of("namesakes"));
    let parts = NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster);
    Arc::new(parts).own_context(Duration::from_secs(20))
}

#[tokio::test]
async fn own_types_are_sent_as_json() {
    let upload = |name: &str| Upload(name.to_owned());
    let context = context();
    let answer =
        call_review(&context, upload("a"), Some(vec![upload("b")]), Patch { lines: 3 }, Json(4));
    assert_eq!(
        answer.await.unwrap(),
        r#"Upload("a") Some([Upload("b")]) Patch { lines: 3 } Json(4)"#
    );
    let document = document(&crate::registry_of("namesakes")).to_string();
    assert!(!document.contains("multipart") && !document.contains("x-arsenal-upload"));
}

#[tokio::test]
async fn a_call_tells_absent_from_null() {
    let context = context();
    let at = DateTime::from_timestamp(60, 0).unwrap();
    let absent = call_change(&context, request::Patch::Keep, None, at).await;
    assert_eq!(absent.unwrap(), "Keep None 60");
    let cleared = call_change(&context, request::Patch::Set(None), Some(None), at).await;
    assert_eq!(cleared.unwrap(), "Set(None) Some(None) 60");
}
