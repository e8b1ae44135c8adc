//! A server on standard input and output, for clients that start their servers as programs. It
//! passes each request to the endpoint of a node.
//!
//! The node keeps no state between requests, so nothing has to be repeated after it was restarted.

mod forward;
mod message;

use std::io;

use http::HeaderMap;
use litemap::LiteMap;
use tokio::{
    io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Stdout},
    sync::mpsc::{Receiver, Sender, channel},
    task::{AbortHandle, JoinSet},
};

use self::{forward::Forwarder, message::Message};
use crate::Profile;

/// Maximum number of requests that wait for the node.
const WAITING_MAX: usize = 64;

/// The settings of a server on standard input and output.
#[derive(Clone, Debug)]
pub struct StdioServer {
    /// The address of the node, such as `http://127.0.0.1:4000`. It may have a path, if the node is
    /// part of a program that serves it there.
    pub server: String,
    /// The token of the cluster. Without it, a client can only read, and only on this machine.
    pub token: Option<String>,
    /// Certificates of authorities (PEM) that are trusted, too.
    pub authorities: Vec<u8>,
    /// The cluster that runs the operations, `cluster` or `simulated`, unless a call names another
    /// one. Without it, it is the one that the node currently addresses.
    pub mode: Option<&'static str>,
    /// The tools that the client gets.
    pub profile: Profile,
}

/// Serves a client until it closes standard input. Nothing but messages of the protocol is written to
/// standard output.
///
/// If the node does not answer, the client gets an error for each request, and answers again once
/// the node is back.
///
/// # Errors
///
/// Fails if the address, the token or a certificate is not valid, or if standard input or output fails.
pub async fn serve_stdio(settings: StdioServer) -> io::Result<()> {
    serve_stdio_with_headers(settings, HeaderMap::new()).await
}

/// As [`serve_stdio`], and sends these headers with each request, such as the credentials of a caller of the program's own.
/// A header `Authorization` replaces the token of the settings.
///
/// # Errors
///
/// As for [`serve_stdio`].
pub async fn serve_stdio_with_headers(settings: StdioServer, headers: HeaderMap) -> io::Result<()> {
    let forwarder = Forwarder::new(&settings, headers)?;
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    let mut output = tokio::io::stdout();
    let mut waiting = Waiting::new();
    loop {
        tokio::select! {
            line = lines.next_line() => match line? {
                Some(line) => {
                    if let Some(refusal) = waiting.take(&line, &forwarder) {
                        write(&mut output, refusal).await?;
                    }
                }
                None => break,
            },
            Some(answer) = waiting.next() => write(&mut output, answer).await?,
        }
    }
    while let Some(answer) = waiting.next().await {
        write(&mut output, answer).await?;
    }
    Ok(())
}

async fn write(output: &mut Stdout, mut line: String) -> io::Result<()> {
    line.push('\n');
    output.write_all(line.as_bytes()).await?;
    output.flush().await
}

/// The requests that wait for the node.
#[derive(Debug)]
struct Waiting {
    /// Each task returns the id of its request.
    tasks: JoinSet<String>,
    /// The notifications and answers of the tasks, in their order.
    lines: (Sender<String>, Receiver<String>),
    /// The tasks by the id of the request, so that the client can cancel them.
    by_id: LiteMap<String, AbortHandle>,
}

impl Waiting {
    fn new() -> Self {
        Self { tasks: JoinSet::new(), lines: channel(WAITING_MAX), by_id: LiteMap::new_vec() }
    }

    /// Takes a message of the client. Returns the answer if the message is refused.
    fn take(&mut self, line: &str, forwarder: &Forwarder) -> Option<String> {
        match Message::read(line) {
            Ok(Message::Request { id, .. }) if self.tasks.len() >= WAITING_MAX => {
                let text = format!("{WAITING_MAX} requests are already waiting for the server");
                Some(message::error(&id, &text, None))
            }
            Ok(Message::Request { id, method, params }) => {
                let sending =
                    forwarder.request(line, &id, (&method, &params), self.lines.0.clone());
                let key = id.to_string();
                let answered = key.clone();
                let task = self.tasks.spawn(async move {
                    sending.await;
                    answered
                });
                self.by_id.insert(key, task);
                None
            }
            // The node ends an operation, or cancels its run, when its request is dropped.
            Ok(Message::Cancelled { id }) => {
                if let Some(task) = self.by_id.remove(&id.to_string()) {
                    task.abort();
                }
                None
            }
            Ok(Message::Other) => None,
            Err(refusal) => Some(refusal),
        }
    }

    /// Returns the next line for the client; `None` if no request waits.
    async fn next(&mut self) -> Option<String> {
        loop {
            tokio::select! {
                // Requests that have ended do not count against the limit.
                biased;
                ended = self.tasks.join_next() => match ended {
                    Some(Ok(id)) => drop(self.by_id.remove(&id)),
                    Some(Err(_cancelled)) => {}
                    None => return self.lines.1.try_recv().ok(),
                },
                line = self.lines.1.recv() => return line,
            }
        }
    }
}
