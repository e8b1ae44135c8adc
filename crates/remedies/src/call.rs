//! Turns a step of a rule into the call for one case. Pure.
//!
//! A *case* is the part of a finding that one call can help, such as one stuck actor. An *offer* is a ready-made
//! request that a finding suggests. A *blueprint* is a function from which a node can start an actor again, and a
//! *child* is a process that the cluster keeps running.
//!
//! The arguments of a call have one of three sources:
//!
//! 1. A restart of the affected process gets the id of that process. It becomes a kill if only the
//!    actor's own supervisor can start a successor.
//! 2. A step without arguments takes the request with which the finding offers the operation.
//! 3. Any other step has its own arguments, in which `$node`, `$process` and `$child` are replaced.

use arsenal_actors::process::{ProcessFacts, Replacement};
use arsenal_core::{
    address::address, arguments::OwnedArguments, authorize::authorize, context::NodeParts,
    error::InvalidInput, name::NodeName, secret::arguments_without_secrets, spec::OperationSpec,
    unattended,
};
use arsenal_node::findings::NextOperation;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::{
    attempt::RemedyCall,
    case::Case,
    finding_kinds::is_about_absent_nodes,
    rule::{PROCESS_RESTART, PROCESS_STOP, Placeholder, PlaceholderValues, RemedyStep, RuleAuthor},
};

/// The default time for the restart of a child, in ms. A child is killed only after its own
/// `shutdown_ms`, and the answer has to outlast that time.
const CHILD_RESTART_TIMEOUT_MS: u64 = 60_000;

/// A call with all its arguments, ready to be made. The ledger stores this form for an `undo`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct PreparedCall {
    /// The operation, and the arguments with secrets hidden: the form that users see.
    #[serde(rename = "shown")]
    pub(crate) redacted: RemedyCall,
    /// The path and the query of the request, if the call comes from an offer of the finding.
    #[serde(rename = "address")]
    offered_address: Option<String>,
    /// The body of the offered request, or else all arguments as one JSON object.
    json: String,
    /// The node on which an operation of the program runs, unless the operation names its own node.
    pub(crate) node: Option<NodeName>,
    /// The type of the actor that the call kills so that the actor's supervisor starts a successor.
    #[serde(rename = "replaces")]
    pub(crate) replaced_type: Option<String>,
}

impl PreparedCall {
    /// Returns the call of a step for a case, after the checks that the operation itself would make.
    ///
    /// # Errors
    ///
    /// Returns the reason for which the step cannot help. Such a step spends no attempt.
    pub(crate) fn new(
        step: &RemedyStep,
        case: &Case<'_>,
        author: Option<&RuleAuthor>,
        parts: &NodeParts,
    ) -> Result<Self, String> {
        let mut call = Self::without_checks(step, case)?;
        let operation = &call.redacted.operation;
        let Some(spec) = parts.registry.get(operation) else {
            return Err(format!("this program has no operation `{operation}`"));
        };
        // The rights were checked when the rule was saved, but a restart may have become a kill.
        if let Some(author) = author {
            let caller = author.principal_named(&author.name);
            authorize(spec, &caller).map_err(|refusal| refusal.detail().to_owned())?;
        }
        let arguments = call.arguments(spec);
        if let Err(refusal) = (spec.check)(arguments.borrowed()) {
            return Err(call.explain_refusal(&refusal, step, case));
        }
        let redacted = arguments_without_secrets(parts, spec, arguments.borrowed());
        if let Value::Object(redacted) = redacted {
            call.redacted.arguments = redacted;
        }
        Ok(call)
    }

    /// Returns the arguments in the form that dispatch takes.
    pub(crate) fn arguments(&self, spec: &OperationSpec) -> OwnedArguments {
        let json = self.json.clone().into();
        match &self.offered_address {
            Some(address) => unattended::request(spec, address, json),
            None => OwnedArguments::Json(json),
        }
    }

    /// Chooses the operation and the source of the arguments.
    fn without_checks(step: &RemedyStep, case: &Case<'_>) -> Result<Self, String> {
        if restarts_affected_process(step) {
            return Self::restart(step, case);
        }
        if let Some(arguments) = &step.arguments {
            return Self::with_placeholders(&step.call, arguments.clone(), case);
        }
        let mut all_offers = case.finding.next.iter().chain(case.offers);
        if all_offers.any(|offer| offer.operation == step.call) {
            return Self::from_offer(step, case);
        }
        // The operation may need no arguments.
        Self::with_placeholders(&step.call, Map::new(), case)
    }

