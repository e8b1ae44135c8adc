//! Turns the raw fields at the end of a built-in answer into sentences.
//!
//! This is for the format `table` alone. `-o wide`, `--columns` and the formats for programs have every field.

use super::{confirmations, line::cell, tree::Tree};

/// The fields that say nothing as long as they are empty or zero.
const SILENT_IF_EMPTY: [&str; 10] = [
    "failure",
    "failures",
    "lines",
    "missing",
    "not_compared",
    "omitted",
    "partitions",
    "pending",
    "unlisted",
    "unreached",
];

/// The operations whose answers have advice, which may name operations. Other answers can hold the user's own data.
const ADVISING: [&str; 5] = [
    "cluster.findings",
    "cluster.partitions",
    "cluster.status",
    "clusters.findings",
    "node.health",
];

/// An answer as people see it.
pub(super) struct Brief {
    /// The answer without the fields that the sentences replace.
    pub(super) rest: Tree,
    pub(super) sentences: Vec<String>,
}

/// Returns the brief form of the answer of a built-in operation. `with_commands` writes commands for the operations in a text.
pub(super) fn of_answer(
    operation: &str,
    answer: &Tree,
    with_commands: &dyn Fn(&str) -> String,
) -> Brief {
    if let Some(sentences) = confirmations::of(operation, answer) {
        return Brief { rest: Tree::Object(Vec::new()), sentences };
    }
    let mut rest = answer.clone();
    if ADVISING.contains(&operation) {
        name_commands(&mut rest, false, with_commands);
    }
    let has_envelope = rest.get("data").is_some();
    let payload = if has_envelope { rest.get_mut("data") } else { Some(&mut rest) };
    let sentences = match payload {
        Some(Tree::Object(fields)) => Fields(fields).replace_by_sentences(operation),
        _ => Vec::new(),
    };
    Brief { rest, sentences }
}

/// Returns the brief form of the plan with which a cluster answers a dry run.
pub(super) fn of_dry_run(plan: &Tree) -> Brief {
    let nodes = plan.get("nodes").and_then(Tree::items).unwrap_or_default();
    let names_of = |is_reachable: bool| {
        let chosen = nodes
            .iter()
            .filter(|node| (node.get("reachable") != Some(&Tree::Boolean(false))) == is_reachable);
        chosen.filter_map(|node| node.get("node")).map(cell).collect::<Vec<String>>().join(", ")
    };
    let mut sentences = vec![String::from("The request is valid. Nothing ran.")];
    sentences.extend(unless_empty(&names_of(true), |names| format!("It would run on {names}.")));
    sentences
        .extend(unless_empty(&names_of(false), |names| format!("It would not reach {names}.")));
    let mut fields = plan.fields().to_vec();
    fields.retain(|(name, _)| !["operation", "partition", "nodes"].contains(&name.as_str()));
    Brief { rest: Tree::Object(fields), sentences }
}

/// Returns the remark on an empty answer of an operation that reads. It goes to standard error, so every format has it.
pub(crate) fn nothing_found(operation: &str) -> &'static str {
    match operation {
        "supervisor.what_if" => "no child would move; for entities, see `supervisor list-entities`",
        _ => "nothing found",
    }
}

/// Replaces operations by commands in all texts of advice.
fn name_commands(value: &mut Tree, is_advice: bool, with_commands: &dyn Fn(&str) -> String) {
    match value {
        Tree::Text(text) if is_advice => *text = with_commands(text),
        Tree::List(items) => {
            for item in items {
                name_commands(item, is_advice, with_commands);
            }
        }
        Tree::Object(fields) => {
            for (name, field) in fields {
                name_commands(field, name == "advice", with_commands);
            }
        }
        Tree::Null | Tree::Boolean(_) | Tree::Number(_) | Tree::Text(_) => {}
    }
}

/// The fields of an answer that no sentence has replaced yet.
struct Fields<'a>(&'a mut Vec<(String, Tree)>);

