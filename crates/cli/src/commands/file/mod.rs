//! Reads the file of `--file`: JSON, YAML or TOML, into the JSON of a request.
//!
//! A value that JSON cannot carry is refused, never changed. A file has a size limit before it is parsed,
//! and its values are counted before they are built. `format` finds out which of the three formats a
//! text has; `json`, `yaml` and `toml` read one format each. `other_kinds` names a file that has none of
//! these formats. `mistakes` and `rule` show the values that the server refuses at their lines.

mod format;
mod json;
mod mistakes;
mod other_kinds;
mod rule;
mod toml;
mod yaml;

use std::{borrow::Cow, io, path::Path};

use arsenal_core::{
    limits::BODY_BYTES_MAX,
    lookalikes::Lookalike,
    plain_text::plain_text,
    sizes::{TooManyValues, read_at_most, read_file},
};
use serde_json::{Value, value::RawValue};

pub(super) use self::{
    json::is_item, mistakes::BodySource, other_kinds::ExpectedFile, rule::takes_rule,
    yaml::yaml_options,
};
use super::long_list;
use crate::{catalogue::Parameter, error::Failure, settings::expanded};

/// The path that stands for standard input.
pub(super) const STANDARD_INPUT: &str = "-";

/// The reason against a file without content, which a failed command often leaves behind.
const EMPTY_FILE: &str = "the file is empty";

/// The factor by which a file may be larger than its content as compact JSON: a file can have indentation
/// and comments, and can be in UTF-16.
pub(super) const FILE_SIZE_FACTOR: usize = 4;

/// Maximum size of a file with a list that is sent in batches, and of the items as compact JSON.
pub(super) const LIST_BYTES_MAX: usize = 256 << 20;

/// Maximum size of a text that is kept for showing mistakes at their lines. Larger files are not written by
/// hand, and finding lines parses the text again.
const TEXT_KEPT_BYTES_MAX: usize = 1 << 20;

/// A file with the body of a request.
pub(super) struct BodyFile {
    /// The content of the file.
    pub(super) content: FileContent,
    /// The text, if mistakes are to be shown at their lines.
    pub(super) text: Option<String>,
}

/// The body of a request, as a file gives it.
pub(super) struct FileContent {
    /// The content, without a long list.
    pub(super) value: Value,
    /// The items of a list that is too long to be part of `value`.
    pub(super) long_list: Option<Vec<Box<RawValue>>>,
}

/// Returns the bytes of a file, or of standard input for `-`. Refuses more than `bytes_max` bytes.
pub(super) fn read(path: &Path, bytes_max: usize) -> Result<Vec<u8>, Failure> {
    let bytes = if path.as_os_str() == STANDARD_INPUT {
        read_at_most(io::stdin().lock(), bytes_max)
    } else {
        read_file(&expanded(path), bytes_max)
    };
    bytes.map_err(|error| Failure::usage(format!("cannot read {}: {error}", path.display())))
}

/// Reads the body of an operation from a file in JSON, YAML or TOML.
///
/// If the operation has a list that is sent in batches, the file may also hold only the items of that
/// list, as a JSON array or as JSON Lines.
pub(super) fn read_body(path: &Path, expected: ExpectedFile<'_>) -> Result<BodyFile, Failure> {
    let details = expected.details;
    let batched_list = details.batched();
    let bytes_max = match batched_list {
        Some(_) => LIST_BYTES_MAX,
        None => details.body_bytes_max().max(BODY_BYTES_MAX).saturating_mul(FILE_SIZE_FACTOR),
    };
    let bytes = read(path, bytes_max)?;
    let wrong_file = |reason: &str| refusal(path, &format!("{reason}\n{expected}"));
    let text = decode(&bytes).map_err(|reason| wrong_file(&reason))?;
    let content = parse_body(&text, &extension_of(path), batched_list)
        .map_err(|reason| refusal(path, &reason))?;
    // YAML reads any prose as one text, such as a table or folded stacks.
    if content.value.is_string() && !expected.keys().is_empty() {
        return Err(wrong_file(&format!(
            "the file is plain text without keys{}",
            lookalike_hint(&text, 1)
        )));
    }
    // Batches report their mistakes themselves, by the keys of the items.
    let keeps_text = batched_list.is_none() && text.len() <= TEXT_KEPT_BYTES_MAX;
    Ok(BodyFile { content, text: keeps_text.then(|| text.into_owned()) })
}

/// Reads a file in JSON, YAML or TOML. Returns the content, and the text for finding lines in it.
pub(super) fn read_with_text(path: &Path, bytes_max: usize) -> Result<(Value, String), Failure> {
    let bytes = read(path, bytes_max)?;
    let text = decode(&bytes).map_err(|reason| refusal(path, &reason))?;
    let value =
        format::parse(&text, &extension_of(path), None).map_err(|reason| refusal(path, &reason))?;
    Ok((value, text.into_owned()))
}

/// Returns the text of a file. Refuses a file of another kind, and a text in an unknown encoding.
fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    if let Some(kind) = other_kinds::recognize(bytes) {
        return Err(format!("the file is {kind}, and not JSON, YAML or TOML"));
    }
    plain_text(bytes).map_err(|error| error.to_string())
}

/// Parses the body of an operation, and keeps the items of a long list as text.
fn parse_body(
    text: &str,
    extension: &str,
    batched_list: Option<&Parameter>,
) -> Result<FileContent, String> {
    if let Some(list) = batched_list {
        if let Some(content) = long_list::read(text, list) {
            return content;
        }
        if !json::begins_like_json(text)
            && let Some(content) = long_list::read_yaml(text, list)
        {
            return content;
        }
    }
    let value = format::parse(text, extension, batched_list)?;
    Ok(FileContent { value, long_list: None })
}

