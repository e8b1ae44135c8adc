//! How people see an answer: the columns that matter, the units of values, and the fields that
//! report unfinished work.
//!
//! A type says this in its schema, so it reaches every client with the OpenAPI document. The command
//! line, the form and MCP read the same keywords.

use schemars::{Schema, transform::Transform};
use serde_json::Value;

const COLUMNS: &str = "x-arsenal-columns";
const UNIT: &str = "x-arsenal-unit";
const SHORTFALL: &str = "x-arsenal-shortfall";

/// Maximum number of references and alternatives between a schema and its keywords. It ends the
/// search in a schema that refers to itself.
const INDIRECTIONS_MAX: usize = 8;

/// Names the columns of a type in tables, the most important one first.
///
/// A column is the name of a field, a path such as `mailbox.depth`, or `Heading=path`. A program
/// with a column that its type lacks does not start.
///
/// ```
/// use arsenal_core::answer::{Unit, columns};
///
/// #[derive(schemars::JsonSchema)]
/// #[schemars(transform = columns(["name", "size", "Age=created_at"]))]
/// struct File {
///     name: String,
///     #[schemars(transform = Unit::Bytes)]
///     size: u64,
///     created_at: String,
///     checksum: String,
/// }
/// ```
pub fn columns<const N: usize>(columns: [&'static str; N]) -> impl Transform {
    move |schema: &mut Schema| drop(schema.insert(COLUMNS.into(), columns.as_slice().into()))
}

/// The unit of a field: `#[schemars(transform = Unit::Bytes)]`.
///
/// A field whose name ends as given below needs no attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unit {
    /// A duration in seconds: `_s`, but not `_per_s`.
    Seconds,
    /// A duration in milliseconds: `_ms`.
    Milliseconds,
    /// A duration in microseconds: `_us`.
    Microseconds,
    /// A size: `_bytes`, or the name `bytes`.
    Bytes,
    /// A share of 100: `_percent`.
    Percent,
    /// A time as text (RFC 3339): `_at`, or a type with the format `date-time`.
    Time,
    /// A time in milliseconds since 1970: `_at_ms`.
    EpochMilliseconds,
    /// A time in seconds since 1970.
    EpochSeconds,
    /// No unit, although the name suggests one.
    None,
}

/// Each unit with its keyword and the ending of names that implies it. The first match counts.
const UNITS: [(Unit, &str, Option<&str>); 9] = [
    (Unit::None, "none", Some("_per_s")),
    (Unit::EpochMilliseconds, "epoch_ms", Some("_at_ms")),
    (Unit::EpochSeconds, "epoch_s", None),
    (Unit::Seconds, "s", Some("_s")),
    (Unit::Milliseconds, "ms", Some("_ms")),
    (Unit::Microseconds, "us", Some("_us")),
    (Unit::Bytes, "bytes", Some("_bytes")),
    (Unit::Percent, "percent", Some("_percent")),
    (Unit::Time, "time", Some("_at")),
];

impl Unit {
    /// Returns the value of `x-arsenal-unit`.
    #[doc(hidden)]
    pub fn keyword(self) -> &'static str {
        UNITS.iter().find(|(unit, ..)| *unit == self).map_or("none", |(_, keyword, _)| keyword)
    }

    /// Returns the unit that the name of a field implies.
    fn of_name(name: &str) -> Option<Self> {
        let implies = |ending: &str| name.ends_with(ending);
        let found = UNITS.iter().find(|(.., ending)| ending.is_some_and(implies));
        found.map(|(unit, ..)| *unit).or_else(|| (name == "bytes").then_some(Self::Bytes))
    }
}

impl Transform for Unit {
    fn transform(&mut self, schema: &mut Schema) {
        schema.insert(UNIT.into(), self.keyword().into());
    }
}

