//! The command line takes secrets from files.

use std::{fs, process::Command};

use super::SECRET;
use crate::harness::{Cluster, PROGRAM};

#[test]
fn a_command_takes_a_secret_from_a_file_and_not_from_a_flag() {
    let cluster = Cluster::start(1);
    let (node, folder) = (cluster.node("a"), cluster.folder());
    fs::write(folder.join("text"), format!("{SECRET}\n")).unwrap();
    fs::write(folder.join("digits"), "42").unwrap();
    let run = |words: &str, code: i32| {
        let mut command = Command::new(PROGRAM);
        command.args(words.split(' ')).args(["-o", "json"]).current_dir(folder).env_clear();
        command.env("ARSENAL_SERVER", format!("http://{}", node.address()));
        let output =
            command.env("ARSENAL_TOKEN", node.token()).env("HOME", folder).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.code() == Some(code) && !text.contains(SECRET), "{words}: {text}");
        text
    };
    let all = "test unlock --secret password=text --secret pin=digits --secret x-key=text \
               --logins user=ada --secret logins.0.key=text";
    assert_eq!(run(all, 0).trim(), (3 * SECRET.len() + 2).to_string());
    run("process start --blueprint vault --secret arguments.password=digits", 0);
    for (flags, reason) in [
        (format!("--password {SECRET}"), "--secret password=FILE"),
        (format!("--secret password={SECRET}"), "cannot read the file"),
        (format!("--secret {SECRET}"), "NAME=FILE"),
        (String::from("--secret password"), "no terminal"),
        (String::from("--logins user=ada --secret logins.1.key=text"), "no place"),
    ] {
        let text = run(&format!("test unlock {flags}"), 2);
        assert!(text.contains(reason), "{flags}: {text}");
    }
}
