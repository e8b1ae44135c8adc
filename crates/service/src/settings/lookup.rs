//! Looks up and parses settings across all layers (flags, environment and file), and collects every mistake.
//!
//! A lookup does not fail. It records an invalid value and returns no value, so that the caller can continue with a
//! default. [`Settings::finish`] then reports all mistakes at once.

use std::path::Path;

use super::{
    CONFIG, ConfigError, Flags, Table,
    layer::{INSECURE_BIND, Layer, LayerSource, variable},
};

/// The layers in order of precedence, and the mistakes found so far.
#[derive(Debug)]
pub struct Settings {
    layers: Vec<Layer>,
    mistakes: Vec<String>,
    /// False if the command line belongs to the program, so that no advice may name a flag.
    has_flags: bool,
}

/// The unparsed values of a setting, from the layer with the highest precedence that has the setting.
pub(super) struct RawSetting {
    /// The key as the user has written it in that layer, for errors.
    pub(super) spelled: String,
    pub(super) texts: Vec<String>,
    /// True if the texts are the items of a list in the file.
    pub(super) is_list: bool,
    /// The position of the layer; the lowest has the highest precedence.
    pub(super) rank: usize,
    /// True if the layer is the command line.
    pub(super) is_flag: bool,
}

impl Settings {
    /// Reads all sources. The caller provides access to the environment.
    pub fn read(
        table: Table,
        flags: Flags,
        environment: impl Fn(&str) -> Option<String>,
    ) -> Result<Self, ConfigError> {
        let layers = vec![Layer::from_flags(flags), Layer::from_environment(table, environment)?];
        let mut settings = Self { layers, mistakes: Vec::new(), has_flags: true };
        let file = settings.one(CONFIG, "a path", |text| Some(text.to_owned()));
        if let Some(file) = file.filter(|file| !file.is_empty()) {
            settings.layers.push(Layer::from_file(table, Path::new(&file))?);
        }
        Ok(settings)
    }

