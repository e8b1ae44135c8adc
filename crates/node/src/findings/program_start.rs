//! Compares the version and the settings of the program with those of its previous start.

use std::collections::BTreeSet;

use arsenal_core::{
    context::NodeParts,
    lean::{CollectInserting as _, from_json},
    name::NodeName,
    program_settings::ProgramSettings,
    secret::text_without_secrets,
};
use serde::{Deserialize, Serialize};

use crate::health::Monitor;

/// The name under which a node stores its [`Configuration`].
const NOTE: &str = "program";

/// Maximum number of changed settings that are named.
const NAMED_MAX: usize = 10;

/// The start of a node, with what is different about it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProgramStart {
    /// The time (RFC 3339).
    pub at: String,
    /// The name and the version of the program.
    pub program: String,
    /// The same for the previous start, if it differs.
    pub previous_program: Option<String>,
    /// The settings that differ from the previous start, each in a few words.
    pub changed_settings: Vec<String>,
}

#[derive(Serialize, Deserialize)]
struct Configuration {
    program: String,
    settings: ProgramSettings,
}

/// Returns the program's own settings, without the credentials that addresses among them may have.
pub fn program_settings(parts: &NodeParts) -> ProgramSettings {
    let mut settings: ProgramSettings = parts.services.get().cloned().unwrap_or_default();
    for setting in settings.0.values_mut().filter(|setting| !setting.is_plain) {
        setting.value = text_without_secrets(&setting.value).into_owned();
    }
    settings
}

impl ProgramStart {
    /// Compares this start with the previous one, and stores it for the next. Without a data directory, nothing is compared.
    pub(super) async fn note(monitor: &Monitor, parts: &NodeParts) -> Self {
        let (name, version) =
            parts.registry.program().unwrap_or(("arsenal", env!("CARGO_PKG_VERSION")));
        let current = Configuration {
            program: format!("{name} {version}"),
            settings: program_settings(parts),
        };
        let stored = monitor.note(NOTE);
        let previous: Option<Configuration> =
            stored.as_deref().and_then(|text| from_json(text).ok());
        let text = serde_json::to_string(&current).expect("it has only text keys");
        if stored.as_ref() != Some(&text) {
            monitor.keep_note(NOTE, text).await;
        }
        Self {
            at: monitor.node.clock().now(),
            changed_settings: previous
                .as_ref()
                .map_or_default(|previous| differences(&previous.settings, &current.settings)),
            previous_program: previous
                .map(|previous| previous.program)
                .filter(|program| *program != current.program),
            program: current.program,
        }
    }

    pub(super) const fn is_different(&self) -> bool {
        self.previous_program.is_some() || !self.changed_settings.is_empty()
    }

    pub(super) fn summary(&self, node: &NodeName) -> String {
        let instead = self
            .previous_program
            .as_ref()
            .map_or_default(|previous| format!(" instead of {previous}"));
        let mut parts = vec![format!("{node} started as {}{instead}", self.program)];
        parts.extend_from_slice(&self.changed_settings);
        parts.join("; ")
    }
}

fn differences(before: &ProgramSettings, now: &ProgramSettings) -> Vec<String> {
    let keys: BTreeSet<&String> = before.0.keys().chain(now.0.keys()).collect_inserting();
    let describe = |key: &String| match (before.0.get(key), now.0.get(key)) {
        (old, new) if old == new => None,
        (Some(old), Some(new)) if old.is_plain && new.is_plain => {
            Some(format!("`{key}` is {} instead of {}", new.value, old.value))
        }
        (None, Some(new)) if new.is_plain => Some(format!("`{key}` is now {}", new.value)),
        (_, None) => Some(format!("`{key}` is no longer set")),
        (_, Some(_)) => Some(format!("`{key}` has a new value")),
    };
    keys.into_iter().filter_map(describe).take(NAMED_MAX).collect()
}
