//! Finds the settings that have no effect in this program, so that nobody relies on them.

use std::env;

use arsenal_actors::recording::DISABLED_VARIABLE;
use arsenal_service::settings::{Settings, Table};

use super::config::ServedBy;

/// The variables that have an effect although they are no settings: those of the command `arsenal`, which often shares the
/// environment, and a hidden one for tests.
const OTHER_VARIABLES: &[&str] = &[
    DISABLED_VARIABLE,
    "ARSENAL_ALERT_PAUSE_MS",
    "ARSENAL_CONTEXT",
    "ARSENAL_OUTPUT",
    "ARSENAL_PAGER",
    "ARSENAL_SERVER",
];

/// Settings that have no effect under a condition.
struct Unused {
    keys: &'static [&'static str],
    applies: bool,
    reason: &'static str,
}

/// Returns one sentence for each reason for which settings are not used.
pub(super) fn unused_settings(
    settings: &Settings,
    table: Table,
    served_by: ServedBy,
) -> Vec<String> {
    let cases = [
        Unused {
            keys: &["log", "log-format", "log-file"],
            applies: true,
            reason: "the log belongs to the program",
        },
        Unused {
            keys: &["http", "http-cert", "http-key", "http-connections"],
            applies: served_by == ServedBy::Program,
            reason: "the program's own server serves the routes",
        },
        Unused {
            keys: &["audit-mib"],
            applies: !settings.has("data-dir") && !settings.has("audit"),
            reason: "an audit needs ARSENAL_DATA_DIR",
        },
        Unused {
            keys: &["alert-secret-file", "alert-label", "alert-link-url"],
            applies: !settings.has("alert-webhook") && !settings.has("alertmanager"),
            reason: "alerts have no receiver",
        },
        Unused {
            keys: &["allow-faults"],
            applies: !cfg!(feature = "experiments"),
            reason: "the program lacks the feature `experiments`",
        },
    ];
    let mut sentences = Vec::new();
    for case in cases.iter().filter(|case| case.applies) {
        let set = case.keys.iter().filter(|key| settings.has(key));
        sentences.extend(sentence(
            &set.map(|key| settings.spelled(key)).collect::<Vec<_>>(),
            case.reason,
        ));
    }
    sentences.extend(sentence(&unknown_variables(table), "this program has no such setting"));
    sentences
}

/// Returns the `ARSENAL_*` variables that nothing reads, such as misspelled ones.
fn unknown_variables(table: Table) -> Vec<String> {
    let set = env::vars_os().filter(|(_, value)| !value.is_empty());
    let is_unknown = |name: &String| {
        name.starts_with("ARSENAL_")
            && !table.has_variable(name)
            && !OTHER_VARIABLES.contains(&name.as_str())
    };
    set.filter_map(|(name, _)| name.into_string().ok()).filter(is_unknown).collect()
}

fn sentence(names: &[String], reason: &str) -> Option<String> {
    (!names.is_empty()).then(|| format!("not used, because {reason}: {}", names.join(", ")))
}
