//! A shop on several nodes. `docs/guide/application.md` builds it step by step.

mod bank;
mod cart;
mod database;
mod feed;
mod model;
mod operations;
mod payer;
mod stock;
#[cfg(test)]
mod tests;

use std::{path::PathBuf, process::ExitCode};

use arsenal::{
    Parameters, Program,
    actors::{Entities, Pool, Singleton},
};

use crate::{cart::Cart, database::Database, payer::Payer, stock::Stock};

/// The settings beside those of Arsenal.
#[derive(Clone, Parameters)]
struct Settings {
    /// The file of the database, which all nodes share.
    #[param(default = PathBuf::from("shop.db"))]
    database: PathBuf,
}

fn main() -> ExitCode {
    shop()
        .settings::<Settings>()
        .state_from(async |setup| Database::open(&setup.settings::<Settings>().database))
        .run()
}

/// Returns the program without its database, which tests choose by themselves.
fn shop() -> Program {
    Program::new()
        .called("webshop", env!("CARGO_PKG_VERSION"))
        .declare(Entities::of::<Cart>())
        .declare(Singleton::of::<Stock>(()).strict())
        .declare(Pool::of::<Payer>(4, bank::CARD_LIMIT_CENTS))
}
