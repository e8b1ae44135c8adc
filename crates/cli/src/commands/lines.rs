//! Shows the mistakes of a file at their lines.
//!
//! The server checks a value, and names each mistake by a JSON pointer. Only the command has the text of
//! the file. So it parses the text a second time, into an [`Outline`] that has the line of each key and
//! item.

use std::{fmt, path::Path};

use arsenal_core::{lean::SharedSort as _, lookalikes::Lookalike};
use serde::{
    Deserialize, Deserializer,
    de::{IgnoredAny, MapAccess, SeqAccess, Visitor},
};
use serde_json::Value;
use serde_saphyr::Spanned;
use toml::de::{DeTable, DeValue};

use super::file::{FILE_SIZE_FACTOR, read_with_text};
use crate::{error::Failure, harmless::plain};

/// Maximum size of a file. An experiment has at most 256 KiB as JSON.
const FILE_BYTES_MAX: usize = (256 << 10) * FILE_SIZE_FACTOR;

/// A file in JSON, YAML or TOML, with the text that is needed to find the lines of its mistakes.
#[derive(Clone, Debug)]
pub struct Document {
    /// The content of the file.
    pub value: Value,
    /// The path of the file, as the user has typed it.
    name: String,
    /// The text of the file.
    text: String,
}

impl Document {
    /// Reads a file; `-` is standard input.
    pub fn read(file: &Path) -> Result<Self, Failure> {
        Self::read_at_most(file, FILE_BYTES_MAX)
    }

    /// Reads a file that may have at most this number of bytes.
    pub(super) fn read_at_most(file: &Path, bytes_max: usize) -> Result<Self, Failure> {
        let (value, text) = read_with_text(file, bytes_max)?;
        Ok(Self::new(file, value, text))
    }

    /// Creates the document of a file that has been read.
    pub(super) fn new(file: &Path, value: Value, text: String) -> Self {
        Self { value, name: file.display().to_string(), text }
    }

    /// Returns true if the text of the file is JSON.
    pub(super) fn is_json(&self) -> bool {
        serde_json::from_str::<IgnoredAny>(&self.text).is_ok()
    }

    /// Returns a failure that lists mistakes in the order of their lines. Each mistake is a JSON pointer
    /// into the content, and a message.
    pub fn refuse(&self, mistakes: &[(&str, &str)]) -> Failure {
        let mut lines = vec![Self::headline(mistakes.len())];
        lines.extend(self.rows(mistakes));
        Failure::usage(lines.join("\n"))
    }

    /// Returns the first line of the message about this number of mistakes.
    pub(super) fn headline(count: usize) -> String {
        let plural = if count == 1 { "" } else { "s" };
        format!("{count} mistake{plural}; nothing ran")
    }

    /// Returns one row for each mistake, in the order of their lines.
    pub(super) fn rows(&self, mistakes: &[(&str, &str)]) -> Vec<String> {
        let outline = Outline::of(&self.text);
        let mut located: Vec<LocatedMistake<'_>> = mistakes
            .iter()
            .map(|&(pointer, message)| LocatedMistake {
                line: outline.line(pointer),
                pointer,
                message,
            })
            .collect();
        located.shared_sort();
        located.iter().map(|mistake| mistake.row(self)).collect()
    }
}

/// A mistake with its line. Mistakes are ordered by line, those without a line first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct LocatedMistake<'a> {
    /// The line, from 1; `None` if the mistake concerns the whole file, or a missing key at its top.
    line: Option<u64>,
    /// The JSON pointer to the wrong value.
    pointer: &'a str,
    /// The description of the mistake.
    message: &'a str,
}

impl LocatedMistake<'_> {
    /// Returns the mistake in the form that compilers use, such as `plan.toml:4: faults.0.at: …`.
    fn row(&self, document: &Document) -> String {
        let line = self.line.map_or_default(|line| format!(":{line}"));
        let key = match self.pointer.strip_prefix('/') {
            Some(path) => format!("{}: ", path.replace('/', ".")),
            None => String::new(),
        };
        // YAML takes a curly quote or a no-break space as a part of a key or a value, so the parser has
        // not complained about that character.
        let line_number = self.line.and_then(|line| usize::try_from(line).ok());
        let lookalike = line_number.and_then(|line| Lookalike::find_in_line(&document.text, line));
        let hint = match lookalike {
            Some(lookalike) if !self.message.contains(&lookalike.to_string()) => {
                format!("; the line contains {lookalike}")
            }
            Some(_) | None => String::new(),
        };
        plain(&format!("{}{line}: {key}{}{hint}", document.name, self.message))
    }
}

