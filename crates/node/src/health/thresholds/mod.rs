//! The values from which on something counts as a problem.
//!
//! A threshold has its default, unless the settings of the program have other values, unless an operator has changed it.
//! The voters keep such changes, so they are the same on all nodes. Values for a type take precedence over general ones.

mod key;
mod names;

use std::time::Duration;

use arsenal_access::settings::Change;
use arsenal_core::{
    error::OperationError,
    health::Threshold,
    lean::{CollectInserting as _, SharedSort as _, from_json},
};
use litemap::LiteMap;

pub use self::{
    key::{ThresholdKey, ThresholdSetting},
    names::{ThresholdName, ThresholdRow},
};
use super::Monitor;

/// The kind of the records with changed thresholds.
pub const THRESHOLD: &str = "threshold";

/// Maximum number of thresholds that operators can set for types.
const TYPED_MAX: usize = 500;

/// All thresholds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Thresholds {
    /// The values from the settings of the program.
    configured: LiteMap<ThresholdKey, Threshold>,
    /// The values that operators have set.
    changed: LiteMap<ThresholdKey, Threshold>,
}

impl Thresholds {
    /// Returns the general values of a threshold.
    pub fn get(&self, name: ThresholdName) -> Threshold {
        self.set_for(&name.into()).unwrap_or_else(|| name.default_values())
    }

    /// Returns the values of a threshold that apply to a type. Those of `Pool` also apply to `Pool<Job>`.
    pub fn of_type(&self, name: ThresholdName, actor_type: Option<&str>) -> Threshold {
        let without_parameters = actor_type.and_then(|full| Some(full.split_once('<')?.0));
        let key = |actor_type: &str| ThresholdKey { name, actor_type: Some(actor_type.to_owned()) };
        let mut keys = actor_type.into_iter().chain(without_parameters).map(key);
        keys.find_map(|key| self.set_for(&key)).unwrap_or_else(|| self.get(name))
    }

    /// Returns the values that are set for single types. Of two entries for the same key, the first one applies.
    pub fn of_types(&self) -> impl Iterator<Item = (&ThresholdKey, Threshold)> {
        let all = self.changed.iter().chain(self.configured.iter());
        all.filter(|(key, _)| key.actor_type.is_some()).map(|(key, values)| (key, *values))
    }

    /// Returns all thresholds as operations show them. The values for types follow the general ones.
    pub fn rows(&self) -> Vec<ThresholdRow> {
        let general = ThresholdName::ALL.iter().map(|name| ThresholdKey::from(*name));
        let set = self.configured.iter().chain(self.changed.iter()).map(|(key, _)| key.clone());
        let mut keys: Vec<ThresholdKey> = general.chain(set).collect();
        keys.shared_sort();
        keys.dedup();
        keys.iter().map(|key| self.row(key, self.changed.get(key).copied())).collect()
    }

    /// Returns a threshold as operations show it. `changed` has the values that an operator has set.
    #[doc(hidden)]
    pub fn row(&self, key: &ThresholdKey, changed: Option<Threshold>) -> ThresholdRow {
        let usual = match self.configured.get(key) {
            Some(configured) => *configured,
            None if key.actor_type.is_some() => self.get(key.name),
            None => key.name.default_values(),
        };
        ThresholdRow {
            actor_type: key.actor_type.clone(),
            default_warning: usual.warning,
            default_critical: usual.critical,
            is_changed: changed.is_some(),
            ..key.name.row(changed.or(Some(usual)))
        }
    }

    /// Checks that an operator may set these values.
    #[doc(hidden)]
    pub fn check(&self, key: &ThresholdKey, values: Threshold) -> Result<(), OperationError> {
        key.name.check(values)?;
        let typed = self.changed.iter().filter(|(other, _)| other.actor_type.is_some()).count();
        if typed >= TYPED_MAX && key.actor_type.is_some() && !self.changed.contains_key(key) {
            let reason = format!("{TYPED_MAX} thresholds are set for types, which is the maximum");
            return Err(OperationError::conflict(reason)
                .suggest("reset one of them with `threshold.reset`"));
        }
        Ok(())
    }

    fn set_for(&self, key: &ThresholdKey) -> Option<Threshold> {
        self.changed.get(key).or_else(|| self.configured.get(key)).copied()
    }
}

impl Monitor {
    /// Returns the thresholds that hold in the cluster, as far as this node knows.
    pub fn thresholds(&self) -> Thresholds {
        // Another release may have other thresholds, or write them in another way.
        let known = |(name, value): (String, Box<str>)| {
            Some((name.parse::<ThresholdKey>().ok()?, from_json::<Threshold>(&value).ok()?))
        };
        let records = self.node.settings().all(THRESHOLD);
        let settings = self.configured_thresholds.get().into_iter().flatten();
        Thresholds {
            configured: settings
                .map(|setting| (setting.key.clone(), setting.values))
                .collect_inserting(),
            changed: records.into_iter().filter_map(known).collect_inserting(),
        }
    }

    /// Replaces defaults by the values from the settings of the program. Only the first call has an effect.
    pub fn configure_thresholds(&self, settings: &[ThresholdSetting]) {
        self.configured_thresholds.get_or_init(|| settings.to_vec());
        self.apply_thresholds();
    }

    /// Sets a threshold on all nodes; `None` restores its default.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the values make no sense, and `cluster_unstable` if the voters do
    /// not decide.
    pub async fn set_threshold(
        &self,
        name: ThresholdName,
        threshold: Option<Threshold>,
        time: Duration,
    ) -> Result<(), OperationError> {
        self.change_threshold(&name.into(), threshold, time).await.map(drop)
    }

    /// Does what [`Self::set_threshold`] does, also for one type, and returns the new state.
    pub async fn change_threshold(
        &self,
        key: &ThresholdKey,
        values: Option<Threshold>,
        time: Duration,
    ) -> Result<ThresholdRow, OperationError> {
        let thresholds = self.thresholds();
        values.map(|values| thresholds.check(key, values)).transpose()?;
        let json =
            values.map(|values| serde_json::to_string(&values).expect("it has only text keys"));
        self.node.settings().change(Change::set(THRESHOLD, &key.to_string(), json), time).await?;
        self.apply_thresholds();
        Ok(thresholds.row(key, values))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(entries: &[&str]) -> LiteMap<ThresholdKey, Threshold> {
        let settings = entries.iter().map(|entry| entry.parse::<ThresholdSetting>().unwrap());
        settings.map(|setting| (setting.key, setting.values)).collect_inserting()
    }

    #[test]
    fn a_type_wins_over_all_types_and_an_operator_over_the_settings() {
        let thresholds = Thresholds {
            configured: values(&[
                "mailbox_depth=1/9",
                "mailbox_depth:Pool=2/9",
                "mailbox_depth:Cook=3/9",
            ]),
            changed: values(&["mailbox_depth=4/9", "mailbox_depth:Cook=5/9"]),
        };
        let warning =
            |actor_type| thresholds.of_type(ThresholdName::MailboxDepth, actor_type).warning;
        assert_eq!(
            [None, Some("Till"), Some("Pool<Job>"), Some("Cook")].map(warning),
            [4, 4, 2, 5]
        );
        let rows = thresholds.rows();
        let shown =
            rows.iter().take(3).map(|row| (row.warning, row.default_warning, row.is_changed));
        assert_eq!(shown.collect::<Vec<_>>(), [(4, 1, true), (5, 3, true), (2, 2, false)]);
    }
}
