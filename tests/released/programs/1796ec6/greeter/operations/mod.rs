//! The operations of this program.

mod create_greeting;
mod list_greetings;
mod send_greeting;
mod show_greeting;
