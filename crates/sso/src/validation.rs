//! Verifies the signature of a JWT and its registered claims: issuer, audience and period of validity (RFC 7519).
//!
//! Each refusal names the value in the token and the value that was expected. No function here does I/O.

use std::time::{Duration, SystemTime};

use arsenal_core::error::OperationError;
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use jsonwebtoken::{Algorithm, Header, Validation, decode, decode_header};
use serde_json::Value;

use crate::{
    answers::{as_list, json_object, number_member, text_member},
    error::{invalid_token, quoted, quoted_list},
    keys::SigningKeys,
    refusal::SsoRefusal,
    settings::GOOGLE_ISSUER,
};

/// The tolerated difference between the clocks of the provider and of this server.
pub(crate) const CLOCK_LEEWAY: Duration = Duration::from_secs(30);

/// The beginning of the issuer in the version 1 tokens of Microsoft Entra.
const ENTRA_V1_ISSUER: &str = "https://sts.windows.net/";

/// The position of the header among the parts of a JWT, which dots separate.
const HEADER_PART: usize = 0;

/// The position of the claims among the parts of a JWT.
const CLAIMS_PART: usize = 1;

/// The audiences of which a token must have at least one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExpectedAudiences<'a> {
    pub(crate) values: &'a [String],
    /// The flag from which the values come, for refusals.
    pub(crate) flag: &'static str,
}

/// Reads the header of a token, and refuses the token unless the header names an accepted algorithm.
pub(crate) fn accepted_header(
    token: &[u8],
    algorithms: &[Algorithm],
) -> Result<Header, OperationError> {
    let algorithm = match decode_header(token) {
        Ok(header) if algorithms.contains(&header.alg) => return Ok(header),
        // The library also fails for an algorithm that it does not know, such as `none`.
        _ => unverified_member(token, HEADER_PART, "alg"),
    };
    let accepted: Vec<String> = algorithms.iter().map(|known| format!("{known:?}")).collect();
    match algorithm {
        Some(algorithm) if !accepted.contains(&algorithm) => Err(invalid_token(&format!(
            "has the algorithm {}, but --oidc-algorithm is {}",
            quoted(&algorithm),
            quoted_list(&accepted)
        ))),
        _ => Err(invalid_token("is not a signed JWT: its header is malformed")),
    }
}

/// Returns the claims of a token that one of the provider's keys has signed. No claim is checked yet.
pub(crate) fn signed_claims(
    token: &[u8],
    header: &Header,
    keys: &SigningKeys,
) -> Result<Value, SsoRefusal> {
    // The functions below check the claims, because the errors of the library do not name the values that differ.
    let mut signature_only =
        Validation { validate_exp: false, validate_aud: false, ..Validation::new(header.alg) };
    signature_only.required_spec_claims.clear();
    let key_id = header.kid.as_deref();
    for key in keys.candidates(key_id) {
        if let Ok(verified) = decode(token, key, &signature_only) {
            return Ok(verified.claims);
        }
    }

    let refused = |cause: &str| {
        invalid_token(&format!("is not signed with a key of the identity provider: {cause}"))
    };
    let known_ids = keys.ids();
    if let Some(id) = key_id.filter(|id| known_ids.contains(id)) {
        return Err(refused(&format!("the signature does not match the key {}", quoted(id))).into());
    }
    let named_key =
        key_id.map_or_else(|| String::from("no key"), |id| format!("the key {}", quoted(id)));
    let cause = match keys.unusable.iter().find(|key| key.id.as_deref() == key_id) {
        Some(unusable) => format!("{named_key} cannot be used, because {}", unusable.reason),
        // A token of another realm or tenant ends here, so its issuer is the most useful fact.
        None => format!(
            "it names the issuer {} and {named_key}, but the provider has {}",
            quoted(&unverified_member(token, CLAIMS_PART, "iss").unwrap_or_default()),
            quoted_list(&known_ids)
        ),
    };
    // The provider may have published the key since the last refresh.
    Err(SsoRefusal::provisional(refused(&cause)))
}

/// Refuses a token of another issuer. One set of keys can sign for several issuers, such as all tenants of Entra.
pub(crate) fn check_issuer(claims: &Value, expected: &str) -> Result<(), OperationError> {
    let Some(issuer) = text_member(claims, "iss") else { return Err(missing_claim("iss")) };
    let is_same = issuer.trim_end_matches('/') == expected.trim_end_matches('/');
    // Google documents both spellings for its ID tokens.
    let is_google = expected == GOOGLE_ISSUER && issuer == "accounts.google.com";
    if is_same || is_google {
        return Ok(());
    }
    let error = invalid_token(&format!(
        "has the issuer {}, but --oidc-issuer is {}",
        quoted(issuer),
        quoted(expected)
    ));
    if issuer.starts_with(ENTRA_V1_ISSUER) && expected.ends_with("/v2.0") {
        return Err(error.suggest(
            "this is a version 1 token of Microsoft Entra; keep --oidc-issuer, and set \
             `requestedAccessTokenVersion` to 2 in the manifest of the application",
        ));
    }
    Err(error)
}