    /// Returns the value of a key, if a layer has it and it is valid. An invalid value is recorded
    /// as a mistake. `expected` describes a valid value, such as "a path".
    pub fn one<T>(
        &mut self,
        key: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<T> {
        self.one_explained(key, |text| parse(text).ok_or_else(|| describe_mismatch(text, expected)))
    }

    /// Returns the value of a key like [`Self::one`], with a parser that describes the mistake itself.
    pub fn one_explained<T>(
        &mut self,
        key: &str,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Option<T> {
        let RawSetting { spelled, texts, .. } = self.find(key)?;
        let [text] = texts.as_slice() else {
            self.mistakes.push(format!("{spelled} accepts only one value"));
            return None;
        };
        // Values from files and variables may have surrounding spaces.
        match parse(text.trim()) {
            Ok(value) => Some(value),
            Err(reason) => {
                self.mistakes.push(format!("{spelled}: {reason}"));
                None
            }
        }
    }

    /// Returns the values of a key that accepts several. Each text may have several values,
    /// separated by commas.
    pub fn list<T>(
        &mut self,
        key: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Vec<T> {
        let explained = |text: &str| parse(text).ok_or_else(|| describe_mismatch(text, expected));
        self.list_explained(key, explained)
    }

    /// Returns the values of a key like [`Self::list`], with a parser that describes the mistake itself.
    pub fn list_explained<T>(
        &mut self,
        key: &str,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Vec<T> {
        self.list_split(key, split_at_commas, parse)
    }

    /// Returns the values of a key like [`Self::list_explained`], for values that may contain commas. `split` separates
    /// the values in a flag, a variable or a string of the file.
    ///
    /// An item of a list in the file is one value, whatever it contains. Only an item that is not valid as one value is
    /// split, so `oidc-role = ["a=admin,b=read"]` has two rules.
    pub fn list_with_commas<T>(
        &mut self,
        key: &str,
        split: fn(&str) -> Vec<String>,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Vec<T> {
        let Some(RawSetting { spelled, texts, is_list, .. }) = self.find(key) else {
            return Vec::new();
        };
        let mut items = Vec::new();
        for text in &texts {
            let text = text.trim();
            if is_list && text.contains(',') && parse(text).is_ok() {
                items.push(text.to_owned());
            } else {
                items.extend(split(text));
            }
        }
        self.parse_items(&spelled, &items, parse)
    }

    /// Returns the values of a key, as `split` separates them. Unlike in `list_with_commas`, the items of a list in the
    /// file are always split, too.
    pub fn list_split<T>(
        &mut self,
        key: &str,
        split: fn(&str) -> Vec<String>,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Vec<T> {
        let Some(RawSetting { spelled, texts, .. }) = self.find(key) else { return Vec::new() };
        let items: Vec<String> = texts.iter().flat_map(|text| split(text)).collect();
        self.parse_items(&spelled, &items, parse)
    }

    /// Parses the items of a list, and records a mistake for each invalid item. `spelled` is the key, for errors.
    fn parse_items<T>(
        &mut self,
        spelled: &str,
        items: &[String],
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Vec<T> {
        if !items.is_empty() && items.iter().all(String::is_empty) {
            // An empty value usually comes from an unset variable in a script, not from a decision.
            self.mistakes.push(format!("{spelled}: is empty; remove the setting instead"));
        }
        let mut values = Vec::new();
        for item in items.iter().filter(|item| !item.is_empty()) {
            match parse(item) {
                Ok(value) => values.push(value),
                Err(reason) => self.mistakes.push(format!("{spelled}: {reason}")),
            }
        }
        values
    }

    /// Returns the items of a key that accepts several values, including empty items, and the key as
    /// the layer with the highest precedence spells it.
    pub fn items(&self, key: &str) -> Option<(String, Vec<String>)> {
        let RawSetting { spelled, texts, .. } = self.find(key)?;
        Some((spelled, texts.iter().flat_map(|text| split_at_commas(text)).collect()))
    }

    /// Records a mistake that results from a combination of values.
    pub fn refuse(&mut self, mistake: String) {
        self.mistakes.push(mistake);
    }

    /// Returns the key as the layer with the highest precedence spells it, such as `--http` or `ARSENAL_HTTP`.
    pub fn spelled(&self, key: &str) -> String {
        self.find(key).map_or_else(|| self.way_to_set(key), |raw| raw.spelled)
    }

    /// Lets advice name variables instead of flags.
    #[must_use]
    pub fn without_flags(self) -> Self {
        Self { has_flags: false, ..self }
    }

    /// Returns what a user would write to set a key, for advice.
    pub fn way_to_set(&self, key: &str) -> String {
        if self.has_flags {
            format!("--{key}")
        } else if key == INSECURE_BIND {
            format!("`{key} = true` to the file in {}", variable(CONFIG))
        } else {
            variable(key)
        }
    }

    /// Returns advice with each `--flag` replaced by the way in which this program takes the setting.
    pub(crate) fn advice(&self, text: &str) -> String {
        let respell = |word: &str| {
            word.strip_prefix("--").map_or_else(|| word.to_owned(), |key| self.way_to_set(key))
        };
        text.split(' ').map(respell).collect::<Vec<_>>().join(" ")
    }

    /// Returns true if a key has a value, valid or not.
    pub fn has(&self, key: &str) -> bool {
        self.find(key).is_some()
    }

    /// Returns an error if a mistake was recorded.
    pub fn finish(self) -> Result<(), ConfigError> {
        ConfigError::unless_empty(self.mistakes)
    }

    /// Finds a setting. The values of several layers are never merged, also not for a list.
    pub(super) fn find(&self, key: &str) -> Option<RawSetting> {
        self.layers.iter().enumerate().find_map(|(rank, layer)| {
            let texts = layer.values.get(key)?;
            Some(RawSetting {
                spelled: layer.source.spell(key),
                texts: texts.clone(),
                is_list: layer.lists.contains(&key),
                rank,
                is_flag: matches!(layer.source, LayerSource::Flag),
            })
        })
    }
}

pub(super) fn split_at_commas(text: &str) -> Vec<String> {
    text.split(',').map(|item| item.trim().to_owned()).collect()
}

/// Returns the usual description of an invalid value.
fn describe_mismatch(text: &str, expected: &str) -> String {
    format!("`{text}` is not {expected}")
}
