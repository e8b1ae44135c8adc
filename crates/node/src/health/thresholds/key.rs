//! Names a threshold together with the type for which it is set: `handling_ms` or `handling_ms:Worker`. Records and
//! settings are written in this form.

use std::{fmt, str::FromStr};

use arsenal_core::{
    error::{OperationError, Violation, ViolationPlace},
    health::Threshold,
};

use super::ThresholdName;

/// Maximum length of a type, in bytes.
const TYPE_BYTES_MAX: usize = 200;

/// A threshold, for all actors or for those of one type.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct ThresholdKey {
    /// The threshold.
    pub name: ThresholdName,
    /// The type without its modules, perhaps with a message after a dot; for thresholds of operations, an operation.
    pub actor_type: Option<String>,
}

/// The values of a threshold, as the setting `thresholds` has them: `handling_ms:Worker=60000/300000`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ThresholdSetting {
    pub(super) key: ThresholdKey,
    pub(super) values: Threshold,
}

impl ThresholdKey {
    /// Creates the key from the arguments of an operation.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the threshold cannot be set for this type.
    pub fn new(name: ThresholdName, actor_type: Option<&str>) -> Result<Self, OperationError> {
        Self::checked(name, actor_type).map_err(|mistake| {
            OperationError::invalid_input([Violation::of(ViolationPlace::Query, "type", mistake)])
        })
    }

    /// Creates the key. The error continues a sentence whose subject is the type.
    fn checked(name: ThresholdName, actor_type: Option<&str>) -> Result<Self, String> {
        let Some(actor_type) = actor_type.map(str::trim) else { return Ok(name.into()) };
        if !name.can_have_type() {
            return Err(format!(
                "cannot be given for `{}`, because that threshold is not about actors",
                name.as_str()
            ));
        }
        let is_name = actor_type.starts_with(|first: char| first.is_alphabetic() || first == '_')
            && !actor_type.contains(|letter: char| letter.is_control() || ":*=".contains(letter))
            && actor_type.len() <= TYPE_BYTES_MAX;
        if !is_name {
            return Err(String::from("must be a type without its modules, such as `Worker`"));
        }
        let may_have_dot = matches!(
            name,
            ThresholdName::HandlingMs
                | ThresholdName::OperationErrorsPercent
                | ThresholdName::OperationSlowPercent
        );
        if actor_type.contains('.') && !may_have_dot {
            return Err(String::from("can name a message only for `handling_ms`"));
        }
        Ok(Self { name, actor_type: Some(actor_type.to_owned()) })
    }
}

impl From<ThresholdName> for ThresholdKey {
    fn from(name: ThresholdName) -> Self {
        Self { name, actor_type: None }
    }
}

impl fmt::Display for ThresholdKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name.as_str())?;
        self.actor_type.as_ref().map_or(Ok(()), |actor_type| write!(formatter, ":{actor_type}"))
    }
}

impl FromStr for ThresholdKey {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (written_name, actor_type) = match text.split_once(':') {
            Some((name, actor_type)) => (name.trim(), Some(actor_type)),
            None => (text.trim(), None),
        };
        let Some(name) = ThresholdName::ALL.iter().find(|name| name.as_str() == written_name)
        else {
            let known: Vec<&str> = ThresholdName::ALL.iter().map(|name| name.as_str()).collect();
            return Err(format!("`{written_name}` is not one of {}", known.join(", ")));
        };
        Self::checked(*name, actor_type)
            .map_err(|mistake| format!("the type in `{text}` {mistake}"))
    }
}

impl ThresholdSetting {
    /// Separates the entries of the setting at commas, semicolons and line breaks. Those within `<…>` are part of a type.
    pub fn split(text: &str) -> Vec<String> {
        let mut depth = 0;
        let is_separator = |letter: char| {
            depth += i32::from(letter == '<') - i32::from(letter == '>');
            depth <= 0 && matches!(letter, ',' | ';' | '\n')
        };
        text.split(is_separator).map(|entry| entry.trim().to_owned()).collect()
    }
}

impl FromStr for ThresholdSetting {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let malformed = || {
            format!(
                "`{text}` is not NAME=WARNING/CRITICAL with whole numbers, such as mailbox_depth=5000/50000 or \
                 handling_ms:Worker=60000/300000"
            )
        };
        let (key, numbers) = text.split_once('=').ok_or_else(malformed)?;
        let (warning, critical) = numbers.split_once('/').ok_or_else(malformed)?;
        let number =
            |digits: &str| digits.trim().replace('_', "").parse().ok().ok_or_else(malformed);
        let values = Threshold { warning: number(warning)?, critical: number(critical)? };
        let key: ThresholdKey = key.parse()?;
        match key.name.mistake(values) {
            Some(mistake) => Err(format!("in `{text}`, `{}` {}", mistake.name, mistake.message)),
            None => Ok(Self { key, values }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_has_several_entries_whose_types_may_contain_commas() {
        let text = "mailbox_depth = 5_000/50000, handling_ms:Pair<A, B>.Run=1/2;growing_tasks=7/7";
        let entries = ThresholdSetting::split(text);
        let settings = entries.iter().map(|entry| entry.parse::<ThresholdSetting>().unwrap());
        let read: Vec<String> =
            settings.map(|setting| format!("{} {}", setting.key, setting.values.warning)).collect();
        assert_eq!(read, ["mailbox_depth 5000", "handling_ms:Pair<A, B>.Run 1", "growing_tasks 7"]);
    }

    #[test]
    fn each_mistake_of_a_setting_is_named() {
        for (text, cause) in [
            ("handling_ms=5m/10m", "whole numbers"),
            ("handling=1/2", "`handling` is not one of mailbox_depth"),
            ("handling_ms=2/1", "`warning` must not be above"),
            ("handling_ms:jobs::Worker=1/2", "without its modules"),
            ("mailbox_depth:Worker.Run=1/2", "only for `handling_ms`"),
            ("disk_percent:Worker=1/2", "not about actors"),
        ] {
            let mistake = text.parse::<ThresholdSetting>().unwrap_err();
            assert!(mistake.contains(cause), "{text}: {mistake}");
        }
    }
}
