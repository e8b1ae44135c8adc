//! A component that answers the questions of operations in its background work.

use std::collections::BTreeMap;

use arsenal::{
    node::{Component, ComponentError, ComponentExt as _, ComponentNode, Health},
    prelude::*,
};
use tokio::sync::{Mutex, mpsc, oneshot};

/// An item, and the place for its price.
type Question = (String, oneshot::Sender<u32>);

/// The prices of a shop.
pub(crate) struct Prices {
    questions: mpsc::Sender<Question>,
    asked: Mutex<mpsc::Receiver<Question>>,
}

impl Prices {
    pub(crate) fn new() -> Self {
        let (questions, asked) = mpsc::channel(100);
        Self { questions, asked: Mutex::new(asked) }
    }
}

impl Component for Prices {
    fn name(&self) -> &'static str {
        "prices"
    }

    async fn run(&self, _node: &ComponentNode) -> Result<(), ComponentError> {
        let prices = BTreeMap::from([("bread", 3), ("milk", 1)]);
        let mut asked = self.asked.lock().await;
        while let Some((item, price)) = asked.recv().await {
            // A mistake to watch: there are items without a price. The node restarts the component.
            let found = prices.get(&*item).ok_or("every item has a price")?;
            // The client may have hung up.
            let _gone = price.send(*found);
        }
        Ok(())
    }

    fn health(&self) -> Health {
        if self.questions.capacity() > 0 {
            Health::ok()
        } else {
            Health::warning("more questions arrive than are answered")
        }
    }
}

/// Shows the price of an item.
#[operation(get, "/api/v1/prices/{item}", tag = "shop")]
async fn show_price(
    context: NodeContext,
    /// The name of the item.
    item: String,
) -> Result<u32, OperationError> {
    let prices = context.component::<Prices>()?;
    let (answer, price) = oneshot::channel();
    prices.answer(prices.questions.send((item, answer))).await?;
    prices.answer(price).await
}
