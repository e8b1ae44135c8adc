//! Reads the answers of a provider tolerantly. No function here does I/O.
//!
//! Providers deviate from the standards in ways that do not affect security: numbers as texts, `null` or an empty text
//! for an absent member, a wrong media type, an error with the status 200. `oauth2` refuses all of these, so
//! [`normalise`] rewrites each answer to the standard form before the library reads it.

use http::StatusCode;
use oauth2::HttpResponse;
use serde_json::{Map, Value, json};

use crate::error::{SsoError, excerpt};

/// The seconds between two polls of the device flow if the provider names none (RFC 8628).
const POLL_INTERVAL_DEFAULT_S: f64 = 5.0;

/// The lifetime of a device code in seconds if the provider names none.
const DEVICE_CODE_LIFETIME_DEFAULT_S: f64 = 600.0;

/// Maximum number of characters of an error text of the provider that a message repeats.
const ERROR_TEXT_MAX: usize = 300;

/// Parses a JSON object, with or without a byte order mark.
pub(crate) fn json_object(body: &[u8]) -> Option<Value> {
    let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
    serde_json::from_slice(body).ok().filter(Value::is_object)
}

/// Returns a member that is a text. An empty text counts as absent.
pub(crate) fn text_member<'a>(object: &'a Value, name: &str) -> Option<&'a str> {
    object.get(name)?.as_str().filter(|text| !text.is_empty())
}

/// Returns a member that identifies something, and that the provider may have written as a number.
pub(crate) fn id_member(object: &Value, name: &str) -> Option<String> {
    id_text(object.get(name)?)
}

/// Returns a text that is not empty, or the digits of a number.
pub(crate) fn id_text(value: &Value) -> Option<String> {
    if value.is_number() {
        return Some(value.to_string());
    }
    value.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Returns a member that is a number, or a text with a number.
pub(crate) fn number_member(object: &Value, name: &str) -> Option<f64> {
    let value = object.get(name)?;
    let number = value.as_f64().or_else(|| value.as_str()?.trim().parse().ok())?;
    number.is_finite().then_some(number)
}

/// Returns true if a member is `true`, or the text "true" (Amazon Cognito).
pub(crate) fn is_true(object: &Value, name: &str) -> bool {
    let is_true_text =
        text_member(object, name).is_some_and(|text| text.eq_ignore_ascii_case("true"));
    is_true_text || object.get(name) == Some(&Value::Bool(true))
}

/// Returns the items of a list. Any other value counts as a list with one item.
pub(crate) fn as_list(value: &Value) -> &[Value] {
    value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice)
}

/// Rewrites an answer of the token endpoint or of the device authorization endpoint to its standard form.
///
/// # Errors
///
/// Returns an error if the provider, or a proxy before it, has a temporary failure. `oauth2` treats that like a lost
/// connection, so the device flow polls again.
pub(crate) fn normalise(response: &HttpResponse) -> Result<HttpResponse, SsoError> {
    let status = response.status();
    let answer = json_object(response.body()).or_else(|| form_object(response.body()));
    if let Some(answer) = &answer
        && let Some(code) = text_member(answer, "error")
    {
        let description = text_member(answer, "error_description");
        return oauth_error(code, description.unwrap_or_default());
    }
    if status.is_success() {
        let Some(answer) = answer else {
            // The body is not repeated, because it may contain tokens.
            return Err(SsoError(format!(
                "the provider answered {status}, but not with a JSON object"
            )));
        };
        let is_device_authorization = answer.get("device_code").is_some();
        let body =
            if is_device_authorization { device_authorization(&answer) } else { tokens(&answer) };
        return Ok(json_response(StatusCode::OK, &body));
    }

    let description = format!("{status} {}", String::from_utf8_lossy(response.body()));
    let is_temporary = status.is_server_error()
        || matches!(status, StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS);
    let code = if is_temporary {
        "temporarily_unavailable"
    } else if status == StatusCode::UNAUTHORIZED {
        "invalid_client"
    } else {
        "invalid_request"
    };
    oauth_error(code, &description)
}

/// Returns the standard answer for an error code, or `Err` if the code stands for a temporary failure.
fn oauth_error(code: &str, description: &str) -> Result<HttpResponse, SsoError> {
    let code = excerpt(code, ERROR_TEXT_MAX);
    let description = excerpt(description.trim(), ERROR_TEXT_MAX);
    if matches!(code.as_str(), "temporarily_unavailable" | "server_error") {
        return Err(SsoError(format!("the provider answered {code}: {description}")));
    }
    let description = Some(description).filter(|text| !text.is_empty());
    let body = json!({ "error": code, "error_description": description });
    Ok(json_response(StatusCode::BAD_REQUEST, &body))
}

