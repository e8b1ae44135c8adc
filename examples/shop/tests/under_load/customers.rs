//! Customers who buy tea through any node, and repeat each request until it has a definite answer.

use std::{
    collections::BTreeMap,
    path::Path,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    thread::{self, JoinHandle},
};

use rusqlite::Connection;
use serde_json::{Value, json};

use crate::nodes::{client, until};

const CUSTOMERS: usize = 8;
const CARTS_OF_EACH: u32 = 5;
const TEA_CENTS: u32 = 300;
const TEA_AT_FIRST: u32 = 1_000_000;

/// The amounts in cents, by cart and number.
type Purchases = BTreeMap<(String, u32), u32>;

pub(crate) struct Customers {
    acknowledged: Arc<Mutex<Purchases>>,
    are_done: Arc<AtomicBool>,
    threads: Vec<JoinHandle<()>>,
}

impl Customers {
    pub(crate) fn start(urls: &[String]) -> Self {
        let mut customers =
            Self { acknowledged: Arc::default(), are_done: Arc::default(), threads: Vec::new() };
        for customer in 0..CUSTOMERS {
            let urls = urls.to_vec();
            let acknowledged = Arc::clone(&customers.acknowledged);
            let are_done = Arc::clone(&customers.are_done);
            customers.threads.push(thread::spawn(move || {
                let mut urls = urls.iter().cycle().skip(customer);
                for number in (0..u32::MAX).take_while(|_| !are_done.load(Ordering::Relaxed)) {
                    let cart = format!("{customer}-{}", number % CARTS_OF_EACH);
                    if let Some(cents) = buy(&mut urls, &cart, number) {
                        acknowledged.lock().unwrap().insert((cart, number), cents);
                    }
                }
            }));
        }
        customers
    }

    /// Waits for so many further purchases.
    pub(crate) fn until_more(&self, count: usize) {
        let bought = || self.acknowledged.lock().unwrap().len();
        let wanted = bought() + count;
        until("the customers buy", || bought() >= wanted);
    }

    /// Ends the load, and checks that the database has exactly the purchases that were acknowledged.
    pub(crate) fn assert_served_once(self, database: &Path) {
        self.are_done.store(true, Ordering::Relaxed);
        self.threads.into_iter().for_each(|customer| customer.join().unwrap());
        let acknowledged = self.acknowledged.lock().unwrap();
        let database = Connection::open(database).unwrap();
        let stored = |query: &str| -> Purchases {
            let mut query = database.prepare(query).unwrap();
            let rows = query.query_map([], |row| Ok(((row.get(0)?, row.get(1)?), row.get(2)?)));
            rows.unwrap().map(Result::unwrap).collect()
        };
        assert_eq!(
            stored("SELECT cart, number, contents ->> 'cents' FROM orders WHERE status = 'paid'"),
            *acknowledged
        );
        assert_eq!(stored("SELECT cart, number, cents FROM charges"), *acknowledged);
        // The keys of those tables allow no second row, but the stock would show an order that was served twice.
        let left: u32 = database
            .query_row("SELECT available FROM products WHERE name = 'tea'", [], |row| row.get(0))
            .unwrap();
        assert_eq!((TEA_AT_FIRST - left) * TEA_CENTS, acknowledged.values().sum::<u32>());
        println!("{} purchases", acknowledged.len());
    }
}

/// Buys tea, and returns its price; `None` if a killed node has lost the contents of the cart.
pub(crate) fn buy(urls: &mut dyn Iterator<Item = &String>, cart: &str, number: u32) -> Option<u32> {
    let count = number % 3 + 1;
    let items = put(urls, &format!("/carts/{cart}/items/tea"), Some(&json!({ "count": count })));
    assert_eq!(items, json!({ "tea": count }));
    let order = put(urls, &format!("/carts/{cart}/orders/{number}"), None);
    (order["code"] != "shop.empty_cart")
        .then(|| serde_json::from_value(order["cents"].clone()).unwrap())
}

fn put(urls: &mut dyn Iterator<Item = &String>, path: &str, body: Option<&Value>) -> Value {
    let mut definite = None;
    until("a request has a definite answer", || {
        let request = client().put(format!("{}{path}", urls.next().unwrap()));
        let answer = match body {
            Some(body) => request.send_json(body),
            None => request.send_empty(),
        };
        let answer = answer.ok().filter(|answer| !matches!(answer.status().as_u16(), 503 | 504));
        definite = answer.and_then(|mut answer| answer.body_mut().read_json().ok());
        definite.is_some()
    });
    definite.unwrap()
}
