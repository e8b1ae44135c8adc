//! `/mcp` for the public: what outsiders see and reach, and the results for typed answers.

use std::{
    fs,
    io::Write as _,
    process::{Command, Stdio},
    thread,
};

use serde_json::{Value, json};

use crate::server::{Gallery, Request, Response, wait_until};

const ACCEPT: &str = "application/json, text/event-stream";

/// The one closed operation, without its tag, which an open operation shares.
const CLOSED: &str = "statistics.show";

fn message(method: &str, params: &Value) -> Value {
    json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params })
}

fn post(request: Request, message: &Value) -> Response {
    request.header("accept", ACCEPT).json(message).send()
}

/// Returns the whole answer of the protocol.
fn ask(request: Request, method: &str, params: &Value) -> Value {
    post(request, &message(method, params)).expect(200)
}

/// Returns the result of a tool.
fn call(request: Request, tool: &str, arguments: &Value) -> Value {
    ask(request, "tools/call", &json!({ "name": tool, "arguments": arguments }))["result"].take()
}

/// Returns the structured content of the result of a tool.
fn content(request: Request, tool: &str, arguments: &Value) -> Value {
    call(request, tool, arguments)["structuredContent"].take()
}

fn tools(request: Request) -> Vec<Value> {
    ask(request, "tools/list", &json!({}))["result"]["tools"].as_array().unwrap().clone()
}

fn tool(request: Request, name: &str) -> Option<Value> {
    tools(request).into_iter().find(|tool| tool["name"] == name)
}

fn initialize() -> Value {
    let client = json!({ "name": "test", "version": "1" });
    let params =
        json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client });
    message("initialize", &params)
}

fn anonymous(gallery: &Gallery) -> Request {
    gallery.request("POST /mcp")
}

#[test]
fn outsiders_see_and_reach_only_open_operations() {
    let gallery = Gallery::start();
    let outsiders: [&dyn Fn() -> Request; 3] =
        [&|| anonymous(&gallery), &|| anonymous(&gallery).by("ada"), &|| {
            gallery.local("POST /mcp").header("cookie", "session=token-of-ada")
        }];
    let views = |sender: &dyn Fn() -> Request| {
        [
            json!(tools(sender())),
            call(sender(), "search_operations", &json!({ "text": "operators" })),
            call(sender(), "describe_operation", &json!({ "operation": "statistics.shw" })),
            ask(sender(), "resources/read", &json!({ "uri": "arsenal://operations" })),
        ]
        .map(|view| view.to_string().contains(CLOSED))
    };
    assert_eq!(views(&|| gallery.operator("POST /mcp")), [true; 4]);
    for outsider in outsiders {
        assert_eq!(views(outsider), [false; 4]);
        for general in ["describe_operation", "read_operation", "call_operation"] {
            assert_eq!(
                content(outsider(), general, &json!({ "operation": CLOSED }))["status"],
                404
            );
        }
        let own_tool = ask(outsider(), "tools/call", &json!({ "name": "statistics_show" }));
        assert_eq!(own_tool["error"]["message"], "no tool `statistics_show`");
        let by_tag =
            content(outsider(), "search_operations", &json!({ "tag": "xyzzy" })).to_string();
        assert!(by_tag.contains("album") && !by_tag.contains("audit"), "{by_tag}");
        for option in ["mode", "cluster"] {
            let arguments = json!({ "operation": "account.greet", option: "simulated" });
            let refusal = content(outsider(), "read_operation", &arguments);
            assert_eq!(refusal["violations"][0]["message"], "is for operators", "{refusal}");
        }
        let steered = post(outsider().header("arsenal-mode", "simulated"), &initialize());
        assert!([401, 403].contains(&steered.status), "{}", steered.text());
    }
}

