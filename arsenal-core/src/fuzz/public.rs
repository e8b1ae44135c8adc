//! The parsers of what the public sends: cookies, credentials, forms, ranges and paths.

use std::path::Component;

use http::{
    HeaderMap, HeaderValue,
    header::{AUTHORIZATION, COOKIE},
};
use serde_json::{Value, json};

use crate::{
    answer::relative_path,
    caller::Scheme,
    cookies,
    http::{
        conditional::{Wanted, wanted},
        form::{FormObject, urlencoded},
    },
    path_template,
    schema::SchemaView,
};

crate::fuzz_target!(cookie, ["theme=dark", "a=b; theme=\"%C3%BC%3B\"; c"], |input| {
    let Ok(line) = HeaderValue::from_bytes(input) else { return false };
    let headers = HeaderMap::from_iter([(COOKIE, line)]);
    let Some(value) = cookies::find(&headers, "theme") else { return false };
    let again =
        HeaderValue::try_from(format!("theme={}", cookies::encode(&value))).expect("it is encoded");
    assert_eq!(
        cookies::find(&HeaderMap::from_iter([(COOKIE, again)]), "theme").as_ref(),
        Some(&value)
    );
    true
});

crate::fuzz_target!(credentials, ["Basic YWRhOmE6Yg==", "Token  abc"], |input| {
    let Ok(line) = HeaderValue::from_bytes(input) else { return false };
    let headers = HeaderMap::from_iter([(AUTHORIZATION, line)]);
    let basic = Scheme::basic().read(&headers).ok().flatten();
    let token = Scheme::authorization("Token").read(&headers).ok().flatten();
    assert!(basic.is_none() || token.is_none(), "one header is of one scheme");
    assert!(basic.iter().all(|basic| basic.user().is_some_and(|user| !user.contains(':'))));
    assert!(token.iter().all(|token| !token.secret().is_empty()));
    basic.is_some() || token.is_some()
});

crate::fuzz_target!(
    form,
    ["text=a+%C3%BC&number=-1.5e3&flag=on", "list[]=1&list=2&objects=[{}]&object={\"a\":1}&other"],
    |input| {
        let schema = json!({ "type": "object", "properties": {
            "text": { "type": "string" },
            "number": { "type": ["number", "null"] },
            "flag": { "type": "boolean" },
            "list": { "type": "array", "items": { "type": "integer" } },
            "objects": { "type": "array", "items": { "type": "object" } },
            "object": { "type": "object" },
        } });
        let Ok(json) = urlencoded(FormObject::new(SchemaView::new(&schema, &schema)), input) else {
            return false;
        };
        serde_json::from_str::<serde::de::IgnoredAny>(&json).expect("the result is JSON");
        // No value may add a member, or turn a text into something else.
        if let Ok(Value::Object(members)) = serde_json::from_str(&json) {
            assert!(members.len() <= input.split(|byte| *byte == b'&').count());
            assert!(members.get("text").is_none_or(Value::is_string));
        }
        true
    }
);

crate::fuzz_target!(range, ["bytes=0-499", "bytes=-20", "bytes=900-"], |input| {
    let Wanted::Part(part) = wanted(&String::from_utf8_lossy(input), 1_000) else { return false };
    assert!(part.start < part.end && part.end <= 1_000, "{part:?}");
    true
});

crate::fuzz_target!(path_in_folder, ["a.png", "2027/summer/a b.png"], |input| {
    let Some(path) = relative_path(&String::from_utf8_lossy(input)) else { return false };
    assert!(
        path.components().all(|component| matches!(component, Component::Normal(_))),
        "{}",
        path.display()
    );
    true
});

crate::fuzz_target!(path_of_request, ["/a/v1.0/b", "/bucket/v22.0/b/c/"], |input| {
    const TEMPLATE: &str = "/{bucket}/v{version}.0/{*key}";
    let path = String::from_utf8_lossy(input);
    if !path_template::matches(TEMPLATE, &path) {
        return false;
    }
    let captured = |name: &str| {
        path_template::capture(TEMPLATE, &path, name).expect("the path matches").to_owned()
    };
    assert_eq!(path_template::fill(TEMPLATE, |_, name| captured(name)), path);
    true
});
