//! The HTTP settings: names, trusted clients and limits.

use std::{
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use arsenal_http::{connections::HttpCertificate, middleware::HostName};
use http::{HeaderValue, Uri};
use ipnet::IpNet;

use crate::settings::{
    Settings,
    values::{PATH, address, duration, path, switch},
};

/// Default for the maximum number of open connections.
pub const CONNECTIONS_DEFAULT: usize = 2048;

/// Default idle timeout of a connection. Load balancers reuse idle connections for up to a minute,
/// and must not find them closed.
pub const IDLE_DEFAULT: Duration = Duration::from_secs(75);

/// The description of a valid `--http-connections`, for errors.
const CONNECTIONS: &str = "a number of connections from 16 to 100000";
/// The description of a valid `--http-idle`, for errors.
const IDLE: &str = "a duration from 1s to 1h, such as 75s";
/// The description of a valid `--http-trust`, for errors.
const NETWORK: &str = "an address or a network, such as 10.0.0.7 or 10.0.0.0/8";

/// The HTTP settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpConfig {
    /// The host names of the node.
    pub names: Vec<HostName>,
    /// The networks of trusted proxies, whose forwarding headers are used.
    pub trusted: Vec<IpNet>,
    /// The origins of other web pages that may call the node.
    pub origins: Vec<HeaderValue>,
    /// True if reads from this machine require the token, too.
    pub refuses_local_reads: bool,
    /// Maximum number of open connections.
    pub connections_max: usize,
    /// Idle timeout of a connection.
    pub idle_max: Duration,
    /// The certificate; `None` without encryption.
    pub certificate: Option<HttpCertificate>,
    /// The address that serves the health probes (`/healthz`, `/readyz`) and metrics without a token.
    pub probes: Option<SocketAddr>,
}

impl HttpConfig {
    /// Parses the settings. An invalid value is recorded in `settings`, and replaced by its default.
    pub(super) fn parse(settings: &mut Settings) -> Self {
        let names = settings.list_explained("http-name", HostName::parse);
        let connections_max = settings.one("http-connections", CONNECTIONS, |text| {
            text.parse().ok().filter(|count| (16..=100_000).contains(count))
        });
        let idle_max = settings.one("http-idle", IDLE, |text| {
            let bounds = Duration::from_secs(1)..=Duration::from_secs(3_600);
            duration(text).filter(|time| bounds.contains(time))
        });
        let trusted = settings.list("http-trust", NETWORK, network);
        // By default, a client on this machine may read without a token. But a node with a host name or a trusted
        // proxy has clients on other machines, and their proxy may run on this machine. With single sign-on, an MCP
        // client on this machine would stay a reader, because it signs in only after a 401.
        let refuses_local_reads = switch(settings, "no-local-reads")
            || !names.is_empty()
            || !trusted.is_empty()
            || settings.has("oidc-issuer");
        Self {
            names,
            trusted,
            origins: settings.list_explained("http-origin", origin),
            refuses_local_reads,
            connections_max: connections_max.unwrap_or(CONNECTIONS_DEFAULT),
            idle_max: idle_max.unwrap_or(IDLE_DEFAULT),
            certificate: certificate(settings),
            probes: settings.one_explained("probes", address),
        }
    }
}

/// Parses a network, or a single address as a network of that address alone.
fn network(text: &str) -> Option<IpNet> {
    match text.parse::<IpAddr>() {
        Ok(address) => Some(IpNet::from(address)),
        Err(_) => text.parse().ok(),
    }
}

/// Parses an origin in the form that browsers send.
fn origin(text: &str) -> Result<HeaderValue, String> {
    if text == "*" {
        return Err(String::from(
            "`*` would allow every web page; list the origins that may call this server",
        ));
    }
    let invalid = || format!("`{text}` is not a web origin, such as https://app.example.org");
    // Origins are compared byte by byte, and browsers send them in lower case and without a final slash.
    let normalised = text.strip_suffix('/').unwrap_or(text).to_ascii_lowercase();
    let Ok(uri) = normalised.parse::<Uri>() else { return Err(invalid()) };
    let has_path = uri.path_and_query().is_some_and(|path| path.as_str() != "/");
    if has_path || !has_web_scheme(&uri) || uri.authority().is_none() {
        return Err(invalid());
    }
    HeaderValue::try_from(normalised).map_err(|_invalid| invalid())
}

