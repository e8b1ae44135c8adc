//! `/api/v1/trouble`: processes with problems, for trying out the dashboard.

use arsenal_cluster::{
    faults::{Fault, FaultKind},
    node::RuntimeExt as _,
    sandbox::{Sandbox, SandboxId},
};
use arsenal_core::{membership::NodeStatus, prelude::*};
use arsenal_operations::cluster::{
    faults::{create::call_create_fault, delete::call_delete_faults, list::call_list_faults},
    sandboxes::{
        create::call_create_sandbox, delete::call_delete_sandbox, list::call_list_sandboxes,
    },
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, de::IgnoredAny};
use serde_json::json;

/// The name of the sandbox with the problems.
const NAME: &str = "trouble";

/// The name of the rule that makes a proposal.
const RULE: &str = "trouble-stuck";

/// The blueprints in the sandbox. They distinguish it from other sandboxes with the same name.
const BLUEPRINTS: [&str; 3] = ["leaky", "stuck", "crashing"];

/// Duration of the cut, unless it is ended before. A cut has no name, so this unusual number tells
/// it from the cuts of users, on every node.
const CUT_MS: u32 = 599_317;

/// The time that the processes get to stop.
const STOP_MS: u32 = 2_000;

/// The problems that were injected.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub(super) struct Trouble {
    /// The sandbox with a growing mailbox, a hanging handler, and an actor that fails repeatedly.
    pub(super) sandbox: SandboxId,
    /// The two nodes whose link was cut.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) cut_between: Option<(NodeName, NodeName)>,
    /// The reason why no link was cut.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) not_cut: Option<String>,
}

/// The problems that were ended.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub(super) struct EndedTrouble {
    /// The sandboxes that were deleted.
    pub(super) sandboxes: Vec<SandboxId>,
}

/// Injects sample problems, for trying out the dashboard.
///
/// The problems are a growing mailbox, a hanging handler, and an actor that fails repeatedly. If
/// the nodes allow faults, the link between two of them is cut, too. For an `admin`, a remedy
/// proposes to restart the hanging actor. `trouble.delete` ends all these problems.
#[operation(post, "/api/v1/trouble", tag = "trouble", status = 201, timeout = "40s")]
pub(super) async fn create_trouble(context: NodeContext) -> Result<Trouble, OperationError> {
    if !sandboxes(&context).await?.is_empty() {
        let error = OperationError::conflict("the sample problems are already injected");
        return Err(error.suggest("`trouble.delete` ends them"));
    }
    let [leaky, stuck, crashing] = BLUEPRINTS;
    if context.runtime()?.blueprints().get(leaky).is_none() {
        let error = OperationError::conflict("this node does not offer the sample problems");
        return Err(error.suggest("use `arsenal dev`, or start the nodes with `--allow-faults`"));
    }
    let children = json!([
        { "blueprint": leaky },
        { "blueprint": stuck },
        { "blueprint": crashing },
    ]);
    let definition = serde_json::from_value(json!({ "name": NAME, "children": children }));
    let definition = definition.map_err(|error| OperationError::internal().because(error))?;
    let Sandbox { id, .. } = call_create_sandbox(&context, definition, false).await?;
    // By a message, so that a restart helps.
    let hang = json!({ "pid": format!("{id}.{stuck}.0"), "message": { "hang": { "duration_ms": 3_600_000 } } });
    context.invoke::<IgnoredAny>("process.message", &hang).await?;
    set_rule(&context).await;
    let (cut_between, not_cut) = match cut(&context).await {
        Ok(nodes) => (Some(nodes), None),
        Err(reason) => (None, Some(reason)),
    };
    Ok(Trouble { sandbox: id, cut_between, not_cut })
}

/// Ends the sample problems that `trouble.create` injected.
#[operation(delete, "/api/v1/trouble", tag = "trouble", timeout = "40s")]
pub(super) async fn delete_trouble(context: NodeContext) -> Result<EndedTrouble, OperationError> {
    let mut ended = Vec::new();
    // The link is restored first, because a sandbox ends faster if all links work.
    if let Err(error) = mend(&context).await {
        tracing::debug!(%error, "cannot restore the cut link");
    }
    for Sandbox { id, .. } in sandboxes(&context).await? {
        call_delete_sandbox(&context, id.to_string(), STOP_MS).await?;
        ended.push(id);
    }
    if let Err(error) =
        context.invoke::<IgnoredAny>("remedy.delete", &json!({ "name": RULE })).await
    {
        tracing::debug!(%error, "the rule for the hanging handler was not removed");
    }
    Ok(EndedTrouble { sandboxes: ended })
}

/// Lets a remedy propose the restart of the hanging handler, if the node has remedies and the caller may set rules.
async fn set_rule(context: &NodeContext) {
    let rule = json!({
        "name": RULE, "mode": "ask", "after_s": 0, "proof_s": 10, "unguarded": ["upgrade"],
        "when": { "code": "stuck_handler", "type": "Stuck" }, "steps": [{ "call": "process.restart" }],
    });
    if let Err(error) = context.invoke::<IgnoredAny>("remedy.set", &rule).await {
        tracing::debug!(%error, "there will be no proposal");
    }
}

/// Ends the cut that `POST` made, and no other.
async fn mend(context: &NodeContext) -> Result<(), OperationError> {
    let faults = call_list_faults(context).await?.data.faults;
    for fault in faults.into_iter().filter(is_own_cut) {
        call_delete_faults(context, Some(fault.between)).await?;
    }
    Ok(())
}

fn is_own_cut(fault: &Fault) -> bool {
    let time = |text: &str| humantime::parse_rfc3339(text).ok();
    let times = time(&fault.begins_at).zip(time(&fault.ends_at));
    let duration = times.and_then(|(begin, end)| end.duration_since(begin).ok());
    // Each of the two times is rounded.
    duration.is_some_and(|duration| duration.as_millis().abs_diff(CUT_MS.into()) <= 2)
}

/// Returns the sandboxes that earlier requests created.
async fn sandboxes(context: &NodeContext) -> Result<Vec<Sandbox>, OperationError> {
    let listed = call_list_sandboxes(context, Some(NAME.into()), None, None, 1_000, None).await?;
    let ours = listed.data.items.into_iter().filter(|sandbox| {
        let blueprints = sandbox.children.iter().map(|child| child.blueprint.as_str());
        sandbox.name == NAME && blueprints.eq(BLUEPRINTS)
    });
    Ok(ours.collect())
}

/// Cuts the link between the last two nodes. The first node still reaches both.
async fn cut(context: &NodeContext) -> Result<(NodeName, NodeName), String> {
    let view = context.membership();
    let up = view.members.iter().filter(|member| member.status == NodeStatus::Up);
    let names: Vec<&NodeName> = up.map(|member| &member.name).collect();
    let [_, .., left, right] = names.as_slice() else {
        return Err(String::from("at least three nodes must be up"));
    };
    let between = vec![(*left).clone(), (*right).clone()];
    let known = call_list_faults(context).await.map_err(|error| error.detail().to_owned())?;
    // A new cut would replace the user's, and end with the problems.
    if known.data.faults.iter().any(|fault| between.iter().all(|end| fault.between.contains(end))) {
        return Err(format!("the link between {left} and {right} is cut already"));
    }
    let answer = call_create_fault(context, FaultKind::Cut, between, CUT_MS).await;
    answer.map_err(|error| error.detail().to_owned())?;
    Ok(((*left).clone(), (*right).clone()))
}
