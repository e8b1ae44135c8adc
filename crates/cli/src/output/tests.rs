//! Answers of the built-in operations, drawn with the schemas of `openapi/arsenal.json` and compared
//! with the files in `samples/`. `ARSENAL_OVERWRITE=1` writes them again.

use std::{env, fs, path::Path};

use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr as _;

use super::*;

/// The time at which the samples were taken.
const NOW_MS: i64 = 1_798_364_583_210;

/// Returns the text of an answer. `flags` is a format, and perhaps the names of columns.
fn render(
    schema: &Value,
    answer: &str,
    flags: &str,
    width: Option<usize>,
) -> Result<String, Failure> {
    render_as(Source { origin: Origin::Program, is_alone: false }, schema, answer, flags, width)
}

/// The server and the operation that an answer comes from.
#[derive(Clone, Copy)]
struct Source<'a> {
    origin: Origin<'a>,
    is_alone: bool,
}

fn render_as(
    Source { origin, is_alone }: Source<'_>,
    schema: &Value,
    answer: &str,
    flags: &str,
    width: Option<usize>,
) -> Result<String, Failure> {
    let mut words = flags.split(' ');
    let output = Format::from_str(words.next().unwrap(), false).unwrap();
    let columns = words.map(str::to_owned).collect();
    let command =
        |next: &Tree| Some(format!("arsenal {} …", cell(next.get("operation")?).replace('.', " ")));
    let reading = Reading {
        schema: SchemaView::new(schema, schema),
        now_ms: Some(NOW_MS),
        is_alone,
        command: &command,
        origin,
    };
    let screen = Screen { width, is_repeated: true, ..Screen::default() };
    let flags = OutputFlags { output, columns, ..OutputFlags::default() };
    flags.text(&serde_json::from_str(answer).unwrap(), &reading, &screen)
}

fn piped(operation: &str, answer: &str, flags: &str) -> Result<String, Failure> {
    let schema =
        Catalogue::built_in().get(operation).map(|entry| entry.answer_schema(&entry.details()));
    render(&schema.unwrap_or_default(), answer, flags, None)
}

/// Returns the commands with their answers.
fn samples() -> Vec<(String, String)> {
    let lines = include_str!("samples/answers.jsonl").lines();
    let all = lines.map(|line| serde_json::from_str::<(String, Tree)>(line).unwrap());
    all.map(|(command, answer)| (command, serde_json::to_string(&answer).unwrap())).collect()
}

fn sample(command: &str) -> String {
    samples().into_iter().find(|(sampled, _)| sampled.starts_with(command)).unwrap().1
}

#[test]
fn built_in_answers_fit_and_look_as_reviewed() {
    let catalogue = Catalogue::built_in();
    for (name, width) in [("80", Some(80)), ("120", Some(120)), ("pipe", None)] {
        let drawn = samples().into_iter().map(|(command, answer)| {
            let words: Vec<&str> = command.split(' ').take(2).collect();
            let operation = catalogue.get(&words.join(".").replace('-', "_")).unwrap();
            let schema = operation.answer_schema(&operation.details());
            let origin = Origin::BuiltIn(&operation.name, &catalogue);
            let table =
                render_as(Source { origin, is_alone: false }, &schema, &answer, "table", width)
                    .unwrap();
            let command = command.replacen(&words.join(" "), &operation.command.to_string(), 1);
            format!("$ arsenal {command}\n{table}")
        });
        let drawn = drawn.collect::<Vec<_>>().join("\n");
        let path =
            Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("src/output/samples/{name}.txt"));
        if env::var("ARSENAL_OVERWRITE").is_ok_and(|value| value == "1") {
            fs::write(&path, &drawn).unwrap();
        }
        assert!(drawn == fs::read_to_string(&path).unwrap(), "{name}.txt differs:\n{drawn}");
        assert_eq!(
            drawn.lines().find(|line| width.is_some_and(|width| line.width() > width)),
            None
        );
    }
}

