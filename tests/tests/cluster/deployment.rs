//! The files in `deploy/`, tested with the programs that read them: systemd, Prometheus, and the
//! program itself.

use std::{
    fs,
    os::unix::net::UnixDatagram,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use arsenal_test_support::skip;

use crate::harness::{Client, Cluster, PROGRAM, Process, until};

fn deployed(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy").join(file)
}

/// Runs a checker if it is installed.
fn check(program: &str, arguments: &[&str], folder: &Path) {
    match Command::new(program).args(arguments).current_dir(folder).output() {
        Ok(output) => {
            let said = [output.stdout, output.stderr].concat();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&said));
        }
        Err(_) => skip("the files in deploy/", program),
    }
}

#[test]
fn systemd_hears_how_a_node_is() {
    let cluster = Cluster::planned(1);
    let socket = cluster.folder().join("notify");
    let heard = UnixDatagram::bind(&socket).unwrap();
    heard.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
    let told = || {
        let mut text = [0; 256];
        let length = heard.recv(&mut text).unwrap();
        String::from_utf8_lossy(&text[..length]).into_owned()
    };
    let until_told = |what: &str| while !told().starts_with(what) {};
    let line = format!(
        "exec env NOTIFY_SOCKET={} WATCHDOG_USEC=300000 {}",
        socket.display(),
        cluster.command_line("a")
    );
    let mut process = Process::start_line(&line, cluster.folder(), "notifying");
    assert_eq!(told(), "READY=1\n", "no message before the node serves");
    assert_eq!(cluster.node("a").get("/healthz").status, 200);
    for _ in 0..3 {
        until_told("WATCHDOG=1");
    }
    process.signal("HUP");
    until_told("RELOADING=1\nMONOTONIC_USEC=");
    until_told("READY=1");
    process.signal("TERM");
    until_told("STOPPING=1");
    assert_eq!(process.exit_code(), Some(0));
}

#[test]
fn systemd_understands_the_unit() {
    let folder = tempfile::tempdir().unwrap();
    let unit = fs::read_to_string(deployed("arsenal.service")).unwrap();
    let installed = "/usr/local/bin/arsenal";
    assert!(unit.contains(installed));
    fs::write(folder.path().join("arsenal.service"), unit.replace(installed, PROGRAM)).unwrap();
    check("systemd-analyze", &["verify", "--man=no", "./arsenal.service"], folder.path());
}

#[test]
fn the_container_starts_with_its_command() {
    let cluster = Cluster::planned(1);
    let file = fs::read_to_string(deployed("Containerfile")).unwrap();
    let command = file.lines().find_map(|line| line.strip_prefix("CMD ")).unwrap();
    let command: Vec<String> = serde_json::from_str(command).unwrap();
    // The same command, with addresses that only this machine can reach.
    let (http, listen) = (cluster.spare_port(), cluster.address("a"));
    let own = |text: &String| text.replace("0.0.0.0:4000", &format!("127.0.0.1:{http}"));
    let mut arguments: Vec<String> = command.iter().map(own).collect();
    assert_ne!(arguments, command);
    arguments.extend(["--listen".into(), listen]);
    arguments.extend(["--data-dir".into(), cluster.folder().join("data").display().to_string()]);
    let _node = Process::start(&arguments, cluster.folder(), "container");
    let client = Client::new(http, "");
    until("the node is ready", || {
        let answer = client.request("GET", "/readyz").try_send().map_err(|error| error.to_string());
        answer.and_then(|answer| if answer.status == 200 { Ok(()) } else { Err(answer.text()) })
    });
}

#[test]
fn each_alert_fires_when_it_should() {
    check("promtool", &["test", "rules", "alerts.test.yml"], &deployed(""));
}

#[test]
fn alerts_and_charts_are_about_numbers_that_nodes_have() {
    let cluster = Cluster::start_with(&["--no-local-reads"]);
    let request = cluster.node("a").request("GET", "/metrics").with_token();
    let metrics = request.send().text();
    let [rules, charts] =
        ["alerts.yml", "grafana.json"].map(|file| fs::read_to_string(deployed(file)).unwrap());
    let rules = rules + &charts;
    let is_part = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
    let names = rules.split(is_part).filter(|word| {
        ["arsenal_", "process_"].iter().any(|beginning| word.starts_with(beginning))
    });
    for name in names {
        let of_histogram = ["_bucket", "_count"].iter().find_map(|part| name.strip_suffix(part));
        let family = match of_histogram {
            Some(name) => format!("# TYPE {name} histogram"),
            None => format!("# TYPE {name} "),
        };
        assert!(metrics.contains(&family), "{name} is no metric of a node");
    }
}
