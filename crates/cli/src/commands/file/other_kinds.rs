//! Recognises a file of another kind, and describes the file that the operation takes.
//!
//! Commands write files of many kinds, and people pass the wrong file back. The error of a parser would
//! then hide the cause: to YAML, a picture in SVG is only a syntax error.

use std::fmt;

use arsenal_core::plain_text::plain_text;

use crate::catalogue::{Catalogue, Details, Operation, Place};

/// The first bytes of binary formats, with the names of the formats.
const SIGNATURES: [(&[u8], &str); 5] = [
    (b"\x1f\x8b", "compressed with gzip, as a pprof profile is"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd"),
    (b"PK\x03\x04", "a ZIP archive or an office document"),
    (b"\x89PNG", "a PNG image"),
    (b"%PDF-", "a PDF document"),
];

/// Number of characters at the start of a file in which its kind shows.
const HEAD_LENGTH: usize = 1024;

/// Returns the kind of a file that is certainly not JSON, YAML or TOML. The kind completes the sentence
/// "the file is …".
pub(super) fn recognize(bytes: &[u8]) -> Option<&'static str> {
    if let Some((_, kind)) = SIGNATURES.iter().find(|(signature, _)| bytes.starts_with(signature)) {
        return Some(kind);
    }
    let Ok(text) = plain_text(bytes) else {
        // A text in an old encoding has no control characters, and gets the advice to save it as UTF-8.
        let is_control = |byte: &u8| byte.is_ascii_control() && !byte.is_ascii_whitespace();
        return bytes.iter().take(HEAD_LENGTH).any(is_control).then_some("binary data");
    };
    let head: String = text.trim_start().chars().take(HEAD_LENGTH).collect();
    recognize_markup(&head.to_lowercase())
}

/// Returns the kind of a text that begins with a tag. `head` is the start of the text, in lower case.
fn recognize_markup(head: &str) -> Option<&'static str> {
    // YAML can begin with `<`, too, but only with the merge key `<<` in practice.
    let after_bracket = head.strip_prefix('<')?;
    if !after_bracket.starts_with(|first: char| first.is_ascii_alphabetic() || "!?".contains(first))
    {
        return None;
    }
    // A page can contain a picture, so the page is looked for first.
    if head.contains("<!doctype html") || head.contains("<html") {
        Some("an HTML page")
    } else if head.contains("<svg") {
        Some("an SVG image")
    } else {
        Some("XML or HTML")
    }
}

/// The description of the file that an operation takes, from the summary and the parameters of the operation.
#[derive(Clone, Copy)]
pub(in crate::commands) struct ExpectedFile<'a> {
    /// The operations, among them the operation that takes the file.
    pub(in crate::commands) catalogue: &'a Catalogue,
    /// The route and the parameters of the operation.
    pub(in crate::commands) details: &'a Details,
}

impl ExpectedFile<'_> {
    /// Returns the keys that the file must have. If the operation needs no key, returns all its keys.
    pub(super) fn keys(&self) -> Vec<&str> {
        let fields = || self.details.parameters.iter().filter(|field| field.place == Place::Field);
        let needs_any = fields().any(|field| field.is_required);
        let named = fields().filter(|field| field.is_required || !needs_any);
        named.map(|field| field.name.as_str()).collect()
    }

    /// Finds the operation by its route. This describes every operation, so it is only done for an error.
    fn operation(&self) -> Option<&Operation> {
        self.catalogue.operations().find(|operation| {
            let other = operation.details();
            other.method == self.details.method && other.path == self.details.path
        })
    }
}

impl fmt::Display for ExpectedFile<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("the command takes a file")?;
        match self.keys().as_slice() {
            [] => formatter.write_str(" with the body of its request")?,
            [key] => write!(formatter, " with the key `{key}`")?,
            keys => write!(formatter, " with the keys `{}`", keys.join("`, `"))?,
        }
        // The summary often says where such a file comes from.
        match self.operation() {
            Some(operation) => write!(formatter, "\n{}: {}", operation.command, operation.summary),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_of_another_kind_is_recognised_by_its_content() {
        for (bytes, kind) in [
            (&b"\x1f\x8b\x08\x00\x00"[..], "gzip"),
            (b"\x0a\x04\x08\x01\x10\xff", "binary data"),
            (b"<?xml version=\"1.0\"?>\n<svg xmlns=\"x\">", "SVG"),
            (b"\xef\xbb\xbf\n<!DOCTYPE html><body><svg>", "an HTML page"),
            (b"<testsuites/>", "XML"),
        ] {
            assert!(recognize(bytes).unwrap().contains(kind), "{kind}");
        }
        for bytes in
            [&b"page: <html>"[..], b"<<: {a: 1}", b"name = 'Gr\xf6\xdfe'", b"a\0=\x001\0", b""]
        {
            assert_eq!(recognize(bytes), None, "{bytes:?}");
        }
    }
}
