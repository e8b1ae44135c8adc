//! Tests of chains in a temporary folder: verification, recovery, rotation and search.

use std::{fs, path::Path};

use arsenal_core::{
    principal::{Principal, Role},
    request_id::RequestId,
    telemetry::audit::{Elsewhere, Record},
};

use super::{
    AuditEntry, AuditFilter, CallerFilter, Log,
    chain::{Chain, ChainSnapshot, Durability},
    line::ParsedLine,
    new_entry::NewEntry,
    search::search,
    verify::verify,
};

const FIRST_SEGMENT: &str = "changes-000000000001.jsonl";

const NO_PROBLEMS: [&str; 0] = [];

/// Returns a change by `ann`, or by `bob` for every seventh number. The paths of all have `ann` in them.
fn entry(number: u64) -> NewEntry<'static> {
    let caller_name = if number.is_multiple_of(7) { "bob" } else { "ann" };
    let caller = Principal::new(caller_name, Role::Admin);
    let target = format!("/things/ann%22{number}").parse().unwrap();
    entry_of(Record::new(Log::Changes, caller, target, "ok".into()))
}

fn entry_of(record: Record) -> NewEntry<'static> {
    NewEntry { record: Box::leak(Box::new(record)), node_name: "a", node: None, omitted: None }
}

fn open(folder: &Path) -> Chain {
    Chain::open(folder, Log::Changes, 4 << 20, Durability::Buffered).unwrap()
}

fn problems(chain: &Chain) -> Vec<String> {
    verify(&chain.snapshot().unwrap(), "a", Log::Changes, None).unwrap().problems
}

/// Writes five lines, edits them while the chain is closed, and returns the problems that it then has.
fn problems_after(edit: impl FnOnce(&mut Vec<String>)) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    open(folder.path()).append((1..=5).map(entry)).unwrap();
    let segment = folder.path().join(FIRST_SEGMENT);
    let text = fs::read_to_string(&segment).unwrap();
    let mut lines = text.split_inclusive('\n').map(String::from).collect();
    edit(&mut lines);
    fs::write(&segment, lines.concat()).unwrap();

    let mut chain = open(folder.path());
    let problems_after_edit = problems(&chain);
    chain.append([entry(6)]).unwrap();
    assert_eq!(problems(&chain), problems_after_edit, "a new entry hides nothing");
    problems_after_edit
}

/// Returns the sequence numbers of all matching entries, which it reads in several pages.
fn search_all_pages(snapshot: &ChainSnapshot, filter: &AuditFilter) -> Vec<u64> {
    let mut sequences = Vec::new();
    loop {
        let before_sequence = sequences.last().copied().unwrap_or(u64::MAX);
        let page = search(snapshot, filter, before_sequence, 700).unwrap();
        if page.is_empty() {
            return sequences;
        }
        sequences.extend(page.iter().map(|entry| entry.sequence));
    }
}

#[test]
fn a_line_has_the_members_of_the_entry_that_is_read_from_it() {
    let folder = tempfile::tempdir().unwrap();
    let caller = Principal::new("a \"b\"\n", Role::Admin).with_address([10, 0, 0, 7].into());
    let elsewhere = Elsewhere { operation: Some("x".repeat(300)), cluster: Some("eu".into()) };
    let record = Record {
        elsewhere: Some(Box::new(elsewhere)),
        reason: Some("a \\ b".into()),
        request_id: Some(RequestId::new()),
        ..Record::new(Log::Changes, caller, "/%C3%A4%0A".parse().unwrap(), "ok".into())
    };
    open(folder.path()).append([NewEntry { omitted: Some(3), ..entry_of(record) }]).unwrap();
    let line = fs::read_to_string(folder.path().join(FIRST_SEGMENT)).unwrap();
    let read: AuditEntry = serde_json::from_str(&line).unwrap();
    let hashed = ParsedLine::parse(line.trim_end().as_bytes()).unwrap().hashed_bytes;
    assert_eq!(
        serde_json::to_string(&read).unwrap(),
        format!("{}}}", str::from_utf8(hashed).unwrap())
    );
    assert_eq!((read.target.as_str(), read.address.as_deref()), ("/ä\u{fffd}", Some("10.0.0.7")));
    assert_eq!(read.operation, Some(format!("{}…", "x".repeat(200))));
}

#[test]
fn lines_go_to_the_files_that_have_their_names_now() {
    let folder = tempfile::tempdir().unwrap();
    let mut chain = open(folder.path());
    chain.append([entry(1)]).unwrap();
    for name in [FIRST_SEGMENT, "changes.ends"] {
        let copy = folder.path().join("copy");
        fs::copy(folder.path().join(name), &copy).unwrap();
        fs::rename(&copy, folder.path().join(name)).unwrap();
    }
    chain.append([entry(2)]).unwrap();
    assert_eq!(problems(&chain), NO_PROBLEMS);
    fs::write(folder.path().join(FIRST_SEGMENT), "").unwrap();
    assert_eq!(problems(&open(folder.path())), ["entries 1 to 2 are missing"]);
}

