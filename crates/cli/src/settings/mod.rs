//! The server to which a command connects, and the credentials that the command sends.
//!
//! This file has the flags and reads the files that they name. `selection` decides between flags, variables, contexts and
//! the nodes on this machine. `credentials` has what signs a user in as a caller of the program.

mod contexts;
mod credentials;
mod selection;
mod servers;
pub(crate) mod sessions;

/// The nodes that run on this machine, for commands without any settings.
pub mod local {
    pub use arsenal_core::local::{Announcement, LocalNode, nodes};
}

use std::{
    env,
    path::{Path, PathBuf},
};

use arsenal_client::Client;
use arsenal_core::{
    plain_text::plain_text,
    sizes::{SETTINGS_BYTES_MAX, read_file},
};
use clap::Args;

pub(crate) use contexts::{Context, Contexts, file as contexts_file};
pub(crate) use credentials::{CallerFlags, CallerSettings, Credential, Given, KeptCredentials};
use selection::{ClientEnvironment, Selection, TokenSource};
pub(crate) use servers::Servers;

use crate::error::Failure;

/// The server that a command asks, and the credentials for it.
///
/// Variables are not read by `clap`: a flag for another server must outweigh them all, not only its
/// own one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Args)]
#[command(next_help_heading = "Server")]
pub struct ServerFlags {
    /// The address of a server or of a proxy, or `ARSENAL_SERVER` [default: the current context, or a server on this machine]
    #[arg(long, value_name = "URL")]
    pub server: Option<String>,
    /// A program on this machine or a saved server, as `context list` names it, or `ARSENAL_CONTEXT`
    #[arg(long, value_name = "NAME")]
    pub context: Option<String>,
    /// A file with the token, or `ARSENAL_TOKEN_FILE`; `ARSENAL_TOKEN` contains the token itself
    #[arg(long, value_name = "FILE")]
    pub token_file: Option<PathBuf>,
    /// A file with certificates of authorities (PEM) that are trusted, too, or `ARSENAL_CA_FILE`
    #[arg(long, value_name = "FILE")]
    pub ca_file: Option<PathBuf>,
    /// Asks the simulated cluster of the node; `=false` asks the real one
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_name = "BOOL")]
    pub simulated: Option<bool>,
}

/// A server with its credentials.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The address of the server.
    pub server: String,
    /// The setting from which the address comes, in words, such as "the context `prod`".
    pub source: String,
    /// True if several programs or clusters run on this machine, and no setting selects one.
    pub is_one_of_several: bool,
    /// The bearer token, if a source has one for this server.
    pub token: Option<String>,
    /// Certificates of authorities that are trusted, too.
    pub authorities: Vec<u8>,
}

impl ServerFlags {
    /// Returns a client of the server that the flags, the environment or a context name, or else of
    /// a node that runs on this machine.
    ///
    /// # Errors
    ///
    /// Returns an error if a file cannot be read, or a value cannot be used.
    pub fn client(&self) -> Result<Client, Failure> {
        self.client_at(&self.place()?)
    }

    /// Returns a client of a server that was chosen with these flags.
    pub(crate) fn client_at(&self, place: &Place) -> Result<Client, Failure> {
        let client = Client::with_authorities(&place.server, &place.authorities)?;
        let client = match &place.token {
            Some(token) => client.with_token(token)?,
            None => client,
        };
        Ok(match self.simulated {
            None => client,
            Some(true) => client.with_mode("simulated")?,
            Some(false) => client.with_mode("cluster")?,
        })
    }

    /// Returns the selected server with its credentials.
    ///
    /// # Errors
    ///
    /// Returns an error if a file cannot be read, or the context does not exist.
    pub fn place(&self) -> Result<Place, Failure> {
        self.place_in(&ClientEnvironment::read()?)
    }

