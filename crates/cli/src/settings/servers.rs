//! The servers that `--context` can name: the saved contexts, and the programs that run on this machine.
//!
//! A running program is a context that nobody had to save. Its name is that of its announcement, and `NAME:PORT` tells
//! copies apart. A saved context wins over a program, so that starting a program never redirects a command.

use super::{
    Context, Contexts,
    local::{self, LocalNode},
};
use crate::error::Failure;

/// The servers that have a name.
#[derive(Debug, Default)]
pub(crate) struct Servers {
    pub(crate) saved: Contexts,
    /// The servers on this machine, lowest address first.
    pub(crate) running: Vec<LocalNode>,
}

impl Servers {
    /// Reads the user's contexts and the announcements on this machine.
    pub(crate) fn read() -> Result<Self, Failure> {
        Ok(Self { saved: Contexts::read()?, running: local::nodes() })
    }

    /// Returns the server with this name. The error names the choices if there is none, or more than one.
    pub(crate) fn named(&self, name: &str) -> Result<Context, Failure> {
        let not_saved = match self.saved.named(name) {
            Ok(context) => return Ok(context.clone()),
            Err(failure) => failure,
        };
        match self.running_as(name).as_slice() {
            // The token of a running server is found by its address.
            [node] => Ok(Context { server: node.url(), ..Context::default() }),
            [] if self.running.is_empty() => Err(not_saved),
            [] => {
                let choices = self.names().join(", ");
                Err(Failure::usage(format!("no context `{name}`: there are {choices}")))
            }
            copies => {
                let choices: Vec<String> = copies.iter().map(|copy| self.name_of(copy)).collect();
                Err(Failure::usage(format!(
                    "`{name}` runs more than once on this machine; choose one of {}",
                    choices.join(", ")
                )))
            }
        }
    }

    /// Returns a name for each server.
    pub(crate) fn names(&self) -> Vec<String> {
        self.saved.contexts.keys().cloned().chain(self.running_names()).collect()
    }

    /// Returns a name for each server on this machine.
    pub(crate) fn running_names(&self) -> Vec<String> {
        self.running.iter().map(|node| self.name_of(node)).collect()
    }

    /// Returns the shortest name that chooses a running server.
    pub(crate) fn name_of(&self, node: &LocalNode) -> String {
        let is_unique = |name: &String| {
            !self.saved.contexts.contains_key(name) && self.running_as(name).len() == 1
        };
        let [plain, with_port, with_address] = spellings(node);
        [plain, with_port].into_iter().find(is_unique).unwrap_or(with_address)
    }

    /// Returns the running servers that have this name.
    fn running_as(&self, name: &str) -> Vec<&LocalNode> {
        // The program `Job_Queue` announces itself as `job-queue`.
        let announced = name.to_ascii_lowercase().replace('_', "-");
        let is_meant = |spelling: &String| spelling == name || *spelling == announced;
        self.running.iter().filter(|node| spellings(node).iter().any(is_meant)).collect()
    }
}

/// Returns the names of a running server, shortest first.
fn spellings(LocalNode { name, http, .. }: &LocalNode) -> [String; 3] {
    [name.clone(), format!("{name}:{}", http.port()), format!("{name}:{http}")]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn servers() -> Servers {
        let node = |name: &str, address: &str| LocalNode {
            http: address.parse().unwrap(),
            is_encrypted: false,
            name: name.to_owned(),
            token_file: name.into(),
        };
        let running = vec![
            node("job-queue", "127.0.0.1:4000"),
            node("prod", "127.0.0.1:4001"),
            node("shop", "127.0.0.1:4002"),
            node("shop", "127.0.0.1:4003"),
            node("shop", "127.0.0.2:4003"),
        ];
        let saved = toml::from_str("contexts.prod.server = 'https://prod.example'").unwrap();
        Servers { saved, running }
    }

    #[test]
    fn each_running_server_has_a_name_that_chooses_it() {
        let servers = servers();
        for node in &servers.running {
            assert_eq!(servers.named(&servers.name_of(node)).unwrap().server, node.url());
        }
        assert_eq!(servers.named("job_queue").unwrap().server, "http://127.0.0.1:4000");
        assert_eq!(servers.named("prod").unwrap().server, "https://prod.example");
    }

    #[test]
    fn an_ambiguous_or_unknown_name_is_refused_with_the_choices() {
        let refusal = |name| servers().named(name).unwrap_err().message;
        let shops = "shop:4002, shop:127.0.0.1:4003, shop:127.0.0.2:4003";
        assert!(refusal("shop").ends_with(&format!("choose one of {shops}")));
        assert!(refusal("shp").ends_with(&format!("are prod, job-queue, prod:4001, {shops}")));
    }
}
