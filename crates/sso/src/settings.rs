//! The settings of single sign-on. `arsenal-service` reads them from the flags that begin with `--oidc-`.

use std::{path::PathBuf, time::Duration};

use arsenal_core::principal::TokenRole;
use jsonwebtoken::{Algorithm, AlgorithmFamily};

/// The issuer of Google, whose tokens need two special rules: `iss` may lack the scheme, and an address outside of
/// Gmail counts only with the claim `hd`, which names the Workspace that manages the account.
pub(crate) const GOOGLE_ISSUER: &str = "https://accounts.google.com";

/// The settings of single sign-on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SsoSettings {
    /// The address of the provider, which tokens have in the claim `iss`.
    pub issuer: String,
    /// A file with further certificate authorities (PEM) for the connections to the provider.
    pub ca_file: Option<PathBuf>,
    /// The audiences of the access tokens that are accepted. If the list is empty, no access token is accepted.
    pub audiences: Vec<String>,
    /// The id of the client with which the dashboard and the command line sign in.
    pub client_id: Option<String>,
    /// The file with the secret of that client; `None` for a public client.
    pub client_secret_file: Option<PathBuf>,
    /// The scopes that clients request.
    pub scopes: Vec<String>,
    /// The accepted signature algorithms. An empty list stands for RS256.
    pub algorithms: Vec<Algorithm>,
    /// The roles of the members of groups.
    pub group_roles: Vec<GroupRole>,
    /// The roles of verified e-mail addresses, and of their domains.
    pub email_roles: Vec<EmailRole>,
    /// The name of the claim that lists the groups of a person.
    pub groups_claim: String,
    /// The address at which people reach the server, without a final slash.
    pub public_url: Option<String>,
    /// The duration of a session.
    pub session_lifetime: Duration,
}

impl SsoSettings {
    /// Returns a warning for each group whose name looks like a pattern. A group may really have such a name.
    pub(crate) fn warnings(&self) -> Vec<String> {
        let groups = self.group_roles.iter().map(|rule| &rule.group);
        let warning = |group| {
            format!(
                "--oidc-role: `*` is not a wildcard; the rule matches only a group that is called `{group}`"
            )
        };
        groups.filter(|group| group.contains('*')).map(warning).collect()
    }
}

/// A rule that gives a role to the members of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupRole {
    /// The name of the group, exactly as the provider writes it.
    pub group: String,
    /// The role of the members.
    pub role: TokenRole,
}

/// A rule that gives a role to the people with a verified e-mail address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmailRole {
    /// The addresses to which the rule applies.
    pub pattern: EmailPattern,
    /// The role of the people with these addresses.
    pub role: TokenRole,
}

/// A set of e-mail addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EmailPattern {
    /// This address alone.
    Address(String),
    /// All addresses at exactly this domain, without its subdomains.
    Domain(String),
}

impl EmailPattern {
    /// Parses `ada@example.org`, or a domain as `@example.org` or `*@example.org`. There are no other wildcards.
    pub fn parse(text: &str) -> Option<Self> {
        let is_plain = |part: &str| {
            let is_special =
                |character: char| character.is_whitespace() || "@*,".contains(character);
            !part.is_empty() && !part.contains(is_special)
        };
        match text.split_once('@')? {
            ("" | "*", domain) if is_plain(domain) => Some(Self::Domain(domain.to_owned())),
            (mailbox, domain) if is_plain(mailbox) && is_plain(domain) => {
                Some(Self::Address(text.to_owned()))
            }
            _ => None,
        }
    }
}

/// Parses the name of a signature algorithm with public keys, in any case.
///
/// Algorithms with a shared secret (HMAC) are refused, because everybody who can verify such a token can also sign one.
pub fn parse_algorithm(name: &str) -> Option<Algorithm> {
    // `EdDSA` is the only name with lower-case letters.
    let standard_name = name.to_ascii_uppercase().replace("EDDSA", "EdDSA");
    let algorithm: Algorithm = standard_name.parse().ok()?;
    let has_shared_secret = AlgorithmFamily::Hmac.algorithms().contains(&algorithm);
    (!has_shared_secret).then_some(algorithm)
}
