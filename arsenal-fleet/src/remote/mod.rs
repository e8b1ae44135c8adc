//! Another cluster, as its client sees it. Nothing that it sends is trusted: not its name, its size or its time.

mod answer;
mod catalogue;
mod failover;

use std::{
    fs,
    sync::{Arc, Mutex, atomic::AtomicUsize},
};

use arsenal_access::secrets::Token;
use arsenal_client::transport;
use arsenal_core::error::{Code, OperationError};
use tokio::{sync::Semaphore, time::Instant};

pub(crate) use self::{
    answer::{ANSWER_BYTES_MAX, Room},
    catalogue::Catalogue,
    failover::Opened,
};
use crate::settings::ClusterSettings;

/// Maximum number of requests and streams for one cluster.
const IN_FLIGHT_MAX: usize = 256;

pub(crate) struct Remote {
    pub(crate) name: String,
    pub(crate) settings: ClusterSettings,
    token: Option<Token>,
    /// One for each server.
    clients: Vec<reqwest::Client>,
    /// The index of the server that has answered last.
    current: AtomicUsize,
    /// Its operations, with the time at which it has confirmed them.
    catalogue: Mutex<Option<(Arc<Catalogue>, Instant)>>,
    /// Held while these are asked for.
    asking: tokio::sync::Mutex<()>,
    in_flight: Arc<Semaphore>,
    room: Room,
}

impl Remote {
    /// Reads the files of a cluster. Nothing is sent.
    pub(crate) fn new(name: String, settings: ClusterSettings, room: Room) -> Result<Self, String> {
        let token = settings.token_file.as_deref().map(Token::read).transpose();
        let token = token.map_err(|error| format!("clusters.{name}.token-file: {error}"))?;
        let authorities = settings.ca_file.as_ref().map(|file| match fs::read(file) {
            Ok(pem) if String::from_utf8_lossy(&pem).contains("BEGIN CERTIFICATE") => Ok(pem),
            Ok(_) => {
                Err(format!("clusters.{name}.ca-file: {} has no certificate (PEM)", file.display()))
            }
            Err(error) => {
                Err(format!("clusters.{name}.ca-file: cannot read {}: {error}", file.display()))
            }
        });
        let authorities = authorities.transpose()?.unwrap_or_default();
        let clients = settings.servers.iter().map(|server| transport::client(server, &authorities));
        Ok(Self {
            clients: clients
                .collect::<Result<_, _>>()
                .map_err(|error| format!("clusters.{name}: {error}"))?,
            name,
            settings,
            token,
            current: AtomicUsize::new(0),
            catalogue: Mutex::default(),
            asking: tokio::sync::Mutex::default(),
            in_flight: Arc::new(Semaphore::new(IN_FLIGHT_MAX)),
            room,
        })
    }

    /// Returns the error for a request that may have arrived.
    pub(crate) fn unanswered(&self, why: &str) -> OperationError {
        self.error("cluster_unanswered", 504, why)
    }

    pub(crate) fn late(&self) -> OperationError {
        self.unanswered("did not answer in time")
    }

    pub(crate) fn unreadable(&self, what: &str) -> OperationError {
        self.error("cluster_unreadable", 502, &format!("answered with {what}"))
    }

    pub(crate) fn error(&self, code: &'static str, status: u16, what: &str) -> OperationError {
        OperationError::new(Code::custom(code, status), format!("cluster `{}` {what}", self.name))
    }

    /// A server may repeat what it was sent.
    fn refuse_token(&self, bytes: &[u8]) -> Result<(), OperationError> {
        let has_token = self
            .token
            .as_ref()
            .is_some_and(|it| String::from_utf8_lossy(bytes).contains(it.expose()));
        if has_token { Err(self.unreadable("its own token")) } else { Ok(()) }
    }
}
