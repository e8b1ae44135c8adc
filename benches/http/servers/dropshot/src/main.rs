//! The two endpoints for dropshot. Its request log is discarded. Dropshot has no middleware, so
//! the handlers make the spans and counters.

use contract::Violation;
use dropshot::{
    ApiDescription, ClientErrorStatusCode, ConfigDropshot, HttpError, HttpResponseOk, Path, Query,
    RequestContext, ServerBuilder, TypedBody, endpoint,
};
use observed::Counted;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Deserialize, JsonSchema)]
struct Which {
    id: u64,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct Asked {
    verbose: bool,
    limit: u32,
}

#[derive(Serialize, JsonSchema)]
struct Item {
    id: u64,
    name: String,
    verbose: bool,
    limit: u32,
    tags: Vec<String>,
    note: Option<String>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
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

/// The counters of both endpoints.
#[derive(Default)]
struct Counters {
    get: Counted,
    post: Counted,
}

/// Reads an item.
#[endpoint { method = GET, path = "/bench/items/{id}" }]
async fn get_item(
    context: RequestContext<Counters>,
    which: Path<Which>,
    asked: Query<Asked>,
) -> Result<HttpResponseOk<Item>, HttpError> {
    let (request, counted) = (&context.request, &context.context().get);
    counted.watch(request.method(), request.uri(), item(which, asked)).await
}

async fn item(which: Path<Which>, asked: Query<Asked>) -> Result<HttpResponseOk<Item>, HttpError> {
    let Which { id } = which.into_inner();
    let Asked { verbose, limit } = asked.into_inner();
    unless_empty(&contract::check_limit(limit))?;
    let (name, tags) = (contract::item_name(id), contract::item_tags());
    Ok(HttpResponseOk(Item { id, name, verbose, limit, tags, note: None }))
}

/// Creates an item.
#[endpoint { method = POST, path = "/bench/items" }]
async fn create_item(
    context: RequestContext<Counters>,
    item: TypedBody<NewItem>,
) -> Result<HttpResponseOk<NewItem>, HttpError> {
    let (request, counted) = (&context.request, &context.context().post);
    counted.watch(request.method(), request.uri(), created(item)).await
}

async fn created(item: TypedBody<NewItem>) -> Result<HttpResponseOk<NewItem>, HttpError> {
    let item = item.into_inner();
    let NewItem { name, sku, quantity, price_cents, .. } = &item;
    unless_empty(&contract::check_new_item(name, sku, *quantity, *price_cents))?;
    contract::log_change("/bench/items");
    Ok(HttpResponseOk(item))
}

fn unless_empty(violations: &[Violation]) -> Result<(), HttpError> {
    if violations.is_empty() {
        return Ok(());
    }
    let status = ClientErrorStatusCode::UNPROCESSABLE_ENTITY;
    Err(HttpError::for_client_error(None, status, format!("{violations:?}")))
}

#[tokio::main]
async fn main() -> Result<(), String> {
    contract::start_log();
    let mut api = ApiDescription::new();
    api.register(get_item).map_err(|error| error.to_string())?;
    api.register(create_item).map_err(|error| error.to_string())?;
    let config = ConfigDropshot { bind_address: contract::address(), ..ConfigDropshot::default() };
    let log = slog::Logger::root(slog::Discard, slog::o!());
    let server = ServerBuilder::new(api, Counters::default(), log).config(config).start();
    server.map_err(|error| error.to_string())?.await
}
