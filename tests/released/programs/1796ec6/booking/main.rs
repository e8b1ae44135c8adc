//! Sells numbered seats. `docs/experiments.md` finds its bug, and fixes it.

mod desk;
mod ledger;
mod operations;

arsenal::repeatable!();

fn main() -> std::process::ExitCode {
    arsenal::Program::new().called("booking", env!("CARGO_PKG_VERSION")).run()
}
