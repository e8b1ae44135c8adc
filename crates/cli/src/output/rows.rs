//! Finds the rows of an answer, whatever its envelope.
//!
//! Rows come as a plain list, as the `items` of a page, or as one answer for each node. An operation that
//! runs on many nodes wraps any of these in an envelope with `data`, `nodes` and `failures`.

use arsenal_core::schema::SchemaView;
use serde_json::Value;

use super::{line::cell, tree::Tree};

/// The fields that can identify a row, the most precise first.
const ID_FIELDS: [&str; 5] = ["pid", "id", "name", "node", "code"];

/// The field that names the node of an answer.
pub(super) const NODE: &str = "node";

/// The field that names the context of an answer, if several contexts were asked.
pub(super) const CONTEXT: &str = "context";

/// A list of values of one type.
#[derive(Clone, Debug)]
pub(super) struct Rows<'a> {
    pub(super) items: Vec<Tree>,
    /// The schema of one row.
    pub(super) schema: SchemaView<'a>,
    /// True if each row has been given the field [`NODE`], with the node that answered with the row.
    pub(super) is_by_node: bool,
    /// True if each row has been given the field [`CONTEXT`], with the context that answered with the row.
    pub(super) is_by_context: bool,
}

/// An answer without the envelope of an operation that ran on many nodes.
pub(super) struct Payload<'t, 'a> {
    pub(super) value: &'t Tree,
    pub(super) schema: SchemaView<'a>,
    /// True if the answer had such an envelope.
    was_wrapped: bool,
}

impl<'t, 'a> Payload<'t, 'a> {
    /// Returns the `data` of an answer with an envelope, or else the answer itself.
    pub(super) fn of(answer: &'t Tree, schema: &SchemaView<'a>) -> Self {
        let has_envelope = answer.get("nodes").is_some() && answer.get("failures").is_some();
        match answer.get("data") {
            Some(data) if has_envelope => {
                Self { value: data, schema: schema.field("data"), was_wrapped: true }
            }
            Some(_) | None => Self { value: answer, schema: schema.clone(), was_wrapped: false },
        }
    }

    /// Returns true if the payload has one answer for each node, as it does if the operation does not
    /// merge the answers of its nodes.
    fn is_map_of_nodes(&self) -> bool {
        let is_row_or_rows = |answer: &Tree| matches!(answer, Tree::Object(_)) || is_table(answer);
        let answers = self.value.fields();
        self.was_wrapped
            && self.schema.names().is_empty()
            && !answers.is_empty()
            && answers.iter().all(|(_node, answer)| is_row_or_rows(answer))
    }

    /// Returns the payload as a list with one row.
    fn into_single_row(self) -> Rows<'a> {
        Rows::new(std::slice::from_ref(self.value), self.schema)
    }
}

impl<'a> Rows<'a> {
    /// Returns these rows, each of which has the given schema.
    pub(super) fn new(items: &[Tree], schema: SchemaView<'a>) -> Self {
        Self { items: items.to_vec(), schema, is_by_node: false, is_by_context: false }
    }

    /// Returns the rows of an answer that is a list; `None` if the answer is something else.
    pub(super) fn of(answer: &Tree, schema: &SchemaView<'a>) -> Option<Self> {
        let payload = Payload::of(answer, schema);
        // A record such as an order may have `items`, too. Unlike a page, it has an id or a name.
        if !has_id(payload.value)
            && let Some(items) = payload.value.get("items")
        {
            return Some(Self::new(items.items()?, payload.schema.field("items").items()));
        }
        if let Some(items) = payload.value.items() {
            return Some(Self::new(items, payload.schema.items()));
        }
        payload.is_map_of_nodes().then(|| Self::of_nodes(&payload))
    }

    /// Returns the rows in the answers of all nodes, each with the name of its node.
    fn of_nodes(payload: &Payload<'_, 'a>) -> Self {
        let mut items = Vec::new();
        for (node, answer) in payload.value.fields() {
            let rows = answer.items().unwrap_or_else(|| std::slice::from_ref(answer));
            items.extend(rows.iter().map(|row| with_node(node, row)));
        }
        let answer_schema = payload.schema.values();
        let item_schema = answer_schema.items();
        let schema = if item_schema.is_known() { item_schema } else { answer_schema };
        Self { items, schema, is_by_node: true, is_by_context: false }
    }

    /// Returns the rows for the formats that print one line for each row. A record with an id is one row,
    /// even if it contains a list.
    pub(super) fn lines(answer: &Tree, schema: &SchemaView<'a>) -> Self {
        let payload = Payload::of(answer, schema);
        let rows = if has_id(payload.value) {
            Self::of(answer, schema)
        } else {
            Self::of_first_list(answer, schema)
        };
        rows.unwrap_or_else(|| payload.into_single_row())
    }

