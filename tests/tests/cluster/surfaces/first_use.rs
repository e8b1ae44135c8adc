//! The command line as a new user meets it: the first page of the help, its examples, guesses, and durations.

use std::process::{Command, Output};

use serde_json::Value;

use crate::harness::{Cluster, PROGRAM, command};

/// The first words of the commands that are no operations, and so have no dry run.
const WITHOUT_DRY_RUN: [&str; 13] = [
    "api",
    "certs",
    "completions",
    "context",
    "dev",
    "experiment search",
    "login",
    "logout",
    "man",
    "mcp",
    "new",
    "serve",
    "top",
];

#[track_caller]
fn printed(output: Output) -> String {
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[track_caller]
fn arsenal(cluster: &Cluster, line: &str) -> String {
    printed(command(cluster, line).output().unwrap())
}

/// Returns the commands that `help all` lists, each with the verbs below it.
fn listed_commands(all: &str) -> Vec<String> {
    let mut commands = Vec::new();
    let mut group = "";
    for line in all.lines().filter(|line| line.starts_with("  ")) {
        let indent = line.len() - line.trim_start().len();
        let is_list_of_verbs = !line.contains(char::is_uppercase);
        if indent == 2 {
            group = line.split_whitespace().next().unwrap();
            commands.push(group.to_owned());
        } else if is_list_of_verbs && line.contains(',') {
            let verbs = line.split(',').map(str::trim).filter(|verb| !verb.is_empty());
            commands.extend(verbs.map(|verb| format!("{group} {verb}")));
        }
    }
    commands
}

#[test]
fn the_help_fits_a_screen_and_every_command_has_an_example_that_is_taken() {
    let home = tempfile::tempdir().unwrap();
    let in_shell = |line: &str| {
        let mut shell = Command::new("sh");
        shell.env_clear().env("HOME", home.path());
        printed(shell.args(["-c", &format!("{PROGRAM} {line}")]).output().unwrap())
    };
    let first_page = in_shell("--help");
    let of_arsenal = &first_page[first_page.find("Start here:").unwrap()..];
    // This program has operations of its own, which come first.
    assert!(first_page.find("  slow ").unwrap() < first_page.find("Start here:").unwrap());
    assert!(of_arsenal.lines().count() + 3 <= 40, "{first_page}");
    assert_eq!(first_page.lines().find(|line| line.chars().count() > 80), None);

    let commands = listed_commands(&in_shell("help all"));
    assert!(commands.len() > 200, "{commands:?}");
    for name in commands {
        let help = in_shell(&format!("{name} --help"));
        let (_, examples) = help.rsplit_once("\nExample").unwrap_or_else(|| panic!("{help}"));
        assert!(examples.contains(&format!(" {name}")), "{help}");
        // The flags of an operation's examples are checked by the tests of the crate that has them.
        if WITHOUT_DRY_RUN.iter().any(|first_words| name.starts_with(first_words)) {
            for example in examples.lines().filter_map(|line| line.trim().split_once(' ')) {
                let before_pipe = example.1.split(" | ").next().unwrap();
                in_shell(&format!("{before_pipe} --help"));
            }
        }
    }
}

#[test]
fn a_guess_and_an_old_name_give_the_answer_of_the_command() {
    let cluster = Cluster::start(1);
    arsenal(&cluster, "child start counter --name visits");
    let children = arsenal(&cluster, "child list -o json");
    assert!(children.contains("visits"), "{children}");
    for line in ["supervisor list-children -o json", "get children --json", "children -o json"] {
        assert_eq!(arsenal(&cluster, line), children, "{line}");
    }
    assert_eq!(arsenal(&cluster, "get nodes -o name"), "a\n");

    let refusal = command(&cluster, "kill node a").output().unwrap();
    assert_eq!(refusal.status.code(), Some(2));
    assert!(String::from_utf8(refusal.stderr).unwrap().contains(" node leave "));
    let unconfirmed = command(&cluster, "node drain a").output().unwrap();
    assert_eq!(unconfirmed.status.code(), Some(2));
    assert!(String::from_utf8(unconfirmed.stderr).unwrap().contains("`supervisor drain`"));
    let without_verb = command(&cluster, "backup -o saved.json").output().unwrap();
    assert_eq!(without_verb.status.code(), Some(2));
    assert!(String::from_utf8(without_verb.stderr).unwrap().contains(" backup` has create, "));

    for (search, first) in [("kill+actor", "process.stop"), ("list+nodes", "cluster.topology")] {
        let found = cluster.node("a").get(&format!("/api/v1/operations?search={search}")).ok(200);
        assert_eq!(found["items"][0]["name"], first);
    }
}

#[test]
fn durations_and_times_have_the_same_spellings_everywhere() {
    let cluster = Cluster::start(1);
    let json = |line: &str| -> Value {
        serde_json::from_str(&arsenal(&cluster, &format!("{line} -o json"))).unwrap()
    };
    for flag in ["--duration 1.5s", "--duration-ms 1500", "--duration-ms 1500MS"] {
        let started = json(&format!("trace create --type Counter {flag}"));
        assert_eq!(started["session"]["duration_ms"], 1500, "{flag}: {started}");
    }
    let too_long = command(&cluster, "trace create --type Counter --duration 9d").output().unwrap();
    let errors = String::from_utf8(too_long.stderr).unwrap();
    assert!(errors.contains("--duration  must be ") && !errors.contains("000"), "{errors}");

    arsenal(&cluster, "threshold set handling_ms --warning 10s --critical 1m --yes");
    let thresholds = arsenal(&cluster, "threshold list --columns name,warning,critical");
    let row = thresholds.lines().find(|line| line.starts_with("handling_ms")).unwrap();
    assert_eq!(row.split_whitespace().collect::<Vec<_>>(), ["handling_ms", "10000", "60000"]);

    for query in ["audit list --since", "log search --since", "health history --from"] {
        for time in ["10m", "1H", "2026-11-24T09:00+01:00", "1795510800"] {
            json(&format!("{query} {time}"));
        }
    }
    for query in ["findings --at", "node list --at", "health top --at"] {
        // The node was started a moment ago, so it understands the age, and does not remember the time.
        let output = command(&cluster, &format!("{query} 2h")).output().unwrap();
        assert_eq!(output.status.code(), Some(3), "{query}: {output:?}");
    }
}
