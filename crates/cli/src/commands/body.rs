//! Encodes the body of a request in a format that its operation accepts: JSON, a form, a form with files, or one file.

use arsenal_client::Request;
use serde_json::Value;

use super::{
    arguments::refuse_large,
    upload::{FileArgument, Upload},
};
use crate::{
    catalogue::{Details, Kind, Place},
    error::Failure,
};

/// Returns the request with its body. A body with files is returned beside it, because those are read while they are sent.
///
/// # Errors
///
/// The body is too large, a form cannot express it, or a file cannot be read.
pub(super) fn encode(
    request: Request,
    details: &Details,
    value: Option<Value>,
    mut files: Vec<FileArgument>,
) -> Result<(Request, Option<Upload>), Failure> {
    let formats = details.body_formats;
    let upload = match (details.parameter_at(Place::Raw), value) {
        (Some(parameter), _) => match files.pop() {
            Some(file) => Upload::whole(file, parameter.media_type.as_deref()),
            None => return Ok((request, None)),
        },
        (None, None) => return Ok((request, None)),
        (None, Some(value))
            if formats.multipart && !(files.is_empty() && (formats.json || formats.form)) =>
        {
            Upload::multipart(&form_fields(value)?, files)
        }
        (None, Some(mut value)) if formats.json => {
            embed(files, &mut value, details)?;
            refuse_large(details, &value)?;
            return Ok((request.json(value), None));
        }
        (None, Some(value)) => return Ok((request.form(&form_fields(value)?), None)),
    };
    upload.refuse_large(details)?;
    // A stream of events sends its request again after a broken connection.
    if details.is_stream || !upload.has_files() {
        return Ok((upload.into_body_of(request, details.body_bytes_max())?, None));
    }
    Ok((request, Some(upload)))
}

/// Puts files into the JSON of an operation that takes no other format.
fn embed(files: Vec<FileArgument>, body: &mut Value, details: &Details) -> Result<(), Failure> {
    let Value::Object(fields) = body else { return Ok(()) };
    for file in files {
        let json = file.to_json(details.body_bytes_max())?;
        let is_list =
            details.parameter(&file.field).is_some_and(|field| matches!(field.kind, Kind::List(_)));
        match fields.get_mut(&file.field) {
            Some(Value::Array(earlier)) => earlier.push(json),
            Some(_) | None => {
                fields.insert(file.field, if is_list { vec![json].into() } else { json });
            }
        }
    }
    Ok(())
}

/// Returns the fields of an object as a form has them: a list is a field for each item, an object is JSON, and null is left out.
fn form_fields(body: Value) -> Result<Vec<(String, String)>, Failure> {
    let Value::Object(members) = body else {
        return Err(Failure::usage(
            "the operation takes a form, so its body must have names and values",
        ));
    };
    let mut fields = Vec::new();
    for (name, value) in members {
        let items = if let Value::Array(items) = value { items } else { vec![value] };
        for item in items.into_iter().filter(|item| !item.is_null()) {
            let text = if let Value::String(text) = item { text } else { item.to_string() };
            fields.push((name.clone(), text));
        }
    }
    Ok(fields)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::catalogue::{BodyFormats, Parameter};

    #[test]
    fn a_form_has_a_field_for_each_item() {
        let body_formats = BodyFormats { json: false, form: true, multipart: false };
        let details = Details { body_formats, ..Details::default() };
        let value = json!({ "a": "x&y=+ z", "b": [1, 2], "c": null, "d": { "e": true } });
        let (request, _) = encode(Request::get("/"), &details, Some(value), Vec::new()).unwrap();
        let expected = b"a=x%26y%3D%2B%20z&b=1&b=2&d=%7B%22e%22:true%7D".to_vec();
        assert_eq!(request, Request::get("/").raw("application/x-www-form-urlencoded", expected));
    }

    #[test]
    fn files_are_part_of_the_json_if_the_operation_takes_nothing_else() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.png");
        std::fs::write(&path, "PNG").unwrap();
        let kind = Kind::List(Box::new(Kind::File));
        let field = Parameter {
            name: String::from("all"),
            place: Place::Field,
            kind,
            ..Parameter::default()
        };
        let files = vec![FileArgument::new(&field, &path).unwrap(); 2];
        let details = Details { parameters: vec![field], ..Details::default() };
        let (request, _) = encode(Request::get("/"), &details, Some(json!({})), files).unwrap();
        let file = json!({ "name": "a.png", "content_type": "image/png", "content": "UE5H" });
        assert_eq!(request, Request::get("/").json(json!({ "all": [file, file] })));
    }
}
