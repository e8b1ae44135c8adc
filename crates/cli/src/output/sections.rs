//! Divides an answer into the sections that people see: lists of fields, and tables.
//!
//! An answer that is a list becomes one table. An object becomes a list of its simple fields, with inner
//! objects flattened to paths such as `health.status`, and a further table for each list of objects.

use arsenal_core::schema::SchemaView;

use super::{
    TableOptions,
    columns::last_name,
    line::cell,
    rows::{Payload, Rows, is_table},
    selection, stack,
    tree::Tree,
    units::{readable, without_unit, word_for_empty},
    wording,
};
use crate::{error::Failure, harmless::plain};

/// The text for an empty list, unless its schema has another word.
const EMPTY_LIST: &str = "none";

/// A table with at most this many main columns says too little about rows that have many other values.
const FEW_MAIN_COLUMNS: usize = 2;

/// The field in which a row of a tree has the rows below it.
const CHILDREN: &str = "children";

/// A part of an answer that is drawn as a whole.
#[derive(Clone, Debug)]
pub(super) enum Section<'a> {
    /// Simple values, each after its label.
    Fields(Vec<Field>),
    /// A list of objects. The title is empty if the list is the answer itself.
    Table { title: String, rows: Rows<'a> },
    /// Lines that are printed unchanged, such as an answer that is a single text.
    Text(String),
}

/// One line of [`Section::Fields`].
#[derive(Clone, Debug)]
pub(super) struct Field {
    /// The path of the value in the answer, perhaps without its unit.
    pub(super) label: String,
    pub(super) value: String,
}

/// Returns the sections of an answer in their order.
///
/// # Errors
///
/// The user has named a column that the answer cannot have.
pub(super) fn of_answer<'a>(
    answer: &Tree,
    schema: &SchemaView<'a>,
    options: &TableOptions<'_>,
) -> Result<Vec<Section<'a>>, Failure> {
    let payload = Payload::of(answer, schema);
    if let Some(rows) = Rows::of(answer, schema) {
        return of_rows(rows, &payload.schema, options);
    }
    let sections = of_value(payload.value, &payload.schema, options);
    keep_wanted(sections, &payload.schema, options)
}

/// Returns the sections for the rows of an answer with this schema.
///
/// # Errors
///
/// The user has named a column that the rows cannot have.
pub(super) fn of_rows<'a>(
    rows: Rows<'a>,
    schema: &SchemaView<'a>,
    options: &TableOptions<'_>,
) -> Result<Vec<Section<'a>>, Failure> {
    if is_too_nested_for_table(&rows, options) {
        let sections = rows.items.iter().flat_map(|row| of_value(row, &rows.schema, options));
        return keep_wanted(sections.collect(), &rows.schema, options);
    }
    keep_wanted(vec![Section::Table { title: String::new(), rows }], schema, options)
}

/// Keeps the columns that the user has named, or else all sections but the empty tables.
fn keep_wanted<'a>(
    mut sections: Vec<Section<'a>>,
    schema: &SchemaView<'a>,
    options: &TableOptions<'_>,
) -> Result<Vec<Section<'a>>, Failure> {
    if !options.columns.is_empty() {
        return selection::select(sections, schema, options.columns);
    }
    sections
        .retain(|section| !matches!(section, Section::Table { rows, .. } if rows.items.is_empty()));
    Ok(sections)
}

/// Returns true if most of the content of the rows is in inner objects or lists, which a table would hide.
/// Such rows are shown one by one.
fn is_too_nested_for_table(rows: &Rows<'_>, options: &TableOptions<'_>) -> bool {
    let is_default_view = options.columns.is_empty() && !options.is_wide;
    let declares_columns = !rows.schema.columns().is_empty();
    if rows.items.is_empty() || (is_default_view && declares_columns) {
        return false;
    }
    let paths = rows.paths();
    let main_count = paths.iter().filter(|value| !value.is_wide_only).count();
    // The answers of several contexts are compared side by side, so none of their values may be hidden.
    let hides_values_of_contexts = rows.is_by_context
        && is_default_view
        && main_count < paths.len()
        && !rows.schema.names().is_empty();
    let is_mostly_objects = main_count <= FEW_MAIN_COLUMNS && paths.len() > 2 * FEW_MAIN_COLUMNS;
    // A node that has found nothing must not hide what the other nodes have found.
    let has_tables = if rows.is_by_node {
        rows.items.iter().any(has_inner_table)
    } else {
        rows.items.iter().all(has_inner_table)
    };
    let is_mostly_tables = main_count <= 2 * FEW_MAIN_COLUMNS && has_tables;
    hides_values_of_contexts || is_mostly_objects || is_mostly_tables
}