#[test]
fn an_agent_signs_in_and_learns_how_to_present_its_credential() {
    let gallery = Gallery::start();
    let instructions =
        |request| post(request, &initialize()).expect(200)["result"]["instructions"].to_string();
    assert!(
        instructions(anonymous(&gallery))
            .contains("`Authorization: Token …` (from `account.sign_in`)")
    );
    assert!(instructions(anonymous(&gallery).by("ada")).contains("is signed in"));
    assert_eq!(content(anonymous(&gallery), "account_show", &json!({}))["status"], 401);

    let account = json!({ "name": "ada", "password": "password-of-ada" });
    let signed_in = content(anonymous(&gallery), "account_sign_in", &account);
    let note = signed_in["notes"][0].as_str().unwrap();
    assert!(
        note.contains("`Authorization: Token VALUE`") && note.contains("`/answer/token`"),
        "{note}"
    );
    let token = format!("Token {}", signed_in["answer"]["token"].as_str().unwrap());
    let session = content(anonymous(&gallery), "account_open_session", &account);
    let cookie = format!("session={}", session["cookies"]["session"].as_str().unwrap());
    for (name, value) in [("authorization", token), ("cookie", cookie)] {
        let shown = content(anonymous(&gallery).header(name, &value), "account_show", &json!({}));
        assert_eq!(shown["answer"], "ada");
    }

    let wrong = post(anonymous(&gallery).header("authorization", "Token guessed"), &initialize());
    assert_eq!((wrong.status, wrong.header("www-authenticate")), (401, "Token realm=\"gallery\""));
    let print =
        |key| content(anonymous(&gallery).header("x-api-key", key), "print_order", &json!({}));
    assert_eq!(print("partner-with-print")["answer"], "print");
    assert_eq!(print("partner-with-browse")["status"], 403);
    let described =
        content(anonymous(&gallery), "describe_operation", &json!({ "operation": "print.order" }));
    assert_eq!(described["answer"]["access"], "callers");
    assert!(described["answer"]["who_may_call"].as_str().unwrap().contains("`print`"));
}

#[test]
fn the_command_presents_the_credential_of_its_user() {
    let gallery = Gallery::start();
    let home = tempfile::TempDir::new().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_gallery"));
    command.args(["mcp", "--server", &gallery.address]).env_clear().env("HOME", home.path());
    command.env("ARSENAL_CREDENTIAL", "token-of-ada").env("ARSENAL_SCHEME", "Token");
    let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let show = message("tools/call", &json!({ "name": "account_show" }));
    writeln!(process.stdin.take().unwrap(), "{show}").unwrap();
    let answer: Value =
        serde_json::from_slice(&process.wait_with_output().unwrap().stdout).unwrap();
    assert_eq!(answer["result"]["structuredContent"]["answer"], "ada", "{answer}");
}

#[test]
fn the_cookie_of_a_foreign_page_does_not_count() {
    let gallery = Gallery::start();
    for (site, is_error) in [("same-origin", false), ("cross-site", true)] {
        let page = anonymous(&gallery)
            .header("origin", "https://page.example.org")
            .header("sec-fetch-site", site);
        let result =
            call(page.header("cookie", "session=token-of-ada"), "account_show", &json!({}));
        assert_eq!(result["isError"], is_error, "{site}");
    }
}

#[test]
fn a_profile_that_reads_follows_the_effect() {
    let gallery = Gallery::start();
    let reader = || gallery.request("POST /mcp?access=read").by("ada");
    assert_eq!(tool(reader(), "album_search").unwrap()["annotations"]["readOnlyHint"], true);
    assert!(
        content(reader(), "album_search", &json!({ "search": { "words": "a" } }))["answer"]
            .is_string()
    );
    for change in ["account_delete", "account_sign_in"] {
        assert_eq!(tool(reader(), change), None);
        assert_eq!(content(reader(), change, &json!({}))["status"], 403);
    }
    let hints = tool(anonymous(&gallery), "account_delete").unwrap()["annotations"].take();
    assert_eq!((&hints["readOnlyHint"], &hints["destructiveHint"]), (&json!(false), &json!(true)));
}

#[test]
fn typed_answers_become_fields_that_their_schemas_describe() {
    let gallery = Gallery::start();
    let checked = |name: &str, arguments: Value| {
        let mut result = content(anonymous(&gallery).by("ada"), name, &arguments);
        let schema = tool(anonymous(&gallery), name).unwrap()["outputSchema"].take();
        for (member, value) in result.as_object().unwrap() {
            let declared = &schema["properties"][member];
            assert!(declared.is_object(), "{name} {member}: {schema}");
            assert_eq!(
                declared["type"] == "string",
                value.is_string(),
                "{name} {member}: {schema}"
            );
        }
        result.as_object_mut().unwrap().remove("notes");
        result
    };
    let headers = json!({ "location": "/albums/new", "x-album-count": 1 });
    assert_eq!(
        checked("album_save", json!({ "album-id": "new", "title": "Sea" })),
        json!({ "status": 201, "headers": headers, "answer": { "title": "Sea" } })
    );
    assert_eq!(checked("album_like", json!({ "album-id": "a" })), json!({ "status": 200 }));
    assert_eq!(checked("report_table", json!({ "name": "a" }))["answer"], "name\na\n");
    assert_eq!(checked("report_text", json!({ "name": "a.csv" }))["answer"], "a.csv");
    assert_eq!(
        checked("page_echo", json!({ "text": "/a" })),
        json!({ "status": 302, "headers": { "location": "/a", "x-echo": "/a" } }),
        "a cookie that is no credential is not shown"
    );
}

