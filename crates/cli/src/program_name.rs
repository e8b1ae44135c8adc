//! The name of the program that has these commands.

use std::sync::OnceLock;

/// The name of the running program. It is global, because flags are read in many places that do not know the name.
static PROGRAM: OnceLock<String> = OnceLock::new();

/// Sets the name of the program. Only the first call has an effect.
pub(crate) fn name_program(name: &str) {
    PROGRAM.get_or_init(|| name.to_owned());
}

/// Returns the name of the program, as users type it.
pub(crate) fn program_name() -> &'static str {
    PROGRAM.get().map_or("arsenal", String::as_str)
}
