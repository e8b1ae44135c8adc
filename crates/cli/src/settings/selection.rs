//! Selects the server of a command and the source of its token.
//!
//! The server comes from the first of: `--server`, `--context`, `ARSENAL_SERVER`, `ARSENAL_CONTEXT`, the current context,
//! a node on this machine, and the default address. A token that belongs to a context, a session or a local node is sent
//! to the server of that context, session or node only.
//!
//! A variable for the token that is set but empty usually comes from a script whose secret is missing. The command then
//! sends no token, because the other sources may have more rights than the missing token.

use std::{env, path::PathBuf};

use arsenal_client::address;
use arsenal_core::name::NodeName;

use super::{Context, ServerFlags, Servers, local::LocalNode, sessions};
use crate::{error::Failure, program_name::program_name};

/// The default address of a node, and of the first node of `arsenal dev`.
const DEFAULT_SERVER: &str = "http://127.0.0.1:4000";

/// The variable that contains a token.
const TOKEN_VARIABLE: &str = "ARSENAL_TOKEN";

/// The variable that names a file with a token.
const TOKEN_FILE_VARIABLE: &str = "ARSENAL_TOKEN_FILE";

/// Everything but the flags that can select a server or credentials.
#[derive(Debug, Default)]
pub(super) struct ClientEnvironment {
    /// The value of `ARSENAL_SERVER`.
    server: Option<String>,
    /// The value of `ARSENAL_CONTEXT`.
    context: Option<String>,
    /// The value of `ARSENAL_TOKEN`.
    token: Option<String>,
    /// The value of `ARSENAL_TOKEN_FILE`.
    token_file: Option<PathBuf>,
    /// The name of the variable for a token that is set but empty. If both are, this is `ARSENAL_TOKEN`.
    empty_token_variable: Option<&'static str>,
    /// The value of `ARSENAL_CA_FILE`.
    ca_file: Option<PathBuf>,
    servers: Servers,
    /// The folder with the sessions of `login`.
    sessions: Option<PathBuf>,
    /// The name under which this program announces itself if it serves without a cluster.
    own_name: String,
}

/// A server, and the sources of the credentials for that server. No file has been read yet.
pub(super) struct Selection {
    pub(super) server: String,
    pub(super) token: TokenSource,
    /// A file with further certificate authorities.
    pub(super) ca_file: Option<PathBuf>,
}

/// The place from which the token for a server comes.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum TokenSource {
    /// The command sends no token.
    None,
    /// The command sends no token, because the variable with this name is set but empty.
    EmptyVariable(&'static str),
    /// `ARSENAL_TOKEN` has this token.
    Variable(String),
    /// The token is in this file, which must be readable.
    File(PathBuf),
    /// The token file of a node on this machine. Reads need no token there, so the file need not be readable.
    OptionalFile(PathBuf),
}

impl ServerFlags {
    /// Selects the server and the sources of its credentials.
    pub(super) fn select(&self, environment: &ClientEnvironment) -> Result<Selection, Failure> {
        let context = match self.context_name(environment) {
            Some(name) => Some(environment.servers.named(name)?),
            None => None,
        };
        let context = context.as_ref();
        let server = address(&self.server_address(context, environment))?;
        // `--server` can override the address of a context. The files of the context are not meant for that server.
        let context = context.filter(|context| is_same_server(&context.server, &server));
        let token = self.token_source(&server, context, environment);
        let ca_file = self
            .ca_file
            .clone()
            .or_else(|| context?.ca_file.clone())
            .or_else(|| environment.ca_file.clone());
        Ok(Selection { server, token, ca_file })
    }

    /// Returns true if no setting names a server, and none runs on this machine.
    pub(crate) fn finds_no_server(&self) -> bool {
        ClientEnvironment::read().is_ok_and(|environment| {
            let is_named = self.server.is_some()
                || environment.server.is_some()
                || self.context_name(&environment).is_some();
            !is_named && environment.preferred_nodes().next().is_none()
        })
    }

    /// Returns the name of the context that applies, if any does.
    fn context_name<'a>(&'a self, environment: &'a ClientEnvironment) -> Option<&'a String> {
        if self.context.is_some() {
            return self.context.as_ref();
        }
        if self.server.is_some() || environment.server.is_some() {
            return None;
        }
        environment.context.as_ref().or(environment.servers.saved.current.as_ref())
    }

    /// Returns the address of the server, as its source spells it.
    fn server_address(&self, context: Option<&Context>, environment: &ClientEnvironment) -> String {
        let of_context = context.map(|context| &context.server);
        if let Some(server) = self.server.as_ref().or(of_context).or(environment.server.as_ref()) {
            return server.clone();
        }
        match environment.preferred_nodes().next() {
            Some(node) => node.url(),
            None => DEFAULT_SERVER.to_owned(),
        }
    }

