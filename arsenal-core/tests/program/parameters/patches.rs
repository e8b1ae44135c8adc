//! Fields of partial updates tell a value that is left out from `null`.

#![expect(clippy::option_option, reason = "the three states are the subject")]

use arsenal_core::{prelude::*, request::Patch};
use serde::Serialize;
use serde_json::{Value, json};

use super::{document, fine, post, violations};

#[derive(Debug, Serialize, Parameters)]
#[serde(rename_all = "camelCase")]
struct Profile {
    #[param(length(min = 1))]
    #[serde(default, skip_serializing_if = "Patch::is_keep")]
    display_name: Patch<String>,
    #[param(length(max = 3))]
    #[serde(skip_serializing_if = "Patch::is_keep")]
    motto: Patch<Option<String>>,
    #[param(range(max = 150))]
    #[serde(skip_serializing_if = "Option::is_none")]
    age: Option<Option<u8>>,
}

#[derive(Debug, Parameters)]
struct Credentials {
    #[param(secret, length(min = 4))]
    password: Patch<String>,
    #[param(secret)]
    recovery_key: Option<Option<String>>,
    #[param(secret)]
    second_factor: Patch<Option<String>>,
}

/// Shows what a request changes.
#[operation(post, "/api/v1/profiles", tag = "profile")]
async fn change_profile(
    #[param(flatten)] own: Profile,
    partner: Patch<Option<Profile>>,
    #[param(flatten)] credentials: Credentials,
) -> Result<Value, OperationError> {
    let Credentials { password, recovery_key, second_factor } = credentials;
    let secrets = format!("{password:?} {recovery_key:?} {second_factor:?}");
    Ok(json!([own, partner.into_option().map(|partner| [partner]), secrets]))
}

#[tokio::test]
async fn absent_null_and_a_value_differ() {
    let shown = async |body: Value| fine(post("/api/v1/profiles", &body.to_string()).await);
    assert_eq!(shown(json!({})).await, json!([{}, null, "Keep None Keep"]));
    let cleared = json!({
        "motto": null, "age": null, "partner": null, "recovery_key": null, "second_factor": null,
    });
    let expected = json!([{ "motto": null, "age": null }, [null], "Keep Some(None) Set(None)"]);
    assert_eq!(shown(cleared).await, expected);
    let set = json!({ "displayName": "A", "partner": { "age": null, "motto": "hi" }, "password": "abcd" });
    let expected = json!([{ "displayName": "A" }, [{ "age": null, "motto": "hi" }], "Set(\"abcd\") None Keep"]);
    assert_eq!(shown(set).await, expected);
}

#[tokio::test]
async fn rules_apply_to_the_values() {
    let body = r#"{"displayName":null,"age":151,"partner":{"displayName":"","motto":"long"},"password":"abc"}"#;
    assert_eq!(
        violations(post("/api/v1/profiles", body).await),
        [
            "body displayName /displayName: must be a string, not null; it may be omitted",
            "body age /age: must be at most 150",
            "body partner /partner/displayName: must have a length of at least 1",
            "body partner /partner/motto: must have a length of at most 3",
            "body password /password: must have a length of at least 4",
        ]
    );
}

#[tokio::test]
async fn no_such_field_is_required() {
    let profile = &document().await["components"]["schemas"]["Profile"];
    assert_eq!(profile["required"], Value::Null);
    assert_eq!(profile["properties"]["displayName"]["type"], "string");
    assert_eq!(profile["properties"]["motto"]["type"], json!(["string", "null"]));
}
