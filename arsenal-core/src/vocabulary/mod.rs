//! The words by which people know the built-in operations.
//!
//! The names of operations and parameters are released, and programs rely on them. People read the words of the glossary: the
//! operation `process.stop` is the command `actor stop`, and its parameter `timeout_ms` is the flag `--time-limit`. The command
//! line and the searches take these words from here. The pages get them as `page/reference/vocabulary.js`, which a test writes.

mod callers;
mod commands;
mod durations;
mod synonyms;

pub use callers::{caller, is_admin_token};
pub use commands::{BUILT_IN_TAGS, CommandName, command_of};
pub use durations::{DURATION_FLAGS, TimeUnit, duration_flag};
pub use synonyms::{SYNONYMS, meanings};
