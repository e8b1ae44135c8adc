//! Tests of the path events that a node receives while a link is cut.

use std::assert_matches;

use super::*;

const SECOND: Duration = Duration::from_secs(1);

fn peer(id: &str, port: u16) -> Peer {
    Peer { id: id.parse().unwrap(), address: ([127, 0, 0, 1], port).into() }
}

fn cut(peer: &Peer, begins_at: Instant) -> CutLink {
    CutLink { peer: peer.clone(), by: String::new(), begins_at, ends_at: begins_at + 10 * SECOND }
}

/// Returns the cuts of a node with paths to `b` and `c`. The link to `b` is cut.
fn cut_off(now: Instant) -> (Cuts, Peer, Peer) {
    let b = peer("b#1", 2);
    let c = peer("c#1", 3);
    let mut cuts = Cuts::default();
    assert!(cuts.opened(&b.id) && cuts.opened(&c.id));
    cuts.plan(cut(&b, now), None);
    assert!(!cuts.is_cut(&b.id), "it is planned only");
    cuts.begin(now);
    assert_eq!(cuts.take_changes(), [CutChange::Cut(cut(&b, now))]);
    (cuts, b, c)
}

#[test]
fn frames_and_datagrams_of_a_cut_link_get_lost_and_no_others() {
    let (cuts, b, c) = cut_off(Instant::now());
    assert_eq!(
        (cuts.fate(&b.id, Direction::Out), cuts.fate(&c.id, Direction::Out)),
        (Fate::Lost, Fate::Passes)
    );
    assert!(cuts.is_cut_at(b.address) && !cuts.is_cut_at(c.address));
}

#[test]
fn a_node_finds_a_cut_by_itself_and_hears_of_no_path_until_it_heals() {
    let now = Instant::now();
    let (mut cuts, b, _) = cut_off(now);
    assert!(!cuts.closed(&b.id), "the other end has given up, which a cut link cannot report");
    assert_eq!(cuts.fate(&b.id, Direction::Out), Fate::Lost);
    assert!(cuts.given_up(&b.id) && !cuts.given_up(&b.id));
    assert_eq!(cuts.fate(&b.id, Direction::Out), Fate::NoPath);
    assert!(!cuts.opened(&b.id), "the other end got through");
    assert!(cuts.is_hidden(&b.id) && cuts.fate(&b.id, Direction::Out) == Fate::NoPath);
    cuts.heal(&b.id.name, now);
    assert_eq!(cuts.take_changes(), [CutChange::Healed(cut(&b, now))]);
    assert!(!cuts.closed(&b.id), "the node never knew of that path");
    assert!(cuts.opened(&b.id) && cuts.closed(&b.id) && !cuts.has_begun());
}

#[test]
fn whom_the_node_has_given_up_is_not_dialled_and_is_said_to_be_cut_off() {
    let now = Instant::now();
    let (mut cuts, b, c) = cut_off(now);
    let wanted = |peer: &Peer| WantedPeer { address: peer.address, id: Some(peer.id.clone()) };
    let seed = WantedPeer { address: b.address, id: None };
    let later = WantedPeer { address: b.address, id: Some("b#2".parse().unwrap()) };
    let all = vec![wanted(&b), seed, later.clone(), wanted(&c)];
    assert_eq!(cuts.dialled(all.clone()), all, "the path would be closed");
    assert_eq!(cuts.attempts(Vec::new(), now), []);
    cuts.given_up(&b.id);
    assert_eq!(cuts.dialled(all), [later, wanted(&c)]);
    let attempts = cuts.attempts(Vec::new(), now + SECOND);
    assert_eq!((attempts[0].address, &attempts[0].reason), (b.address, &DialError::Cut));
    assert_eq!((attempts.len(), attempts[0].next_try_in), (1, 9 * SECOND));
    // The other end may heal the link a little later.
    cuts.heal(&b.id.name, now);
    assert_eq!(cuts.dialled(vec![wanted(&b)]), []);
    assert!(!cuts.settle(now) && cuts.settle(now + SECOND) && !cuts.settle(now + SECOND));
    assert_eq!(cuts.dialled(vec![wanted(&b)]), [wanted(&b)]);
}

#[test]
fn a_cut_ends_with_its_time_and_a_later_one_takes_its_place() {
    let now = Instant::now();
    let (mut cuts, b, _) = cut_off(now);
    assert_matches!(cuts.over(now + 9 * SECOND)[..], []);
    cuts.plan(cut(&b, now + 5 * SECOND), None);
    assert!(cuts.is_cut(&b.id), "it goes on");
    assert_eq!(cuts.all()[0].begins_at, now);
    assert_matches!(cuts.over(now + 14 * SECOND)[..], []);
    assert_eq!(cuts.over(now + 15 * SECOND), std::slice::from_ref(&b.id.name));
    cuts.heal(&b.id.name, now);
    assert_eq!(cuts.take_changes().len(), 1);
    cuts.plan(cut(&b, now + SECOND), None);
    cuts.heal(&b.id.name, now);
    assert_eq!(cuts.take_changes(), [], "it had not begun");
}

#[test]
fn a_later_start_of_a_node_is_not_cut_off() {
    let (mut cuts, b, _) = cut_off(Instant::now());
    let later: PeerId = "b#2".parse().unwrap();
    assert!(cuts.opened(&later) && cuts.fate(&later, Direction::Out) == Fate::Passes);
    assert_eq!(cuts.other_end(&b.id.name), Some(b.id));
}

#[test]
fn the_open_direction_of_a_cut_loses_its_path_and_keeps_its_datagrams() {
    let now = Instant::now();
    let (mut cuts, b, _) = cut_off(now);
    cuts.plan(cut(&b, now), Some(Direction::In));
    let both = [Direction::In, Direction::Out];
    assert_eq!(both.map(|way| cuts.fate(&b.id, way)), [Fate::Passes, Fate::Lost]);
    cuts.given_up(&b.id);
    assert_eq!(both.map(|way| cuts.fate(&b.id, way)), [Fate::NoPath; 2]);
    assert_eq!(both.map(|way| cuts.drops(b.address, way)), [false, true]);
}
