//! The program as the process of one seed. It opens no port, and no data directory.

use std::{
    fmt, io,
    sync::{Arc, Mutex},
};

use arsenal_cluster::node::NodeBuilder;
use arsenal_core::{locks::IgnorePoison as _, registry::Registry};
use arsenal_search::{
    processes::serve,
    seed::{Job, MakeNode, time_ms},
};
use arsenal_service::{equipment::Planned, logs::LogFilter, settings::ConfigError};
use tempfile::TempDir;
use tracing_subscriber::fmt::format::Writer;

use crate::equipment::{Equipment, with_own};

pub(super) fn run(log: Option<&LogFilter>, program: (Planned, Equipment)) -> ! {
    if let Some(filter) = log {
        let time: fn(&mut Writer<'_>) -> fmt::Result =
            |line| write!(line, "{:>4}.{:03}", time_ms() / 1000, time_ms() % 1000);
        let lines = tracing_subscriber::fmt()
            .with_env_filter(format!("openraft=off,chitchat=off,{filter}"));
        drop(lines.with_timer(time).with_ansi(false).with_writer(io::stderr).try_init());
    }
    serve(|job: Job| {
        let folder = Arc::new(Mutex::new(None));
        let for_states = Arc::clone(&folder);
        let played =
            job.play(move || nodes(program, &for_states).map_err(|error| format!("{error:#}")));
        folder.lock().ignore_poison().take();
        played
    })
}

/// Opens the states of the program, with an empty folder if they want one.
fn nodes(
    (planned, equipment): (Planned, Equipment),
    folder: &Mutex<Option<TempDir>>,
) -> anyhow::Result<MakeNode> {
    let path = || {
        let mut folder = folder.lock().ignore_poison();
        let made = folder.take().map_or_else(TempDir::new, Ok);
        Ok(folder
            .insert(made.map_err(|error| ConfigError::new(error.to_string()))?)
            .path()
            .join("data"))
    };
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let equipment = with_own(runtime.block_on(planned.open(path))?, equipment);
    let registry = Registry::from_linked()?;
    Ok(Box::new(move || {
        let _runs_the_tasks_of_states = &runtime;
        equipment(NodeBuilder::new(registry.clone())).into()
    }))
}
