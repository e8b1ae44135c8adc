//! A node of Arsenal.

use std::{
    sync::Arc,
    time::{Duration, Instant, SystemTime},
};

use arsenal_cluster::{
    directory::{Scope, agreement::Storage, names::NameClass},
    handle::Handle,
    network::{
        DatagramKey,
        ractor::{ClusterSecret, RactorConfig, RactorNetwork},
    },
    node::{NameRequest, Node, NodeBuilder, NodeRuntime},
    prelude::*,
    supervisor::{ChildState, DesiredChild, Entities, Handles as _},
};
use arsenal_core::{
    membership::{Cluster as _, Verdict},
    registry::Registry,
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use tokio::{runtime::Runtime, task::JoinSet};

use crate::{
    Result,
    nodes::{NAMES, now, serve, until},
};

const PATIENCE: Duration = Duration::from_secs(10);

/// Answers with the same number.
struct Echo;

#[derive(Debug, ArsenalMessage)]
#[message(cluster)]
enum Ask {
    Number(u64, RpcReplyPort<u64>),
}

impl Actor for Echo {
    type Msg = Ask;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<Ask>,
        (): (),
    ) -> std::result::Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<Ask>,
        Ask::Number(number, reply): Ask,
        (): &mut (),
    ) -> std::result::Result<(), ActorProcessingErr> {
        Ok(reply.send(number)?)
    }
}

/// A process that answers.
#[blueprint]
fn echo() -> Child {
    Child::actor(Echo, ())
}

/// An entity that answers.
#[blueprint(actor = Echo)]
fn visitor(#[expect(unused_variables, reason = "it has no state")] id: u64) -> Child {
    Child::actor(Echo, ())
}

/// The time after which an entity stops.
pub const IDLE_AFTER: Duration = Duration::from_secs(10);

/// Spawns actors of ractor alone, in a process without a node.
pub fn run_bare() -> Result<()> {
    let runtime = Runtime::new()?;
    serve(|words| {
        let ["spawn", count, at_once] = words else { return Err("unknown command".into()) };
        asks_per_second(&runtime, count.parse()?, at_once.parse()?, |_| async {
            Actor::spawn(None, Echo, ()).await.is_ok()
        })
    });
    Ok(())
}

async fn echoes(echo: &Handle<Ask>, number: u64) -> bool {
    echo.ask(|reply| Ask::Number(number, reply), PATIENCE).await == Ok(number)
}

struct Served {
    runtime: Runtime,
    node: Arc<NodeRuntime>,
    echo: ActorRef<Ask>,
}

pub fn run(name: &str, listen: &str, seed: &str, folder: &str) -> Result<()> {
    let runtime = Runtime::new()?;
    let node: Node = runtime.block_on(async {
        let config = RactorConfig {
            id: format!("{name}#1").parse()?,
            listen: listen.parse()?,
            advertise: None,
            server: ClusterSecret::new([7; 32]).into(),
            datagrams: DatagramKey::new([7; 32]).into(),
            tls: None,
        };
        let network = RactorNetwork::open(config).await?;
        let voters =
            NAMES.iter().map(|name| name.parse()).collect::<std::result::Result<Vec<_>, _>>()?;
        let builder = NodeBuilder::new(Registry::default())
            .declare(Entities::of::<Echo>().idle_after(IDLE_AFTER))
            .voters(voters)
            .join([seed.parse()?])
            .storage(Storage::Folder(folder.into()));
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(
            builder.start(network, SystemTime::now()).await?,
        )
    })?;
    let (echo, _task) = runtime.block_on(Actor::spawn(None, Echo, ()))?;
    let served = Served { node: Arc::clone(node.runtime()), runtime, echo };
    serve(|words| served.answer(words));
    Ok(())
}

