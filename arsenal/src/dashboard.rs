//! The web dashboard: a program's own pages, and its routes for a program with its own router.

#[doc(inline)]
pub use arsenal_dashboard::{page, router};
