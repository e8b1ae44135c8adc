//! Not public API: what the expansions of `#[observed]` and `factory_stats!` refer to.
//!
//! The attribute leaves the type of an actor as it is, so each callback looks its record up by the id of the actor.

mod calls;
mod ending;
mod factory;
mod messages;
#[cfg(test)]
#[cfg(feature = "ractor")]
mod tests;
mod variants;
mod workers;

pub use futures_util::future::BoxFuture;

pub use self::{
    calls::Call,
    factory::FactoryStats,
    messages::Receipt,
    variants::{ByDebug, Unnamed, Variant},
    workers::Worker,
};
pub use crate::{
    callbacks::Failure,
    library::{GroupPlace, Library, ProcessStatus, Signal, first_number},
    ractor_library,
    recording::{Callback, JobEvent},
};

/// Implemented by `#[observed]` on the implementation of a trait, and required by it on any other `impl`:
/// `#[ractor::actor]` copies attributes to both.
#[diagnostic::on_unimplemented(
    message = "`#[observed]` is not on the `impl` that makes `{Self}` an actor",
    label = "this `impl` has no callbacks",
    note = "put it on `impl Actor`, `impl ThreadLocalActor` or `impl Worker`, or beside `#[ractor::actor]`"
)]
pub trait Observed {
    /// True if the actor handles the end of a child itself.
    const SUPERVISES: bool;
}

/// Compiles only for a type with the attribute.
pub fn assert_observed<A: Observed + ?Sized>() {}

/// Runs the body of a callback that is no `async fn`. As `FnOnce`, it may return what borrows its arguments.
pub fn once<T>(body: impl FnOnce() -> T) -> T {
    body()
}

/// Tells a version of ractor that lacks `DerivedActorRef` from later ones.
pub mod before {
    /// The namesake.
    #[derive(Debug)]
    pub struct DerivedActorRef<T>(T);

    impl<T> DerivedActorRef<T> {
        /// Takes precedence over that of [`FromRactor`].
        pub const IS_FROM_RACTOR: bool = false;
    }

    /// Any other type.
    pub trait FromRactor {
        /// True.
        const IS_FROM_RACTOR: bool = true;
    }

    impl<T> FromRactor for T {}
}
