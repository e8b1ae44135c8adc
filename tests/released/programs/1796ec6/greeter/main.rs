//! The program `greeter`: Arsenal with the operations in `operations/`.

mod operations;

fn main() -> std::process::ExitCode {
    arsenal::run()
}
