//! Updates the references in a document after their targets have moved.

use std::collections::BTreeMap;

use percent_encoding::percent_decode_str;
use serde_json::Value;

/// Definitions that have moved or got other names.
#[derive(Clone, Copy)]
pub(super) struct Targets<'a> {
    pub(super) from: &'static str,
    pub(super) to: &'static str,
    /// The new name for each old name. References to other definitions stay unchanged.
    pub(super) names: &'a BTreeMap<String, String>,
}

/// Updates every reference once.
pub(super) fn rewrite(value: &mut Value, moved: &[Targets<'_>]) {
    redirect(value, &|target| moved.iter().find_map(|targets| targets.moved(target)));
}

/// Replaces each reference for which `moved` has a new target.
pub(crate) fn redirect(value: &mut Value, moved: &dyn Fn(&str) -> Option<String>) {
    match value {
        Value::Object(members) => {
            for (key, member) in members {
                let target = member.as_str().filter(|_| key == "$ref");
                if let Some(target) = target {
                    if let Some(moved) = moved(target) {
                        *member = Value::String(moved);
                    }
                } else {
                    redirect(member, moved);
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| redirect(item, moved)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

impl Targets<'_> {
    fn moved(&self, target: &str) -> Option<String> {
        let name = target.strip_prefix('#')?.strip_prefix(self.from)?.strip_prefix('/')?;
        // The pointer is URL-encoded: schemars writes `Größe` as `Gr%C3%B6%C3%9Fe`.
        let name = percent_decode_str(name).decode_utf8().ok()?;
        let name = self.names.get(&name.replace("~1", "/").replace("~0", "~"))?;
        Some(format!("#{}/{name}", self.to))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_reference_is_turned_once_whatever_characters_it_has() {
        let names = [("A", "B"), ("B", "C"), ("Größe/~", "Gr__e")]
            .map(|(old, new)| (old.to_owned(), new.to_owned()));
        let names = names.into();
        let mut value = json!([
            { "$ref": "#/a/A" },
            { "x": { "$ref": "#/a/B" } },
            { "$ref": "#/a/Gr%C3%B6%C3%9Fe~1~0" },
            { "$ref": "#/other/A" },
            { "$ref": "#/a/unknown" },
        ]);
        rewrite(&mut value, &[Targets { from: "/a", to: "/b", names: &names }]);
        let expected = json!([
            { "$ref": "#/b/B" },
            { "x": { "$ref": "#/b/C" } },
            { "$ref": "#/b/Gr__e" },
            { "$ref": "#/other/A" },
            { "$ref": "#/a/unknown" },
        ]);
        assert_eq!(value, expected);
    }
}
