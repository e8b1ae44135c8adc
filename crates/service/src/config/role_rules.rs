//! Parses the rules that give roles to the people of an identity provider: `--oidc-role` and `--oidc-email-role`.
//!
//! A flag or a variable can have several rules, separated by commas. But the name of a group from LDAP has commas and
//! equals signs, too: `cn=admin,ou=groups,dc=example,dc=org=read` is one rule, and gives no group the role `admin`.

use arsenal_core::principal::TokenRole;
use arsenal_sso::{EmailPattern, EmailRole, GroupRole};

/// The attribute types with which the parts of a distinguished name begin (RFC 4514).
const LDAP_ATTRIBUTES: [&str; 9] = ["cn", "ou", "dc", "o", "uid", "c", "l", "st", "street"];

/// The roles that a rule can give, for errors.
const ROLES: &str = "with monitor, read, operate or admin";

/// Parses `GROUP=ROLE`. The name of the group may contain commas.
pub(super) fn parse_group_role(text: &str) -> Result<GroupRole, String> {
    // An item of a list in the file arrives unsplit, and `a=admin,b=read` must not become a rule for `a=admin,b`.
    let complete_rules =
        split_group_roles(text).iter().filter(|rule| split_at_role(rule).is_some()).count();
    if complete_rules > 1 {
        return Err(format!("`{text}` has several rules; give each rule an item of its own"));
    }
    match split_at_role(text) {
        Some((group, role)) => Ok(GroupRole { group: group.to_owned(), role }),
        None => Err(format!(
            "`{text}` is not GROUP=ROLE, {ROLES}; a group with commas that is not an LDAP name \
             needs a list in the configuration file"
        )),
    }
}

/// Parses `ADDRESS=ROLE` or `@DOMAIN=ROLE`.
pub(super) fn parse_email_role(text: &str) -> Result<EmailRole, String> {
    let invalid = || format!("`{text}` is not ADDRESS=ROLE or @DOMAIN=ROLE, {ROLES}");
    let (addresses, role) = split_at_role(text).ok_or_else(invalid)?;
    let Some(pattern) = EmailPattern::parse(addresses) else {
        let hint = if addresses.contains('*') {
            "; `*` is not a wildcard, except in `*@DOMAIN`"
        } else {
            ""
        };
        return Err(invalid() + hint);
    };
    Ok(EmailRole { pattern, role })
}

/// Splits a list of rules at its commas, except at the commas in the distinguished name of an LDAP group.
pub(super) fn split_group_roles(text: &str) -> Vec<String> {
    let pieces: Vec<&str> = text.split(',').collect();
    let mut remaining = pieces.as_slice();
    let mut rules = Vec::new();
    while !remaining.is_empty() {
        let (rule, rest) = remaining.split_at(ldap_rule_length(remaining).unwrap_or(1));
        rules.push(rule.join(",").trim().to_owned());
        remaining = rest;
    }
    rules
}

/// Returns the number of pieces that belong to the first rule, if the group of that rule is a distinguished name.
fn ldap_rule_length(pieces: &[&str]) -> Option<usize> {
    if !has_ldap_attribute(pieces.first()?) {
        return None;
    }
    for (index, piece) in pieces.iter().enumerate() {
        let Some((before_role, _)) = split_at_role(piece) else { continue };
        // `dc=org=read` ends a name. `cn=admin` is a part of a name, although `admin` is also a role.
        if before_role.contains('=') {
            return Some(index + 1);
        }
        // `us=read` is a rule of its own. So `cn=read` before it is a rule for a group that is called `cn`.
        if !has_ldap_attribute(piece) {
            return None;
        }
    }
    None
}

/// Returns true if a text begins like a part of a distinguished name, such as `OU=`.
fn has_ldap_attribute(piece: &str) -> bool {
    let Some((attribute, _value)) = piece.split_once('=') else { return false };
    LDAP_ATTRIBUTES.iter().any(|known| known.eq_ignore_ascii_case(attribute.trim()))
}

/// Returns the text before the last equals sign, which must not be empty, and the role after that sign.
fn split_at_role(text: &str) -> Option<(&str, TokenRole)> {
    let (holder, role) = text.rsplit_once('=')?;
    let holder = holder.trim();
    if holder.is_empty() {
        return None;
    }
    Some((holder, TokenRole::parse(role.trim())?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commas_separate_rules_but_not_the_parts_of_an_ldap_name() {
        for rules in [
            &["admins=admin", "ops=operate"][..],
            &["CN=Ops,OU=Groups,DC=example,DC=org=admin", "ops=read"],
            &["ops=read", "cn=admin,ou=groups,dc=example,dc=org=read", "ou=ops,dc=org=admin"],
            &[r"CN=Ops\, EU, OU=Groups=operate", "cn=one=read"],
            &["cn=read", "us=read", "cn=ops,dc=org=admin"],
            &["ops=admn", "dev=read"],
        ] {
            assert_eq!(split_group_roles(&rules.join(",")), rules);
        }
    }

    #[test]
    fn no_rule_for_addresses_matches_everybody() {
        for wrong in
            ["=read", "@=read", "*=read", "*@*=read", "@*.org=read", "example.org=read", "a@b"]
        {
            assert!(parse_email_role(wrong).is_err(), "{wrong}");
        }
        assert!(parse_email_role("ops-*@example.org=read").unwrap_err().contains("not a wildcard"));
        let domain = EmailPattern::Domain(String::from("example.org"));
        assert_eq!(parse_email_role("*@example.org = read").unwrap().pattern, domain);
    }
}
