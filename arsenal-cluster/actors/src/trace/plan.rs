//! The plan of a session: what it traces, and for how long.

use arsenal_core::{lean::CollectInserting as _, name::NodeName, process::ProcessId};
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::{SessionId, TypePattern};

/// Maximum duration of a session, in ms.
pub const DURATION_MS_MAX: u32 = 10 * 60 * 1000;

/// Default duration of a session, in ms.
pub const DURATION_MS_DEFAULT: u32 = 10_000;

/// Maximum number of events of a session, on each node.
pub const EVENTS_MAX: u32 = 100_000;

/// Default limit for the events of a session, on each node.
pub const EVENTS_DEFAULT: u32 = 1_000;

/// The smallest sampling rate: one message in a million. A session that traces no messages is not
/// possible.
pub const SAMPLING_MIN: f64 = 0.000_001;

/// Maximum number of message names in a filter.
pub const MESSAGES_MAX: usize = 32;

/// Maximum length of a message name in a filter, in characters. In JSON, each character takes up to
/// six bytes. With this limit, the filters of all sessions of a node fit into one frame between
/// nodes.
pub const MESSAGE_CHARS_MAX: usize = 128;

/// The plan of a session, which is the same on every node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct TracePlan {
    /// The id of the trace.
    pub id: SessionId,
    /// The actors whose messages are traced.
    pub on: Traced,
    /// Time after which the trace ends on each node, in ms.
    pub duration_ms: u32,
    /// Number of events after which the trace ends on a node.
    pub max_events: u32,
    /// The fraction of the messages that is traced, up to 1.
    pub sampling: f64,
    /// Names of the messages that are traced; empty for all messages.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub messages: Vec<String>,
    /// True if events show the content of messages whose type allows that.
    pub payloads: bool,
}

/// The actors whose messages are traced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(transform = as_one_object)]
pub enum Traced {
    /// One process.
    // Defined by name: client generators lose a type that is defined inside a choice.
    #[schemars(with = "TracedProcess")]
    Process {
        /// The id of the actor.
        pid: ProcessId,
        /// True if all messages that the actor's messages cause are traced too, on all nodes.
        follow: bool,
    },
    /// All actors with a matching type: a part of the type name, or the whole name with `*` for any
    /// text.
    Type(TypePattern),
}

/// Turns a choice between objects with one field each into one object with exactly one of these
/// fields. Both mean the same, but Java clients read only the latter: they accept any of the
/// objects in the choice.
fn as_one_object(schema: &mut Schema) {
    let Some(Value::Array(kinds)) = schema.remove("oneOf") else { return };
    let fields = kinds.iter().filter_map(|kind| kind["properties"].as_object());
    let fields: Map<String, Value> =
        fields.flatten().map(|(k, v)| (k.clone(), v.clone())).collect_inserting();
    schema.insert(String::from("type"), json!("object"));
    schema.insert(String::from("properties"), fields.into());
    schema.insert(String::from("minProperties"), json!(1));
    schema.insert(String::from("maxProperties"), json!(1));
    schema.insert(String::from("additionalProperties"), json!(false));
}

/// One actor whose messages are traced.
#[derive(JsonSchema)]
#[expect(dead_code, reason = "it says in the document what stands in `process`")]
struct TracedProcess {
    /// The id of the actor.
    pid: ProcessId,
    /// True if all messages that the actor's messages cause are traced too, on all nodes.
    follow: bool,
}

impl TracePlan {
    /// True if the session also traces everything that its messages lead to.
    pub fn follows(&self) -> bool {
        matches!(self.on, Traced::Process { follow: true, .. })
    }

    /// True if the session can have events on a node. Without `follow`, a session on one process is
    /// on one node only.
    pub fn concerns(&self, node: &NodeName) -> bool {
        match &self.on {
            Traced::Process { pid, follow } => *follow || pid.node == *node,
            Traced::Type(_) => true,
        }
    }

    /// True if messages of this name are traced. If the plan lists names, a message without a name
    /// is not traced.
    pub(super) fn wants(&self, message: Option<&str>) -> bool {
        let is_named = |name: &str| self.messages.iter().any(|wanted| wanted == name);
        self.messages.is_empty() || message.is_some_and(is_named)
    }

    /// True if the message belongs to the traced fraction. All nodes decide the same for one span.
    pub(super) fn samples(&self, span: u64) -> bool {
        #[expect(clippy::cast_precision_loss, reason = "a part is no more exact than that")]
        let place = span as f64 / u64::MAX as f64;
        place < self.sampling || self.sampling >= 1.0
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::telemetry::TraceContext;

    use super::{
        super::samples::{of_type, plan},
        *,
    };

    #[test]
    fn a_part_of_the_messages_is_chosen_by_their_spans() {
        let chosen = |sampling| {
            let plan = TracePlan { sampling, ..plan(of_type("Any")) };
            let spans = (0..10_000).filter_map(|_| TraceContext::new().child().span_id());
            spans.filter(|span| plan.samples(span.number())).count()
        };
        assert_eq!(chosen(1.0), 10_000);
        assert!((2_200..2_800).contains(&chosen(0.25)), "{}", chosen(0.25));
        assert!(chosen(0.001) < 50);
    }

    #[test]
    fn a_filter_of_names_leaves_out_what_has_none() {
        let all = plan(of_type("Any"));
        let some = TracePlan { messages: vec![String::from("add")], ..all.clone() };
        assert!(all.wants(None) && all.wants(Some("get")));
        assert!(some.wants(Some("add")) && !some.wants(Some("get")) && !some.wants(None));
    }
}
