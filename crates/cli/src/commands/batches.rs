//! Sends a long list in several requests, if the schema of its items declares that this is allowed.
//!
//! All batches are checked by dry runs before the first batch runs, so an invalid item changes nothing.

use std::{collections::BTreeMap, time::Duration};

use arsenal_client::{About, Problem, Request, Violation};
use arsenal_core::lean::from_json;
use serde_json::{
    Map, Value,
    value::{RawValue, to_raw_value},
};
use tokio::time::Instant;

use super::{blame, call::Call};
use crate::{
    catalogue::{Details, Parameter},
    error::{Exit, Failure},
    output::{Tree, say},
};

/// Maximum number of items in one request.
const ITEMS_MAX: usize = 1_000;

/// Maximum size of the items of one request, below the 1 MiB that proxies usually accept. A larger item is sent alone.
const BYTES_MAX: usize = 512 << 10;

/// Number of violations after which no further batch is checked, unless invalid items are skipped.
const VIOLATIONS_MAX: usize = 1_000;

/// Maximum number of characters of the key of an item in a violation.
const KEY_SHOWN_MAX: usize = 200;

/// The shortest time between two lines of progress.
const PROGRESS_EVERY: Duration = Duration::from_secs(1);

/// An item of the list.
struct Item {
    /// The index of the item in the whole list, by which messages name the item.
    position: usize,
    /// The item as compact JSON, which takes far less memory than a `Value`.
    json: Box<RawValue>,
}

impl Item {
    fn to_value(&self) -> Value {
        from_json(self.json.get()).expect("it was written from a value")
    }
}

/// A body whose list is sent in batches.
pub(super) struct Batches<'a> {
    /// The parameter that is the list.
    list: &'a Parameter,
    /// The other fields, which every request has.
    fields: Map<String, Value>,
    /// The items of each request. There is at least one batch.
    chunks: Vec<Vec<Item>>,
}

impl<'a> Batches<'a> {
    /// Splits a body into batches. Returns `None` if the body is sent as one ordinary request.
    ///
    /// `long_list` has the items of a file that was too long to become a part of `body`.
    pub(super) fn of(
        details: &'a Details,
        body: &Value,
        long_list: Option<Vec<Box<RawValue>>>,
        skips_invalid: bool,
    ) -> Option<Self> {
        let list = details.batched()?;
        let others = body.as_object()?.iter().filter(|(name, _)| **name != list.name);
        let fields = others.map(|(name, value)| (name.clone(), value.clone())).collect();
        // If the body has the list, a flag has given it, and takes the place of the list in the file.
        let Some(items) = body.get(&list.name) else {
            return Some(Self { list, fields, chunks: split(long_list?) });
        };
        let items = items.as_array()?.iter().map(to_raw_value).collect::<Result<_, _>>().ok()?;
        let chunks = split(items);
        // Skipping needs the dry runs, even for a single batch.
        (chunks.len() > 1 || skips_invalid).then_some(Self { list, fields, chunks })
    }

    /// Checks all batches by dry runs, and leaves out the invalid items if the user wants to skip them. Returns the
    /// answer to the last dry run.
    pub(super) async fn check(
        &mut self,
        call: &Call<'_>,
    ) -> Result<(Option<Tree>, About), Failure> {
        let skips_invalid = call.flags.request.skip_invalid;
        let mut violations = self.remove_repeated();
        let mut refusal = Problem::default();
        let mut plan = None;
        let mut progress = Progress::new("checked", self);
        for mut batch in std::mem::take(&mut self.chunks) {
            let count = batch.len();
            // An answer lists a limited number of violations, so the rest of the batch is checked again.
            while skips_invalid || violations.len() < VIOLATIONS_MAX {
                let request = self.request(call, &batch);
                // With `--dry-run`, the request is a dry run already.
                let request = if call.flags.request.dry_run { request } else { request.dry_run() };
                match call.send(&request).await {
                    Ok(answer) => {
                        plan = Some(answer);
                        break;
                    }
                    Err(failure) => {
                        refusal = remove_blamed(&self.list.name, &mut batch, failure)?;
                        violations.append(&mut refusal.violations);
                    }
                }
            }
            progress.advance(count);
            self.chunks.push(batch);
        }
        let name = &self.list.name;
        let invalid = progress.total - self.len();
        if skips_invalid {
            refusal.suggestion = None;
        }
        let refused = |detail: String| {
            let problem = Problem {
                code: String::from("invalid_input"),
                status: 422,
                detail: detail.clone(),
                violations,
                ..refusal
            };
            Failure { problem: Some(Box::new(problem)), ..Failure::usage(detail) }
        };
        match plan {
            Some(plan) if invalid == 0 => Ok(plan),
            Some(plan) if skips_invalid => {
                let skipped = refused(format!("skipping {invalid} of {} {name}", progress.total));
                say(format_args!("{}", blame::message(&skipped, Some(call.details))));
                Ok(plan)
            }
            Some(_) | None => Err(refused(format!(
                "{invalid} of the {name} that were checked are invalid; nothing ran"
            ))),
        }
    }

