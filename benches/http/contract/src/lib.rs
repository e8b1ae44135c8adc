//! The common parts of all servers of this comparison: address, log, and the rules of the two
//! endpoints. They use no types of a framework, so they cost the same everywhere.

mod duties;

use std::{
    net::{Ipv4Addr, SocketAddr},
    sync::OnceLock,
};

use tracing_subscriber::util::SubscriberInitExt as _;

pub use self::duties::{Duties, ID_HEADER, TIME_LIMIT, is_authorized, next_id};

/// Returns the address to listen on. Its port is the first argument.
pub fn address() -> SocketAddr {
    let port = std::env::args().nth(1).and_then(|text| text.parse().ok());
    (Ipv4Addr::LOCALHOST, port.expect("the first argument is a port")).into()
}

static IS_OBSERVED: OnceLock<bool> = OnceLock::new();

/// True if the second argument is `observed`: each request then has an id and a span, is counted,
/// and a POST is logged in one line. Otherwise there is nothing of this.
pub fn is_observed() -> bool {
    *IS_OBSERVED.get_or_init(|| std::env::args().nth(2).is_some_and(|how| how == "observed"))
}

/// Observes requests whatever the arguments are.
pub fn observe() {
    IS_OBSERVED.get_or_init(|| true);
}

/// Starts a log at the level `info` if the requests are observed. The spans have that level, too.
pub fn start_log() {
    if is_observed() {
        log().init();
    }
}

/// Logs a request that changes something. Arsenal does the same for its operations.
pub fn log_change(path: &str) {
    tracing::info!(
        operation = "item.create",
        path,
        by = "bench",
        outcome = "ok",
        "mutating request"
    );
}

/// Returns that log.
pub fn log() -> impl tracing::Subscriber + Send + Sync {
    tracing_subscriber::fmt()
        .with_max_level(tracing::Level::INFO)
        .with_writer(std::io::stderr)
        .with_ansi(false)
        .finish()
}

/// A violated rule.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The field or parameter.
    pub name: &'static str,
    /// The description of the violation.
    pub message: &'static str,
}

/// Returns the name of an item.
pub fn item_name(id: u64) -> String {
    format!("item-{id}")
}

/// Returns the tags of every item.
pub fn item_tags() -> Vec<String> {
    vec![String::from("a"), String::from("b")]
}

/// Checks the rule of `GET /bench/items/{id}`: 1 to 1000 rows.
pub fn check_limit(limit: u32) -> Vec<Violation> {
    let mut found = Vec::new();
    in_range(&mut found, "limit", limit.into(), 1, 1000);
    found
}

/// Checks the rules of `POST /bench/items`, and returns all violations at once.
pub fn check_new_item(name: &str, sku: &str, quantity: u32, price_cents: u64) -> Vec<Violation> {
    let mut found = Vec::new();
    of_length(&mut found, "name", name, 1, 64);
    of_length(&mut found, "sku", sku, 3, 32);
    in_range(&mut found, "quantity", quantity.into(), 1, 10_000);
    in_range(&mut found, "price_cents", price_cents, 0, 10_000_000);
    found
}

fn of_length(found: &mut Vec<Violation>, name: &'static str, text: &str, min: usize, max: usize) {
    if !(min..=max).contains(&text.chars().count()) {
        found.push(Violation { name, message: "has a wrong length" });
    }
}

fn in_range(found: &mut Vec<Violation>, name: &'static str, value: u64, min: u64, max: u64) {
    if !(min..=max).contains(&value) {
        found.push(Violation { name, message: "is out of range" });
    }
}