/// The structure of a value, with the lines of its parts but without their contents.
#[derive(Debug, Default)]
struct Outline {
    /// The fields of an object, or the items of a list. A scalar has no parts.
    parts: Vec<OutlinePart>,
}

/// A field of an object, or an item of a list.
#[derive(Debug)]
struct OutlinePart {
    /// The key of the field, or the index of the item: one step of a JSON pointer.
    name: String,
    /// The line on which the key or the item begins, from 1.
    line: u64,
    /// The outline of the value.
    value: Outline,
}

impl Outline {
    /// Returns the outline of a text. The outline is empty if the text cannot be parsed.
    fn of(text: &str) -> Self {
        let Ok(table) = DeTable::parse(text) else {
            // The parser for YAML also reads JSON.
            return serde_saphyr::from_str(text).unwrap_or_default();
        };
        let line_ends: Vec<usize> = text.match_indices('\n').map(|(offset, _)| offset).collect();
        Self::of_toml(&DeValue::Table(table.into_inner()), &line_ends)
    }

    /// Returns the outline of a TOML value. `line_ends` has the offsets of all line breaks of the text.
    fn of_toml(value: &DeValue<'_>, line_ends: &[usize]) -> Self {
        let part = |name: String, offset: usize, value: &DeValue<'_>| OutlinePart {
            name,
            line: line_ends.partition_point(|&line_end| line_end < offset) as u64 + 1,
            value: Self::of_toml(value, line_ends),
        };
        let mut parts = Vec::new();
        for (key, field) in value.as_table().into_iter().flatten() {
            parts.push(part(key.get_ref().to_string(), key.span().start, field.get_ref()));
        }
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            parts.push(part(index.to_string(), item.span().start, item.get_ref()));
        }
        Self { parts }
    }

    /// Returns the line of the value at a JSON pointer. For a missing value, returns the line of the
    /// nearest value that should contain it.
    fn line(&self, pointer: &str) -> Option<u64> {
        let mut outline = self;
        let mut line = None;
        for escaped_step in pointer.split('/').skip(1) {
            let step = escaped_step.replace("~1", "/").replace("~0", "~");
            let Some(part) = outline.parts.iter().find(|part| part.name == step) else { break };
            line = Some(part.line);
            outline = &part.value;
        }
        line
    }
}

impl<'de> Deserialize<'de> for Outline {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(OutlineVisitor)
    }
}

/// Builds the outline of a YAML value.
struct OutlineVisitor;

/// Defines methods of the visitor that accept a scalar, whose outline is empty.
macro_rules! visit_scalars {
    ($($method:ident($($value:ty)?)),*) => {
        $(fn $method<E>(self $(, _: $value)?) -> Result<Outline, E> {
            Ok(Outline::default())
        })*
    };
}

impl<'de> Visitor<'de> for OutlineVisitor {
    type Value = Outline;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any value")
    }

    visit_scalars!(
        visit_unit(),
        visit_none(),
        visit_bool(bool),
        visit_i64(i64),
        visit_u64(u64),
        visit_f64(f64),
        visit_str(&str)
    );

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Outline, A::Error> {
        let mut parts = Vec::new();
        while let Some(item) = items.next_element::<Spanned<Outline>>()? {
            let name = parts.len().to_string();
            parts.push(OutlinePart { name, line: item.referenced.line(), value: item.value });
        }
        Ok(Outline { parts })
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Outline, A::Error> {
        let mut parts = Vec::new();
        while let Some((key, value)) = fields.next_entry::<Spanned<String>, Outline>()? {
            parts.push(OutlinePart { name: key.value, line: key.referenced.line(), value });
        }
        Ok(Outline { parts })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pointer_has_the_same_line_in_every_format() {
        let files = [
            "name = 'x'\n[[faults]]\nat = 1\n[[faults]]\nat = 2.5\n",
            "name: x\nfaults:\n- at: 1\n- kind: null\n  at: 2.5\n",
            "{\"name\": \"x\",\n\t\"faults\": [\n\t{\"at\": true},\n\t{\n\t\t\"at\": -2}]}",
        ];
        for text in files.iter().flat_map(|text| [(*text).to_owned(), text.replace('\n', "\r\n")]) {
            let outline = Outline::of(&text);
            let lines = ["/name", "/faults/0/at", "/faults/1/node", "/faults/1/at", "/gone"]
                .map(|pointer| outline.line(pointer));
            assert_eq!(lines, [Some(1), Some(3), Some(4), Some(5), None], "{text}");
        }
    }
}
