//! An actor that calls another cluster over HTTP.

use arsenal_client::{Client, Method, Request};
use arsenal_cluster::{prelude::*, trace::current_trace};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

/// An actor that posts requests.
#[blueprint]
fn courier() -> Child {
    Child::actor(Courier, ())
}

/// The messages of a courier.
#[derive(ArsenalMessage, Debug)]
#[message(json)]
enum Errand {
    /// Posts a body to a server, with a token and a path. Replies with the status.
    Post([String; 3], serde_json::Value, RpcReplyPort<u16>),
}

struct Courier;

impl Actor for Courier {
    type Msg = Errand;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Errand>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<Errand>,
        errand: Errand,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        let Errand::Post([server, token, path], body, reply) = errand;
        let client = Client::new(&server)?.with_token(&token)?.in_trace(current_trace());
        let answer = client.bytes(&Request::new(Method::POST, path).json(body)).await?;
        Ok(reply.send(answer.about.status)?)
    }
}