#[test]
fn a_changed_or_missing_line_is_found_wherever_it_is() {
    for index in 0..5 {
        let sequence = index + 1;
        let changed = problems_after(|lines| lines[index] = lines[index].replace("ann", "eve"));
        assert_eq!(changed, [format!("entry {sequence} was changed")]);
        let removed = problems_after(|lines| drop(lines.remove(index)));
        assert_eq!(removed, [format!("entry {sequence} is missing")]);
    }
    assert_eq!(problems_after(Vec::clear), ["entries 1 to 5 are missing"]);
    let repeated = problems_after(|lines| lines.insert(2, lines[1].clone()));
    assert_eq!(repeated, ["entry 2 follows entry 2"]);
    let inserted = problems_after(|lines| lines.insert(2, "{}\n".into()));
    assert_eq!(inserted, ["the line after entry 2 is not a valid entry"]);
}

#[test]
fn the_end_of_the_process_at_any_byte_of_a_batch_leaves_a_whole_chain() {
    let folder = tempfile::tempdir().unwrap();
    let segment = folder.path().join(FIRST_SEGMENT);
    let ends = folder.path().join("changes.ends");
    open(folder.path()).append([entry(1)]).unwrap();
    let length_before_batch = fs::read(&segment).unwrap().len();
    let ends_before_batch = fs::read(&ends).unwrap();
    open(folder.path()).append([entry(2), entry(3)]).unwrap();
    let complete_segment = fs::read(&segment).unwrap();

    for length in length_before_batch..=complete_segment.len() {
        fs::write(&segment, &complete_segment[..length]).unwrap();
        fs::write(&ends, &ends_before_batch).unwrap();
        let mut chain = open(folder.path());
        chain.append([entry(4)]).unwrap();
        assert_eq!(problems(&chain), NO_PROBLEMS, "cut after {length} bytes");
    }
}

#[test]
fn a_full_chain_drops_its_oldest_lines_and_notices_if_others_do() {
    let folder = tempfile::tempdir().unwrap();
    let mut chain =
        Chain::open(folder.path(), Log::Changes, 64 << 10, Durability::Buffered).unwrap();
    for number in 1..=600 {
        chain.append([entry(number)]).unwrap();
    }
    let segments = chain.snapshot().unwrap().segments;
    let total_bytes: u64 = segments.iter().map(|segment| segment.bytes).sum();
    assert!((55 << 10..65 << 10).contains(&total_bytes), "{total_bytes}");
    assert_eq!(problems(&open(folder.path())), NO_PROBLEMS);

    let first_lost = segments[0].first_sequence;
    let last_lost = segments[1].first_sequence - 1;
    fs::remove_file(folder.path().join(format!("changes-{first_lost:012}.jsonl"))).unwrap();
    assert_eq!(problems(&chain), [format!("entries {first_lost} to {last_lost} are missing")]);
}

#[test]
fn pages_have_each_matching_entry_once_across_blocks_and_segments() {
    let folder = tempfile::tempdir().unwrap();
    let mut chain = open(folder.path());
    for batch in 0..30 {
        chain.append((1..=100).map(|offset| entry(batch * 100 + offset))).unwrap();
    }
    let snapshot = chain.snapshot().unwrap();
    assert!(snapshot.segments.len() > 2);
    let matching = |filter: AuditFilter| search_all_pages(&snapshot, &filter);
    let any = AuditFilter::default;

    let by_ann: Vec<u64> = (1..=3_000).rev().filter(|number| number % 7 != 0).collect();
    let containing_ann = CallerFilter::Containing("ann".into());
    assert_eq!(matching(AuditFilter { by: Some(containing_ann), ..any() }), by_ann);
    assert_eq!(matching(AuditFilter { text: Some("ann\"1234".into()), ..any() }), [1_234]);
    assert_eq!(matching(AuditFilter { since_ms: Some(1), ..any() }).len(), 3_000);
    assert_eq!(matching(AuditFilter { until_ms: Some(1), ..any() }).len(), 0);
}

#[test]
fn a_filter_selects_one_caller_and_a_person_without_a_role_has_a_name() {
    let folder = tempfile::tempdir().unwrap();
    let mut chain = open(folder.path());
    let names = ["token", "token:ann", "token:ann2", "user:bob via token:ann", "sso:Ada"];
    let refusal_of = |name| {
        let caller = Principal::new(name, Role::Nobody);
        let record = Record::new(Log::Refusals, caller, "/".parse().unwrap(), "forbidden".into());
        entry_of(record)
    };
    chain.append(names.map(refusal_of)).unwrap();
    let callers = |by: CallerFilter| -> Vec<String> {
        let filter = AuditFilter { by: Some(by), ..AuditFilter::default() };
        let entries = search(&chain.snapshot().unwrap(), &filter, u64::MAX, 9).unwrap();
        entries.into_iter().rev().map(|entry| entry.by).collect()
    };
    assert_eq!(callers(CallerFilter::Named("token".into())), ["token"]);
    assert_eq!(callers(CallerFilter::UsingToken("ann".into())), [names[1], names[3]]);
    assert_eq!(callers(CallerFilter::Containing("ann".into())), names[1..4]);
    assert_eq!(callers(CallerFilter::Containing("ada".into())), ["sso:Ada"]);
    assert_eq!(callers(CallerFilter::Containing("ANN".into())), names[1..4]);
    assert_eq!(callers(CallerFilter::Named("ann".into())), ["token:ann"]);
    assert_eq!(callers(CallerFilter::Named("bob".into())), [names[3]]);
}
