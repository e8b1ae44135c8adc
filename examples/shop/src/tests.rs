//! The shop on nodes of its tests. Each test has its own nodes and its own database.

use std::{pin::pin, time::Duration};

use arsenal::{OperationError, Program, testing::call};
use futures_util::StreamExt as _;
use serde_json::json;

use crate::{
    database::Database,
    feed,
    model::{Items, Order, Shelves},
};

fn shop() -> Program {
    crate::shop().state(Database::open(":memory:").unwrap())
}

async fn put(cart: &str, product: &str, count: u32) -> Items {
    call("cart.put", json!({ "cart": cart, "product": product, "count": count })).await.unwrap()
}

async fn show(cart: &str) -> Items {
    call("cart.show", json!({ "cart": cart })).await.unwrap()
}

async fn buy(cart: &str, number: u32) -> Result<Order, OperationError> {
    call("cart.buy", json!({ "cart": cart, "number": number })).await
}

async fn available(product: &str) -> u32 {
    call::<Shelves>("product.list", json!({})).await.unwrap()[product].available
}

#[test]
fn a_repeated_order_is_bought_once() {
    shop().test(async |_| {
        put("ada", "lamp", 2).await;
        let order = buy("ada", 1).await.unwrap();
        assert_eq!(buy("ada", 1).await.unwrap(), order);
        assert_eq!(available("lamp").await, 3);
    });
}

#[test]
fn a_refused_order_takes_nothing() {
    shop().test(async |_| {
        assert_eq!(buy("ada", 1).await.unwrap_err().code().as_str(), "shop.empty_cart");
        put("ada", "sofa", 3).await;
        assert_eq!(buy("ada", 1).await.unwrap_err().code().as_str(), "shop.sold_out");
        let items = put("ada", "sofa", 1).await;
        assert_eq!(buy("ada", 1).await.unwrap_err().code().as_str(), "shop.declined");
        assert_eq!(available("sofa").await, 2);
        assert_eq!(show("ada").await, items);
    });
}

#[test]
fn a_cart_outlives_its_node() {
    shop().test_cluster(3, async |cluster| {
        for (count, node) in (1..).zip(["a", "b", "c"]) {
            let items = put("ada", "tea", count).await;
            cluster.restart(node).await;
            assert_eq!(show("ada").await, items);
        }
        let items = put("ada", "lamp", 1).await;
        cluster.advance(Duration::from_secs(6)).await;
        for node in ["a", "b", "c"] {
            cluster.kill(node).await;
            cluster.start(node).await;
            cluster.settle().await;
        }
        assert_eq!(buy("ada", 1).await.unwrap().items, items);
    });
}

#[test]
fn the_feed_has_the_sales() {
    shop().test(async |_| {
        let mut sales = pin!(feed::subscribe().await.unwrap());
        put("ada", "tea", 7).await;
        let order = buy("ada", 1).await.unwrap();
        assert_eq!(sales.next().await, Some(order));
    });
}
