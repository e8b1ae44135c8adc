//! What a web page of another origin can do with the credentials that its browser adds.

use serde_json::json;

use crate::{
    callers::ADAS_BASIC,
    server::{Gallery, Request},
};

const COOKIE: (&str, &str) = ("cookie", "session=token-of-ada");

/// The headers by which a new browser, and one that has no `Sec-Fetch-Site`, say that a page is foreign.
const FOREIGN_PAGES: [&[(&str, &str)]; 4] = [
    &[("origin", "https://evil.example"), ("sec-fetch-site", "cross-site")],
    &[
        ("origin", "https://sibling.example"),
        ("sec-fetch-site", "same-site"),
        ("arsenal-csrf", "1"),
    ],
    &[("origin", "https://evil.example")],
    &[("origin", "null")],
];

fn with(request: Request, headers: &[(&str, &str)]) -> Request {
    headers.iter().fold(request, |request, (name, value)| request.header(name, value))
}

#[test]
fn a_foreign_page_changes_nothing_in_the_name_of_a_user() {
    let gallery = Gallery::start();
    for page in FOREIGN_PAGES {
        for credentials in [COOKIE, ("authorization", ADAS_BASIC)] {
            let request = |line| with(with(gallery.request(line), page), &[credentials]);
            assert_eq!(request("POST /albums/alps:like").send().status, 403, "{page:?}");
            assert_eq!(
                request("PUT /albums/old").json(&json!({ "title": "x" })).send().status,
                401,
                "{page:?}"
            );
            assert_eq!(request("GET /me/deletion").send().status, 401, "{page:?}");
            // A link from elsewhere still leads to the user's own page.
            assert_eq!(request("GET /me").send().expect(200), "ada");
        }
        let sign_in =
            with(gallery.request("POST /session"), page).form("name=eve&password=password-of-eve");
        assert_eq!(sign_in.send().status, 403);
    }
}

#[test]
fn the_own_page_uses_its_cookie() {
    let gallery = Gallery::start();
    for page in [("sec-fetch-site", "same-origin"), ("origin", gallery.address.as_str())] {
        assert_eq!(
            with(gallery.request("POST /albums/alps:like"), &[COOKIE, page]).send().status,
            200
        );
    }
}

#[test]
fn a_listed_page_calls_with_a_token_but_not_with_a_cookie() {
    let gallery = Gallery::start_with(&[("ARSENAL_HTTP_ORIGIN", "https://app.example.org")]);
    let page = [("origin", "https://app.example.org"), ("sec-fetch-site", "cross-site")];
    let sign_in = with(gallery.request("POST /tokens"), &page)
        .form("name=ada&password=password-of-ada")
        .send();
    assert_eq!(
        (sign_in.status, sign_in.header("access-control-allow-origin")),
        (200, "https://app.example.org")
    );
    let like = || with(gallery.request("POST /albums/alps:like"), &page);
    assert_eq!(like().by("ada").send().status, 200);
    assert_eq!(like().header("authorization", ADAS_BASIC).send().status, 200);
    assert_eq!(with(like(), &[COOKIE]).send().status, 401);
}

#[test]
fn a_prefetch_or_an_image_of_a_foreign_page_makes_no_change() {
    let gallery = Gallery::start();
    let prefetch = [("sec-fetch-site", "none"), ("sec-purpose", "prefetch")];
    let image_over_http = [("referer", "http://evil.example/page")];
    for page in [prefetch.as_slice(), &image_over_http] {
        let request = |line| with(with(gallery.request(line), page), &[COOKIE]);
        assert_eq!(request("GET /me/deletion").send().status, 401, "{page:?}");
        assert_eq!(request("GET /me").send().expect(200), "ada");
    }
    let own_page = format!("{}/me", gallery.address);
    let link = with(gallery.request("GET /me/deletion"), &[COOKIE, ("referer", &own_page)]);
    assert!(link.send().status < 400);
}

#[test]
fn another_port_of_a_public_name_is_foreign() {
    let gallery = Gallery::start_with(&[("ARSENAL_HTTP_NAME", "gallery.example")]);
    let like = |origin, host| {
        let page = [COOKIE, ("origin", origin), ("host", host)];
        with(gallery.request("POST /albums/alps:like"), &page).send().status
    };
    assert_eq!(like("http://gallery.example", "upstream:4000"), 200);
    assert_eq!(like("http://gallery.example:8080", "gallery.example:8080"), 200);
    assert_eq!(like("http://gallery.example:8080", "upstream:4000"), 403);
    assert_eq!(like("http://gallery.example", "gallery.example:8080"), 403);
}
