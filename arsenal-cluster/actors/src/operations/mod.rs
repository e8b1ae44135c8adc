//! The operations on processes that need only their table.

mod existence;
mod failures;
mod find;
mod pausing;

#[expect(deprecated, reason = "programs still name it")]
pub use self::existence::refuse_nobody;
pub use self::{
    existence::{ensure_process_exists, nobody_named},
    failures::process_failures,
    find::{call_find_processes, find_processes},
    pausing::{MeasureMode, ProcessMeasure, ProcessPause, measure, pause, resume},
};
