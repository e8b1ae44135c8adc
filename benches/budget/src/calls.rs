//! Calls of an operation on another node.

use std::{
    error::Error,
    sync::atomic::Ordering::Relaxed,
    time::{Duration, SystemTime},
};

use arsenal_cluster::{
    network::uptime::Uptime,
    node::{Node, NodeBuilder},
};
use arsenal_core::{prelude::*, registry::Registry};
use serde_json::json;

use crate::pair::{SENT, pair};

/// Returns its argument.
#[operation(get, "/bench/echo/{node}", name = "bench.echo", target = node(node))]
async fn echo(
    /// The node that runs it.
    node: NodeName,
    /// The text to return.
    text: String,
) -> Result<String, OperationError> {
    _ = node;
    Ok(text)
}

/// Makes the calls. Returns the bytes that were sent for them.
pub async fn make(count: u32) -> Result<u64, Box<dyn Error>> {
    let (a, _b) = start_nodes(|builder| builder).await?;
    let context = a.parts().own_context(Duration::from_secs(3600));
    let before = SENT.load(Relaxed);
    for _ in 0..count {
        let arguments = json!({ "node": "b", "text": "7".repeat(64) });
        let back: String = context.invoke("bench.echo", &arguments).await?;
        assert_eq!(back.len(), 64);
    }
    Ok(SENT.load(Relaxed) - before)
}

/// Starts the nodes `a` and `b`, and waits until they have met. Handles belong to `a`, which starts last.
pub async fn start_nodes(
    adjust: impl Fn(NodeBuilder) -> NodeBuilder,
) -> Result<(Node, Node), Box<dyn Error>> {
    let [a, b] = pair(["a", "b"]);
    let b = adjust(builder(1)?).start(b, SystemTime::UNIX_EPOCH).await?;
    let a = adjust(builder(2)?).start(a, SystemTime::UNIX_EPOCH).await?;
    a.until_formed(Duration::from_secs(60)).await;
    b.until_formed(Duration::from_secs(60)).await;
    Ok((a, b))
}

fn builder(other_port: u16) -> Result<NodeBuilder, Box<dyn Error>> {
    Ok(NodeBuilder::new(Registry::from_linked()?)
        // That of the machine cannot be read under valgrind.
        .uptime(Uptime::of_runtime())
        .voters(["a", "b"].map(|name| name.parse().expect("a name")))
        .join([([127, 0, 0, 1], other_port).into()]))
}
