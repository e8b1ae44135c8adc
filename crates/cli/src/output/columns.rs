//! Chooses the columns of a table: the columns that the user names, or else the columns that the type of
//! the rows declares, or else all simple fields.

use arsenal_core::{answer::Unit, lean::SharedSort as _};

use super::{
    TableOptions,
    line::{cell, visit_leaves},
    rows::{CONTEXT, NODE, Rows},
    tree::Tree,
    units::{amount, readable, without_unit},
    wording,
};
use crate::harmless::plain;

/// Endings of paths that stand for the whole object: the heading of `health.status` is `HEALTH`.
const MAIN_ENDINGS: [&str; 2] = [".status", ".value"];

/// Maximum number of fields of an inner object for which each field gets a column by default.
const SMALL_OBJECT_FIELDS_MAX: usize = 2;

/// The heading under which times need no "ago".
const AGE: &str = "AGE";

/// A column of a table, with its cells as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Column {
    /// The path of the column's value in a row, such as `health.status`.
    pub(super) path: String,
    pub(super) heading: String,
    /// One text for each row. The text is empty if the row has no value.
    pub(super) cells: Vec<String>,
    /// True if all values are numbers, which are aligned to the right.
    pub(super) is_number: bool,
}

/// A path at which at least one row has a simple value.
#[derive(Clone, Debug)]
pub(super) struct ValuePath {
    /// The names of fields, with dots between them.
    pub(super) path: String,
    /// True if only a wide table has a column for the value.
    pub(super) is_wide_only: bool,
}