    /// Returns the first source that has a token for `server`.
    fn token_source(
        &self,
        server: &str,
        context: Option<&Context>,
        environment: &ClientEnvironment,
    ) -> TokenSource {
        if let Some(file) = self.token_file.clone().or_else(|| context?.token_file.clone()) {
            return TokenSource::File(file);
        }
        if let Some(token) = &environment.token {
            return TokenSource::Variable(token.clone());
        }
        if let Some(name) = environment.empty_token_variable {
            return TokenSource::EmptyVariable(name);
        }
        let session = environment.sessions.as_ref().map(|folder| sessions::file(folder, server));
        if let Some(file) = session.filter(|file| file.exists()) {
            return TokenSource::File(file);
        }
        let node =
            environment.servers.running.iter().find(|node| is_same_server(&node.url(), server));
        let file_of_node = node.map(|node| &node.token_file);
        match (&environment.token_file, file_of_node) {
            // The file of the node has all rights, so it must not replace a file that the user has named.
            (Some(file), _) if Some(file) != file_of_node => TokenSource::File(file.clone()),
            (_, Some(file)) => TokenSource::OptionalFile(file.clone()),
            (_, None) => TokenSource::None,
        }
    }

    /// Returns true if several programs or clusters run on this machine, and no setting selects a server.
    pub(super) fn is_one_of_several(&self, environment: &ClientEnvironment) -> bool {
        let has_address = self.server.is_some() || environment.server.is_some();
        if has_address || self.context_name(environment).is_some() {
            return false;
        }
        // The nodes of one cluster share a token file. So do the copies of one program, but they also share their name.
        let mut nodes = environment.preferred_nodes();
        let Some(chosen) = nodes.next() else { return false };
        nodes.any(|other| other.token_file != chosen.token_file || other.name == chosen.name)
    }

    /// Names the setting from which the address of the server comes, for people.
    pub(super) fn describe_source(&self, environment: &ClientEnvironment) -> String {
        if self.server.is_some() {
            return String::from("--server");
        }
        if let Some(context) = self.context_name(environment) {
            return format!("the context `{context}`");
        }
        if environment.server.is_some() {
            return String::from("ARSENAL_SERVER");
        }
        match environment.preferred_nodes().next() {
            Some(node) => format!("`{}` on this machine", environment.servers.name_of(node)),
            None => String::from("the usual address; no server was found"),
        }
    }
}

impl ClientEnvironment {
    /// Reads the variables, the user's contexts and the announcements of local nodes. An empty variable counts as unset,
    /// except for the two variables of the token.
    pub(super) fn read() -> Result<Self, Failure> {
        // A value that is not Unicode must not count as unset, either.
        let text_of = |name: &str| Some(env::var_os(name)?.to_string_lossy().into_owned());
        let variable = |name: &str| text_of(name).filter(|value| !value.trim().is_empty());
        let is_empty = |name: &&str| text_of(name).is_some_and(|value| value.trim().is_empty());
        Ok(Self {
            server: variable("ARSENAL_SERVER"),
            context: variable("ARSENAL_CONTEXT"),
            token: variable(TOKEN_VARIABLE),
            token_file: variable(TOKEN_FILE_VARIABLE).map(PathBuf::from),
            empty_token_variable: [TOKEN_VARIABLE, TOKEN_FILE_VARIABLE].into_iter().find(is_empty),
            ca_file: variable("ARSENAL_CA_FILE").map(PathBuf::from),
            servers: Servers::read()?,
            sessions: sessions::folder(),
            own_name: NodeName::like(program_name()).to_string(),
        })
    }

    /// Forgets `ARSENAL_TOKEN` and `ARSENAL_TOKEN_FILE`.
    pub(super) fn without_tokens(self) -> Self {
        Self { token: None, token_file: None, empty_token_variable: None, ..self }
    }

    /// Returns the servers of this program on this machine. If the program has none, returns all servers on this machine.
    fn preferred_nodes(&self) -> impl Iterator<Item = &LocalNode> {
        let has_own = self.servers.running.iter().any(|node| node.name == self.own_name);
        self.servers.running.iter().filter(move |node| !has_own || node.name == self.own_name)
    }
}

