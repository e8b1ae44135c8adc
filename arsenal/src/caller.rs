//! The callers of a program's own: its users, customers or partners, as opposed to the operators who hold a token of Arsenal.
//!
//! A type that implements [`Identity`] says by which [`Scheme`] clients send their credentials, and checks them. An operation
//! asks for such a caller with an argument `#[caller]`. The guide `docs/guide/public-api.md` of the repository has an example.

#[doc(inline)]
pub use arsenal_core::caller::{Credentials, Flow, Identity, Scheme};
