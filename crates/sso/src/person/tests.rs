//! Tests the roles that claims give, in the forms in which providers write the claims.

use std::time::Duration;

use arsenal_core::principal::TokenRole::{Admin, Monitor, Operate, Read};
use serde_json::json;

use super::*;
use crate::settings::{EmailPattern, EmailRole, GOOGLE_ISSUER, GroupRole};

/// Returns settings with rules for the groups `ops`, `all` and `42`, for one address, and for its domain.
fn settings() -> SsoSettings {
    let group = |group: &str, role| GroupRole { group: group.to_owned(), role };
    let email = |pattern, role| EmailRole { pattern: EmailPattern::parse(pattern).unwrap(), role };
    SsoSettings {
        issuer: String::from("https://id.example.org"),
        ca_file: None,
        audiences: Vec::new(),
        client_id: None,
        client_secret_file: None,
        scopes: Vec::new(),
        algorithms: Vec::new(),
        group_roles: vec![group("ops", Operate), group("all", Monitor), group("42", Read)],
        email_roles: vec![email("kim@example.org", Admin), email("@example.org", Read)],
        groups_claim: String::from("groups"),
        public_url: None,
        session_lifetime: Duration::ZERO,
    }
}

fn role_of(token: &Value, settings: &SsoSettings) -> Option<TokenRole> {
    PersonClaims::of_token(token).person(settings).ok().map(|person| person.role)
}

#[test]
fn a_star_in_a_group_is_no_wildcard_and_gets_a_warning() {
    let mut settings = settings();
    assert_eq!(settings.warnings(), [""; 0]);
    settings.group_roles = vec![GroupRole { group: String::from("*"), role: Read }];
    assert_eq!(role_of(&json!({ "groups": ["ops"] }), &settings), None);
    assert_eq!(
        settings.warnings(),
        ["--oidc-role: `*` is not a wildcard; the rule matches only a group that is called `*`"]
    );
}

#[test]
fn groups_are_found_as_providers_write_them() {
    let client_roles =
        json!({ "resource_access": { "ops": {}, "ops.example.org": { "roles": ["ops"] } } });
    for (token, groups_claim, expected) in [
        (json!({ "groups": ["all", "ops"] }), "groups", Some(Operate)),
        (json!({ "groups": "ops" }), "groups", Some(Operate)),
        (json!({ "groups": [42, null] }), "groups", Some(Read)),
        (json!({ "groups": { "ops": { "1": "x" } } }), "groups", Some(Operate)),
        (json!({ "groups": { "ops": false, "42": {}, "all": true } }), "groups", Some(Monitor)),
        (json!({ "realm_access": { "roles": ["ops"] } }), "realm_access.roles", Some(Operate)),
        (json!({ "https://example.org/g": ["ops"] }), "https://example.org/g", Some(Operate)),
        (client_roles, "resource_access.ops.example.org.roles", Some(Operate)),
        (json!({ "groups": ["devops"] }), "groups", None),
        (json!({ "groups": "no ops" }), "groups", None),
        (json!({ "roles": ["ops"] }), "groups", None),
    ] {
        let settings = SsoSettings { groups_claim: groups_claim.to_owned(), ..settings() };
        assert_eq!(role_of(&token, &settings), expected, "{token}");
    }
}

#[test]
fn only_a_verified_address_gives_a_role() {
    for (address, is_verified, expected) in [
        ("Kim@Example.org", json!(true), Some(Admin)),
        ("otto@example.org", json!("true"), Some(Read)),
        ("\u{212a}im@example.org", json!(true), Some(Read)),
        ("kim@example.org", json!(false), None),
        ("kim@example.org", json!("false"), None),
        ("kim@example.org", Value::Null, None),
        ("kim@sub.example.org", json!(true), None),
        ("kim@notexample.org", json!(true), None),
        ("kim@example.org@other.example", json!(true), None),
        ("example.org", json!(true), None),
    ] {
        let token = json!({ "email": address, "email_verified": is_verified });
        assert_eq!(role_of(&token, &settings()), expected, "{token}");
    }
}

#[test]
fn at_google_a_domain_counts_only_for_the_accounts_of_its_workspace() {
    let settings = SsoSettings { issuer: GOOGLE_ISSUER.to_owned(), ..settings() };
    for (hosted_domain, expected) in
        [(Some("example.org"), Some(Read)), (Some("other.example"), None), (None, None)]
    {
        let token =
            json!({ "email": "otto@example.org", "email_verified": true, "hd": hosted_domain });
        assert_eq!(role_of(&token, &settings), expected, "{token}");
    }
}

#[test]
fn at_google_a_private_account_gets_no_role_for_a_borrowed_address() {
    let mut settings = SsoSettings { issuer: GOOGLE_ISSUER.to_owned(), ..settings() };
    let pattern = EmailPattern::Address(String::from("kim@gmail.com"));
    settings.email_roles.push(EmailRole { pattern, role: Read });
    for (address, hosted_domain, expected) in [
        ("kim@example.org", Some("example.org"), Some(Admin)),
        ("kim@example.org", None, None),
        ("kim@gmail.com", None, Some(Read)),
    ] {
        let token = json!({ "email": address, "email_verified": true, "hd": hosted_domain });
        assert_eq!(role_of(&token, &settings), expected, "{token}");
    }
}

#[test]
fn userinfo_adds_claims_and_overrides_none() {
    let role_with = |token: Value, userinfo: Value| {
        let claims = PersonClaims { token: &token, userinfo: Some(&Ok(userinfo)) };
        claims.person(&settings()).ok().map(|person| person.role)
    };
    assert_eq!(role_with(json!({ "groups": null }), json!({ "groups": ["ops"] })), Some(Operate));
    assert_eq!(
        role_with(json!({ "groups": ["all"] }), json!({ "groups": ["ops"] })),
        Some(Monitor)
    );
    let other_address = json!({ "email": "eve@other.example", "email_verified": true });
    assert_eq!(role_with(json!({ "email": "kim@example.org" }), other_address), None);
}

#[test]
fn userinfo_is_needed_only_for_claims_that_a_rule_reads() {
    let token = json!({ "groups": [], "email": "kim@example.org" });
    assert!(PersonClaims::of_token(&token).is_incomplete(&settings()));
    let only_groups = SsoSettings { email_roles: Vec::new(), ..settings() };
    assert!(!PersonClaims::of_token(&token).is_incomplete(&only_groups));
}

#[test]
fn a_refusal_names_the_person_and_the_claims() {
    let token = json!({ "sub": 7, "email": "eve@other.example", "email_verified": true, "groups": ["a\nb"] });
    let refusal = PersonClaims::of_token(&token).person(&settings()).unwrap_err();
    assert_eq!(
        refusal.identity,
        Some(Identity { name: "eve@other.example".into(), subject: "7".into() })
    );
    assert_eq!(
        refusal.error.detail(),
        "`eve@other.example` is in no group that has a role on this server: the claim `groups` lists `a b`; the \
         address `eve@other.example` has no role on this server"
    );
}
