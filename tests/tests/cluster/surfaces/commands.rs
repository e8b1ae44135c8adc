//! Commands as people and scripts use them: exit codes, pasted commands, documents and long operations.

use std::{
    io::{BufRead as _, BufReader, Write as _},
    net::TcpListener,
    process::{Child, Command, Output, Stdio},
    thread,
};

use serde_json::{Value, json};

use super::command_line::CommandLine;
use crate::harness::{Cluster, send, until};

/// Returns a command for node `a`.
fn command(cluster: &Cluster, line: &str) -> Command {
    let mut command = CommandLine::new(cluster.node("a"), cluster.folder()).command();
    command.args(line.split(' ')).current_dir(cluster.folder());
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Returns standard output and standard error of a command that has ended with this code.
#[track_caller]
fn ended(output: Output, code: i32) -> (String, String) {
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(code), "{out}{err}");
    (out, err)
}

#[track_caller]
fn arsenal(cluster: &Cluster, line: &str, code: i32) -> (String, String) {
    ended(command(cluster, line).output().unwrap(), code)
}

/// Runs a line in a shell that has the variables of a command.
#[track_caller]
fn pasted(cluster: &Cluster, line: &str) -> String {
    let (own, mut shell) = (command(cluster, ""), Command::new("sh"));
    shell.envs(own.get_envs().filter_map(|(name, value)| Some((name, value?))));
    ended(shell.args(["-c", line]).output().unwrap(), 0).0
}

/// Starts a command that follows an endless run on node `b`. Returns it with the id of the run.
fn following(cluster: &Cluster) -> (Child, String) {
    let child = command(cluster, "slow count b --steps 100000").spawn().unwrap();
    let id = until("the run has begun", || {
        let (ids, _) = arsenal(cluster, "operation list-runs --state running -o name", 0);
        ids.lines().next().map(str::to_owned).ok_or_else(|| String::from("no run"))
    });
    (child, id)
}

fn state(cluster: &Cluster, id: &str) -> Value {
    let (run, _) = arsenal(cluster, &format!("operation inspect-run {id} -o json"), 0);
    serde_json::from_str::<Value>(&run).unwrap()["state"].clone()
}

#[test]
fn a_long_operation_is_followed_to_any_end() {
    let mut cluster = Cluster::start(3);
    let (out, err) = arsenal(&cluster, "slow count b --steps 3", 0);
    assert_eq!((&*out, &*err), ("steps  3\n", ""));
    let (_, err) = arsenal(&cluster, "slow count b --steps 3 --fails-at 1", 4);
    assert!(err.contains("lost count at 1"), "{err}");
    let (_, err) = arsenal(&cluster, "profile create --nodes nope", 2);
    assert!(err.contains("--nodes  `nope` is not one of"), "{err}");

    let (id, _) = arsenal(&cluster, "slow count b --steps 100000 --no-wait -o name", 0);
    assert_eq!(state(&cluster, id.trim()), "running");
    arsenal(&cluster, &format!("operation cancel-run {}", id.trim()), 0);

    let (child, id) = following(&cluster);
    assert!(send("INT", child.id()));
    let (out, err) = ended(child.wait_with_output().unwrap(), 130);
    assert!(out.is_empty() && err.contains(&format!("run `{id}` was cancelled")), "{out}{err}");
    assert_eq!(state(&cluster, &id), "cancelled");

    let (child, id) = following(&cluster);
    arsenal(&cluster, &format!("operation cancel-run {id}"), 0);
    assert!(ended(child.wait_with_output().unwrap(), 1).1.contains("was cancelled"));

    let (child, _) = following(&cluster);
    let (_, err) = arsenal(&cluster, "slow count c --steps 100000 --timeout 2s", 6);
    let (_, later) = err.split_once("to see its outcome: ").unwrap();
    assert!(pasted(&cluster, later).contains("counting on node c"), "{err}");
    cluster.kill("b");
    assert!(ended(child.wait_with_output().unwrap(), 6).1.contains("ran: unknown"));
    let (out, err) = arsenal(&cluster, "operation list-runs", 7);
    assert!(out.contains("slow.count") && err.ends_with("did not answer\n  b\n"), "{out}{err}");
}

#[test]
fn a_run_whose_server_stops_answering_has_an_unknown_outcome() {
    let mut cluster = Cluster::start(2);
    let (child, id) = following(&cluster);
    // Once the run has made a step, its start has been answered.
    until("the run makes progress", || {
        let (done, _) = arsenal(&cluster, &format!("operation inspect-run {id} -o json"), 0);
        let steps = serde_json::from_str::<Value>(&done).unwrap()["progress"]["done"].as_u64();
        if steps > Some(10) { Ok(()) } else { Err(done) }
    });
    cluster.kill("a");
    let (_, err) = ended(child.wait_with_output().unwrap(), 6);
    assert!(err.contains("is unknown") && err.contains(&format!("show-run {id}")), "{err}");
}

