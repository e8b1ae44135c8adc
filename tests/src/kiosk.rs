//! A program with routes, layers, settings and a task of its own.

use std::io::{self, Write as _};

use arsenal_core::prelude::*;
use arsenal_server::Program;
use axum::{Router, middleware::map_response, response::Response, routing::get};

/// The environment variable that selects this program.
pub(crate) const VARIABLE: &str = "TEST_KIOSK";

#[derive(Clone, serde::Serialize, Parameters)]
struct Settings {
    /// The name above the door.
    sign: String,
    /// Take coins.
    #[param(default = true)]
    coins: bool,
}

pub(crate) fn program() -> Program {
    let program = Program::new();
    // The layer gives flate2 other features than `cargo run` does.
    #[cfg(feature = "heavy")]
    let program = program.layer(tower_http::compression::CompressionLayer::new());
    program
        .settings::<Settings>()
        .routes(Router::new().route("/kiosk/till", get(describe)))
        .public_routes(Router::new().route("/kiosk/door", get(describe)))
        .layer(map_response(async |response: Response| ([("server", "kiosk")], response)))
        .task("keeper", async |task| {
            task.stopped().await;
            writeln!(io::stdout(), "the keeper of {} goes home", task.context().node())
        })
}

async fn describe(context: NodeContext) -> Result<String, OperationError> {
    let Settings { sign, coins } = context.state()?;
    Ok(format!("{sign} on {}, coins: {coins}", context.node()))
}
