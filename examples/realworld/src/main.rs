//! Conduit, the blogging service of the RealWorld specification: an API for the public, to somebody else's contract.

mod accounts;
mod articles;
mod contract;
mod database;
mod error;
mod pool;
#[cfg(test)]
mod tests;

use std::process::ExitCode;

use arsenal::Program;

use crate::{accounts::Passwords, database::Database};

fn main() -> ExitCode {
    Program::new()
        .state_from(async |setup| Database::open(setup.data_dir().join("conduit.db")).await)
        .state(Passwords::new())
        .document(contract::head())
        .errors(contract::shape_error)
        .run()
}
