//! Tests of tables, merged waits, comparisons and files, with small profiles that are written as text.

use std::ops::Range;

use super::*;

/// The view of most tests: libraries count for themselves.
const VIEW: ProfileView = ProfileView { own_code: false, limit: 10 };

/// Parses a stack such as `a;Till;Pay;*pay:7;memcpy;[lock]`.
///
/// The first three frames are the node, the actor and the message. Functions follow, with `*` before those of the program
/// and perhaps a line after them. A wait stands in brackets.
fn parse_frames(stack: &str) -> Vec<Frame> {
    let parse_frame = |(index, text): (usize, &str)| match index {
        0 => Frame::new(FrameKind::Node, text),
        1 => Frame::new(FrameKind::Actor, text),
        2 => Frame::new(FrameKind::Message, text),
        _ if text.starts_with('[') => Frame::new(FrameKind::Wait, text.trim_matches(['[', ']'])),
        _ => parse_function(text),
    };
    stack.split(';').enumerate().map(parse_frame).collect()
}

/// Parses a function such as `*pay:7`; see [`parse_frames`].
fn parse_function(text: &str) -> Frame {
    let (name, line) = text.split_once(':').unwrap_or((text, ""));
    let line = line.parse().ok();
    Frame {
        kind: FrameKind::Function,
        name: name.trim_start_matches('*').to_owned(),
        file: line.map(|_| "shop/src/till.rs".into()),
        line,
        is_own: name.starts_with('*'),
    }
}

fn node_statistics(node: &str, samples: u64) -> NodeProfile {
    NodeProfile {
        cluster: None,
        node: node.parse().unwrap(),
        samples,
        incomplete: 0,
        lost: 0,
        cpu_ms: None,
        rate_hz: None,
        build_id: None,
    }
}

/// Returns the summary of a profile of one millisecond on the nodes `a` and `b`.
fn summary(kind: ProfileKind, samples: u64) -> ProfileSummary {
    let json = r#"{"id":"a.1","kind":"cpu","started_at":"2026-01-01T00:00:00Z","duration_ms":1,"nodes":[],"failures":[]}"#;
    let nodes = vec![node_statistics("a", samples), node_statistics("b", 0)];
    ProfileSummary { kind, nodes, ..serde_json::from_str(json).unwrap() }
}

/// Returns a profile of CPU time with these stacks and values, which rest on so many samples.
fn cpu_profile(samples: u64, stacks: &[(&str, u64)]) -> Profile {
    let mut builder = ProfileBuilder::default();
    for (stack, value) in stacks {
        builder.add(&parse_frames(stack), *value);
    }
    builder.finish(summary(ProfileKind::Cpu, samples))
}

fn export_text(profile: &Profile, baseline: Option<&Profile>, format: ProfileFormat) -> String {
    export(profile, baseline, format).unwrap().text.unwrap()
}

fn folded_lines(profile: &Profile) -> Vec<String> {
    export_text(profile, None, ProfileFormat::Folded).lines().map(str::to_owned).collect()
}

/// A wait that a node has recorded.
struct TestWait {
    stack: &'static str,
    value: u64,
    pid: &'static str,
    callee: Option<&'static str>,
}

/// Returns the share of a node in a profile whose filter takes only the actors of node `a`.
fn share_of_waits(node: &str, waits: &[TestWait]) -> Share {
    let mut builder = ProfileBuilder::default();
    let mut stacks = Vec::new();
    for wait in waits {
        stacks.push(ShareStack {
            frames: builder.intern(&parse_frames(wait.stack)),
            value: wait.value,
            pid: wait.pid.parse().ok(),
            callee: wait.callee.map(|pid| pid.parse().unwrap()),
            is_filtered_out: node != "a",
        });
    }
    Share {
        statistics: node_statistics(node, 1),
        notes: Vec::new(),
        covered_seconds: None,
        frames: builder.into_frames(),
        stacks,
    }
}

#[test]
fn functions_have_their_own_part_their_total_and_their_hottest_line() {
    let stacks = [
        ("a;Till;Pay;*pay:7;*hash:20", 100),
        ("a;Till;Pay;*pay:7;*hash:21", 200),
        ("b;Till;Pay;*pay:7;*hash:22;*pay:8;memcpy", 500),
        ("b;Stock;Count;*count:3", 200),
    ];
    let profile = cpu_profile(1, &stacks);
    let describe = |row: ProfileFunction| {
        format!("{} {:?} {} {}", row.function, row.place, row.self_percent, row.total_percent)
    };
    let rows = |view| profile.report(view).functions.into_iter().map(describe).collect::<Vec<_>>();
    assert_eq!(rows(VIEW)[..2], ["memcpy None 50 50", "hash Some(\"shop/src/till.rs:21\") 30 80"]);
    assert_eq!(
        rows(ProfileView { own_code: true, limit: 1 }),
        ["pay Some(\"shop/src/till.rs:8\") 50 80"]
    );

    let part_of_b = profile.clone().of_node(&"b".parse().unwrap()).unwrap();
    let top_owner = &part_of_b.report(VIEW).owners[0];
    assert_eq!((top_owner.name.as_str(), top_owner.share_percent), ("Till.Pay", 71.4));
    assert_eq!(profile.of_node(&"c".parse().unwrap()).unwrap_err().status(), 404);
}