/// Returns true if a row has a list of objects, other than its children in a tree.
fn has_inner_table(row: &Tree) -> bool {
    row.fields().iter().any(|(name, value)| name != CHILDREN && is_table(value))
}

/// Returns the sections for a value that is no list of rows.
fn of_value<'a>(
    value: &Tree,
    schema: &SchemaView<'a>,
    options: &TableOptions<'_>,
) -> Vec<Section<'a>> {
    let Tree::Object(members) = value else { return vec![Section::Text(cell(value))] };
    let mut builder = SectionBuilder { fields: Vec::new(), sections: Vec::new(), options };
    for (name, member) in members {
        if !is_redundant_countdown(name, value, options) {
            builder.add(
                &FieldName::below(None, name, schema, options),
                member,
                &schema.field(name),
            );
        }
    }
    let SectionBuilder { fields, mut sections, .. } = builder;
    if !fields.is_empty() {
        // An answer that begins with a list is mainly that list, so its fields come last.
        let begins_with_table = members.first().is_some_and(|(_, first)| is_table(first));
        let is_mainly_list = begins_with_table && options.columns.is_empty();
        let position = if is_mainly_list { sections.len() } else { 0 };
        sections.insert(position, Section::Fields(fields));
    }
    sections
}

/// Returns true for a field such as `ends_in_ms` in an object that also has `ends_at`. That time is shown
/// as "in 5 s", so the countdown adds nothing.
fn is_redundant_countdown(name: &str, object: &Tree, options: &TableOptions<'_>) -> bool {
    let Some(event) = name.strip_suffix("_in_ms") else { return false };
    let has_time = object.get(&format!("{event}_at")).and_then(Tree::text).is_some();
    let shows_relative_times = options.now_ms.is_some() && options.columns.is_empty();
    has_time && shows_relative_times
}

/// The name of a value within an answer.
struct FieldName {
    /// The names of fields, with dots between them.
    path: String,
    /// The label of the object that has the value, with the separator that follows it.
    label_prefix: String,
    /// The last name of the path.
    name: String,
    /// True if the name is written in the words of the glossary. The keys of a map are the user's text, and stay as they are.
    has_plain_words: bool,
}

impl FieldName {
    /// Returns the name of a field of an object, which has a schema and perhaps a name of its own.
    fn below(
        parent: Option<&Self>,
        name: &str,
        object_schema: &SchemaView<'_>,
        options: &TableOptions<'_>,
    ) -> Self {
        let has_plain_words = options.has_plain_words && object_schema.names().contains(&name);
        let is_apart =
            has_plain_words || (options.has_plain_words && object_schema.values().is_known());
        let separator = if is_apart { ' ' } else { '.' };
        let prefix_of = |parent: &Self| {
            if is_apart && parent.has_plain_words && wording::is_wrapper(&parent.name) {
                parent.label_prefix.clone()
            } else if is_apart && !has_plain_words && parent.name == "nodes" {
                // The key of this map is the name of one node.
                format!("{}node ", parent.label_prefix)
            } else {
                format!("{}{separator}", parent.label())
            }
        };
        Self {
            path: parent
                .map_or_else(|| name.to_owned(), |parent| format!("{}.{name}", parent.path)),
            label_prefix: parent.map_or_default(prefix_of),
            name: name.to_owned(),
            has_plain_words,
        }
    }

    fn label(&self) -> String {
        self.label_with(&self.name)
    }

    /// Returns the label with another last name, such as the name without its unit.
    fn label_with(&self, name: &str) -> String {
        let words = if self.has_plain_words { wording::label(name) } else { name.to_owned() };
        plain(&format!("{}{words}", self.label_prefix))
    }
}

/// Collects the fields and the other sections of one object.
struct SectionBuilder<'a, 'o> {
    fields: Vec<Field>,
    /// The sections other than the list of fields.
    sections: Vec<Section<'a>>,
    options: &'o TableOptions<'o>,
}