#[test]
fn files_come_and_go_within_their_limits() {
    let gallery = Gallery::start();
    let member = || anonymous(&gallery).by("ada");
    // `YWJj` is `abc`.
    let upload =
        |groups: usize| json!({ "name": "a.png", "picture": { "content": "YWJj".repeat(groups) } });
    assert_eq!(content(member(), "picture_put", &upload(500_000))["answer"]["length"], 1_500_000);
    let put = |groups| {
        message("tools/call", &json!({ "name": "picture_put", "arguments": upload(groups) }))
    };
    assert_eq!(post(anonymous(&gallery), &put(280_000)).status, 413);

    let pictures = gallery.folder.path().join("pictures");
    fs::create_dir(pictures.join("more")).unwrap();
    let download = |path: &str, bytes: &[u8]| {
        fs::write(pictures.join(path), bytes).unwrap();
        call(anonymous(&gallery), "picture_download", &json!({ "path": path, "save_as": "ü" }))
    };
    let image = download("more/b.png", b"abc");
    assert_eq!(
        image["content"][1],
        json!({ "type": "image", "data": "YWJj", "mimeType": "image/png" })
    );
    assert_eq!(
        image["structuredContent"]["file"],
        json!({ "name": "ü", "media_type": "image/png", "bytes": 3 })
    );
    assert_eq!(download("c.json", b"[1]")["content"][1]["resource"]["text"], "[1]");
    let blob = download("d.pdf", b"abc")["content"][1]["resource"].take();
    assert_eq!((&blob["blob"], &blob["mimeType"]), (&json!("YWJj"), &json!("application/pdf")));
    let large = download("e.zip", &vec![0; 5 << 20])["structuredContent"]["detail"].to_string();
    assert!(large.contains("5242880 bytes, and a tool returns at most 4 MiB"), "{large}");
    assert_eq!(call(member(), "picture_archive", &json!({ "breaks": true }))["isError"], true);
}

#[test]
fn errors_keep_their_fields_and_rules_whatever_their_shape() {
    let gallery = Gallery::start_with(&[("GALLERY_ERRORS", "1")]);
    let save = |id: &str, title: &str| {
        call(
            anonymous(&gallery).by("ada"),
            "album_save",
            &json!({ "album-id": id, "title": title }),
        )
    };
    let full = save("many", "Sea");
    assert_eq!(full["structuredContent"]["allowed"], 3);
    assert!(full["content"][0]["text"].as_str().unwrap().ends_with("\nallowed: 3"), "{full}");
    let violation = save("new", "")["structuredContent"]["violations"][0].take();
    assert_eq!((&violation["rule"], &violation["limit"]), (&json!("min_length"), &json!(1)));
}

#[test]
fn a_caller_fills_only_its_own_share_and_cancels_only_its_own_calls() {
    const SHARE: usize = 20;
    let gallery = Gallery::start();
    let client = |name| anonymous(&gallery).by(name).header("mcp-session-id", "same");
    let running = |name| {
        let runs = gallery.request("GET /api/v1/operations/runs?state=running").by(name);
        runs.send().expect(200)["total"].clone()
    };
    let cancel = |name, id| {
        let params = json!({ "requestId": id });
        let message =
            json!({ "jsonrpc": "2.0", "method": "notifications/cancelled", "params": params });
        assert_eq!(post(client(name), &message).status, 202);
    };
    thread::scope(|scope| {
        for id in 0..SHARE {
            let mut export = message(
                "tools/call",
                &json!({ "name": "album_export", "arguments": { "seconds": 45 } }),
            );
            export["id"] = id.into();
            scope.spawn(move || post(client("ada"), &export));
        }
        wait_until("all calls run", || running("ada") == SHARE);
        assert_eq!(post(client("ada"), &initialize()).status, 429);
        assert_eq!(post(gallery.operator("POST /mcp"), &initialize()).status, 200);
        cancel("bob", 0);
        assert_eq!(content(client("bob"), "album_export", &json!({}))["answer"], "albums of bob");
        assert_eq!(content(client("bob"), "operation_list_runs", &json!({}))["answer"]["total"], 1);
        assert_eq!(running("ada"), SHARE);
        (0..SHARE).for_each(|id| cancel("ada", id));
        wait_until("all runs are cancelled", || running("ada") == 0);
    });
    wait_until("the places are free", || post(client("ada"), &initialize()).status == 200);
}