#[test]
fn a_wait_for_a_reply_goes_on_for_as_long_as_the_callee_has_waited() {
    let call =
        TestWait { stack: "a;Till;Pay;[reply]", value: 1000, pid: "a.1.1", callee: Some("b.1.1") };
    let lock = TestWait { stack: "b;Bank;Book;[lock]", value: 250, pid: "b.1.1", callee: None };
    let call_back =
        TestWait { stack: "b;Bank;Ask;[reply]", value: 500, pid: "b.1.1", callee: Some("a.1.1") };
    let shares = [share_of_waits("a", &[call]), share_of_waits("b", &[lock, call_back])];

    let merged = merge(summary(ProfileKind::Waits, 0), &shares);
    let expected = [
        "a;Till;Pay;[reply] 250",
        "a;Till;Pay;[reply];b;Bank;Ask;[reply] 500",
        "a;Till;Pay;[reply];b;Bank;Book;[lock] 250",
    ];
    assert_eq!(
        folded_lines(&merged),
        expected,
        "the cycle ends, and the callee has no stacks of its own"
    );
    assert!(merged.summary.notes[0].contains("the shares are rough"));

    let mistyped = ProfileSummary { actor_type: Some("Til".into()), ..merged.summary };
    assert!(merge(mistyped, &shares[1..]).summary.notes[0].contains("check the name"));
}

#[test]
fn a_share_has_the_json_that_nodes_of_other_releases_read() {
    let json = serde_json::json!({
        "about": { "node": "b", "samples": 1, "incomplete": 0, "lost": 0 },
        "notes": [],
        "covered": { "start": 100, "end": 101 },
        "frames": [{ "kind": "node", "name": "b" }],
        "rows": [{ "frames": [0], "value": 5, "pid": "b.1.1", "callee": "a.1.1", "is_aside": true }],
    });
    let share: Share = serde_json::from_value(json.clone()).unwrap();
    assert_eq!(serde_json::to_value(&share).unwrap(), json);
}

#[test]
fn a_profile_of_the_past_has_the_time_of_its_samples() {
    let share = |node, seconds: Range<u32>| Share {
        covered_seconds: Some(seconds),
        ..share_of_waits(node, &[])
    };
    let shares = [share("a", 100..101), share("b", 99..129)];
    let request = |duration_ms| ProfileSummary { duration_ms, ..summary(ProfileKind::Cpu, 0) };
    assert_eq!(merge(request(100), &shares[..1]).summary.duration_ms, 1000, "a whole second");

    let of_both = merge(request(30_000), &shares).summary;
    assert_eq!(of_both.started_at, "1970-01-01T00:01:39Z");
    assert_eq!(of_both.duration_ms, 30_000);
    assert_eq!(of_both.notes[0], "`a` has samples for only 1 s of the requested time.");
}

#[test]
fn a_difference_counts_only_with_enough_samples() {
    let summary_with = |samples| {
        let before = cpu_profile(samples, &[("a;Till;Pay;*hash", 400), ("a;Till;Pay;*pay", 600)]);
        let after = cpu_profile(samples, &[("b;Till;Pay;*hash", 1000), ("b;Till;Pay;*pay", 1000)]);
        compare(&after, &before, VIEW).unwrap().summary
    };
    let of_many = summary_with(1000);
    assert!(of_many.starts_with("2.00 cores in use on a and b, against 1.00"), "{of_many}");
    assert!(of_many.contains("The share of `hash` rose from 40 % to 50 %."));
    assert!(summary_with(100).ends_with("No share differs by more than could be chance."));

    let busy = cpu_profile(1000, &[("a;Till;Pay;*hash", 400)]);
    let idle = cpu_profile(0, &[]);
    for (profile, baseline, side) in [(&busy, &idle, "baseline"), (&idle, &busy, "profile")] {
        let comparison = compare(profile, baseline, VIEW).unwrap();
        let ending = format!("in the baseline. The {side} is empty, so no shares can be compared.");
        assert!(comparison.summary.ends_with(&ending), "{}", comparison.summary);
        assert!(comparison.changes.is_empty());
    }

    let waits = Profile { summary: summary(ProfileKind::Waits, 1), ..cpu_profile(1, &[]) };
    assert_eq!(compare(&waits, &cpu_profile(1, &[]), VIEW).unwrap_err().status(), 409);
}

