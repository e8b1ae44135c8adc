//! The settings of `arsenal serve`, each declared once.
//!
//! An entry of the table below has a field of [`ServeConfig`], its flags with their help, and the
//! expression that reads it. The command line, the environment variables, the keys of the
//! configuration file and the table in `docs/configuration.md` all follow from the entry.

use std::{
    collections::BTreeSet,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    path::PathBuf,
};

#[cfg(feature = "simulation")]
use arsenal_cluster::simulation::live::NODES_MAX;
use arsenal_cluster::{membership::Zone, network::ClusterName};
use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use arsenal_export::{AlertConfig, Collector};
use arsenal_node::health::ThresholdSetting;
use arsenal_service::{
    config::{
        ALLOW_FAULTS, ALWAYS_PROFILE, CLUSTERS, SETTINGS, ServiceConfig, THRESHOLDS,
        always_profiles,
    },
    settings::{Setting, Settings, Table},
};

use super::{
    ConfigError, CredentialFiles, Discover,
    discover::{Join, name_server},
    values::{self, LABEL, NODE_NAME, PATH, ZONE, address, label, path, switch},
    voters::voters,
};

const NAME_DEFAULT: &str = "a";
const LISTEN_DEFAULT: SocketAddr = loopback(7000);

/// The description of a valid value of `--join`, for the error.
const JOINED: &str =
    "an address or a host with a port, such as 10.0.0.7:7000 or node-b.example.org:7000";

/// The description of a valid value of `--dns-server`, for the error.
const NAME_SERVER: &str = "the address of a name server, such as 10.0.0.53 or 10.0.0.53:5353";

/// Any number passes, so that the start can name the missing feature.
#[cfg(not(feature = "simulation"))]
const NODES_MAX: usize = usize::MAX;

