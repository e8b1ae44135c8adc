//! Tests of the macros for actors: blueprints, messages from JSON to real actors, messages between
//! nodes, and the descriptions of the types.

mod blueprint_macro;
mod json;
mod known;
mod local;
mod shop;
mod state;
mod wire;
