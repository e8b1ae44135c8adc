//! The files in `deploy/`, tested with the programs that read them: systemd, Prometheus, and the
//! program itself. `proxy.rs` runs nginx.

use std::{
    fs,
    os::unix::net::UnixDatagram,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use arsenal_core::limits::{HEAD_BYTES_MAX, HEARTBEAT_AFTER};
use arsenal_test_support::skip;
use serde_json::Value;

use crate::harness::{Client, Cluster, PROGRAM, Process, until};

/// Returns the path of a file in `deploy/`.
fn deployed(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy").join(file)
}

/// Returns the text of a file, by its path from the root of the repository.
fn repository_file(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).unwrap()
}

/// Returns the last argument of a directive in `nginx.conf`: a size in bytes, or a time in seconds.
fn nginx_setting(directive: &str) -> u64 {
    let configuration = repository_file("deploy/nginx.conf");
    let mut lines = configuration.lines().map(str::trim);
    let line = lines.find(|line| line.split(' ').next() == Some(directive));
    let line = line.unwrap_or_else(|| panic!("nginx.conf does not set {directive}"));
    let argument = line.trim_end_matches(';').rsplit(' ').next().unwrap();
    let (number, unit) = argument.split_at(argument.len() - 1);
    let factor = match unit {
        "s" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        _ => panic!("{directive} has the unknown unit `{unit}`"),
    };
    number.parse::<u64>().unwrap() * factor
}

/// Returns the largest number that any built-in operation has at a JSON pointer in the OpenAPI document.
fn largest_of_operations(pointer: &str) -> u64 {
    let document: Value = serde_json::from_str(&repository_file("openapi/arsenal.json")).unwrap();
    let routes = document["paths"].as_object().unwrap().values();
    let operations = routes.flat_map(|route| route.as_object().unwrap().values());
    operations.filter_map(|operation| operation.pointer(pointer)?.as_u64()).max().unwrap()
}

/// Runs a checker if it is installed.
fn check(program: &str, arguments: &[&str], folder: &Path) {
    match Command::new(program).args(arguments).current_dir(folder).output() {
        Ok(output) => {
            let printed = [output.stdout, output.stderr].concat();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&printed));
        }
        Err(_) => skip("the files in deploy/", program),
    }
}

#[test]
fn systemd_hears_how_a_node_is() {
    let cluster = Cluster::planned(1);
    let socket = cluster.folder().join("notify");
    let notifications = UnixDatagram::bind(&socket).unwrap();
    notifications.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
    let next_notification = || {
        let mut text = [0; 256];
        let length = notifications.recv(&mut text).unwrap();
        String::from_utf8_lossy(&text[..length]).into_owned()
    };
    let until_notified = |start: &str| while !next_notification().starts_with(start) {};
    let line = format!(
        "exec env NOTIFY_SOCKET={} WATCHDOG_USEC=300000 {}",
        socket.display(),
        cluster.command_line("a")
    );
    let mut process = Process::start_line(&line, cluster.folder(), "notifying");
    assert_eq!(next_notification(), "READY=1\n", "no message before the node serves");
    assert_eq!(cluster.node("a").get("/healthz").status, 200);
    for _ in 0..3 {
        until_notified("WATCHDOG=1");
    }
    process.signal("HUP");
    until_notified("RELOADING=1\nMONOTONIC_USEC=");
    until_notified("READY=1");
    process.signal("TERM");
    until_notified("STOPPING=1");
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
    let http = cluster.spare_port();
    let listen = cluster.address("a");
    let on_loopback = |text: &String| text.replace("0.0.0.0:4000", &format!("127.0.0.1:{http}"));
    let mut arguments: Vec<String> = command.iter().map(on_loopback).collect();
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
fn the_container_has_root_certificates_and_a_compiler_that_is_new_enough() {
    let file = repository_file("deploy/Containerfile");
    let (build_stage, final_stage) = file.rsplit_once("\nFROM ").unwrap();
    let mut commands = final_stage.lines().filter(|line| !line.starts_with('#'));
    assert!(
        commands.any(|line| line.contains("apt-get install") && line.contains("ca-certificates"))
    );

    let manifest = repository_file("Cargo.toml");
    let rust_version = manifest.lines().find_map(|line| line.strip_prefix("rust-version = "));
    let image = format!("FROM rust:{}-", rust_version.unwrap().trim_matches('"'));
    assert!(build_stage.contains(&image), "the server needs `{image}…`");
}

#[test]
fn the_limits_of_nginx_are_wider_than_those_of_a_node() {
    // A message of MCP has some bytes around the arguments of its operation.
    let body_bytes = largest_of_operations("/x-arsenal-limits/body_bytes") + (64 << 10);
    assert!(nginx_setting("client_max_body_size") >= body_bytes, "bodies have {body_bytes} bytes");

    // One header may fill the whole head, and a response may repeat it in a cookie or a redirect.
    assert!(nginx_setting("large_client_header_buffers") > HEAD_BYTES_MAX as u64);
    assert!(nginx_setting("proxy_buffer_size") > HEAD_BYTES_MAX as u64);

    let read_timeout = Duration::from_secs(nginx_setting("proxy_read_timeout"));
    let slowest_operation = Duration::from_millis(largest_of_operations("/x-arsenal-timeout-ms"));
    assert!(read_timeout > slowest_operation, "an operation may take {slowest_operation:?}");
    assert!(read_timeout > HEARTBEAT_AFTER);

    // The table of limits in the manual is written from the constants of the server.
    let manual = repository_file("docs/deployment.md");
    let (_, from_idle_time) = manual.split_once("| idle time of an HTTP connection | ").unwrap();
    let (idle_seconds, _) = from_idle_time.split_once(" s |").unwrap();
    assert!(nginx_setting("keepalive_timeout") < idle_seconds.parse().unwrap());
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
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
    let names = rules.split(is_separator).filter(|word| {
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
