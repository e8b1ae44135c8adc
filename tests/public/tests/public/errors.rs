//! Errors with fields, and errors in the shape of a contract.

use serde_json::json;

use crate::server::Gallery;

#[test]
fn an_error_carries_the_fields_that_it_declares() {
    let gallery = Gallery::start();
    let problem = gallery
        .request("PUT /albums/many")
        .by("ada")
        .json(&json!({ "title": "x" }))
        .send()
        .expect(409);
    assert_eq!((&problem["allowed"], problem.get("shard")), (&json!(3), None));
    let document = gallery.request("GET /openapi.json").send().expect(200);
    let response = &document["paths"]["/albums/{album-id}"]["put"]["responses"]["409"];
    let fields =
        &response["content"]["application/problem+json"]["schema"]["allOf"][1]["properties"];
    assert_eq!((&fields["allowed"]["type"], fields.get("shard")), (&json!("integer"), None));
}

#[test]
fn one_function_shapes_all_errors_of_the_program() {
    let gallery = Gallery::start_with(&[("GALLERY_ERRORS", "1")]);
    let save = |line, title: &str| gallery.request(line).by("ada").json(&json!({ "title": title }));
    let invalid = save("PUT /albums/old", "").send();
    assert_eq!(
        invalid.expect(400),
        json!({ "fault": "invalid_input", "fields": ["title MinLength"], "allowed": null })
    );
    assert_eq!(invalid.header("content-type"), "application/json");
    assert_eq!(save("PUT /albums/many", "x").send().expect(409)["allowed"], 3);
    for (line, status, fault) in [
        ("GET /me", 401, "unauthenticated"),
        ("GET /statistics", 401, "unauthenticated"),
        ("GET /nothing", 404, "not_found"),
        ("PUT /me", 405, "method_not_allowed"),
    ] {
        assert_eq!(gallery.request(line).send().expect(status)["fault"], fault, "{line}");
    }

    let asks_for_problems =
        save("PUT /albums/old", "").header("accept", "application/json, application/problem+json");
    assert_eq!(asks_for_problems.send().expect(422)["code"], "invalid_input");
    assert_eq!(
        gallery.request("GET /api/v1/access/tokens").send().expect(401)["code"],
        "unauthenticated"
    );

    let document = gallery.request("GET /openapi.json").send().expect(200);
    let responses =
        document["paths"]["/albums/{album-id}"]["put"]["responses"].as_object().unwrap();
    assert_eq!(
        responses.keys().collect::<Vec<_>>(),
        ["200", "201", "400", "401", "409", "default"]
    );
    assert_eq!(
        responses["400"]["content"]["application/json"]["schema"]["$ref"],
        "#/components/schemas/Fault"
    );
}

#[test]
fn the_status_of_an_error_can_depend_on_its_operation() {
    let gallery = Gallery::start_with(&[("GALLERY_ERRORS", "1")]);
    let fault = gallery.request("POST /searches").form("words=").send().expect(422);
    assert_eq!(fault["fields"], json!(["words MinLength"]));
    let document = gallery.request("GET /openapi.json").send().expect(200);
    let invalid = &document["paths"]["/searches"]["post"]["responses"]["422"];
    assert_eq!(
        invalid["content"]["application/json"]["schema"]["$ref"],
        "#/components/schemas/Fault"
    );
}
