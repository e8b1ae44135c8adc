//! Finds all errors inside of a value whose type has no inspector, such as a struct that serde alone decodes.
//!
//! serde stops at the first error. So each part of the value is decoded by itself, in a text that leads to the part and ends right
//! after it: `{"pets":[{"age":300 `. If the decoder complains about the end of that text, it has accepted the part. Types that
//! buffer their input (`flatten`, `untagged`, `tag = "…"`) accept every part, and keep their one error.

use serde_json::{Value, value::RawValue};

use super::{
    cause,
    diagnose::{each_field, findings_of},
    inspect::{Finding, Inspection},
    pointer,
    secret::without_value,
};
use crate::{extensions::SECRET, schema::SchemaNode};

/// The cost of one attempt beside its text, in bytes of the budget of inspections.
const ATTEMPT_BYTES: usize = 32;

/// A function that decodes a text as the argument, and returns the error.
pub(super) type Attempt<'a> = &'a mut dyn FnMut(&[u8]) -> Option<serde_json::Error>;

/// The search for the errors of one argument.
pub(super) struct Search<'a> {
    pub(super) attempt: Attempt<'a>,
    /// The text that leads to the current part.
    pub(super) lead: String,
}

/// A value that could not be decoded.
#[derive(Clone, Copy)]
pub(super) struct Refused<'a> {
    pub(super) json: &'a RawValue,
    /// `None` if the schema does not tell which of several forms the value has.
    pub(super) schema: Option<SchemaNode<'a>>,
    /// The errors that serde has reported for the value as a whole.
    pub(super) first: &'a [Finding],
}

impl Search<'_> {
    /// Records the errors of the parts of a value. Records nothing if they do not explain why the value is refused.
    pub(super) fn look_inside(&mut self, refused: Refused<'_>, inspection: &mut Inspection) {
        let Some(opening @ ("{" | "[")) = refused.json.get().get(..1) else { return };
        cause::take_failed_struct();
        if !self.accepts(opening, inspection) {
            return;
        }
        if let Some(inspector) = cause::take_failed_struct() {
            return inspector(refused.json, inspection);
        }
        let refused = Refused { schema: refused.schema.and_then(plain), ..refused };
        if opening == "{" {
            self.look_at_members(refused, inspection);
        } else {
            self.look_at_items(refused, inspection);
        }
    }

    fn look_at_members(&mut self, object: Refused<'_>, inspection: &mut Inspection) {
        let before = inspection.total();
        let mut missing: Vec<&str> =
            object.schema.iter().flat_map(|node| node.required()).collect();
        let mut may_have_alias = false;
        let mut look_at_member = |name: &str, json: &RawValue| {
            missing.retain(|required| *required != name);
            let schema = object.schema.and_then(|node| member_schema(node, name));
            let length = self.lead.len();
            self.lead.extend(["{", &Value::from(name).to_string(), ":"]);
            inspection.part(name, json, |json, inspection| self.look_at(json, schema, inspection));
            // No type but any JSON accepts both of these, so such a member is skipped.
            may_have_alias |= schema.is_none()
                && !missing.is_empty()
                && !(self.accepts("true", inspection) && self.accepts("[[]]", inspection));
            self.lead.truncate(length);
        };
        let _is_json = each_field(object.json.get().as_bytes(), &mut look_at_member);
        let is_lacked = |name: &&str| {
            let message = format!("lacks the field `{name}`");
            object.first.iter().any(|first| first.pointer.is_empty() && first.message == message)
        };
        if may_have_alias {
            missing.retain(is_lacked);
        }
        if inspection.total() > before || missing.iter().any(is_lacked) {
            for name in missing {
                let pointer = format!("/{}", pointer::escape(name));
                inspection.add(Finding::all(&pointer, String::from("is missing")));
            }
        }
    }

    fn look_at_items(&mut self, list: Refused<'_>, inspection: &mut Inspection) {
        // Each item is tried at the first position, where a tuple may have another type.
        let uniform = list.schema.filter(|node| node.keyword("prefixItems").is_none());
        let Some(schema) = uniform.and_then(SchemaNode::items) else { return };
        self.lead.push('[');
        super::inspect::each_item(list.json, inspection, |json, inspection| {
            self.look_at(json, Some(schema), inspection);
        });
        self.lead.pop();
    }

    /// Records all errors of one part.
    fn look_at(
        &mut self,
        json: &RawValue,
        schema: Option<SchemaNode<'_>>,
        inspection: &mut Inspection,
    ) {
        let Some(error) = self.error_of(json.get(), inspection).filter(|error| !error.is_eof())
        else {
            return;
        };
        let mut first = findings_of(json, &error, self.lead.len(), &[]);
        let before = inspection.total();
        if schema.is_some_and(|node| node.keyword(SECRET).is_some()) {
            for finding in &mut first {
                finding.message = without_value(&finding.message);
            }
        } else {
            self.look_inside(Refused { json, schema, first: &first }, inspection);
        }
        if inspection.total() == before {
            inspection.add(first);
        }
    }

    /// Returns true if the decoder accepts this beginning of a value.
    fn accepts(&mut self, beginning: &str, inspection: &mut Inspection) -> bool {
        self.error_of(beginning, inspection).is_some_and(|error| error.is_eof())
    }

    /// Returns the error for a text at the current place; `None` if the budget is used up.
    fn error_of(&mut self, text: &str, inspection: &mut Inspection) -> Option<serde_json::Error> {
        if !inspection.spend(self.lead.len() + ATTEMPT_BYTES) {
            return None;
        }
        // The space ends a number.
        (self.attempt)(format!("{}{text} ", self.lead).as_bytes())
    }
}

/// Returns the schema behind references and options.
fn plain(schema: SchemaNode<'_>) -> Option<SchemaNode<'_>> {
    let resolved = schema.resolved()?;
    resolved.inside_option().map_or(Some(resolved), SchemaNode::resolved)
}

/// Returns the schema of a field of a struct, of a value of a map, or of the content of a variant.
fn member_schema<'a>(object: SchemaNode<'a>, name: &str) -> Option<SchemaNode<'a>> {
    let of_map = || object.keyword("additionalProperties").map(|values| object.child(values));
    let of_variant = || {
        let mut contents =
            object.alternatives()?.into_iter().filter_map(|variant| variant.property(name));
        contents.next().filter(|_| contents.next().is_none())
    };
    object.property(name).or_else(of_map).or_else(of_variant)
}
