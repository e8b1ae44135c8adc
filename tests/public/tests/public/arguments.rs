//! Forms, cookies and partial updates.

use serde_json::json;

use crate::server::Gallery;

#[test]
fn a_form_gives_the_same_values_as_json() {
    let gallery = Gallery::start();
    let search = || gallery.request("POST /searches");
    let expected = "\"5 ü&\" 7 true Some([2026, 2027])";
    let as_json = json!({ "words": "5 ü&", "limit": 7, "is_exact": true, "years": [2026, 2027] });
    assert_eq!(search().json(&as_json).send().expect(200), expected);
    for form in [
        "words=5+%C3%BC%26&limit=7&is_exact=true&years=2026&years=2027",
        "years[]=2026&words=5%20ü%26&limit=007&is_exact=on&years%5B%5D=2027\n",
    ] {
        assert_eq!(search().form(form).send().expect(200), expected, "{form}");
    }
    assert_eq!(search().form("words=7&limit=&years=").send().expect(200), "\"7\" 10 false None");
}

#[test]
fn a_form_gets_all_its_violations_under_the_names_of_its_fields() {
    let gallery = Gallery::start();
    let problem = gallery
        .request("POST /searches")
        .form("words=&limit=51&is_exact=maybe&colour=red")
        .send()
        .expect(422);
    let violations = problem["violations"].as_array().unwrap().iter();
    let rules: Vec<_> = violations
        .map(|violation| json!([violation["name"], violation["rule"], violation["limit"]]))
        .collect();
    let expected = json!([
        ["words", "min_length", 1],
        ["limit", "maximum", 50],
        ["is_exact", "type", null],
        ["colour", "unknown", null]
    ]);
    assert_eq!(json!(rules), expected);
    let latin = gallery.request("POST /searches").form("words=%FC").send().expect(422);
    assert_eq!(latin["violations"][0]["message"], "is not UTF-8");
    assert_eq!(
        gallery.request("POST /searches").form(&"years=1&".repeat(1_001)).send().status,
        413
    );
}

#[test]
fn a_key_in_brackets_is_refused_with_the_spelling_that_works() {
    let gallery = Gallery::start();
    let problem =
        gallery.request("POST /searches").form("words=a&years[0]=2026").send().expect(422);
    let violation = &problem["violations"][0];
    assert_eq!(violation["name"], "years");
    assert!(violation["message"].as_str().unwrap().contains("repeat the field"), "{violation}");
}

#[test]
fn an_operation_without_a_body_does_not_ask_for_json_in_place_of_a_form() {
    let gallery = Gallery::start();
    let problem =
        gallery.request("POST /albums/old:like").by("ada").form("stars=5").send().expect(415);
    assert_eq!(problem["detail"], "this operation takes no body");
}

#[test]
fn another_encoding_is_refused_with_those_that_are_accepted() {
    let gallery = Gallery::start();
    let problem = gallery.request("POST /session").json(&json!({})).send().expect(415);
    assert!(
        problem["detail"]
            .as_str()
            .unwrap()
            .ends_with("accepts `application/x-www-form-urlencoded`")
    );
    assert_eq!(gallery.request("PUT /albums/old").by("ada").form("title=x").send().status, 415);
}

#[test]
fn absent_is_not_null() {
    let gallery = Gallery::start();
    let change = |body| gallery.request("PATCH /albums/a").by("ada").json(&body).send();
    assert_eq!(change(json!({})).expect(200), "a Keep Keep None");
    assert_eq!(
        change(json!({ "coverText": null, "year": null })).expect(200),
        "a Keep Set(None) Some(None)"
    );
    let all = json!({ "title": "t", "coverText": "c", "year": 1 });
    assert_eq!(change(all).expect(200), "a Set(\"t\") Set(Some(\"c\")) Some(Some(1))");
    assert_eq!(change(json!({ "title": null })).expect(422)["violations"][0]["rule"], "type");
    assert_eq!(change(json!({ "title": "" })).expect(422)["violations"][0]["rule"], "min_length");
}

#[test]
fn a_cookie_is_no_header_and_unknown_names_are_ignored_on_request() {
    let gallery = Gallery::start();
    let theme = |name, value| {
        gallery.request("GET /greeting?utm_source=mail").header(name, value).send().expect(200)[2]
            .clone()
    };
    assert_eq!(theme("cookie", "other=1; theme=dark"), "dark");
    assert_eq!(theme("theme", "dark"), json!(null));
    assert_eq!(gallery.request("GET /size?utm_source=mail").send().status, 422);
}
