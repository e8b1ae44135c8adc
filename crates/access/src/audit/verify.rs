//! Verifies a chain: finds the lines that were changed, added or removed.
//!
//! The check walks the lines from the oldest to the newest, and recomputes the hash of each line from
//! the hash that the line before it claims. So a changed line is reported once, and the lines after it
//! are not blamed.
//!
//! A *link* is the sequence number and the hash of a line. A *segment* is one file of a chain. When a chain is full,
//! its oldest segment is *dropped*, and the walk then begins at the link of the last dropped line.

use std::io::{self, BufRead as _, BufReader, Read as _};

use arsenal_core::answer::{Shortfall, columns};
use memchr::memmem::Finder;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    AuditEntry, Log,
    chain::{ChainSnapshot, Segment, TAIL_BYTES},
    line::{Link, ParsedLine},
};

/// Maximum number of problems that are reported for a chain, so that the answer stays small.
const PROBLEMS_MAX: usize = 20;

/// The result of verifying the entries of one kind on one server.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "kind", "intact", "entries", "omitted", "last_hash"]))]
pub struct AuditCheck {
    /// The server that has the entries.
    pub node: String,
    /// The kind of the entries.
    pub kind: Log,
    /// True if no line was changed or removed.
    pub intact: bool,
    /// Number of entries that are kept.
    pub entries: u64,
    /// Number of entries that were only counted, because of a flood or a failing disk.
    pub omitted: u64,
    /// The hash of the newest entry. Save it on another machine to prove later that no entry up to this point was
    /// rewritten.
    pub last_hash: Option<String>,
    /// True if an entry has the hash that the request names.
    pub has_hash: bool,
    /// The first 20 problems that were found.
    #[schemars(transform = Shortfall::Failed)]
    pub problems: Vec<String>,
}

/// Verifies the chain with the entries of one kind. With a `wanted_hash`, the result also says whether
/// an entry has that hash.
pub(super) fn verify(
    chain: &ChainSnapshot,
    node_name: &str,
    kind: Log,
    wanted_hash: Option<&str>,
) -> io::Result<AuditCheck> {
    let has_entries = chain.last.sequence > 0;
    let check = AuditCheck {
        node: node_name.to_owned(),
        kind,
        intact: true,
        entries: 0,
        omitted: 0,
        last_hash: has_entries.then(|| chain.last.hash.clone()),
        has_hash: false,
        problems: Vec::new(),
    };
    let mut verifier = Verifier {
        check,
        previous: chain.dropped.clone(),
        wanted_hash,
        omitted_member: Finder::new("\"omitted\":"),
    };
    for segment in &chain.segments {
        // The process may have ended between noting that a segment is dropped, and removing its file.
        let is_dropped = segment.first_sequence <= chain.dropped.sequence;
        if !is_dropped {
            verifier.check_segment(segment)?;
        }
    }
    verifier.check_end(&chain.last);
    Ok(verifier.check)
}

/// The state of a walk along one chain.
struct Verifier<'a> {
    /// The result so far.
    check: AuditCheck,
    /// The link of the last line that was read.
    previous: Link,
    /// The hash that the request asks for.
    wanted_hash: Option<&'a str>,
    /// Finds the few lines that may count omitted entries. Only these lines are parsed as JSON.
    omitted_member: Finder<'static>,
}

impl Verifier<'_> {
    /// Checks all lines of a segment.
    fn check_segment(&mut self, segment: &Segment) -> io::Result<()> {
        // The writer may be appending. Bytes beyond the snapshot belong to entries after its `last`.
        let mut reader = BufReader::new((&segment.file).take(segment.bytes));
        let mut line = Vec::new();
        loop {
            line.clear();
            // The limit keeps a damaged file without line breaks from being read into memory at once.
            let line_bytes = (&mut reader).take(TAIL_BYTES).read_until(b'\n', &mut line)?;
            if line_bytes == 0 {
                return Ok(());
            }
            self.check_line(&line);
        }
    }

    /// Checks one line, which includes its line break, against the line before it.
    fn check_line(&mut self, line: &[u8]) {
        let Some(parsed) = line.strip_suffix(b"\n").and_then(ParsedLine::parse) else {
            self.report(format!(
                "the line after entry {} is not a valid entry",
                self.previous.sequence
            ));
            return;
        };
        if let Some(problem) = link_problem(&self.previous, &parsed) {
            self.report(problem);
        }
        self.check.entries += 1;
        if self.wanted_hash.is_some_and(|hash| hash.eq_ignore_ascii_case(&parsed.link.hash)) {
            self.check.has_hash = true;
        }
        if self.omitted_member.find(line).is_some()
            && let Ok(entry) = serde_json::from_slice::<AuditEntry>(line)
        {
            self.check.omitted = self.check.omitted.saturating_add(entry.omitted.unwrap_or(0));
        }
        self.previous = parsed.link;
    }

    /// Checks that the files end with the line that was written last. The hashes alone cannot show
    /// that lines were cut off at the end.
    fn check_end(&mut self, last_written: &Link) {
        let last_read = self.previous.sequence;
        if last_read < last_written.sequence {
            self.report(missing_entries(last_read + 1, last_written.sequence));
        } else if self.previous != *last_written {
            self.report(format!("entry {last_read} is not the one that was written last"));
        }
    }

    /// Marks the chain as damaged, and lists the problem if there is room for it.
    fn report(&mut self, problem: String) {
        self.check.intact = false;
        if self.check.problems.len() < PROBLEMS_MAX {
            self.check.problems.push(problem);
        }
    }
}

/// Returns the reason why a line does not follow the link before it; `None` if the line does.
fn link_problem(previous: &Link, line: &ParsedLine<'_>) -> Option<String> {
    let sequence = line.link.sequence;
    if sequence <= previous.sequence {
        return Some(format!("entry {sequence} follows entry {}", previous.sequence));
    }
    let expected_sequence = previous.sequence + 1;
    if sequence > expected_sequence {
        return Some(missing_entries(expected_sequence, sequence - 1));
    }
    let is_changed = previous.next_hash(line.hashed_bytes) != line.link.hash;
    is_changed.then(|| format!("entry {sequence} was changed"))
}

/// Describes a gap in the sequence numbers, from `first` to `last` inclusive.
fn missing_entries(first: u64, last: u64) -> String {
    if first == last {
        format!("entry {first} is missing")
    } else {
        format!("entries {first} to {last} are missing")
    }
}