impl<'a> SectionBuilder<'a, '_> {
    /// Adds a value of the object.
    fn add(&mut self, field: &FieldName, value: &Tree, schema: &SchemaView<'a>) {
        let path = &field.path;
        if self.options.hides(path) && !is_table(value) {
            return;
        }
        // Scripts read the columns that they name, so these have exact values.
        let is_exact = !self.options.columns.is_empty();
        if path == "stack"
            && !is_exact
            && let Some(lines) = stack::lines(value, self.options.is_wide)
        {
            self.sections.push(Section::Text(lines.join("\n")));
            return;
        }
        let abbreviates_schema = path.ends_with("_schema") && !is_exact && !self.options.is_wide;
        match value {
            Tree::Object(_) if abbreviates_schema => {
                self.push_field(field.label(), String::from("a JSON Schema; `-o json` has it"));
            }
            Tree::Object(members) if !members.is_empty() => {
                for (name, member) in members {
                    let inner = FieldName::below(Some(field), name, schema, self.options);
                    self.add(&inner, member, &schema.field(name));
                }
            }
            Tree::List(items) if items.is_empty() || is_table(value) => {
                self.add_table(field, items, schema);
            }
            _ if is_exact => self.push_field(field.label(), cell(value)),
            // Commas would run sentences together.
            Tree::List(items) if field.has_plain_words && items.iter().any(is_sentence) => {
                let sentences: Vec<String> = items.iter().map(cell).collect();
                let have_full_stops = sentences.iter().all(|sentence| sentence.ends_with('.'));
                let separator = if have_full_stops { " " } else { "; " };
                self.push_field(field.label(), sentences.join(separator));
            }
            Tree::Boolean(is_true) if field.has_plain_words => {
                self.push_field(field.label(), String::from(if *is_true { "yes" } else { "no" }));
            }
            Tree::Null
            | Tree::Boolean(_)
            | Tree::Number(_)
            | Tree::Text(_)
            | Tree::List(_)
            | Tree::Object(_) => self.add_readable(field, value, schema),
        }
    }

    /// Adds a list of objects. An empty list also gets its table, whose columns `--columns` may name.
    fn add_table(&mut self, field: &FieldName, items: &[Tree], schema: &SchemaView<'a>) {
        let mut rows = Rows::new(&[], schema.items());
        flatten_tree(items, 0, &mut rows.items);
        self.sections.push(Section::Table { title: field.label(), rows });
        if items.is_empty() {
            self.push_field(field.label(), plain(word_for_empty(schema).unwrap_or(EMPTY_LIST)));
        }
    }

    /// Adds a simple value as people read it. If the text has a unit, the label loses its own.
    fn add_readable(&mut self, field: &FieldName, value: &Tree, schema: &SchemaView<'a>) {
        let name = last_name(&field.path);
        let text = readable(value, schema, name, self.options.now_ms);
        let is_converted = text != cell(value);
        let full_label = field.label();
        let label = if is_converted {
            field.label_with(without_unit(&field.name, schema.unit(name)))
        } else {
            full_label.clone()
        };
        // Without its unit, `retry_ms` would have the same label as a field `retry` before it.
        let namesake =
            self.fields.last().filter(|previous| previous.label == label && label != full_label);
        match namesake {
            Some(previous) if previous.value == text => {}
            Some(_) => self.push_field(full_label, text),
            None => self.push_field(label, text),
        }
    }

    fn push_field(&mut self, label: String, value: String) {
        self.fields.push(Field { label, value });
    }
}

fn is_sentence(value: &Tree) -> bool {
    value.text().is_some_and(|text| text.contains(' '))
}

/// Appends the rows of a tree to a flat list: each row is followed by its children, whose first cells are
/// indented.
fn flatten_tree(rows: &[Tree], depth: usize, flat_rows: &mut Vec<Tree>) {
    for row in rows {
        let mut members = row.fields().to_vec();
        let children_index =
            members.iter().position(|(name, value)| name == CHILDREN && is_table(value));
        let children = children_index.map(|index| members.remove(index));
        if let Some((_, Tree::Text(first_cell))) = members.first_mut() {
            first_cell.insert_str(0, &"  ".repeat(depth));
        }
        flat_rows.push(Tree::Object(members));
        if let Some((_, Tree::List(children))) = children {
            flatten_tree(&children, depth + 1, flat_rows);
        }
    }
}
