//! `/api/v1/cluster/experiments…`: chaos experiments on real nodes, and their reports.

pub mod compare;
pub mod delete;
pub mod export;
pub mod import;
pub mod inspect;
pub mod list;
pub mod plan;
pub mod replay;
pub mod run;
pub mod status;
pub mod stop;
