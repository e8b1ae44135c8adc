//! The two endpoints for poem-openapi, with its own validators. The handlers make the spans and
//! counters.

use observed::Counted;
use poem::{Request, Result, Route, Server, listener::TcpListener};
use poem_openapi::{
    Object, OpenApi, OpenApiService,
    param::{Path, Query},
    payload::Json,
};

#[derive(Object)]
struct Item {
    id: u64,
    name: String,
    verbose: bool,
    limit: u32,
    tags: Vec<String>,
    note: Option<String>,
}

#[derive(Object)]
#[oai(deny_unknown_fields)]
struct NewItem {
    #[oai(validator(min_length = 1, max_length = 64))]
    name: String,
    #[oai(validator(min_length = 3, max_length = 32))]
    sku: String,
    #[oai(validator(minimum(value = "1"), maximum(value = "10000")))]
    quantity: u32,
    #[oai(validator(maximum(value = "10000000")))]
    price_cents: u64,
    active: bool,
    category: String,
    tags: Vec<String>,
    notes: Option<String>,
}

#[derive(Default)]
struct Api {
    get: Counted,
    post: Counted,
}

#[OpenApi]
impl Api {
    /// Reads an item.
    #[oai(path = "/bench/items/:id", method = "get")]
    async fn get_item(
        &self,
        request: &Request,
        id: Path<u64>,
        verbose: Query<bool>,
        #[oai(validator(minimum(value = "1"), maximum(value = "1000")))] limit: Query<u32>,
    ) -> Result<Json<Item>> {
        let item = async {
            let (name, tags) = (contract::item_name(id.0), contract::item_tags());
            Ok(Json(Item { id: id.0, name, verbose: verbose.0, limit: limit.0, tags, note: None }))
        };
        self.get.watch(request.method(), request.uri(), item).await
    }

    /// Creates an item.
    #[oai(path = "/bench/items", method = "post")]
    async fn create_item(&self, request: &Request, item: Json<NewItem>) -> Result<Json<NewItem>> {
        let item = async {
            contract::log_change("/bench/items");
            Ok(item)
        };
        self.post.watch(request.method(), request.uri(), item).await
    }
}

#[tokio::main]
async fn main() -> std::io::Result<()> {
    contract::start_log();
    let service = OpenApiService::new(Api::default(), "bench", "1.0");
    let app = Route::new().nest("/", service);
    Server::new(TcpListener::bind(contract::address().to_string())).run(app).await
}