    /// Returns the call that gives the affected process a successor.
    fn restart(step: &RemedyStep, case: &Case<'_>) -> Result<Self, String> {
        let process =
            case.process.ok_or("the finding names no actor that is running and observed")?;
        match &process.replacement {
            Replacement::None(reason) => {
                Err(format!("{} cannot be restarted: {reason}", process.pid))
            }
            Replacement::Blueprint => {
                Self::with_placeholders(PROCESS_RESTART, restart_arguments(step, process), case)
            }
            Replacement::Supervisor => {
                let arguments = json!({ "pid": process.pid, "mode": "kill" });
                let mut kill = Self::with_json(PROCESS_STOP, arguments.to_string(), case);
                kill.replaced_type = Some(process.actor_type.clone());
                Ok(kill)
            }
        }
    }

    /// Returns the request with which the finding offers the operation of a step for this case.
    fn from_offer(step: &RemedyStep, case: &Case<'_>) -> Result<Self, String> {
        let fits = |offer: &&NextOperation| {
            offer.operation == step.call && !is_for_another_case(offer, case)
        };
        let offer = case.offers.iter().find(fits).ok_or_else(|| not_offered(step, case))?;
        let body = offer.body.as_ref().map(|body| json!(body).to_string());
        let mut call = Self::with_json(&step.call, body.unwrap_or_default(), case);
        call.offered_address = Some(offer.path.clone());
        Ok(call)
    }

    /// Returns a call whose placeholders are replaced by the values of the case.
    fn with_placeholders(
        operation: &str,
        arguments: Map<String, Value>,
        case: &Case<'_>,
    ) -> Result<Self, String> {
        let values = PlaceholderValues {
            node: case.node.map(ToString::to_string),
            process: case.pid().map(ToString::to_string),
            child: case.child.map(str::to_owned),
        };
        let mut arguments = Value::from(arguments);
        if let Err(placeholder) = values.substitute(&mut arguments) {
            return Err(format!("{} has no value for `{placeholder}`", case.target));
        }
        Ok(Self::with_json(operation, arguments.to_string(), case))
    }

    /// Returns a call with final arguments, which runs on the node of the case if that node is there.
    fn with_json(operation: &str, json: String, case: &Case<'_>) -> Self {
        let is_node_away = is_about_absent_nodes(case.finding.code);
        Self {
            redacted: RemedyCall { operation: operation.to_owned(), arguments: Map::new() },
            offered_address: None,
            json,
            node: if is_node_away { None } else { case.node.cloned() },
            replaced_type: None,
        }
    }

    /// Returns the reason against a call whose arguments the operation would refuse.
    fn explain_refusal(
        &self,
        refusal: &InvalidInput,
        step: &RemedyStep,
        case: &Case<'_>,
    ) -> String {
        // If neither the step nor an offer has given arguments, the missing offer is the cause.
        let has_arguments = step.arguments.is_some() || self.offered_address.is_some();
        match refusal.violations().first() {
            Some(violation) if has_arguments => format!(
                "`{}` would be refused: `{}` {}",
                self.redacted.operation, violation.name, violation.message
            ),
            Some(_) | None => not_offered(step, case),
        }
    }
}

/// Returns true if a step restarts the process of its case, and not a process that the rule names.
fn restarts_affected_process(step: &RemedyStep) -> bool {
    if step.call != PROCESS_RESTART {
        return false;
    }
    match &step.arguments {
        Some(arguments) => {
            arguments.get("pid").is_some_and(|pid| pid == Placeholder::Process.as_str())
        }
        None => true,
    }
}

/// Returns the arguments of a step, completed for the restart of a process from its blueprint.
fn restart_arguments(step: &RemedyStep, process: &ProcessFacts) -> Map<String, Value> {
    let mut arguments = step.arguments.clone().unwrap_or_default();
    arguments.insert(String::from("pid"), json!(process.pid));
    if process.child.is_some() {
        arguments.entry("timeout_ms").or_insert_with(|| CHILD_RESTART_TIMEOUT_MS.into());
    }
    arguments
}

/// Returns the reason against a step that needs an offer which the finding does not have.
fn not_offered(step: &RemedyStep, case: &Case<'_>) -> String {
    format!("the finding does not offer `{}` for {}", step.call, case.target)
}

/// Returns true if an offer names another node or another process of the same finding.
fn is_for_another_case(offer: &NextOperation, case: &Case<'_>) -> bool {
    let mut other_nodes = case.finding.nodes.iter().filter(|&node| Some(node) != case.node);
    let mut other_processes = case.finding.processes.iter().filter(|&pid| Some(pid) != case.pid());
    other_nodes.any(|node| mentions(offer, node.as_str()))
        || other_processes.any(|pid| mentions(offer, &pid.to_string()))
}

/// Returns true if a name is a whole value in the path, the query or the body of an offer.
fn mentions(offer: &NextOperation, name: &str) -> bool {
    // The path and the query have the name in percent-encoded form.
    let encoded_name = address("{}", &[&name]);
    let is_in_address = offer.path.split(['/', '?', '&', '=']).any(|part| part == encoded_name);
    let is_in_body = offer.body.iter().flatten().any(|(_, value)| value == name);
    is_in_address || is_in_body
}
