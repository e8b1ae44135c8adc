//! Searches a chain from its newest line backwards, and merges the results of several chains.
//!
//! There is no index that could disagree with the files. A search reads the segments (the files of a chain) in
//! blocks, looks for the texts of the filter (the *needles*) in the raw bytes, and parses only the lines that have them
//! all.

use std::{
    io::{self, Read as _, Seek as _, SeekFrom},
    vec,
};

use memchr::{memchr, memrchr_iter};

use super::{
    AuditEntry, AuditFilter,
    chain::{ChainSnapshot, Segment},
    entry::entry_time,
    filter::Needles,
    line::LineHead,
};
use crate::time::from_epoch_ms;

/// Number of bytes that are read at once. A block of this size fits into the cache of a core.
const BLOCK_BYTES: u64 = 128 << 10;

/// Returns the newest `limit` matching entries whose sequence numbers are below `before_sequence`, the
/// newest first.
pub(super) fn search(
    chain: &ChainSnapshot,
    filter: &AuditFilter,
    before_sequence: u64,
    limit: usize,
) -> io::Result<Vec<AuditEntry>> {
    let mut search = ChainSearch {
        filter,
        needles: filter.needles(),
        since: filter.since_ms.map(format_bound),
        until: filter.until_ms.map(format_bound),
        before_sequence,
        limit,
        matches: Vec::new(),
    };
    for segment in chain.segments.iter().rev() {
        if segment.first_sequence < before_sequence {
            search.scan_segment(segment)?;
        }
    }
    Ok(search.matches)
}

/// Formats a bound of the time range like the times of entries. No entry is older than 1970.
fn format_bound(epoch_ms: i64) -> String {
    entry_time(from_epoch_ms(epoch_ms.try_into().unwrap_or(0))).to_string()
}

/// The state of a search in one chain.
struct ChainSearch<'a> {
    filter: &'a AuditFilter,
    /// The byte strings that a line must contain.
    needles: Needles,
    /// The earliest time that matches, in the format of the lines.
    since: Option<String>,
    /// The earliest time that no longer matches, in the format of the lines.
    until: Option<String>,
    /// The lowest sequence number that no longer matches. Earlier pages have shown the entries from there on.
    before_sequence: u64,
    /// The number of matches at which the search ends.
    limit: usize,
    /// The matching entries so far, the newest first.
    matches: Vec<AuditEntry>,
}

impl ChainSearch<'_> {
    /// Scans a segment block by block, from its end.
    fn scan_segment(&mut self, segment: &Segment) -> io::Result<()> {
        let mut file = &segment.file;
        let mut block = Vec::new();
        let mut block_end = segment.bytes;
        while block_end > 0 && !self.is_complete() {
            let block_start = block_end.saturating_sub(BLOCK_BYTES);
            file.seek(SeekFrom::Start(block_start))?;
            block.resize(usize::try_from(block_end - block_start).expect("at most one block"), 0);
            file.read_exact(&mut block)?;
            // A block usually begins within a line. The next block ends with that whole line.
            let skipped_bytes = if block_start == 0 { 0 } else { first_line_bytes(&block) };
            let (_partial_line, lines) = block.split_at(skipped_bytes);
            self.scan_lines(lines);
            block_end = block_start + skipped_bytes as u64;
        }
        Ok(())
    }

    /// Scans the complete lines of a block, from the last line to the first.
    fn scan_lines(&mut self, lines: &[u8]) {
        let is_on_earlier_page =
            LineHead::parse(lines).is_some_and(|first| first.sequence >= self.before_sequence);
        // Most blocks lack a needle, and are dismissed without looking at single lines.
        if is_on_earlier_page || !self.needles.occur_in(lines) {
            return;
        }
        let line_starts = memrchr_iter(b'\n', lines).map(|line_break| line_break + 1).chain([0]);
        let mut unscanned = lines;
        for line_start in line_starts {
            if self.is_complete() {
                return;
            }
            let (earlier_lines, line) = unscanned.split_at(line_start);
            unscanned = earlier_lines;
            if self.is_in_range(line)
                && self.needles.occur_in(line)
                && let Ok(entry) = serde_json::from_slice(line)
                && self.filter.matches_fields(&entry)
            {
                self.matches.push(entry);
            }
        }
    }

    fn is_complete(&self) -> bool {
        self.matches.len() >= self.limit
    }

    /// Returns true if the sequence number and the time of a line are in the range of the search.
    ///
    /// A line that is too old does not end the search: the clock may have been set back, so lines
    /// before it can have later times.
    fn is_in_range(&self, line: &[u8]) -> bool {
        let Some(head) = LineHead::parse(line) else { return false };
        head.sequence < self.before_sequence
            && self.since.as_ref().is_none_or(|since| since.as_bytes() <= head.time)
            && self.until.as_ref().is_none_or(|until| head.time < until.as_bytes())
    }
}

/// Returns the length of the first line of a block, with its line break.
///
/// Returns 0 if that line fills the block. Arsenal writes no such line, but a damaged file may have one,
/// and skipping it would make the search read the same block for ever.
fn first_line_bytes(block: &[u8]) -> usize {
    match memchr(b'\n', block) {
        Some(line_break) if line_break + 1 < block.len() => line_break + 1,
        Some(_) | None => 0,
    }
}

/// Merges lists of entries, each with its newest entry first, and returns the first `limit` entries.
///
/// The order within a list is kept even if its times are out of order. So a page has a prefix of each
/// list, and one sequence number for each chain says where the next page begins.
pub fn newest_first(lists: Vec<Vec<AuditEntry>>, limit: usize) -> Vec<AuditEntry> {
    let next_time = |list: &vec::IntoIter<AuditEntry>| {
        let next_entry = list.as_slice().first();
        next_entry.map(|entry| entry.time.clone())
    };
    let mut lists: Vec<vec::IntoIter<AuditEntry>> = lists.into_iter().map(Vec::into_iter).collect();
    let mut merged = Vec::new();
    while merged.len() < limit {
        // An exhausted list has no next time, so it is chosen only when all lists are exhausted.
        let newest_list = lists.iter_mut().max_by_key(|list| next_time(list));
        let Some(entry) = newest_list.and_then(Iterator::next) else { break };
        merged.push(entry);
    }
    merged
}
