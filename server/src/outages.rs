//! The socket through which an experiment asks `arsenal dev` to kill and freeze nodes.
//!
//! A request is one line of JSON, and so is its answer. It names all nodes that are to be out, and holds for one lease.

#![cfg_attr(not(feature = "experiments"), expect(dead_code, reason = "only that tool asks"))]

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    path::PathBuf,
    time::Duration,
};

use arsenal_core::{lean::from_json, name::NodeName};
use arsenal_node::outage::{LEASE, Outage};
use serde::{Serialize, de::DeserializeOwned};
use tempfile::TempDir;
use tokio::{
    io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader},
    net::{UnixListener, UnixStream},
    sync::watch,
    time::{Instant, timeout, timeout_at},
};

/// The variable with the path of the socket.
pub(crate) const VARIABLE: &str = "ARSENAL_DEV_SOCKET";

const ANSWER_MAX: Duration = Duration::from_secs(1);
const LINE_MAX: u64 = 64 << 10;

type Outages = BTreeMap<NodeName, Outage>;

/// The wanted state of each node. Its receiver is dropped once the process has ended by other means.
pub(crate) type Switches = BTreeMap<NodeName, watch::Sender<Option<Outage>>>;

/// The end of `arsenal dev`.
pub(crate) struct Listener {
    socket: UnixListener,
    pub(crate) path: PathBuf,
    /// Only its owner can enter it. The data folder may have a longer path than a socket can.
    _folder: TempDir,
}

impl Listener {
    pub(crate) fn open() -> io::Result<Self> {
        let private = std::os::unix::fs::PermissionsExt::from_mode(0o700);
        let folder =
            tempfile::Builder::new().prefix("arsenal-socket-").permissions(private).tempdir()?;
        let path = folder.path().join("dev");
        Ok(Self { socket: UnixListener::bind(&path)?, path, _folder: folder })
    }

    /// Sets the switches as requests say, and resets them when a lease ends.
    #[expect(clippy::infinite_loop, reason = "ended with the cluster")]
    pub(crate) async fn serve(self, switches: Switches) {
        let set = |outages: &Outages| {
            for (node, switch) in &switches {
                switch.send_if_modified(|it| {
                    std::mem::replace(it, outages.get(node).copied()) != *it
                });
            }
            Instant::now() + LEASE
        };
        let mut until = Instant::now();
        loop {
            let Ok(Ok((mut stream, _))) = timeout_at(until, self.socket.accept()).await else {
                until = set(&Outages::new());
                continue;
            };
            let answering = async {
                until = read::<Option<Outages>>(&mut stream).await?.as_ref().map_or(until, set);
                let own = switches.iter().filter(|(_, switch)| !switch.is_closed());
                write(&mut stream, &own.map(|(node, _)| node).collect::<Vec<_>>()).await
            };
            // The node that asked sees the error.
            drop(timeout(ANSWER_MAX, answering).await);
        }
    }
}

/// The end of a node.
pub(crate) struct Dev(pub(crate) PathBuf);

impl Dev {
    async fn ask(&self, outages: Option<Outages>) -> io::Result<BTreeSet<NodeName>> {
        let mut stream = UnixStream::connect(&self.0).await?;
        write(&mut stream, &outages).await?;
        read(&mut stream).await
    }
}

#[cfg(feature = "experiments")]
#[async_trait::async_trait]
impl arsenal_experiments::Machines for Dev {
    async fn hold(&self, outages: Option<Outages>) -> io::Result<BTreeSet<NodeName>> {
        timeout(ANSWER_MAX, self.ask(outages)).await?
    }
}

async fn read<T: DeserializeOwned>(stream: &mut UnixStream) -> io::Result<T> {
    let mut line = String::new();
    BufReader::new(stream.take(LINE_MAX)).read_line(&mut line).await?;
    Ok(from_json(&line)?)
}

async fn write(stream: &mut UnixStream, value: &(impl Serialize + Sync)) -> io::Result<()> {
    stream.write_all((serde_json::to_string(value)? + "\n").as_bytes()).await
}
