//! A program without a cluster, with one operation of each kind.

mod items;
mod stock;

fn main() -> std::process::ExitCode {
    arsenal_service::Program::new().state(items::Shelf::default()).run()
}