#[test]
fn a_profile_that_is_too_large_keeps_its_sums_and_its_largest_stacks() {
    // These names look random, so that they compress badly.
    let name = |number: u64| {
        format!("{:x}", u128::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835))
    };
    let mut builder = ProfileBuilder::default();
    for number in 1..30_000 {
        let stack = format!("a;Till;Pay;{};{}", name(number), name(!number));
        builder.add(&parse_frames(&stack), number);
    }
    let whole = builder.finish(summary(ProfileKind::Cpu, 1));

    let fitted = Packed::of_profile(&whole).unwrap();
    let kept = fitted.value;
    assert_eq!(fitted.packed.unpack::<Profile>().unwrap(), kept);
    assert!(kept.stacks.len() < 20_000, "{}", kept.stacks.len());
    assert_eq!(kept.total(), whole.total());
    let functions = kept.report(VIEW).functions;
    assert_eq!(functions[0].function, "[small stacks]");
    assert_eq!(functions[1].function, name(!29_999));
}

#[test]
fn names_stay_text_in_each_format() {
    let mut profile = cpu_profile(1, &[("a;Till;Pay;name", 5)]);
    profile.frames[3].name = String::from("</text><script>&;\n\u{0}");
    assert_eq!(folded_lines(&profile), ["a;Till;Pay;</text><script>&,   5"]);
    let svg = export_text(&profile, Some(&profile), ProfileFormat::Svg);
    assert!(svg.contains("&lt;/text&gt;&lt;script&gt;&amp;;  : 100 %, against 100 %"));
    assert!(!svg.contains("<script"));
}

#[test]
fn a_deep_flame_graph_has_the_height_of_its_rows() {
    let profile = cpu_profile(1, &[(&["a"; 100].join(";"), 5)]);
    let svg = export_text(&profile, None, ProfileFormat::Svg);
    let root_element = svg.lines().next().unwrap();
    // The heading, and 18 pixels for the box of the whole profile and for each frame.
    assert!(root_element.contains(r#" width="1200" height="1848" "#), "{root_element}");
}

#[test]
fn a_file_with_a_missing_frame_or_too_much_text_is_refused() {
    let mut verbose = cpu_profile(1, &[(&["a"; 1000].join(";"), 5)]);
    verbose.frames[3].name = "x".repeat(1 << 20);
    assert!(verbose.validate().unwrap_err().violations()[0].message.contains("128 MiB"));

    let mut broken = cpu_profile(1, &[("a;Till;Pay", 5)]);
    assert!(broken.validate().is_ok());
    broken.frames.pop();
    assert_eq!(broken.validate().unwrap_err().violations().len(), 1);
    broken.stacks = vec![broken.stacks[0].clone(); 70];
    let refusal = broken.validate().unwrap_err();
    assert_eq!(refusal.violations().len(), 50);
    assert_eq!(refusal.to_problem("").detail, "70 invalid parameters");
}

#[test]
fn a_file_whose_start_is_no_time_is_refused() {
    let mut profile = cpu_profile(1, &[("a;Till;Pay", 5)]);
    profile.summary.started_at = String::from("yesterday");
    assert!(profile.validate().unwrap_err().violations()[0].message.contains("`started_at`"));
}

#[test]
fn a_file_gets_its_start_in_utc_and_a_note_on_unknown_kinds() {
    let mut profile = cpu_profile(1, &[("a;Till;Pay", 5)]);
    profile.frames.push(Frame::new(FrameKind::Unlabelled, UNLABELLED_NAME));
    let as_written = profile.clone();
    profile.normalize();
    assert_eq!(profile, as_written);

    profile.summary.started_at = String::from("2026-01-31T17:30:00+05:30");
    profile.frames.push(serde_json::from_str(r#"{"kind":"Function","name":"pay"}"#).unwrap());
    profile.normalize();
    profile.normalize();
    assert_eq!(profile.summary.started_at, "2026-01-31T12:00:00Z");
    let note = "Some frames of the file, such as `pay`, have an unknown `kind`. They count as `unlabelled`.";
    assert_eq!(profile.summary.notes, [note]);
}

#[test]
fn a_file_is_limited_by_its_sum_and_not_by_one_stack() {
    let a_million_handlers_for_a_minute = 60_000_000_000_000;
    assert!(cpu_profile(1, &[("a;Till;Pay", a_million_handlers_for_a_minute)]).validate().is_ok());
    let overflowing = cpu_profile(1, &[("a;Till;Pay", u64::MAX), ("b;Till;Pay", 1)]);
    assert!(overflowing.validate().unwrap_err().violations()[0].message.contains("add up to"));
}

#[test]
fn exports_of_many_deep_stacks_are_bounded_and_keep_the_widest() {
    let mut deep = cpu_profile(1, &[(&format!("a;Till;Pay;{};widest", "x".repeat(400)), 50)]);
    for number in 0..500 {
        // Each stack has a function of its own, and then the long name 200 times.
        let frames = [vec![0, 1, 2, deep.frames.len()], vec![3; 200]].concat();
        deep.frames.push(Frame::new(FrameKind::Function, number.to_string()));
        deep.stacks.push(ProfileStack { frames, value: 1 });
    }
    let kept = Packed::of_profile(&deep).unwrap().value;
    for (format, mib_max) in [(ProfileFormat::Svg, 5), (ProfileFormat::Folded, 32)] {
        let text = export_text(&kept, None, format);
        assert!(text.len() < mib_max << 20, "{format:?}: {}", text.len());
        assert!(text.contains("widest"), "{format:?}");
    }
}
