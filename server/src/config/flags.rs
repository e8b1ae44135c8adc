//! The settings of `arsenal serve`, and its flags before validation.

use arsenal_service::{
    config::{CLUSTERS, SETTINGS},
    settings::{Flags, Setting, Table},
};
use clap::{ArgMatches, Args, Command, FromArgMatches};

/// All settings of a node.
pub(super) const TABLE: Table = Table(&[NODE, &[CLUSTERS], SETTINGS]);

/// The settings that only a node has.
const NODE: &[Setting] = &[
    Setting::one("name", "NAME", "Name of this node, unique in the cluster [default: a]"),
    Setting::one(
        "cluster-name",
        "NAME",
        "Name of the cluster, such as production; nodes with different names refuse each other \
         [default: the name of the joined cluster, if it has one]",
    ),
    Setting::one(
        "listen",
        "ADDRESS",
        "Address for connections from other nodes [default: 127.0.0.1:7000]",
    ),
    Setting::one(
        "advertise",
        "ADDRESS",
        "Address that other nodes connect to; required if --listen is 0.0.0.0 or [::] [default: \
         --listen]",
    ),
    Setting::repeated(
        "alert-webhook",
        "URL",
        "Address that gets a request for each alert of the cluster; may be given several times. \
         Set it on all nodes: the one that watches the cluster uses it",
    ),
    Setting::one(
        "alert-secret-file",
        "FILE",
        "File with the secret that these requests are signed with [default: not signed]",
    ),
    Setting::repeated(
        "alertmanager",
        "URL",
        "Address of an Alertmanager that gets the alerts, such as `http://10.0.0.5:9093`; may \
         be given several times. Set it on all nodes: each of them posts the alerts",
    ),
    Setting::list(
        "alert-label",
        "KEY=VALUE",
        "Label of all alerts in Alertmanager and webhooks, such as team=shop; may be given \
         several times, or as a list separated by commas. Set the same on all nodes",
    ),
    Setting::one(
        "alert-link-url",
        "URL",
        "Address at which people reach the dashboard, for the links to proposals in notifications; by \
         default the HTTP address of the node",
    ),
    Setting::list(
        "join",
        "ADDRESS",
        "Cluster address of another node, with an IP address or a DNS name; may be given \
         several times, or as a list separated by commas",
    ),
    Setting::list(
        "discover",
        "WHERE",
        "Discovery source for other nodes, queried continuously; may be given several \
         times\n\n`file:PATH` (a file with one address per line), `local[:FOLDER]` (the nodes \
         of this machine and user), `multicast[:GROUP:PORT]` (the local network), \
         `dns:HOST:PORT` (the addresses of a DNS name), `srv:NAME` (SRV records, such as \
         `srv:_arsenal._tcp.example.org`), or `kubernetes:SERVICE[.NAMESPACE]:PORT` (a headless \
         service; PORT is a number or a name)",
    ),
    Setting::one(
        "dns-server",
        "ADDRESS",
        "Name server for the DNS names of other nodes, such as 10.0.0.53 or 10.0.0.53:5353 \
         [default: the name servers of the system]",
    ),
    Setting::switch("observer", "Run as a non-voting observer"),
    Setting::one(
        "zone",
        "NAME",
        "Zone of this node, such as a data center or a rack (eu-west-1a); shown to users and \
         tools",
    ),
    Setting::list(
        "label",
        "KEY=VALUE",
        "Label of this node, such as disk=ssd, by which children of the cluster can be placed; \
         may be given several times, or as a list separated by commas",
    ),
    Setting::list(
        "voters",
        "NAMES",
        "Names of the voters, separated by commas; changes of the whole cluster require a \
         majority of them [default: the voters of the joined cluster; without one, only this \
         node]",
    )
    .even_if_empty(),
    arsenal_service::config::ALLOW_FAULTS,
    Setting::list(
        "sandbox-program",
        "PATH",
        "Program, or folder with programs, that may run in sandboxes besides this one; may be \
         given several times",
    ),
    Setting::one(
        "max-actors",
        "NUMBER",
        "Maximum number of actors that sandboxes, children and operations start on this node \
         [default: one for each 32 KiB of memory]",
    ),
    arsenal_service::config::ALWAYS_PROFILE,
    Setting::one(
        "simulate",
        "NUMBER",
        "Start a simulated cluster with 1 to 20 nodes, which answers the requests; the real \
         cluster keeps running",
    ),
    Setting::one(
        "secret-file",
        "FILE",
        "File with the secret that all nodes of the cluster share [default: <data-dir>/secret]",
    ),
    Setting::one(
        "accept-secret-file",
        "FILE",
        "File with a second secret whose gossip is accepted, too, while the secret is being \
         changed",
    ),
    Setting::one(
        "cluster-cert",
        "FILE",
        "Certificate of this node (PEM), with the node's name as DNS name; encrypts connections \
         between nodes",
    ),
    Setting::one("cluster-key", "FILE", "Private key of the node's certificate (PEM)"),
    Setting::one(
        "cluster-ca",
        "FILE",
        "Certificates of the authority that signs the certificates of all nodes (PEM)",
    ),
    Setting::one(
        "otlp",
        "URL",
        "Address of an OpenTelemetry collector (OTLP over HTTP) for traces and measurements, \
         such as `http://127.0.0.1:4318`; needs a program with the feature `otel`",
    ),
];

/// The flags of `arsenal serve`.
#[derive(Clone, Debug)]
pub(crate) struct ServeFlags(pub(crate) Flags);

impl Args for ServeFlags {
    fn augment_args(command: Command) -> Command {
        command.args(TABLE.arguments())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for ServeFlags {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        Ok(Self(TABLE.matched(matches)))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|flags| *self = flags)
    }
}
