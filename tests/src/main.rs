//! The `arsenal` program with additional operations and actors that misbehave in the ways that the
//! tests need.

mod allocations;
mod asking;
mod bound;
mod busy;
mod churn;
mod clerk;
mod count;
mod courier;
mod echo;
mod fault;
mod forward;
mod greedy;
mod hashing;
mod hoarding;
mod kiosk;
mod mailer;
mod named;
mod newer;
mod note;
mod panicking;
mod passing;
mod place;
mod places;
mod public;
mod relay;
mod shop;
mod slow;
mod stubborn;
mod tally;
mod ticks;
mod unruly;
mod vault;
mod waiting;

arsenal_server::repeatable!();

fn main() -> std::process::ExitCode {
    let program = arsenal_server::Program::new().node(public::unless_wanted);
    if std::env::var_os(mailer::VARIABLE).is_some() {
        return program.node(|node| node.component(|_| mailer::Mailer::default())).run();
    }
    if std::env::var_os(kiosk::VARIABLE).is_some() {
        return kiosk::program().run();
    }
    if newer::is_newer() {
        return program.node(|node| node.called("shop", "2.0.0")).run();
    }
    program.run()
}
