//! The copies that nodes keep of what the voters decided: their condition, and their repair.

#[doc(inline)]
pub use arsenal_runtime::voters::{
    CopyReport, DifferingRecord, HeldChoice, HeldOutcome, HeldRow, Repair, UnreadableRecord,
};
