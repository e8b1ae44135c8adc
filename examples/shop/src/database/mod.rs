//! All SQL of the shop. The nodes share one SQLite file, so they run on one machine. For several machines, this module
//! gets a pool of connections to a database server, and the actors stay as they are.

use std::{error::Error, path::Path, sync::Arc};

use rusqlite::{Connection, OptionalExtension as _, TransactionBehavior};
use serde_json::{from_str, to_string};
use tokio::{sync::Mutex, task::spawn_blocking};

use crate::model::{Items, Order, OrderId, Product, Refusal, Shelves};

pub(crate) type Result<T, E = Box<dyn Error + Send + Sync>> = std::result::Result<T, E>;

/// The connection of a node, which its clones share.
#[derive(Clone)]
pub(crate) struct Database(Arc<Mutex<Connection>>);

impl Database {
    /// Opens or creates the database; `:memory:` is one for tests.
    pub(crate) fn open(path: impl AsRef<Path>) -> Result<Self> {
        let mut connection = Connection::open(path)?;
        // Such a transaction waits for those of other nodes. One that begins as a reader would fail instead.
        connection.set_transaction_behavior(TransactionBehavior::Immediate);
        // The log makes writes quicker. SQLite does not wait to switch it on, but of several nodes one succeeds.
        drop(connection.pragma_update(None, "journal_mode", "WAL"));
        let transaction = connection.transaction()?;
        transaction.execute_batch(include_str!("tables.sql"))?;
        transaction.commit()?;
        Ok(Self(Arc::new(Mutex::new(connection))))
    }

    pub(crate) async fn cart(&self, id: String) -> Result<Items> {
        self.connect(move |sql| {
            let row = sql.query_row("SELECT items FROM carts WHERE id = ?", [id], |row| row.get(0));
            let json: Option<String> = row.optional()?;
            Ok(from_str(json.as_deref().unwrap_or("{}"))?)
        })
        .await
    }

    pub(crate) async fn save_cart(&self, id: String, items: Items) -> Result<()> {
        self.transact(move |sql| write_cart(sql, &id, &items)).await
    }

    /// Shuts out all earlier stocks, and returns the products.
    pub(crate) async fn take_over_stock(&self, epoch: u64) -> Result<Shelves> {
        self.as_stock(epoch, |_| Ok(())).await
    }

    /// Returns an order that exists already, or its refusal if it was cancelled.
    pub(crate) async fn order(&self, id: OrderId) -> Result<Option<Result<Order, Refusal>>> {
        self.connect(move |sql| {
            let query =
                "SELECT contents, status = 'cancelled' FROM orders WHERE cart = ? AND number = ?";
            let row =
                sql.query_row(query, (id.cart, id.number), |row| <(String, bool)>::try_from(row));
            let Some((contents, is_cancelled)) = row.optional()? else { return Ok(None) };
            Ok(Some(if is_cancelled { Err(Refusal::Declined) } else { Ok(from_str(&contents)?) }))
        })
        .await
    }

    /// Adds an order and takes its products. Returns those that are left.
    pub(crate) async fn reserve(&self, id: OrderId, order: Order, epoch: u64) -> Result<Shelves> {
        self.as_stock(epoch, move |sql| {
            sql.execute(
                "INSERT INTO orders VALUES (?, ?, ?, 'reserved')",
                (id.cart, id.number, to_string(&order)?),
            )?;
            for (name, count) in order.items {
                sql.execute(
                    "UPDATE products SET available = available - ? WHERE name = ?",
                    (count, name),
                )?;
            }
            Ok(())
        })
        .await
    }

    /// Cancels a reserved order, and returns the products with those of the order.
    pub(crate) async fn cancel(&self, id: OrderId, epoch: u64) -> Result<Shelves> {
        self.as_stock(epoch, move |sql| {
            let Some(order) = settle(sql, &id, "cancelled")? else { return Ok(()) };
            for (name, count) in order.items {
                sql.execute(
                    "UPDATE products SET available = available + ? WHERE name = ?",
                    (count, name),
                )?;
            }
            Ok(())
        })
        .await
    }

    /// Marks an order as paid, and saves what is left in its cart. Returns false if it was complete before.
    pub(crate) async fn complete(&self, id: OrderId, rest: Items) -> Result<bool> {
        self.transact(move |sql| {
            let was_reserved = settle(sql, &id, "paid")?.is_some();
            if was_reserved {
                write_cart(sql, &id.cart, &rest)?;
            }
            Ok(was_reserved)
        })
        .await
    }

    /// Stores the first answer of the bank for an order, and returns it.
    pub(crate) async fn record_charge(
        &self,
        id: OrderId,
        cents: u32,
        is_paid: bool,
    ) -> Result<bool> {
        self.transact(move |sql| {
            sql.execute(
                "INSERT OR IGNORE INTO charges VALUES (?, ?, ?, ?)",
                (&id.cart, id.number, cents, is_paid),
            )?;
            let query = "SELECT is_paid FROM charges WHERE cart = ? AND number = ?";
            Ok(sql.query_row(query, (&id.cart, id.number), |row| row.get(0))?)
        })
        .await
    }

    /// Makes a change of the stock with this epoch, unless a later one has started. Returns the products after it.
    async fn as_stock(
        &self,
        epoch: u64,
        change: impl FnOnce(&Connection) -> Result<()> + Send + 'static,
    ) -> Result<Shelves> {
        self.transact(move |sql| {
            if sql
                .execute("UPDATE stock SET epoch = ?1 WHERE epoch <= ?1", [i64::try_from(epoch)?])?
                == 0
            {
                return Err(
                    "the database belongs to a later stock, or to that of another cluster".into()
                );
            }
            change(sql)?;
            let mut query = sql.prepare("SELECT name, cents, available FROM products")?;
            let rows = query.query_map([], |row| {
                Ok((row.get(0)?, Product { cents: row.get(1)?, available: row.get(2)? }))
            })?;
            Ok(rows.collect::<Result<_, _>>()?)
        })
        .await
    }

    /// Runs a transaction that writes.
    async fn transact<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Connection) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        self.connect(|connection| {
            let transaction = connection.transaction()?;
            let result = work(&transaction)?;
            transaction.commit()?;
            Ok(result)
        })
        .await
    }

    /// Waits for the connection, and then uses it on a thread that may block.
    async fn connect<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Connection) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let mut connection = Arc::clone(&self.0).lock_owned().await;
        spawn_blocking(move || work(&mut connection)).await?
    }
}

fn write_cart(sql: &Connection, id: &str, items: &Items) -> Result<()> {
    sql.execute("INSERT OR REPLACE INTO carts VALUES (?, ?)", (id, to_string(items)?))?;
    Ok(())
}

/// Gives a reserved order its final status, and returns it; `None` if it has that already.
fn settle(sql: &Connection, id: &OrderId, status: &str) -> Result<Option<Order>> {
    let update = "UPDATE orders SET status = ? WHERE cart = ? AND number = ? AND status = 'reserved' RETURNING contents";
    let contents: Option<String> =
        sql.query_row(update, (status, &id.cart, id.number), |row| row.get(0)).optional()?;
    Ok(contents.as_deref().map(from_str).transpose()?)
}
