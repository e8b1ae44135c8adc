//! Reads a long list of JSON that is sent in batches. Its items stay text: as values, they would take ten times the memory.

use std::fmt;

use arsenal_core::sizes::check_json;
use serde::{
    Deserializer as _,
    de::{DeserializeSeed, Error as _, MapAccess, SeqAccess, Visitor},
};
use serde_json::{Map, Value, value::RawValue};

use super::{
    exact,
    file::{Content, is_item},
};
use crate::catalogue::Parameter;

/// The size of a text from which on its list is long.
const LONG_FROM: usize = 1 << 20;

/// Maximum number of items.
const ITEMS_MAX: usize = 1_000_000;

/// Maximum number of other fields beside the list.
const FIELDS_MAX: usize = 100;

/// Reads an object with the list, the list alone, or one item on each line. Returns `None` for a short text, and for one
/// that is none of these.
pub(super) fn read(text: &str, list: &Parameter) -> Option<Result<Content, String>> {
    if text.len() < LONG_FROM {
        return None;
    }
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<&RawValue>().peekable();
    let first = values.next()?.ok()?;
    let mut found = Found { list: &list.name, fields: Vec::new(), items: Vec::new() };
    let read = if values.peek().is_some() {
        is_item(&value_of(first).ok()?, list).then_some(())?;
        let mut all = [Ok(first)].into_iter().chain(values);
        all.try_for_each(|item| found.add(item?))
    } else if first.get().starts_with(['[', '{']) {
        serde_json::Deserializer::from_str(first.get()).deserialize_any(&mut found)
    } else {
        return None;
    };
    if read.is_ok() && found.items.is_empty() {
        return None;
    }
    Some(read.map_err(|error| error.to_string()).and_then(|()| found.into_content()))
}

/// Parses a part of the file, and checks it as the whole of a short one would be.
pub(super) fn value_of(json: &RawValue) -> Result<Value, String> {
    check_json(json.get().as_bytes()).map_err(|error| error.to_string())?;
    exact::json(json.get()).map_err(|error| error.to_string())
}

/// The parts of the file.
struct Found<'a> {
    list: &'a str,
    fields: Vec<(String, &'a RawValue)>,
    items: Vec<&'a RawValue>,
}

impl<'a> Found<'a> {
    fn add<E: serde::de::Error>(&mut self, item: &'a RawValue) -> Result<(), E> {
        if self.items.len() == ITEMS_MAX {
            return Err(E::custom(format!("the file has more than {ITEMS_MAX} {}", self.list)));
        }
        self.items.push(item);
        Ok(())
    }

    fn into_content(self) -> Result<Content, String> {
        let mut fields = Map::new();
        if self.fields.iter().map(|(_, json)| json.get().len()).sum::<usize>() > LONG_FROM {
            return Err(format!("the fields beside `{}` have more than 1 MiB", self.list));
        }
        for (name, json) in self.fields {
            let value = value_of(json).map_err(|why| format!("`{name}`: {why}"))?;
            if fields.insert(name.clone(), value).is_some() {
                return Err(exact::twice(&name));
            }
        }
        let compact = |(position, json)| {
            let value = value_of(json).map_err(|why| format!("item {position}: {why}"))?;
            serde_json::value::to_raw_value(&value).map_err(|error| error.to_string())
        };
        let items = self.items.into_iter().enumerate().map(compact).collect::<Result<_, _>>()?;
        Ok(Content { value: fields.into(), long_list: Some(items) })
    }
}

impl<'de> DeserializeSeed<'de> for &mut Found<'de> {
    type Value = ();

    fn deserialize<D: serde::Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de> Visitor<'de> for &mut Found<'de> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "a list of {}", self.list)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while let Some(item) = items.next_element()? {
            self.add(item)?;
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        let mut has_list = false;
        while let Some(name) = fields.next_key::<String>()? {
            if self.fields.len() == FIELDS_MAX {
                return Err(A::Error::custom(format!(
                    "the file has more than {FIELDS_MAX} fields"
                )));
            }
            if name != self.list {
                self.fields.push((name, fields.next_value()?));
            } else if std::mem::replace(&mut has_list, true) {
                return Err(A::Error::custom(exact::twice(&name)));
            } else {
                fields.next_value_seed(&mut *self)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn content(text: &str) -> Option<Result<(Value, usize), String>> {
        let (name, batch_key) = (String::from("records"), vec![String::from("name")]);
        let read = read(text, &Parameter { name, batch_key, ..Parameter::default() })?;
        Some(read.map(|content| (content.value, content.long_list.unwrap().len())))
    }

    #[test]
    fn each_form_of_a_long_list_has_the_same_items() {
        let items = vec![r#"{ "name": "a child with a long name" }"#; 40_000];
        let (list, lines) = (format!("[{}]", items.join(",")), items.join("\r\n"));
        for text in [&list, &lines] {
            assert_eq!(content(text), Some(Ok((json!({}), 40_000))));
        }
        let object = format!(r#"{{"records": {list}, "replace": true}}"#);
        assert_eq!(content(&object), Some(Ok((json!({ "replace": true }), 40_000))));
        let twice = format!("{lines}\n{}", r#"{"name": "a", "name": "b"}"#);
        assert!(content(&twice).unwrap().unwrap_err().starts_with("item 40000: the key `name`"));
        assert_eq!(content(r#"[{"name": "short"}]"#), None);
    }
}
