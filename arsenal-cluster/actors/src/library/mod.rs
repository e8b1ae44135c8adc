//! The actors of this OS process, of all versions of ractor that it links.
//!
//! Only `linked` names ractor. For any other version, the expansion of `#[observed]` implements [`Library`] in the
//! crate of the program.

mod foreign;
mod handle;
#[cfg(feature = "ractor")]
mod linked;
mod source;

pub use self::{
    foreign::{Library, first_number},
    handle::{ActorHandle, ActorKey, ActorSource, AnyActor, GroupPlace, ProcessStatus, Signal},
};
pub(crate) use self::{
    foreign::{NUMBERS_OF_EACH, any_actor},
    handle::{ancestors, descendants, lineage},
    source::{AllLibraries, Listed, remember},
};
