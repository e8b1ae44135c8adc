//! Adds missing dependencies to a Cargo.toml, and leaves the rest of its text alone.

use toml::{Table, Value};
use toml_edit::{DocumentMut, Key};

use crate::saved;

/// A dependency that written code needs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Needed {
    pub(super) name: &'static str,
    /// `dependencies` or `dev-dependencies`.
    pub(super) table: &'static str,
    pub(super) origin: Origin,
    pub(super) features: &'static [&'static str],
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Origin {
    /// The public registry, with this version.
    Published(&'static str),
    /// A folder of Arsenal's repository.
    Arsenal(&'static str),
}

/// The library for operations.
pub(super) const ARSENAL: Needed = Needed::normal("arsenal", Origin::Arsenal("arsenal"), &[]);

/// The part of that library for operations.
pub(super) const CORE: Needed =
    Needed::normal("arsenal-core", Origin::Arsenal("arsenal-core"), &[]);

/// The part of that library that runs a program.
pub(super) const SERVER: Needed = Needed::normal("arsenal-server", Origin::Arsenal("server"), &[]);

/// The part of that library that observes actors, without a server.
pub(super) const ACTORS: Needed =
    Needed::normal("arsenal-actors", Origin::Arsenal("arsenal-cluster/actors"), &[]);

/// The dependencies of an operation and its test, besides Arsenal.
pub(super) const OPERATION: [Needed; 4] = [
    Needed::normal("schemars", Origin::Published("1"), &[]),
    Needed::normal("serde", Origin::Published("1"), &["derive"]),
    Needed::for_tests("serde_json", &[]),
    Needed::for_tests("tokio", &["macros", "rt"]),
];

impl Needed {
    const fn normal(name: &'static str, origin: Origin, features: &'static [&'static str]) -> Self {
        Self { name, table: "dependencies", origin, features }
    }

    const fn for_tests(name: &'static str, features: &'static [&'static str]) -> Self {
        Self { name, table: "dev-dependencies", origin: Origin::Published("1"), features }
    }

    /// Returns the folder in Arsenal's repository, unless the dependency is published or inherited.
    pub(super) fn folder(&self, inherited: &Table) -> Option<&'static str> {
        match self.origin {
            Origin::Arsenal(folder) if !inherited.contains_key(self.name) => Some(folder),
            Origin::Arsenal(_) | Origin::Published(_) => None,
        }
    }

    /// Returns the line for the manifest. `keys` are those of a dependency on Arsenal.
    pub(super) fn line(&self, inherited: &Table, keys: impl FnOnce(&str) -> String) -> String {
        let name = self.name;
        let workspace = inherited.get(name);
        let features = missing_features(self.features, workspace, None);
        let keys = match (workspace, self.origin) {
            (Some(_), _) if features.is_empty() => return format!("{name}.workspace = true"),
            (Some(_), _) => "workspace = true".to_owned(),
            (None, Origin::Published(version)) if features.is_empty() => {
                return format!("{name} = \"{version}\"");
            }
            (None, Origin::Published(version)) => format!("version = \"{version}\""),
            (None, Origin::Arsenal(folder)) => keys(folder),
        };
        let features: Vec<String> = features.iter().map(|name| format!("\"{name}\"")).collect();
        let features = match features.as_slice() {
            [] => String::new(),
            features => format!(", features = [{}]", features.join(", ")),
        };
        format!("{name} = {{ {keys}{features} }}")
    }

    /// Compares the manifest with the dependency.
    pub(super) fn state(&self, manifest: &Table, inherited: &Table) -> State {
        let entry = |table: &str| manifest.get(table)?.get(self.name);
        let own = entry(self.table);
        // What the crate itself uses, its tests can use, too.
        let Some(entry) = own.or_else(|| entry("dependencies")) else { return State::Absent };
        let is_inherited = entry.get("workspace").is_some();
        let workspace = inherited.get(self.name).filter(|_| is_inherited);
        let missing = missing_features(self.features, Some(entry), workspace);
        match (missing.is_empty(), own) {
            (true, _) => State::Present,
            (false, None) => State::Absent,
            (false, Some(_)) => State::Without(missing),
        }
    }
}

/// The state of a dependency in a manifest.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum State {
    Present,
    Absent,
    /// The dependency lacks these features.
    Without(Vec<&'static str>),
}

fn missing_features(
    needed: &[&'static str],
    entry: Option<&Value>,
    workspace: Option<&Value>,
) -> Vec<&'static str> {
    let features = |entry: &&Value| entry.get("features").and_then(Value::as_array).cloned();
    let present: Vec<Value> =
        [entry, workspace].iter().flatten().filter_map(features).flatten().collect();
    let has = |name: &str| {
        present.iter().filter_map(Value::as_str).any(|present| {
            present == name || present == "full" || (name == "rt" && present == "rt-multi-thread")
        })
    };
    needed.iter().copied().filter(|name| !has(name)).collect()
}

/// Adds a line to the table with this heading. If its keys are sorted or aligned, they stay so. Returns `None` if the
/// manifest has the table in another form than under a heading.
pub(super) fn add(manifest: &str, heading: &str, line: &str) -> Option<String> {
    let mut document: DocumentMut = manifest.parse().ok()?;
    let mut added: DocumentMut = line.parse().ok()?;
    let name = added.iter().next()?.0.to_owned();
    if table_at(&mut document, heading).is_none() {
        // toml_edit would put a new table before the last comments, which belong to the table above.
        document = format!("{}\n\n[{heading}]\n", manifest.trim_end()).parse().ok()?;
    }
    let table = table_at(&mut document, heading).filter(|table| !table.is_dotted())?;
    if let Some(width) = aligned_width(table) {
        let padding = " ".repeat(width.saturating_sub(name.len()).max(1));
        added.key_mut(&name)?.leaf_decor_mut().set_suffix(padding);
    }
    // Entries with a heading of their own, such as `[dependencies.serde]`, stay where they are.
    let keys = table.get_values().into_iter().filter_map(|(path, _)| path.first().copied());
    let keys: Vec<String> = keys.map(|key| key.get().to_owned()).collect();
    let is_sorted = keys.is_sorted();
    let later = keys.iter().filter(|key| **key > name && is_sorted);
    let later: Vec<_> = later.filter_map(|key| table.remove_entry(key)).collect();
    for (key, item) in added.remove_entry(&name).into_iter().chain(later) {
        table.insert_formatted(&key, item);
    }
    Some(saved::like(manifest, &document.to_string()))
}

/// Returns the table with a heading such as `workspace.dependencies`.
fn table_at<'a>(document: &'a mut DocumentMut, heading: &str) -> Option<&'a mut toml_edit::Table> {
    let keys = Key::parse(heading).ok()?;
    keys.iter().try_fold(document.as_table_mut(), |table, key| table.get_mut(key)?.as_table_mut())
}

/// Returns the width to which the last key of a table is padded, if it is padded.
fn aligned_width(table: &toml_edit::Table) -> Option<usize> {
    let (path, _) = table.get_values().pop()?;
    let [key] = path.as_slice() else { return None };
    let padding = key.leaf_decor().suffix()?.as_str()?.len();
    (padding > 1).then(|| key.len() + padding)
}

#[cfg(test)]
#[path = "manifest_tests.rs"]
mod tests;
