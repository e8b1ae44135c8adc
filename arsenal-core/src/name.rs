//! Names of nodes, checked once when they are parsed.

use std::{borrow::Cow, fmt, str::FromStr, sync::Arc};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize};

use crate::extensions::{CHECKS_ITSELF, VALUES};

/// The name of a node: `[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?`.
///
/// Cheap to clone. Parsing is the only way to create one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeName(Arc<str>);

/// Maximum length of a name: that of a DNS label.
const NODE_NAME_BYTES_MAX: usize = 63;

/// The text between the names of a node and the number of a node that it starts for a sandbox.
const FOR_SANDBOX: &str = "-sandbox-";

impl NodeName {
    /// Returns the valid name that is most like the name of a program, for a node without a cluster.
    #[doc(hidden)]
    pub fn like(program: &str) -> Self {
        let words = program.split(|letter: char| !letter.is_ascii_alphanumeric());
        let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
        let name = name.to_ascii_lowercase().parse().or_else(|_| "service".parse());
        name.expect("the default is a valid name")
    }

    /// Returns the name as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the name of a node that this one starts for a sandbox alone; `None` if it would be too long. Both need
    /// the same certificate.
    pub fn for_sandbox(&self, number: u32) -> Option<Self> {
        format!("{}{FOR_SANDBOX}{number:08x}", self.0).parse().ok()
    }

    /// Returns the node that started this one for a sandbox, if its name says so.
    pub fn sandbox_host(&self) -> Option<Self> {
        let (host, digits) = self.0.rsplit_once(FOR_SANDBOX)?;
        let is_number = digits.len() == 8 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
        if is_number { host.parse().ok() } else { None }
    }

    /// Joins names for a sentence: `a, b, c`.
    pub fn listed<'a, Names: ?Sized>(names: &'a Names) -> String
    where
        &'a Names: IntoIterator<Item = &'a Self>,
    {
        names.into_iter().map(Self::as_str).collect::<Vec<_>>().join(", ")
    }
}

/// Returns true for 1 to 63 letters, digits, `-`, `_` and `.`, with a letter or digit at both ends: a Kubernetes label.
#[doc(hidden)]
pub fn is_cluster_name(text: &str) -> bool {
    let is_edge = |letter: char| letter.is_ascii_alphanumeric();
    text.len() <= NODE_NAME_BYTES_MAX
        && text.starts_with(is_edge)
        && text.ends_with(is_edge)
        && text.chars().all(|letter| is_edge(letter) || "-_.".contains(letter))
}

impl FromStr for NodeName {
    type Err = InvalidNodeName;

    fn from_str(text: &str) -> Result<Self, InvalidNodeName> {
        let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
        let bytes = text.as_bytes();
        let edges_are_plain = bytes.first().copied().is_some_and(is_plain)
            && bytes.last().copied().is_some_and(is_plain);
        if edges_are_plain
            && bytes.len() <= NODE_NAME_BYTES_MAX
            && bytes.iter().all(|byte| is_plain(*byte) || *byte == b'-')
        {
            Ok(Self(text.into()))
        } else {
            Err(InvalidNodeName)
        }
    }
}

impl fmt::Display for NodeName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for NodeName {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

impl JsonSchema for NodeName {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "NodeName".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "string",
            "pattern": "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$",
            CHECKS_ITSELF: true,
            VALUES: "cluster.topology",
        })
    }
}

/// The error for a text that is not the name of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidNodeName;

impl fmt::Display for InvalidNodeName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(
            "is not a node name: 1 to 63 of a-z, 0-9 and `-`, not starting or ending with `-`",
        )
    }
}

impl std::error::Error for InvalidNodeName {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_a_lower_case_label() {
        let long = "a".repeat(63);
        for good in ["a", "node-1", "0", "a--b", &long] {
            assert!(good.parse::<NodeName>().is_ok(), "{good}");
        }
        let longer = "a".repeat(64);
        for bad in ["", "-", "a-", "-a", "A", "a.b", "ä", "a b", &longer] {
            assert!(bad.parse::<NodeName>().is_err(), "{bad}");
        }
    }

    #[test]
    fn a_node_for_a_sandbox_names_its_host() {
        let host: NodeName = "node-1".parse().unwrap();
        let node = host.for_sandbox(0xab).unwrap();
        assert_eq!((node.as_str(), node.sandbox_host()), ("node-1-sandbox-000000ab", Some(host)));
        assert_eq!("a".repeat(47).parse::<NodeName>().unwrap().for_sandbox(1), None);
        for other in ["a", "a-sandbox-1", "a-sandbox-000000xy"] {
            assert_eq!(other.parse::<NodeName>().unwrap().sandbox_host(), None, "{other}");
        }
    }
}
