//! The credentials with which a user calls the open operations of a program: given for one command, or kept for a server.
//!
//! They have nothing to do with Arsenal's token. A request has either that token or such a credential, and never both.

use std::{
    env, fmt, fs, io,
    path::{Path, PathBuf},
};

use arsenal_client::Client;
use arsenal_core::sizes::{SETTINGS_BYTES_MAX, read_file};
use clap::Args;
use serde::{Deserialize, Serialize};

use super::{ServerFlags, parse_token, read, sessions};
use crate::{
    catalogue::{Cache, Carrier, Catalogue, Scheme},
    error::Failure,
};

/// The variable that contains a credential.
const CREDENTIAL_VARIABLE: &str = "ARSENAL_CREDENTIAL";

/// The variable that names a file with a credential.
const CREDENTIAL_FILE_VARIABLE: &str = "ARSENAL_CREDENTIAL_FILE";

/// The variable that names the scheme.
const SCHEME_VARIABLE: &str = "ARSENAL_SCHEME";

/// The credential of a caller of the program.
#[derive(Clone, Debug, Default, PartialEq, Eq, Args)]
#[command(next_help_heading = "Caller")]
pub(crate) struct CallerFlags {
    /// A file with your token, key or USER:PASSWORD, or `ARSENAL_CREDENTIAL_FILE`; `ARSENAL_CREDENTIAL` contains it itself
    #[arg(long, value_name = "FILE")]
    pub(crate) credential_file: Option<PathBuf>,
    /// The scheme by which the credential is sent, or `ARSENAL_SCHEME` [default: the first]
    #[arg(long, value_name = "NAME")]
    pub(crate) scheme: Option<String>,
}

/// The caller's credential and scheme, from flags and variables.
#[derive(Default)]
pub(crate) struct CallerSettings {
    pub(crate) given: Given,
    /// The name of the only scheme to use.
    pub(crate) scheme: Option<String>,
}

/// The secret that a flag or a variable gives.
#[derive(Default)]
pub(crate) enum Given {
    /// There is no such secret, so a kept credential applies.
    #[default]
    Nothing,
    /// The variable with this name is set but empty. As with tokens, the command then acts as nobody, and not as whoever has
    /// signed in on this machine.
    EmptyVariable(&'static str),
    /// The user writes the header of the credential by hand.
    Withheld,
    /// A token, a key, the value of a cookie, or `USER:PASSWORD`.
    Secret(String),
}

/// A credential in the form in which it is sent, so that using it needs no document.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Credential {
    /// The name of the scheme.
    pub(crate) scheme: String,
    carrier: Carrier,
    /// The whole value of the header.
    value: String,
}

/// The credentials that are kept for one server, the newest first.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct KeptCredentials {
    credentials: Vec<Credential>,
}

impl ServerFlags {
    /// Returns the headers, each with its name and its value, with which the user calls the open operations of the selected
    /// server: the credential of `ARSENAL_CREDENTIAL` or `ARSENAL_CREDENTIAL_FILE`, or else those that commands have kept.
    ///
    /// The list is empty if there are none, and has each name once. If it has `Authorization`, a request cannot also have
    /// [`Place::token`](super::Place::token). Only a credential from a variable needs a request to the server, for its scheme.
    ///
    /// # Errors
    ///
    /// Returns an error if a file cannot be read, or the server has no scheme for the given credential.
    pub async fn caller_headers(&self) -> Result<Vec<(String, String)>, Failure> {
        let settings = CallerFlags::default().read()?;
        let place = self.place_without_token()?;
        let credentials = match &settings.given {
            Given::EmptyVariable(_) | Given::Withheld => Vec::new(),
            Given::Nothing => {
                let mut kept = KeptCredentials::read(&place.server)?.credentials;
                kept.retain(|credential| settings.allows(&credential.scheme));
                kept
            }
            Given::Secret(secret) => {
                let served =
                    Cache::of(&place.server).refreshed(&self.client_at(&place)?, false).await;
                let schemes = Catalogue::linked().overlaid(served).schemes();
                vec![Credential::new(settings.scheme_among(&schemes)?, secret)?]
            }
        };
        Ok(headers_of(credentials))
    }
}

/// Returns one header for each name. The first credential for a header wins, but cookies are joined.
fn headers_of(credentials: Vec<Credential>) -> Vec<(String, String)> {
    let mut headers: Vec<(String, String)> = Vec::new();
    for Credential { carrier, value, .. } in credentials {
        let name = carrier.header_name();
        match headers.iter_mut().find(|(known, _)| known.eq_ignore_ascii_case(name)) {
            Some((_, cookies)) if matches!(carrier, Carrier::Cookie(_)) => {
                cookies.extend(["; ", &value]);
            }
            Some(_) => {}
            None => headers.push((name.to_owned(), value)),
        }
    }
    headers
}

