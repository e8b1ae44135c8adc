//! The flags of `arsenal serve`, before validation.

use clap::Args;

/// Flags of `arsenal serve`. Each flag can also be set by an environment variable (`--http` is
/// `ARSENAL_HTTP`) and by a key of the configuration file (`http`).
#[derive(Args, Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a command line flag")]
pub(crate) struct ServeFlags {
    /// Name of this node, unique in the cluster [default: a]
    #[arg(long, value_name = "NAME")]
    pub(crate) name: Option<String>,

    /// Name of the cluster, such as production; nodes with different names refuse each other
    /// [default: the name of the joined cluster, if it has one]
    #[arg(long, value_name = "NAME")]
    pub(crate) cluster_name: Option<String>,

    /// Address for connections from other nodes [default: 127.0.0.1:7000]
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) listen: Option<String>,

    /// Address that other nodes connect to; required if --listen is 0.0.0.0 or [::] [default:
    /// --listen]
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) advertise: Option<String>,

    /// Address of the HTTP server [default: 127.0.0.1:4000]
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) http: Option<String>,

    /// Host name at which users and proxies reach the HTTP server, such as ops.example.org; may be
    /// given several times. Reads from this machine then require the token, too
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub(crate) http_name: Vec<String>,

    /// Address or network of a trusted proxy, whose X-Forwarded-Host and X-Forwarded-User headers
    /// are used; may be given several times. Reads from this machine then require the token, too
    #[arg(long, value_name = "NETWORK", value_delimiter = ',')]
    pub(crate) http_trust: Vec<String>,

    /// Origin of web pages that may call this node with the token, such as
    /// `https://app.example.org`; may be given several times
    #[arg(long, value_name = "ORIGIN", value_delimiter = ',')]
    pub(crate) http_origin: Vec<String>,

    /// Require the token for reads from this machine, too; for a node behind a proxy
    #[arg(long)]
    pub(crate) no_local_reads: bool,

    /// Certificate for HTTPS (PEM), followed by its intermediate certificates [default: no
    /// encryption]
    #[arg(long, value_name = "FILE")]
    pub(crate) http_cert: Option<String>,

    /// Private key of the HTTPS certificate (PEM)
    #[arg(long, value_name = "FILE")]
    pub(crate) http_key: Option<String>,

    /// Maximum number of open HTTP connections [default: 2048]
    #[arg(long, value_name = "NUMBER")]
    pub(crate) http_connections: Option<String>,

    /// Idle timeout of HTTP connections, from 1s to 1h [default: 75s]
    #[arg(long, value_name = "TIME")]
    pub(crate) http_idle: Option<String>,

    /// Additional address that serves /healthz, /readyz and /metrics without a token
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) probes: Option<String>,

    /// Address that gets a request for each alert of the cluster; may be given several times. Set it on
    /// all nodes: the one that watches the cluster uses it
    #[arg(long, value_name = "URL")]
    pub(crate) alert_webhook: Vec<String>,

    /// File with the secret that these requests are signed with [default: not signed]
    #[arg(long, value_name = "FILE")]
    pub(crate) alert_secret_file: Option<String>,

    /// Address of an Alertmanager that gets the alerts, such as `http://10.0.0.5:9093`; may be given
    /// several times. Set it on all nodes: each of them posts the alerts
    #[arg(long, value_name = "URL")]
    pub(crate) alertmanager: Vec<String>,

    /// Label of all alerts in Alertmanager and webhooks, such as team=shop; may be given several
    /// times, or as a list separated by commas. Set the same on all nodes
    #[arg(long, value_name = "KEY=VALUE", value_delimiter = ',')]
    pub(crate) alert_label: Vec<String>,

    /// Cluster address of another node, with an IP address or a DNS name; may be given several
    /// times, or as a list separated by commas
    #[arg(long, value_name = "ADDRESS", value_delimiter = ',')]
    pub(crate) join: Vec<String>,

    /// Discovery source for other nodes, queried continuously; may be given several times
    ///
    /// `file:PATH` (a file with one address per line), `local[:FOLDER]` (the nodes of this machine
    /// and user), `multicast[:GROUP:PORT]` (the local network), `dns:HOST:PORT` (the addresses of a
    /// DNS name), `srv:NAME` (SRV records, such as `srv:_arsenal._tcp.example.org`), or
    /// `kubernetes:SERVICE[.NAMESPACE]:PORT` (a headless service; PORT is a number or a name)
    #[arg(long, value_name = "WHERE", value_delimiter = ',')]
    pub(crate) discover: Vec<String>,

    /// Name server for the DNS names of other nodes, such as 10.0.0.53 or 10.0.0.53:5353 [default:
    /// the name servers of the system]
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) dns_server: Option<String>,

    /// Run as a non-voting observer
    #[arg(long)]
    pub(crate) observer: bool,

    /// Zone of this node, such as a data center or a rack (eu-west-1a); shown to users and tools
    #[arg(long, value_name = "NAME")]
    pub(crate) zone: Option<String>,

    /// Label of this node, such as disk=ssd, by which children of the cluster can be placed; may be
    /// given several times, or as a list separated by commas
    #[arg(long, value_name = "KEY=VALUE", value_delimiter = ',')]
    pub(crate) label: Vec<String>,

    /// Names of the voters, separated by commas; changes of the whole cluster require a majority of
    /// them [default: the voters of the joined cluster; without one, only this node]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub(crate) voters: Vec<String>,

    /// Allow operators to cut the links of this node temporarily, and to start blueprints that
    /// hang, leak and crash; for tests
    #[arg(long)]
    pub(crate) allow_faults: bool,

    /// Program, or folder with programs, that may run in sandboxes besides this one; may be given several
    /// times
    #[arg(long, value_name = "PATH", value_delimiter = ',')]
    pub(crate) sandbox_program: Vec<String>,

    /// Maximum number of actors that sandboxes, children and operations start on this node [default: one for each 32 KiB
    /// of memory]
    #[arg(long, value_name = "NUMBER")]
    pub(crate) max_actors: Option<String>,

    /// Start a simulated cluster with 1 to 20 nodes, which answers the requests; the real cluster
    /// keeps running
    #[arg(long, value_name = "NUMBER")]
    pub(crate) simulate: Option<String>,

    /// File with the secret that all nodes of the cluster share [default: <data-dir>/secret]
    #[arg(long, value_name = "FILE")]
    pub(crate) secret_file: Option<String>,

    /// File with a second secret whose gossip is accepted, too, while the secret is being changed
    #[arg(long, value_name = "FILE")]
    pub(crate) accept_secret_file: Option<String>,

    /// File with the token for HTTP clients [default: <data-dir>/token]
    #[arg(long, value_name = "FILE")]
    pub(crate) token_file: Option<String>,

    /// File with a second token that is accepted, too, while the token is being changed
    #[arg(long, value_name = "FILE")]
    pub(crate) accept_token_file: Option<String>,

    /// File with a read-only token, for monitoring and for users without write access
    #[arg(long, value_name = "FILE")]
    pub(crate) read_token_file: Option<String>,

    /// Certificate of this node (PEM), with the node's name as DNS name; encrypts connections
    /// between nodes
    #[arg(long, value_name = "FILE")]
    pub(crate) cluster_cert: Option<String>,

    /// Private key of the node's certificate (PEM)
    #[arg(long, value_name = "FILE")]
    pub(crate) cluster_key: Option<String>,

    /// Certificates of the authority that signs the certificates of all nodes (PEM)
    #[arg(long, value_name = "FILE")]
    pub(crate) cluster_ca: Option<String>,

    /// Folder for data that must survive a restart [default: arsenal/<name> in your state folder]
    #[arg(long, value_name = "FOLDER")]
    pub(crate) data_dir: Option<String>,

    /// Configuration file (TOML); its keys are the names of these flags
    #[arg(long, value_name = "FILE")]
    pub(crate) config: Option<String>,

    /// Allow addresses other than loopback without encryption
    #[arg(long)]
    pub(crate) insecure_bind: bool,

    /// Log filter, such as `info,arsenal_cluster=debug` [default: info]
    #[arg(long, value_name = "FILTER")]
    pub(crate) log: Option<String>,

    /// Log format: text or json [default: text]
    #[arg(long, value_name = "FORMAT")]
    pub(crate) log_format: Option<String>,

    /// Log file; SIGHUP reopens it [default: standard error]
    #[arg(long, value_name = "FILE")]
    pub(crate) log_file: Option<String>,

    /// Address of an OpenTelemetry collector (OTLP over HTTP) for traces and measurements, such as
    /// `http://127.0.0.1:4318`; needs a program with the feature `otel`
    #[arg(long, value_name = "URL")]
    pub(crate) otlp: Option<String>,
}
