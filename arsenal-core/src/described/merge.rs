//! Adds operations of other programs to an OpenAPI document.
//!
//! Two programs may use one name for different types. The component that is added then gets a number, as in `Order_2`,
//! and the references to it follow.

use std::{collections::BTreeMap, sync::Arc};

use serde_json::{Map, Value, json};

use super::{
    Components, Definition, DescribedOperation,
    components::{ComponentPath, SECURITY_SCHEMES},
};
use crate::{
    schema::{Reference, redirect_references},
    spec::supplement::Audience,
};

/// Adds operations to a document, with their tags and the components that they use. Linked operations are skipped.
pub fn merge(document: &mut Value, operations: &[Arc<DescribedOperation>]) {
    for operation in operations {
        let Definition::Documented { components, .. } = &operation.definition else { continue };
        let mut object = object_as_served(operation);
        let used = components.reached_from(&object);
        let renaming = Renaming::without_clashes(document, &used);
        for (reference, mut component) in used {
            renaming.apply(&mut component);
            if let Some(path) = ComponentPath::parse(&renaming.new_reference(&reference)) {
                insert_at(document, &["components", path.kind, path.name], component);
            }
        }
        renaming.apply(&mut object);
        for scheme in &operation.schemes {
            add_scheme(document, &mut object, &scheme.name, components);
        }
        let method = operation.method.as_str().to_ascii_lowercase();
        insert_at(document, &["paths", &operation.path, &method], object);
        add_tag(document, &operation.tag);
    }
}

/// Returns the Operation Object with the names under which this node serves the operation. They differ from the names in
/// the original document for an operation of a sandbox.
fn object_as_served(operation: &DescribedOperation) -> Value {
    let mut object = operation.object();
    let name_key =
        if object.get("x-arsenal-name").is_some() { "x-arsenal-name" } else { "operationId" };
    insert_at(&mut object, &[name_key], json!(operation.name));
    insert_at(&mut object, &["tags"], json!([operation.tag]));
    insert_at(&mut object, &["x-aliases"], json!(operation.aliases));
    insert_at(&mut object, &["x-arsenal-scope"], json!(operation.scope));
    insert_at(&mut object, &["x-arsenal-nodes"], json!(operation.nodes));
    // An operation of a sandbox is for operators, whatever its program says.
    if operation.audience == Audience::Operators
        && let Some(members) = object.as_object_mut()
        && members.remove("x-arsenal-audience").is_some()
    {
        members.insert(String::from("security"), json!([{ "bearer": [] }]));
    }
    object
}

/// Adds the security scheme with this name to a document. If the document has another scheme of that name, the added one gets
/// a number, also in the requirements of the Operation Object.
fn add_scheme(document: &mut Value, object: &mut Value, name: &str, components: &Components) {
    let Some(scheme) = components.get(SECURITY_SCHEMES, name) else { return };
    let existing = document.get("components").and_then(|all| all.get(SECURITY_SCHEMES));
    let is_taken = |candidate: &str| {
        existing.and_then(|schemes| schemes.get(candidate)).is_some_and(|other| *other != scheme)
    };
    let mut new_name = name.to_owned();
    let mut number = 1;
    while is_taken(&new_name) {
        number += 1;
        new_name = format!("{name}_{number}");
    }
    let requirements = object.get_mut("security").and_then(Value::as_array_mut);
    for requirement in requirements.into_iter().flatten().filter_map(Value::as_object_mut) {
        if let Some(scopes) = requirement.remove(name) {
            requirement.insert(new_name.clone(), scopes);
        }
    }
    insert_at(document, &["components", SECURITY_SCHEMES, &new_name], scheme);
}

/// Adds a tag to the list of a document, if the document has such a list and lacks the tag.
fn add_tag(document: &mut Value, name: &str) {
    let tag = json!({ "name": name });
    if let Some(Value::Array(tags)) = document.get_mut("tags")
        && !tags.contains(&tag)
    {
        tags.push(tag);
    }
}

/// The numbers that are appended to the names of components, by the original reference.
#[derive(Default)]
struct Renaming(BTreeMap<String, usize>);

impl Renaming {
    /// Counts up the number of each added component until its name is free in the document, or names an equal component.
    ///
    /// A new name changes the components that refer to it, which may then clash, too. So the search starts again after
    /// each step.
    fn without_clashes(document: &Value, added: &BTreeMap<String, Value>) -> Self {
        let mut renaming = Self::default();
        while let Some(reference) = renaming.first_clash(document, added) {
            // The first number is 2: the component that keeps the name counts as 1.
            *renaming.0.entry(reference.clone()).or_insert(1) += 1;
        }
        renaming
    }

    /// Returns the reference to the first added component whose new name is taken.
    fn first_clash<'a>(
        &self,
        document: &Value,
        added: &'a BTreeMap<String, Value>,
    ) -> Option<&'a String> {
        for (reference, component) in added {
            let new_reference = self.new_reference(reference);
            if new_reference != *reference && added.contains_key(&new_reference) {
                return Some(reference);
            }
            let mut renamed = component.clone();
            self.apply(&mut renamed);
            let existing = Reference::new(&new_reference).target_in(document);
            if existing.is_some_and(|existing| *existing != renamed) {
                return Some(reference);
            }
        }
        None
    }

    /// Returns a reference with the number of its component, if that has a number.
    fn new_reference(&self, reference: &str) -> String {
        match self.0.get(reference) {
            Some(number) => format!("{reference}_{number}"),
            None => reference.to_owned(),
        }
    }

    /// Updates all references in a value.
    fn apply(&self, value: &mut Value) {
        redirect_references(value, &|reference| Some(self.new_reference(reference.as_str())));
    }
}

/// Sets the value at a path of keys, and creates the objects on the way. Does nothing if another value is in the way.
fn insert_at(root: &mut Value, path: &[&str], value: Value) {
    let mut place = root;
    for key in path {
        let Some(members) = place.as_object_mut() else { return };
        place = members.entry(*key).or_insert_with(|| Map::new().into());
    }
    *place = value;
}