#[test]
fn tables_of_a_program_without_a_cluster_name_no_node() {
    for (command, operation, word) in [
        ("cluster findings", "cluster.findings", "(on "),
        ("cluster findings", "cluster.findings", "looked_at.sandboxes"),
        ("cluster health", "cluster.health", "nodes."),
        ("process list", "process.list", "NODE"),
    ] {
        let schema = Catalogue::built_in()
            .get(operation)
            .map(|entry| entry.answer_schema(&entry.details()))
            .unwrap();
        let has_word = |is_alone| {
            render_as(
                Source { origin: Origin::Program, is_alone },
                &schema,
                &sample(command),
                "table",
                None,
            )
            .unwrap()
            .contains(word)
        };
        assert_eq!([false, true].map(has_word), [true, false], "{word}");
    }
}

/// Without them, the columns that a narrow terminal loses would be a matter of chance.
#[test]
fn every_built_in_list_with_many_fields_names_its_columns() {
    let mut lists = 0;
    for operation in Catalogue::built_in().operations() {
        let schema = operation.answer_schema(&operation.details());
        let whole = SchemaView::new(&schema, &schema);
        let places = ["items", "data", "data.items"].map(|path| whole.at(path).items());
        for row in places.into_iter().chain([whole.items()]).filter(|row| row.names().len() > 5) {
            assert!(!row.columns().is_empty(), "{}", operation.name);
            lists += 1;
        }
    }
    assert!(lists >= 10, "{lists}");
}

