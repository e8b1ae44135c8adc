//! A program without a cluster that has routes, layers, settings and tasks of its own.
//!
//! `KIOSK_VARIANT` selects a mistake of the programmer, or another way to put the program together.

mod routes;
mod settings;
mod tasks;
mod webhook;

use std::process::ExitCode;

use arsenal_core::error::{ErrorResponse, OperationError};
use arsenal_service::Program;
use axum::{
    Router,
    http::{HeaderValue, Method},
    middleware::from_fn,
    routing::get,
};
use tower_http::{cors::CorsLayer, services::ServeDir};

fn main() -> ExitCode {
    let origin = HeaderValue::from_static("https://app.example");
    let program = Program::new()
        .settings::<settings::Settings>()
        .state_from(settings::open_sign)
        .state_from(tasks::Journal::open)
        .routes(routes::closed())
        .public_routes(routes::public())
        .layer(from_fn(routes::add_sign))
        .layer(CorsLayer::new().allow_origin(origin).allow_methods([Method::PUT]))
        .task("first", tasks::note_stop)
        .task("flaky", tasks::fail_twice)
        .task("last", tasks::note_stop);
    let files = || Router::new().fallback_service(ServeDir::new("site"));
    let program = match std::env::var("KIOSK_VARIANT").unwrap_or_default().as_str() {
        "public-files" => program.public_routes(files()),
        "closed-files" => program.routes(files()),
        "shaped" => program.errors(|error: &OperationError| {
            ErrorResponse::new(error.status(), vec![error.detail().to_owned()])
        }),
        "stubborn" => program.task("stubborn", |_task| std::future::pending::<()>()),
        "same-task" => program.task("first", tasks::note_stop),
        "same-route" => program.routes(Router::new().route("/hello", get(async || ""))),
        "same-setting" => program.settings::<settings::Clashing>(),
        _ => program,
    };
    program.run()
}
