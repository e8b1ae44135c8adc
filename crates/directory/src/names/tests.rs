//! Tests of the names of several nodes, without a network: the test carries the messages.

use std::assert_matches;

use rand::{RngExt as _, SeedableRng as _, rngs::SmallRng};

use super::*;

/// The names of a few nodes, and what each has of the others.
struct Nodes {
    names: Vec<Names>,
    progress: BTreeMap<(usize, usize), Progress>,
    /// The processes that had to end.
    ended: Vec<String>,
}

fn peer(node: usize, generation: u64) -> PeerId {
    let name = ["a", "b", "c"][node].parse().unwrap();
    PeerId { name, generation }
}

fn named(name: &str, class: NameClass, local: u64) -> NewName {
    let scope = Scope::default();
    let name = name.parse().unwrap();
    NewName { scope, name, class, local, stamp: None, value: None }
}

impl Nodes {
    fn new(count: usize) -> Self {
        let names = (0..count).map(|node| Names::new(peer(node, 1))).collect();
        Self { names, progress: BTreeMap::new(), ended: Vec::new() }
    }

    fn register(&self, node: usize, name: &str, local: u64) -> Result<NameEntry, NameRefused> {
        self.names[node].register(named(name, NameClass::Eventual, local))
    }

    /// Carries one message from a node to another. Returns false if there was none.
    fn carry(&mut self, from: usize, to: usize, is_answer_lost: bool) -> bool {
        let progress = self.progress.entry((from, to)).or_insert(Progress::Unknown);
        let Some((update, then)) = self.names[from].next_for(progress) else { return false };
        let (reply, lost) = self.names[to].receive(&self.names[from].me, update);
        self.ended.extend(lost.iter().map(|lost| lost.lost.process.to_string()));
        *progress = if is_answer_lost {
            Progress::Unknown
        } else {
            self.names[from].progress_of(reply, then)
        };
        true
    }

    /// Carries messages until no node has news for another one.
    fn settle(&mut self) {
        let count = self.names.len();
        while (0..count * count).any(|pair| {
            let from = pair / count;
            let to = pair % count;
            from != to && self.carry(from, to, false)
        }) {}
    }

    fn listed(&self, node: usize) -> Vec<String> {
        let all = self.names[node].list(&Scope::default(), Part::ALL, |_| true);
        all.iter().map(|entry| format!("{}={}", entry.name, entry.process)).collect()
    }
}

#[test]
fn a_name_is_found_at_once_at_home_and_soon_everywhere() {
    let mut nodes = Nodes::new(3);
    nodes.register(0, "clock", 7).unwrap();
    assert_eq!(nodes.listed(0), ["clock=a.1.7"]);
    nodes.settle();
    assert_eq!(nodes.listed(2), ["clock=a.1.7"]);
    let taken = nodes.register(2, "clock", 1).unwrap_err();
    assert_eq!(taken.to_string(), "the name `clock` belongs to the actor `a.1.7`");
    let again = nodes.register(0, "clock", 7).unwrap();
    assert_eq!(again.process.local, 7, "a repeated claim changes nothing");
    nodes.names[0].process_ended(7);
    nodes.settle();
    assert_eq!(nodes.listed(2), [""; 0]);
    nodes.register(2, "clock", 1).unwrap();
}

