//! Finds the types for the names of definitions.
//!
//! schemars numbers a name that is taken (`Foo`, `Foo2`), and only the `Debug` output of its
//! generator shows which type got which name. Therefore that output is parsed. If a later version
//! of schemars formats it differently, the types are unknown: the numbers then stay in the
//! document, which is still correct, but less readable.

use std::collections::BTreeMap;

use schemars::SchemaGenerator;

use crate::lean::CollectInserting as _;

/// The field of the generator that is parsed, and the field after it.
const FIELD: (&str, &str) = ("schema_id_to_name: {", "}, used_schema_names");

/// The text before each type.
const TYPE: &str = "SchemaUid(";

/// Returns the path of the type for each name, with its arguments: `shop::List<shop::Item>`.
///
/// Take the definitions out of the generator first: they are long and contain texts of users.
pub(super) fn behind_names(generator: &SchemaGenerator) -> BTreeMap<String, String> {
    read(&format!("{generator:?}")).unwrap_or_default()
}

fn read(shown: &str) -> Option<BTreeMap<String, String>> {
    let (_, field) = shown.split_once(FIELD.0)?;
    let (field, _) = field.rsplit_once(FIELD.1)?;
    Some(field.split(TYPE).filter_map(entry).collect_inserting())
}

/// Parses an entry such as `"shop::Item", Deserialize): "Item", ` into the name and the type.
fn entry(shown: &str) -> Option<(String, String)> {
    let (path, rest) = text(shown)?;
    let (name, _) = text(rest.split_once("): ")?.1)?;
    Some((name, path))
}

/// Returns the string at the start and the rest. Rust and JSON write the strings of types in the
/// same way.
fn text(shown: &str) -> Option<(String, &str)> {
    let mut texts = serde_json::Deserializer::from_str(shown).into_iter::<String>();
    let text = texts.next()?.ok()?;
    Some((text, shown.get(texts.byte_offset()..)?))
}

#[cfg(test)]
mod tests {
    use schemars::JsonSchema;

    use super::*;

    #[derive(JsonSchema)]
    struct Item {
        #[expect(dead_code, reason = "only its schema is used")]
        größe: u8,
    }

    #[derive(JsonSchema)]
    struct List<T> {
        #[expect(dead_code, reason = "only its schema is used")]
        items: Vec<T>,
    }

    #[test]
    fn each_name_has_its_type() {
        let mut generator = SchemaGenerator::default();
        generator.subschema_for::<List<String>>();
        generator.subschema_for::<List<Item>>();
        let here = module_path!();
        let expected = [
            (String::from("Item"), format!("{here}::Item")),
            (String::from("List"), format!("{here}::List<string>")),
            (String::from("List2"), format!("{here}::List<{here}::Item>")),
        ];
        assert_eq!(behind_names(&generator), expected.into());
    }

    #[test]
    fn another_output_tells_nothing() {
        assert_eq!(read("SchemaGenerator { .. }"), None);
        assert_eq!(read("schema_id_to_name: {Foo: Bar}, used_schema_names"), Some(BTreeMap::new()));
    }
}