#[test]
fn a_column_exists_if_the_schema_has_it() {
    let children = |answer, flags| piped("supervisor.list_children", answer, flags);
    let one = r#"{"items":[{"name":"x"}]}"#;
    assert_eq!(children(one, "table name why_not_running").unwrap(), "NAME  WHY_NOT_RUNNING\nx\n");
    assert_eq!(
        children(r#"{"items":[]}"#, "table name report.state").unwrap(),
        "NAME  REPORT.STATE\n"
    );
    assert_eq!(children(r#"{"items":[]}"#, "table").unwrap(), "");
    for answer in [one, r#"{"items":[]}"#] {
        let refusal = children(answer, "table nmae").unwrap_err();
        assert!(
            refusal.message.contains("no column `nmae`") && refusal.message.contains("desired")
        );
    }
    assert_eq!(piped("cluster.status", r#"{"node":"a"}"#, "table advice").unwrap(), "advice\n");
    let calm = r#"{"findings":[],"at":"x"}"#;
    assert_eq!(piped("cluster.findings", calm, "table code").unwrap(), "findings\nCODE\n");
}

#[test]
fn named_columns_have_exact_values() {
    let answer = r#"{"data":{"items":[{"at":"2026-12-27T09:34:58.269Z","ran_ms":2003,"health":{"status":"ok"}}]},"nodes":{},"failures":[]}"#;
    let expected =
        "AT                        RAN_MS  HEALTH\n2026-12-27T09:34:58.269Z    2003  ok\n";
    assert_eq!(piped("process.failures", answer, "table at ran_ms health").unwrap(), expected);
    assert_eq!(piped("process.failures", answer, "table When RAN Health").unwrap(), expected);
}

#[test]
fn the_name_of_a_row_is_what_other_commands_take() {
    let first = |operation, command| {
        piped(operation, &sample(command), "name").unwrap().lines().next().unwrap().to_owned()
    };
    assert_eq!(first("registry.list", "registry list "), "a-e64dc254.counter.0");
    assert_eq!(first("process.list", "process list"), "a.1798364063198.11");
    assert!(first("process.failures", "process failures").starts_with("c.1798364063204."));
    let schema = json!({ "items": { "x-arsenal-columns": ["sku", "price"] } });
    assert_eq!(render(&schema, r#"[{"price":1,"sku":"L-1"}]"#, "name", None).unwrap(), "L-1\n");
}

#[test]
fn a_type_without_columns_shows_its_simple_fields() {
    let rows = r#"[{"name":"größe","health":{"status":"ok"},"n":7,"x":{"y":{"z":1}}},{"name":"b","health":{"status":"failing"},"n":12}]"#;
    let drawn = |flags, width| render(&Value::Null, rows, flags, width).unwrap();
    assert_eq!(
        drawn("table", None),
        "NAME   HEALTH    N\ngröße  ok        7\nb      failing  12\n"
    );
    assert_eq!(drawn("table", Some(17)), "NAME   HEALTH\ngröße  ok\nb      failing\n");
    assert!(
        drawn("wide", Some(17)).ends_with("größe  ok        7      1\nb      failing  12      -\n")
    );

    let priced = render(&Value::Null, r#"[{"price":{"cents":5,"in":"eur"}}]"#, "table", None);
    assert_eq!(priced.unwrap(), "PRICE.CENTS  PRICE.IN\n          5  eur\n");

    let advice = "Restart the process that hangs, or wait until its handler ends by itself.";
    let rows = format!(r#"[{{"code":"stuck","advice":"{advice}"}},{{"code":"down"}}]"#);
    let expected = "code    stuck\nadvice  Restart the process that hangs, or wait\n        until its handler ends by itself.\n\ncode  down\n";
    assert_eq!(render(&Value::Null, &rows, "table", Some(50)).unwrap(), expected);
}

#[test]
fn an_object_is_fields_and_tables_and_a_tree_keeps_its_branches() {
    let answer =
        r#"{"a":{"b_ms":1500},"trees":[{"pid":"1","children":[{"pid":"2"}]},{"pid":"3"}],"c":[]}"#;
    let expected = "a.b  1.5 s\nc    none\n\ntrees\nPID\n1\n  2\n3\n";
    assert_eq!(render(&Value::Null, answer, "table", None).unwrap(), expected);
}

#[test]
fn the_table_of_one_node_is_shown_although_another_node_has_none() {
    let answer =
        r#"{"data":{"a":{"roots":[]},"b":{"roots":[{"pid":"1"}]}},"nodes":{},"failures":[]}"#;
    let expected = "node   a\nroots  none\n\nnode  b\n\nroots\nPID\n1\n";
    assert_eq!(render(&Value::Null, answer, "table", None).unwrap(), expected);
}

#[test]
fn no_format_lets_keys_or_values_control_the_terminal() {
    let evil = "k\u{1b}[31m\u{9b}\u{202e}\u{7f}";
    let row = json!({ "name": evil, evil: evil, "labels": { evil: [{ evil: 1 }] }, "all": [[{ evil: 1 }]] });
    let finding = json!({ "level": evil, "summary": evil, "evidence": evil, "advice": evil, "next": [{ "operation": evil, "label": evil }] });
    for answer in [json!([row]), json!({ "findings": [finding] }), row] {
        for format in ["table", "wide", "json", "jsonl", "yaml", "toml", "name"] {
            let text = render(&Value::Null, &answer.to_string(), format, Some(80)).unwrap();
            assert!(
                !text.replace('\n', "").contains(crate::harmless::is_harmful),
                "{format}: {text:?}"
            );
            if format == "json" {
                assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), answer);
            }
        }
    }
}

#[test]
fn a_value_that_toml_lacks_is_named() {
    let failure =
        render(&Value::Null, r#"{"b":null,"value":{"a":[1,null]}}"#, "toml", None).unwrap_err();
    assert!(failure.message.contains("`value.a[1]` is null"), "{failure}");
}

#[test]
fn an_object_marks_missing_values_and_has_its_end_once() {
    let retry = r#"{"retry":true,"retry_in_ms":5000}"#;
    assert_eq!(piped("", retry, "table").unwrap(), "retry     true\nretry_in  5 s\n");
    let fault = r#"{"by":null,"ends_at":"2026-12-27T09:43:08.210Z","ends_in_ms":5000}"#;
    assert_eq!(piped("fault.create", fault, "table").unwrap(), "by    -\nends  in 5 s\n");
    assert_eq!(
        piped("fault.create", fault, "table by ends_in_ms").unwrap(),
        "by\nends_in_ms  5000\n"
    );
}

#[test]
fn an_empty_list_is_shown_by_what_it_means() {
    let scopes = json!({ "type": "array", "x-arsenal-empty-means": "all" });
    let token = json!({ "type": "object", "properties": { "scopes": scopes } });
    let answer = r#"{"scopes":[],"labels":[]}"#;
    assert_eq!(render(&token, answer, "table", None).unwrap(), "scopes  all\nlabels  none\n");
    let list = json!({ "type": "array", "items": token });
    let answer = r#"[{"scopes":[]},{"scopes":["trace"]}]"#;
    assert_eq!(render(&list, answer, "table", None).unwrap(), "SCOPES\nall\ntrace\n");
}
