//! The OpenAPI document, as the public and as operators get it.

use serde_json::json;

use crate::server::Gallery;

#[test]
fn the_public_sees_only_what_is_open() {
    let gallery = Gallery::start();
    for path in ["/openapi.json", "/openapi-3.0.json", "/docs/index.json"] {
        let line = format!("GET {path}");
        let public = gallery.request(&line).send();
        assert!(
            public.text().contains("account.show")
                && public.text().contains("operation.inspect_run"),
            "{path}"
        );
        assert!(
            !public.text().contains("statistics.show") && !public.text().contains("token.create"),
            "{path}"
        );
        assert_eq!(gallery.local(&line).by("ada").send().text(), public.text());
        assert_eq!(
            gallery.operator(&format!("{line}?audience=public")).send().text(),
            public.text()
        );
        assert!(gallery.operator(&line).send().text().contains("statistics.show"));
        assert_eq!(gallery.request(&line).header("authorization", "Digest x").send().status, 401);
    }
    assert_eq!(gallery.request("GET /docs/operations/account.show").send().status, 200);
    assert_eq!(gallery.request("GET /docs/operations/statistics.show").send().status, 404);
}

#[test]
fn the_document_follows_the_signatures() {
    let gallery = Gallery::start();
    let document = gallery.request("GET /openapi.json").send().expect(200);
    assert_eq!(
        document["info"],
        json!({ "title": "Gallery", "version": "0.2.0", "description": "Pictures and albums.", "license": { "name": "MIT" } })
    );
    assert_eq!(
        document["tags"][0],
        json!({ "name": "Accounts and sessions", "description": "Signing in." })
    );
    let schemes = document["components"]["securitySchemes"].as_object().unwrap();
    assert_eq!(
        schemes.keys().collect::<Vec<_>>(),
        ["Basic", "OAuth2", "Token", "X-Api-Key", "session"]
    );
    assert_eq!(
        (&schemes["Token"]["type"], &schemes["Token"]["name"]),
        (&json!("apiKey"), &json!("Authorization"))
    );

    let paths = &document["paths"];
    let sign_in = &paths["/tokens"]["post"];
    assert_eq!(
        (&sign_in["operationId"], &sign_in["x-arsenal-name"]),
        (&json!("SignIn"), &json!("account.sign_in"))
    );
    assert_eq!((&sign_in["security"], &sign_in["parameters"]), (&json!([]), &json!([])));
    assert_eq!(sign_in["requestBody"]["content"].as_object().unwrap().len(), 2);
    assert_eq!(
        paths["/prints"]["post"]["security"],
        json!([{ "X-Api-Key": [] }, { "OAuth2": ["print"] }])
    );
    assert_eq!(paths["/greeting"]["get"]["security"][0], json!({}));
    assert_eq!(paths["/greeting"]["get"]["parameters"][0]["in"], "cookie");
    assert_eq!(
        paths["/albums/{album-id}"]["put"]["responses"]["201"]["headers"]["X-Album-Count"]["required"],
        true
    );
    assert_eq!(
        paths["/reports/{name}.csv"]["get"]["responses"]["200"]["content"]["text/csv"]["schema"]["type"],
        "string"
    );
    let form =
        &paths["/pictures"]["post"]["requestBody"]["content"]["multipart/form-data"]["schema"];
    assert_eq!(form["properties"]["pictures"]["items"]["format"], "binary");
    let download = paths["/pictures/{path}"]["get"]["responses"].as_object().unwrap();
    assert_eq!(download.keys().collect::<Vec<_>>(), ["200", "206", "304", "422", "default"]);
}
