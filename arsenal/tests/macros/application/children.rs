//! Singletons and pools, also through upgrades of their declarations.

use std::{
    collections::BTreeSet,
    panic::catch_unwind,
    sync::{Arc, Mutex},
};

use arsenal::{
    Program,
    actors::{Declaration, Entities, Pool, Singleton},
    prelude::*,
    testing::{TestCluster, call},
};
use serde_json::{Value, json};

use super::{Account, AccountMessage, SECOND, Store, column, count, read};

/// The declaration that the next node starts with.
#[derive(Clone)]
struct Release(Arc<Mutex<Option<Declaration>>>);

impl Release {
    fn first(declaration: impl Into<Declaration>) -> Self {
        Self(Arc::new(Mutex::new(Some(declaration.into()))))
    }

    fn program(&self) -> Program {
        let release = self.clone();
        Store::default().program().node(move |node| match release.0.lock().unwrap().clone() {
            Some(declaration) => node.declare(declaration),
            None => node,
        })
    }

    async fn roll_out(
        &self,
        declaration: Option<Declaration>,
        cluster: &TestCluster,
        nodes: &[&str],
    ) {
        *self.0.lock().unwrap() = declaration;
        for node in nodes {
            cluster.restart(node).await;
        }
        cluster.advance(8 * SECOND).await;
    }
}

async fn children() -> Value {
    read("supervisor.list_children").await["items"].take()
}

#[test]
fn a_pool_takes_messages_by_turns_by_key_and_all_at_once() {
    Store::default().program().declare(Pool::of::<Account>(4, "pool".into())).test_cluster(
        3,
        async |cluster| {
            let pool = Account::pool();
            for _ in 0..8 {
                count(pool.by_turns()).await.unwrap();
            }
            assert_eq!(pool.ask_all(AccountMessage::Count, SECOND).await, vec![Ok(3); 4]);

            let chosen =
                || (0..20).map(|key| pool.by_key(key).recipient().clone()).collect::<Vec<_>>();
            let on_a = chosen();
            cluster.enter("b").await;
            assert_eq!(chosen(), on_a);
            assert_eq!(BTreeSet::from_iter(on_a).len(), 4);

            let terminated =
                call::<Value>("supervisor.terminate_child", json!({ "name": "account/2" })).await;
            assert_eq!(terminated.unwrap_err().status(), 409);
        },
    );
}

#[test]
fn a_pool_changes_once_all_nodes_declare_the_change() {
    let pool = |size, key: &str| Some(Pool::of::<Account>(size, key.into()).into());
    let release = Release::first(Pool::of::<Account>(2, "old".into()));
    release.program().test_cluster(3, async |cluster| {
        release.roll_out(pool(3, "new"), &cluster, &["c", "b"]).await;
        assert_eq!(Account::pool().members().len(), 2);
        release.roll_out(pool(3, "new"), &cluster, &["a"]).await;
        assert_eq!(
            Account::pool().ask_all(AccountMessage::Key, SECOND).await,
            vec![Ok("new".into()); 3]
        );
        assert_eq!(children().await[0]["desired"]["arguments"]["key"], "new");

        release.roll_out(pool(1, "new"), &cluster, &["a", "b", "c"]).await;
        assert_eq!(column(&children().await, "name"), ["account/1"]);
        release.roll_out(None, &cluster, &["a", "b"]).await;
        assert_eq!(column(&children().await, "name"), ["account/1"]);
        release.roll_out(None, &cluster, &["c"]).await;
        assert_eq!(children().await, json!([]));
    });
}

#[test]
fn a_durable_singleton_keeps_its_state_through_moves_and_a_change_of_its_class() {
    let singleton = || Singleton::of::<Account>("one".into());
    let release = Release::first(singleton().strict());
    release.program().test_cluster(3, async |cluster| {
        for (expected, node) in (1..).zip(["a", "b", "c"]) {
            assert_eq!(count(Account::singleton()).await, Ok(expected));
            release.roll_out(Some(singleton().into()), &cluster, &[node]).await;
        }
        assert_eq!(count(Account::singleton()).await, Ok(4));
        assert_eq!(children().await[0]["desired"]["class"], "eventual");
    });
}

#[test]
fn a_node_names_all_mistakes_of_its_declarations() {
    let start = || {
        let pool = Pool::of::<Account>(2, "too long a key".into()).placement("nearest");
        Program::new().declare(pool).declare(Entities::of::<Account>()).test(async |_| {});
    };
    let message = catch_unwind(start).unwrap_err().downcast::<String>().unwrap();
    for mistake in [
        "Store`; add it",
        "no placement rule `nearest`",
        "`key` ",
        "two declarations with this name",
    ] {
        assert!(message.contains(mistake), "{message}");
    }
}