#[test]
fn of_two_processes_with_one_name_the_older_stays() {
    let mut nodes = Nodes::new(2);
    nodes.register(1, "warm-up", 1).unwrap();
    nodes.settle();
    nodes.register(1, "clock", 5).unwrap();
    nodes.register(1, "late", 6).unwrap();
    // Both have seen the same claims, so that the smaller node decides.
    nodes.register(0, "clock", 9).unwrap();
    nodes.names[0].register(named("local", NameClass::Local, 8)).unwrap();
    nodes.names[1].register(named("local", NameClass::Local, 8)).unwrap();
    // A younger claim, although its node is the smaller one.
    nodes.register(0, "late", 7).unwrap();
    let mut events = nodes.names[1].subscribe(&Scope::default());
    nodes.settle();
    nodes.ended.sort();
    assert_eq!(nodes.ended, ["a.1.7", "b.1.5"]);
    assert_eq!(nodes.listed(0), nodes.listed(1));
    assert_eq!(nodes.listed(0).len(), 5, "local names are no rivals");
    let seen = std::iter::from_fn(|| events.0.try_recv().ok());
    let conflicts = seen.filter(|event| matches!(event, NameEvent::Conflict(_))).count();
    assert_eq!(conflicts, 1);
}

#[test]
fn a_name_of_a_lost_node_is_no_orphan_once_another_process_has_had_it() {
    let mut nodes = Nodes::new(2);
    let scope = Scope::default();
    nodes.register(0, "clock", 1).unwrap();
    nodes.register(0, "bell", 2).unwrap();
    nodes.settle();
    let survivor = &nodes.names[1];
    survivor.take_orphans(&scope);
    survivor.see(|_| Some(false));

    let clock = "clock".parse().unwrap();
    nodes.register(1, "clock", 3).unwrap();
    assert_eq!(survivor.previous_holder(&scope, &clock), Some(peer(0, 1).name));
    survivor.unregister(&scope, &clock).unwrap();
    assert_eq!(survivor.previous_holder(&scope, &clock), None);

    survivor.see(|_| None);
    let orphans = survivor.take_orphans(&scope);
    assert_eq!(orphans.iter().map(|orphan| orphan.name.as_str()).collect::<Vec<_>>(), ["bell"]);
}

#[test]
fn names_of_a_silent_node_are_hidden_and_settled_when_it_is_back() {
    let mut nodes = Nodes::new(2);
    nodes.register(0, "clock", 1).unwrap();
    nodes.settle();
    let a = peer(0, 1).name;
    nodes.names[1].see(|_| Some(false));
    let clock = "clock".parse().unwrap();
    assert_matches!(nodes.names[1].find(&Scope::default(), &clock)[..], []);
    assert_eq!(nodes.names[1].hidden_holder(&Scope::default(), &clock), Some(a));
    nodes.register(1, "clock", 2).unwrap();
    nodes.names[1].see(|_| Some(true));
    assert!(nodes.ended.is_empty(), "the other node may have new names");
    nodes.progress.clear();
    nodes.settle();
    assert_eq!(nodes.ended, ["b.1.2"], "the one from before the silence stays");
    assert_eq!(nodes.listed(1), ["clock=a.1.1"]);
    nodes.names[1].see(|_| None);
    assert_eq!(nodes.listed(1), [""; 0], "no longer a member");
}

#[test]
fn a_name_that_ended_in_silence_costs_nobody_a_process() {
    let mut nodes = Nodes::new(2);
    nodes.register(0, "clock", 1).unwrap();
    nodes.settle();
    nodes.names[1].see(|_| Some(false));
    nodes.register(1, "clock", 2).unwrap();
    nodes.names[0].process_ended(1);
    nodes.names[1].see(|_| Some(true));
    nodes.progress.clear();
    nodes.settle();
    assert!(nodes.ended.is_empty(), "{:?}", nodes.ended);
    assert_eq!(nodes.listed(0), ["clock=b.1.2"]);
}

#[test]
fn a_restarted_node_has_none_of_its_old_names() {
    let mut nodes = Nodes::new(2);
    nodes.register(0, "old", 1).unwrap();
    nodes.settle();
    nodes.names[0] = Names::new(peer(0, 2));
    nodes.progress.clear();
    nodes.register(0, "new", 1).unwrap();
    nodes.settle();
    assert_eq!(nodes.listed(1), ["new=a.2.1"]);
    let late = NamesUpdate::Changes { after: 0, changes: Vec::new(), newest: 0 };
    assert_eq!(nodes.names[1].receive(&peer(0, 1), late).0, None);
    assert_eq!(nodes.listed(1), ["new=a.2.1"]);
}

