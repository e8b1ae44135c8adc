//! Checks that cannot run on this machine.

use std::{
    env,
    fs::File,
    io::{self, Write as _},
};

/// Reports that a check is left out, because the machine lacks what it needs.
///
/// The line goes to the terminal, and to the file `ARSENAL_SKIPPED`, which `.ci/run` prints at its
/// end. With `CI=true` the test fails, unless `ARSENAL_CI_LACKS` lists the need, between commas.
#[track_caller]
pub fn skip(check: &str, need: &str) {
    let line = format!("SKIPPED: {check}: needs {need}\n");
    // Not `eprintln!`, whose output is hidden if the test passes.
    io::stderr().write_all(line.as_bytes()).expect("stderr is open");
    if let Some(list) = env::var_os("ARSENAL_SKIPPED") {
        let list = File::options().create(true).append(true).open(list);
        // One write, so that the lines of several processes do not mix.
        list.and_then(|mut list| list.write_all(line.as_bytes())).expect("the list is writable");
    }
    let is_ci = env::var("CI").is_ok_and(|value| value == "true");
    let lacking = env::var("ARSENAL_CI_LACKS").unwrap_or_default();
    let is_excused = lacking.split(',').any(|lacks| lacks == need);
    assert!(!is_ci || is_excused, "with CI=true nothing may be skipped, but {check}: needs {need}");
}

#[cfg(test)]
mod tests {
    use std::{fs, process::Command};

    use super::*;

    const LINE: &str = "SKIPPED: the proxy: needs nginx\n";

    #[test]
    #[ignore = "entry point of the child processes"]
    fn child() {
        skip("the proxy", "nginx");
    }

    /// Returns whether a test that skips has passed. In any case, the skip must be shown and listed.
    fn passes(ci: &str, lacks: &str) -> bool {
        let list = tempfile::NamedTempFile::new().unwrap();
        let mut child = Command::new(env::current_exe().unwrap());
        child.args(["--exact", "skip::tests::child", "--ignored"]);
        child.env("CI", ci).env("ARSENAL_CI_LACKS", lacks).env("ARSENAL_SKIPPED", list.path());
        let output = child.output().unwrap();
        assert!(String::from_utf8_lossy(&output.stderr).contains(LINE), "{output:?}");
        assert_eq!(fs::read_to_string(list.path()).unwrap(), LINE);
        output.status.success()
    }

    #[test]
    fn a_skip_fails_in_ci_unless_ci_is_known_to_lack_its_need() {
        assert!(passes("", ""));
        assert!(!passes("true", ""));
        assert!(!passes("true", "netem"));
        assert!(passes("true", "netem,nginx"));
    }
}
