//! Adds the dependencies on Arsenal, in the style of the workspace.

use std::path::Path;

use arsenal_core::lean::SharedSort as _;
use toml::{Table, Value};

use super::{
    manifests::{Manifest, Manifests},
    origin::Origin,
    usage::Usage,
};
use crate::new::{
    error::NewError,
    manifest::{ARSENAL, Needed},
    size::Size,
};

/// The key of a dependency that the workspace declares.
const INHERITED: &str = "workspace = true";

/// The key that gives `arsenal` the observer.
const WITH_ACTORS: &str = r#"features = ["actors"]"#;

/// The key without which `arsenal-actors` would link a ractor of its own.
const WITHOUT_RACTOR: &str = "default-features = false";

/// Adds the dependency of each crate that lacks it. Returns the copy of Arsenal, if a new line names one.
pub(super) fn add(
    usages: &[Usage<'_>],
    root: &Path,
    find_origin: &dyn Fn() -> Result<Origin, NewError>,
    manifests: &mut Manifests,
) -> Result<Option<Origin>, NewError> {
    let mut lacking: Vec<_> = usages.iter().filter(|usage| usage.lacks_dependency()).collect();
    // The two lines of the workspace are then in order, also at the end of an unsorted table.
    lacking.shared_sort_by_key(|usage| usage.needed.name);
    let root_manifest = root.join("Cargo.toml");
    let inherits = lacking.len() > 1 || !inheritable(manifests.open(&root_manifest)?)?.is_empty();
    let mut origin = None;
    let mut declaration = |needed: Needed, folder: &Path| {
        let mut keys = origin.insert(find_origin()?).keys(needed, folder)?;
        let features = if needed.name == ARSENAL.name { WITH_ACTORS } else { WITHOUT_RACTOR };
        keys.push(features.to_owned());
        Ok::<_, NewError>(keys)
    };
    for usage in lacking {
        let needed = usage.needed;
        let keys = if inherits {
            let workspace = manifests.open(&root_manifest)?;
            let entry = inheritable(workspace)?.remove(needed.name);
            if entry.is_none() {
                workspace.add("workspace.dependencies", &line(needed, &declaration(needed, root)?));
            }
            inheriting_keys(needed, entry.as_ref())
        } else {
            declaration(needed, usage.member.folder())?
        };
        add_to_crate(usage, keys, manifests.open(&usage.member.manifest_path)?);
    }
    Ok(origin)
}

/// Returns `[workspace.dependencies]`.
fn inheritable(root: &Manifest) -> Result<Table, NewError> {
    let manifest: Table = root.text.parse().map_err(NewError::failed)?;
    let dependencies =
        manifest.get("workspace").and_then(|workspace| workspace.get("dependencies"));
    Ok(dependencies.and_then(Value::as_table).cloned().unwrap_or_default())
}

/// Returns the keys with which a crate inherits a dependency. `entry` is what the workspace had for it.
fn inheriting_keys(needed: Needed, entry: Option<&Value>) -> Vec<String> {
    let lacks_observer = |entry: &Value| {
        let features = entry.get("features").and_then(Value::as_array).into_iter().flatten();
        Size::of_features(features.filter_map(Value::as_str)) < Size::Actors
    };
    let mut keys = vec![INHERITED.to_owned()];
    if needed.name == ARSENAL.name && entry.is_some_and(lacks_observer) {
        keys.push(WITH_ACTORS.to_owned());
    }
    keys
}

fn add_to_crate(usage: &Usage<'_>, mut keys: Vec<String>, manifest: &mut Manifest) {
    if usage.feature.is_some() {
        keys.push(String::from("optional = true"));
    }
    let line = if keys == [INHERITED] && !manifest.prefers_braces() {
        format!("{}.{INHERITED}", usage.needed.name)
    } else {
        line(usage.needed, &keys)
    };
    let heading = match usage.platforms() {
        Some(platforms) => format!("target.'{platforms}'.dependencies"),
        None => String::from("dependencies"),
    };
    manifest.add(&heading, &line);
}

fn line(needed: Needed, keys: &[String]) -> String {
    format!("{} = {{ {} }}", needed.name, keys.join(", "))
}
