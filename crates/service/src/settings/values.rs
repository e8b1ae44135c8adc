//! Parsers for the kinds of values that many settings have: switches, addresses, paths and durations.

use std::{
    net::{Ipv4Addr, SocketAddr, ToSocketAddrs as _},
    path::PathBuf,
    time::Duration,
};

use arsenal_core::{lean::SharedSort as _, time_text::parse_duration};

use super::Settings;

/// The description of a value that [`address`] accepts.
const ADDRESS: &str = "an address with a port, such as 127.0.0.1:4000, localhost:4000 or :4000";

/// The description of a value that [`path`] accepts.
pub const PATH: &str = "a path";

/// Returns true if a switch is on.
pub fn switch(settings: &mut Settings, key: &str) -> bool {
    settings.one(key, "true or false", boolean).unwrap_or(false)
}

/// Parses the common spellings of booleans in files and variables.
pub(super) fn boolean(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "1" => Some(true),
        "false" | "no" | "off" | "0" => Some(false),
        _ => None,
    }
}

/// Parses an address, or resolves a host name: the name of a container is often all that is known.
/// Without a host, the address stands for all interfaces of the machine.
///
/// # Errors
///
/// Returns a description of the mistake that begins with the text.
pub fn address(text: &str) -> Result<SocketAddr, String> {
    if let Ok(address) = text.parse() {
        return Ok(address);
    }
    let expected = || format!("`{text}` is not {ADDRESS}");
    let (host, port) = text.rsplit_once(':').ok_or_else(expected)?;
    let port: u16 = port.parse().map_err(|_invalid| expected())?;
    if host.is_empty() {
        return Ok((Ipv4Addr::UNSPECIFIED, port).into());
    }
    if host.bytes().any(|byte| !byte.is_ascii_alphanumeric() && !b".-_".contains(&byte)) {
        return Err(expected());
    }
    let mut resolved: Vec<_> = (host, port)
        .to_socket_addrs()
        .map_err(|error| format!("`{text}`: the host name cannot be resolved: {error}"))?
        .collect();
    // Always selects the same address, and prefers IPv4, which every machine supports.
    resolved.shared_sort_by_key(|address| (address.is_ipv6(), *address));
    resolved.first().copied().ok_or_else(|| format!("`{text}`: the host has no address"))
}

/// Parses a path, which must not be empty.
pub fn path(text: &str) -> Option<PathBuf> {
    (!text.is_empty()).then(|| PathBuf::from(text))
}

/// Parses a duration: `75s`, `2m`, or a number of seconds.
pub fn duration(text: &str) -> Option<Duration> {
    match text.parse() {
        Ok(seconds) => Some(Duration::from_secs(seconds)),
        Err(_) => parse_duration(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_may_have_a_name_or_no_host() {
        assert_eq!(address("localhost:7000").unwrap(), ([127, 0, 0, 1], 7000).into());
        assert_eq!(address(":7000").unwrap(), ([0, 0, 0, 0], 7000).into());
        assert_eq!(address("[::1]:7000").unwrap().port(), 7000);
        for wrong in ["7000", "localhost", "a b:1", "http://a:1", "a:99999", ""] {
            assert!(
                address(wrong).unwrap_err().contains("is not an address with a port"),
                "{wrong}"
            );
        }
    }

    #[test]
    fn a_switch_accepts_the_common_spellings() {
        for text in ["true", "True", "yes", "ON", "1"] {
            assert_eq!(boolean(text), Some(true));
        }
        assert_eq!((boolean("off"), boolean("maybe")), (Some(false), None));
    }
}
