//! Notes in SQLite, as an HTTP API, commands and tools for agents.

mod database;
mod error;
mod operations;

use database::Database;

fn main() -> std::process::ExitCode {
    arsenal::Program::new()
        .state_from(async |setup| Database::open(setup.data_dir().join("notes.db")))
        .run()
}
