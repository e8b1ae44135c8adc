//! The flags of `arsenal dev`.

use std::path::PathBuf;

use arsenal_cluster::network::ClusterName;
use clap::{Args, value_parser};

/// The maximum for one terminal and one machine.
const NODES_MAX: i64 = 64;

/// The flags of `arsenal dev`.
#[derive(Args, Clone, Debug)]
pub(crate) struct DevFlags {
    /// Number of nodes to run; their names are a, b, c, …
    #[arg(long, env = "ARSENAL_NODES", default_value_t = 3, value_name = "COUNT",
          value_parser = value_parser!(u16).range(1..=NODES_MAX))]
    pub(crate) nodes: u16,

    /// Number of clusters to run as a fleet; their names are one, two, …
    #[arg(long, default_value_t = 1, value_name = "COUNT", conflicts_with = "cluster_name",
          value_parser = value_parser!(u16).range(1..=5))]
    pub(crate) clusters: u16,

    /// Name of the cluster
    #[arg(long, env = "ARSENAL_CLUSTER_NAME", value_name = "NAME")]
    pub(crate) cluster_name: Option<ClusterName>,

    /// HTTP port of the first node; the other nodes use the ports after it
    #[arg(long, env = "ARSENAL_HTTP_BASE", default_value_t = 4000, value_name = "PORT",
          value_parser = value_parser!(u16).range(1..))]
    pub(crate) http_base: u16,

    /// Cluster port of the first node; the other nodes use the ports after it
    #[arg(long, env = "ARSENAL_LISTEN_BASE", default_value_t = 7000, value_name = "PORT",
          value_parser = value_parser!(u16).range(1..))]
    pub(crate) listen_base: u16,

    /// Folder for the token, the secret and the data of all nodes [default: arsenal/dev in your
    /// state folder]
    #[arg(long, env = "ARSENAL_DATA_DIR", value_name = "FOLDER", conflicts_with = "ephemeral")]
    pub(crate) data_dir: Option<PathBuf>,

    /// Use a temporary folder, which is removed at the end
    #[arg(long)]
    pub(crate) ephemeral: bool,

    /// Do not start the demo workload
    #[arg(long)]
    pub(crate) no_demo: bool,

    /// Also inject sample problems: a growing mailbox, a hanging handler, a crash loop and a cut
    /// link (with several clusters, in the last one)
    #[arg(long)]
    pub(crate) trouble: bool,

    /// Log filter of the nodes
    #[arg(
        long,
        env = "ARSENAL_LOG",
        value_name = "FILTER",
        default_value = "info,arsenal=warn,arsenal::change=info,chitchat=warn,ractor=off,ractor_cluster=off"
    )]
    pub(crate) log: arsenal_service::logs::LogFilter,

    // The flags of the program's own settings, which each node gets.
    #[arg(skip)]
    pub(crate) own: arsenal_service::settings::Flags,
}