/// Keeps only the tokens of an answer of the token endpoint, so that no other member can be malformed.
fn tokens(answer: &Value) -> Value {
    json!({
        "id_token": text_member(answer, "id_token"),
        "access_token": text_member(answer, "access_token").unwrap_or_default(),
        "token_type": "bearer",
    })
}

/// Returns the standard form of an answer of the device authorization endpoint.
fn device_authorization(answer: &Value) -> Value {
    let complete_address = text_member(answer, "verification_uri_complete");
    // Google calls the member `verification_url`.
    let address = text_member(answer, "verification_uri")
        .or_else(|| text_member(answer, "verification_url"))
        .or(complete_address);
    let lifetime = number_member(answer, "expires_in").unwrap_or(DEVICE_CODE_LIFETIME_DEFAULT_S);
    let interval = number_member(answer, "interval").unwrap_or(POLL_INTERVAL_DEFAULT_S);
    json!({
        "device_code": id_member(answer, "device_code"),
        "user_code": id_member(answer, "user_code"),
        "verification_uri": address,
        "verification_uri_complete": complete_address,
        "expires_in": whole_seconds(lifetime),
        "interval": whole_seconds(interval),
    })
}

/// Rounds a time up to between a second and an hour. With an interval of zero, the device flow would poll without a pause.
fn whole_seconds(seconds: f64) -> u64 {
    std::time::Duration::from_secs_f64(seconds.ceil().clamp(1.0, 3_600.0)).as_secs()
}

/// Parses an answer in the encoding of HTML forms, which drafts of OAuth 2.0 used. Returns `None` for any other text.
fn form_object(body: &[u8]) -> Option<Value> {
    let pairs = form_urlencoded::parse(body.trim_ascii());
    let members: Map<String, Value> =
        pairs.map(|(name, value)| (name.into_owned(), value.into())).collect();
    let is_answer = ["error", "id_token", "access_token", "device_code"]
        .iter()
        .any(|name| members.contains_key(*name));
    is_answer.then_some(Value::Object(members))
}

fn json_response(status: StatusCode, body: &Value) -> HttpResponse {
    let mut response = HttpResponse::new(body.to_string().into_bytes());
    *response.status_mut() = status;
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the status and the body that `oauth2` gets for an answer, or `None` for a temporary failure.
    fn normalised(status: u16, body: &str) -> Option<(u16, Value)> {
        let response = http::Response::builder().status(status).body(body.into()).unwrap();
        let response = normalise(&response).ok()?;
        Some((response.status().as_u16(), serde_json::from_slice(response.body()).unwrap()))
    }

    #[test]
    fn tokens_are_found_in_any_answer_that_has_them() {
        let expected = json!({ "id_token": "i", "access_token": "a", "token_type": "bearer" });
        for (status, body) in [
            (200, r#"{"id_token":"i","access_token":"a","expires_in":"3599","scope":["openid"]}"#),
            (201, "\u{feff}{\"id_token\":\"i\",\"access_token\":\"a\",\"error\":null}"),
            (200, "access_token=a&id_token=i\n"),
        ] {
            assert_eq!(normalised(status, body), Some((200, expected.clone())), "{body}");
        }
    }

    #[test]
    fn a_device_authorization_gets_its_standard_members() {
        let body = r#"{"device_code":"d","user_code":1234,"verification_url":"https://a/","expires_in":"900","interval":0}"#;
        let expected = json!({
            "device_code": "d", "user_code": "1234", "verification_uri": "https://a/",
            "verification_uri_complete": null, "expires_in": 900, "interval": 1,
        });
        assert_eq!(normalised(200, body), Some((200, expected)));
    }

    #[test]
    fn only_temporary_failures_are_polled_again() {
        for (status, body, expected_code) in [
            (200, r#"{"error":"authorization_pending"}"#, Some("authorization_pending")),
            (429, r#"{"error":"slow_down","error_description":7}"#, Some("slow_down")),
            (403, r#"{"error":"access_denied"}"#, Some("access_denied")),
            (401, "", Some("invalid_client")),
            (404, "<html>", Some("invalid_request")),
            (502, "<html>", None),
            (429, "", None),
            (200, "<html>", None),
            (400, r#"{"error":"temporarily_unavailable"}"#, None),
        ] {
            let code = normalised(status, body).map(|(_, answer)| answer["error"].clone());
            assert_eq!(code, expected_code.map(Value::from), "{status} {body}");
        }
    }
}
