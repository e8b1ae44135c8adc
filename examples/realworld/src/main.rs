//! Conduit, the blogging service of the RealWorld specification: an API for the public, to somebody else's contract.

mod accounts;
mod articles;
mod contract;
mod database;
mod error;
mod pool;
#[cfg(test)]
mod tests;

use std::{path::PathBuf, process::ExitCode};

use arsenal::{Parameters, Program, Setup};

use crate::{
    accounts::{Passwords, remove_expired_sessions},
    database::{Database, OpenError},
};

/// The settings beside those of Arsenal. Each is a flag, a variable, and a key of the configuration file.
#[derive(Clone, Parameters)]
struct Settings {
    /// The file of the database, which nodes on one machine may share. By default, it is
    /// `conduit.db` in the data directory.
    database: Option<PathBuf>,
}

fn main() -> ExitCode {
    Program::new()
        .settings::<Settings>()
        .state_from(open_database)
        .state(Passwords::new())
        .task("expired-sessions", remove_expired_sessions)
        .document(contract::head())
        .errors(contract::shape_error)
        .run()
}

async fn open_database(setup: Setup) -> Result<Database, OpenError> {
    let chosen = setup.settings::<Settings>().database.clone();
    Database::open(chosen.unwrap_or_else(|| setup.data_dir().join("conduit.db"))).await
}
