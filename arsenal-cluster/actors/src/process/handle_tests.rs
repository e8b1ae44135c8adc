//! The table with actors that are none of ractor's.

use std::{any::TypeId, sync::Arc, time::UNIX_EPOCH};

use arsenal_core::clock::WallClock;
use futures_util::future::BoxFuture;

use super::*;

/// Numbers far above those of the actors that other tests start.
const SHOP: u64 = 1 << 50;
const TILL: u64 = SHOP + 1;

#[derive(Debug)]
struct Still(u64);

fn still(pid: u64) -> AnyActor {
    AnyActor::Other(Arc::new(Still(pid)))
}

impl ActorHandle for Still {
    fn key(&self) -> ActorKey {
        ActorKey { session: None, pid: self.0 }
    }
    fn name(&self) -> Option<String> {
        (self.0 == TILL).then(|| String::from("till"))
    }
    fn status(&self) -> ProcessStatus {
        ProcessStatus::Running
    }
    fn supervisor(&self) -> Option<AnyActor> {
        (self.0 == TILL).then(|| still(SHOP))
    }
    fn children(&self) -> Vec<AnyActor> {
        (self.0 == SHOP).then(|| still(TILL)).into_iter().collect()
    }
    fn message_type(&self) -> TypeId {
        TypeId::of::<()>()
    }
    fn signal(&self, _: Signal) {}
    fn ended(&self) -> BoxFuture<'static, ()> {
        Box::pin(std::future::pending())
    }
}

#[derive(Debug)]
struct Two;

impl ActorSource for Two {
    fn all(&self) -> Vec<AnyActor> {
        vec![still(TILL), still(SHOP)]
    }
    fn get(&self, local: u64) -> Option<AnyActor> {
        [SHOP, TILL].contains(&local).then(|| still(local))
    }
    fn named(&self, name: &str) -> Option<AnyActor> {
        (name == "till").then(|| still(TILL))
    }
    fn names(&self) -> Vec<String> {
        vec![String::from("till")]
    }
    fn groups(&self) -> Vec<GroupPlace> {
        Vec::new()
    }
    fn members(&self, _: &GroupPlace) -> Vec<AnyActor> {
        Vec::new()
    }
}

#[tokio::test]
async fn actors_of_another_library_are_listed_found_and_arranged() {
    let (node, clock) = ("a".parse().unwrap(), WallClock::set(UNIX_EPOCH));
    let table = Arc::new(ProcessTable::with_source(Box::new(Two), node, 1, false, clock));
    let till = "till".parse().unwrap();
    assert_eq!(table.identify(&till).unwrap(), table.id(TILL));
    assert_eq!(table.find(&till).unwrap_err().status(), 409);

    let listed = table.rank(ProcessQuery { limit: 10, ..ProcessQuery::default() }).await.unwrap();
    let kinds: Vec<_> = listed.items.iter().map(|it| (it.row.pid.local, it.row.kind)).collect();
    assert_eq!(kinds, [(SHOP, ProcessKind::Supervisor), (TILL, ProcessKind::Worker)]);

    let query = TreesQuery {
        depth: 5,
        limit: 10,
        name: None,
        actor_type: None,
        failing: false,
        root: None,
    };
    let trees = table.trees(query).await.unwrap().roots;
    assert_eq!((trees.len(), trees[0].children[0].ractor_name.as_deref()), (1, Some("till")));
}
