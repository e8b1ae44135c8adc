//! The commands `login` and `logout`.
//!
//! A server can have two kinds of users: the callers of its program (`caller`), and its operators (`sso`). `login` is for the
//! callers if there are any, because most users of such a server are.

mod caller;
#[cfg(feature = "sso")]
mod sso;

use clap::{Args, Command, Subcommand};

pub(super) use self::caller::with_sign_in_advice;
use super::paste::CommandWriter;
use crate::{
    catalogue::{Cache, Catalogue},
    error::Failure,
    output::say,
    settings::{CallerFlags, KeptCredentials, ServerFlags},
    waiting::unless_interrupted,
};

/// The commands that sign in and out.
#[derive(Debug, Subcommand)]
pub(crate) enum LoginCommand {
    /// Signs in to a server, for the following commands
    Login(LoginFlags),
    /// Signs out of a server
    Logout(ServerFlags),
}

/// The flags of `login`.
#[derive(Debug, Args)]
pub(crate) struct LoginFlags {
    /// Signs in as an operator at the identity provider, even if the program has callers of its own
    #[cfg(feature = "sso")]
    #[arg(long, conflicts_with_all = ["credential_file", "scheme"])]
    operator: bool,
    /// Signs in through the server and asks for a code from the browser, even if the provider offers the device flow
    #[cfg(feature = "sso")]
    #[arg(long, conflicts_with_all = ["credential_file", "scheme"])]
    no_device_flow: bool,
    #[command(flatten)]
    caller: CallerFlags,
    #[command(flatten)]
    server: ServerFlags,
}

impl LoginCommand {
    /// Runs the command.
    pub(crate) async fn run(self, program: &Command) -> Result<(), Failure> {
        match self {
            Self::Login(flags) => login(program, &flags).await,
            Self::Logout(flags) => unless_interrupted(logout(&flags)).await,
        }
    }
}

/// Signs in as a caller or as an operator. No handler of Ctrl-C is installed before a prompt, so that this key ends it.
async fn login(program: &Command, flags: &LoginFlags) -> Result<(), Failure> {
    #[cfg(feature = "sso")]
    if flags.operator || flags.no_device_flow {
        return unless_interrupted(sso::login(flags)).await;
    }
    let place = flags.server.place_without_token()?;
    let client = flags.server.client_at(&place)?;
    // The public gets all operations that have callers. An operator's token only keeps the others in the cache.
    let describing = flags.server.client().unwrap_or_else(|_unreadable| client.clone());
    let mut served = Cache::of(&place.server).refreshed(&describing, true).await;
    if served.is_empty() {
        served = Cache::of(&place.server).refreshed(&client, true).await;
    }
    let catalogue = Catalogue::linked().overlaid(served);
    if !catalogue.schemes().is_empty() || flags.caller != CallerFlags::default() {
        let writer = CommandWriter::new(program, &catalogue, &flags.server, None);
        return caller::login(&place.server, &flags.caller.read()?, &writer);
    }
    #[cfg(feature = "sso")]
    return unless_interrupted(sso::login(flags)).await;
    #[cfg(not(feature = "sso"))]
    Err(Failure::failed(format!(
        "{} shows no callers of its own, and this program has no single sign-on; use a token with --token-file or ARSENAL_TOKEN",
        place.server
    )))
}

/// Forgets the credentials of a caller, and ends the session of an operator.
#[cfg_attr(
    not(feature = "sso"),
    expect(clippy::unused_async, reason = "only a session is ended on the server")
)]
async fn logout(flags: &ServerFlags) -> Result<(), Failure> {
    let server = flags.place_without_token()?.server;
    let was_signed_in = KeptCredentials::forget(&server)?;
    #[cfg(feature = "sso")]
    let was_signed_in = sso::logout(flags).await? || was_signed_in;
    if was_signed_in {
        say(format_args!("Signed out of {server}."));
    } else {
        say(format_args!("Not signed in to {server}."));
    }
    Ok(())
}
