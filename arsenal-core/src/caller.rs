//! The callers of a program's own: its users, customers or partners, as opposed to the operators who hold a token of
//! Arsenal.
//!
//! A type that implements [`Identity`] says how clients send their credentials, and checks them. An operation asks for
//! such a caller with the argument `#[caller]`:
//!
//! ```
//! use arsenal_core::{
//!     caller::{Credentials, Identity, Scheme},
//!     prelude::*,
//!     testing,
//! };
//! use serde::{Deserialize, Serialize};
//! use serde_json::json;
//!
//! #[derive(Clone, Serialize, Deserialize)]
//! struct Customer {
//!     number: u64,
//! }
//!
//! impl Identity for Customer {
//!     const SCHEMES: &'static [Scheme] = &[Scheme::header("X-Api-Key")];
//!
//!     async fn identify(key: Credentials, _context: &NodeContext) -> Result<Self, OperationError> {
//!         match key.secret() {
//!             "key-of-7" => Ok(Self { number: 7 }),
//!             _ => Err(OperationError::unauthenticated("the key is unknown")),
//!         }
//!     }
//!
//!     fn id(&self) -> String {
//!         self.number.to_string()
//!     }
//! }
//!
//! /// Shows the number of the customer who calls.
//! #[operation(get, "/me", name = "customer.show")]
//! async fn show(#[caller] customer: Customer) -> Result<u64, OperationError> {
//!     Ok(customer.number)
//! }
//!
//! # async fn it_knows_its_caller() -> Result<(), OperationError> {
//! let node = testing::node().signed_in(Customer { number: 7 });
//! assert_eq!(node.call::<u64>("customer.show", json!({})).await?, 7);
//! # Ok(())
//! # }
//! # tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap()
//! #     .block_on(it_knows_its_caller()).unwrap();
//! ```
//!
//! Such a caller has no role. It reaches the operations that ask for its type, the public operations, and its own runs.

#[doc(hidden)]
pub use crate::spec::caller::{CallerArgument, CallerKind};
pub use crate::spec::caller::{Credentials, Flow, Identity, Scheme};
