//! Commands upload and save files.

use std::{
    fs::{self, File},
    io::{BufRead as _, BufReader, Write as _},
    net::TcpListener,
    thread,
};

use serde_json::json;

use super::user::{User, gallery};

#[test]
fn files_are_sent_as_parts_or_as_the_body() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    // Longer than one chunk, and with all values of a byte.
    let picture: Vec<u8> = (0..=u8::MAX).cycle().take(700_001).collect();
    fs::write(ada.path("ä,1.png"), &picture).unwrap();
    let stored = |name: &str| fs::read(gallery.folder.path().join("pictures").join(name)).unwrap();

    let both = ada.run_with_input(
        "picture upload --pictures ä,1.png --pictures - --caption hi -o json",
        "piped",
    );
    let expected = json!([
        { "name": "ä,1.png", "content_type": "image/png", "length": 700_001, "caption": "hi" },
        { "name": "pictures", "content_type": "application/octet-stream", "length": 5, "caption": "hi" },
    ]);
    assert_eq!(serde_json::from_str::<serde_json::Value>(&both.ok().stdout).unwrap(), expected);
    assert_eq!(ada.json("picture put whole.png -f ä,1.png")["content_type"], "image/png");
    assert!(stored("ä,1.png") == picture && stored("whole.png") == picture);

    ada.run("picture put none.png").fails(2, "-f FILE");
    ada.run("picture upload --pictures missing.png").fails(2, "cannot read missing.png");
    File::create(ada.path("large")).unwrap().set_len(5 << 20).unwrap();
    ada.run("picture upload --pictures large").fails(2, "nothing was sent");
}

#[test]
fn a_download_replaces_no_file_and_stays_in_its_folder() {
    let gallery = gallery();
    let folder = gallery.folder.path().join("pictures/2026");
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("a.json"), "not JSON").unwrap();
    let user = User::of(&gallery.address);
    fs::write(user.path("mine"), "mine").unwrap();
    let download = |flags: &str| format!("picture download 2026/a.json{flags}");

    let saved = json!({ "path": "a.json", "size_bytes": 8, "content_type": "application/json" });
    assert_eq!(user.json(&download("")), saved);
    assert_eq!(user.run(&download(" -o name")).ok().stdout, "a-1.json\n");
    assert_eq!(user.json(&download(" --save-as ../.profile"))["path"], "profile");
    assert_eq!(user.json(&download(" --save-as mine"))["path"], "mine-1");
    user.run(&download(" --save mine")).fails(2, "--overwrite");
    assert_eq!(fs::read_to_string(user.path("mine")).unwrap(), "mine");
    user.run(&download(" --save mine --overwrite")).ok();
    assert_eq!(fs::read_to_string(user.path("mine")).unwrap(), "not JSON");

    assert_eq!(user.run("picture archive --save -").ok().stdout, "first second");
    assert_eq!(user.json("report table x --save report")["size_bytes"], 7);
    user.run("picture download missing.png").fails(3, "");
    user.run(&download(" --save nowhere/a")).fails(2, "nothing ran");
    assert_eq!(user.files(), ["a-1.json", "a.json", "mine", "mine-1", "profile", "report"]);
}

#[test]
fn a_download_that_breaks_off_leaves_nothing() {
    // Each answer of this server ends early, so the command knows only the operations that are linked into it.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let user = User::of(&format!("http://{}", listener.local_addr().unwrap()));
    thread::spawn(move || {
        for mut client in listener.incoming().map(Result::unwrap) {
            BufReader::new(&client).lines().map_while(Result::ok).find(String::is_empty);
            client.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nhalf").ok();
        }
    });
    fs::write(user.path("mine"), "mine").unwrap();
    user.run("picture archive").fails(6, "broke off after 4 bytes");
    user.run("picture archive --save mine --overwrite").fails(6, "broke off");
    assert_eq!(user.files(), ["mine"]);
    assert_eq!(fs::read_to_string(user.path("mine")).unwrap(), "mine");
}
