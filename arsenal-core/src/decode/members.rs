//! An object in a query, in the style `deepObject` of OpenAPI: `labels[team]=a&labels[tier]=b`.

use std::vec;

use serde::de::{DeserializeSeed, MapAccess};

use super::{
    encoding::{Encoding, decoded},
    query::pairs,
    text::{TextError, Texts},
};
use crate::limits::QUERY_MEMBERS_MAX;

/// Returns `key` if a decoded name is `object[key]`.
pub(super) fn key_of<'a>(name: &'a str, object: &str) -> Option<&'a str> {
    let key = name.strip_prefix(object)?.strip_prefix('[')?.strip_suffix(']')?;
    // Brackets may end the name of a list: `filter[tags][]`. They do not nest objects.
    let key = key.strip_suffix("][").unwrap_or(key);
    (!key.is_empty() && !key.contains(['[', ']'])).then_some(key)
}

/// A member of an object in a query.
pub(super) struct Member<'a> {
    /// The decoded name of its pairs.
    name: String,
    pub(super) key: String,
    /// The first value, still encoded.
    first: &'a str,
    is_repeated: bool,
}

impl Member<'_> {
    /// Returns all values of the member.
    pub(super) fn texts<'a>(&'a self, query: &'a str) -> Texts<'a> {
        Texts::of_query(self.first, self.is_repeated, query, &self.name)
    }
}

/// Returns the members of an object, each once.
pub(super) fn find<'a>(query: &'a str, object: &str) -> Result<Vec<Member<'a>>, TextError> {
    let mut members: Vec<Member<'_>> = Vec::new();
    for (raw, first) in pairs(query) {
        let Some(name) = decoded(raw, Encoding::Query) else { continue };
        let Some(key) = key_of(&name, object).map(str::to_owned) else { continue };
        if let Some(earlier) = members.iter_mut().find(|member| member.name == name) {
            earlier.is_repeated = true;
        } else if members.len() == QUERY_MEMBERS_MAX {
            return Err(TextError::Other(format!("has more than {QUERY_MEMBERS_MAX} members")));
        } else {
            members.push(Member { name: name.into_owned(), key, first, is_repeated: false });
        }
    }
    Ok(members)
}

/// The members of an object while serde reads them.
pub(super) struct Members<'a> {
    query: &'a str,
    rest: vec::IntoIter<Member<'a>>,
    /// The member whose key was read last.
    current: Option<Member<'a>>,
}

impl<'a> Members<'a> {
    pub(super) fn of(query: &'a str, object: &str) -> Result<Self, TextError> {
        Ok(Self { query, rest: find(query, object)?.into_iter(), current: None })
    }
}

impl<'de> MapAccess<'de> for Members<'_> {
    type Error = TextError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, TextError> {
        self.current = self.rest.next();
        let Some(member) = &self.current else { return Ok(None) };
        let key = seed.deserialize(Texts::one(&member.key, Encoding::Plain));
        key.map(Some).map_err(|error| TextError::Other(format!("key `{}`: {error}", member.key)))
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, TextError> {
        let member = self.current.as_ref().expect("serde reads a key before its value");
        let value = seed.deserialize(member.texts(self.query));
        value.map_err(|error| TextError::Other(format!("`{}` {error}", member.key)))
    }
}