impl CallerFlags {
    /// Reads the variables, and the file that a flag or a variable names. The flag wins.
    pub(crate) fn read(&self) -> Result<CallerSettings, Failure> {
        let text_of = |name: &str| Some(env::var_os(name)?.to_string_lossy().trim().to_owned());
        let from_file = |file: &Path| parse_token(&read(file)?, file).map(Given::Secret);
        let given = match (
            &self.credential_file,
            text_of(CREDENTIAL_VARIABLE),
            text_of(CREDENTIAL_FILE_VARIABLE),
        ) {
            (Some(file), _, _) => from_file(file)?,
            (None, Some(secret), _) if secret.is_empty() => {
                Given::EmptyVariable(CREDENTIAL_VARIABLE)
            }
            (None, Some(secret), _) => Given::Secret(secret),
            (None, None, Some(file)) if file.is_empty() => {
                Given::EmptyVariable(CREDENTIAL_FILE_VARIABLE)
            }
            (None, None, Some(file)) => from_file(Path::new(&file))?,
            (None, None, None) => Given::Nothing,
        };
        let scheme = self.scheme.clone().or_else(|| text_of(SCHEME_VARIABLE));
        Ok(CallerSettings { given, scheme: scheme.filter(|name| !name.is_empty()) })
    }
}

impl CallerSettings {
    /// Returns the credential for an operation with these schemes; `None` if the request is anonymous.
    pub(crate) fn credential(
        &self,
        server: &str,
        schemes: &[Scheme],
    ) -> Result<Option<Credential>, Failure> {
        if schemes.is_empty() {
            return Ok(None);
        }
        let scheme = self.scheme_among(schemes)?;
        match &self.given {
            Given::EmptyVariable(_) | Given::Withheld => Ok(None),
            Given::Secret(secret) => Credential::new(scheme, secret).map(Some),
            Given::Nothing => {
                let kept = KeptCredentials::read(server)?.credentials.into_iter();
                let mut allowed = kept.filter(|credential| self.allows(&credential.scheme));
                Ok(allowed.find(|credential| schemes.iter().any(|scheme| credential.is_of(scheme))))
            }
        }
    }

    /// Returns the scheme that the user has named, or else the first.
    pub(crate) fn scheme_among<'a>(&self, schemes: &'a [Scheme]) -> Result<&'a Scheme, Failure> {
        schemes.iter().find(|scheme| self.allows(&scheme.name)).ok_or_else(|| {
            let names: Vec<&str> = schemes.iter().map(|scheme| scheme.name.as_str()).collect();
            // The name is not quoted, because it may by mistake be the secret.
            Failure::usage(if names.is_empty() {
                String::from("no operation of the server takes a credential of its own, or the server does not answer")
            } else {
                format!("--scheme or {SCHEME_VARIABLE} must be one of {}", names.join(", "))
            })
        })
    }

    fn allows(&self, scheme: &str) -> bool {
        self.scheme.as_ref().is_none_or(|named| named.eq_ignore_ascii_case(scheme))
    }
}

impl Credential {
    /// Creates the credential that sends a secret by a scheme.
    pub(crate) fn new(scheme: &Scheme, secret: &str) -> Result<Self, Failure> {
        let name = &scheme.name;
        if scheme.carrier == Carrier::Basic && !secret.contains(':') {
            return Err(Failure::usage(format!(
                "a credential for the scheme `{name}` is USER:PASSWORD"
            )));
        }
        let value = scheme.carrier.header_value(secret);
        if value.contains(char::is_control) {
            return Err(Failure::usage(format!(
                "the credential for `{name}` has a control character"
            )));
        }
        Ok(Self { scheme: name.clone(), carrier: scheme.carrier.clone(), value })
    }

    /// Creates the credential that returns a cookie exactly as a server has set it: `NAME=VALUE`.
    pub(crate) fn of_cookie(scheme: &Scheme, pair: &str) -> Self {
        Self {
            scheme: scheme.name.clone(),
            carrier: scheme.carrier.clone(),
            value: pair.to_owned(),
        }
    }

    /// Returns a client that sends this credential with each request.
    pub(crate) fn add_to(&self, client: Client) -> Result<Client, Failure> {
        Ok(client.with_credential(self.carrier.header_name(), &self.value)?)
    }