/// Marks a field that reports unfinished work: `#[schemars(transform = Shortfall::Failed)]`.
///
/// If the field has a value other than `false`, zero or an empty one, the command prints the answer
/// and does not exit with 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Shortfall {
    /// The operation, or a part of it, has failed. The exit code is 1.
    Failed,
    /// The subject of the answer does not work. The exit code is 1, unless the operation only reads
    /// or deletes the subject.
    NotWorking,
    /// Some servers did not answer. The exit code is 7.
    Unanswered,
}

impl Shortfall {
    const fn keyword(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::NotWorking => "not_working",
            Self::Unanswered => "unanswered",
        }
    }
}

impl Transform for Shortfall {
    fn transform(&mut self, schema: &mut Schema) {
        schema.insert(SHORTFALL.into(), self.keyword().into());
    }
}

/// A column that a type names.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column<'a> {
    /// The heading, if it is not the path.
    pub heading: Option<&'a str>,
    /// The names of fields, with dots between them.
    pub path: &'a str,
}

/// The schema of a value in an answer, with its references and alternatives followed.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Shown<'a> {
    /// All schemas that can describe the value, the outermost first. Empty if it is unknown.
    schemas: Vec<&'a Value>,
    root: &'a Value,
}

impl<'a> Shown<'a> {
    /// The keyword of the columns.
    pub const COLUMNS: &'static str = COLUMNS;

