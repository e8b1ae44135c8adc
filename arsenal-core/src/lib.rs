//! **Typed operations: registered by one attribute, served on every surface.**

#![cfg_attr(
    not(feature = "routes"),
    allow(dead_code, reason = "the HTTP surface is the only user of some functions")
)]

extern crate self as arsenal_core;

#[doc(hidden)]
#[path = "private.rs"]
pub mod __private;
pub mod address;
pub mod answer;
pub mod arguments;
#[doc(hidden)]
pub mod audited;
pub mod authorize;
#[doc(hidden)]
pub mod blocking;
pub mod call;
pub mod caller;
pub mod clock;
pub mod context;
#[doc(hidden)]
pub mod cookies;
#[doc(hidden)]
pub mod credential;
pub mod decode;
#[doc(hidden)]
pub mod defect;
#[doc(hidden)]
pub mod described;
mod digits;
pub mod dispatch;
pub mod duration;
pub mod effect;
pub mod envelope;
pub mod error;
pub mod execution;
mod extensions;
mod fan_out;
#[doc(hidden)]
pub mod fnv;
#[cfg(feature = "local")]
#[doc(hidden)]
pub mod folders;
pub mod follow;
#[doc(hidden)]
pub mod for_readers;
#[doc(hidden)]
pub mod frozen;
#[doc(hidden)]
pub mod fuzz;
mod gather;
pub mod headers;
#[doc(hidden)]
pub mod health;
mod hiding;
pub mod hooks;
#[cfg(feature = "routes")]
pub mod http;
mod identified;
mod invoke;
#[doc(hidden)]
pub mod lean;
mod lenient_base64;
pub mod limits;
#[cfg(feature = "local")]
#[doc(hidden)]
pub mod local;
#[doc(hidden)]
pub mod locks;
#[doc(hidden)]
pub mod lookalikes;
#[doc(hidden)]
pub mod media_types;
pub mod membership;
pub mod name;
pub mod nearest;
#[doc(hidden)]
pub mod offers;
pub mod openapi;
mod operation_name;
#[doc(hidden)]
pub mod own_crates;
mod ownership;
mod pages;
pub mod partition;
#[doc(hidden)]
pub mod path_template;
pub mod pattern;
pub mod plain_text;
pub mod prelude;
pub mod principal;
pub mod process;
#[doc(hidden)]
pub mod profiling;
#[doc(hidden)]
pub mod program_settings;
pub mod registry;
mod rehearsal;
pub mod request;
pub mod request_id;
pub mod restarts;
mod runs;
#[cfg(test)]
mod samples;
#[doc(hidden)]
pub mod schema;
#[cfg(test)]
mod scripted_cluster;
pub mod secret;
mod shown;
#[doc(hidden)]
pub mod sizes;
pub mod spec;
pub mod streaming;
mod streams;
pub mod target;
pub mod telemetry;
pub mod testing;
#[doc(hidden)]
pub mod time_text;
mod typed_call;
#[doc(hidden)]
pub mod unattended;
mod unknown_names;
pub mod versions;
#[doc(hidden)]
pub mod vocabulary;

#[doc(hidden)]
pub use arsenal_macros::{ArsenalMessage, ArsenalState};
pub use arsenal_macros::{Parameters, blueprint, operation};
pub use error::OperationError;
/// The crates whose traits argument and answer types derive, in the version that core uses.
pub use {schemars, serde};

/// Links crates that contain only operations. Without this, the linker drops a crate that no code
/// refers to, and its operations with it.
///
/// ```ignore
/// arsenal_core::operations!(shop_operations, billing_operations);
/// ```
#[macro_export]
macro_rules! operations {
    ($($krate:ident),+ $(,)?) => {
        $( use $krate as _; )+
    };
}
