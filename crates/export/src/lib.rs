//! **What a node sends to other systems**: alerts to webhooks and Alertmanager, and with the feature `otel`, spans and
//! measurements to a collector of OpenTelemetry. A member of a cluster and a program of the size `actors` both use it.
//!
//! The items of this crate are internal to Arsenal.

mod collector;
mod notify;
#[cfg(feature = "otel")]
mod otlp;
#[cfg(not(feature = "otel"))]
#[path = "otlp_absent.rs"]
mod otlp;
mod outgoing;

pub use self::{
    collector::Collector,
    notify::{AlertConfig, AlertSource, Notifier},
    otlp::{Otlp, Spans},
};

arsenal_core::own_crate!(built_ins);
