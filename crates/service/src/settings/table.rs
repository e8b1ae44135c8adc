//! The declarations of settings, from which flags, variables, keys of the file and the help are derived.

use std::fmt::Write as _;

/// Minimum similarity between an unknown key and a suggested key. 1 means equal, 0 means nothing in
/// common.
const NEAR_MISS_SIMILARITY_MIN: f64 = 0.7;

/// The number of columns at which the help is wrapped.
const HELP_WIDTH: usize = 80;

/// All settings of a program, in groups.
#[derive(Clone, Copy, Debug)]
pub struct Table(pub &'static [&'static [Setting]]);

/// A setting, which users can give as a long flag, a variable or a key of the configuration file.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The name of the flag without its dashes, which is also the key in the file.
    pub(super) key: &'static str,
    /// The placeholder for the value in the help; `None` for a switch.
    pub(super) value_name: Option<&'static str>,
    #[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only clap needs it"))]
    pub(super) count: Count,
    /// Set if an empty variable is a value, and does not mean that the setting is absent.
    pub(super) may_be_empty: bool,
    pub(super) owner: Owner,
    /// Set if the file may give any value of TOML. A text is never a float, which would turn `1.10` into `1.1`.
    pub(super) takes_any_type: bool,
    /// The description for `--help` and for the manual.
    pub(super) help: &'static str,
}

/// The code that has declared a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Owner {
    /// Arsenal itself.
    Arsenal,
    /// The program.
    Program,
    /// The program, for a secret: no help offers the flag, and no message shows the value.
    ProgramSecret,
}

/// The number of values of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Count {
    /// The setting has a single value.
    One,
    /// The flag may be repeated, and its values may be separated by commas.
    List,
    /// The flag may be repeated, and each value is passed on with its commas.
    Repeated,
}

impl Setting {
    /// Describes a setting that is on or off.
    pub const fn switch(key: &'static str, help: &'static str) -> Self {
        Self {
            key,
            value_name: None,
            count: Count::One,
            may_be_empty: false,
            owner: Owner::Arsenal,
            takes_any_type: false,
            help,
        }
    }

    /// Describes a setting with one value.
    pub const fn one(key: &'static str, value_name: &'static str, help: &'static str) -> Self {
        Self { value_name: Some(value_name), ..Self::switch(key, help) }
    }

    /// Describes a setting with several values, which commas separate.
    pub const fn list(key: &'static str, value_name: &'static str, help: &'static str) -> Self {
        Self { count: Count::List, ..Self::one(key, value_name, help) }
    }

    /// Describes a setting with several values, which may contain commas.
    pub const fn repeated(key: &'static str, value_name: &'static str, help: &'static str) -> Self {
        Self { count: Count::Repeated, ..Self::one(key, value_name, help) }
    }

    /// Treats an empty variable as a value, so that the parser of the setting can refuse the empty value.
    #[must_use]
    pub const fn even_if_empty(self) -> Self {
        Self { may_be_empty: true, ..self }
    }
}

impl Table {
    /// Returns the settings of all groups.
    pub(super) fn settings(self) -> impl Iterator<Item = &'static Setting> {
        self.0.iter().copied().flatten()
    }

    /// Returns true if a value of the configuration file may be a secret.
    pub(super) fn has_secrets(self) -> bool {
        self.settings().any(|setting| setting.owner == Owner::ProgramSecret)
    }

    /// Returns true if a setting is read from the variable with this name.
    pub fn has_variable(self, name: &str) -> bool {
        self.settings().any(|setting| super::variable(setting.key) == name)
    }

    /// Returns the setting with this key.
    pub(super) fn get(self, key: &str) -> Option<&'static Setting> {
        self.settings().find(|setting| setting.key == key)
    }

    /// Returns the key that is most similar to an unknown key, if the two are similar enough for a suggestion.
    pub(super) fn similar_key(self, unknown: &str) -> Option<&'static str> {
        let unknown = unknown.replace('_', "-");
        let mut best_key = None;
        let mut best_similarity = NEAR_MISS_SIMILARITY_MIN;
        for setting in self.settings() {
            let similarity = strsim::jaro_winkler(setting.key, &unknown);
            if similarity >= best_similarity {
                best_key = Some(setting.key);
                best_similarity = similarity;
            }
        }
        best_key
    }

    /// Returns the help of all flags.
    pub(crate) fn help(self) -> String {
        const INDENT: &str = "\n     ";
        let mut text = String::new();
        let offered = self.settings().filter(|setting| setting.owner != Owner::ProgramSecret);
        for Setting { key, value_name, help, .. } in offered {
            let placeholder = value_name.map_or_default(|name| format!(" <{name}>"));
            write!(text, "\n  --{key}{placeholder}").expect("a string takes all text");
            // Beginning at the full width puts the first word on a new line.
            let mut column = HELP_WIDTH;
            for word in help.split_whitespace() {
                if column + word.len() >= HELP_WIDTH {
                    text.push_str(INDENT);
                    column = INDENT.len();
                }
                text.extend([" ", word]);
                column += word.len() + 1;
            }
        }
        text
    }
}
