//! tellus: `callee PORT`, `idle PORT FIRST` or `caller PORT FIRST`. QUIC with certificates for development.

use std::{
    convert::Infallible,
    net::{Ipv4Addr, SocketAddr},
    time::Duration,
};

use driver::{Arguments, drive};
use serde::{Deserialize, Serialize};
use tellus::{
    Actor, ActorContext, ActorRef, ActorSystem, Control, Incoming, ReplyTo, Untimed,
    cluster::{self, EndpointConfig, Key, Manifest, receptionist, transport::QuicTransport},
};

#[derive(Serialize, Deserialize)]
enum Message {
    Echo { body: Vec<u8>, reply_to: ReplyTo<Vec<u8>> },
}

impl Manifest for Message {
    const MANIFEST: &'static str = "bench-echo";
}

struct Echo;

impl Actor for Echo {
    type Message = Message;
    type Timers = Untimed;
    type State = ();
    type Error = Infallible;

    fn init(&self, _: &ActorContext<Message>) -> Result<(), Infallible> {
        Ok(())
    }

    fn receive(
        &self,
        _: &ActorContext<Message>,
        incoming: Incoming<Message>,
        (): (),
    ) -> Result<Control<()>, Infallible> {
        if let Incoming::Message(Message::Echo { body, reply_to }) = incoming {
            reply_to.reply(body);
        }
        Ok(Control::Continue(()))
    }
}

async fn start(
    role: &str,
    port: u16,
    first: Option<u16>,
) -> (Option<ActorSystem<Message>>, Option<ActorRef<Message>>) {
    let address = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let transport = QuicTransport::dev(address(port)).unwrap();
    cluster::start_endpoint(EndpointConfig::new(transport.local_addr().unwrap()), transport)
        .unwrap();
    let key = Key::<Message>::new("echo");
    let Some(first) = first else {
        cluster::form().unwrap();
        let system = ActorSystem::new(Echo);
        cluster::register(&key, system.root()).unwrap();
        return (Some(system), None);
    };
    cluster::join(&[address(first)]).await.unwrap();
    if role != "caller" {
        return (None, None);
    }
    loop {
        if let Some(echo) =
            receptionist::lookup_at(&key, address(first)).unwrap().into_iter().next()
        {
            return (None, Some(echo));
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

fn main() {
    let Arguments { role, port, peer } = Arguments::read();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    let (_system, echo) = runtime.block_on(start(&role, port, peer));
    match echo {
        Some(echo) => drive(&runtime, move || {
            let echo = echo.clone();
            async move {
                let message = |reply_to| Message::Echo { body: vec![7; 64], reply_to };
                echo.ask(Duration::from_secs(5), message).await.unwrap().len()
            }
        }),
        None => {
            println!("ready");
            runtime.block_on(std::future::pending())
        }
    }
}
