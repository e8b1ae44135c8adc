//! Remembers the operations of a server, so that a command does not wait for them.

use std::{
    fs,
    path::PathBuf,
    time::{Duration, SystemTime},
};

use arsenal_client::{Client, Request, is_loopback};
use arsenal_core::fnv::Fnv;
use arsenal_core::folders;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::time::timeout;

use super::{
    document,
    operation::{Details, Operation},
};
use crate::program_name::program_name;

/// The time for which a server on another machine is not asked whether its operations have changed. A server on this
/// machine is always asked: it answers at once, and its operations may change every minute while they are written.
const FRESH_FOR: Duration = Duration::from_mins(1);

/// The longest wait for the operations of a server. After it, a command goes on without the server's current list.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// The longest wait of a command that would fail without the current list.
const NEEDED_WAIT_MAX: Duration = Duration::from_secs(5);

const DOCUMENT: &str = "/openapi.json";

/// The remembered operations of one server.
#[derive(Debug)]
pub(crate) struct Cache {
    file: Option<PathBuf>,
    /// True if the server runs on this machine.
    is_near: bool,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Stored {
    /// The release that wrote the file. Another release may describe operations differently.
    written_by: String,
    etag: String,
    operations: Vec<(String, String, Details)>,
}

impl Cache {
    /// Returns the cache for a server: a file in the user's cache folder. Without such a folder,
    /// nothing is remembered.
    pub(crate) fn of(server: &str) -> Self {
        // Several programs serve at the same address, one after the other.
        let name = format!(
            "{:016x}",
            Fnv::new().with(program_name().as_bytes()).with(server.as_bytes()).get()
        );
        let file =
            folders::cache().map(|cache| cache.join("operations").join(format!("{name}.json")));
        Self { file, is_near: is_loopback(server) }
    }

    /// Returns the cache for the server of a client, or for the cluster to which that relays.
    pub(crate) fn of_client(client: &Client) -> Self {
        Self::of(&format!(
            "{}{}",
            client.server(),
            client.cluster().map_or_default(|cluster| format!("#{cluster}"))
        ))
    }

    /// Returns the cached operations, however old they are.
    pub(crate) fn known(&self) -> Vec<Operation> {
        self.read().map_or_default(Stored::into_operations)
    }

    /// Returns the operations of the server, or the cached operations if the server does not answer. With
    /// `now`, the server is asked even if it was asked a moment ago, and gets more time.
    pub(crate) async fn refreshed(&self, client: &Client, now: bool) -> Vec<Operation> {
        let stored = self.read();
        if !now && !self.is_near && stored.is_some() && self.is_fresh() {
            return stored.map_or_default(Stored::into_operations);
        }
        let wait_max = if now { NEEDED_WAIT_MAX } else { WAIT_MAX };
        let mut request = Request::get(DOCUMENT).timeout(wait_max);
        if let Some(stored) = stored.as_ref().filter(|stored| !stored.etag.is_empty()) {
            request = request.header("If-None-Match", &stored.etag);
        }
        let Ok(Ok(answer)) = timeout(wait_max, client.bytes(&request)).await else {
            return stored.map_or_default(Stored::into_operations);
        };
        let stored = match (stored, serde_json::from_slice::<Value>(&answer.value)) {
            (Some(stored), _) if answer.about.status == 304 => {
                self.mark_fresh();
                return stored.into_operations();
            }
            (_, Ok(document)) => Stored::new(answer.about.etag, &document::operations(document)),
            (stored, Err(_)) => return stored.map_or_default(Stored::into_operations),
        };
        self.write(&stored);
        stored.into_operations()
    }

    fn read(&self) -> Option<Stored> {
        let bytes = fs::read(self.file.as_ref()?).ok()?;
        let stored: Stored = serde_json::from_slice(&bytes).ok()?;
        Some(stored).filter(|stored| stored.written_by == env!("CARGO_PKG_VERSION"))
    }

    /// Writes the file as a whole, so that a command at the same time never reads a part of it. If
    /// that fails, the next command asks again.
    fn write(&self, stored: &Stored) {
        let Some(file) = &self.file else { return };
        let unfinished = file.with_extension(format!("{}.new", std::process::id()));
        let written = file
            .parent()
            .map_or(Ok(()), fs::create_dir_all)
            .and_then(|()| fs::write(&unfinished, serde_json::to_vec(stored)?))
            .and_then(|()| fs::rename(&unfinished, file));
        if written.is_err() {
            drop(fs::remove_file(&unfinished));
        }
    }

    /// Notes that the server has just confirmed the file. If that fails, the next command asks again.
    fn mark_fresh(&self) {
        let Some(file) = &self.file else { return };
        let opened = fs::File::options().write(true).open(file);
        drop(opened.and_then(|file| file.set_modified(now())));
    }

    fn is_fresh(&self) -> bool {
        let Some(file) = &self.file else { return false };
        let changed = fs::metadata(file).and_then(|about| about.modified());
        changed.is_ok_and(|changed| now().duration_since(changed).is_ok_and(|age| age < FRESH_FOR))
    }
}

/// Returns the time of this machine.
#[expect(clippy::disallowed_methods, reason = "ages are measured by the wall clock")]
pub(crate) fn now() -> SystemTime {
    SystemTime::now()
}

impl Stored {
    fn new(etag: String, operations: &[Operation]) -> Self {
        let row = |operation: &Operation| {
            (operation.name.clone(), operation.summary.clone(), operation.details().into_owned())
        };
        let written_by = env!("CARGO_PKG_VERSION").to_owned();
        Self { written_by, etag, operations: operations.iter().map(row).collect() }
    }

    fn into_operations(self) -> Vec<Operation> {
        let all = self.operations.into_iter();
        all.map(|(name, summary, details)| Operation::served(name, summary, details)).collect()
    }
}
