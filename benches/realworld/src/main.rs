//! `conduit-by-hand PORT DATABASE` serves four routes of RealWorld with hand-written axum.
//!
//! The queries, the pool of connections and the types of the answers are the files of the example. Their operations are
//! compiled, too, but nothing serves them.

#[path = "../../../examples/realworld/src/accounts/mod.rs"]
#[expect(unused, reason = "only the sessions and profiles are needed")]
mod accounts;
mod articles;
#[path = "../../../examples/realworld/src/database/mod.rs"]
mod database;
#[path = "../../../examples/realworld/src/error.rs"]
mod error;
#[path = "../../../examples/realworld/src/pool.rs"]
mod pool;
mod refusal;
mod viewer;

use std::{env, error::Error};

use axum::serve::ListenerExt as _;
use tokio::net::TcpListener;

use crate::database::Database;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let words: Vec<String> = env::args().skip(1).collect();
    let [port, path] = words.as_slice() else {
        return Err("usage: conduit-by-hand PORT DATABASE".into());
    };
    let app = articles::routes().with_state(Database::open(path.into()).await?);
    let listener = TcpListener::bind(("127.0.0.1", port.parse()?)).await?;
    let listener = listener.tap_io(|stream| stream.set_nodelay(true).expect("it is a TCP socket"));
    Ok(axum::serve(listener, app).await?)
}
