//! Tells what most of the open files of this process are, as a hint at the source of a leak.

use std::{
    fs::{self, File},
    io::{BufRead as _, BufReader},
    net::{IpAddr, SocketAddr},
    path::{Path, PathBuf},
    sync::Mutex,
};

use arsenal_core::locks::IgnorePoison as _;
use litemap::LiteMap;

/// Maximum number of descriptors that are looked at. The highest ones are taken, which a leak has filled.
const SAMPLE_MAX: usize = 200;

/// The share of the limit from which the files are described in advance, and the rise after which that is repeated.
const DESCRIBED_FROM_PERCENT: f64 = 50.0;
const DESCRIBED_EVERY_PERCENT: f64 = 10.0;

/// The last description. Making one takes a descriptor, so it is too late for that at the limit.
static IN_ADVANCE: Mutex<Option<Description>> = Mutex::new(None);

#[derive(Clone)]
struct Description {
    used_percent: f64,
    sentence: String,
}

/// Describes the open files for [`last_description`], if they are getting short.
pub(super) fn follow(used_percent: f64) {
    let earlier = IN_ADVANCE.lock().ignore_poison().clone();
    if used_percent < DESCRIBED_FROM_PERCENT {
        *IN_ADVANCE.lock().ignore_poison() = None;
    } else if earlier.is_none_or(|earlier| {
        (used_percent - earlier.used_percent).abs() >= DESCRIBED_EVERY_PERCENT
    }) && let Some(sentence) = describe()
    {
        *IN_ADVANCE.lock().ignore_poison() = Some(Description { used_percent, sentence });
    }
}

pub(crate) fn last_description() -> Option<String> {
    Some(IN_ADVANCE.lock().ignore_poison().clone()?.sentence)
}

/// Returns a sentence about the most frequent kind of open file; `None` on systems without `/proc`.
pub(super) fn describe() -> Option<String> {
    let descriptors: Vec<_> = fs::read_dir("/proc/self/fd").ok()?.flatten().collect();
    let sample = descriptors.iter().rev().take(SAMPLE_MAX);
    let targets: Vec<PathBuf> =
        sample.filter_map(|descriptor| fs::read_link(descriptor.path()).ok()).collect();
    drop(descriptors);
    let (kind, count) = most_frequent(targets.iter().map(|target| kind_of(target)).collect())?;
    let peer = most_frequent(peers_of(&targets))
        .filter(|(_, connections)| connections * 2 > targets.len());
    let peer = peer
        .map_or_default(|(address, connections)| format!(", {connections} of them to {address}"));
    Some(format!("{count} of the last {} are {kind}{peer}", targets.len()))
}

fn most_frequent(texts: Vec<String>) -> Option<(String, usize)> {
    let mut counts: LiteMap<String, usize> = LiteMap::new_vec();
    for text in texts {
        *counts.entry(text).or_default() += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count)
}

/// Returns the remote address of each TCP connection among the targets of descriptors.
fn peers_of(targets: &[PathBuf]) -> Vec<String> {
    let inodes: Vec<&str> = targets
        .iter()
        .filter_map(|target| target.to_str()?.strip_prefix("socket:[")?.strip_suffix(']'))
        .collect();
    let peer_in = |row: String| {
        let columns: Vec<&str> = row.split_whitespace().collect();
        let [_, _, remote, _, _, _, _, _, _, inode, ..] = columns[..] else { return None };
        inodes.contains(&inode).then(|| read_address(remote))?.map(|address| address.to_string())
    };
    let tables = ["/proc/self/net/tcp", "/proc/self/net/tcp6"].into_iter().flat_map(File::open);
    tables
        .flat_map(|table| BufReader::new(table).lines().map_while(Result::ok))
        .filter_map(peer_in)
        .collect()
}

/// Reads an address such as `0100007F:1F90`, whose words have the byte order of the machine.
fn read_address(text: &str) -> Option<SocketAddr> {
    let (words, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    for start in (0..words.len()).step_by(8) {
        bytes.extend(u32::from_str_radix(words.get(start..start + 8)?, 16).ok()?.to_ne_bytes());
    }
    let host = <[u8; 4]>::try_from(bytes)
        .map(IpAddr::from)
        .or_else(|bytes| <[u8; 16]>::try_from(bytes).map(IpAddr::from))
        .ok()?;
    Some(SocketAddr::new(host.to_canonical(), u16::from_str_radix(port, 16).ok()?))
}

/// Returns the kind of the target of a descriptor, in the plural.
fn kind_of(target: &Path) -> String {
    if let Some(folder) = target.parent().filter(|_| target.is_absolute()) {
        return format!("files in {}", folder.display());
    }
    // The others look like `socket:[1234]` and `anon_inode:[eventfd]`.
    let target = target.to_string_lossy();
    match target.split_once(':') {
        Some((kind @ ("socket" | "pipe"), _inode)) => format!("{kind}s"),
        Some(_) | None => format!("descriptors of {target}"),
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use std::{
        net::{TcpListener, TcpStream},
        os::fd::AsRawFd as _,
    };

    use super::*;

    #[test]
    fn the_peer_of_a_connection_is_found() {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = server.local_addr().unwrap();
        let connection = TcpStream::connect(address).unwrap();
        let target = fs::read_link(format!("/proc/self/fd/{}", connection.as_raw_fd())).unwrap();
        assert!(peers_of(&[target]).contains(&address.to_string()));
    }

    #[test]
    fn the_folder_of_leaked_files_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let create = |number: u8| File::create(folder.path().join(number.to_string())).unwrap();
        let _leaked: Vec<File> = (0..100).map(create).collect();
        let sentence = describe().unwrap();
        let folder = folder.path().canonicalize().unwrap();
        assert!(sentence.starts_with("100 of the last "), "{sentence}");
        assert!(sentence.ends_with(&format!("are files in {}", folder.display())), "{sentence}");
    }
}
