//! `arsenal top`, and the questions of commands, in a real terminal over real nodes.

use std::process::{Command, Output, Stdio};

use arsenal_test_support::skip;
use serde_json::json;

use crate::harness::{Cluster, Dev, PROGRAM, command, send, until};

#[test]
fn the_view_outlives_its_node_and_hands_the_terminal_back() {
    if Command::new("tmux").arg("-V").output().is_err() {
        skip("`arsenal top` in a terminal", "tmux");
        return;
    }
    let dev = Dev::start(&["--trouble"]);
    let address = last_word(&dev.until_printed("node b is ready"));
    let token = last_word(&dev.until_printed("token "));
    let terminal = Terminal::open("view");
    terminal.types(&format!("{PROGRAM} top --server {address} --token-file {token}"));
    terminal.presses("Enter");
    terminal.shows("stuck.0` does not finish `hang`");

    // The cut of a link is the first finding, and its first step ends it.
    terminal.shows("Press d: End the");
    terminal.types("d");
    terminal.shows("What should be done?");
    terminal.types("1");
    terminal.shows("Do this?");
    terminal.types("y");
    terminal.shows("Done: End the");
    let faults = dev.node(0).get("/api/v1/cluster/faults").ok(200);
    assert_eq!(faults["data"]["faults"], json!([]));

    terminal.types("2/stuck");
    terminal.shows("1 of 1");
    terminal.presses("Enter");
    terminal.types("k");
    terminal.shows("Kill this actor?");
    terminal.types("y");
    terminal.shows("stuck.0 was killed");
    terminal.presses("Escape");

    let topology = dev.node(0).get("/api/v1/cluster/topology").ok(200);
    let process = topology["nodes"][1]["os_process"].as_u64().unwrap();
    send("KILL", u32::try_from(process).unwrap());
    terminal.shows("answers instead of b");
    terminal.shows("Node b is down");

    terminal.presses("C-z");
    terminal.shows("Stopped");
    // The shell runs the second command after the view. Typed later, the view could still read it.
    terminal.types("fg; stty -a | grep -c ' icanon' | sed 's/^/lines: /'");
    terminal.presses("Enter");
    terminal.shows("Node b is down");
    terminal.types("q");
    terminal.shows("lines: 1");
}

