//! The `arsenal` program with additional operations and actors that misbehave in the ways that the
//! tests need.

mod allocations;
mod asking;
mod bound;
mod churn;
mod clerk;
mod count;
mod echo;
mod fault;
mod forward;
mod greedy;
mod hashing;
mod named;
mod note;
mod panicking;
mod passing;
mod place;
mod places;
mod relay;
mod shop;
mod slow;
mod stubborn;
mod ticks;
mod unruly;
mod vault;
mod waiting;

arsenal_server::repeatable!();

fn main() -> std::process::ExitCode {
    arsenal_server::run()
}
