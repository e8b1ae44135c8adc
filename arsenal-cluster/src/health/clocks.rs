//! The time by the clocks of most nodes, for decisions that one wrong clock must not make.

use std::{collections::BTreeMap, sync::Mutex, time::Duration};

use arsenal_core::{
    answer::FanOut, context::NodeContext, locks::IgnorePoison as _, name::NodeName,
};
use serde::Deserialize;
use serde_json::json;
use tokio::time::Instant;

use crate::node::NodeRuntime;

/// The time for which a reading of the clocks is used. It advances with the monotonic clock.
const READING_LASTS: Duration = Duration::from_secs(10);

/// The time of the cluster, in ms since 1970. The two differ if an even number of clocks was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClusterTime {
    /// The time that most clocks have reached. Deadlines are compared with it.
    pub(crate) reached_ms: i64,
    /// The time that most clocks have not passed. Deadlines are counted from it.
    pub(crate) not_passed_ms: i64,
}

/// The last reading of the clocks of all nodes.
#[derive(Debug, Default)]
pub(super) struct Clocks {
    last: Mutex<Option<(Instant, ClusterTime)>>,
    /// Held while the nodes are asked, so that many callers cause one request.
    asking: tokio::sync::Mutex<()>,
}

/// The part of the report of a node that has its clock. Nodes of earlier releases send it, too.
#[derive(Deserialize)]
struct ClockReport {
    clock_ms: Option<i64>,
}

impl NodeRuntime {
    /// Returns the time from which a deadline for all nodes is counted, in ms since 1970: that of most clocks, or that
    /// of this node if most voters do not answer.
    pub async fn deadline_base_ms(&self, context: &NodeContext) -> i64 {
        let time = self.read_cluster_time(context).await;
        time.map_or_else(|| self.clock().millis(), |time| time.not_passed_ms)
    }

    /// Returns the time of the cluster, and asks the nodes if necessary; `None` if most voters do not answer.
    pub(crate) async fn read_cluster_time(&self, context: &NodeContext) -> Option<ClusterTime> {
        let clocks = &self.health_monitor().clocks;
        let _asking = clocks.asking.lock().await;
        if let Some(time) = self.cluster_time() {
            return Some(time);
        }
        let reports: FanOut<BTreeMap<NodeName, ClockReport>> =
            context.invoke("cluster.share_findings", &json!({})).await.ok()?;
        // The process of a sandbox has the clock of its node.
        let nodes = reports.data.iter().filter(|(node, _)| node.sandbox_host().is_none());
        let read: BTreeMap<&NodeName, i64> =
            nodes.filter_map(|(node, report)| Some((node, report.clock_ms?))).collect();
        let voters = self.electorate().voters;
        if 2 * voters.iter().filter(|voter| read.contains_key(voter)).count() <= voters.len() {
            return None;
        }
        let time = medians(read.into_values().collect())?;
        *clocks.last.lock().ignore_poison() = Some((Instant::now(), time));
        Some(time)
    }

    /// Returns the time of the cluster, if the clocks were read lately.
    pub(crate) fn cluster_time(&self) -> Option<ClusterTime> {
        let (at, time) = (*self.health_monitor().clocks.last.lock().ignore_poison())?;
        let age = Some(at.elapsed()).filter(|age| *age < READING_LASTS)?;
        let age = i64::try_from(age.as_millis()).ok()?;
        Some(ClusterTime {
            reached_ms: time.reached_ms.saturating_add(age),
            not_passed_ms: time.not_passed_ms.saturating_add(age),
        })
    }
}

fn medians(mut clocks: Vec<i64>) -> Option<ClusterTime> {
    clocks.sort_unstable();
    let reached_ms = *clocks.get(clocks.len().checked_sub(1)? / 2)?;
    Some(ClusterTime { reached_ms, not_passed_ms: *clocks.get(clocks.len() / 2)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_single_clock_shortens_a_deadline() {
        let of =
            |clocks: &[i64]| medians(clocks.to_vec()).map(|it| (it.reached_ms, it.not_passed_ms));
        assert_eq!(of(&[900, 10, 11]), Some((11, 11)));
        assert_eq!(of(&[900, 10]), Some((10, 900)), "either may be wrong");
        assert_eq!(of(&[10]), Some((10, 10)));
        assert_eq!(of(&[]), None);
    }
}