impl Rows<'_> {
    /// Returns the columns to show.
    pub(super) fn columns(&self, options: &TableOptions<'_>) -> Vec<Column> {
        if !options.columns.is_empty() {
            let paths = options.columns.iter().filter_map(|name| self.path(name));
            return paths.map(|path| self.column(&path, heading_of(&path), cell)).collect();
        }
        let mut columns = self.declared_columns(options);
        if !columns.is_empty() && !options.is_wide {
            return columns;
        }
        let paths = self.paths();
        for ValuePath { path, is_wide_only } in &paths {
            let is_wanted = options.is_wide || !is_wide_only || is_in_small_object(path, &paths);
            let is_declared = columns.iter().any(|column| column.path == *path);
            if !is_wanted || is_declared {
                continue;
            }
            let column = self.readable_column(path, None, options);
            if column.cells.iter().any(|cell| !cell.is_empty()) {
                columns.push(column);
            }
        }
        columns
    }

    /// Returns the paths of all simple values of the rows, in the order in which they first appear.
    pub(super) fn paths(&self) -> Vec<ValuePath> {
        let mut paths: Vec<ValuePath> = Vec::new();
        for row in &self.items {
            visit_leaves(row, &mut |leaf| {
                if paths.iter().all(|listed| listed.path != leaf.path) {
                    let path = leaf.path.to_owned();
                    paths.push(ValuePath { path, is_wide_only: leaf.is_wide_only });
                }
            });
        }
        // If the rows are maps, their keys have no order of their own. They are sorted, after the node.
        let are_maps = self.schema.names().is_empty() && self.schema.values().is_known();
        if are_maps {
            paths.shared_sort_by_key(|value| (value.path != NODE, value.path.clone()));
        }
        paths
    }

    /// Returns the path that a user means by a name, if a row has a value there.
    pub(super) fn present_path(&self, name: &str) -> Option<String> {
        let is_meant = |path: &String| {
            path.eq_ignore_ascii_case(name) || heading_of(path).eq_ignore_ascii_case(name)
        };
        self.paths().into_iter().map(|value| value.path).find(is_meant)
    }

    /// Returns the path that a user means by a name or a heading, even if no row has a value there.
    pub(super) fn path(&self, name: &str) -> Option<String> {
        let known_path = self
            .present_path(name)
            .or_else(|| self.path_in_schema(name))
            .or_else(|| self.path_with_heading(name));
        // Nothing is known about an empty list without a schema, so any name may be right.
        let accepts_any_name = self.items.is_empty() && !self.is_described();
        known_path.or_else(|| accepts_any_name.then(|| name.to_owned()))
    }

    /// Returns the path in the schema that a name means. The name of an object means its main field.
    fn path_in_schema(&self, name: &str) -> Option<String> {
        let lower_case = name.to_lowercase();
        let mut main_fields = MAIN_ENDINGS.iter().map(|ending| format!("{lower_case}{ending}"));
        if let Some(path) = main_fields.find(|path| self.schema.at(path).is_known()) {
            return Some(path);
        }
        if !self.is_described() {
            return None;
        }
        [name, &lower_case].into_iter().find(|path| self.schema.allows(path)).map(str::to_owned)
    }

    /// Returns the path of the column that an ordinary table shows under a heading.
    fn path_with_heading(&self, heading: &str) -> Option<String> {
        let has_heading = |path: &str, declared_heading| {
            let of_field = self.readable_heading(path, declared_heading);
            [wording::heading(&of_field), of_field]
                .iter()
                .any(|known| known.eq_ignore_ascii_case(heading))
        };
        for declared in self.schema.columns() {
            if has_heading(declared.path, declared.heading) {
                return Some(declared.path.to_owned());
            }
        }
        self.paths().into_iter().map(|value| value.path).find(|path| has_heading(path, None))
    }

    /// Returns true if the schema says which fields a row can have.
    fn is_described(&self) -> bool {
        self.schema.keyword("type").is_some()
    }

    /// Returns the columns that the type of the rows declares. If the rows come from several contexts or
    /// nodes, the columns for these come first.
    fn declared_columns(&self, options: &TableOptions<'_>) -> Vec<Column> {
        let declared = self.schema.columns();
        let mut columns = Vec::new();
        if declared.is_empty() {
            return columns;
        }
        let declares = |path: &str| declared.iter().any(|column| column.path == path);
        if self.is_by_context && !declares(CONTEXT) {
            columns.push(self.readable_column(CONTEXT, None, options));
        }
        if self.is_by_node && !declares(NODE) {
            columns.push(self.readable_column(NODE, None, options));
        }
        for column in &declared {
            if self.is_measure(column.path) {
                columns.extend(self.measure_column(column.path));
            } else {
                columns.push(self.readable_column(column.path, column.heading, options));
            }
        }
        columns
    }

    /// Returns true if the value at a path is a measure: a number that carries its own name and unit, such
    /// as the number by which a list was sorted.
    fn is_measure(&self, path: &str) -> bool {
        self.schema.at(path).names() == ["by", "unit", "value"]
    }

    /// Returns the column for a measure; `None` if the rows lack the measure, or another column shows it.
    fn measure_column(&self, path: &str) -> Option<Column> {
        // All rows have the same measure, so the first row gives its name and its unit.
        let first_measure = self.items.first()?.at(path)?;
        let name = first_measure.get("by")?.text()?;
        let unit_keyword = first_measure.get("unit")?.text()?;
        let value_path = format!("{path}.value");
        let shows_same_values = |other_path: &str| {
            last_name(other_path) == name
                && self.items.iter().all(|row| row.at(other_path) == row.at(&value_path))
        };
        if self.schema.columns().iter().any(|other| shows_same_values(other.path)) {
            return None;
        }
        let unit = [Unit::Milliseconds, Unit::Microseconds, Unit::Bytes]
            .into_iter()
            .find(|unit| unit.keyword() == unit_keyword)
            .unwrap_or(Unit::None);
        let format_cell =
            |value: &Tree| value.number().map_or_default(|number| amount(number, unit));
        Some(self.column(&value_path, heading_of(name), format_cell))
    }

    /// Returns the column for a path, with values as people read them: `3 s` for 3,000 ms.
    fn readable_column(
        &self,
        path: &str,
        declared_heading: Option<&str>,
        options: &TableOptions<'_>,
    ) -> Column {
        let schema = self.schema.at(path);
        let heading = self.readable_heading(path, declared_heading);
        let implied_ending = if heading == AGE { " ago" } else { "" };
        self.column(path, heading, |value| {
            let text = readable(value, &schema, last_name(path), options.now_ms);
            text.strip_suffix(implied_ending).unwrap_or(&text).to_owned()
        })
    }

    /// Returns the heading above readable values. These have their units, so the heading has none.
    fn readable_heading(&self, path: &str, declared_heading: Option<&str>) -> String {
        let unit = self.schema.at(path).unit(last_name(path));
        heading_of(declared_heading.unwrap_or_else(|| without_unit(path, unit)))
    }

    /// Returns the column for a path, with a function that turns each value into the text of its cell.
    fn column(&self, path: &str, heading: String, format_cell: impl Fn(&Tree) -> String) -> Column {
        let values: Vec<&Tree> =
            self.items.iter().map(|row| row.at(path).unwrap_or(&Tree::Null)).collect();
        let is_number = values.iter().any(|value| value.number().is_some())
            && values.iter().all(|value| value.number().is_some() || **value == Tree::Null);
        let cells = values.into_iter().map(format_cell).collect();
        Column { path: path.to_owned(), heading, cells, is_number }
    }
}

/// Returns true for a field of an inner object such as a price, which has few fields and no main field.
/// Without columns for these fields, the table would not show the object at all.
fn is_in_small_object(path: &str, all_paths: &[ValuePath]) -> bool {
    let Some((object, _field)) = path.split_once('.') else { return false };
    let is_in_object = |value: &&ValuePath| value.path.split('.').next() == Some(object);
    let fields: Vec<&ValuePath> = all_paths.iter().filter(is_in_object).collect();
    let is_plain_field =
        |value: &&ValuePath| value.is_wide_only && value.path.matches('.').count() <= 1;
    fields.len() <= SMALL_OBJECT_FIELDS_MAX && fields.iter().all(is_plain_field)
}

/// Returns the heading for a path: the path in capitals, without the name of a main field.
fn heading_of(path: &str) -> String {
    let object = MAIN_ENDINGS.iter().find_map(|ending| path.strip_suffix(ending));
    plain(object.unwrap_or(path)).to_uppercase()
}

/// Returns the name of the field at the end of a path.
pub(super) fn last_name(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}