/// Refuses a token that has none of the expected audiences.
pub(crate) fn check_audience(
    claims: &Value,
    expected: ExpectedAudiences<'_>,
) -> Result<(), OperationError> {
    let ExpectedAudiences { values, flag } = expected;
    if audiences(claims).any(|audience| values.iter().any(|value| value == audience)) {
        return Ok(());
    }
    let audiences: Vec<&str> = audiences(claims).collect();
    if audiences.is_empty() {
        return Err(missing_claim("aud"));
    }
    let setting = if values.is_empty() { String::from("not set") } else { quoted_list(values) };
    Err(invalid_token(&format!(
        "has the audience {}, but {flag} is {setting}",
        quoted_list(&audiences)
    )))
}

/// Refuses a token that has expired, or is not valid yet. Returns the time at which the token expires.
pub(crate) fn check_period(claims: &Value, now: SystemTime) -> Result<SystemTime, OperationError> {
    let clock_hint = "if the token is new, compare the clocks of this server and of the provider";
    let Some(expires_at) = time_claim(claims, "exp") else { return Err(missing_claim("exp")) };
    if let Ok(since) = now.duration_since(expires_at)
        && since > CLOCK_LEEWAY
    {
        let reason = format!("has expired at {}; {}", format_time(expires_at), describe_clock(now));
        return Err(invalid_token(&reason).suggest(clock_hint));
    }
    if claims.get("nbf").is_some_and(|not_before| !not_before.is_null()) {
        let Some(not_before) = time_claim(claims, "nbf") else { return Err(missing_claim("nbf")) };
        if let Ok(wait) = not_before.duration_since(now)
            && wait > CLOCK_LEEWAY
        {
            let reason =
                format!("is not valid before {}; {}", format_time(not_before), describe_clock(now));
            return Err(invalid_token(&reason).suggest(clock_hint));
        }
    }
    Ok(expires_at)
}

/// Names the time of this server, which a user compares with a time in a token.
fn describe_clock(now: SystemTime) -> String {
    format!("the server's time is {}", format_time(now))
}

/// Formats a time for a message. A claim can lie beyond the year 9999, which RFC 3339 cannot express.
fn format_time(time: SystemTime) -> String {
    const END_OF_9999: Duration = Duration::from_secs(253_402_300_799);

    let earliest = SystemTime::UNIX_EPOCH;
    humantime::format_rfc3339_seconds(time.clamp(earliest, earliest + END_OF_9999)).to_string()
}

/// Returns the refusal of a token in which a required claim is absent or has a wrong type.
pub(crate) fn missing_claim(name: &str) -> OperationError {
    invalid_token(&format!("has no valid claim `{name}`"))
}

/// Returns the audiences of a token. The claim `aud` is either one text or a list of texts.
pub(crate) fn audiences(claims: &Value) -> impl Iterator<Item = &str> {
    claims.get("aud").map_or_default(as_list).iter().filter_map(Value::as_str)
}

/// Returns a claim that is a time, in seconds since 1970.
pub(crate) fn time_claim(claims: &Value, name: &str) -> Option<SystemTime> {
    let seconds = number_member(claims, name)?;
    SystemTime::UNIX_EPOCH.checked_add(Duration::try_from_secs_f64(seconds).ok()?)
}

/// Returns a text from the header or the claims of a token. The text is fit for messages only, because anybody can have
/// written it.
fn unverified_member(token: &[u8], part: usize, name: &str) -> Option<String> {
    let encoded = token.split(|byte| *byte == b'.').nth(part)?;
    let object = json_object(&URL_SAFE_NO_PAD.decode(encoded).ok()?)?;
    text_member(&object, name).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_other_spellings_of_the_same_issuer_are_accepted() {
        for (issuer, expected, is_accepted) in [
            ("https://id.example/", "https://id.example", true),
            ("accounts.google.com", GOOGLE_ISSUER, true),
            ("id.example", "https://id.example", false),
            ("https://id.example/other", "https://id.example", false),
            ("", "https://id.example", false),
        ] {
            let verdict = check_issuer(&json!({ "iss": issuer }), expected);
            assert_eq!(verdict.is_ok(), is_accepted, "{issuer}");
        }
    }

    #[test]
    fn the_period_of_validity_has_a_leeway_and_must_be_readable() {
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000);
        for (claims, expected_refusal) in [
            (json!({ "exp": 970, "nbf": 1_030 }), None),
            (json!({ "exp": "1100", "nbf": null }), None),
            (
                json!({ "exp": 969 }),
                Some(
                    "the token has expired at 1970-01-01T00:16:09Z; the server's time is 1970-01-01T00:16:40Z",
                ),
            ),
            (
                json!({ "exp": 2_000, "nbf": 1_031 }),
                Some(
                    "the token is not valid before 1970-01-01T00:17:11Z; the server's time is 1970-01-01T00:16:40Z",
                ),
            ),
            (
                json!({ "exp": 2_000, "nbf": 1e12 }),
                Some(
                    "the token is not valid before 9999-12-31T23:59:59Z; the server's time is 1970-01-01T00:16:40Z",
                ),
            ),
            (json!({ "exp": 2_000, "nbf": "soon" }), Some("the token has no valid claim `nbf`")),
            (json!({ "exp": "inf" }), Some("the token has no valid claim `exp`")),
            (json!({}), Some("the token has no valid claim `exp`")),
        ] {
            let refusal = check_period(&claims, now).err();
            assert_eq!(refusal.as_ref().map(OperationError::detail), expected_refusal, "{claims}");
        }
    }
}
