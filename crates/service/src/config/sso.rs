//! Parses the settings of single sign-on, whose keys begin with `oidc-`.

use std::{path::PathBuf, time::Duration};

use arsenal_http::sessions::{SESSION_LIFETIME, read_client_secret};
use arsenal_sso::{SsoSettings, check_address, parse_algorithm};

use super::{
    public_url,
    role_rules::{parse_email_role, parse_group_role, split_group_roles},
};
use crate::settings::{
    Settings,
    values::{PATH, duration, path},
};

/// The description of a valid `--oidc-algorithm`, for errors.
const ALGORITHM: &str = "an algorithm with public keys, such as RS256, PS256, ES256 or EdDSA";

/// The description of a valid `--oidc-public-url`, for errors.
const PUBLIC_URL: &str = "an address such as https://ops.example.org";

/// The scopes that clients always request: for an ID token, the user name and the e-mail address.
const STANDARD_SCOPES: [&str; 3] = ["openid", "profile", "email"];

/// Returns the settings of single sign-on, or `None` if the server has no identity provider.
pub(super) fn parse(settings: &mut Settings) -> Option<SsoSettings> {
    let issuer = settings.one_explained("oidc-issuer", issuer);
    let scopes = scopes(settings);
    let session_lifetime = settings.one("oidc-session", "a duration from 1m to 12h", |text| {
        duration(text).filter(|time| (Duration::from_secs(60)..=SESSION_LIFETIME).contains(time))
    });
    let sso = SsoSettings {
        issuer: issuer.unwrap_or_default(),
        ca_file: settings.one("oidc-ca-file", PATH, path),
        audiences: settings.list("oidc-audience", "an audience", non_empty),
        client_id: settings.one("oidc-client-id", "an id", non_empty),
        client_secret_file: settings.one_explained("oidc-client-secret-file", client_secret_file),
        scopes,
        algorithms: settings.list("oidc-algorithm", ALGORITHM, parse_algorithm),
        group_roles: settings.list_with_commas("oidc-role", split_group_roles, parse_group_role),
        email_roles: settings.list_explained("oidc-email-role", parse_email_role),
        groups_claim: settings
            .one("oidc-groups-claim", "a name", non_empty)
            .unwrap_or_else(|| "groups".into()),
        public_url: settings.one("oidc-public-url", PUBLIC_URL, public_url),
        session_lifetime: session_lifetime.unwrap_or(SESSION_LIFETIME),
    };

    let has_issuer = settings.has("oidc-issuer");
    // An empty list in the file is no rule.
    let has_items = |key| settings.items(key).is_some_and(|(_, items)| !items.is_empty());
    let has_roles = has_items("oidc-role") || has_items("oidc-email-role");
    let has_audience = settings.has("oidc-client-id") || has_items("oidc-audience");
    let has_secret = settings.has("oidc-client-secret-file");
    let has_client = settings.has("oidc-client-id");
    if !has_issuer && !has_roles && !has_audience && !has_secret {
        return None;
    }
    let mut require = |is_set: bool, flags: &str| {
        if !is_set {
            settings.refuse(format!("single sign-on also needs {flags}"));
        }
    };
    require(has_issuer, "--oidc-issuer");
    require(has_roles, "--oidc-role or --oidc-email-role");
    if has_secret {
        require(has_client, "--oidc-client-id, the client to which the secret belongs");
    } else {
        require(has_audience, "--oidc-client-id or --oidc-audience");
    }
    Some(sso)
}

/// Parses the address of the provider. The address of its discovery document is accepted, too.
fn issuer(text: &str) -> Result<String, String> {
    let address = text.trim_end_matches("/.well-known/openid-configuration");
    check_address(address).map_err(|error| error.to_string())?;
    Ok(address.to_owned())
}

/// Parses the path of the client secret. The file is read, so that an unusable secret stops the start, not a sign-in.
fn client_secret_file(text: &str) -> Result<PathBuf, String> {
    let file = path(text).ok_or_else(|| format!("`{text}` is not {PATH}"))?;
    read_client_secret(&file)?;
    Ok(file)
}