impl Fields<'_> {
    fn replace_by_sentences(&mut self, operation: &str) -> Vec<String> {
        let mut sentences = match operation {
            "caller.show" => self.caller(),
            "cluster.findings" => self.findings(),
            "clusters.findings" => self.findings_of_fleet(),
            "cluster.health" => self.health(),
            "cluster.distribution" => self.distribution(),
            "clusters.check" | "clusters.compare" | "clusters.drift" => self.comparison(),
            "fault.delete" => self.ended_faults(),
            "fault.list" => self.faults(),
            "log.search" => self.log_lines(),
            "node.drain" => vec![String::from(
                "The node has left. Its process still runs; end it before you start the node again.",
            )],
            "process.sizes" => self.sizes(),
            "process.trace" | "trace.create" => self.started_trace(),
            "trace.delete" => self.stopped_trace(),
            "trace.inspect" => self.trace(),
            _ => Vec::new(),
        };
        self.0.retain(|(name, value)| {
            let is_nothing = value.is_empty() || value.number() == Some(0.0);
            name != "updated_at" && !(is_nothing && SILENT_IF_EMPTY.contains(&name.as_str()))
        });
        if self.0.iter().any(|(name, value)| name == "omitted" && value.number().is_some()) {
            sentences.push(format!("{} more are not shown.", cell(&self.take("omitted"))));
        }
        sentences
    }

    /// Removes a field, and returns its value; null if there is no such field.
    fn take(&mut self, name: &str) -> Tree {
        let index = self.0.iter().position(|(key, _)| key == name);
        index.map_or(Tree::Null, |index| self.0.remove(index).1)
    }

    /// Removes a list if it is empty, and returns true if it was.
    fn take_if_empty(&mut self, name: &str) -> bool {
        let is_empty = self.0.iter().all(|(key, value)| key != name || value.is_empty());
        if is_empty {
            self.take(name);
        }
        is_empty
    }

    fn findings(&mut self) -> Vec<String> {
        self.take("at");
        let looked_at = self.take("looked_at");
        let part = |name: &str| looked_at.get(name).unwrap_or(&Tree::Null);
        let actors = counted(part("processes"), "actor");
        let has_several_nodes = part("nodes").number().is_some_and(|count| count > 1.0);
        let place = if has_several_nodes {
            format!(" on {} nodes", cell(part("nodes")))
        } else {
            String::new()
        };
        let verdict = if self.take_if_empty("findings") { "No problem was found. " } else { "" };
        let mut sentences = vec![format!("{verdict}Looked at {actors}{place}.")];
        let missing = cell(part("missing"));
        sentences.extend(unless_empty(&missing, |nodes| format!("No answer came from {nodes}.")));
        for unknown in part("not_judged").items().unwrap_or_default() {
            let text = |name: &str| unknown.get(name).map_or_default(cell);
            sentences.push(format!("{}. {}", text("summary"), text("advice")));
        }
        sentences
    }

    fn findings_of_fleet(&mut self) -> Vec<String> {
        let mut sentences = Vec::new();
        if self.take_if_empty("findings") {
            sentences.push(String::from("No problem was found."));
        }
        let not_judged = self.take("not_judged");
        let remarks = not_judged.items().unwrap_or_default().iter();
        sentences.extend(remarks.map(|remark| format!("{}.", cell(remark).trim_end_matches('.'))));
        sentences
    }

    fn health(&mut self) -> Vec<String> {
        self.take("at");
        if self.take_if_empty("reasons") {
            return vec![String::from("No problem was found.")];
        }
        vec![String::from("The command `findings` has the evidence, and what to do.")]
    }

    /// Shows the role `monitor` as such. The answer has it as `read` with a limit, because older clients know only that role.
    fn caller(&mut self) -> Vec<String> {
        let limits = self.0.iter().find(|(name, _)| name == "limited_to");
        let limited_role = limits.and_then(|(_, limits)| limits.get("role")).cloned();
        if let Some(monitor) = limited_role.filter(|role| role.text() == Some("monitor"))
            && let Some((_, role)) = self.0.iter_mut().find(|(name, _)| name == "role")
        {
            *role = monitor;
        }
        Vec::new()
    }

    fn faults(&mut self) -> Vec<String> {
        if !self.take_if_empty("faults") {
            return Vec::new();
        }
        vec![String::from(
            "No link is cut. For the faults of an experiment, see `experiment status`.",
        )]
    }

    fn ended_faults(&mut self) -> Vec<String> {
        let mut sentences = Vec::new();
        if self.take_if_empty("ended") {
            sentences.push(String::from(
                "No cut was ended. If an experiment was running, it is stopped.",
            ));
        }
        let unreached = cell(&self.take("unreached"));
        sentences.extend(unless_empty(&unreached, |nodes| {
            format!(
                "No node reaches {nodes}. Links that are cut there stay cut until their time is over, \
                 which `fault list` shows."
            )
        }));
        sentences
    }

    fn distribution(&mut self) -> Vec<String> {
        let actors = counted(&self.take("total"), "actor");
        let mut sentences = vec![format!("The nodes run {actors}.")];
        if let Some(skew) = self.take("skew").number() {
            sentences.push(format!("The fullest node has {skew:.1} times the average number."));
        }
        if let Some(skew) = self.take("busy_skew").number() {
            sentences.push(format!("The busiest node has {skew:.1} times the average load."));
        }
        sentences
    }

    fn comparison(&mut self) -> Vec<String> {
        // The differences say that they differ, and so does the failure of the command.
        let is_equal = self.take("is_equal") == Tree::Boolean(true);
        self.take("failure");
        self.take_if_empty("differences");
        let not_compared = cell(&self.take("not_compared"));
        let mut sentences = Vec::new();
        if is_equal {
            sentences.push(String::from("There are no differences."));
        }
        sentences.extend(unless_empty(&not_compared, |parts| format!("Not compared: {parts}")));
        sentences
    }

    fn log_lines(&mut self) -> Vec<String> {
        self.take_if_empty("gaps");
        let has_none = self.take_if_empty("lines");
        has_none.then(|| String::from("No log line matches.")).into_iter().collect()
    }

    fn sizes(&mut self) -> Vec<String> {
        let measured = counted(&self.take("measured"), "actor");
        let total = counted(&self.take("total_bytes"), "byte");
        let mut sentences = vec![format!("The states of {measured} have {total} together.")];
        for (field, reason) in
            [("unanswered", "did not answer"), ("not_measurable", "cannot be measured")]
        {
            let count = self.take(field);
            if count.number().is_some_and(|count| count > 0.0) {
                sentences.push(format!("{} {reason}.", counted(&count, "actor")));
            }
        }
        sentences
    }

    /// Beside a summary, the list of events is empty, and would contradict their number.
    fn trace(&mut self) -> Vec<String> {
        self.take_if_empty("events");
        Vec::new()
    }

    fn stopped_trace(&mut self) -> Vec<String> {
        let id = self.take("session").get("id").map_or_default(cell);
        vec![format!("Trace {id} has stopped. `trace show {id}` sums it up.")]
    }

    fn started_trace(&mut self) -> Vec<String> {
        let session = self.take("session");
        let id = session.get("id").map_or_default(cell);
        vec![
            format!("Trace {id} has started."),
            format!(
                "`trace events {id}` follows its messages, and `trace show {id}` sums them up."
            ),
        ]
    }
}

