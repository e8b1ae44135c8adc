//! Reports what a printed answer lacks, and fails if the operation did not do its whole job.

use std::io::{self, IsTerminal as _};

use arsenal_client::About;
use arsenal_core::{answer::Shortfall, effect::Effect, schema::SchemaView};

use super::{call::Call, pages, size::is_from_cluster};
use crate::{
    catalogue::is_document,
    error::{Exit, Failure},
    output::{Format, Tree, cell, is_empty, nothing_found, say},
};

/// Number of levels of objects and lists that are searched for fields that report unfinished work.
const DEPTH_MAX: usize = 4;

/// Maximum number of such fields that a failure quotes.
const QUOTED_MAX: usize = 20;

/// A field of an answer that reports unfinished work.
struct Unfinished {
    kind: Shortfall,
    /// The line that quotes the field in the failure.
    line: String,
}

/// Says on standard error what a printed answer lacks: fresh data, further pages, a file, or any items.
///
/// # Errors
///
/// Nodes did not answer, or a field of the answer reports unfinished work.
pub(super) fn report(
    call: &Call<'_>,
    answer: &Tree,
    schema: &SchemaView<'_>,
    about: &About,
) -> Result<(), Failure> {
    if about.is_stale {
        let node = &about.node;
        say(format_args!("node {node} is cut off from the majority; this may be out of date"));
    }
    if let Some((shown_count, total)) = pages::cut(answer) {
        let of_total = total.map_or_default(|total| format!(" of {total}"));
        let has_pages = call.details.parameter("cursor").is_some();
        let hint = if has_pages { "; `--all` shows the rest" } else { "" };
        say(format_args!("{shown_count}{of_total} shown{hint}"));
    }
    if is_unsaved_document(call, schema) {
        say(format_args!("this was only printed; to save it, append `> FILE` to the command"));
    }
    if is_empty(answer) {
        match call.details.effect() {
            Effect::Reads => say(format_args!("{}", nothing_found(&call.operation.name))),
            Effect::Changes | Effect::Destroys => {
                say(format_args!("{}: nothing was affected", call.operation.command));
            }
        }
    }
    shortfall(call, answer, schema, about)
}

/// Returns true if a document such as a backup has gone to a terminal. A change is not to be repeated for its answer.
pub(super) fn is_unsaved_document(call: &Call<'_>, schema: &SchemaView<'_>) -> bool {
    is_document(schema)
        && call.details.effect() == Effect::Reads
        && call.flags.output.output == Format::Json
        && io::stdout().is_terminal()
}

/// Fails if nodes did not answer, or a field of the answer reports unfinished work.
pub(super) fn shortfall(
    call: &Call<'_>,
    answer: &Tree,
    schema: &SchemaView<'_>,
    about: &About,
) -> Result<(), Failure> {
    let mut unfinished = Vec::new();
    collect_unfinished(answer, schema, DEPTH_MAX, &mut unfinished);
    // A request that reads or removes something has done its job, even if that thing does not work.
    if ["GET", "DELETE"].contains(&call.details.method.as_str()) {
        unfinished.retain(|field| field.kind != Shortfall::NotWorking);
    }
    if unfinished.is_empty() {
        if !about.is_partial {
            return Ok(());
        }
        // No field is marked, but the response is partial: a fan-out lists the nodes under `failures`.
        unfinished = answer.get("failures").map_or_default(unanswered);
    }

    let is_only_unanswered = unfinished.iter().all(|field| field.kind == Shortfall::Unanswered);
    let exit = if is_only_unanswered { Exit::Partial } else { Exit::Failed };
    let mut lines = vec![headline(call, answer, about, exit)];
    lines.extend(unfinished.iter().take(QUOTED_MAX).map(|field| format!("  {}", field.line)));
    if unfinished.len() > QUOTED_MAX {
        lines.push(format!("  and {} more", unfinished.len() - QUOTED_MAX));
    }
    Err(Failure::new(exit, lines.join("\n")))
}

