//! The `arsenal` program.

#[cfg(feature = "search")]
arsenal_server::repeatable!();

fn main() -> std::process::ExitCode {
    arsenal_server::run()
}
