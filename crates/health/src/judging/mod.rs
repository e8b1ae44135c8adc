//! Decisions about series of numbers.

pub mod anomaly;
pub mod forecast;
#[doc(hidden)]
pub mod growth;
pub mod peers;

mod counter;
mod days;
mod evidence;
mod median;
mod tail;
mod window;

#[cfg(test)]
mod noise;
