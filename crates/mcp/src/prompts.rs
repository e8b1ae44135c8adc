//! Prompts for common investigations.

use rmcp::model::{ErrorData, GetPromptResult, Prompt, PromptArgument, PromptMessage, Role};
use serde_json::{Map, Value};

use crate::{catalogue::Catalogue, echo::echoed};

/// An investigation.
struct Investigation {
    name: &'static str,
    description: &'static str,
    /// The built-in operation that a program must have to offer this prompt.
    needs: &'static str,
    /// The only argument of the prompt, if it has any.
    argument: Option<Subject>,
    /// The text; `{}` is replaced by the argument.
    text: &'static str,
    /// Replaces the argument if there is none.
    otherwise: &'static str,
}

/// The argument that names what is investigated.
#[derive(Clone, Copy)]
struct Subject {
    name: &'static str,
    description: &'static str,
    is_required: bool,
}

const INVESTIGATIONS: [Investigation; 3] = [
    Investigation {
        name: "find_stuck_process",
        description: "Finds out which actor does not make progress, and why.",
        needs: "process.inspect",
        argument: Some(Subject {
            name: "process",
            description: "Name or id of an actor, if one is suspected.",
            is_required: false,
        }),
        text: "Find out which actor of the cluster is stuck, and why. Suspected: {}.\n\
               1. Call `diagnose` and look for `stuck_handler`, `deadlock` and `mailbox_growth`.\n\
               2. For each actor in these findings, read `process.inspect`: what does its \
               handler wait for, and how many messages wait?\n\
               3. If it waits for the reply of another actor, continue with that one.\n\
               4. Report the cause with its evidence. Suggest `process.restart` only if nothing \
               else helps, and do not run it before I agree.",
        otherwise: "no actor in particular",
    },
    Investigation {
        name: "find_partition",
        description: "Finds out which nodes do not reach each other, and which side has the quorum.",
        needs: "cluster.partitions",
        argument: None,
        text: "Find out whether the cluster is partitioned.\n\
               1. Call `diagnose` and look at the verdict, and at `partition`, `link_cut`, \
               `node_cut_off` and `node_down`.\n\
               2. Read `cluster.partitions` and `cluster.connections`: which nodes reach each \
               other, and since when have the others been cut off?\n\
               3. Say which side has the majority, what the other side cannot do now, and \
               whether the cause is the network, a node, or a fault that an operator injected \
               (`fault.list`).\n\
               4. Do not run `cluster.resolve_partition`: only a person knows which side is \
               right.",
        otherwise: "",
    },
    Investigation {
        name: "move_work_off_node",
        description: "Moves the work of a node to other nodes, before maintenance.",
        needs: "supervisor.drain",
        argument: Some(Subject {
            name: "node",
            description: "Name of the node.",
            is_required: true,
        }),
        text: "Move the work off node {}, so that it can be stopped.\n\
               1. Call `diagnose`. If the cluster has no majority or another node is missing, stop and \
               tell me.\n\
               2. Read `supervisor.what_if` for the node: which children would move, and which cannot?\n\
               3. Show me the plan. After I agree, call `supervisor.drain` for the node.\n\
               4. Read `supervisor.list_children` until none runs there. Tell me how to undo it: \
               `supervisor.undrain`.",
        otherwise: "",
    },
];

/// Returns all prompts.
pub(crate) fn list(catalogue: &Catalogue) -> Vec<Prompt> {
    let prompt = |investigation: &Investigation| {
        let argument = investigation.argument.map(|Subject { name, description, is_required }| {
            vec![PromptArgument::new(name).with_description(description).with_required(is_required)]
        });
        Prompt::new(investigation.name, Some(investigation.description), argument)
    };
    offered(catalogue).map(prompt).collect()
}

fn offered(catalogue: &Catalogue) -> impl Iterator<Item = &'static Investigation> {
    INVESTIGATIONS.iter().filter(|investigation| catalogue.has_built_in(investigation.needs))
}

/// Returns the text of a prompt.
pub(crate) fn get(
    catalogue: &Catalogue,
    name: &str,
    arguments: &Map<String, Value>,
) -> Result<GetPromptResult, ErrorData> {
    let unknown = || ErrorData::invalid_params(format!("no prompt `{}`", echoed(name)), None);
    filled(offered(catalogue).find(|offer| offer.name == name).ok_or_else(unknown)?, arguments)
}

fn filled(
    investigation: &Investigation,
    arguments: &Map<String, Value>,
) -> Result<GetPromptResult, ErrorData> {
    let given = investigation.argument.and_then(|subject| arguments.get(subject.name)?.as_str());
    let given = given.map(str::trim).filter(|given| !given.is_empty());
    if given.is_none()
        && let Some(Subject { name, is_required: true, .. }) = investigation.argument
    {
        return Err(ErrorData::invalid_params(format!("`{name}` is required"), None));
    }
    let given = given
        .map_or_else(|| investigation.otherwise.to_owned(), |given| format!("`{}`", echoed(given)));
    let message = PromptMessage::new_text(Role::User, investigation.text.replace("{}", &given));
    Ok(GetPromptResult::new(vec![message]).with_description(investigation.description))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(name: &str, arguments: &Value) -> Result<String, ErrorData> {
        let found = INVESTIGATIONS.iter().find(|offer| offer.name == name).unwrap();
        let result = filled(found, arguments.as_object().unwrap())?;
        Ok(serde_json::to_string(&result).unwrap())
    }

    #[test]
    fn arguments_are_part_of_the_text() {
        let node = serde_json::json!({ "node": "b" });
        assert!(text("move_work_off_node", &node).unwrap().contains("off node `b`, so"));
        let none = serde_json::json!({ "process": " " });
        assert!(text("find_stuck_process", &none).unwrap().contains("no actor in particular"));
        assert!(text("move_work_off_node", &none).unwrap_err().message.contains("`node`"));
        let catalogue = Catalogue::new(&arsenal_core::registry::Registry::from_linked().unwrap());
        for name in ["find_bugs", "find_partition"] {
            assert!(get(&catalogue, name, &Map::new()).is_err(), "{name}");
        }
    }
}
