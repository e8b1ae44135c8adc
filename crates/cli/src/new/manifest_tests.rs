//! Tests that dependencies are added where they belong, and only if they are missing.

use super::*;

#[test]
fn a_line_is_added_in_order_and_the_rest_stays() {
    for (before, after) in [
        ("[package]\nname = \"a\"\n", "[package]\nname = \"a\"\n\n[dependencies]\nserde = \"1\"\n"),
        ("[lints]\n# a = 1\n", "[lints]\n# a = 1\n\n[dependencies]\nserde = \"1\"\n"),
        ("[dependencies]\nb       = \"1\"\n", "[dependencies]\nb       = \"1\"\nserde   = \"1\"\n"),
        ("[dependencies]\n", "[dependencies]\nserde = \"1\"\n"),
        ("[dependencies]\n\n[lints]\n", "[dependencies]\nserde = \"1\"\n\n[lints]\n"),
        (
            "[dependencies] # all\nanyhow = \"1\"\n# Why.\ntokio = \"1\"\n",
            "[dependencies] # all\nanyhow = \"1\"\nserde = \"1\"\n# Why.\ntokio = \"1\"\n",
        ),
        (
            "[dependencies]\ntokio = \"1\"\nanyhow = \"1\"\n",
            "[dependencies]\ntokio = \"1\"\nanyhow = \"1\"\nserde = \"1\"\n",
        ),
        (
            "[dependencies]\nz.workspace = true\n\n[dependencies.b]\npath = \"b\"\n",
            "[dependencies]\nserde = \"1\"\nz.workspace = true\n\n[dependencies.b]\npath = \"b\"\n",
        ),
        ("\u{feff}[dependencies]\n", "\u{feff}[dependencies]\nserde = \"1\"\n"),
        ("[dependencies]\r\nb = \"1\"\r\n", "[dependencies]\r\nb = \"1\"\r\nserde = \"1\"\r\n"),
        (
            "[dependencies]\na = { version = \"1\", features = [\n    \"z\",\n] }\n",
            "[dependencies]\na = { version = \"1\", features = [\n    \"z\",\n] }\nserde = \"1\"\n",
        ),
    ] {
        assert_eq!(add(before, "dependencies", "serde = \"1\"").unwrap(), after);
    }
    assert_eq!(add("dependencies = { a = \"1\" }\n", "dependencies", "serde = \"1\""), None);
}

#[test]
fn only_missing_dependencies_and_features_are_needed() {
    let [_, serde, _, tokio] = OPERATION;
    let state = |needed: Needed, manifest: &str, inherited: &str| {
        needed.state(&manifest.parse().unwrap(), &inherited.parse().unwrap())
    };
    let derive = "serde = { version = \"1\", features = [\"derive\"] }";
    assert_eq!(state(serde, "", ""), State::Absent);
    assert_eq!(state(serde, &format!("[dependencies]\n{derive}"), ""), State::Present);
    let without = State::Without(vec!["derive"]);
    assert_eq!(state(serde, "[dependencies]\nserde = \"1\"", derive), without);
    assert_eq!(state(serde, "[dependencies]\nserde.workspace = true", derive), State::Present);
    let full = "[dependencies]\ntokio = { version = \"1\", features = [\"full\"] }";
    assert_eq!(state(tokio, full, ""), State::Present);
    assert_eq!(state(tokio, "[dependencies]\ntokio = \"1\"", ""), State::Absent);
}

#[test]
fn a_workspace_passes_its_dependencies_on() {
    let [_, serde, json, _] = OPERATION;
    let keys = |folder: &str| format!("path = \"../arsenal/{folder}\"");
    let nothing = Table::new();
    assert_eq!(CORE.line(&nothing, keys), "arsenal-core = { path = \"../arsenal/arsenal-core\" }");
    assert_eq!(json.line(&nothing, keys), "serde_json = \"1\"");
    let inherited = "serde = \"1\"\nserde_json = \"1\"\narsenal-core = \"1\"".parse().unwrap();
    assert_eq!(CORE.line(&inherited, keys), "arsenal-core.workspace = true");
    assert_eq!(json.line(&inherited, keys), "serde_json.workspace = true");
    let expected = "serde = { workspace = true, features = [\"derive\"] }";
    assert_eq!(serde.line(&inherited, keys), expected);
}
