//! The credentials of one node, from the configured files or from its data directory.

use std::{path::PathBuf, time::SystemTime};

use arsenal_cluster::network::{DatagramKey, DatagramKeys, ractor::ClusterTls};
use arsenal_http::{
    files::PrivateFileError,
    secrets::{Token, Tokens},
};

use super::{Secret, certificates};
use crate::{
    config::{ConfigError, ServeConfig},
    data_dir::DataDir,
};

/// The credentials of a node.
#[derive(Debug)]
pub(crate) struct Credentials {
    pub(crate) secret: Secret,
    /// A second secret that is accepted for datagrams while the secret is being changed.
    accepted_secret: Option<Secret>,
    pub(crate) tokens: Tokens,
    /// The file of the HTTP token.
    pub(crate) token_file: PathBuf,
    /// The certificates for connections to other nodes; `None` if they are not encrypted.
    pub(crate) tls: Option<ClusterTls>,
}

impl Credentials {
    /// Reads the credentials. At the first start, creates those that are not configured. A
    /// configured file must exist.
    pub(crate) fn of(
        config: &ServeConfig,
        data_dir: &DataDir,
        now: SystemTime,
    ) -> Result<Self, ConfigError> {
        let tls = config.files.certificates.as_ref();
        let token_file = token_file(config);
        let secret = secret(config, data_dir)?;
        Ok(Self {
            accepted_secret: accepted_secret(config, &secret)?,
            secret,
            tokens: read_tokens(config)?,
            token_file,
            tls: tls.map(|files| certificates::read(&config.name, files, now)).transpose()?,
        })
    }

    /// Returns the cluster's secret, and the second accepted secret, if there is one.
    pub(crate) fn secrets(&self) -> impl Iterator<Item = &Secret> {
        std::iter::once(&self.secret).chain(&self.accepted_secret)
    }

    /// Returns the keys for datagrams of one purpose.
    pub(crate) fn datagram_keys(&self, purpose: &str) -> DatagramKeys {
        let key = |secret: &Secret| DatagramKey::new(secret.key(purpose));
        DatagramKeys::new(key(&self.secret), self.accepted_secret.as_ref().map(key))
    }
}

/// Reads the secret. Does not create one for a node that joins others, because the other nodes
/// would reject it.
fn secret(config: &ServeConfig, data_dir: &DataDir) -> Result<Secret, ConfigError> {
    let own = data_dir.path().join("secret");
    if let Some(given) = &config.files.secret {
        return Secret::read(given).map_err(|error| unusable("--secret-file", &error));
    }
    if config.seeks_others() && !own.exists() {
        return Err(ConfigError::new(format!(
            "a node that joins others needs their secret: copy it to {}, or set --secret-file",
            own.display()
        )));
    }
    Secret::read_or_create(&own).map_err(|error| unusable("the secret", &error))
}

/// Reads the second accepted secret. It must differ from the current one, because the operator
/// would otherwise believe that a change of the secret has begun.
fn accepted_secret(config: &ServeConfig, secret: &Secret) -> Result<Option<Secret>, ConfigError> {
    let Some(path) = config.files.accepted_secret.as_deref() else { return Ok(None) };
    let accepted = Secret::read(path).map_err(|error| unusable("--accept-secret-file", &error))?;
    if accepted == *secret {
        return Err(ConfigError::new(format!(
            "--accept-secret-file: {} has the secret that this node already uses; use the file of \
             the other secret, or remove the setting",
            path.display()
        )));
    }
    Ok(Some(accepted))
}

fn token_file(config: &ServeConfig) -> PathBuf {
    config.files.token.clone().unwrap_or_else(|| config.data_dir.join("token"))
}

/// Reads the tokens at the start of a node. Creates the main token if no file is configured.
fn read_tokens(config: &ServeConfig) -> Result<Tokens, ConfigError> {
    if config.files.token.is_none() {
        let made = Token::read_or_create(&token_file(config));
        made.map_err(|error| unusable("the token", &error))?;
    }
    read_tokens_again(config)
}

