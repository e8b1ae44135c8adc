//! The commands of the program, as a user of the public runs them.

mod files;
mod signing_in;
mod user;

use std::collections::BTreeSet;

use serde_json::json;

use self::user::{User, gallery};

#[test]
fn the_program_and_its_document_give_the_same_help() {
    let gallery = gallery();
    let user = User::of(&gallery.address);
    let commands = [
        "account sign-in",
        "account open-session",
        "account greet",
        "account delete",
        "album change",
        "album save",
        "operation cancel-run",
        "picture download",
        "picture put",
        "picture upload",
        "print order",
        "report table",
    ];
    let help = |command| user.run(&format!("{command} --help")).ok().stdout;
    let linked = commands.map(help);
    // A command fetches the document, and help then shows what that says.
    user.run("statistics publish").ok();
    assert!(user.run("statistics --help").stdout.contains("(not for the public)"));
    for (command, linked) in commands.into_iter().zip(linked) {
        // A document has the fields of a body in another order.
        let served = help(command);
        assert_eq!(served.lines().collect::<BTreeSet<_>>(), linked.lines().collect(), "{command}");
    }

    let order = help("print order");
    assert!(
        order.contains("login --scheme X-Api-Key") && order.contains("scopes: print"),
        "{order}"
    );
    assert!(!order.contains("role") && !order.contains("--token-file"), "{order}");
    assert!(help("report table").contains("Everybody may call this."));
}

#[test]
fn values_reach_their_places() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    assert_eq!(ada.json("account greet --theme a;b=%41"), json!(["Dear ada", true, "a;b=%41"]));
    assert_eq!(ada.json("report text a.csv"), "a.csv", "not the route of tables");

    let check = "account check --name ada --secret password=- -o json";
    assert_eq!(ada.run_with_input(check, "password-of-ada").ok().stdout.trim(), "true");

    assert_eq!(ada.json("album change x --year 7"), "x Keep Keep Some(Some(7))");
    assert_eq!(
        ada.json("album change x --null cover-text --null year"),
        "x Keep Set(None) Some(None)"
    );
    assert_eq!(ada.json("album change x --cover-text null"), r#"x Keep Set(Some("null")) None"#);
    ada.run("album change x --year 7 --null year").fails(2, "not both");
    ada.run("account open-session --null next").fails(2, "has no null");
}

#[test]
fn the_effect_decides_about_the_question() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    ada.run("account delete").fails(2, "--yes");
    assert_eq!(ada.json("account delete --yes"), "ada");
}

#[test]
fn errors_have_their_fields_and_flags_whatever_their_shape() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    let full = ada.run("album save many --title x").fails(4, "no room");
    assert_eq!(full, "gallery: there is no room for another album\n  allowed  3\n");
    ada.run("album save many --title x -o json").fails(4, r#""allowed":3"#);
    ada.run("album search --words x --limit 99").fails(2, "  --limit  must");
    ada.run("picture upload --caption x").fails(2, "  --pictures  ");
    User::of(&gallery.address).run("album follow").fails(5, "account sign-in");
}

#[test]
fn the_head_of_an_answer_stays_out_of_its_json() {
    let gallery = gallery();
    let ada = User::ada(&gallery.address);
    let created = ada.run("album save new --title x -o jsonl").ok();
    assert_eq!(created.stdout, "{\"title\":\"x\"}\n");
    assert_eq!(created.stderr, "201 Created\nlocation: /albums/new\nx-album-count: 1\n");
    let whole = json!({ "status": 200, "headers": { "etag": "\"v1\"" }, "body": { "title": "x" } });
    assert_eq!(ada.json("album show x --include"), whole);
    assert_eq!(ada.run("album like x").ok().stderr, "album like: done\n");
}

#[test]
fn a_redirect_is_shown_and_a_text_is_printed_as_it_is() {
    let gallery = gallery();
    let user = User::of(&gallery.address);
    assert_eq!(
        user.json("report latest"),
        json!({ "status": 307, "headers": { "location": "/reports/latest" } })
    );
    assert_eq!(user.json("page echo --text a;b")["cookies"], json!({ "theme": "a;b" }));
    assert_eq!(
        user.run("api GET /reports/").ok().stderr,
        "status 307, location: /reports/latest\n"
    );

    assert_eq!(user.run("report table a\tb").ok().stdout, "name\na\tb\n");
    assert_eq!(user.json("report table x"), "name\nx\n");
    assert!(user.run("page start").ok().stdout.starts_with("<!doctype html>"));
}
