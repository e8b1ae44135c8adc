//! Sends many requests to a router, on one thread and without a network.
//!
//! `in-process SERVER METHOD COUNT` runs COUNT requests and prints the time per request.
//! `instructions.py` runs the program under callgrind, whose counts do not depend on other load of
//! the machine.

use std::{env, time::Instant};

use axum::http::Method;
use in_process::ask;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let words: Vec<String> = env::args().skip(1).collect();
    let [server, method, count] = words.as_slice() else {
        return Err("usage: in-process axum-hand|arsenal GET|POST COUNT".into());
    };
    in_process::start_log(server == "arsenal");
    let app = match server.as_str() {
        "axum-hand" => axum_hand_server::app(),
        "arsenal" => arsenal_server::app()?,
        other => return Err(format!("unknown server `{other}`").into()),
    };
    let (method, count): (Method, u32) = (method.parse()?, count.parse()?);
    ask(&app, &method).await?;
    let start = Instant::now();
    for _ in 0..count {
        ask(&app, &method).await?;
    }
    println!("{} ns per request", start.elapsed().as_nanos() / u128::from(count.max(1)));
    Ok(())
}
