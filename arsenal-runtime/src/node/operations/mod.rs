//! The operations that nodes call on each other, to find processes and to announce their departure.

pub mod departures;
pub mod failures;
pub mod find;
