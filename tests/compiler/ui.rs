//! The compile errors of the macros: one message for each mistake, at the token that causes it.
//!
//! The `.stderr` files have the messages of one compiler version. After a change of the macros,
//! write them again with `TRYBUILD=overwrite cargo test -p arsenal-compiler-tests --test ui` and
//! review the differences.

use std::process::Command;

use arsenal_test_support::skip;

/// The compiler that the `.stderr` files were written with.
const COMPILER: &str = "rustc 1.100.";

#[test]
fn messages() {
    let version = compiler_version();
    println!("the .stderr files were written with {COMPILER}x; this is {}", version.trim());
    if !version.starts_with(COMPILER) {
        skip("the messages of the macros", &format!("{COMPILER}x"));
        return;
    }
    // Only failing cases: a passing one would make trybuild link everything. Those are in
    // arsenal-core.
    let cases = trybuild::TestCases::new();
    let themes = [
        "answer",
        "attribute",
        "blueprint",
        "caller",
        "error",
        "habit",
        "message",
        "observed",
        "parameter",
        "parameters",
        "signature",
        "state",
        "stream",
        "types",
        "upload",
    ];
    for theme in themes {
        cases.compile_fail(format!("ui/{theme}/*.rs"));
    }
}

fn compiler_version() -> String {
    let rustc = std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let output = Command::new(rustc).arg("--version").output();
    let output = output.expect("the compiler that compiled this test is there");
    String::from_utf8_lossy(&output.stdout).into_owned()
}