/// Returns true if `candidate`, in any spelling, is the server with the normalised address `server`.
fn is_same_server(candidate: &str, server: &str) -> bool {
    let with_loopback_address = |url: &str| url.replace("://localhost", "://127.0.0.1");
    address(candidate)
        .is_ok_and(|candidate| with_loopback_address(&candidate) == with_loopback_address(server))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::Contexts;

    fn sample_environment() -> ClientEnvironment {
        let context = |server: &str, token: &str| Context {
            server: server.to_owned(),
            token_file: Some(token.into()),
            ca_file: None,
        };
        let contexts = [
            (String::from("prod"), context("https://prod.example", "/prod")),
            (String::from("test"), context("https://test.example", "/test")),
        ];
        let node = LocalNode {
            http: "127.0.0.1:4000".parse().unwrap(),
            is_encrypted: false,
            name: String::from("a"),
            token_file: PathBuf::from("/local"),
        };
        let saved = Contexts { current: None, contexts: contexts.into() };
        let servers = Servers { saved, running: vec![node] };
        ClientEnvironment { servers, ..ClientEnvironment::default() }
    }

    fn server_and_token(
        flags: &ServerFlags,
        environment: &ClientEnvironment,
    ) -> (String, TokenSource) {
        let selection = flags.select(environment).unwrap();
        (selection.server, selection.token)
    }

    #[test]
    fn a_program_prefers_the_server_that_has_its_name() {
        let flags = ServerFlags::default();
        let mut environment = sample_environment();
        environment.servers.running.push(LocalNode {
            http: "127.0.0.1:4100".parse().unwrap(),
            name: String::from("shop"),
            token_file: "/shop".into(),
            is_encrypted: false,
        });
        assert_eq!(server_and_token(&flags, &environment).0, "http://127.0.0.1:4000");
        assert!(flags.is_one_of_several(&environment));
        environment.own_name = String::from("shop");
        let own =
            (String::from("http://127.0.0.1:4100"), TokenSource::OptionalFile("/shop".into()));
        assert_eq!(server_and_token(&flags, &environment), own);
        assert!(!flags.is_one_of_several(&environment));
    }

    #[test]
    fn copies_of_a_program_are_several_servers_and_nodes_of_a_cluster_are_not() {
        let with_second = |name: &str| {
            let mut environment = sample_environment();
            let first = environment.servers.running[0].clone();
            let http = "127.0.0.1:4001".parse().unwrap();
            environment.servers.running.push(LocalNode { http, name: name.to_owned(), ..first });
            environment
        };
        assert!(!ServerFlags::default().is_one_of_several(&with_second("b")));
        let copies = with_second("a");
        assert!(ServerFlags::default().is_one_of_several(&copies));

        let by_name = ServerFlags { context: Some("a:4001".into()), ..ServerFlags::default() };
        let selection = by_name.select(&copies).unwrap();
        assert_eq!(selection.server, "http://127.0.0.1:4001");
        assert_eq!(selection.token, TokenSource::OptionalFile("/local".into()));
    }

    #[test]
    fn an_empty_variable_yields_only_to_a_token_that_was_given() {
        let mut environment = sample_environment();
        environment.empty_token_variable = Some(TOKEN_VARIABLE);
        environment.token_file = Some("/of-the-server".into());
        let flags = ServerFlags::default();
        let nothing = TokenSource::EmptyVariable("ARSENAL_TOKEN");
        assert_eq!(server_and_token(&flags, &environment).1, nothing);
        let with_file = ServerFlags { token_file: Some("/own".into()), ..ServerFlags::default() };
        assert_eq!(server_and_token(&with_file, &environment).1, TokenSource::File("/own".into()));

        environment.empty_token_variable = Some(TOKEN_FILE_VARIABLE);
        environment.token = Some(String::from("own"));
        assert_eq!(server_and_token(&flags, &environment).1, TokenSource::Variable("own".into()));
    }

    #[test]
    fn the_token_of_a_local_node_does_not_replace_a_named_file() {
        let token_with = |file: &str| {
            let token_file = Some(file.into());
            let environment = ClientEnvironment { token_file, ..sample_environment() };
            server_and_token(&ServerFlags::default(), &environment).1
        };
        assert_eq!(token_with("/reader"), TokenSource::File("/reader".into()));
        assert_eq!(token_with("/local"), TokenSource::OptionalFile("/local".into()));
    }

    #[test]
    fn a_flag_for_another_server_outweighs_everything_else() {
        let text = |text: &str| Some(text.to_owned());
        let mut environment = sample_environment();
        let local =
            (String::from("http://127.0.0.1:4000"), TokenSource::OptionalFile("/local".into()));
        assert_eq!(server_and_token(&ServerFlags::default(), &environment), local);
        environment.servers.saved.current = text("prod");
        let prod = (String::from("https://prod.example"), TokenSource::File("/prod".into()));
        assert_eq!(server_and_token(&ServerFlags::default(), &environment), prod);
        environment.server = text("http://LOCALHOST:4000/ ");
        assert_eq!(
            server_and_token(&ServerFlags::default(), &environment).1,
            local.1,
            "the token of that node"
        );
        environment.token = text("t");
        let by_name = ServerFlags { context: text("test"), ..ServerFlags::default() };
        let test = (String::from("https://test.example"), TokenSource::File("/test".into()));
        assert_eq!(server_and_token(&by_name, &environment), test, "not the variables");
        environment.token = None;
        let other = ServerFlags { server: text("https://other.example"), ..ServerFlags::default() };
        assert_eq!(
            server_and_token(&other, &environment).1,
            TokenSource::None,
            "no token of another server"
        );
    }
}