/// Returns a number with its noun: `1 actor`, `2 actors`.
fn counted(count: &Tree, noun: &str) -> String {
    let plural_ending = if count.number() == Some(1.0) { "" } else { "s" };
    format!("{} {noun}{plural_ending}", cell(count))
}

/// Returns the sentence about a text, unless the text is empty.
fn unless_empty(text: &str, sentence: impl Fn(&str) -> String) -> Option<String> {
    (!text.is_empty()).then(|| sentence(text))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn brief(operation: &str, answer: Value) -> (Value, String) {
        let answer: Tree = serde_json::from_value(answer).unwrap();
        let Brief { rest, sentences } = of_answer(operation, &answer, &str::to_uppercase);
        (serde_json::to_value(rest).unwrap(), sentences.join(" "))
    }

    #[test]
    fn findings_end_in_what_was_looked_at_and_what_was_not() {
        let not_judged = json!([{ "summary": "Not measured: a mailbox", "advice": "Observe it." }]);
        let looked_at =
            json!({ "nodes": 2, "processes": 1, "missing": ["c"], "not_judged": not_judged });
        let answer =
            json!({ "findings": [], "looked_at": looked_at, "at": "2027-01-01T00:00:00Z" });
        let (rest, sentences) = brief("cluster.findings", answer);
        assert_eq!(rest, json!({}));
        assert_eq!(
            sentences,
            "No problem was found. Looked at 1 actor on 2 nodes. No answer came from c. \
             Not measured: a mailbox. OBSERVE IT."
        );
    }

    #[test]
    fn cuts_that_were_out_of_reach_are_said_to_end_by_themselves() {
        let (rest, sentences) = brief("fault.delete", json!({ "ended": [], "unreached": ["b"] }));
        assert_eq!(rest, json!({}));
        assert_eq!(
            sentences,
            "No cut was ended. If an experiment was running, it is stopped. No node reaches b. \
             Links that are cut there stay cut until their time is over, which `fault list` shows."
        );
        assert_eq!(brief("fault.delete", json!({ "ended": [1], "unreached": [] })).1, "");
    }

    #[test]
    fn only_empty_remarks_are_left_out() {
        let answer = json!({ "lines": [1], "omitted": 9, "failures": [], "missing": ["c"] });
        let (rest, sentences) = brief("log.search", answer);
        assert_eq!(rest, json!({ "lines": [1], "missing": ["c"] }));
        assert_eq!(sentences, "9 more are not shown.");
    }

    #[test]
    fn the_data_of_the_user_is_never_changed() {
        let answer = json!({ "state": { "advice": "text", "failures": [] } });
        assert_eq!(brief("process.state", answer.clone()).0, answer);
    }
}