    /// Joins the answers of several contexts into one list. An answer that is not mainly a list is one row.
    pub(super) fn side_by_side(answers: &[(String, Tree)], schema: &SchemaView<'a>) -> Self {
        let mut joined = Self { is_by_context: true, ..Self::new(&[], schema.clone()) };
        for (context, answer) in answers {
            let payload = Payload::of(answer, schema);
            let first_field = payload.value.fields().first();
            let begins_with_list = first_field.is_some_and(|(_, value)| value.items().is_some());
            let rows = if begins_with_list {
                Self::of_first_list(answer, schema)
            } else {
                Self::of(answer, schema)
            };
            let rows = rows.unwrap_or_else(|| payload.into_single_row());
            joined.items.extend(rows.items.into_iter().map(|row| with_context(context, row)));
            joined.schema = rows.schema;
            joined.is_by_node = rows.is_by_node;
        }
        joined
    }

    /// Returns the rows of an answer that is a list, or else the rows of the first list in the answer.
    fn of_first_list(answer: &Tree, schema: &SchemaView<'a>) -> Option<Self> {
        if let Some(rows) = Self::of(answer, schema) {
            return Some(rows);
        }
        let payload = Payload::of(answer, schema);
        payload.value.fields().iter().find_map(|(name, value)| {
            let items = value.items()?;
            Some(Self::new(items, payload.schema.field(name).items()))
        })
    }

    /// Returns, for each row that has such a value, the id or the name by which other commands take the row.
    pub(super) fn ids(&self) -> impl Iterator<Item = String> {
        let id_paths = self.id_paths();
        self.items.iter().filter_map(move |row| {
            if matches!(row, Tree::Object(_)) {
                return id_paths.iter().find_map(|path| row.at(path)).map(cell);
            }
            let text = cell(row);
            (!text.is_empty()).then_some(text)
        })
    }

    /// Returns the paths at which a row may have its id, the best first: the first id field among the
    /// declared columns, then any id field, then the first declared column.
    fn id_paths(&self) -> Vec<&'a str> {
        let declared: Vec<&str> = self.schema.columns().iter().map(|column| column.path).collect();
        // Many tables begin with the node, which identifies a row only if nothing else does.
        let declared_id = declared.iter().find(|path| ID_FIELDS.contains(path) && **path != NODE);
        declared_id.into_iter().chain(&ID_FIELDS).chain(declared.first()).copied().collect()
    }
}

/// Returns the schema of an answer about which nothing is known.
pub(crate) fn any() -> SchemaView<'static> {
    static ANY: Value = Value::Bool(true);
    SchemaView::new(&ANY, &ANY)
}

/// Returns true if an answer is a list without rows.
pub(crate) fn is_empty(answer: &Tree) -> bool {
    Rows::of(answer, &any()).is_some_and(|rows| rows.items.is_empty())
}

/// Returns the rows of any answer that is a list or contains a list.
pub(crate) fn listed(answer: &Tree) -> Vec<Tree> {
    Rows::of_first_list(answer, &any()).map_or_default(|rows| rows.items)
}

/// Returns true for a list of objects that is not empty.
pub(super) fn is_table(value: &Tree) -> bool {
    value.items().is_some_and(|items| {
        !items.is_empty() && items.iter().all(|item| matches!(item, Tree::Object(_)))
    })
}

/// Returns true if a value has a field that identifies it.
fn has_id(value: &Tree) -> bool {
    ID_FIELDS.iter().any(|name| value.get(name).is_some())
}

/// Returns a row with the name of its node as the first field.
fn with_node(node: &str, row: &Tree) -> Tree {
    let mut fields = vec![(NODE.to_owned(), Tree::Text(node.to_owned()))];
    fields.extend(row.fields().iter().filter(|(name, _)| name != NODE).cloned());
    Tree::Object(fields)
}

/// Returns a row with the name of its context as the first field. If the row has a field `context` of its
/// own, that field becomes `own_context`.
fn with_context(context: &str, row: Tree) -> Tree {
    let mut fields =
        if let Tree::Object(fields) = row { fields } else { vec![(String::from("value"), row)] };
    for (name, _) in &mut fields {
        if name == CONTEXT {
            name.insert_str(0, "own_");
        }
    }
    fields.insert(0, (CONTEXT.to_owned(), Tree::Text(context.to_owned())));
    Tree::Object(fields)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_found_in_every_envelope() {
        let rows_of = |text: &str| {
            let rows = Rows::of(&serde_json::from_str(text).unwrap(), &any())?;
            Some(serde_json::to_string(&rows.items).unwrap())
        };
        assert_eq!(rows_of(r#"[{"a":1}]"#).unwrap(), r#"[{"a":1}]"#);
        assert_eq!(rows_of(r#"{"items":[],"next_cursor":null}"#).unwrap(), "[]");
        assert_eq!(rows_of(r#"{"data":{"items":[{}]},"nodes":{},"failures":[]}"#).unwrap(), "[{}]");
        assert_eq!(rows_of(r#"{"nodes":[{"name":"a"}],"connections":[]}"#), None);
        assert_eq!(rows_of(r#"{"id":7,"items":[{"a":1}]}"#), None);
        let by_node = r#"{"data":{"a":{"x":1},"b":{"x":2}},"nodes":{},"failures":[]}"#;
        assert_eq!(rows_of(by_node).unwrap(), r#"[{"node":"a","x":1},{"node":"b","x":2}]"#);
    }
}
