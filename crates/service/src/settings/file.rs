//! Reads the configuration file: TOML whose keys are the names of the long flags.
//!
//! The result is a `Layer`: the unparsed values of one source of settings. A `Table` declares the known settings, and
//! is not to be confused with a `toml::Table`.

use std::{collections::BTreeMap, path::Path};

use arsenal_core::sizes::{SETTINGS_BYTES_MAX, check_toml, read_file};
use arsenal_core::{lean::json_object, plain_text::plain_text};
use toml::Value;

use super::{
    ConfigError, Table,
    layer::{CONFIG, Layer, LayerSource},
};

/// The only setting that the file writes as a table: `[clusters.eu]`.
const CLUSTERS: &str = "clusters";

impl Layer {
    /// Reads a configuration file. Unknown keys are refused, because a misspelled key would silently leave the default
    /// in force.
    pub(super) fn from_file(table: Table, path: &Path) -> Result<Self, ConfigError> {
        let file_name = path.display();
        let unreadable = |error: &dyn std::fmt::Display| {
            ConfigError::new(format!("cannot read {file_name}: {error}"))
        };
        let bytes = read_file(path, SETTINGS_BYTES_MAX).map_err(|error| unreadable(&error))?;
        let text = plain_text(&bytes).map_err(|error| unreadable(&error))?;
        // TOML does not support the line endings of old Macs.
        let text = if text.contains('\n') { text } else { text.replace('\r', "\n").into() };
        // A file with very many values is refused before the parser takes the memory for them.
        check_toml(&text).map_err(|error| unreadable(&format_args!("it {error}")))?;
        let document: toml::Table = text.parse().map_err(|error| {
            let hint = lookalike_hint(&text, &error).unwrap_or_default();
            // The full error quotes the line.
            let reason =
                if table.has_secrets() { without_line(&text, &error) } else { error.to_string() };
            ConfigError::new(format!("{file_name} is not TOML: {reason}{hint}"))
        })?;
        Self::from_document(table, path, document)
    }

    /// Converts a parsed file, and reports all unknown keys and all values of a wrong type at once.
    fn from_document(
        table: Table,
        path: &Path,
        document: toml::Table,
    ) -> Result<Self, ConfigError> {
        let source = LayerSource::File(path.to_owned());
        let mut mistakes = Vec::new();
        let mut values = BTreeMap::new();
        let mut lists = Vec::new();
        for (written_key, value) in document {
            // A file cannot name another file.
            let Some(setting) = table.get(&written_key).filter(|setting| setting.key != CONFIG)
            else {
                let hint = unknown_key_hint(table, &written_key);
                mistakes.push(format!("unknown key {}{hint}", source.spell(&written_key)));
                continue;
            };
            let texts = match value.as_table() {
                Some(clusters) if setting.key == CLUSTERS => Some(flatten("", clusters)),
                _ if setting.takes_any_type => Some(match value.as_array() {
                    Some(items) => items.iter().map(as_text_of_program).collect(),
                    None => vec![as_text_of_program(&value)],
                }),
                _ => as_texts(&value),
            };
            let Some(texts) = texts else {
                mistakes.push(format!(
                    "{} must be a string, an integer, a boolean or a list of strings",
                    source.spell(setting.key)
                ));
                continue;
            };
            values.insert(setting.key, texts);
            if value.is_array() {
                lists.push(setting.key);
            }
        }
        ConfigError::unless_empty(mistakes)?;
        Ok(Self { source, values, lists })
    }
}

/// Describes a syntax error by the number of its line, and not by its text.
fn without_line(text: &str, error: &toml::de::Error) -> String {
    let before_error = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
    format!("line {}: {}", before_error.matches('\n').count() + 1, error.message())
}

/// Describes a character in the line of a syntax error that only looks like TOML syntax. Such characters come from text
/// that was copied from web pages and chats.
fn lookalike_hint(text: &str, error: &toml::de::Error) -> Option<String> {
    let before_error = text.get(..error.span()?.start)?;
    let line_start = before_error.rfind('\n').map_or(0, |newline| newline + 1);
    let line = text.get(line_start..)?.lines().next()?;
    let lookalike = arsenal_core::lookalikes::Lookalike::find(line)?;
    Some(format!("\nthe line contains {lookalike}"))
}

