//! Turns the symbols of a stack into the frames that people read. Pure.
//!
//! A raw stack of a handler has a hundred frames, most of them in the runtime, with names that fill several lines. This
//! module shortens the names (`names`), tells the code of the program from that of libraries (`origin`,
//! `arsenal_sources`), and leaves out the frames that only pass a call on (`folding`).

mod arsenal_sources;
mod call;
mod call_table;
mod folding;
mod names;
mod origin;
mod owner;
#[cfg(test)]
mod tests;
mod wait_kind;

pub(crate) use self::{
    call::Call,
    call_table::{CallTable, LinesObstacle},
    folding::fold,
    owner::{handler_name, owner_frames},
    wait_kind::{awaited, wait_kind},
};