/// Declares [`ServeConfig`], the [`TABLE`] of its flags, and the function that reads it.
///
/// The first line names the [`Settings`] that the expressions after `read:` use. They run in the
/// order of the entries, and may use the fields of earlier entries.
macro_rules! serve_settings {
    (
        from $settings:ident;
        $(
            $(#[doc = $doc:literal])+
            $field:ident: $type:ty { $(flags: $flags:expr,)+ read: $read:expr, }
        )+
    ) => {
        /// The configuration of one node.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub(crate) struct ServeConfig {
            $($(#[doc = $doc])+ pub(crate) $field: $type,)+
        }

        /// The flags of all settings, in the order of the help.
        pub(crate) const TABLE: Table = Table(&[$($($flags,)+)+]);

        impl ServeConfig {
            /// Reads each setting by itself. An invalid value is recorded as a mistake in the
            /// settings, and replaced by its default.
            pub(super) fn read($settings: &mut Settings) -> Result<Self, ConfigError> {
                $(let $field: $type = $read;)+
                Ok(Self { $($field,)+ })
            }
        }
    };
}

serve_settings! {
    from settings;

    /// The name of the node.
    name: NodeName {
        flags: &[Setting::one(
            "name",
            "NAME",
            "Name of this node, unique in the cluster [default: a]",
        )],
        read: settings.one("name", NODE_NAME, |text| text.parse().ok()).unwrap_or_else(default_name),
    }

    /// The name of the cluster.
    cluster_name: Option<ClusterName> {
        flags: &[Setting::one(
            "cluster-name",
            "NAME",
            "Name of the cluster, such as production; nodes with different names refuse each \
             other [default: the name of the joined cluster, if it has one]",
        )],
        read: settings.one_explained("cluster-name", values::cluster_name),
    }

    /// The address for connections from other nodes.
    listen: SocketAddr {
        flags: &[Setting::one(
            "listen",
            "ADDRESS",
            "Address for connections from other nodes [default: 127.0.0.1:7000]",
        )],
        read: settings.one_explained("listen", address).unwrap_or(LISTEN_DEFAULT),
    }

    /// The address that other nodes connect to, if it differs from `listen`. Required if `listen`
    /// is a wildcard.
    advertise: Option<SocketAddr> {
        flags: &[Setting::one(
            "advertise",
            "ADDRESS",
            "Address that other nodes connect to; required if --listen is 0.0.0.0 or [::] \
             [default: --listen]",
        )],
        read: settings.one_explained("advertise", address),
    }

    /// The systems that are notified of alerts.
    alerts: AlertConfig {
        flags: AlertConfig::FLAGS,
        read: AlertConfig::of(settings),
    }

    /// The thresholds that differ from their defaults.
    thresholds: Vec<ThresholdSetting> {
        flags: &[THRESHOLDS],
        read: settings.list_split("thresholds", ThresholdSetting::split, str::parse),
    }

    /// The cluster addresses of other nodes, without the node's own address.
    join: BTreeSet<SocketAddr> {
        flags: &[Setting::list(
            "join",
            "ADDRESS",
            "Cluster address of another node, with an IP address or a DNS name; may be given \
             several times, or as a list separated by commas",
        )],
        read: known_addresses(settings),
    }

    /// Further discovery sources for other nodes.
    discover: BTreeSet<Discover> {
        flags: &[Setting::list(
            "discover",
            "WHERE",
            "Discovery source for other nodes, queried continuously; may be given several \
             times\n\n`file:PATH` (a file with one address per line), `local[:FOLDER]` (the nodes \
             of this machine and user), `multicast[:GROUP:PORT]` (the local network), \
             `dns:HOST:PORT` (the addresses of a DNS name), `srv:NAME` (SRV records, such as \
             `srv:_arsenal._tcp.example.org`), or `kubernetes:SERVICE[.NAMESPACE]:PORT` (a \
             headless service; PORT is a number or a name)",
        )],
        read: discovery_sources(settings),
    }

    /// The name server to use; `None` for those of the system.
    dns_server: Option<SocketAddr> {
        flags: &[Setting::one(
            "dns-server",
            "ADDRESS",
            "Name server for the DNS names of other nodes, such as 10.0.0.53 or 10.0.0.53:5353 \
             [default: the name servers of the system]",
        )],
        read: settings.one("dns-server", NAME_SERVER, name_server),
    }

    /// True if the node does not vote.
    is_observer: bool {
        flags: &[Setting::switch("observer", "Run as a non-voting observer")],
        read: switch(settings, "observer"),
    }

    /// The zone of the node.
    zone: Option<Zone> {
        flags: &[Setting::one(
            "zone",
            "NAME",
            "Zone of this node, such as a data center or a rack (eu-west-1a); shown in the list \
             of nodes",
        )],
        read: settings.one("zone", ZONE, |text| text.parse().ok()),
    }

    /// The labels of the node. Their parts have the form of a zone.
    labels: Vec<(Zone, Zone)> {
        flags: &[Setting::list(
            "label",
            "KEY=VALUE",
            "Label of this node, such as disk=ssd, by which children of the cluster can be \
             placed; may be given several times, or as a list separated by commas",
        )],
        read: settings.list("label", LABEL, label),
    }

    /// The configured voters; empty if not set.
    voters: BTreeSet<NodeName> {
        flags: &[Setting::list(
            "voters",
            "NAMES",
            "Names of the voters, separated by commas; changes of the whole cluster require a \
             majority of them [default: the voters of the joined cluster; without one, only this \
             node]",
        ).even_if_empty()],
        read: voters(settings),
    }

    /// True if operators may cut links of the node temporarily.
    allows_faults: bool {
        flags: &[ALLOW_FAULTS],
        read: switch(settings, "allow-faults"),
    }

    /// The programs that may run in sandboxes, besides this one, and folders with such programs.
    sandbox_programs: Vec<PathBuf> {
        flags: &[Setting::list(
            "sandbox-program",
            "PATH",
            "Program, or folder with programs, that may run in sandboxes besides this one; may be \
             given several times",
        )],
        read: settings.list("sandbox-program", PATH, path),
    }

    /// Maximum number of actors that are started through the node; `None` to derive it from the memory.
    actors_max: Option<usize> {
        flags: &[Setting::one(
            "max-actors",
            "NUMBER",
            "Maximum number of actors that sandboxes, children and operations start on this node \
             [default: one for each 32 KiB of memory]",
        )],
        read: settings.one("max-actors", "a number of actors, at least 1", |text| {
            text.parse().ok().filter(|limit| *limit > 0)
        }),
    }

    /// True if the node samples its CPU time all the time.
    always_profiles: bool {
        flags: &[ALWAYS_PROFILE],
        read: always_profiles(settings, cfg!(feature = "profiles")),
    }

    /// Number of nodes of the simulated cluster that is created and addressed at start; `None` for
    /// no simulated cluster.
    simulate: Option<usize> {
        flags: &[Setting::one(
            "simulate",
            "NUMBER",
            "Start a simulated cluster with 1 to 20 nodes, which answers the requests; the real \
             cluster keeps running",
        )],
        read: settings.one("simulate", "a number of nodes from 1 to 20", |text| {
            text.parse().ok().filter(|count| (1..=NODES_MAX).contains(count))
        }),
    }

    /// The credential files outside of the data directory.
    files: CredentialFiles {
        flags: CredentialFiles::FLAGS,
        read: CredentialFiles::of(settings),
    }

    /// The collector of OpenTelemetry that gets spans and measurements.
    collector: Option<Collector> {
        flags: Collector::FLAGS,
        read: Collector::of(settings),
    }

    /// The settings that every program has.
    service: ServiceConfig {
        flags: &[CLUSTERS],
        flags: SETTINGS,
        read: ServiceConfig::of(settings, name.as_str())?,
    }
}

fn default_name() -> NodeName {
    NAME_DEFAULT.parse().expect("the default is a valid name")
}

/// Returns the address of a port on the loopback interface.
pub(super) const fn loopback(port: u16) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), port)
}

