//! Children that write down each numbered message that they handle, and an operation that sends such messages.

use std::{fs::File, io::Write as _, time::Duration};

use arsenal_cluster::{
    handle::{Handle, HandleError},
    prelude::*,
};
use arsenal_core::{membership::Ran, process::ProcessName};
use futures_util::future::join_all;
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Appends the number of each message to a file.
#[blueprint]
fn tally(
    /// The file.
    file: String,
) -> Child {
    Child::actor(Tally, file)
}

struct Tally;

/// The messages of a tally.
#[derive(ArsenalMessage, Debug)]
#[message(cluster)]
enum Numbered {
    /// Is only written down.
    Cast { number: u64, padding: Vec<u8> },
    /// Is written down, and answered with so many bytes after a pause.
    Call { number: u64, pause_ms: u64, reply_bytes: u64, reply: RpcReplyPort<Vec<u8>> },
}

/// The same messages in a later release of the program.
#[derive(ArsenalMessage, Debug)]
#[message(cluster)]
enum Changed {
    /// Its number has another type of the same size.
    Cast { number: f64, padding: Vec<u8> },
    /// Its number has a wider type.
    Call { number: u128, pause_ms: u64, reply_bytes: u64, reply: RpcReplyPort<Vec<u8>> },
    /// Is new.
    Reset,
}

impl Actor for Tally {
    type Msg = Numbered;
    type State = File;
    type Arguments = String;

    async fn pre_start(
        &self,
        _: ActorRef<Numbered>,
        file: String,
    ) -> Result<File, ActorProcessingErr> {
        Ok(File::options().append(true).create(true).open(file)?)
    }

    async fn handle(
        &self,
        _: ActorRef<Numbered>,
        message: Numbered,
        file: &mut File,
    ) -> Result<(), ActorProcessingErr> {
        let (Numbered::Cast { number, .. } | Numbered::Call { number, .. }) = &message;
        // One call, so that lines of several processes do not mix.
        file.write_all(format!("{number}\n").as_bytes())?;
        if let Numbered::Call { number, pause_ms, reply_bytes, reply } = message {
            if pause_ms > 0 {
                tracing::info!(number, "a tally pauses");
                tokio::time::sleep(Duration::from_millis(pause_ms)).await;
            }
            // The caller may have given up.
            drop(reply.send(vec![0; usize::try_from(reply_bytes)?]));
        }
        Ok(())
    }
}

/// A message to send.
#[derive(Debug, Deserialize, JsonSchema)]
struct Order {
    /// The name of the tally.
    to: ProcessName,
    /// The number.
    number: u64,
    /// The time limit of a call; absent for a cast.
    within_ms: Option<u64>,
    /// The time for which the handler of a call waits.
    #[serde(default)]
    pause_ms: u64,
    /// The size of a cast, or of the reply to a call.
    #[serde(default)]
    bytes: usize,
}

/// What the sender has learned.
#[derive(Debug, Serialize, JsonSchema)]
struct Fate {
    /// `accepted`, `replied`, or the cause of the error.
    outcome: String,
    /// Whether the message was handled, as far as the sender was told.
    ran: Ran,
    /// The text of the error.
    error: Option<String>,
}

impl Fate {
    fn of(sent: Result<(&str, Ran), HandleError>) -> Self {
        let error = match sent {
            Ok((outcome, ran)) => return Self { outcome: outcome.to_owned(), ran, error: None },
            Err(error) => error,
        };
        let cause = format!("{:?}", error.cause);
        let outcome = cause.chars().take_while(char::is_ascii_alphabetic).collect();
        Self { outcome, ran: error.ran(), error: Some(error.to_string()) }
    }
}

/// A cast in a mailbox is lost if its node is killed.
const ACCEPTED: (&str, Ran) = ("accepted", Ran::Unknown);

const REPLIED: (&str, Ran) = ("replied", Ran::Yes);

async fn send(Order { to, number, within_ms, pause_ms, bytes }: Order) -> Fate {
    let tally = Handle::<Numbered>::named(to);
    let Some(within) = within_ms.map(Duration::from_millis) else {
        let told = tally.tell(Numbered::Cast { number, padding: vec![0; bytes] }).await;
        return Fate::of(told.map(|()| ACCEPTED));
    };
    let call = |reply| Numbered::Call { number, pause_ms, reply_bytes: bytes as u64, reply };
    Fate::of(tally.ask(call, within).await.map(|_| REPLIED))
}

/// Sends messages to tallies, all at once.
#[operation(post, "/api/v1/test/tallies", name = "test.tally", partition = any, timeout = "30s")]
async fn send_numbered(
    /// The messages.
    orders: Vec<Order>,
) -> Result<Vec<Fate>, OperationError> {
    Ok(join_all(orders.into_iter().map(send)).await)
}

/// Sends a tally each message of a later release.
#[operation(post, "/api/v1/test/tallies/changed", name = "test.tally_changed")]
async fn send_changed(
    /// The name of the tally.
    to: ProcessName,
) -> Result<Vec<Fate>, OperationError> {
    let tally = Handle::<Changed>::named(to);
    let cast = tally.tell(Changed::Cast { number: 3.0, padding: Vec::new() }).await;
    let call = |reply| Changed::Call { number: 3, pause_ms: 0, reply_bytes: 0, reply };
    let call = tally.ask(call, Duration::from_secs(20)).await.map(drop);
    let reset = tally.tell(Changed::Reset).await;
    Ok([cast, call, reset].map(|sent| Fate::of(sent.map(|()| ACCEPTED))).into())
}