/// Returns the first line of the failure for an answer that reports unfinished work.
fn headline(call: &Call<'_>, answer: &Tree, about: &About, exit: Exit) -> String {
    let is_about_clusters =
        call.details.path.starts_with("/api/v1/clusters") && call.operation.tag() == "clusters";
    if exit == Exit::Partial {
        if is_about_clusters {
            return String::from("not everything could be read");
        }
        let noun = if is_from_cluster(about) { "nodes" } else { "servers" };
        return format!("some {noun} did not answer");
    }
    let is_comparison = is_about_clusters && answer.get("is_equal").is_some();
    if is_comparison {
        return String::from("there are differences");
    }
    format!("`{}` ran, but did not fully succeed", call.operation.command)
}

/// Adds each field of `value` that its schema marks as a report of unfinished work, down to `depth` levels.
fn collect_unfinished(
    value: &Tree,
    schema: &SchemaView<'_>,
    depth: usize,
    unfinished: &mut Vec<Unfinished>,
) {
    let Some(depth) = depth.checked_sub(1) else { return };
    if let Some(items) = value.items() {
        let item_schema = schema.items();
        // A list may have a million rows, so the schema is asked first.
        if has_marked_field(&item_schema, depth) {
            for item in items {
                collect_unfinished(item, &item_schema, depth, unfinished);
            }
        }
    }
    for (name, field) in value.fields() {
        let field_schema = schema.field(name);
        match field_schema.shortfall().filter(|_| is_set(field)) {
            Some(Shortfall::Unanswered) if field.items().is_some() => {
                unfinished.extend(unanswered(field));
            }
            Some(kind) => {
                let mut line = quote_field(value, name, field);
                if let Some(meaning) = meaning_of_true(field, &field_schema) {
                    line = format!("{line} ({meaning})");
                }
                unfinished.push(Unfinished { kind, line });
            }
            None => collect_unfinished(field, &field_schema, depth, unfinished),
        }
    }
}

/// Returns true if a field reports something: it is neither empty, nor false, nor zero.
fn is_set(field: &Tree) -> bool {
    !field.is_empty() && *field != Tree::Boolean(false) && field.number() != Some(0.0)
}

/// Returns the description of a boolean field, on one line and without its introduction "True if".
fn meaning_of_true(field: &Tree, schema: &SchemaView<'_>) -> Option<String> {
    let description = schema.keyword("description")?.as_str()?;
    let meaning = description.trim_start_matches("True if ").trim_end_matches('.');
    (*field == Tree::Boolean(true)).then(|| meaning.replace('\n', " "))
}

/// Returns the line for the field `name` of an object.
fn quote_field(object: &Tree, name: &str, field: &Tree) -> String {
    // The first field of an object usually identifies the object.
    let subject = match object.fields().first() {
        Some((first_name, first)) if first_name != name && first.items().is_none() => {
            cell(first) + "  "
        }
        _ => String::new(),
    };
    // A text explains itself, but a number or a list needs the name of its field.
    let label = if field.text().is_some() { String::new() } else { format!("{name}: ") };
    format!("{subject}{label}{}", cell(field))
}

/// Returns true if a value of this schema can contain a marked field within `depth` levels.
fn has_marked_field(schema: &SchemaView<'_>, depth: usize) -> bool {
    let fields = schema.names().into_iter().map(|name| schema.field(name));
    let mut parts = fields.chain([schema.items(), schema.values()]).filter(SchemaView::is_known);
    depth > 0 && parts.any(|part| part.shortfall().is_some() || has_marked_field(&part, depth - 1))
}

/// Returns an entry for each item of a list of the nodes or clusters that did not answer.
fn unanswered(list: &Tree) -> Vec<Unfinished> {
    let items = list.items().unwrap_or_default().iter();
    items
        .map(|item| Unfinished { kind: Shortfall::Unanswered, line: quote_unanswered(item) })
        .collect()
}

/// Returns the line for a node or a cluster that did not answer. The item is a failure with a detail, or only a name.
fn quote_unanswered(item: &Tree) -> String {
    match (item.get("node"), item.get("cluster"), item.get("detail")) {
        (Some(node), _, Some(detail)) => format!("node {}  {}", cell(node), cell(detail)),
        (None, Some(cluster), Some(detail)) => format!("{}  {}", cell(cluster), cell(detail)),
        _ => cell(item),
    }
}