/// Checks all values of `--join`, and returns those that are IP addresses.
fn known_addresses(settings: &mut Settings) -> BTreeSet<SocketAddr> {
    let mut addresses = BTreeSet::new();
    for join in settings.list("join", JOINED, Join::parse) {
        if let Join::Address(address) = join {
            addresses.insert(address);
        }
    }
    addresses
}

/// Returns the sources of `--discover`, and a DNS source for each host name in `--join`.
fn discovery_sources(settings: &mut Settings) -> BTreeSet<Discover> {
    let mut sources: BTreeSet<Discover> =
        settings.list_explained("discover", Discover::parse).into_iter().collect_inserting();
    // `known_addresses` reports the invalid values of `--join`, so they are only skipped here.
    let (_spelled, joined) = settings.items("join").unwrap_or_default();
    for text in joined {
        if let Some(Join::Host(host)) = Join::parse(&text) {
            sources.insert(host);
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    use clap::{Args as _, Command};

    use crate::config::{
        ServeFlags,
        samples::{file, flags, load},
    };

    /// A key that no entry reads, or that its entry misspells, would be accepted and ignored.
    #[test]
    fn each_flag_is_read() {
        let command = ServeFlags::augment_args(Command::new("serve"));
        let keys = command.get_arguments().filter_map(|flag| flag.get_long());
        // The rest of the table belongs to the service, which has its own tests.
        for key in keys.take_while(|key| *key != "otlp").chain(["otlp"]) {
            // Two empty values are a mistake for every kind of setting.
            let file = file(&format!("{key} = ['', '']"));
            let path = file.path().display().to_string();
            let loaded = load(flags().with("config", path), &[]);
            let error = loaded.expect_err(key).to_string();
            assert!(error.contains(&format!("`{key}` in ")), "{key}: {error}");
        }
    }
}
