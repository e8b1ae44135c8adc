//! The attribute on the linked ractor, beside the derive and the wrapper. `tests/programs` has the other versions.

use std::{
    future::pending,
    sync::Arc,
    task::Waker,
    time::{Duration, UNIX_EPOCH},
};

use arsenal_core::{clock::WallClock, profiling::Probe};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use tokio::sync::Notify;

use crate::{
    instrument::SpawnInstrumented as _,
    message::ArsenalMessage,
    process::{ProcessAddress, ProcessTable},
    recording::{End, History, NodeScope, clock, records},
};

/// An actor that hangs in the handler of `Jam` and in its `post_stop`, and notifies the test when it does.
struct Till(Arc<Notify>);

#[derive(ArsenalMessage)]
enum Sale {
    Ring(RpcReplyPort<()>),
    Jam,
    Consult(ActorRef<Self>),
}

/// An actor whose callback stands on one line, which the compiler must accept without a warning.
#[expect(dead_code, reason = "it only has to compile")]
struct Terse;

#[rustfmt::skip]
#[deny(unused_braces)]
#[crate::observed]
impl Actor for Terse {
    type Msg = Sale;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Sale>, (): ()) -> Result<(), ActorProcessingErr> { Ok(()) }
}

#[crate::observed]
impl Actor for Till {
    type Msg = Sale;
    type State = ();
    type Arguments = bool;

    async fn pre_start(
        &self,
        myself: ActorRef<Sale>,
        opens: bool,
    ) -> Result<(), ActorProcessingErr> {
        if opens { Ok(()) } else { Err(myself.get_id().pid().to_string().into()) }
    }

    async fn handle(
        &self,
        _: ActorRef<Sale>,
        sale: Sale,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        match sale {
            Sale::Ring(done) => Ok(done.send(())?),
            Sale::Jam => self.hang().await,
            Sale::Consult(other) => Ok(ractor::call!(other, Sale::Ring)?),
        }
    }

    async fn post_stop(&self, _: ActorRef<Sale>, (): &mut ()) -> Result<(), ActorProcessingErr> {
        self.hang().await
    }
}

impl Till {
    async fn hang(&self) -> Result<(), ActorProcessingErr> {
        self.0.notify_one();
        pending().await
    }
}

/// Returns an actor with the attribute alone, and one that is wrapped, too.
async fn tills(hangs: &Arc<Notify>) -> [(ActorRef<Sale>, tokio::task::JoinHandle<()>); 2] {
    let till = || Till(Arc::clone(hangs));
    let plain = Actor::spawn(None, till(), true).await.unwrap();
    [plain, Till::spawn_instrumented(None, till(), true).await.unwrap()]
}

/// Returns the way in which an actor has ended, as the history has it.
fn end_of(local: u64) -> Option<End> {
    History::of(NodeScope::REAL).end_of(local).map(|ended| ended.end)
}

#[tokio::test]
async fn each_message_counts_once_and_a_derive_adds_the_mailbox() {
    let hangs = Arc::default();
    for (till, ended) in tills(&hangs).await {
        ractor::call!(till, Sale::Ring).unwrap();
        (0..3).for_each(|_| till.cast(Sale::Jam).unwrap());
        hangs.notified().await;
        let record = records::get(till.get_id().pid()).unwrap();
        assert_eq!((record.handled(), record.depth()), (1, Some(2)));
        assert_eq!(record.handling(clock::nanos()).unwrap().message, Some("jam"));
        till.kill();
        ended.await.unwrap();
        assert!(records::get(record.local).is_none());
        assert_eq!(end_of(record.local), Some(End::Killed));
    }
}

#[tokio::test]
async fn an_actor_that_hangs_in_its_cleanup_is_still_found() {
    let table = ProcessTable::new("a".parse().unwrap(), 1, false, WallClock::set(UNIX_EPOCH));
    let hangs = Arc::default();
    for (till, ended) in tills(&hangs).await {
        let address = ProcessAddress::Id(table.id(till.get_id().pid()));
        till.stop(None);
        hangs.notified().await;
        let handling = table.row(&table.find(&address).unwrap()).counts.unwrap().handling.unwrap();
        assert_eq!((handling.message.as_deref(), handling.waits), (Some("post_stop"), true));
        till.kill();
        ended.await.unwrap();
        assert_eq!(table.find(&address).unwrap_err().status(), 410);
    }
}

/// A probe that must not be answered.
struct Withdrawn;

impl Probe for Withdrawn {
    fn waker(self: Box<Self>, _: &Waker) -> Waker {
        panic!("a withdrawn probe was answered")
    }
}

async fn until(holds: impl Fn() -> bool) {
    let began_at = tokio::time::Instant::now();
    while !holds() {
        assert!(began_at.elapsed() < Duration::from_secs(50), "the state was not reached");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

#[tokio::test]
async fn a_request_for_the_state_leaves_a_handler_waiting_for_its_reply() {
    let hangs = Arc::default();
    let (via, _) = Actor::spawn(None, Till(Arc::clone(&hangs)), true).await.unwrap();
    for (till, ended) in tills(&hangs).await {
        // Only an actor that has been idle has a waker in its port for supervision events.
        ractor::call!(till, Sale::Ring).unwrap();
        till.cast(Sale::Consult(till.clone())).unwrap();
        let record = records::get(till.get_id().pid()).unwrap();
        let awaits_reply = || record.waits_for_reply(clock::nanos()).is_some();
        until(awaits_reply).await;

        let progress = || record.progress(record.handling(clock::nanos()).unwrap(), clock::nanos());
        let silent_since = clock::tick();
        until(|| clock::tick() > silent_since).await;

        let before = progress();
        drop(record.ask_state(&till, &via));
        until(|| progress().wake_ups > before.wake_ups).await;
        assert!(awaits_reply());
        assert_eq!(progress().longest_silence, before.longest_silence);
        till.kill();
        ended.await.unwrap();
    }
    via.kill();
}

#[tokio::test]
async fn a_probe_that_was_given_up_ends_no_silence() {
    let hangs = Arc::default();
    for (till, ended) in tills(&hangs).await {
        till.cast(Sale::Jam).unwrap();
        hangs.notified().await;
        let record = records::get(till.get_id().pid()).unwrap();
        let progress = || record.progress(record.handling(clock::nanos()).unwrap(), clock::nanos());
        let silent_since = clock::tick();
        until(|| clock::tick() > silent_since).await;

        let before = progress();
        record.ask(Box::new(Withdrawn));
        record.withdraw();
        until(|| progress().wake_ups > before.wake_ups).await;
        assert_eq!(progress().longest_silence, before.longest_silence);

        record.wake_handler();
        until(|| progress().wake_ups > before.wake_ups + 1).await;
        assert!(!progress().longest_silence.is_zero());
        till.kill();
        ended.await.unwrap();
    }
}

#[tokio::test]
async fn a_failed_start_leaves_a_failure_and_no_record() {
    let failed = Actor::spawn(None, Till(Arc::default()), false).await.unwrap_err();
    let ractor::SpawnErr::StartupFailed(error) = failed else { panic!("{failed}") };
    let local = error.to_string().parse().unwrap();
    assert!(records::get(local).is_none());
    assert_eq!(end_of(local), Some(End::Failed { error: error.to_string(), location: None }));
}
