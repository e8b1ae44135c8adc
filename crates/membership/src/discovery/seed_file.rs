//! Discovery by a file that lists addresses, one or more per line; `#` begins a comment.
//!
//! The file is read periodically, because not every file system reports changes, and a mounted
//! `ConfigMap` changes by switching a symbolic link.

use std::{
    collections::BTreeSet,
    net::SocketAddr,
    path::{Path, PathBuf},
    time::Duration,
};

use arsenal_core::plain_text::plain_text;
use arsenal_network::Peer;
use futures_util::{StreamExt as _, future::BoxFuture, stream};
use litemap::LiteMap;
use tokio::{
    fs::File,
    io::AsyncReadExt as _,
    time::{Instant, timeout},
};

use super::{Answer, DiscoveryKind, LookError, NameServers, Strategy};

/// The maximum size of the file.
pub const SEED_FILE_BYTES_MAX: u64 = 64 << 10;

/// The interval at which the file is read.
const EVERY: Duration = Duration::from_secs(1);

/// The maximum number of characters of an invalid word in an error message.
const SHOWN_MAX: usize = 60;

/// The interval at which a host is looked up again.
const HOSTS_EVERY: Duration = Duration::from_secs(10);

/// The maximum duration of all host lookups together: the other addresses wait for them.
const LOOK_UP_MAX: Duration = Duration::from_secs(5);

/// The maximum number of concurrent host lookups.
const LOOKUPS_MAX: usize = 8;

/// The addresses in a file, for as long as the file lists them, and the addresses of the hosts that
/// it names.
#[derive(Debug)]
pub struct SeedFile {
    path: PathBuf,
    servers: NameServers,
    hosts: LiteMap<Host, Found>,
}

/// A host and a port.
type Host = (String, u16);

/// The last result for a host.
#[derive(Debug)]
struct Found {
    at: Instant,
    addresses: Vec<SocketAddr>,
    trouble: Option<String>,
}

impl SeedFile {
    /// Creates the strategy. The file does not need to exist yet.
    pub fn new(path: impl Into<PathBuf>) -> Self {
        Self { path: path.into(), servers: NameServers::default(), hosts: LiteMap::new_vec() }
    }

    /// Sets the name servers for hosts, instead of those of the system.
    #[must_use]
    pub fn name_servers(self, servers: NameServers) -> Self {
        Self { servers, ..self }
    }

    /// Looks up new hosts, and those whose last lookup is too old. If a lookup fails, the host
    /// keeps its addresses.
    async fn look_up(&mut self, hosts: BTreeSet<Host>) {
        self.hosts.retain(|host, _| hosts.contains(host));
        let is_due = |host: &Host| {
            self.hosts.get(host).is_none_or(|found| found.at.elapsed() >= HOSTS_EVERY)
        };
        let due: Vec<Host> = hosts.into_iter().filter(is_due).collect();
        let servers = self.servers;
        let looked_up = stream::iter(due).map(|(name, port)| async move {
            let found = servers.addresses(&name).await;
            ((name, port), found)
        });
        let mut looked_up = looked_up.buffer_unordered(LOOKUPS_MAX);
        while let Some(((name, port), found)) = looked_up.next().await {
            let at = Instant::now();
            let found = match found {
                Ok(ips) => {
                    let addresses = ips.into_iter().map(|ip| SocketAddr::new(ip, port)).collect();
                    Found { at, addresses, trouble: None }
                }
                Err(error) => {
                    let before = self.hosts.remove(&(name.clone(), port));
                    let addresses = before.map_or_default(|found| found.addresses);
                    Found { at, addresses, trouble: Some(error.to_string()) }
                }
            };
            self.hosts.insert((name, port), found);
        }
    }
}

impl Strategy for SeedFile {
    fn kind(&self) -> DiscoveryKind {
        DiscoveryKind::File
    }

    fn watches(&self) -> String {
        self.path.display().to_string()
    }

    fn every(&self) -> Duration {
        EVERY
    }