/// Returns the standard scopes, followed by the further scopes of `--oidc-scope`.
fn scopes(settings: &mut Settings) -> Vec<String> {
    // The scopes are sent in quotes in `WWW-Authenticate`, and RFC 6749 allows no other characters.
    let is_allowed = |byte: u8| matches!(byte, b' '..=b'~') && !b"\"\\,".contains(&byte);
    let values = settings.list("oidc-scope", "a scope", |text| {
        text.bytes().all(is_allowed).then(|| text.to_owned())
    });
    let mut scopes = Vec::from(STANDARD_SCOPES.map(String::from));
    // The manuals of providers separate scopes with spaces.
    for scope in values.iter().flat_map(|value| value.split_whitespace()) {
        if !scopes.iter().any(|earlier| earlier == scope) {
            scopes.push(scope.to_owned());
        }
    }
    scopes
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

#[cfg(test)]
mod tests {
    use arsenal_core::principal::TokenRole;
    use arsenal_sso::GroupRole;

    use super::*;
    use crate::{
        config::samples::{flags, load},
        settings::Flags,
    };

    /// Returns flags with a provider and a client, but without rules.
    fn provider_flags() -> Flags {
        flags().with("oidc-issuer", "https://id.example.org").with("oidc-client-id", "arsenal")
    }

    /// Returns the settings for a configuration file with this content, or the error.
    fn from_file(content: &str) -> Result<SsoSettings, String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, content).unwrap();
        let flags = provider_flags().with("config", file.path().to_str().unwrap());
        load(flags, &[]).map(|config| config.sso.unwrap()).map_err(|error| error.to_string())
    }

    #[test]
    fn an_ldap_group_is_the_same_in_a_flag_a_variable_and_the_file() {
        for group in [
            "CN=Ops,OU=Groups,DC=example,DC=org",
            "cn=admin,ou=groups,dc=example,dc=org",
            "ou=ops,dc=example,dc=org",
        ] {
            let rule = format!("{group}=read");
            let sources = [
                load(provider_flags().with("oidc-role", &rule), &[]).unwrap().sso.unwrap(),
                load(provider_flags(), &[("ARSENAL_OIDC_ROLE", &rule)]).unwrap().sso.unwrap(),
                from_file(&format!("oidc-role = '{rule}'")).unwrap(),
                from_file(&format!("oidc-role = ['{rule}']")).unwrap(),
            ];
            for settings in sources {
                assert_eq!(
                    settings.group_roles,
                    [GroupRole { group: group.into(), role: TokenRole::Read }]
                );
            }
        }
    }

    #[test]
    fn a_rule_in_a_list_of_the_file_keeps_its_commas() {
        let settings =
            from_file("oidc-role = ['Sales, EU=read', 'a=admin,b=read']\noidc-audience = ['x,y']")
                .unwrap();
        let groups: Vec<&str> =
            settings.group_roles.iter().map(|rule| rule.group.as_str()).collect();
        assert_eq!(groups, ["Sales, EU", "a", "b"]);
        assert_eq!(settings.audiences, ["x", "y"], "only the names of groups have commas");
    }

    #[test]
    fn settings_that_cannot_work_are_refused() {
        let with_rule = || provider_flags().with("oidc-role", "ops=read");
        for (flags, expected) in [
            (provider_flags(), "also needs --oidc-role or --oidc-email-role"),
            (provider_flags().with("oidc-role", ""), "--oidc-role: is empty"),
            (
                provider_flags().with("oidc-role", "ops=admn,dev=read"),
                "`ops=admn` is not GROUP=ROLE",
            ),
            (with_rule().without("oidc-client-id").with("oidc-client-id", ""), "is not an id"),
            (with_rule().with("oidc-groups-claim", ""), "is not a name"),
            (with_rule().with("oidc-scope", "a\"b"), "is not a scope"),
            (
                with_rule().with("oidc-client-secret-file", "/missing"),
                "--oidc-client-secret-file: ",
            ),
        ] {
            let error = load(flags, &[]).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
        assert!(from_file("oidc-role = []").unwrap_err().contains("also needs --oidc-role"));
    }
}