/// Converts a value to the texts that it would have on the command line. Returns `None` for a type that no setting has.
fn as_texts(value: &Value) -> Option<Vec<String>> {
    match value {
        Value::String(text) => Some(vec![text.clone()]),
        Value::Boolean(switch) => Some(vec![switch.to_string()]),
        Value::Integer(number) => Some(vec![number.to_string()]),
        Value::Array(items) => items.iter().map(|item| item.as_str().map(str::to_owned)).collect(),
        Value::Float(_) | Value::Datetime(_) | Value::Table(_) => None,
    }
}

/// Converts a value of a setting of the program to the text that it would have on the command line.
fn as_text_of_program(value: &Value) -> String {
    let json = as_json(value);
    json.as_str().map_or_else(|| json.to_string(), str::to_owned)
}

fn as_json(value: &Value) -> serde_json::Value {
    match value {
        Value::String(text) => text.as_str().into(),
        Value::Boolean(switch) => (*switch).into(),
        Value::Integer(number) => (*number).into(),
        Value::Float(number) if number.is_finite() => (*number).into(),
        // JSON would turn these into `null`, which means that there is no value.
        Value::Float(number) => number.to_string().into(),
        Value::Datetime(time) => time.to_string().into(),
        Value::Array(items) => items.iter().map(as_json).collect(),
        Value::Table(fields) => {
            json_object(fields.iter().map(|(key, field)| (key.as_str(), as_json(field))))
        }
    }
}

/// Converts the nested tables of `clusters` to the entries of the flag, such as `eu.watch=true`.
///
/// An empty table and a value of an unusable type become entries without a value. The parser of the entries then
/// reports them, and they are not silently lost.
fn flatten(prefix: &str, table: &toml::Table) -> Vec<String> {
    let mut entries = Vec::new();
    for (key, value) in table {
        match value.as_table() {
            Some(nested) if nested.is_empty() => entries.push(format!("{prefix}{key}.servers=")),
            Some(nested) => entries.extend(flatten(&format!("{prefix}{key}."), nested)),
            None => {
                let texts = as_texts(value).unwrap_or_default();
                entries.push(format!("{prefix}{key}={}", texts.join(",")));
            }
        }
    }
    entries
}

/// Returns the end of the error for an unknown key: the key that was probably meant, or else all keys.
fn unknown_key_hint(table: Table, unknown: &str) -> String {
    if let Some(key) = table.similar_key(unknown).filter(|key| *key != CONFIG) {
        return format!("; did you mean `{key}`?");
    }
    let keys: Vec<&str> =
        table.settings().map(|setting| setting.key).filter(|key| *key != CONFIG).collect();
    format!("; known keys are {}", keys.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::TABLE;

    fn layer(text: &str) -> Result<Layer, ConfigError> {
        Layer::from_document(TABLE, Path::new("f.toml"), text.parse().unwrap())
    }

    #[test]
    fn keys_are_the_long_flags() {
        let layer =
            layer("probes = 'b'\nhttp-name = ['x:1', 'y:2']\ninsecure-bind = true").unwrap();
        assert_eq!(layer.values["probes"], ["b"]);
        assert_eq!(layer.values["http-name"], ["x:1", "y:2"]);
        assert_eq!(layer.values["insecure-bind"], ["true"]);
    }

    #[test]
    fn any_line_endings_are_read_and_lookalike_characters_are_named() {
        let read = |text: &str| {
            let file = tempfile::NamedTempFile::new().unwrap();
            std::fs::write(file.path(), text).unwrap();
            Layer::from_file(TABLE, file.path())
        };
        for saved in ["probes = 'b'\rlog = 'debug'", "\u{feff}probes = 'b'\r\nlog = 'debug'\r\n"] {
            let layer = read(saved).unwrap();
            assert_eq!(
                (&layer.values["probes"], &layer.values["log"]),
                (&vec!["b".into()], &vec!["debug".into()])
            );
        }
        let error = read("# node\nprobes\u{a0}= 'b'").unwrap_err().to_string();
        assert!(error.contains("\\u{a0}, which only looks like a space"), "{error}");
        let error = read("probes = \u{201c}b\u{201d}").unwrap_err().to_string();
        assert!(error.contains("only looks like `\"`"), "{error}");
    }

    #[test]
    fn an_unknown_key_is_refused_with_its_near_miss() {
        let error = layer("token_file = 'x'\nzzz = 1\nprobes = 1.5").unwrap_err().to_string();
        assert!(error.contains("`token_file` in f.toml; did you mean `token-file`?"), "{error}");
        assert!(error.contains("`zzz` in f.toml; known keys are http, http-name,"), "{error}");
        assert!(error.contains("`probes` in f.toml must be a string"), "{error}");
    }
}
