//! The number of allocations of a request, so that it does not grow unnoticed.
//!
//! Time is measured in `benches/`. Allocations are counted here, because their number is the same
//! on every machine. This is a separate test binary, because its allocator counts.

#![expect(clippy::tests_outside_test_module, clippy::unwrap_used, reason = "a test binary")]

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
    sync::Arc,
};

use arsenal_core::{
    context::{NodeParts, Services},
    http::router,
    membership::{Alone, Mode},
    prelude::*,
    principal::{Principal, Role},
    registry::Registry,
};
use axum::{Router, body::Body};
use http::Request;
use schemars::JsonSchema;
use serde::Serialize;
use tower::ServiceExt as _;

/// Allocations of a GET with a parameter in the path and two in the query, from the router to the
/// response. One is made by the operation and 7 are made by core (the boxed future, the encoded
/// answer in two parts, its body, the headers of the response in two parts, the text of the
/// request's id); the rest are made by axum.
const GET_ALLOCATIONS: u64 = 15;

/// Allocations of a POST with four fields in its body. Core makes one more: the future that reads
/// the body.
const POST_ALLOCATIONS: u64 = 13;

#[derive(Debug, Serialize, JsonSchema)]
struct Item {
    id: u64,
    name: String,
}

/// Reads an item.
#[operation(get, "/items/{id}", tag = "item")]
async fn get_item(
    id: u64,
    verbose: bool,
    #[param(range(min = 1, max = 1000))] limit: u32,
) -> Result<Item, OperationError> {
    assert!(verbose && limit == 50, "as asked");
    Ok(Item { id, name: String::from("item") })
}

/// Adds an item.
#[operation(post, "/items", tag = "item")]
async fn add_item(
    #[param(length(min = 1, max = 64))] name: String,
    quantity: u32,
    active: bool,
    note: Option<String>,
) -> Result<Item, OperationError> {
    assert!(active && note.is_none() && quantity == 3, "as asked");
    Ok(Item { id: 1, name })
}

#[tokio::test]
async fn a_request_allocates_no_more_than_it_did() {
    let app = app();
    let get = || {
        let request = Request::get("/items/7?verbose=true&limit=50");
        request.extension(caller()).body(Body::empty()).unwrap()
    };
    let post = || {
        let body = r#"{"name":"n","quantity":3,"active":true,"note":null}"#;
        let request = Request::post("/items").header("content-type", "application/json");
        request.extension(caller()).body(Body::from(body)).unwrap()
    };
    assert_allocations(&app, get, GET_ALLOCATIONS, "GET_ALLOCATIONS").await;
    assert_allocations(&app, post, POST_ALLOCATIONS, "POST_ALLOCATIONS").await;
}

async fn assert_allocations(
    app: &Router,
    request: impl Fn() -> Request<Body>,
    expected: u64,
    constant: &str,
) {
    // Things that are created once, for the first request, do not count.
    ask(app, request()).await;
    let first = ask(app, request()).await;
    let second = ask(app, request()).await;
    assert_eq!(first, second, "each request allocates as often as the one before");
    assert_eq!(
        first,
        expected,
        "{constant} in {}: a request now allocates {first} times, not {expected}. Fewer: lower the \
         constant. More: find out what for (`valgrind --tool=dhat`), and raise it only for what \
         every request needs",
        file!(),
    );
}

/// Returns the number of allocations of a request, up to its response.
async fn ask(app: &Router, request: Request<Body>) -> u64 {
    let before = ALLOCATIONS.get();
    let response = app.clone().oneshot(request).await.unwrap();
    let after = ALLOCATIONS.get();
    assert!(response.status().is_success(), "{response:?}");
    after - before
}

fn app() -> Router {
    let name: NodeName = "alone".parse().unwrap();
    let cluster = Arc::new(Alone::new(name.clone()));
    let registry = Arc::new(Registry::from_linked().unwrap());
    let node = NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster);
    router(Arc::new(node))
}

fn caller() -> Principal {
    Principal::new("tester", Role::Admin)
}

thread_local! {
    /// Allocations of this thread, on which only the runtime of the test runs.
    static ALLOCATIONS: Cell<u64> = const { Cell::new(0) };
}

/// The system's allocator, with a counter.
struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[expect(
    unsafe_code,
    reason = "forwards each call unchanged; a `Cell` without a destructor counts"
)]
// SAFETY: every call is forwarded to `System` with unchanged arguments, so its contract is kept;
// counting allocates nothing and cannot unwind.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.set(ALLOCATIONS.get() + 1);
        // SAFETY: the caller keeps the contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        // SAFETY: the caller keeps the contract.
        unsafe { System.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATIONS.set(ALLOCATIONS.get() + 1);
        // SAFETY: the caller keeps the contract.
        unsafe { System.realloc(pointer, layout, size) }
    }
}
