//! Names the actor that holds the memory of a node, while that memory only rises or is short.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, Weak},
    time::Duration,
};

use arsenal_core::{OperationError, locks::IgnorePoison as _, name::NodeName};
use arsenal_node::{
    findings::{Detector, Evidence, FindingCode, Findings, Inspector, NextOperation, amount},
    health::{Monitor, Series, Unit},
};
use async_trait::async_trait;
use futures_util::FutureExt as _;
use serde::Deserialize;
use tokio::time::Instant;

use crate::{node::ClusterNode, process::StateSizes};

/// The least time between two measurements, each of which wakes all actors.
const MEASURE_EVERY: Duration = Duration::from_mins(1);

/// The size from which the states of a node are worth naming.
const NAMED_BYTES_MIN: u64 = 10_000_000;

pub(crate) struct MemoryInspector {
    node: Arc<ClusterNode>,
    measured_at: Mutex<Option<Instant>>,
    sizes: Arc<Mutex<Option<StateSizes>>>,
}

#[derive(Deserialize)]
struct Facts {
    shares: BTreeMap<NodeName, Report>,
}

#[derive(Deserialize)]
struct Report {
    #[serde(default)]
    largest_states: Option<StateSizes>,
}

impl MemoryInspector {
    pub(crate) fn new(node: Arc<ClusterNode>) -> Self {
        Self { node, measured_at: Mutex::default(), sizes: Arc::default() }
    }

    fn has_trouble(&self) -> bool {
        let parts = self.node.parts.get().and_then(Weak::upgrade);
        parts.is_some_and(|parts| {
            parts.services.get::<Arc<Monitor>>().is_some_and(|monitor| monitor.has_memory_trouble())
        })
    }

    /// Starts a measurement, if one is due. A later report has its result.
    fn measure(&self) {
        let mut measured_at = self.measured_at.lock().ignore_poison();
        if measured_at.is_some_and(|at| at.elapsed() < MEASURE_EVERY) {
            return;
        }
        *measured_at = Some(Instant::now());
        let node = Arc::clone(&self.node);
        let sizes = Arc::clone(&self.sizes);
        let work = async move {
            let measured = node.state_sizes(Box::new(|_| true), 1).await;
            *sizes.lock().ignore_poison() = measured.ok().filter(is_worth_naming);
        };
        // The first poll starts the task.
        let _is_running = self.node.base.run_in_background(work).now_or_never();
    }
}

/// Returns true if the states are large, or may be: on a busy node, a measurement stops after a small part of a state.
fn is_worth_naming(sizes: &StateSizes) -> bool {
    sizes.total_bytes >= NAMED_BYTES_MIN || sizes.processes.iter().any(|size| size.was_slow)
}

#[async_trait]
impl Inspector for MemoryInspector {
    async fn report(&self, report: &mut Evidence) -> Result<bool, OperationError> {
        if self.has_trouble() {
            self.measure();
            report.set("largest_states", &*self.sizes.lock().ignore_poison());
        } else {
            *self.sizes.lock().ignore_poison() = None;
        }
        Ok(false)
    }

    fn detector(&self) -> Detector {
        |_, _| Ok(())
    }

    fn annotator(&self) -> Option<Detector> {
        Some(name_holders)
    }
}

#[expect(clippy::cast_precision_loss, reason = "the sizes are shown in MB")]
fn name_holders(evidence: &Evidence, findings: &mut Findings) -> Result<(), OperationError> {
    for finding in &mut findings.findings {
        let is_rising = finding.code == FindingCode::Growth
            && finding.measure.as_deref() == Some(Series::MemoryBytes.as_str());
        if !is_rising && finding.code != FindingCode::MemoryShort {
            continue;
        }
        finding.next.insert(
            0,
            NextOperation::get("Show the largest states", "process.sizes", "/cluster/state-sizes"),
        );
        let Facts { shares } = evidence.read()?;
        let measured =
            finding.nodes.iter().filter_map(|node| shares.get(node)?.largest_states.as_ref());
        let Some(sizes) = measured.max_by_key(|sizes| sizes.total_bytes) else { continue };
        let Some(largest) = sizes.processes.first() else { continue };
        let node = &largest.pid.node;
        let name = largest.name.clone().unwrap_or_else(|| largest.pid.to_string());
        let [own, all] =
            [largest.state_bytes, sizes.total_bytes].map(|bytes| amount(bytes as f64, Unit::Bytes));
        finding.add_evidence(&format!(
            "The largest state on {node} belongs to the {} actor `{name}`: at least {own} as \
             JSON, out of {all} for all states",
            largest.actor_type
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::StateSize;

    fn one_state(state_bytes: u64, was_slow: bool) -> StateSizes {
        let pid = "a.1.7".parse().unwrap();
        let size = StateSize { pid, name: None, actor_type: "Cart".into(), state_bytes, was_slow };
        StateSizes { processes: vec![size], total_bytes: state_bytes, ..StateSizes::default() }
    }

    #[test]
    fn a_small_state_is_named_only_if_its_measurement_may_have_stopped_early() {
        assert!(is_worth_naming(&one_state(NAMED_BYTES_MIN, false)));
        assert!(!is_worth_naming(&one_state(NAMED_BYTES_MIN - 1, false)));
        assert!(is_worth_naming(&one_state(1_000, true)));
    }
}