    fn look<'a>(&'a mut self, _: &'a Peer) -> BoxFuture<'a, Result<Answer, LookError>> {
        Box::pin(async {
            let text = read(&self.path).await;
            let text = text.map_err(|why| format!("cannot read {}: {why}", self.path.display()))?;
            let Seeds { mut addresses, hosts, wrong } = parse(&text);
            let wrong = match timeout(LOOK_UP_MAX, self.look_up(hosts)).await {
                Ok(()) => wrong,
                Err(_elapsed) => {
                    wrong.or_else(|| Some(String::from("the name servers did not answer in time")))
                }
            };
            addresses.extend(self.hosts.values().flat_map(|found| &found.addresses));
            let wrong =
                wrong.or_else(|| self.hosts.values().find_map(|found| found.trouble.clone()));
            let shown = self.path.display();
            match wrong {
                None if addresses.is_empty() => Err(format!("{shown} lists no address").into()),
                Some(wrong) if addresses.is_empty() => Err(format!("{shown}: {wrong}").into()),
                wrong => Ok(Answer::whole(addresses)
                    .with_trouble(wrong.map(|wrong| format!("{shown}: {wrong}")))),
            }
        })
    }
}

async fn read(path: &Path) -> Result<String, LookError> {
    // This check must come first: opening a pipe would block until another process writes to it.
    let metadata = tokio::fs::metadata(path).await?;
    if !metadata.is_file() {
        return Err("not a regular file".into());
    }
    let mut bytes = Vec::new();
    File::open(path).await?.take(SEED_FILE_BYTES_MAX + 1).read_to_end(&mut bytes).await?;
    if u64::try_from(bytes.len()).is_ok_and(|length| length > SEED_FILE_BYTES_MAX) {
        return Err(format!("the file is longer than {SEED_FILE_BYTES_MAX} bytes").into());
    }
    Ok(plain_text(&bytes)?.into_owned())
}

/// The content of a file.
#[derive(Debug, Default, PartialEq, Eq)]
struct Seeds {
    addresses: BTreeSet<SocketAddr>,
    hosts: BTreeSet<Host>,
    /// The error of the first word that is neither.
    wrong: Option<String>,
}

fn parse(text: &str) -> Seeds {
    let mut seeds = Seeds::default();
    // Files of old editors end their lines with a carriage return alone.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    for (number, line) in (1_u32..).zip(text.lines()) {
        let line = line.split('#').next().unwrap_or_default();
        for word in line.split(|letter: char| ",;".contains(letter) || letter.is_whitespace()) {
            // Quotes as people and their editors write them.
            let word = word.trim_matches(['"', '\'', '\u{201c}', '\u{201d}', '\u{201e}']);
            match (word.parse(), host(word)) {
                (Ok(address), _) => _ = seeds.addresses.insert(address),
                (Err(_), Some(host)) => _ = seeds.hosts.insert(host),
                (Err(_), None) if word.is_empty() || seeds.wrong.is_some() => {}
                (Err(_), None) => {
                    let shown: String = word.chars().take(SHOWN_MAX).collect();
                    seeds.wrong = Some(format!(
                        "line {number}: `{shown}` is neither a host nor an address with a port, \
                         such as node-b:7000 or 10.0.0.7:7000"
                    ));
                }
            }
        }
    }
    seeds
}

/// Parses a DNS name with a port.
fn host(word: &str) -> Option<Host> {
    let (name, port) = word.rsplit_once(':')?;
    let is_known = |letter: char| letter.is_alphanumeric() || "-._".contains(letter);
    let is_name = name.chars().all(is_known) && name.contains(char::is_alphabetic);
    Some((name.to_lowercase(), port.parse().ok().filter(|port| *port != 0 && is_name)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn addresses(text: &str) -> Vec<String> {
        parse(text).addresses.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn addresses_stand_on_lines_or_between_commas_and_comments_are_skipped() {
        let expected = ["10.0.0.7:7000", "10.0.0.8:7000", "[::1]:1"];
        for text in [
            "# ours\n10.0.0.7:7000, [::1]:1 # and\r\n\n\t10.0.0.8:7000\n",
            "# ours\r10.0.0.7:7000;[::1]:1\r10.0.0.8:7000",
            "\"10.0.0.7:7000\", '[::1]:1',\n\u{201e}10.0.0.8:7000\u{201c}",
        ] {
            assert_eq!(addresses(text), expected, "{text}");
            assert_eq!(parse(text).wrong, None);
        }
        assert_eq!(parse(""), Seeds::default());
    }

    #[test]
    fn hosts_are_told_from_what_is_mistyped() {
        let seeds = parse("Node-B:7000 größe.example:1\n10.0.0.300:7000 node-c");
        let expected = [("größe.example".to_owned(), 1), ("node-b".to_owned(), 7000)];
        assert_eq!(seeds.hosts, BTreeSet::from(expected));
        let wrong = seeds.wrong.unwrap();
        assert!(wrong.starts_with("line 2: `10.0.0.300:7000` is neither"), "{wrong}");
        assert!(parse(&"x".repeat(1_000)).wrong.unwrap().len() < 250);
    }
}
