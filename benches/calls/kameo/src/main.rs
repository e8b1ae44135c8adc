//! kameo over libp2p, with TCP and Noise: `callee PORT`, `idle PORT PEER` or `caller PORT PEER`.

use std::{error::Error, time::Duration};

use driver::{Arguments, drive};
use futures_util::StreamExt as _;
use kameo::{prelude::*, remote};
use libp2p::{Multiaddr, SwarmBuilder, noise, swarm::SwarmEvent, tcp, yamux};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

/// More than the calls that are in flight. Each is a stream, and by default those beyond 100 fail.
const STREAMS_MAX: usize = 1_000;

#[derive(Actor, RemoteActor)]
struct Echo;

#[derive(Serialize, Deserialize)]
struct Body(ByteBuf);

#[remote_message]
impl Message<Body> for Echo {
    type Reply = Vec<u8>;

    async fn handle(&mut self, Body(body): Body, _: &mut Context<Self, Vec<u8>>) -> Vec<u8> {
        body.into_vec()
    }
}

fn address(port: u16) -> Multiaddr {
    format!("/ip4/127.0.0.1/tcp/{port}").parse().expect("it is an address")
}

/// Starts a swarm without discovery, which knows only the peer that it dials.
fn join(port: u16, peer: Option<u16>) -> Result<(), Box<dyn Error>> {
    let messaging = remote::messaging::Config::default().with_max_concurrent_streams(STREAMS_MAX);
    let mut swarm = SwarmBuilder::with_new_identity()
        .with_tokio()
        .with_tcp(tcp::Config::default().nodelay(true), noise::Config::new, yamux::Config::default)?
        .with_behaviour(|key| remote::Behaviour::new(key.public().to_peer_id(), messaging))?
        .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(600)))
        .build();
    swarm.behaviour().init_global();
    swarm.listen_on(address(port))?;
    if let Some(peer) = peer {
        swarm.dial(address(peer))?;
    }
    tokio::spawn(async move {
        while let Some(event) = swarm.next().await {
            // Names are looked up only at peers whose addresses were announced, as discovery would do.
            if let SwarmEvent::ConnectionEstablished { peer_id, endpoint, .. } = event {
                swarm.add_peer_address(peer_id, endpoint.get_remote_address().clone());
            }
        }
    });
    Ok(())
}

async fn find_echo() -> RemoteActorRef<Echo> {
    loop {
        if let Ok(Some(echo)) = RemoteActorRef::lookup("echo").await {
            return echo;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let Arguments { role, port, peer } = Arguments::read();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    runtime.block_on(async { join(port, peer) })?;
    if role == "caller" {
        let echo = runtime.block_on(find_echo());
        drive(&runtime, move || {
            let echo = echo.clone();
            async move { echo.ask(&Body(ByteBuf::from([7; 64]))).await.expect("it replies").len() }
        });
        return Ok(());
    }
    runtime.block_on(async {
        let echo = Echo::spawn(Echo);
        if role == "callee" {
            echo.register("echo").await?;
        }
        println!("ready");
        std::future::pending().await
    })
}