    /// Sends the batches in their order. Returns the sum of the answers.
    ///
    /// # Errors
    ///
    /// The failure of a request, with the number of items that are done.
    pub(super) async fn run(&self, call: &Call<'_>) -> Result<(Option<Tree>, About), Failure> {
        let mut progress = Progress::new("sent", self);
        let mut combined: Option<(Option<Tree>, About)> = None;
        for batch in &self.chunks {
            let answer = call.send(&self.request(call, batch)).await;
            let answer = answer.map_err(|failure| progress.stopped(failure))?;
            progress.advance(batch.len());
            match (&mut combined, answer) {
                (Some((Some(sum), _)), (Some(addend), _)) => add(sum, addend),
                (_, answer) => combined = Some(answer),
            }
        }
        combined.ok_or_else(|| Failure::failed("there is nothing to send"))
    }

    /// Returns the number of items in all batches.
    pub(super) fn len(&self) -> usize {
        self.chunks.iter().map(Vec::len).sum()
    }

    /// Returns the request of the call, with one batch in place of the whole list.
    fn request(&self, call: &Call<'_>, batch: &[Item]) -> Request {
        let mut body = self.fields.clone();
        body.insert(self.list.name.clone(), batch.iter().map(Item::to_value).collect());
        call.request.clone().json(body.into())
    }

    /// Removes each item that has the key of an earlier item but other values, and returns a violation for each.
    ///
    /// The server cannot find these items, because it sees one batch at a time.
    fn remove_repeated(&mut self) -> Vec<Violation> {
        let name = &self.list.name;
        let mut first_by_key: BTreeMap<Box<str>, &Item> = BTreeMap::new();
        // The message for each removed item, by its position.
        let mut repeated = BTreeMap::new();
        for item in self.chunks.iter().flatten() {
            let Some(key) = self.key_of(item) else { continue };
            let first = *first_by_key.entry(key.as_str().into()).or_insert(item);
            if first.json.get() != item.json.get() {
                let earlier = first.position;
                let message =
                    format!("{key:.KEY_SHOWN_MAX$} is also item {earlier}, with different values");
                repeated.insert(item.position, message);
            }
        }
        for batch in &mut self.chunks {
            batch.retain(|item| !repeated.contains_key(&item.position));
        }
        let violations = repeated.into_iter().map(|(position, message)| Violation {
            place: String::from("body"),
            name: name.clone(),
            pointer: format!("/{name}/{position}"),
            message,
        });
        violations.collect()
    }

    /// Returns the fields of the key of an item as a JSON list; `None` if the item lacks one of them.
    fn key_of(&self, item: &Item) -> Option<String> {
        let value = item.to_value();
        let fields = self.list.batch_key.iter().map(|field| value.get(field).cloned());
        Some(fields.collect::<Option<Value>>()?.to_string())
    }
}

/// Splits items into batches within [`ITEMS_MAX`] and [`BYTES_MAX`]. No items give one empty batch.
fn split(items: Vec<Box<RawValue>>) -> Vec<Vec<Item>> {
    let mut batches = Vec::new();
    let mut batch = Vec::new();
    let mut batch_bytes = 0;
    for (position, json) in items.into_iter().enumerate() {
        let item_bytes = json.get().len();
        let is_full = batch.len() == ITEMS_MAX || batch_bytes + item_bytes > BYTES_MAX;
        if is_full && !batch.is_empty() {
            batches.push(std::mem::take(&mut batch));
            batch_bytes = 0;
        }
        batch_bytes += item_bytes;
        batch.push(Item { position, json });
    }
    batches.push(batch);
    batches
}

