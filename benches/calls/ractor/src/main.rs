//! Bare ractor_cluster: `callee PORT`, `idle PORT PEER` or `caller PORT PEER`.

use std::time::Duration;

use driver::{Arguments, drive};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use ractor_cluster::{NodeServer, RactorClusterMessage, client_connect, node::NodeConnectionMode};

#[derive(RactorClusterMessage)]
enum EchoMessage {
    #[rpc]
    Echo(Vec<u8>, RpcReplyPort<Vec<u8>>),
}

struct Echo;

impl Actor for Echo {
    type Msg = EchoMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        myself: ActorRef<EchoMessage>,
        _: (),
    ) -> Result<(), ActorProcessingErr> {
        ractor::pg::join("echo".into(), vec![myself.get_cell()]);
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<EchoMessage>,
        EchoMessage::Echo(body, reply): EchoMessage,
        _: &mut (),
    ) -> Result<(), ActorProcessingErr> {
        let _ = reply.send(body);
        Ok(())
    }
}

async fn start(role: &str, port: u16, peer: Option<u16>) -> Option<ActorRef<EchoMessage>> {
    let mode = Some(NodeConnectionMode::Transitive);
    let server =
        NodeServer::new(port, "cookie".into(), format!("n{port}"), "localhost".into(), None, mode)
            .with_listen_addr("127.0.0.1".parse().unwrap());
    let (server, _) = Actor::spawn(None, server, ()).await.unwrap();
    if role == "callee" {
        Actor::spawn(None, Echo, ()).await.unwrap();
    }
    client_connect(&server, format!("127.0.0.1:{}", peer?)).await.unwrap();
    if role != "caller" {
        return None;
    }
    loop {
        let members = ractor::pg::get_members(&"echo".to_string());
        if let Some(echo) = members.into_iter().find(|cell| !cell.get_id().is_local()) {
            return Some(echo.into());
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

fn main() {
    let Arguments { role, port, peer } = Arguments::read();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    match runtime.block_on(start(&role, port, peer)) {
        Some(echo) => drive(&runtime, move || {
            let echo = echo.clone();
            async move { ractor::call_t!(echo, EchoMessage::Echo, 5000, vec![7; 64]).unwrap().len() }
        }),
        None => {
            println!("ready");
            runtime.block_on(std::future::pending())
        }
    }
}
