//! `/api/v1/cluster/findings…`

pub mod list;
#[cfg(feature = "cluster")]
pub mod share;
#[cfg(test)]
mod tests;