#[test]
fn a_restart_asks_at_a_terminal_and_not_in_a_script() {
    if Command::new("tmux").arg("-V").output().is_err() {
        skip("the question before a restart", "tmux");
        return;
    }
    let cluster = Cluster::start(1);
    let run = |line: &str| {
        let output = command(&cluster, line).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    run("actor start --blueprint counter --name visits");
    let actor_id = || run("actor list --name visits -o name");
    let first_id = actor_id();

    let node = cluster.node("a");
    let variables =
        format!("ARSENAL_SERVER=http://{} ARSENAL_TOKEN={}", node.address(), node.token());
    let restart = format!("clear; {variables} {PROGRAM} process restart visits");
    let terminal = Terminal::open("question");
    terminal.types(&restart);
    terminal.presses("Enter");
    terminal.shows("The actor loses its waiting messages");
    terminal.shows("[y/N]");
    terminal.presses("Enter");
    terminal.shows("not run");
    assert_eq!(actor_id(), first_id);

    terminal.types(&format!("{restart} -o json | cat"));
    terminal.presses("Enter");
    terminal.shows("\"previous\"");
    assert_ne!(actor_id(), first_id);
}

#[test]
fn a_backup_at_a_terminal_says_how_to_save_it() {
    if Command::new("tmux").arg("-V").output().is_err() {
        skip("the hint after a backup", "tmux");
        return;
    }
    let cluster = Cluster::start(1);
    let in_script = command(&cluster, "backup create").output().unwrap();
    assert!(in_script.status.success(), "{in_script:?}");
    assert!(!String::from_utf8_lossy(&in_script.stderr).contains("> FILE"), "{in_script:?}");

    let node = cluster.node("a");
    let variables =
        format!("ARSENAL_SERVER=http://{} ARSENAL_TOKEN={}", node.address(), node.token());
    let terminal = Terminal::open("backup");
    terminal.types(&format!("clear; {variables} {PROGRAM} backup create --no-pager"));
    terminal.presses("Enter");
    terminal.shows("to save it, append `> FILE`");
}

#[test]
fn ids_of_actors_at_a_terminal_say_how_to_get_the_names() {
    if Command::new("tmux").arg("-V").output().is_err() {
        skip("the hint at the names of actors", "tmux");
        return;
    }
    let cluster = Cluster::start(1);
    let run = |line: &str| command(&cluster, line).output().unwrap();
    assert!(run("actor start --blueprint counter --name visits").status.success());
    let in_script = run("actor list --name visits -o name");
    assert!(in_script.status.success() && in_script.stderr.is_empty(), "{in_script:?}");
    let names = run("actor list --name visits --columns name --no-headers");
    assert_eq!(String::from_utf8_lossy(&names.stdout), "visits\n");

    let node = cluster.node("a");
    let variables =
        format!("ARSENAL_SERVER=http://{} ARSENAL_TOKEN={}", node.address(), node.token());
    let terminal = Terminal::open("ids");
    terminal.types(&format!("clear; {variables} {PROGRAM} actor list -o name --no-pager"));
    terminal.presses("Enter");
    terminal.shows("so these are ids");
}

#[test]
fn one_page_is_printed_for_the_address_of_the_dashboard_and_its_reader_may_leave() {
    let cluster = Cluster::start(1);
    let top = |path: &str| {
        let mut command = Command::new(PROGRAM);
        let server = format!("http://{}{path}", cluster.node("a").address());
        command.args(["top", "--once", "--server", &server]).stderr(Stdio::piped());
        command
    };
    let mut unread = top("/#/now").stdout(Stdio::piped()).spawn().unwrap();
    drop(unread.stdout.take());
    let ended = unread.wait_with_output().unwrap();
    assert!(ended.status.success() && ended.stderr.is_empty(), "{ended:?}");
    let wrong = top("/docs").output().unwrap();
    assert!(!wrong.status.success() && wrong.stdout.is_empty(), "{wrong:?}");
}

#[test]
fn the_view_ends_by_itself_if_its_terminal_is_closed() {
    if ["tmux", "setsid"].iter().any(|name| Command::new(name).arg("-V").output().is_err()) {
        skip("`arsenal top` in a closed terminal", "tmux and setsid");
        return;
    }
    let cluster = Cluster::start(1);
    let (address, code) = (cluster.node("a").address(), cluster.folder().join("code"));
    let terminal = Terminal::open("closed");
    // In a session of its own, the view gets no SIGHUP.
    let view = format!("{PROGRAM} top --server {address}; echo $? > {}", code.display());
    terminal.types(&format!("setsid -w sh -c '{view}'"));
    terminal.presses("Enter");
    terminal.shows("Nodes");
    drop(terminal);
    let code = until("the view has ended", || {
        let code = std::fs::read_to_string(&code).unwrap_or_default();
        code.trim().parse::<u8>().map_err(|error| error.to_string())
    });
    assert!(code <= 1, "ended with {code}");
}

fn last_word(line: &str) -> String {
    line.split_whitespace().last().unwrap().to_owned()
}

/// A terminal with a shell, which ends with the test.
struct Terminal {
    server: String,
}

impl Terminal {
    fn open(label: &str) -> Self {
        let terminal = Self { server: format!("arsenal-test-{label}-{}", std::process::id()) };
        terminal.run(&["-f", "/dev/null", "new-session", "-d", "-x", "100", "-y", "30", "sh"]);
        terminal
    }

    fn run(&self, arguments: &[&str]) -> Output {
        Command::new("tmux").args(["-L", &self.server]).args(arguments).output().unwrap()
    }

    fn types(&self, text: &str) {
        self.run(&["send-keys", "-l", text]);
    }

    fn presses(&self, key: &str) {
        self.run(&["send-keys", key]);
    }

    fn shows(&self, text: &str) {
        until(&format!("the terminal shows `{text}`"), || {
            let screen = self.run(&["capture-pane", "-p"]).stdout;
            let screen = String::from_utf8_lossy(&screen).into_owned();
            if screen.contains(text) { Ok(()) } else { Err(screen) }
        });
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        self.run(&["kill-server"]);
    }
}
