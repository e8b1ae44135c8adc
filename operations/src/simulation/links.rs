//! `POST /api/v1/simulation/links`

use std::time::Duration;

use arsenal_cluster::simulation::live::LinkSettings;
use arsenal_core::{error::Violation, prelude::*};

use super::{SimulatedLinks, current};

/// The longest delay of a link, in milliseconds. With a longer delay, nodes consider each other
/// down anyway.
const DELAY_MS_MAX: u32 = 10_000;

/// The behaviour of a link. Absent values are the defaults.
#[derive(Clone, Copy, Debug, Parameters)]
pub struct LinkParameters {
    /// Minimum delay (by default 2 ms), in ms.
    #[param(range(min = 2, max = DELAY_MS_MAX))]
    pub delay_ms: Option<u32>,
    /// Maximum random delay on top of the minimum (by default 6 ms), in ms.
    #[param(range(min = 0, max = DELAY_MS_MAX))]
    pub jitter_ms: Option<u32>,
    /// The fraction of datagrams that are lost. On connections, the same fraction of the data
    /// arrives 200 ms late.
    #[param(range(min = 0.0, max = 1.0))]
    pub loss: Option<f64>,
    /// The fraction of datagrams that arrive twice.
    #[param(range(min = 0.0, max = 1.0))]
    pub duplication: Option<f64>,
    /// The fraction of datagrams that are overtaken by later datagrams.
    #[param(range(min = 0.0, max = 1.0))]
    pub reordering: Option<f64>,
}

impl LinkParameters {
    fn settings(self) -> LinkSettings {
        let time = |milliseconds: Option<u32>| {
            milliseconds.map(|milliseconds| Duration::from_millis(milliseconds.into()))
        };
        LinkSettings {
            delay: time(self.delay_ms),
            jitter: time(self.jitter_ms),
            loss: self.loss,
            duplication: self.duplication,
            reordering: self.reordering,
        }
    }
}

/// Sets the delay, loss, duplication and reordering of simulated links.
///
/// Absent values are reset to their defaults, so a request without values resets all links. Links
/// that are cut stay cut.
#[operation(post, "/api/v1/simulation/links", tag = "simulation", rehearse = rehearse)]
pub async fn set_links(
    context: NodeContext,
    /// The two ends of the link, which changes in both directions; all links if absent.
    #[param(length(min = 2, max = 2), example = vec!["a", "b"])]
    between: Option<Vec<NodeName>>,
    /// The behaviour of the link.
    #[param(flatten)]
    link: LinkParameters,
) -> Result<SimulatedLinks, OperationError> {
    let pair = checked_pair(&context, between.as_deref())?;
    let simulation = current(&context)?;
    Ok(SimulatedLinks { links: simulation.set_links(pair, link.settings()).await? })
}

/// The dry run of [`set_links`].
async fn rehearse(
    context: NodeContext,
    between: Option<Vec<NodeName>>,
    _link: LinkParameters,
) -> Result<Vec<NodeName>, OperationError> {
    checked_pair(&context, between.as_deref())?;
    Ok(vec![context.node().clone()])
}

/// Returns the two ends of the link that a request names; `None` if the request means all links.
fn checked_pair<'a>(
    context: &NodeContext,
    between: Option<&'a [NodeName]>,
) -> Result<Option<(&'a NodeName, &'a NodeName)>, OperationError> {
    let pair = match between {
        Some([one, other]) if one == other => {
            let message = format!("is node `{one}` again; name two different nodes");
            return Err(OperationError::invalid_input([of_pair(1, message)]));
        }
        Some([one, other]) => Some((one, other)),
        _ => None,
    };
    let simulation = current(context)?;
    refuse_unknown(between.unwrap_or_default(), simulation.names())?;
    Ok(pair)
}

fn refuse_unknown(pair: &[NodeName], known: &[NodeName]) -> Result<(), OperationError> {
    let unknown = pair.iter().enumerate().filter(|(_, node)| !known.contains(node));
    let violations: Vec<Violation> = unknown
        .map(|(at, node)| of_pair(at, format!("the simulated cluster has no node `{node}`")))
        .collect();
    if violations.is_empty() {
        return Ok(());
    }
    let names = NodeName::listed(known);
    Err(OperationError::invalid_input(violations).suggest(format!("its nodes are {names}")))
}

fn of_pair(at: usize, message: String) -> Violation {
    Violation { pointer: format!("/between/{at}"), ..Violation::of_body("between", message) }
}
