//! Names that the generated files use.

pub(crate) use std::{collections::BTreeMap, fmt::Display};

pub(crate) use serde::{Deserialize, Serialize};
pub(crate) use serde_json::Value;

pub(crate) use crate::{Call, Client, Events, Gathered, Method, Page, Request};

/// Reads and writes a text with a few known values. This compiles faster than serde's derive macros.
macro_rules! texts {
    ($name:ident { $($variant:ident = $text:literal,)* }) => {
        impl $name {
            /// Returns the text as it is sent.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $text,)*
                    Self::Other(text) => text,
                }
            }
        }

        impl From<String> for $name {
            fn from(text: String) -> Self {
                match text.as_str() {
                    $($text => Self::$variant,)*
                    _ => Self::Other(text),
                }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.pad(self.as_str())
            }
        }

        impl Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.as_str())
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                String::deserialize(deserializer).map(Self::from)
            }
        }
    };
}

pub(crate) use texts;

/// Returns true for `false` and empty lists, which need not be sent.
pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::generated::*;

    #[test]
    fn answers_of_newer_servers_can_be_read() {
        let newer = json!({ "id": "a-1", "pending": [], "stopped": 1, "new": true });
        assert_eq!(SandboxDeleted::deserialize(newer).unwrap().stopped, 1);

        let known = SortKey::deserialize(json!("busy")).unwrap();
        assert_eq!((&known, known.as_str()), (&SortKey::Busy, "busy"));
        let newer = SortKey::deserialize(json!("new")).unwrap();
        assert_eq!((&newer, newer.as_str()), (&SortKey::Other(String::from("new")), "new"));

        let known = json!({ "kind": "node_forgotten", "node": "a", "new": 1 });
        let expected = Change::NodeForgotten { node: String::from("a") };
        assert_eq!(Change::deserialize(known).unwrap(), expected);
        let newer = json!({ "kind": "new", "node": "a" });
        assert_eq!(Change::deserialize(&newer).unwrap(), Change::Other(newer));
    }

    #[test]
    fn only_what_is_set_is_sent() {
        let query = ProcessListQuery {
            type_: Some(String::from("Counter")),
            include_internal: true,
            ..ProcessListQuery::default()
        };
        let query = Request::get("/x").query_of(&query).path_and_query();
        assert_eq!(query, "/x?include_internal=true&type=Counter");
    }
}
