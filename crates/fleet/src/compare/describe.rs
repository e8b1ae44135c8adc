//! Makes the description of a cluster, or of one node, by reading its OpenAPI document and its built-in operations.
//!
//! A *description* is the input of a comparison. It has *parts*, such as `operations` or `thresholds`, and each part
//! has its items by name.
//!
//! A part that cannot be read does not fail the description. It is listed as unread, with the reason.

use std::{collections::BTreeSet, sync::Arc};

use arsenal_core::{
    described::{ApiDocument, DescribedOperation},
    error::OperationError,
    lean::CollectInserting as _,
};
use futures_util::{StreamExt as _, TryStreamExt as _, future::join5, stream};
use serde_json::{Map, Value, json};

use super::{
    contract::{contract, without_prose},
    model::{
        BLUEPRINTS, BUILT_IN, CHILDREN, Description, FORMAT, GROUPS, OPERATIONS, Part, RULES,
        SETTINGS, THRESHOLDS, VERSIONS, VOTERS,
    },
};
use crate::reader::{BuiltInRead, ClusterReader, run_blocking};

/// Maximum size of the items of one part, as JSON.
const PART_BYTES_MAX: usize = 8 << 20;

/// The number of rows that one page of a list is asked for.
const PAGE_ROWS: u32 = 500;

/// The number of blueprints that are read at a time.
const BLUEPRINTS_IN_FLIGHT: usize = 8;

/// The fields of a child that record its past. They differ between clusters that were set up alike.
const CHILD_HISTORY: [&str; 3] = ["created_at", "preferred_node", "restart_requests"];

/// The results of the quorum check with which a node may not have the current decisions of the voters.
const STALE_VERDICTS: [&str; 3] = ["forming", "minority", "split_brain"];

/// The outcome of reading one part. It is `Ok(None)` if the program does not have such a part.
type PartOutcome = Result<Option<Part>, OperationError>;

/// The thing that is described.
#[derive(Clone, Copy)]
enum Subject {
    Cluster,
    Node,
}

impl Subject {
    /// Returns true if an operation in the document of the answering node belongs to this subject.
    fn has(self, operation: &DescribedOperation) -> bool {
        match self {
            // Sandboxes, the temporary trees of processes for tests, come and go. Only their operations have a scope
            // that is not their tag.
            Self::Cluster => operation.scope == operation.tag,
            // The document also has the operations that only other nodes have.
            Self::Node => operation.nodes.is_empty(),
        }
    }
}

/// The place of the rows in the answer of an operation that lists them.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rows {
    /// The answer is the list.
    WholeAnswer,
    /// The list is at this JSON Pointer.
    At(&'static str),
    /// The answer is one page, with `items` and `next_cursor`.
    Paged,
}

impl Description {
    /// Describes a cluster. Blueprints and settings are those of the node that answers.
    ///
    /// `built_in` includes the operations of Arsenal itself.
    ///
    /// # Errors
    ///
    /// The cluster does not answer at all.
    pub async fn of_cluster(
        reader: &ClusterReader,
        built_in: bool,
    ) -> Result<Self, OperationError> {
        let document = reader.document().await?;
        let describer = Describer { reader, document: &document };
        let mut description = describer.program(Subject::Cluster, built_in).await?;
        let (status, thresholds, rules, children, groups) = join5(
            describer.read(BuiltInRead::CLUSTER_STATUS, json!({})),
            describer.list(BuiltInRead::THRESHOLD_LIST, Rows::WholeAnswer, threshold_item),
            describer.list(BuiltInRead::REMEDY_LIST, Rows::At("/rules"), rule_item),
            describer.list(BuiltInRead::CHILD_LIST, Rows::Paged, child_item),
            describer.list(BuiltInRead::GROUP_LIST, Rows::WholeAnswer, group_item),
        )
        .await;
        let mut is_stale = false;
        if let Ok(Some(status)) = &status {
            let verdict = status.pointer("/quorum/verdict").and_then(Value::as_str);
            is_stale = verdict.is_some_and(|verdict| STALE_VERDICTS.contains(&verdict));
            // The document has the release of one node only, and the status has those of all nodes.
            let versions = description.parts.entry(VERSIONS.to_owned()).or_default();
            versions.insert(String::from("arsenal"), releases_of_nodes(status).into());
        }
        description.add(VOTERS, status.map(|status| status.as_ref().map(voters)));
        let decided_by_voters =
            [(THRESHOLDS, thresholds), (RULES, rules), (CHILDREN, children), (GROUPS, groups)];
        for (name, outcome) in decided_by_voters {
            if is_stale {
                let detail = format!("the node that answers for `{}` has no majority", reader.name);
                description.add(name, Err(OperationError::conflict(detail)));
            } else {
                description.add(name, outcome);
            }
        }
        Ok(description)
    }