impl Served {
    fn answer(&self, words: &[&str]) -> Result<String> {
        let names = self.node.directory().names();
        let scope = Scope::default();
        match words {
            ["ready"] => {
                until(|| {
                    self.node.view().quorum.verdict == Verdict::Whole
                        && self.node.directory().agreement().session().is_some()
                        && self.node.registry_members().iter().all(|member| member.names.is_some())
                })?;
                Ok(String::from("ready"))
            }
            ["register", prefix, count, pause_us] => {
                let (count, pause) = (count.parse::<u64>()?, pause_us.parse()?);
                let mut times = Vec::new();
                self.runtime.block_on(async {
                    for number in 0..count {
                        if pause > 0 {
                            tokio::time::sleep(Duration::from_micros(pause)).await;
                            times.push(now().to_string());
                        }
                        let request = NameRequest {
                            scope: scope.clone(),
                            name: format!("{prefix}{number}").parse()?,
                            class: NameClass::Eventual,
                            value: None,
                        };
                        self.node.register_name(&self.echo.get_cell(), request, PATIENCE).await?;
                    }
                    Ok::<_, Box<dyn std::error::Error + Send + Sync>>(())
                })?;
                Ok(times.join(" "))
            }
            ["count", wanted] => {
                let wanted = wanted.parse::<u64>()?;
                let known =
                    || self.node.registry_members().iter().filter_map(|row| row.names).sum::<u64>();
                Ok(until(|| known() >= wanted)?.to_string())
            }
            ["follow", prefix, count] => {
                let mut times = Vec::new();
                for number in 0..count.parse::<u64>()? {
                    let name = format!("{prefix}{number}").parse()?;
                    times.push(until(|| names.first(&scope, &name).is_some())?.to_string());
                }
                Ok(times.join(" "))
            }
            ["find", prefix, count] => {
                let all =
                    (0..count.parse::<u64>()?).map(|number| format!("{prefix}{number}").parse());
                let all: Vec<_> = all.collect::<std::result::Result<_, _>>()?;
                Ok(per_second(&all, |name| names.first(&scope, name).is_some()).to_string())
            }
            ["ask", name, count, at_once] => {
                let echo = Handle::<Ask>::named(name.parse()?);
                asks_per_second(&self.runtime, count.parse()?, at_once.parse()?, move |number| {
                    let echo = echo.clone();
                    async move {
                        let reply = echo.call(|reply| Ask::Number(number, reply), PATIENCE).await;
                        reply.is_ok_and(|reply| reply == number)
                    }
                })
            }
            // Asks so many entities in turn, from the first id on.
            ["visit", first, ids, count, at_once] => {
                let first = first.parse::<u64>()?;
                let ids = ids.parse::<u64>()?;
                asks_per_second(
                    &self.runtime,
                    count.parse()?,
                    at_once.parse()?,
                    move |number| async move {
                        echoes(&Echo::entity(&(first + number % ids)).expect("an id"), number).await
                    },
                )
            }
            // The same for children.
            ["call", ids, count, at_once] => {
                let ids = ids.parse::<u64>()?;
                asks_per_second(
                    &self.runtime,
                    count.parse()?,
                    at_once.parse()?,
                    move |number| async move {
                        let name = format!("eventual-{}", number % ids).parse().expect("a name");
                        echoes(&Handle::named(name), number).await
                    },
                )
            }
            ["hosts"] => {
                let hosts = "arsenal/hosts".parse()?;
                Ok(until(|| names.count_by_node(&hosts).len() == NAMES.len())?.to_string())
            }
            ["entities"] => Ok(names.count(&"arsenal/entities".parse()?).to_string()),
            ["children", class, count] => {
                for number in 0..count.parse::<u64>()? {
                    let child = format!(r#"{{"blueprint": "echo", "class": "{class}"}}"#);
                    let child: DesiredChild = serde_json::from_str(&child)?;
                    let name = format!("{class}-{number}").parse()?;
                    self.runtime.block_on(self.node.start_child(name, child, PATIENCE))?;
                }
                Ok(String::from("started"))
            }
            // Waits until all children run, none of them on this node.
            ["running", count, without] => {
                let (count, without) = (count.parse::<usize>()?, without.parse()?);
                let is_there = |row: &arsenal_cluster::supervisor::ChildRow| {
                    row.node.as_ref().is_some_and(|node| *node != without)
                        && row
                            .report
                            .as_ref()
                            .is_some_and(|report| report.state == ChildState::Running)
                };
                let running = || self.node.children_after(None, usize::MAX, is_there).len();
                Ok(until(|| running() == count)?.to_string())
            }
            ["on", node] => {
                let node = node.parse()?;
                let rows = self
                    .node
                    .children_after(None, usize::MAX, |row| row.node.as_ref() == Some(&node));
                Ok(rows.len().to_string())
            }
            _ => Err("unknown command".into()),
        }
    }
}

/// Returns how often a second something can be found, one after the other for half a second.
pub fn per_second<T>(all: &[T], is_found: impl Fn(&T) -> bool) -> f64 {
    let (begun, mut found) = (Instant::now(), 0.0);
    while begun.elapsed() < Duration::from_millis(500) {
        for one in all.iter().take(1_000) {
            assert!(is_found(one), "it is registered");
            found += 1.0;
        }
    }
    found / begun.elapsed().as_secs_f64()
}

/// Returns the number of requests that are answered per second, with so many at the same time.
pub fn asks_per_second<F>(
    runtime: &Runtime,
    count: u64,
    at_once: u64,
    ask: impl Fn(u64) -> F + Clone + Send + 'static,
) -> Result<String>
where
    F: Future<Output = bool> + Send,
{
    let begun = Instant::now();
    runtime.block_on(async {
        let mut tasks = JoinSet::new();
        for task in 0..at_once {
            let ask = ask.clone();
            tasks.spawn(async move {
                for number in (task..count).step_by(at_once as usize) {
                    assert!(ask(number).await, "no answer");
                }
            });
        }
        tasks.join_all().await;
    });
    Ok((count as f64 / begun.elapsed().as_secs_f64()).to_string())
}
