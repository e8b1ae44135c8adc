//! What a program adds for profiles of its allocations. All other profiles need no code.
//!
//! ```
//! use arsenal::profiles::Allocator;
//!
//! #[global_allocator]
//! static ALLOCATOR: Allocator = Allocator::new(std::alloc::System);
//! # fn main() {}
//! ```

#[doc(inline)]
pub use arsenal_profiler::Allocator;
