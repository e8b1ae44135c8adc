//! Arguments that are more than a plain value: partial updates, uploaded files, and values that are created for each
//! request.

mod per_request;
mod probe;
mod spool;
mod upload;

pub(crate) use self::spool::SpooledFile;
pub use self::{per_request::PerRequest, upload::Upload};
#[doc(hidden)]
pub use self::{
    per_request::{
        CallerOf, Created, Handover, OptionalCaller, PerRequestOf, Provided, RequiredCaller,
        with_provided,
    },
    probe::{Asserted, OrdinaryType, TypeProbe, TypedAnswer},
    spool::UploadFolder,
};
#[cfg(feature = "routes")]
pub(crate) use self::{spool::Spool, upload::Uploads};
pub use crate::decode::patch::Patch;