fn has_web_scheme(uri: &Uri) -> bool {
    matches!(uri.scheme_str(), Some("http" | "https"))
}

/// Parses `--http-cert` and `--http-key`, of which neither may be set without the other.
fn certificate(settings: &mut Settings) -> Option<HttpCertificate> {
    let certificate = settings.one("http-cert", PATH, path);
    let key = settings.one("http-key", PATH, path);
    let missing = match (certificate, key) {
        (Some(certificate), Some(key)) => return Some(HttpCertificate { certificate, key }),
        (None, None) => return None,
        (Some(_), None) => "--http-key",
        (None, Some(_)) => "--http-cert",
    };
    settings.refuse(format!(
        "{missing} is missing: to serve HTTPS, set both --http-cert and --http-key"
    ));
    None
}

/// Parses the address at which people reach a server, and removes the slash at its end.
pub fn public_url(text: &str) -> Option<String> {
    let url: Uri = text.parse().ok()?;
    if !has_web_scheme(&url) || url.query().is_some() {
        return None;
    }
    Some(url.to_string().trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use arsenal_core::limits::STREAMS_MAX;

    use super::*;
    use crate::config::samples::{flags, load};

    #[test]
    fn streams_leave_room_for_other_requests() {
        const { assert!(STREAMS_MAX <= CONNECTIONS_DEFAULT / 2) };
    }

    #[test]
    fn a_node_with_a_host_name_requires_credentials_for_local_reads() {
        assert!(!load(flags(), &[]).unwrap().http_rules.refuses_local_reads);
        let without_local_reads = flags().with("no-local-reads", "true");
        assert!(load(without_local_reads, &[]).unwrap().http_rules.refuses_local_reads);
        let http =
            load(flags(), &[("ARSENAL_HTTP_NAME", "Ops.example.org.,ops")]).unwrap().http_rules;
        assert!(
            http.refuses_local_reads
                && http.names[0].is("ops.example.org")
                && http.names[1].is("OPS.")
        );
    }

    #[test]
    fn proxies_and_pages_are_named_exactly() {
        let environment = [
            ("ARSENAL_HTTP_TRUST", "10.0.0.7, fd00::/8"),
            ("ARSENAL_HTTP_ORIGIN", "https://App.example.org/,http://localhost:5173"),
        ];
        let http = load(flags(), &environment).unwrap().http_rules;
        let trusted: Vec<String> = http.trusted.iter().map(ToString::to_string).collect();
        assert_eq!(
            (trusted.join(" "), http.refuses_local_reads),
            ("10.0.0.7/32 fd00::/8".into(), true)
        );
        assert_eq!(http.origins, ["https://app.example.org", "http://localhost:5173"]);
        let refused = |key: &str, value| load(flags(), &[(key, value)]).unwrap_err().to_string();
        assert!(refused("ARSENAL_HTTP_TRUST", "proxy").contains("is not an address or a network"));
        assert!(refused("ARSENAL_HTTP_ORIGIN", "*").contains("would allow every web page"));
        for wrong in ["app.example.org", "https://app.example.org/x", "ftp://a"] {
            let error = refused("ARSENAL_HTTP_ORIGIN", wrong);
            assert!(error.contains("is not a web origin"), "{error}");
        }
    }

    #[test]
    fn an_invalid_host_name_is_explained() {
        for wrong in ["https://ops.example.org", "ops.example.org:443", "ops example", "ops/x"] {
            let error = load(flags(), &[("ARSENAL_HTTP_NAME", wrong)]).unwrap_err().to_string();
            assert!(error.contains("is not a plain host name"), "{error}");
        }
    }

    #[test]
    fn bounds_and_files_are_checked() {
        let refused =
            |key: &str, value: &str| load(flags(), &[(key, value)]).unwrap_err().to_string();
        assert!(refused("ARSENAL_HTTP_IDLE", "0s").contains("1s to 1h"));
        assert!(refused("ARSENAL_HTTP_CONNECTIONS", "1").contains("16 to 100000"));
        assert!(refused("ARSENAL_HTTP_CERT", "/c").contains("--http-key is missing"));
        let http = load(flags(), &[("ARSENAL_HTTP_IDLE", "90")]).unwrap().http_rules;
        assert_eq!(http.idle_max, Duration::from_secs(90));
    }
}
