//! Statuses, headers, cookies, text and files.

use std::{fs, os::unix::fs::symlink};

use serde_json::json;

use crate::server::Gallery;

#[test]
fn a_variant_is_a_status_with_its_headers() {
    let gallery = Gallery::start();
    let save = |line| gallery.request(line).by("ada").json(&json!({ "title": "Alps" })).send();
    let replaced = save("PUT /albums/old");
    assert_eq!(
        (replaced.expect(200), replaced.header("location")),
        (json!({ "title": "Alps" }), "")
    );
    let created = save("PUT /albums/caf%C3%A9");
    assert_eq!(
        (created.expect(201), created.header("location")),
        (json!({ "title": "Alps" }), "/albums/caf%C3%A9")
    );
    assert_eq!(created.header("cache-control"), "private");
    let liked = gallery.request("POST /albums/alps:like").by("ada").send();
    assert_eq!((liked.status, liked.text(), liked.header("content-type")), (200, "", ""));
}

#[test]
fn text_has_its_media_type_and_the_most_specific_path_wins() {
    let gallery = Gallery::start();
    let cases = [
        ("GET /", "text/html; charset=utf-8", "<!doctype html><title>Gallery</title>"),
        ("GET /reports/a.b.csv", "text/csv; charset=utf-8", "name\na.b\n"),
        ("GET /reports/a.txt", "text/plain; charset=utf-8", "a.txt"),
        ("GET /reports/.csv", "text/plain; charset=utf-8", ".csv"),
    ];
    for (line, media_type, text) in cases {
        let response = gallery.request(line).header("accept", "text/html").send();
        assert_eq!(
            (response.status, response.header("content-type"), response.text()),
            (200, media_type, text)
        );
    }
    let latest = gallery.request("GET /reports/").send();
    assert_eq!((latest.status, latest.header("location")), (307, "/reports/latest"));
    assert_eq!(gallery.request("GET /albums/alps:like").send().expect(200)["title"], "alps:like");
}

#[test]
fn a_text_stays_text_in_a_header_a_cookie_and_an_address() {
    let gallery = Gallery::start();
    let echo = gallery.request("GET /echo?text=%C3%BC%3B+Domain%3Devil%0D%0AX-Evil:+1").send();
    assert_eq!((echo.status, echo.header("x-evil")), (302, ""));
    assert_eq!(echo.header("x-echo"), "ü; Domain=evil%0D%0AX-Evil: 1");
    assert_eq!(echo.header("location"), "%C3%BC;%20Domain=evil%0D%0AX-Evil:%201");
    let (cookie, attributes) = echo.header("set-cookie").split_once("; ").unwrap();
    assert_eq!(attributes, "Path=/; SameSite=Lax; HttpOnly; Secure");
    let read_back = gallery.request("GET /greeting").header("cookie", cookie).send().expect(200);
    assert_eq!(read_back[2], "ü; Domain=evil\r\nX-Evil: 1");
}

#[test]
fn a_redirect_within_the_site_stays_there() {
    let gallery = Gallery::start();
    let cases = [
        ("/albums/a", "/albums/a"),
        ("//evil.example", "/me"),
        ("https://evil.example", "/me"),
        ("/%5Cevil.example", "/%5Cevil.example"),
        ("/%09/evil.example", "/%09/evil.example"),
    ];
    for (next, expected) in cases {
        let response = gallery
            .request("POST /session")
            .form(&format!("name=ada&password=password-of-ada&next={next}"))
            .send();
        assert_eq!((response.status, response.header("location")), (303, expected));
        assert!(response.header("set-cookie").starts_with("session=token-of-ada;"));
    }
}

#[test]
fn json_with_an_entity_tag_is_conditional() {
    let gallery = Gallery::start();
    let show = |tag| gallery.request("GET /albums/alps").header("if-none-match", tag).send();
    let current = show("\"v0\", W/\"v1\"");
    assert_eq!((current.status, current.header("etag"), current.text()), (304, "\"v1\"", ""));
    assert_eq!(show("\"v0\"").expect(200)["title"], "alps");
}