#[test]
fn values_and_prefixes() {
    let nodes = Nodes::new(1);
    let names = &nodes.names[0];
    for (local, name) in (1..).zip(["shop/1", "shop/2", "shop/3", "till"]) {
        nodes.register(0, name, local).unwrap();
    }
    let scope = Scope::default();
    let till = "till".parse().unwrap();
    assert!(names.set_value(&scope, &till, Some("1".into())).unwrap());
    let more = |value: Option<&str>| Some(format!("{}0", value.unwrap_or_default()).into());
    assert!(names.update_value(&scope, &till, more).unwrap());
    let till = names.find(&scope, &till).remove(0);
    assert_eq!(till.value.as_deref(), Some("10"));
    assert_eq!(names.of_process(4), [till]);
    let long = "x".repeat(VALUE_BYTES_MAX + 1).into();
    let refused = names.set_value(&scope, &"shop/1".parse().unwrap(), Some(long));
    assert_eq!(refused, Err(NameRefused::ValueTooLong));
    let found = |after, limit| {
        let rows = names.list(&scope, Part { prefix: "shop/", after, limit }, |_| true).into_iter();
        rows.map(|entry| entry.name.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(found(None, 9), ["shop/1", "shop/2", "shop/3"]);
    assert_eq!(found(Some("shop/1"), 1), ["shop/2"]);
    assert_eq!(found(Some("a"), 1), ["shop/1"]);
    assert_eq!(names.count(&scope), 4);
}

#[test]
fn a_node_lists_its_own_names_among_those_of_others() {
    let mut nodes = Nodes::new(3);
    for (local, (node, name)) in (1..).zip([
        (0, "a"),
        (1, "shop/1"),
        (0, "shop/2"),
        (1, "shop/3"),
        (0, "shop/4"),
        (0, "till"),
    ]) {
        nodes.register(node, name, local).unwrap();
    }
    nodes.settle();
    let own = |node: usize, prefix, after, limit| {
        let part = Part { prefix, after, limit };
        let rows =
            nodes.names[node].list_own(&Scope::default(), part, |entry| entry.process.local > 1);
        rows.iter().map(|entry| entry.name.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(own(0, "", None, 9), ["shop/2", "shop/4", "till"]);
    assert_eq!(own(0, "", None, 1), ["shop/2"]);
    assert_eq!(own(0, "shop/", Some("shop/2"), 9), ["shop/4"]);
    assert_eq!(own(1, "", None, 9), ["shop/1", "shop/3"]);
    assert_eq!(own(2, "", None, 9), [""; 0]);
    nodes.names[1].process_ended(2);
    assert_eq!(own(1, "", None, 9), ["shop/3"]);
}

/// Whatever gets lost or arrives twice, all nodes have the same names in the end, no name has two
/// processes, and each process without a name was told to end.
#[test]
fn all_nodes_agree_in_the_end() {
    for seed in 0..40 {
        let mut random = SmallRng::seed_from_u64(seed);
        let mut nodes = Nodes::new(3);
        let mut registered = 0;
        for local in 0..600 {
            let node = random.random_range(0..3);
            let other = random.random_range(0..3);
            let name = format!("n{}", random.random_range(0..60));
            match random.random_range(0..6) {
                0..3 => registered += usize::from(nodes.register(node, &name, local).is_ok()),
                3 => {
                    let removed =
                        nodes.names[node].unregister(&Scope::default(), &name.parse().unwrap());
                    registered -= usize::from(removed.is_some());
                }
                4 if node != other => {
                    nodes.carry(node, other, random.random_bool(0.3));
                }
                _ => {}
            }
        }
        nodes.settle();
        let all = nodes.listed(0);
        assert!(all == nodes.listed(1) && all == nodes.listed(2), "seed {seed}");
        let names: Vec<&str> = all.iter().map(|row| row.split('=').next().unwrap()).collect();
        assert!(names.windows(2).all(|pair| pair[0] != pair[1]), "seed {seed}: {all:?}");
        assert_eq!(all.len() + nodes.ended.len(), registered, "seed {seed}");
    }
}

#[test]
fn many_names_arrive_in_parts() {
    let mut nodes = Nodes::new(2);
    for local in 0..10_000 {
        nodes.register(0, &format!("shop/carts/customer-{local:06}"), local).unwrap();
    }
    nodes.settle();
    assert_eq!(nodes.names[1].count(&Scope::default()), 10_000);
    assert_eq!(nodes.names[1].digest_of(&peer(0, 1)), Some(nodes.names[0].digest()));
}

#[test]
fn listeners_hear_of_names_that_go_and_come_with_their_node() {
    let mut nodes = Nodes::new(2);
    nodes.register(0, "clock", 7).unwrap();
    nodes.settle();
    let mut events = nodes.names[1].subscribe(&Scope::default());
    let mut heard = || match events.0.try_recv() {
        Ok(NameEvent::Joined(entry)) => format!("+{}", entry.process),
        Ok(NameEvent::Left(entry)) => format!("-{}", entry.process),
        other => format!("{other:?}"),
    };
    nodes.names[1].see(|_| Some(false));
    assert_eq!(heard(), "-a.1.7");
    nodes.names[1].see(|_| Some(true));
    assert_eq!(heard(), "+a.1.7");
    // The node has restarted, and tells names of its new life.
    nodes.names[0] = Names::new(peer(0, 2));
    nodes.progress.clear();
    nodes.register(0, "clock", 3).unwrap();
    nodes.settle();
    assert_eq!([heard(), heard()], ["-a.1.7", "+a.2.3"]);
    nodes.names[1].see(|_| None);
    assert_eq!(heard(), "-a.2.3");
    assert_eq!(nodes.names[1].count(&Scope::default()), 0);
}

#[test]
fn a_node_with_many_names_is_forgotten_in_parts() {
    let mut nodes = Nodes::new(2);
    for number in 0..25_000 {
        nodes.register(0, &format!("name-{number}"), number).unwrap();
    }
    nodes.register(1, "kept", 1).unwrap();
    nodes.settle();
    assert_eq!(nodes.names[1].count(&Scope::default()), 25_001);
    nodes.names[1].see(|_| None);
    assert_eq!(nodes.listed(1), ["kept=b.1.1"]);
}

#[test]
fn a_wait_for_a_name_ends_with_a_change_of_that_name_alone() {
    use futures_util::FutureExt as _;

    let mut nodes = Nodes::new(2);
    let change_of = |nodes: &Nodes, name: &str| {
        nodes.names[1].next_change(&Scope::default(), &name.parse().unwrap()).happened()
    };
    while nodes.carry(0, 1, false) {}
    let awaited = change_of(&nodes, "awaited");
    let other = change_of(&nodes, "other");
    let version = nodes.names[1].version();
    nodes.register(0, "awaited", 1).unwrap();
    assert!(version.is_current(), "the name has not arrived");
    while nodes.carry(0, 1, false) {}
    assert!(!version.is_current());
    assert_eq!((awaited.now_or_never(), other.now_or_never()), (Some(()), None));

    let awaited = change_of(&nodes, "own");
    let version = nodes.names[1].version();
    nodes.register(1, "own", 2).unwrap();
    assert_eq!((awaited.now_or_never(), version.is_current()), (Some(()), false));
    let awaited = change_of(&nodes, "own");
    let version = nodes.names[1].version();
    nodes.names[1].process_ended(2);
    assert_eq!((awaited.now_or_never(), version.is_current()), (Some(()), false));
}
