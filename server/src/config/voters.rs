//! The names of the voters. A mistake in this list would change the majority, so no invalid name is
//! skipped.

use std::collections::BTreeSet;

use arsenal_core::name::NodeName;

use arsenal_service::settings::Settings;

use super::values::NODE_NAME;

/// The key of the voter list.
pub(super) const VOTERS: &str = "voters";

/// Returns the configured voters, or an empty set if the key is not set. An empty list, an empty
/// name and a duplicate are mistakes: with a duplicate, another intended name is probably missing.
pub(super) fn voters(settings: &mut Settings) -> BTreeSet<NodeName> {
    let Some((spelled, names)) = settings.items(VOTERS) else { return BTreeSet::new() };
    let mut voters = BTreeSet::new();
    if names.is_empty() {
        settings.refuse(without_name(&spelled));
    }
    for name in names {
        match name.parse() {
            Ok(voter) if voters.contains(&voter) => {
                settings.refuse(format!("{spelled}: `{name}` is listed twice"));
            }
            Ok(voter) => _ = voters.insert(voter),
            Err(_) if name.is_empty() => settings.refuse(without_name(&spelled)),
            Err(_) => settings.refuse(format!("{spelled}: `{name}` is not {NODE_NAME}")),
        }
    }
    voters
}

fn without_name(spelled: &str) -> String {
    format!(
        "{spelled}: a name is missing; list the names of all voters, such as a,b,c, or remove the \
         setting"
    )
}

#[cfg(test)]
mod tests {
    use crate::config::{
        ConfigError, ServeConfig,
        samples::{file, flags, load},
    };

    /// Loads the same list from each source. Returns the results with the expected spelling of the
    /// key.
    fn from_each(list: &str) -> [(Result<ServeConfig, ConfigError>, &'static str); 4] {
        let by_flag = flags().with("voters", list);
        let with_file = |text: String| {
            let file = file(&text);
            let config = file.path().display().to_string();
            load(flags().with("config", config), &[])
        };
        let items: Vec<_> = list.split(',').map(|name| format!("'{name}'")).collect();
        [
            (load(by_flag, &[]), "--voters: "),
            (load(flags(), &[("ARSENAL_VOTERS", list)]), "ARSENAL_VOTERS: "),
            (with_file(format!("voters = '{list}'")), "`voters` in "),
            (with_file(format!("voters = [{}]", items.join(", "))), "`voters` in "),
        ]
    }

    #[test]
    fn a_name_that_is_missing_or_there_twice_is_refused_from_every_source() {
        for (list, expected) in [
            ("x,x", ": `x` is listed twice"),
            ("", ": a name is missing"),
            ("a,,b", ": a name is missing"),
            ("a,B", ": `B` is not a node name"),
        ] {
            for (loaded, source) in from_each(list) {
                let error = loaded.unwrap_err().to_string();
                assert!(error.starts_with(source) && error.contains(expected), "{list}: {error}");
            }
        }
        for (loaded, _) in from_each("c, a,b") {
            assert_eq!(loaded.unwrap().voters.len(), 3);
        }
        let file = file("voters = []");
        let config = file.path().display().to_string();
        let error = load(flags().with("config", config), &[]).unwrap_err().to_string();
        assert!(error.contains("a name is missing"), "{error}");
    }
}
