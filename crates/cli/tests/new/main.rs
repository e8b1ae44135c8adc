//! Tests of `arsenal new`.

mod app;
mod observer;
mod observer_diffs;
