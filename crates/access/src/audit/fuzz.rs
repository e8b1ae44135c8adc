//! Fuzzes the lines of the audit: the fast readers agree with the JSON parser, and each entry that can
//! be read can be written again as one valid line.

use super::{
    AuditEntry,
    line::{LineHead, Link, ParsedLine},
};

/// The entry from which the fuzzer starts. An argument is called `hash`, like the last member of a line.
const SEED_ENTRY: &str = r#"{"sequence":0,"time":"2026-01-01T00:00:00.000000Z","node":"a","kind":"change","by":"token",
    "surface":"http","target":"/x","arguments":{"hash":"\n"},"mode":"cluster","outcome":"ok"}"#;

arsenal_core::fuzz_target!(
    audit_lines,
    [first_line(&serde_json::from_str(SEED_ENTRY).expect("the seed is an entry"))],
    check_line
);

/// Returns an entry as the first line of a chain, without the line break.
fn first_line(entry: &AuditEntry) -> Vec<u8> {
    let json = serde_json::to_string(entry).expect("an entry has only text keys");
    let after_sequence = json.find(',').expect("an entry has several members");
    let members = json.get(after_sequence..json.len() - 1).expect("it ends with a brace");
    let mut line = Vec::new();
    Link::genesis().write_next(&mut line, |line| line.extend_from_slice(members.as_bytes()));
    assert_eq!(line.pop(), Some(b'\n'));
    line
}

/// Checks one input. Returns false if the input is no line of the audit.
fn check_line(input: &[u8]) -> bool {
    let Some(parsed) = ParsedLine::parse(input) else { return false };
    let Ok(entry) = serde_json::from_slice::<AuditEntry>(input) else { return false };
    assert_eq!(parsed.link.sequence, entry.sequence);
    assert_eq!(LineHead::parse(input).map(|head| head.sequence), Some(entry.sequence));

    let line = first_line(&entry);
    assert!(!line.contains(&b'\n'));
    let reparsed = ParsedLine::parse(&line).expect("a written line can be read");
    assert_eq!(Link::genesis().next_hash(reparsed.hashed_bytes), reparsed.link.hash);
    true
}
