//! The address of a process in a request: its id, its name, or its name and node.

use std::{borrow::Cow, fmt, str::FromStr};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

use super::{InvalidProcessName, ProcessId, ProcessName};
use crate::{
    extensions::{CHECKS_ITSELF, VALUES},
    name::NodeName,
};

/// The address of one process of the cluster: `a.1763939212345.42`, `counter`, or `counter@a` if
/// several nodes have a process of that name.
///
/// Only the text decides how an address is read, not the current members: if the part after the
/// last `@` is spelled like a node name, it is one. A process name that itself ends like that needs
/// its node: `mail@home@a` is the process `mail@home` on node `a`, and `mail@home` is the process
/// `mail` on node `home`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessAddress {
    /// The id of the actor, which is never reused.
    Id(ProcessId),
    /// The name of the process, on any node.
    Name(ProcessName),
    /// The name of the process, on this node.
    NameOn(ProcessName, NodeName),
}

/// A text that is not the address of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidProcessAddress(InvalidProcessName);

impl fmt::Display for InvalidProcessAddress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(as_name) = self;
        write!(
            formatter,
            "is neither an actor id, `<node>.<generation>.<local>`, nor a name: {as_name}"
        )
    }
}

impl std::error::Error for InvalidProcessAddress {}

impl fmt::Display for ProcessAddress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Id(id) => id.fmt(formatter),
            Self::Name(name) => name.fmt(formatter),
            Self::NameOn(name, node) => write!(formatter, "{name}@{node}"),
        }
    }
}

impl FromStr for ProcessAddress {
    type Err = InvalidProcessAddress;

    fn from_str(text: &str) -> Result<Self, InvalidProcessAddress> {
        if let Ok(id) = text.parse() {
            return Ok(Self::Id(id));
        }
        let with_node = text
            .rsplit_once('@')
            .and_then(|(name, node)| Some(Self::NameOn(name.parse().ok()?, node.parse().ok()?)));
        match with_node {
            Some(address) => Ok(address),
            None => text.parse().map(Self::Name).map_err(InvalidProcessAddress),
        }
    }
}

impl Serialize for ProcessAddress {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for ProcessAddress {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Cow::<'de, str>::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

impl JsonSchema for ProcessAddress {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "ProcessAddress".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "string",
            "minLength": 1,
            // The longest process name, `@`, and the longest node name.
            "maxLength": 256 + 1 + 63,
            CHECKS_ITSELF: true,
            VALUES: "process.list",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns `id`, or the name in angle brackets, followed by the node if the text has one.
    fn read(text: &str) -> String {
        match text.parse().unwrap() {
            ProcessAddress::Id(_) => String::from("id"),
            ProcessAddress::Name(name) => format!("<{name}>"),
            ProcessAddress::NameOn(name, node) => format!("<{name}> {node}"),
        }
    }

    #[test]
    fn the_spelling_says_what_is_meant() {
        for (text, meant) in [
            ("a.1.2", "id"),
            ("counter", "<counter>"),
            ("a.1", "<a.1>"),
            ("counter@a", "<counter> a"),
            ("mail@home@a", "<mail@home> a"),
            ("mail@Home", "<mail@Home>"),
            ("Zähler 1/2 %@a-1", "<Zähler 1/2 %> a-1"),
            // Not a valid name and node: the whole text is the name.
            ("@a", "<@a>"),
            ("a@", "<a@>"),
            ("a.1.2@b", "<a.1.2@b>"),
            ("a.1.2@b@b", "<a.1.2@b> b"),
        ] {
            assert_eq!(read(text), meant, "{text}");
            assert_eq!(text.parse::<ProcessAddress>().unwrap().to_string(), text);
        }
    }

    #[test]
    fn the_longest_name_has_room_for_its_node() {
        let name = "x".repeat(256);
        let node = "n".repeat(63);
        assert_eq!(read(&name), format!("<{name}>"));
        assert_eq!(read(&format!("{name}@{node}")), format!("<{name}> {node}"));
        for bad in ["", "a\nb", &format!("{name}x"), &format!("{name}x@a"), "a\n@b"] {
            let error = bad.parse::<ProcessAddress>().unwrap_err().to_string();
            assert!(error.starts_with("is neither an actor id"), "{error}");
        }
    }
}
