//! The flags of a command line, before validation.

use std::collections::BTreeMap;

use super::{ConfigError, Table};

/// The unparsed values of the flags of a command line, by key. A repeated flag has several values.
#[derive(Clone, Debug, Default)]
pub struct Flags(pub(super) BTreeMap<&'static str, Vec<String>>);

impl Flags {
    /// Reads the words of a command line, as `--key value`, `--key=value` and `--switch`.
    ///
    /// # Errors
    ///
    /// Returns an error for the first word that is not a flag of the table, or for a flag without its value.
    pub fn parse(table: Table, words: &[impl AsRef<str>]) -> Result<Self, ConfigError> {
        let mut flags = Self::default();
        let mut words = words.iter().map(AsRef::as_ref);
        while let Some(word) = words.next() {
            let (flag, attached_value) = match word.split_once('=') {
                Some((flag, value)) => (flag, Some(value)),
                None => (word, None),
            };
            let setting = flag.strip_prefix("--").and_then(|key| table.get(key));
            let setting = setting.ok_or_else(|| unknown_flag(table, flag))?;
            let value = match (attached_value, setting.value_name) {
                (Some(value), _) => value,
                // A switch never takes the next word.
                (None, None) => "true",
                (None, Some(name)) => match words.next() {
                    Some(value) if !value.starts_with("--") => value,
                    _ => return Err(ConfigError::new(format!("{flag} needs a value: <{name}>"))),
                },
            };
            flags.0.entry(setting.key).or_default().push(value.to_owned());
        }
        Ok(flags)
    }

    /// Adds a value to the values of a key.
    #[must_use]
    pub fn with(mut self, key: &'static str, value: impl Into<String>) -> Self {
        self.0.entry(key).or_default().push(value.into());
        self
    }

    /// Returns the words of a command line with these flags.
    pub fn words(&self) -> Vec<String> {
        let mut words = Vec::new();
        for (key, values) in &self.0 {
            words.extend(values.iter().map(|value| format!("--{key}={value}")));
        }
        words
    }

    /// Removes the values of a key.
    #[must_use]
    pub fn without(mut self, key: &str) -> Self {
        self.0.remove(key);
        self
    }
}

/// Returns the error for a word that is not a flag, with the flag that was probably meant.
fn unknown_flag(table: Table, flag: &str) -> ConfigError {
    let hint = match table.similar_key(flag.trim_start_matches('-')) {
        Some(key) => format!("did you mean --{key}?"),
        None => String::from("--help lists the flags"),
    };
    ConfigError::new(format!("unknown argument `{flag}`; {hint}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::TABLE;

    fn parse(line: &str) -> Result<Flags, String> {
        Flags::parse(TABLE, &line.split(' ').collect::<Vec<_>>()).map_err(|error| error.to_string())
    }

    #[test]
    fn values_follow_their_flags_or_an_equals_sign() {
        let flags = parse("--log=a=debug --http-name x --insecure-bind --http-name y").unwrap().0;
        assert_eq!(flags["log"], ["a=debug"]);
        assert_eq!(flags["http-name"], ["x", "y"]);
        assert_eq!(flags["insecure-bind"], ["true"]);
    }

    #[test]
    fn a_mistake_names_its_word() {
        assert_eq!(
            parse("--htp :1").unwrap_err(),
            "unknown argument `--htp`; did you mean --http?"
        );
        assert_eq!(parse("--http --log off").unwrap_err(), "--http needs a value: <ADDRESS>");
        assert_eq!(parse("-x").unwrap_err(), "unknown argument `-x`; --help lists the flags");
    }
}
