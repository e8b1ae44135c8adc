//! Files that clients send, and what is left of them.

use std::{
    assert_matches, fs,
    io::{BufRead as _, BufReader, Write as _},
    net::TcpStream,
    path::PathBuf,
};

use serde_json::json;

use crate::server::{Gallery, Response, WAIT_MAX, wait_until};

const MULTIPART: &str = "multipart/form-data; boundary=XYZ";

/// Returns a body with these parts: the parameters of `Content-Disposition`, and the content.
fn multipart(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let mut body = Vec::new();
    for (disposition, content) in parts {
        write!(body, "--XYZ\r\nContent-Disposition: form-data; {disposition}\r\nContent-Type: image/png\r\n\r\n").unwrap();
        body.extend_from_slice(content);
        body.extend_from_slice(b"\r\n");
    }
    body.extend_from_slice(b"--XYZ--\r\n");
    body
}

fn upload(gallery: &Gallery, body: Vec<u8>) -> Response {
    gallery.request("POST /pictures").by("ada").body(MULTIPART, body).send()
}

#[track_caller]
fn assert_nothing_is_left(gallery: &Gallery) {
    wait_until("the temporary files are gone", || gallery.files_in("uploads").is_empty());
}

/// Sends the head of an upload of unknown length.
fn begin_upload(gallery: &Gallery) -> TcpStream {
    let mut connection = TcpStream::connect(gallery.address.trim_start_matches("http://")).unwrap();
    connection.set_read_timeout(Some(WAIT_MAX)).unwrap();
    let head = format!(
        "POST /pictures HTTP/1.1\r\nHost: gallery\r\nAuthorization: Token token-of-ada\r\nContent-Type: {MULTIPART}\r\nTransfer-Encoding: chunked\r\n\r\n"
    );
    connection.write_all(head.as_bytes()).unwrap();
    send_chunk(
        &mut connection,
        b"--XYZ\r\nContent-Disposition: form-data; name=pictures; filename=a.png\r\n\r\n",
    );
    connection
}

fn send_chunk(connection: &mut TcpStream, chunk: &[u8]) {
    connection
        .write_all(&[format!("{:x}\r\n", chunk.len()).as_bytes(), chunk, b"\r\n"].concat())
        .unwrap();
}

#[test]
fn files_arrive_whole_with_their_fields_and_under_harmless_names() {
    let gallery = Gallery::start();
    let large: Vec<u8> = b"\r\n--XY".iter().copied().cycle().take(3_000_000).collect();
    let body = multipart(&[
        ("name=\"pictures\"; filename=\"../../tök%22en\"", &large),
        ("name=\"caption\"", "Über".as_bytes()),
        ("name=\"pictures\"; filename=\"empty.png\"", b""),
        ("name=\"pictures\"; filename=\"\"", b""),
    ]);
    let stored = |name, length| json!({ "name": name, "content_type": "image/png", "length": length, "caption": "Über" });
    assert_eq!(
        upload(&gallery, body).expect(200),
        json!([stored("tök\"en", 3_000_000), stored("empty.png", 0)])
    );
    assert!(fs::read(gallery.folder.path().join("pictures/tök\"en")).unwrap() == large);
    assert_nothing_is_left(&gallery);
}

#[test]
fn a_whole_body_is_a_file() {
    let gallery = Gallery::start();
    let stored = gallery
        .request("PUT /originals/a.tiff")
        .by("ada")
        .body("image/tiff", vec![7; 2_000_000])
        .send()
        .expect(200);
    assert_eq!(
        (&stored["length"], &stored["content_type"]),
        (&json!(2_000_000), &json!("image/tiff"))
    );
    assert_eq!(gallery.files_in("pictures"), [PathBuf::from("a.tiff")]);
}

#[test]
fn a_refused_form_gets_all_violations_and_leaves_nothing_behind() {
    let gallery = Gallery::start();
    let picture: (&str, &[u8]) = ("name=pictures; filename=a.png", b"png");
    let body = multipart(&[
        picture,
        picture,
        picture,
        picture,
        ("name=caption", &[b'x'; 21]),
        ("name=other; filename=b", b"b"),
    ]);
    let problem = upload(&gallery, body).expect(422);
    let rules: Vec<_> = problem["violations"]
        .as_array()
        .unwrap()
        .iter()
        .map(|violation| &violation["rule"])
        .collect();
    assert_eq!(rules, ["max_length", "max_length", "unknown"]);

    let mut cut_off = multipart(&[picture]);
    cut_off.truncate(cut_off.len() - 8);
    assert_eq!(upload(&gallery, cut_off).expect(400)["code"], "malformed");
    assert_eq!(upload(&gallery, vec![b'x'; 1_000_000]).expect(400)["code"], "malformed");
    assert_eq!(
        upload(&gallery, multipart(&[picture, ("name=caption", &vec![b'x'; 2_000_000])])).status,
        413
    );
    assert_eq!(upload(&gallery, vec![b'x'; 5_000_000]).status, 413);
    let anonymous = gallery.request("POST /pictures").body(MULTIPART, multipart(&[picture]));
    assert_eq!(anonymous.send().status, 401);
    assert_nothing_is_left(&gallery);
    assert_matches!(gallery.files_in("pictures")[..], []);
}

#[test]
fn an_upload_that_is_cut_off_leaves_nothing_behind() {
    let gallery = Gallery::start();
    let mut connection = begin_upload(&gallery);
    send_chunk(&mut connection, &vec![0; 1_000_000]);
    wait_until("the file is being written", || !gallery.files_in("uploads").is_empty());
    drop(connection);
    assert_nothing_is_left(&gallery);
}

#[test]
fn an_upload_that_grows_too_large_leaves_nothing_behind() {
    let gallery = Gallery::start();
    let mut connection = begin_upload(&gallery);
    send_chunk(&mut connection, &vec![0; 5_000_000]);
    send_chunk(&mut connection, b"");
    let status_line = BufReader::new(connection).lines().next().unwrap().unwrap();
    assert_eq!(status_line, "HTTP/1.1 413 Payload Too Large");
    assert_nothing_is_left(&gallery);
    assert_matches!(gallery.files_in("pictures")[..], []);
}

#[test]
fn a_part_of_a_file_is_not_taken_for_the_whole() {
    let gallery = Gallery::start();
    let request =
        gallery.request("PUT /originals/a.tiff").by("ada").header("content-range", "bytes 3-5/6");
    assert_eq!(request.body("image/tiff", "end").send().expect(400)["code"], "malformed");
    assert_matches!(gallery.files_in("pictures")[..], []);
}

#[test]
fn the_extended_name_of_a_file_counts() {
    let gallery = Gallery::start();
    let disposition =
        "name=pictures; filename=\"=?utf-8?B?w7wucG5n?=\"; filename*=utf-8''..%2F%C3%BC.png";
    let stored = upload(&gallery, multipart(&[(disposition, b"png")])).expect(200);
    assert_eq!(stored[0]["name"], "ü.png");
}

#[test]
fn the_names_of_parts_count_towards_the_limit_of_text() {
    let gallery = Gallery::start();
    let disposition = format!("name={}", "n".repeat(10_000));
    let parts = vec![(disposition.as_str(), b"".as_slice()); 200];
    assert_eq!(upload(&gallery, multipart(&parts)).status, 413);
}