    /// Says why commands send no token, if the reason is a variable that is set but empty.
    #[doc(hidden)]
    pub fn empty_token_note(&self) -> Option<String> {
        let selection = self.select(&ClientEnvironment::read().ok()?).ok()?;
        let TokenSource::EmptyVariable(name) = selection.token else { return None };
        Some(format!("{name} is set but empty, so no token is sent; give it a value, or unset it"))
    }

    /// Returns the server of a command that runs on several contexts. A token in the environment is ignored, because it
    /// cannot be meant for all of those servers.
    pub(crate) fn place_of_context(&self) -> Result<Place, Failure> {
        self.place_in(&ClientEnvironment::read()?.without_tokens())
    }

    /// Returns the selected server without a token, so that a broken token file does not keep a user from signing in or out.
    pub(crate) fn place_without_token(&self) -> Result<Place, Failure> {
        let environment = ClientEnvironment::read()?;
        let selection = Selection { token: TokenSource::None, ..self.select(&environment)? };
        self.read_credentials(selection, &environment)
    }

    /// Selects the server, and reads the files with its credentials.
    fn place_in(&self, environment: &ClientEnvironment) -> Result<Place, Failure> {
        self.read_credentials(self.select(environment)?, environment)
    }

    /// Reads the files that a selection names.
    fn read_credentials(
        &self,
        Selection { server, token, ca_file }: Selection,
        environment: &ClientEnvironment,
    ) -> Result<Place, Failure> {
        let authorities = match ca_file {
            Some(file) => read(&file)?,
            None => Vec::new(),
        };
        let token = match token {
            TokenSource::None | TokenSource::EmptyVariable(_) => None,
            TokenSource::Variable(token) => Some(token),
            TokenSource::File(file) => Some(parse_token(&read(&file)?, &file)?),
            TokenSource::OptionalFile(file) => read_file(&file, SETTINGS_BYTES_MAX)
                .ok()
                .and_then(|bytes| parse_token(&bytes, &file).ok()),
        };
        Ok(Place {
            server,
            source: self.describe_source(environment),
            is_one_of_several: self.is_one_of_several(environment),
            token,
            authorities,
        })
    }
}

/// Replaces `~` at the beginning of a path by the home folder. No shell does that in a file, or after `--flag=`.
pub(crate) fn expanded(path: &Path) -> PathBuf {
    match (path.strip_prefix("~"), env::home_dir()) {
        (Ok(rest), Some(home)) => home.join(rest),
        _ => path.to_owned(),
    }
}

/// Reads a file that the user has named.
fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    read_file(&expanded(file), SETTINGS_BYTES_MAX)
        .map_err(|error| Failure::usage(format!("cannot read {}: {error}", file.display())))
}

/// Returns the token in the content of a file, without a byte order mark or surrounding white space.
fn parse_token(bytes: &[u8], file: &Path) -> Result<String, Failure> {
    let name = file.display();
    let text = plain_text(bytes)
        .map_err(|error| Failure::usage(format!("cannot read {name}: {error}")))?;
    let token = text.trim();
    if token.is_empty() {
        return Err(Failure::usage(format!("{name} is empty, but must contain a token")));
    }
    if token.contains(['\n', '\r']) {
        let message = format!("{name} has several lines, but must contain only the token");
        return Err(Failure::usage(message));
    }
    Ok(token.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_file_has_exactly_one_line() {
        let parse = |text: &str| {
            parse_token(text.as_bytes(), Path::new("f")).map_err(|failure| failure.message)
        };
        assert_eq!(parse("\nars_1\r\n\n").unwrap(), "ars_1");
        assert_eq!(parse(" \n").unwrap_err(), "f is empty, but must contain a token");
        let several = parse("token ars_1\nname ci\n").unwrap_err();
        assert_eq!(several, "f has several lines, but must contain only the token");
    }

    #[test]
    fn only_a_leading_tilde_is_the_home_folder() {
        assert_eq!(expanded(Path::new("~/t")), env::home_dir().unwrap().join("t"));
        for path in ["~t", "a/~/t"] {
            assert_eq!(expanded(Path::new(path)), Path::new(path));
        }
    }
}
