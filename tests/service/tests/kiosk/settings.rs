//! Own settings: their sources, their help, and their mistakes.

use std::fs;

use rustix::process::Signal;
use serde_json::{Value, json};

use crate::kiosk::Plan;

fn values(plan: Plan) -> Value {
    let shown = plan.start().operate("GET", "/settings").json();
    serde_json::from_str(shown.as_str().unwrap()).unwrap()
}

#[test]
fn settings_that_are_left_out_have_their_defaults() {
    let expected = json!({
        "sign": "News", "page_size": 20, "discount": null, "papers": [], "closed_days": [], "night": false,
        "coins": true, "hold": { "secs": 90, "nanos": 0 }, "till": "cash", "prices": {}, "safe_code": null,
    });
    assert_eq!(values(Plan::new(&[])), expected);
}

#[test]
fn flags_win_over_variables_and_those_over_the_file() {
    let file = "sign = 'File'\npage-size = 3\ndiscount = 0.25\npapers = ['Times, The', 'Post']\nclosed-days = [6, 7]\n\
                till = 'cash'\nsafe-code = 123456\nlog = 'info'\n[prices]\nPost = 150";
    let flags =
        ["--config", "k.toml", "--page-size", "5", "--night", "--coins=false", "--hold", "2m"];
    let plan = Plan::new(&flags).file("k.toml", file).variable("ARSENAL_PAGE_SIZE", "4");
    let expected = json!({
        "sign": "News", "page_size": 5, "discount": 0.25, "papers": ["Times, The", "Post"], "closed_days": [6, 7],
        "night": true, "coins": false, "hold": { "secs": 120, "nanos": 0 }, "till": "card",
        "prices": { "Post": 150 }, "safe_code": "123456",
    });
    assert_eq!(values(plan.variable("ARSENAL_TILL", "card")), expected);
}

#[test]
fn a_list_has_commas_repeated_flags_or_json() {
    let plan = Plan::new(&["serve", "--closed-days", "1,2", "--closed-days=7"]);
    let given = values(plan.variable("ARSENAL_PAPERS", r#"["Times, The"]"#));
    assert_eq!(
        (&given["closed_days"], &given["papers"]),
        (&json!([1, 2, 7]), &json!(["Times, The"]))
    );
}

#[test]
fn all_mistakes_are_reported_at_once_with_their_sources() {
    let plan = Plan::new(&[
        "--config",
        "k.toml",
        "--page-size",
        "0",
        "--http-idle",
        "0s",
        "--closed-days",
        "1,300",
    ]);
    let plan =
        plan.file("k.toml", "till = 'gold'\nnight = 'perhaps'").variable("ARSENAL_DISCOUNT", "0,5");
    let (code, output) = plan.variable("ARSENAL_SIGN", "").run();
    assert_eq!((code, output.lines().count()), (2, 7), "{output}");
    for expected in [
        "--page-size: must be",
        "--http-idle: `0s`",
        "--closed-days: item 2: ",
        "`till` in k.toml: ",
        "`night` in k.toml: `perhaps` is not true or false",
        "ARSENAL_DISCOUNT: `0,5` is not a number",
        "--sign: is missing; set it, or ARSENAL_SIGN",
    ] {
        assert!(output.contains(expected), "{expected}: {output}");
    }
    let (_, output) = Plan::new(&["--config=k.toml"]).file("k.toml", "page_size = 1").run();
    assert!(output.contains("did you mean `page-size`?"), "{output}");
    let (_, output) = Plan::new(&["--config=k.toml"]).file("k.toml", "sign = 1.10").run();
    assert!(output.contains("`sign` in k.toml must be a string"), "{output}");
}

#[test]
fn a_secret_comes_from_a_file_or_a_variable() {
    let in_variable = || Plan::new(&[]).variable("ARSENAL_SAFE_CODE", "variable");
    assert_eq!(values(in_variable())["safe_code"], "variable");
    let in_file = Plan::new(&["--safe-code-file", "code"]).file("code", "\u{feff}sesame\r\n");
    assert_eq!(values(in_file.variable("ARSENAL_SAFE_CODE", "variable"))["safe_code"], "sesame");
    let (_, output) = in_variable().variable("ARSENAL_SAFE_CODE_FILE", "code").run();
    assert!(output.contains("set only one of them"), "{output}");
}

#[test]
fn no_mistake_shows_a_secret() {
    for (plan, expected) in [
        (Plan::new(&["--safe-code", "xyzzy"]), "use --safe-code-file or ARSENAL_SAFE_CODE"),
        (
            Plan::new(&[]).variable("ARSENAL_SAFE_CODE", "xyzzy"),
            "ARSENAL_SAFE_CODE: must have a length",
        ),
        (
            Plan::new(&["--safe-code-file", "code"]).file("code", "xyzzy"),
            "--safe-code-file: must have a length",
        ),
        (Plan::new(&["--safe-code-file", "xyzzy"]), "--safe-code-file: cannot read"),
        (
            Plan::new(&["--config", "k.toml"]).file("k.toml", "\nsafe-code = xyzzy"),
            "is not TOML: line 2",
        ),
    ] {
        let (code, output) = plan.run();
        assert!(code == 2 && output.contains(expected) && !output.contains("xyzzy"), "{output}");
    }
}

#[test]
fn the_help_has_the_doc_comments_and_demands_nothing() {
    let (code, help) = Plan::new(&["serve", "--help"]).variable("ARSENAL_SIGN", "").run();
    let help = help.split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(code, 0);
    for expected in [
        "--sign <TEXT> The name above the door [required]",
        "--page-size <NUMBER> Number of papers on a page [default: 20]",
        "[default: 1m 30s]",
        "[one of: cash, card] [default: cash]",
        "--safe-code-file <FILE> The code of the safe",
    ] {
        assert!(help.contains(expected), "{expected}: {help}");
    }
    assert!(!help.contains("--safe-code <"), "{help}");
    let (code, help) = Plan::new(&["paper", "--help"]).variant("same-setting").run();
    assert!(code == 0 && help.contains("Orders a paper"), "{help}");
}

#[test]
fn a_key_that_is_taken_keeps_the_program_from_starting() {
    let (code, output) = Plan::new(&[]).variant("same-setting").run();
    assert_eq!((code, output.lines().count()), (2, 3), "{output}");
    assert!(
        output.contains("`log` of `Clashing`") && output.contains("another field has this key"),
        "{output}"
    );
}

#[test]
fn a_reload_says_that_a_changed_setting_needs_a_restart() {
    let kiosk = Plan::new(&["--config", "k.toml"]).file("k.toml", "page-size = 3").start();
    kiosk.signal(Signal::HUP);
    assert!(!kiosk.wait_for("output", "reloaded the").contains("require a restart"));
    fs::write(kiosk.path("k.toml"), "page-size = 4").unwrap();
    kiosk.signal(Signal::HUP);
    kiosk.wait_for("output", "require a restart");
}