    /// Returns true if the credential is one of this scheme.
    pub(crate) fn is_of(&self, scheme: &Scheme) -> bool {
        self.scheme == scheme.name && self.carrier == scheme.carrier
    }
}

impl fmt::Debug for Credential {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Credential").field("scheme", &self.scheme).finish_non_exhaustive()
    }
}

impl KeptCredentials {
    /// Reads the credentials for a server; none if the user has not signed in there.
    pub(crate) fn read(server: &str) -> Result<Self, Failure> {
        let Ok(file) = file_for(server) else { return Ok(Self::default()) };
        let unreadable = |reason: &dyn fmt::Display| {
            Failure::failed(format!(
                "cannot read {}: {reason}; `logout` removes it",
                file.display()
            ))
        };
        match read_file(&file, SETTINGS_BYTES_MAX) {
            // The error of the parser may quote a credential.
            Ok(bytes) => {
                serde_json::from_slice(&bytes).map_err(|_error| unreadable(&"it is damaged"))
            }
            Err(_) if !file.exists() => Ok(Self::default()),
            Err(error) => Err(unreadable(&error)),
        }
    }

    /// Returns the names of the schemes.
    pub(crate) fn scheme_names(&self) -> Vec<&str> {
        self.credentials.iter().map(|credential| credential.scheme.as_str()).collect()
    }

    /// Returns true if a credential is kept.
    pub(crate) fn contains(&self, credential: &Credential) -> bool {
        self.credentials.contains(credential)
    }

    /// Adds a credential, in place of all those for the same kind of caller. Otherwise the user would be two people, by the
    /// scheme that a surface happens to prefer.
    pub(crate) fn add(&mut self, credential: Credential, catalogue: &Catalogue) {
        let mut kinds = catalogue.schemes_by_caller();
        kinds.retain(|schemes| schemes.iter().any(|scheme| credential.is_of(scheme)));
        let is_replaced = |kept: &Credential| {
            kept.scheme == credential.scheme
                || kinds.iter().flatten().any(|scheme| kept.is_of(scheme))
        };
        self.credentials.retain(|kept| !is_replaced(kept));
        self.credentials.insert(0, credential);
    }

    /// Removes the credential of a scheme.
    pub(crate) fn remove(&mut self, scheme: &Scheme) {
        self.credentials.retain(|kept| !kept.is_of(scheme));
    }

    /// Writes the credentials for a server to a file that only the user can read.
    pub(crate) fn write(&self, server: &str) -> Result<(), Failure> {
        if self.credentials.is_empty() {
            return Self::forget(server).map(drop);
        }
        let file = file_for(server)?;
        let written = serde_json::to_string(self).map_err(io::Error::from);
        written
            .and_then(|text| sessions::store(&file, &text))
            .map_err(|error| Failure::failed(format!("cannot write {}: {error}", file.display())))
    }

    /// Removes all credentials for a server. Returns false if there were none.
    pub(crate) fn forget(server: &str) -> Result<bool, Failure> {
        let file = file_for(server)?;
        match fs::remove_file(&file) {
            Ok(()) => Ok(true),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(false),
            Err(error) => Err(Failure::failed(format!("{}: {error}", file.display()))),
        }
    }
}

/// Returns the file with the credentials for a server. The file of a session has no dot in its name.
fn file_for(server: &str) -> Result<PathBuf, Failure> {
    Ok(sessions::required_file(server)?.with_extension("caller"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn credential(carrier: Carrier, secret: &str) -> Result<Credential, Failure> {
        let name = String::from("any");
        let scheme = Scheme {
            name,
            carrier,
            provider: None,
            issued_by: Vec::new(),
            issued_at: String::new(),
        };
        Credential::new(&scheme, secret)
    }

    #[test]
    fn the_newest_credential_gets_a_header_and_cookies_are_joined() {
        let kept = [
            (Carrier::Authorization(String::from("Token")), "new"),
            (Carrier::Cookie(String::from("a")), "1"),
            (Carrier::Basic, "old:old"),
            (Carrier::Cookie(String::from("b")), "2"),
        ];
        let headers =
            headers_of(kept.map(|(carrier, secret)| credential(carrier, secret).unwrap()).into());
        let lines: Vec<String> =
            headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        assert_eq!(lines, ["Authorization: Token new", "Cookie: a=1; b=2"]);
    }

    #[test]
    fn a_credential_that_cannot_be_sent_is_refused_and_not_quoted() {
        for (carrier, secret) in
            [(Carrier::Basic, "hunter2"), (Carrier::Header(String::from("K")), "hunter2\r\nX: y")]
        {
            assert!(!credential(carrier, secret).unwrap_err().message.contains("hunter2"));
        }
    }
}