/// Removes the items that a refusal names from a batch. Returns the problem of the refusal, with pointers into
/// the whole list instead of the batch.
///
/// # Errors
///
/// The failure itself, unless all of its violations are about items.
fn remove_blamed(list: &str, batch: &mut Vec<Item>, failure: Failure) -> Result<Problem, Failure> {
    let Some(mut problem) = failure.problem.as_deref().cloned() else { return Err(failure) };
    let mut blamed = Vec::new();
    for violation in &mut problem.violations {
        let Some((index, pointer_in_item)) = split_pointer(&violation.pointer, list) else {
            return Err(failure);
        };
        let Some(&Item { position, .. }) = batch.get(index) else { return Err(failure) };
        violation.pointer = format!("/{list}/{position}{pointer_in_item}");
        blamed.push(position);
    }
    if blamed.is_empty() {
        return Err(failure);
    }
    batch.retain(|item| !blamed.contains(&item.position));
    Ok(problem)
}

/// Splits a JSON pointer such as `/LIST/7/name` into the index of the item and the rest, `/name`.
fn split_pointer<'a>(pointer: &'a str, list: &str) -> Option<(usize, &'a str)> {
    let rest = pointer.strip_prefix(&format!("/{list}/"))?;
    let (index, pointer_in_item) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    Some((index.parse().ok()?, pointer_in_item))
}

/// Adds an answer to the sum of the earlier answers: counts are summed, lists are joined, and any other value
/// is replaced.
fn add(sum: &mut Tree, addend: Tree) {
    match (sum, addend) {
        (Tree::Object(fields), Tree::Object(addend)) => {
            for (name, value) in addend {
                match fields.iter_mut().find(|(field_name, _)| *field_name == name) {
                    Some((_, field)) => add(field, value),
                    None => fields.push((name, value)),
                }
            }
        }
        (Tree::List(items), Tree::List(addend)) => items.extend(addend),
        (Tree::Number(count), Tree::Number(addend)) => {
            *count = match (count.as_u64(), addend.as_u64()) {
                (Some(earlier), Some(later)) => earlier.saturating_add(later).into(),
                _ => addend,
            };
        }
        (sum, addend) => *sum = addend,
    }
}

/// Prints progress on standard error. It prints whole lines, so that the log of a script has them, too.
struct Progress {
    /// The word for what is done to the items: `checked` or `sent`.
    verb: &'static str,
    /// The name of the list.
    name: String,
    done: usize,
    total: usize,
    printed_at: Instant,
}

impl Progress {
    fn new(verb: &'static str, batches: &Batches<'_>) -> Self {
        let name = batches.list.name.clone();
        Self { verb, name, done: 0, total: batches.len(), printed_at: Instant::now() }
    }

    /// Counts further items as done. Prints a line for the first and the last batch, and at intervals between them.
    fn advance(&mut self, count: usize) {
        let is_first = self.done == 0;
        self.done += count;
        if is_first || self.done == self.total || self.printed_at.elapsed() >= PROGRESS_EVERY {
            say(format_args!("{} {} of {} {}", self.verb, self.done, self.total, self.name));
            self.printed_at = Instant::now();
        }
    }

    /// Adds to the failure of a batch how many items are done.
    fn stopped(&self, mut failure: Failure) -> Failure {
        let Self { name, done, total, .. } = self;
        failure.message = format!(
            "stopped after {done} of {total} {name}; it is safe to repeat the command: {failure}"
        );
        if let Some(problem) = &mut failure.problem {
            problem.detail.clone_from(&failure.message);
        }
        // The exit code for wrong usage promises that nothing ran.
        if failure.exit == Exit::Usage && *done > 0 {
            failure.exit = Exit::Failed;
        }
        failure
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_batch_is_bounded_by_items_and_by_bytes() {
        let sizes = |items| split(items).iter().map(Vec::len).collect::<Vec<_>>();
        let small = to_raw_value(&1).unwrap();
        assert_eq!(sizes(vec![small.clone(); ITEMS_MAX + 1]), [ITEMS_MAX, 1]);
        let large = to_raw_value(&"x".repeat(BYTES_MAX)).unwrap();
        assert_eq!(sizes(vec![large.clone(), small.clone(), small, large]), [1, 2, 1]);
        assert_eq!(sizes(Vec::new()), [0]);
    }
}
