//! The rules of single entities. The seeds in `tests/tests/splits/entities` have their faults.

use std::time::Duration;

use arsenal::{
    actors::{Entities, EntityRefusal, HandleError, HandleErrorCause, Ran, Singleton},
    prelude::*,
    testing::{self, call},
};
use serde_json::{Value, json};

use super::{Account, AccountMessage, SECOND, Store, column, count, messages::Mirror, read};

async fn count_of(id: &str) -> Result<u32, HandleError> {
    count(Account::entity(id)?).await
}

async fn refusal_of(id: &str) -> OperationError {
    let error = OperationError::from(count_of(id).await.unwrap_err());
    assert_eq!(error.field("ran"), Some(Ran::No));
    error
}

async fn running() -> Value {
    read("supervisor.list_entities").await[0]["running"].take()
}

#[test]
fn an_idle_entity_saves_and_stops_in_spite_of_its_timer() {
    let store = Store::default();
    store.program().declare(Entities::of::<Account>().strict().idle_after(SECOND)).test(
        async |cluster| {
            assert_eq!(count_of("a/ü @b").await, Ok(1));
            assert_eq!(running().await, 1);
            cluster.advance(3 * SECOND).await;
            assert_eq!(running().await, 0);
            let history: Value =
                call("process.history", json!({ "pid": "account/a/ü @b" })).await.unwrap();
            assert_eq!(history["processes"][0]["reason"], "it was idle; any timers ended with it");
            assert_eq!(count_of("a/ü @b").await, Ok(2));
            cluster.restart("a").await;
            assert_eq!(count_of("a/ü @b").await, Ok(3));
        },
    );
    let epochs = &store.lock().epochs;
    assert!(
        epochs.len() == 3 && epochs.is_sorted_by(|earlier, later| earlier < later),
        "{epochs:?}"
    );
}

#[test]
fn without_its_database_an_entity_neither_starts_nor_loses_its_state() {
    let store = Store::default();
    store.program().declare(Entities::of::<Account>().idle_after(SECOND)).test(async |cluster| {
        assert_eq!(count_of("ada").await, Ok(1));
        store.lock().is_down = true;
        cluster.advance(3 * SECOND).await;
        assert_eq!(count_of("ada").await, Ok(2));

        let refusal = refusal_of("bob").await;
        assert_eq!(refusal.status(), 503);
        assert!(!refusal.detail().contains("the store is down"));
        let findings = read("cluster.findings").await["findings"].take();
        assert_eq!(findings[0]["id"], "entities_failing:account");
        assert!(findings[0]["evidence"].to_string().contains("the store is down"));
        assert!(!findings[0]["advice"].to_string().contains("max_per_node"));

        store.lock().is_down = false;
        cluster.advance(3 * SECOND).await;
        assert_eq!(store.lock().counts["ada"], 2);
        assert_eq!(count_of("bob").await, Ok(1));
    });
}

#[test]
fn a_full_node_leads_to_the_messages_that_keep_its_entities_running() {
    let entities = Entities::of::<Account>().max_per_node(1).idle_after(2 * SECOND);
    Store::default().program().declare(entities).test(async |cluster| {
        for _ in 0..4 {
            count_of("ada").await.unwrap();
            cluster.advance(SECOND).await;
        }
        refusal_of("bob").await;

        let finding = read("cluster.findings").await["findings"][0].take();
        assert_eq!(finding["summary"], "Entities of account have reached their limit on a node");
        let turnover = "Of 1 that started there, 0 stopped for being idle, which takes 2 s without";
        assert!(finding["evidence"].to_string().contains(turnover), "{finding}");
        assert_eq!(finding["next"][0]["path"], "/api/v1/cluster/messages?type=Account");
    });
}

#[test]
fn a_node_that_is_full_of_unsaved_entities_shows_the_error() {
    let store = Store::default();
    let entities = Entities::of::<Account>().max_per_node(1).idle_after(SECOND);
    store.program().declare(entities).test(async |cluster| {
        count_of("ada").await.unwrap();
        store.lock().is_down = true;
        cluster.advance(3 * SECOND).await;
        assert!(refusal_of("bob").await.detail().contains("max_per_node"));

        let finding = read("cluster.findings").await["findings"][0].take();
        assert!(finding["evidence"].to_string().contains("the store is down"), "{finding}");
        assert!(!finding["advice"].to_string().contains("max_per_node"));
    });
}

