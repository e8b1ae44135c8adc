//! Measures names and children on three nodes of this machine, side by side with tellus.
//!
//! Each node is a process. The driver sends it commands over its standard input, and reads a line for each. The
//! two products take turns.

mod arsenal;
mod entities;
mod nodes;
mod report;
mod tellus;

use std::{env, error::Error};

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

/// Number of rounds. The printed values are medians.
const ROUNDS: usize = 5;

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["arsenal", name, listen, seed, folder] => arsenal::run(name, listen, seed, folder),
        ["bare"] => arsenal::run_bare(),
        ["tellus", _, listen, seed, _] => tellus::run(listen, seed),
        ["entities"] => entities::costs(ROUNDS),
        ["churn"] => entities::churn(),
        ["million"] => report::million(),
        ["children"] => report::children(ROUNDS),
        ["names"] => report::names(ROUNDS),
        [] => {
            report::names(ROUNDS)?;
            report::children(ROUNDS)?;
            entities::costs(ROUNDS)?;
            entities::churn()?;
            report::million()
        }
        _ => Err("usage: directory-bench [names | children | entities | churn | million]".into()),
    }
}