#[test]
fn a_file_has_ranges_and_conditions() {
    let gallery = Gallery::start();
    let content: Vec<u8> = (0..700_000_u32)
        .map(|position| position.to_le_bytes()[0] ^ position.to_le_bytes()[2])
        .collect();
    fs::create_dir(gallery.folder.path().join("pictures/2027")).unwrap();
    fs::write(gallery.folder.path().join("pictures/2027/a b.PNG"), &content).unwrap();
    let get = || gallery.request("GET /pictures/2027/a%20b.PNG");
    let whole = get().send();
    assert_eq!(
        (whole.status, whole.header("content-type"), whole.header("accept-ranges")),
        (200, "image/png", "bytes")
    );
    assert!(whole.body == content);
    assert!(gallery.request("GET /pictures/2027%2Fa%20b.PNG").send().body == content);
    let head = gallery.request("HEAD /pictures/2027/a%20b.PNG").send();
    assert_eq!((head.status, head.header("content-length"), head.body.len()), (200, "700000", 0));

    let part =
        get().header("range", "bytes=100-599999").header("if-range", whole.header("etag")).send();
    assert_eq!((part.status, part.header("content-range")), (206, "bytes 100-599999/700000"));
    assert!(part.body == content[100..600_000]);
    let beyond = get().header("range", "bytes=700000-").send();
    assert_eq!((beyond.status, beyond.header("content-range")), (416, "bytes */700000"));
    assert_eq!(
        get().header("range", "bytes=0-1").header("if-range", "\"other\"").send().status,
        200
    );
    assert_eq!(get().header("if-none-match", whole.header("etag")).send().status, 304);
    assert_eq!(get().header("if-modified-since", whole.header("last-modified")).send().status, 304);
    assert_eq!(get().header("if-match", "\"other\"").send().status, 412);
    assert_eq!(
        get().header("if-unmodified-since", "Sun, 06 Nov 1994 08:49:37 GMT").send().status,
        412
    );
}

#[test]
fn a_path_cannot_leave_its_folder() {
    let gallery = Gallery::start();
    let folder = gallery.folder.path();
    symlink(folder.join("token"), folder.join("pictures/link")).unwrap();
    fs::write(folder.join("pictures/.hidden"), "hidden").unwrap();
    fs::create_dir(folder.join("pictures/folder")).unwrap();
    let absolute = folder.join("token").display().to_string().replace('/', "%2F");
    let too_long = "a".repeat(300);
    for path in [
        "../token",
        "%2E%2E%2Ftoken",
        "..%5Ctoken",
        "folder/../../token",
        &absolute,
        "link",
        "link/x",
        ".hidden",
        "folder",
        "a%00",
        &too_long,
    ] {
        let response = gallery.request(&format!("GET /pictures/{path}")).send();
        assert_eq!(response.expect(404)["detail"], "there is no such file", "{path}");
    }
}

#[test]
fn a_page_that_a_user_has_uploaded_runs_no_script_and_its_name_stays_text() {
    let gallery = Gallery::start();
    fs::write(gallery.folder.path().join("pictures/a.svg"), "<svg/>").unwrap();
    let response = gallery.request("GET /pictures/a.svg?save_as=%C3%BC%22%0D%0A/.svg").send();
    assert_eq!(
        (response.header("content-security-policy"), response.header("x-content-type-options")),
        ("sandbox", "nosniff")
    );
    assert_eq!(
        response.header("content-disposition"),
        "attachment; filename=\"_____.svg\"; filename*=UTF-8''%C3%BC%22%0D%0A%2F.svg"
    );
}

#[test]
fn a_stream_that_breaks_does_not_look_whole() {
    let gallery = Gallery::start();
    let whole = gallery.request("GET /archive").header("range", "bytes=0-1").send();
    assert_eq!((whole.status, whole.text()), (200, "first second"));
    assert!(gallery.request("GET /archive?breaks=true").try_send().is_err());
}

#[test]
fn the_own_page_may_show_a_passive_file_in_a_frame() {
    let gallery = Gallery::start();
    fs::write(gallery.folder.path().join("pictures/a.pdf"), "%PDF").unwrap();
    let response = gallery.request("GET /pictures/a.pdf").send();
    assert_eq!(response.header("content-security-policy"), "frame-ancestors 'self'");
}