    /// Describes what can differ between the nodes of one cluster: versions, operations, blueprints and settings.
    pub(crate) async fn of_node(
        reader: &ClusterReader,
        built_in: bool,
    ) -> Result<Self, OperationError> {
        let document = reader.document().await?;
        Describer { reader, document: &document }.program(Subject::Node, built_in).await
    }

    /// Adds a part, or the reason why the part could not be read.
    fn add(&mut self, name: &str, outcome: PartOutcome) {
        match outcome {
            Ok(Some(part)) => {
                self.parts.insert(name.to_owned(), part);
            }
            Ok(None) => {}
            Err(error) => self.unread.push(format!("{name}: {:.500}", error.detail())),
        }
    }
}

/// Reads the parts of one description.
struct Describer<'a> {
    reader: &'a ClusterReader,
    /// The operations of the cluster.
    document: &'a ApiDocument,
}

impl Describer<'_> {
    /// Returns the parts that follow from the program and the settings of the answering node.
    async fn program(
        &self,
        subject: Subject,
        built_in: bool,
    ) -> Result<Description, OperationError> {
        let mut description = Description {
            format: FORMAT,
            parts: [(VERSIONS.to_owned(), versions(self.document))].into(),
            unread: Vec::new(),
        };
        let operations = self.document.operations.iter().filter(|operation| subject.has(operation));
        let (of_arsenal, of_program): (Vec<_>, Vec<_>) =
            operations.cloned().partition(|operation| operation.is_built_in);
        description.add(OPERATIONS, run_blocking(move || contracts(&of_program)).await?);
        if built_in {
            description.add(BUILT_IN, run_blocking(move || contracts(&of_arsenal)).await?);
        }
        let (blueprints, settings) = tokio::join!(self.blueprints(), self.settings());
        description.add(BLUEPRINTS, blueprints);
        description.add(SETTINGS, settings);
        Ok(description)
    }

    /// Runs a built-in operation; `None` if the cluster lacks it.
    ///
    /// The document decides that, and not the status 404, because the program may serve something else at the same path.
    async fn read(
        &self,
        operation: BuiltInRead,
        arguments: Value,
    ) -> Result<Option<Value>, OperationError> {
        if !self.document.get(operation.name).is_some_and(|listed| listed.is_built_in) {
            return Ok(None);
        }
        self.reader.read(operation, arguments).await.map(Some)
    }

    /// Reads all rows of a list, and returns what `item_of` keeps of each row under the name of the row.
    async fn list(
        &self,
        operation: BuiltInRead,
        rows: Rows,
        item_of: fn(&Value) -> Value,
    ) -> PartOutcome {
        let pointer = match rows {
            Rows::WholeAnswer => "",
            Rows::At(pointer) => pointer,
            Rows::Paged => "/items",
        };
        let mut arguments =
            if rows == Rows::Paged { json!({ "limit": PAGE_ROWS }) } else { json!({}) };
        let mut part = Part::new();
        let mut bytes = 0;
        while bytes <= PART_BYTES_MAX {
            let Some(answer) = self.read(operation, arguments).await? else { return Ok(None) };
            let Some(rows) = answer.pointer(pointer).and_then(Value::as_array) else {
                return Err(OperationError::conflict("the answer has no list"));
            };
            for row in rows {
                let name = row.get("name").and_then(Value::as_str).unwrap_or_default();
                let item = item_of(row);
                bytes += name.len() + item.to_string().len();
                part.insert(name.to_owned(), item);
            }
            let Some(cursor) = answer.get("next_cursor").and_then(Value::as_str) else {
                return Ok(Some(part));
            };
            arguments = json!({ "limit": PAGE_ROWS, "cursor": cursor });
        }
        Err(too_large())
    }

    /// Reads the schema of the arguments of each blueprint, a function from which any node can start an actor.
    async fn blueprints(&self) -> PartOutcome {
        let listed = self.list(BuiltInRead::BLUEPRINT_LIST, Rows::Paged, |_| Value::Null).await?;
        let Some(listed) = listed else { return Ok(None) };
        let reads = stream::iter(listed.into_keys()).map(|name| async move {
            let arguments = json!({ "name": name });
            let answer: Value = self.reader.read(BuiltInRead::BLUEPRINT_INSPECT, arguments).await?;
            let input = answer.get("arguments_schema").cloned().map(without_prose);
            Ok::<_, OperationError>((name, json!({ "input": input })))
        });
        let mut reads = reads.buffer_unordered(BLUEPRINTS_IN_FLIGHT);
        let mut part = Part::new();
        let mut bytes = 0;
        while let Some((name, blueprint)) = reads.try_next().await? {
            bytes += blueprint.to_string().len();
            if bytes > PART_BYTES_MAX {
                return Err(too_large());
            }
            part.insert(name, blueprint);
        }
        Ok(Some(part))
    }

    /// Reads the settings of the answering node.
    async fn settings(&self) -> PartOutcome {
        let Some(mut answer) = self.read(BuiltInRead::COMPARED_SETTINGS, json!({})).await? else {
            return Ok(None);
        };
        let settings = answer.get_mut("settings").map_or_default(Value::take);
        match serde_json::from_value(settings) {
            Ok(settings) => Ok(Some(settings)),
            Err(_) => Err(OperationError::conflict("the answer has no settings")),
        }
    }
}

