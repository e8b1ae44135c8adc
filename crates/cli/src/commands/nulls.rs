//! Sends `null` for fields (`--null`). In a partial update, that clears a field, while a field without a flag stays as it is.
//!
//! No value of the field's own flag can stand for null: `null` and the empty text are texts, too.

use serde_json::Value;

use super::secrets::{step_into, steps_within};
use crate::{
    catalogue::{Details, Place},
    error::Failure,
};

/// Sets the fields with these names to null. That replaces their values from a file.
///
/// # Errors
///
/// A name leads to no field, or the operation takes no JSON.
pub(super) fn add(
    body: &mut Option<Value>,
    details: &Details,
    names: &[String],
) -> Result<(), Failure> {
    for name in names {
        let steps = steps_to(name, details)?;
        let mut place = body.get_or_insert_default();
        for step in steps {
            place = step_into(place, step)
                .ok_or_else(|| Failure::usage(format!("the request has no place `{name}`")))?;
        }
        *place = Value::Null;
    }
    Ok(())
}

/// Returns the fields and indexes that lead from the body to the place with this name.
fn steps_to<'a>(name: &'a str, details: &'a Details) -> Result<Vec<&'a str>, Failure> {
    let mut in_body = details
        .parameters
        .iter()
        .filter(|parameter| matches!(parameter.place, Place::Field | Place::Body));
    let found = in_body.find_map(|parameter| Some((parameter, steps_within(parameter, name)?)));
    let Some((parameter, mut steps)) = found else {
        return Err(Failure::usage(format!("--null {name}: the body has no such field")));
    };
    if !details.body_formats.json {
        return Err(Failure::usage(
            "the operation takes a form, which has no null; leave the field out",
        ));
    }
    if parameter.place == Place::Field {
        steps.insert(0, &parameter.name);
    }
    Ok(steps)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::catalogue::Parameter;

    #[test]
    fn a_field_within_a_field_can_be_null() {
        let name = String::from("user");
        let user =
            Parameter { flag: name.clone(), name, place: Place::Field, ..Parameter::default() };
        let details = Details { parameters: vec![user], ..Details::default() };
        let mut body = Some(json!({ "user": { "name": "Ada", "image": "a.png" } }));
        add(&mut body, &details, &["user.bio", "user.image"].map(String::from)).unwrap();
        assert_eq!(body, Some(json!({ "user": { "name": "Ada", "image": null, "bio": null } })));
        assert!(add(&mut body, &details, &[String::from("bio")]).is_err());
    }
}
