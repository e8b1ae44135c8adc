//! A factory that falls behind, with a worker that hangs; and one whose worker never starts.

use std::{future::pending, time::Duration};

use ractor::{
    Actor, ActorRef,
    factory::{
        Factory, FactoryArguments, FactoryMessage, Job, JobOptions, Worker, WorkerBuilder,
        WorkerId, queues::DefaultQueue, routing::QueuerRouting,
    },
};
use tokio::time::sleep;

use crate::Outcome;

enum Chore {
    Sweep,
    Daydream,
}
message!(Chore);

type Chores = ActorRef<FactoryMessage<u64, Chore>>;

#[derive(Clone, Copy)]
struct Hand {
    starts: bool,
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
#[arsenal::observed]
impl Worker for Hand {
    type Key = u64;
    type Message = Chore;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: WorkerId, _: &Chores, (): ()) -> Outcome {
        if !self.starts {
            pending::<()>().await;
        }
        Ok(())
    }

    async fn handle(
        &self,
        _: WorkerId,
        _: &Chores,
        job: Job<u64, Chore>,
        (): &mut (),
    ) -> Outcome<u64> {
        match job.msg {
            Chore::Sweep => sleep(Duration::from_millis(100)).await,
            Chore::Daydream => pending().await,
        }
        Ok(job.key)
    }
}

impl WorkerBuilder<Self, ()> for Hand {
    fn build(&mut self, _: WorkerId) -> (Self, ()) {
        (*self, ())
    }
}

async fn factory(name: &str, hand: Hand) -> Outcome<Chores> {
    #[cfg(feature = "v14")]
    let stats = arsenal::factory_stats!(0.14);
    #[cfg(not(feature = "v14"))]
    let stats = arsenal::factory_stats!();
    let arguments = FactoryArguments::builder()
        .worker_builder(Box::new(hand))
        .queue(DefaultQueue::default())
        .router(QueuerRouting::default())
        .num_initial_workers(3)
        .stats(stats)
        .build();
    Ok(Actor::spawn(Some(name.into()), Factory::default(), arguments).await?.0)
}

pub async fn start() -> Outcome {
    tokio::spawn(factory("unborn", Hand { starts: false }));
    let chores = factory("chores", Hand { starts: true }).await?;
    for key in 0..5000 {
        let msg = if key == 0 { Chore::Daydream } else { Chore::Sweep };
        let job = Job { key, msg, options: JobOptions::default(), accepted: None };
        chores.cast(FactoryMessage::Dispatch(job))?;
    }
    Ok(())
}