    /// The keywords that say how an answer is shown.
    pub const KEYWORDS: [&'static str; 3] = [COLUMNS, UNIT, SHORTFALL];

    /// Reads a schema whose references point into `root`.
    pub fn new(schema: &'a Value, root: &'a Value) -> Self {
        Self { schemas: Vec::new(), root }.with([schema])
    }

    /// Returns the columns that the type names; none if it names none.
    pub fn columns(&self) -> Vec<Column<'a>> {
        let named = self.keyword(COLUMNS).and_then(Value::as_array).into_iter().flatten();
        let column = |text: &'a str| match text.split_once('=') {
            Some((heading, path)) => Column { heading: Some(heading), path },
            None => Column { heading: None, path: text },
        };
        named.filter_map(Value::as_str).map(column).collect()
    }

    /// Returns the unit of this value, which is in a field called `name`.
    pub fn unit(&self, name: &str) -> Unit {
        let declared = self.keyword(UNIT).and_then(|it| UNITS.iter().find(|unit| *it == unit.1));
        let is_time = || self.keyword("format").is_some_and(|format| format == "date-time");
        (declared.map(|(unit, ..)| *unit))
            .or_else(|| is_time().then_some(Unit::Time))
            .or_else(|| Unit::of_name(name))
            .unwrap_or(Unit::None)
    }

    /// Returns the unfinished work that this value reports.
    pub fn shortfall(&self) -> Option<Shortfall> {
        let declared = self.keyword(SHORTFALL)?;
        let all = [Shortfall::Failed, Shortfall::NotWorking, Shortfall::Unanswered];
        all.into_iter().find(|one| declared == one.keyword())
    }

    /// Returns true if there can be a value at a path: it is a field, or lies inside of any JSON.
    pub fn allows(&self, path: &str) -> bool {
        let is_any = || self.is_known() && self.keyword("type").is_none();
        is_any()
            || match path.split_once('.') {
                Some((first, rest)) => self.field(first).allows(rest),
                None => self.field(path).is_known(),
            }
    }

    /// Returns the schema of a field, or of the value under a key of a map.
    #[must_use]
    pub fn field(&self, name: &str) -> Self {
        let named = self.with(self.keywords("properties").filter_map(|all| all.get(name)));
        if named.is_known() { named } else { self.values() }
    }

    /// Returns the schema of the value at a path with dots.
    #[must_use]
    pub fn at(&self, path: &str) -> Self {
        path.split('.').fold(self.clone(), |shown, name| shown.field(name))
    }

    /// Returns the schema of the items of a list.
    #[must_use]
    pub fn items(&self) -> Self {
        self.with(self.keywords("items"))
    }

    /// Returns the schema of the values of a map.
    #[must_use]
    pub fn values(&self) -> Self {
        let patterns = self.keywords("patternProperties").filter_map(Value::as_object);
        let others = self.keywords("additionalProperties").filter(|it| **it != false);
        self.with(others.chain(patterns.flat_map(|it| it.values())))
    }

    /// Returns the names of all fields, of all alternatives.
    pub fn names(&self) -> Vec<&'a str> {
        let mut names = Vec::new();
        let all = self.keywords("properties").filter_map(Value::as_object);
        for name in all.flat_map(|fields| fields.keys()) {
            if !names.contains(&name.as_str()) {
                names.push(name.as_str());
            }
        }
        names
    }

    /// Returns the value of a keyword.
    pub fn keyword(&self, keyword: &str) -> Option<&'a Value> {
        self.keywords(keyword).next()
    }

    /// Returns true if the schema has such a value.
    pub const fn is_known(&self) -> bool {
        !self.schemas.is_empty()
    }

    /// Returns the values of a keyword in all alternatives.
    pub fn keywords(&self, keyword: &str) -> impl Iterator<Item = &'a Value> {
        self.schemas.iter().filter_map(move |schema| schema.get(keyword))
    }

    fn with(&self, schemas: impl IntoIterator<Item = &'a Value>) -> Self {
        let mut shown = Self { schemas: Vec::new(), root: self.root };
        schemas.into_iter().for_each(|schema| shown.add(schema, INDIRECTIONS_MAX));
        shown
    }

    fn add(&mut self, schema: &'a Value, indirections: usize) {
        if self.schemas.iter().any(|known| std::ptr::eq(*known, schema)) {
            return;
        }
        self.schemas.push(schema);
        let Some(left) = indirections.checked_sub(1) else { return };
        let pointer = schema.get("$ref").and_then(Value::as_str);
        let target = pointer.and_then(|it| self.root.pointer(it.strip_prefix('#')?));
        let lists = ["allOf", "anyOf", "oneOf"].iter().filter_map(|it| schema.get(it)?.as_array());
        target.into_iter().chain(lists.flatten()).for_each(|inner| self.add(inner, left));
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use schemars::{JsonSchema, schema_for};
    use serde_json::json;

    use super::*;

    #[derive(JsonSchema)]
    #[schemars(transform = columns(["name", "Used=disk.used"]))]
    #[expect(dead_code, reason = "only its schema is used")]
    struct Machine {
        name: String,
        disk: Option<Disk>,
        #[schemars(transform = Unit::None)]
        looked_at: String,
        others: BTreeMap<String, Vec<Self>>,
    }

    #[derive(JsonSchema)]
    #[expect(dead_code, reason = "only its schema is used")]
    struct Disk {
        #[schemars(transform = Unit::Bytes)]
        used: Option<u64>,
    }

    #[test]
    fn columns_and_units_are_found_through_references_options_maps_and_lists() {
        let root = schema_for!(Machine).to_value();
        assert_eq!(root[COLUMNS], json!(["name", "Used=disk.used"]));
        let machine = Shown::new(&root, &root).at("others.any").items();
        assert_eq!(machine.columns()[1], Column { heading: Some("Used"), path: "disk.used" });
        assert_eq!(machine.at("disk.used").unit("used"), Unit::Bytes);
        assert_eq!(machine.at("looked_at").unit("looked_at"), Unit::None);
        assert!(!machine.at("disk.free").is_known());
    }

    #[test]
    fn without_a_keyword_the_name_decides() {
        let any = json!({});
        let names = ["seen_at_ms", "a_ms", "a_us", "a_s", "a_per_s", "bytes", "a_percent", "a_at"];
        let units = names.map(|name| Shown::new(&any, &any).unit(name).keyword());
        assert_eq!(units, ["epoch_ms", "ms", "us", "s", "none", "bytes", "percent", "time"]);
        let time = json!({ "format": "date-time" });
        assert_eq!(Shown::new(&time, &time).unit("since"), Unit::Time);
        assert_eq!(Shown::new(&any, &any).unit("status"), Unit::None);
    }
}
