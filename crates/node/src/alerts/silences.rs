//! Silences, which are kept with the settings.

use std::time::Duration;

use arsenal_access::settings::Change;
use arsenal_core::{error::OperationError, lean::from_json};

use super::{Alerts, Silence};

/// The kind of the records with silences.
pub const SILENCE: &str = "silence";

/// Maximum number of silences.
const SILENCES_MAX: usize = 1_000;

impl Alerts {
    /// Returns the silences that have not ended.
    pub fn silences(&self) -> Vec<Silence> {
        let now = self.node.clock().millis();
        self.all_silences().filter(|silence| now < silence.until_ms).collect()
    }

    /// Returns all silences that this release understands.
    fn all_silences(&self) -> impl Iterator<Item = Silence> {
        self.node.settings().all(SILENCE).into_iter().filter_map(|(id, text)| {
            let silence: Silence = from_json(&text).ok()?;
            Some(Silence { id, ..silence })
        })
    }

    /// Adds a silence, which gets an id.
    ///
    /// # Errors
    ///
    /// `conflict` if there are too many, and `cluster_unstable` if the voters do not decide.
    pub async fn silence(
        &self,
        silence: Silence,
        time: Duration,
    ) -> Result<Silence, OperationError> {
        let known = self.silences();
        if known.len() >= SILENCES_MAX {
            return Err(OperationError::conflict(format!(
                "there are already {SILENCES_MAX} silences, which is the maximum"
            )));
        }
        self.forget_silences(time).await?;
        let number = getrandom::u32().map_err(|error| OperationError::internal().because(error))?;
        let silence = Silence { id: format!("{number:08x}"), ..silence };
        let value = serde_json::to_string(&silence).expect("it has only text keys");
        let add = Change::set(SILENCE, &silence.id, Some(value)).only_if(None);
        if !self.node.settings().change(add, time).await? {
            return Err(OperationError::conflict("another silence has the same id; try again"));
        }
        Ok(silence)
    }

    /// Ends a silence.
    ///
    /// # Errors
    ///
    /// `not_found`, and `cluster_unstable` if the voters do not decide.
    pub async fn end_silence(&self, id: &str, time: Duration) -> Result<Silence, OperationError> {
        let find = || self.silences().into_iter().find(|silence| silence.id == id);
        if find().is_none() {
            // Another node may have acknowledged it, while this one was frozen or cut off.
            self.node.settings().catch_up(time).await?;
        }
        let silence = find();
        let silence =
            silence.ok_or_else(|| OperationError::not_found(format!("no silence `{id}`")))?;
        self.node.settings().change(Change::set(SILENCE, id, None), time).await?;
        Ok(silence)
    }

    /// Removes the silences that have ended.
    async fn forget_silences(&self, time: Duration) -> Result<(), OperationError> {
        // The clock of this node alone could end them for all.
        let Some(now) = self.cluster_clock.cluster_time().map(|time| time.reached_ms) else {
            return Ok(());
        };
        for silence in self.all_silences().filter(|silence| silence.until_ms <= now) {
            self.node.settings().change(Change::set(SILENCE, &silence.id, None), time).await?;
        }
        Ok(())
    }
}