/// Reads the tokens from their files again. A missing token is an error: a new one would lock out
/// all clients.
pub(crate) fn read_tokens_again(config: &ServeConfig) -> Result<Tokens, ConfigError> {
    let what = if config.files.token.is_some() { "--token-file" } else { "the token" };
    let current = Token::read(&token_file(config)).map_err(|error| unusable(what, &error))?;
    let given = |file: &Option<PathBuf>, flag| {
        let token = file.as_deref().map(Token::read).transpose();
        token.map_err(|error| unusable(flag, &error))
    };
    let accepted = given(&config.files.accepted_token, "--accept-token-file")?;
    let reading = given(&config.files.reading_token, "--read-token-file")?;
    if let Some(reading) = &reading
        && [Some(&current), accepted.as_ref()]
            .into_iter()
            .flatten()
            .any(|token| token.matches(reading.expose().as_bytes()))
    {
        return Err(ConfigError::new(String::from(
            "--read-token-file: this token has write access; use another one for read-only clients",
        )));
    }
    Ok(Tokens { current, accepted, reading })
}

fn unusable(what: &str, error: &PrivateFileError) -> ConfigError {
    ConfigError::new(format!("{what}: {error}"))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::config::ServeFlags;

    fn load(folder: &Path, flags: ServeFlags) -> Result<Credentials, ConfigError> {
        let flags = ServeFlags { data_dir: Some(folder.display().to_string()), ..flags };
        let config = ServeConfig::load(flags, |_| None).unwrap();
        Credentials::of(&config, &DataDir::open(folder).unwrap(), SystemTime::UNIX_EPOCH)
    }

    #[test]
    fn the_first_node_makes_what_the_others_are_given() {
        let folder = tempfile::tempdir().unwrap();
        let (first, second) = (folder.path().join("a"), folder.path().join("b"));
        let made = load(&first, ServeFlags::default()).unwrap();

        let joining = ServeFlags {
            name: Some("b".to_owned()),
            join: vec!["127.0.0.1:7009".to_owned()],
            ..Default::default()
        };
        let error = load(&second, joining.clone()).unwrap_err().to_string();
        assert!(error.contains("needs their secret"), "{error}");

        let file = |name: &str| Some(first.join(name).display().to_string());
        let joining =
            ServeFlags { secret_file: file("secret"), token_file: file("token"), ..joining };
        let joined = load(&second, joining).unwrap();
        assert_eq!(joined.secret.key("x"), made.secret.key("x"));
        assert_ne!(joined.secret.key("x"), made.secret.key("y"));
        assert_eq!(joined.tokens.current.expose(), made.tokens.current.expose());
    }

    #[test]
    fn a_given_file_must_exist() {
        let folder = tempfile::tempdir().unwrap();
        let flags = ServeFlags { token_file: Some("/no/token".to_owned()), ..Default::default() };
        let error = load(folder.path(), flags).unwrap_err().to_string();
        assert!(error.contains("--token-file: /no/token: there is no such file"), "{error}");
        let accept_secret_file = Some("/no/secret".to_owned());
        let flags = ServeFlags { accept_secret_file, ..Default::default() };
        let error = load(folder.path(), flags).unwrap_err().to_string();
        assert!(error.contains("--accept-secret-file: /no/secret: there is no such"), "{error}");
    }

    #[test]
    fn a_token_for_reading_is_another_one() {
        let folder = tempfile::tempdir().unwrap();
        load(folder.path(), ServeFlags::default()).unwrap();
        let own = Some(folder.path().join("token").display().to_string());
        let flags = ServeFlags { read_token_file: own, ..Default::default() };
        let error = load(folder.path(), flags).unwrap_err().to_string();
        assert!(error.contains("has write access"), "{error}");
    }

    #[test]
    fn a_second_secret_is_another_one() {
        let folder = tempfile::tempdir().unwrap();
        load(folder.path(), ServeFlags::default()).unwrap();
        let own = Some(folder.path().join("secret").display().to_string());
        let flags = ServeFlags { accept_secret_file: own, ..Default::default() };
        let error = load(folder.path(), flags).unwrap_err().to_string();
        assert!(error.contains("has the secret that this node already uses"), "{error}");
    }
}
