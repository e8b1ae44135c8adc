//! Copies JSON that has nothing to hide, without building a value of it. Pure.
//!
//! Most arguments have no secret, and fit their schema. [`Secrets::hide`](crate::hiding::Secrets::hide) would leave them as they
//! are, but reads the schema again for each part. [`Shown`] has its verdicts in advance.

use std::fmt;

use serde::{
    Serialize,
    de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor},
};

/// The forms in which a value is shown as it is. Null always is.
#[derive(Debug, Default)]
pub(crate) struct Shown {
    /// True if the value may be a text, a number or a boolean.
    pub(crate) has_scalars: bool,
    /// The items, if the value may be a list.
    pub(crate) items: Option<Box<Self>>,
    /// The fields by their names, if the value may be an object.
    pub(crate) fields: Option<Vec<(String, Self)>>,
}

impl Shown {
    /// Removes the fields with these names, at any depth.
    pub(crate) fn remove_fields(&mut self, names: &[&str]) {
        if let Some(items) = &mut self.items {
            items.remove_fields(names);
        }
        if let Some(fields) = &mut self.fields {
            fields.retain(|(name, _)| !names.contains(&name.as_str()));
            for (_, field) in fields {
                field.remove_fields(names);
            }
        }
    }

    /// Appends JSON to a buffer, without its white space. Returns `None` if it is not JSON, or has a part that is not shown;
    /// the buffer may then end with the parts before that one.
    pub(crate) fn copy(&self, json: &[u8], buffer: &mut Vec<u8>) -> Option<()> {
        let mut reader = serde_json::Deserializer::from_str(str::from_utf8(json).ok()?);
        Copier { shown: self, buffer }.deserialize(&mut reader).ok()?;
        reader.end().ok()
    }
}

/// Writes each part of a value as it is read.
struct Copier<'a> {
    shown: &'a Shown,
    buffer: &'a mut Vec<u8>,
}

impl Copier<'_> {
    fn scalar<E: Error>(self, value: &(impl Serialize + ?Sized)) -> Result<(), E> {
        if !self.shown.has_scalars {
            return Err(not_shown());
        }
        serde_json::to_writer(self.buffer, value).map_err(E::custom)
    }
}

/// Appends a text that needs no escapes.
fn push_quoted(buffer: &mut Vec<u8>, text: &str) {
    buffer.push(b'"');
    buffer.extend_from_slice(text.as_bytes());
    buffer.push(b'"');
}

/// Ends a list or an object, each of whose parts was followed by a comma.
pub(crate) fn close(buffer: &mut Vec<u8>, bracket: u8) {
    buffer.pop_if(|last| *last == b',');
    buffer.push(bracket);
}

#[cold]
fn not_shown<E: Error>() -> E {
    E::custom("a part is not shown")
}

impl<'de> DeserializeSeed<'de> for Copier<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Copier<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("JSON")
    }

    fn visit_unit<E: Error>(self) -> Result<(), E> {
        self.buffer.extend_from_slice(b"null");
        Ok(())
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<(), E> {
        self.scalar(&value)
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<(), E> {
        self.scalar(&value)
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<(), E> {
        self.scalar(&value)
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<(), E> {
        self.scalar(&value)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<(), E> {
        self.scalar(text)
    }

    /// The reader lends only texts that have no escapes.
    fn visit_borrowed_str<E: Error>(self, text: &'de str) -> Result<(), E> {
        if !self.shown.has_scalars {
            return Err(not_shown());
        }
        push_quoted(self.buffer, text);
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        let shown = self.shown.items.as_deref().ok_or_else(not_shown::<A::Error>)?;
        self.buffer.push(b'[');
        while list.next_element_seed(Copier { shown, buffer: self.buffer })?.is_some() {
            self.buffer.push(b',');
        }
        close(self.buffer, b']');
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
        let fields = self.shown.fields.as_deref().ok_or_else(not_shown::<A::Error>)?;
        self.buffer.push(b'{');
        while let Some(name) = object.next_key::<&str>()? {
            let field = fields.iter().find(|(known, _)| known == name);
            let (_, shown) = field.ok_or_else(not_shown::<A::Error>)?;
            push_quoted(self.buffer, name);
            self.buffer.push(b':');
            object.next_value_seed(Copier { shown, buffer: self.buffer })?;
            self.buffer.push(b',');
        }
        close(self.buffer, b'}');
        Ok(())
    }
}
