//! The metrics of the server process: HTTP connections, log and certificates.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use arsenal_core::telemetry::{Exposition, Kind, MetricsSource};

use crate::{expiry::CertificateExpiries, logs::Output};

/// The source of the metrics that belong to the process and not to a node.
pub(crate) struct ServerMetrics {
    /// The number of open HTTP connections.
    pub(crate) connections: Arc<AtomicUsize>,
    pub(crate) connections_max: usize,
    /// `None` if the log belongs to the program.
    pub(crate) log: Option<Output>,
    pub(crate) certificates: Arc<CertificateExpiries>,
}

impl MetricsSource for ServerMetrics {
    fn write(&self, text: &mut Exposition) {
        let open = self.connections.load(Ordering::Relaxed);
        text.family("arsenal_http_connections", Kind::Gauge, "Number of open HTTP connections.")
            .sample(&[], open);
        let help = "Maximum number of open HTTP connections. Beyond it, only probes are answered.";
        text.family("arsenal_http_connections_max", Kind::Gauge, help)
            .sample(&[], self.connections_max);
        if let Some(log) = &self.log {
            let help = "Number of log lines that were dropped because the output was too slow.";
            text.family("arsenal_log_lines_dropped", Kind::Counter, help)
                .sample(&[], log.dropped());
        }
        self.certificates.write(text);
    }
}
