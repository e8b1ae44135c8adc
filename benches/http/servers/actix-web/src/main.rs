//! The two endpoints, hand-written for actix-web. It logs nothing, and its rejections have no problem document.

mod duties;

use std::io;

use actix_web::{
    App, Error, HttpResponse, HttpServer,
    error::{InternalError, JsonPayloadError},
    http::StatusCode,
    web::{self, Json, JsonConfig, Path, PathConfig, Query, QueryConfig, ServiceConfig},
};
use contract::Duties;
use serde::{Deserialize, Serialize};

use crate::duties::Guard;

const INVALID: StatusCode = StatusCode::UNPROCESSABLE_ENTITY;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ItemQuery {
    verbose: bool,
    limit: u32,
}

#[derive(Serialize)]
struct Item {
    id: u64,
    name: String,
    verbose: bool,
    limit: u32,
    tags: Vec<String>,
    note: Option<String>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct NewItem {
    name: String,
    sku: String,
    quantity: u32,
    price_cents: u64,
    active: bool,
    category: String,
    tags: Vec<String>,
    notes: Option<String>,
}

async fn get_item(id: Path<u64>, query: Query<ItemQuery>) -> HttpResponse {
    let id = id.into_inner();
    let ItemQuery { verbose, limit } = query.into_inner();
    if !contract::check_limit(limit).is_empty() {
        return HttpResponse::new(INVALID);
    }
    let name = contract::item_name(id);
    let tags = contract::item_tags();
    HttpResponse::Ok().json(Item { id, name, verbose, limit, tags, note: None })
}

async fn create_item(Json(item): Json<NewItem>) -> HttpResponse {
    let NewItem { name, sku, quantity, price_cents, .. } = &item;
    if !contract::check_new_item(name, sku, *quantity, *price_cents).is_empty() {
        return HttpResponse::new(INVALID);
    }
    HttpResponse::Ok().json(item)
}

fn refuse_body(error: JsonPayloadError) -> Error {
    let is_json = matches!(&error, JsonPayloadError::Deserialize(cause) if cause.is_data());
    let status = if is_json { INVALID } else { StatusCode::BAD_REQUEST };
    InternalError::new(error, status).into()
}

fn routes(config: &mut ServiceConfig) {
    let paths =
        PathConfig::default().error_handler(|error, _| InternalError::new(error, INVALID).into());
    let queries =
        QueryConfig::default().error_handler(|error, _| InternalError::new(error, INVALID).into());
    config
        .app_data(paths)
        .app_data(queries)
        .app_data(JsonConfig::default().error_handler(|error, _| refuse_body(error)))
        .route("/bench/items/{id}", web::get().to(get_item))
        .route("/bench/items", web::post().to(create_item));
}

#[actix_web::main]
async fn main() -> io::Result<()> {
    let duties = Duties::of_program();
    if duties == Duties::None {
        return HttpServer::new(|| App::new().configure(routes))
            .bind(contract::address())?
            .run()
            .await;
    }
    let guard: &Guard = Box::leak(Box::new(Guard::new(duties)));
    let app = move || {
        App::new().configure(routes).wrap_fn(move |request, routes| guard.around(request, routes))
    };
    HttpServer::new(app).bind(contract::address())?.run().await
}