/// Returns the extension of a file in lower case; an empty text if the file has none.
fn extension_of(path: &Path) -> String {
    path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase()
}

/// Returns the failure for a file whose content is refused for this reason.
fn refusal(path: &Path, reason: &str) -> Failure {
    let name = if path.as_os_str() == STANDARD_INPUT { Path::new("standard input") } else { path };
    Failure::usage(format!("{}: {reason}", name.display()))
}

/// Returns an addition to the message about a mistake in this line, if the line has a character that only
/// looks like a space or a quotation mark. Otherwise returns an empty text. Lines count from 1.
pub(super) fn lookalike_hint(text: &str, line: usize) -> String {
    match Lookalike::find_in_line(text, line) {
        Some(lookalike) => format!("; line {line} contains {lookalike}"),
        None => String::new(),
    }
}

/// Returns the reason against a file whose values would take too much memory.
fn too_many_values(error: TooManyValues) -> String {
    format!("the file {error}")
}

#[cfg(test)]
mod tests {
    use std::fs;

    use serde_json::json;

    use super::*;
    use crate::catalogue::{Catalogue, Details, Place};

    /// Reads the body of an operation with these parameters.
    fn body(file: &Path, parameters: &[Parameter]) -> Result<Value, Failure> {
        let details = Details { parameters: parameters.to_vec(), ..Details::default() };
        let catalogue = Catalogue::built_in();
        read_body(file, ExpectedFile { catalogue: &catalogue, details: &details })
            .map(|file| file.content.value)
    }

    #[test]
    fn the_items_of_a_list_can_come_alone_and_in_any_number() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("list");
        let name = String::from("rows");
        let batch_key = vec![String::from("id")];
        let list = Parameter { name, batch_key, place: Place::Field, ..Parameter::default() };
        let read = |text: &str| {
            fs::write(&file, text).unwrap();
            body(&file, std::slice::from_ref(&list)).map_err(|failure| failure.message)
        };
        for text in [
            "{\"id\":1}\r{\n\"id\":2}",
            r#"[{"id":1},{"id":2}]"#,
            r#"{"rows":[{"id":1},{"id":2}]}"#,
        ] {
            assert_eq!(read(text), Ok(json!({ "rows": [{ "id": 1 }, { "id": 2 }] })), "{text}");
        }
        assert!(read("{\"id\":1}\n{\"id\"").unwrap_err().contains("line 2"));
        assert!(read("\n").unwrap_err().contains("empty"));
        let count = serde_saphyr::Budget::default().max_nodes;
        fs::write(&file, format!("rows:\n{}", "- 1\n".repeat(count))).unwrap();
        let details = Details { parameters: vec![list.clone()], ..Details::default() };
        let expected = ExpectedFile { catalogue: &Catalogue::built_in(), details: &details };
        assert_eq!(read_body(&file, expected).unwrap().content.long_list.unwrap().len(), count);
    }

    #[test]
    fn a_wrong_file_is_refused_with_the_file_that_is_wanted() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("cpu");
        let catalogue = Catalogue::built_in();
        let details = catalogue.get("profile.import").unwrap().details();
        for (bytes, kind) in [
            (&b"\x1f\x8b\x08\x00\xff"[..], "gzip"),
            (b"<svg viewBox=\"0 0 1 1\"><style>a { b: c; d: e }</style></svg>", "an SVG image"),
            (b"main;work 12\nmain;wait 3\n", "plain text"),
        ] {
            fs::write(&file, bytes).unwrap();
            let expected = ExpectedFile { catalogue: &catalogue, details: &details };
            let message = read_body(&file, expected).err().unwrap().message;
            for part in [kind, "`frames`", "`profile.stacks`"] {
                assert!(message.contains(part), "{message}");
            }
        }
    }

    #[test]
    fn a_file_can_be_json_yaml_or_toml_however_it_was_saved() {
        let folder = tempfile::tempdir().unwrap();
        let expected =
            json!({ "name": "try", "children": [{ "blueprint": "counter", "count": 2 }] });
        let json = serde_json::to_string_pretty(&expected).unwrap();
        let yaml = "name: try\nchildren:\n  - blueprint: counter\n    count: 2\n";
        let toml = "name = 'try'\n[[children]]\nblueprint = 'counter'\ncount = 2\n";
        for (name, text) in [
            ("a.json", json.as_str()),
            ("a.yaml", yaml),
            ("a.toml", toml),
            ("a", &json),
            ("b", yaml),
            ("c", toml),
        ] {
            let file = folder.path().join(name);
            let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
            for saved in [text.as_bytes(), marked.as_bytes(), &wide] {
                fs::write(&file, saved).unwrap();
                assert_eq!(body(&file, &[]).unwrap(), expected, "{name}");
            }
        }
        let file = folder.path().join("b.yaml");
        fs::write(&file, "a: no\nb: 007\nc: 7\nd: true").unwrap();
        let expected = json!({ "a": "no", "b": "007", "c": 7, "d": true });
        assert_eq!(body(&file, &[]).unwrap(), expected);
        let file = folder.path().join("b.toml");
        fs::write(&file, "at = 2026-01-02T03:04:05Z").unwrap();
        assert_eq!(body(&file, &[]).unwrap(), json!({ "at": "2026-01-02T03:04:05Z" }));
        let file = folder.path().join("a.json");
        fs::write(&file, "{\"name\": }").unwrap();
        let refused = body(&file, &[]).unwrap_err().to_string();
        assert!(refused.contains("a.json") && refused.contains("line 1"), "{refused}");
    }
}
