//! Types of serde in messages between nodes.

use std::{collections::BTreeMap, net::IpAddr};

use arsenal::{
    Program,
    actors::{Handle, Singleton, group_name},
    prelude::*,
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::SECOND;

/// A value that neither JSON nor a format without field names can carry.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Awkward {
    by_pair: BTreeMap<(u8, u8), f64>,
    huge: u128,
    any: Value,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    absent: Option<u8>,
    #[serde(flatten)]
    place: Place,
    mirror: Handle<MirrorMessage>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Place {
    Street { street: String },
    Network { address: IpAddr },
}

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(super) struct MirrorMessage(Result<Awkward, String>, RpcReplyPort<Result<Awkward, String>>);

pub(super) struct Mirror;

/// Replies with what it gets.
#[blueprint(actor = Mirror)]
fn mirror() -> Child {
    Child::actor(Mirror, ())
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Mirror {
    type Msg = MirrorMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<MirrorMessage>,
        (): (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<MirrorMessage>,
        MirrorMessage(value, reply): MirrorMessage,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(reply.send(value)?)
    }
}

#[test]
fn any_value_of_serde_goes_to_another_node_and_back() {
    let awkward = Awkward {
        by_pair: [((1, 2), f64::INFINITY)].into(),
        huge: u128::MAX,
        any: json!({ "list": [1, null, "two"] }),
        absent: None,
        place: Place::Network { address: [127, 0, 0, 1].into() },
        mirror: Mirror::singleton(),
    };
    Program::new().declare(Singleton::of::<Mirror>(())).test_cluster(2, async |cluster| {
        for node in ["a", "b"] {
            cluster.enter(node).await;
            for value in [Ok(awkward.clone()), Err(String::from("no"))] {
                let mirrored = Mirror::singleton()
                    .ask(|reply| MirrorMessage(value.clone(), reply), SECOND)
                    .await;
                assert_eq!(mirrored, Ok(value));
            }
        }
    });
}

#[test]
fn the_nodes_of_a_test_share_their_groups_with_no_other_test() {
    let name_in_test = || {
        Program::new().test_cluster(2, async |cluster| {
            let on_a = group_name("news");
            cluster.enter("b").await;
            assert_eq!(group_name("news"), on_a);
            on_a
        })
    };
    assert_ne!(name_in_test(), name_in_test());
    assert_eq!(group_name("news"), "news");
}