#[test]
fn a_finding_lists_the_shutdown_that_has_moved_its_entities() {
    let store = Store::default();
    store.program().declare(Entities::of::<Account>()).test_cluster(3, async |cluster| {
        for id in 0..20 {
            count_of(&id.to_string()).await.unwrap();
        }
        cluster.stop("b").await;
        store.lock().is_down = true;
        refusal_of("bob").await;

        let findings = read("cluster.findings").await["findings"].take();
        let mut all = findings.as_array().unwrap().iter();
        let failing = all.find(|finding| finding["code"] == "entities_failing").unwrap();
        let changes = column(&failing["changes"], "summary");
        assert!(changes.contains(&"b began to leave the cluster"), "{changes:?}");
        let moved = "with only the state that it had saved: b is leaving the cluster";
        assert!(changes.iter().any(|change| change.ends_with(moved)), "{changes:?}");
    });
}

#[test]
fn a_slow_start_is_the_last_problem_of_its_entities() {
    let store = Store::default();
    store.lock().is_slow = true;
    store.program().declare(Entities::of::<Account>()).test(async |cluster| {
        let _may_give_up = count_of("ada").await;
        cluster.advance(4 * SECOND).await;
        let problem = read("supervisor.list_entities").await[0]["last_problem"].to_string();
        assert!(problem.contains("`account/ada`: its start took 4."), "{problem}");
    });
}

#[test]
fn the_last_handlers_on_the_last_node_can_send_to_their_own_actor() {
    Store::default().program().declare(Entities::of::<Account>()).test(async |cluster| {
        let account = Account::entity("ada").unwrap();
        for _ in 0..5 {
            account.tell(AccountMessage::CountSlowly).await.unwrap();
        }
        cluster.restart("a").await;
        assert_eq!(account.ask(AccountMessage::Count, Duration::MAX).await, Ok(6));
    });
}

#[test]
fn an_entity_that_joins_a_group_without_declaring_it_is_named() {
    Store::default().program().declare(Entities::of::<Account>()).test(async |cluster| {
        Account::entity("ada").unwrap().tell(AccountMessage::Subscribe).await.unwrap();
        cluster.advance(2 * SECOND).await;
        let rows = read("supervisor.list_entities").await;
        assert!(column(&rows, "last_problem")[0].contains("joins_groups"));
    });
}

#[test]
fn each_refusal_has_its_reason_and_status() {
    Store::default().program().declare(Entities::of::<Account>().max_per_node(1)).test(
        async |_| {
            for id in ["too long a key", "a\nb", &"x".repeat(300)] {
                assert_eq!(refusal_of(id).await.status(), 422);
            }
            assert_eq!(count_of("ada").await, Ok(1));
            let full = refusal_of("bob").await;
            assert_eq!(full.code().as_str(), "overloaded");
            assert!(full.detail().contains("max_per_node"));

            let failed = Account::entity("ada").unwrap().ask(AccountMessage::Fail, SECOND).await;
            let failed = OperationError::from(failed.unwrap_err());
            assert_eq!((failed.status(), failed.field("ran")), (504, Some(Ran::Unknown)));
            assert_eq!(count_of("ada").await, Ok(1));
        },
    );
}

#[test]
fn entities_need_a_declaration_and_a_node_that_fits() {
    let undeclared = Store::default().program().test(async |_| count_of("ada").await);
    assert_eq!(
        undeclared.unwrap_err().cause,
        HandleErrorCause::NotStarted(EntityRefusal::Undeclared)
    );

    Store::default().program().declare(Entities::of::<Account>().label("disk", "ssd")).test(
        async |_| {
            let error = Account::entity("ada")
                .unwrap()
                .ask(AccountMessage::Count, SECOND / 5)
                .await
                .unwrap_err();
            assert_eq!(error.ran(), Ran::No);
            assert!(error.to_string().contains("lacks their labels"), "{error}");
        },
    );
}

#[test]
fn lists_have_entities_after_the_other_processes() {
    let program = Store::default().program().declare(Entities::of::<Account>());
    program.declare(Singleton::of::<Mirror>(())).test(async |_| {
        count_of("ada").await.unwrap();
        count_of("bob").await.unwrap();
        call::<Value>("supervisor.restart_child", json!({ "name": "mirror" })).await.unwrap();
        for mut query in [json!({}), json!({ "order": "asc" }), json!({ "sort": "restarts" })] {
            let list = async |query: &Value| {
                testing::node().request::<Value>("process.list", query).await.unwrap()["data"]
                    .take()
            };
            query["limit"] = 2.into();
            let first = list(&query).await;
            assert_eq!(column(&first["items"], "name"), ["mirror", "account/ada"]);
            query["cursor"] = first["next_cursor"].clone();
            let second = list(&query).await;
            assert_eq!(column(&second["items"], "name"), ["account/bob"]);
            assert_eq!(second["items"][0]["rank"]["value"].as_i64().unwrap_or_default(), 0);
        }
        let shown: Value = call("process.inspect", json!({ "pid": "account/ada" })).await.unwrap();
        assert_eq!(shown["supports_remoting"], false, "{shown}");
    });
}