#[test]
fn a_command_that_did_not_do_its_job_says_so() {
    let cluster = Cluster::start(1);
    let start = "supervisor start-child --blueprint counter --name";
    mistakes_are_explained(&cluster);
    arsenal(&cluster, &format!("{start} here"), 0);
    let (out, err) = arsenal(&cluster, &format!("{start}=-nowhere --labels gpu=yes"), 1);
    assert!(out.contains("-nowhere") && err.contains("ran, but") && err.contains("gpu"), "{err}");
    arsenal(&cluster, "supervisor list-children", 0);

    let advice = until("the child is a finding", || {
        let (out, _) = arsenal(&cluster, "cluster findings", 0);
        let lines: Vec<&str> = out.lines().skip_while(|line| !line.contains("-nowhere")).collect();
        lines
            .iter()
            .find(|line| line.contains("child show"))
            .map(|line| (*line).to_owned())
            .ok_or_else(|| out.clone())
    });
    assert!(pasted(&cluster, &advice).contains("gpu"), "{advice}");
    arsenal(&cluster, "supervisor terminate-child -y -- -nowhere", 0);

    let (_, err) =
        arsenal(&cluster, r#"registry register here --name z --value {"a":[1,null]} -o toml"#, 1);
    assert!(err.contains("`registry register` ran") && err.contains("`value.a[1]`"), "{err}");
    assert_eq!(arsenal(&cluster, "registry list --prefix z -o name", 0).0, "z\n");
}

/// Checks the end of the error for some usual mistakes in a command line.
fn mistakes_are_explained(cluster: &Cluster) {
    let over_tls = format!("cluster status --server https://{}", cluster.node("a").address());
    for (line, code, ending) in [
        // The space at the end gives an empty argument.
        ("token revoke ", 2, "<NAME> is empty\n"),
        ("audit list --since soon", 2, "not `soon`\n"),
        ("clusters check", 2, "`-f FILE` takes the values from a file\n"),
        ("profile import cpu.json", 2, "write `-f cpu.json`.\n"),
        (over_tls.as_str(), 6, "does not speak TLS; it may need http:// in place of https://\n"),
    ] {
        let (_, err) = arsenal(cluster, line, code);
        assert!(err.ends_with(ending), "{line}: {err}");
    }
}

#[test]
fn an_exported_sandbox_can_be_read_back() {
    let cluster = Cluster::start(1);
    arsenal(&cluster, "sandbox create --name one --children blueprint=counter,count=2", 0);
    let (original, _) = arsenal(&cluster, "sandbox export one", 0);
    for (name, flags) in [("json", ""), ("yaml", " -o yaml"), ("toml", " -o toml")] {
        let (text, _) = arsenal(&cluster, &format!("sandbox export one{flags}"), 0);
        std::fs::write(cluster.folder().join(format!("one.{name}")), text).unwrap();
        arsenal(&cluster, &format!("sandbox create -f one.{name} --name {name}"), 0);
        let (copy, _) = arsenal(&cluster, &format!("sandbox export {name}"), 0);
        assert_eq!(copy.replace(name, "one"), original);
    }
}

#[test]
fn a_simulated_node_can_be_chosen() {
    let cluster = Cluster::start(1);
    cluster.node("a").post("/api/v1/simulation", &json!({ "node_count": 3 })).ok(201);
    let (out, _) = arsenal(&cluster, "cluster status --simulated --node c --columns node", 0);
    assert_eq!(out, "node  c\n");
}

#[test]
fn the_page_of_another_server_is_not_an_answer() {
    let home = tempfile::tempdir().unwrap();
    for (media_type, body) in [("text/html", "<p>"), ("application/json", "{}"), ("text/plain", "")]
    {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let server = format!("http://{}", listener.local_addr().unwrap());
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
                let length = body.len();
                let head = format!("content-type: {media_type}\r\ncontent-length: {length}");
                drop(write!(
                    stream,
                    "HTTP/1.1 200 OK\r\nconnection: close\r\n{head}\r\n\r\n{body}"
                ));
            }
        });
        for line in ["cluster health", "supervisor backup", "cluster events"] {
            let mut command = CommandLine::at(&server, "none", home.path()).command();
            let (out, err) = ended(command.args(line.split(' ')).output().unwrap(), 1);
            assert!(out.is_empty() && err.contains("is not the answer of"), "{line}: {out}{err}");
        }
    }
}
