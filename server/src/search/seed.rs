//! The program as the process of one seed. It opens no port, and does not touch the program's real data directory.

use std::{
    fmt, io,
    path::PathBuf,
    sync::{Arc, Mutex},
};

use arsenal_cluster::node::NodeBuilder;
use arsenal_core::{locks::IgnorePoison as _, registry::Registry};
use arsenal_search::{
    processes::serve,
    seed::{MakeNode, SeedJob, time_ms},
};
use arsenal_service::{equipment::Planned, logs::LogFilter, settings::ConfigError};
use tempfile::TempDir;
use tracing_subscriber::fmt::format::Writer;

use crate::equipment::{Equipment, with_own};

/// The temporary folder for the states of the program. It is created only if a state asks for the data directory.
type LazyFolder = Mutex<Option<TempDir>>;

/// Runs the seed that this process was started for, and ends the process. With `log`, the nodes log to standard error.
pub(super) fn run(log: Option<&LogFilter>, planned: Planned, equipment: Equipment) -> ! {
    if let Some(filter) = log {
        log_with_virtual_time(filter);
    }
    serve(|job: SeedJob| {
        let folder = Arc::new(LazyFolder::default());
        let folder_for_states = Arc::clone(&folder);
        let result = job.run(move || {
            prepare_nodes(planned, equipment, &folder_for_states)
                .map_err(|error| format!("{error:#}"))
        });
        // The folder is removed here, because `serve` ends the process without running destructors.
        *folder.lock().ignore_poison() = None;
        result
    })
}

/// Sends the log to standard error. Each line begins with the virtual seconds since the start of the load.
fn log_with_virtual_time(filter: &LogFilter) {
    let timer: fn(&mut Writer<'_>) -> fmt::Result =
        |line| write!(line, "{:>4}.{:03}", time_ms() / 1000, time_ms() % 1000);
    let subscriber = tracing_subscriber::fmt()
        .with_env_filter(format!("openraft=off,chitchat=off,{filter}"))
        .with_timer(timer)
        .with_ansi(false)
        .with_writer(io::stderr);
    // If the program has installed its own subscriber, that subscriber stays.
    drop(subscriber.try_init());
}

/// Opens the states of the program, which all nodes share, and returns the function that configures a node.
fn prepare_nodes(
    planned: Planned,
    equipment: Equipment,
    folder: &LazyFolder,
) -> anyhow::Result<MakeNode> {
    // The states get a real runtime, because they may open connections and start tasks that outlive any node.
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let opened = runtime.block_on(planned.open(|| data_directory_in(folder)))?;
    let equipment = with_own(opened.equipment, equipment);
    let registry = Registry::from_linked()?;
    Ok(Box::new(move || {
        // The closure owns the runtime, so that the tasks of the states run for as long as nodes can be made.
        let _runtime = &runtime;
        equipment(NodeBuilder::new(registry.clone())).into()
    }))
}

/// Returns the path of the data directory in the temporary folder, which is created at the first call.
fn data_directory_in(folder: &LazyFolder) -> Result<PathBuf, ConfigError> {
    let mut slot = folder.lock().ignore_poison();
    let folder = match slot.take() {
        Some(existing) => existing,
        None => TempDir::new().map_err(|error| ConfigError::new(error.to_string()))?,
    };
    Ok(slot.insert(folder).path().join("data"))
}