/// Returns the reason why a part beyond [`PART_BYTES_MAX`] is not read.
fn too_large() -> OperationError {
    OperationError::conflict(format!("is larger than {} MiB", PART_BYTES_MAX >> 20))
}

/// Returns the contracts of operations by name.
fn contracts(operations: &[Arc<DescribedOperation>]) -> PartOutcome {
    // Each contract repeats the types that it uses, so a small document can make large contracts. They are kept as
    // text, which takes far less memory than values, until all of them are known to fit.
    let mut texts = Vec::new();
    let mut bytes = 0;
    for operation in operations {
        let text = contract(operation).to_string();
        bytes += text.len();
        if bytes > PART_BYTES_MAX {
            return Err(too_large());
        }
        texts.push((operation.name.clone(), text));
    }
    let parsed = texts.into_iter().map(|(name, text)| (name, text.parse().unwrap_or_default()));
    Ok(Some(parsed.collect_inserting()))
}

/// Returns the release of Arsenal and the version of the program, as a document names them.
fn versions(document: &ApiDocument) -> Part {
    let mut versions = Part::from([(String::from("arsenal"), json!(document.release))]);
    // A program without a name of its own has the name and the version of Arsenal.
    if !document.title.eq_ignore_ascii_case("arsenal") {
        let program = format!("{} {}", document.title, document.version);
        versions.insert(String::from("program"), program.into());
    }
    versions
}

/// Returns the releases in the answer of `cluster.status`, each once and with commas between them.
fn releases_of_nodes(status: &Value) -> String {
    let by_node = status.get("versions").and_then(Value::as_object);
    let releases: BTreeSet<&str> =
        by_node.into_iter().flat_map(Map::values).filter_map(Value::as_str).collect_inserting();
    Vec::from_iter(releases).join(", ")
}

/// Returns the number of voters in the answer of `cluster.status`. Their names would differ between any two clusters.
fn voters(status: &Value) -> Part {
    let count = status.pointer("/quorum/expected").and_then(Value::as_array).map(Vec::len);
    Part::from([(String::from("count"), json!(count))])
}

/// Returns the levels in a row of `threshold.list`.
fn threshold_item(row: &Value) -> Value {
    json!({ "warning": row.get("warning"), "critical": row.get("critical") })
}

/// Returns the definition in a row of `remedy.list`.
fn rule_item(row: &Value) -> Value {
    members_except(row.get("rule"), &[])
}

/// Returns the definition in a row of `supervisor.list_children`.
fn child_item(row: &Value) -> Value {
    members_except(row.get("desired"), &CHILD_HISTORY)
}

/// Returns the definition in a row of `supervisor.list_groups`.
fn group_item(row: &Value) -> Value {
    members_except(Some(row), &["name"])
}

/// Returns a copy of an object without the members with these names. Any other value becomes an empty object.
fn members_except(object: Option<&Value>, names: &[&str]) -> Value {
    let mut members = object.and_then(Value::as_object).cloned().unwrap_or_default();
    members.retain(|name, _| !names.contains(&name.as_str()));
    Value::Object(members)
}
