//! Names that the generated files use.

pub(crate) use std::{collections::BTreeMap, fmt::Display};

use serde::de::DeserializeOwned;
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

/// Converts a released type to and from its successor of the same name.
macro_rules! successor {
    ($name:ident) => {
        impl From<super::$name> for $name {
            #[inline]
            fn from(released: super::$name) -> Self {
                through_json(&released)
            }
        }

        impl From<$name> for super::$name {
            #[inline]
            fn from(successor: $name) -> Self {
                through_json(&successor)
            }
        }
    };
}

pub(crate) use successor;

/// Converts as if a server had sent the value: unknown fields are left out, and unknown values are `Other`.
pub(crate) fn through_json<To: DeserializeOwned>(value: &impl Serialize) -> To {
    let converted = serde_json::to_value(value).and_then(serde_json::from_value);
    converted.expect("both types read the same JSON, whose numbers are finite")
}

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
    fn a_released_type_converts_to_and_from_its_successor() {
        let json = json!({ "id": "1", "by": "ann", "until_ms": 5, "code": "from_a_later_release" });
        let successor = open::Silence::deserialize(&json).unwrap();
        let released = Silence::from(successor.clone());
        assert_eq!(released.code, Some(FindingCode::Other(String::from("from_a_later_release"))));
        assert_eq!(open::Silence::from(released), successor);
        assert_eq!(open::Series::from(Series::Load), open::Series::Load);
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
