//! A hang in each callback, a blocked thread and a backlog.

use std::{fmt::Debug, future::pending, marker::PhantomData, thread, time::Duration};

use ractor::{Actor, ActorRef, ActorRuntime, SupervisionEvent};
use tokio::{runtime::Builder, time::sleep};

use crate::Outcome;

/// It has the name of the callback in which it hangs.
struct Hanger(&'static str);

/// Without `Debug`: only the `match` names it.
enum Request {
    Wait { ticket: u8 },
    Stop,
}
message!(Request);

impl Hanger {
    async fn pass(&self, callback: &str) -> Outcome {
        if self.0 == callback {
            pending::<()>().await;
        }
        Ok(())
    }
}

#[arsenal::observed]
#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Hanger {
    type Msg = Request;
    type State = u8;
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Request>, (): ()) -> Outcome<u8> {
        self.pass("pre_start").await?;
        Ok(0)
    }

    async fn post_start(&self, _myself: ActorRef<Request>, _: &mut u8) -> Outcome {
        self.pass("post_start").await
    }

    #[tracing::instrument(skip(self, myself, message, last))]
    async fn handle(&self, myself: ActorRef<Request>, message: Request, last: &mut u8) -> Outcome {
        use Request::{Stop, Wait};
        match message {
            Wait { ticket } if ticket > *last => *last = ticket,
            Wait { .. } => return Err(Box::new(std::fmt::Error)),
            Stop => myself.stop(None),
        }
        self.pass("handle").await
    }

    async fn handle_supervisor_evt(
        &self,
        _: ActorRef<Request>,
        _: SupervisionEvent,
        _: &mut u8,
    ) -> Outcome {
        self.pass("handle_supervisor_evt").await
    }

    async fn post_stop(&self, _: ActorRef<Request>, _: &mut u8) -> Outcome {
        self.pass("post_stop").await
    }
}

struct Blocker;

/// Its handler has no `match`: only `Debug` names it.
#[derive(Debug)]
enum Work {
    Crunch(Duration),
}
message!(Work);

impl Work {
    fn block(self) {
        let Self::Crunch(time) = self;
        thread::sleep(time);
    }
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
#[arsenal::observed]
impl Actor for Blocker {
    type Msg = Work;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Work>, (): ()) -> Outcome {
        Ok(())
    }

    async fn handle(&self, _: ActorRef<Work>, work: Work, (): &mut ()) -> Outcome {
        sleep(Duration::from_millis(1)).await;
        work.block();
        Ok(())
    }
}

struct Slow<T>(PhantomData<T>);

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
#[arsenal::observed]
impl<T> Actor for Slow<T>
where
    T: ractor::Message + Sync + Debug,
{
    type Msg = T;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<T>, (): ()) -> Outcome {
        Ok(())
    }

    async fn handle(&self, _: ActorRef<T>, _: T, (): &mut ()) -> Outcome {
        sleep(Duration::from_millis(50)).await;
        Ok(())
    }
}

struct Spinner;

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
#[arsenal::observed]
impl Actor for Spinner {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Outcome {
        Ok(())
    }

    async fn handle(&self, myself: ActorRef<()>, (): (), (): &mut ()) -> Outcome {
        sleep(Duration::from_millis(50)).await;
        // Under another name, the attribute does not see that the actor sends to itself.
        let receiver = myself;
        Ok(receiver.cast(())?)
    }
}

/// Blocks the thread of the current runtime.
pub async fn block() -> Outcome {
    let (blocker, _) = Actor::spawn(None, Blocker, ()).await?;
    Ok(blocker.cast(Work::Crunch(Duration::from_hours(1)))?)
}

pub async fn start() -> Outcome {
    let spawn = |at: &'static str| Actor::spawn(Some(at.into()), Hanger(at), ());
    tokio::spawn(spawn("pre_start"));
    spawn("post_start").await?;
    spawn("handle").await?.0.cast(Request::Wait { ticket: 1 })?;
    spawn("post_stop").await?.0.cast(Request::Stop)?;
    let (supervisor, _) = spawn("handle_supervisor_evt").await?;
    Actor::spawn_linked(None, Hanger("nowhere"), (), supervisor.get_cell()).await?;
    spawn("idle").await?;

    let runtime = Builder::new_current_thread().enable_all().build()?;
    thread::spawn(move || runtime.block_on(async { (block().await, pending::<()>().await) }));

    let (slow, _) = ActorRuntime::spawn_instant(Some("slow".into()), Slow::<u32>(PhantomData), ())?;
    (0..10_000).try_for_each(|number| slow.cast(number))?;

    // Never idle, and yet no message waits. Only waiting times can tell.
    Actor::spawn(None, Spinner, ()).await?.0.cast(())?;

    // Busy for half of the time, in step with Arsenal's clock.
    let (steady, _) = Actor::spawn(Some("steady".into()), Slow::<u8>(PhantomData), ()).await?;
    steady.send_interval(Duration::from_millis(100), || 1);
    Ok(())
}
