//! The time that a trace session on a type adds to handlers of 20 µs.

use std::{
    error::Error,
    sync::Arc,
    time::{Duration, Instant, SystemTime},
};

use arsenal_actors::trace::{SessionNode, Sessions, TracePlan};
use arsenal_core::clock::WallClock;
use ractor::{Actor, ActorProcessingErr, ActorRef};
use serde_json::json;
use tokio::{runtime::Builder, sync::Notify};

const HANDLER: Duration = Duration::from_micros(20);
const MESSAGES: u32 = 10_000;

struct Toiler(Arc<Notify>);

#[arsenal_actors::observed]
impl Actor for Toiler {
    type Msg = u32;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<u32>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        me: ActorRef<u32>,
        left: u32,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        let began = Instant::now();
        while began.elapsed() < HANDLER {}
        match left.checked_sub(1) {
            Some(left) => me.cast(left)?,
            None => self.0.notify_one(),
        }
        Ok(())
    }
}

/// Runs without and with a session in turns, and prints the quartiles of the ratios.
pub fn compare(rounds: u32) -> Result<(), Box<dyn Error>> {
    Builder::new_current_thread().enable_all().build()?.block_on(async {
        let clock = WallClock::set(SystemTime::now());
        let sessions = Sessions::new(SessionNode { node: "a".parse()?, generation: 1, clock });
        let done = Arc::new(Notify::new());
        let (toiler, _) = Actor::spawn(None, Toiler(Arc::clone(&done)), ()).await?;
        let time = async || {
            let began = Instant::now();
            toiler.cast(MESSAGES - 1).expect("it lives");
            done.notified().await;
            began.elapsed()
        };
        let mut ratios = Vec::new();
        for round in 1..=rounds {
            let plan: TracePlan = serde_json::from_value(json!({
                "id": format!("{round:016x}"), "on": { "type": "Toiler" }, "duration_ms": 60_000,
                "max_events": 100_000, "sampling": 1.0, "payloads": false,
            }))?;
            let (id, alone) = (plan.id, time().await);
            sessions.start(plan)?;
            ratios.push(time().await.div_duration_f64(alone));
            assert_eq!(sessions.end(id).map(|share| share.events), Some(2 * u64::from(MESSAGES)));
        }
        ratios.sort_by(f64::total_cmp);
        let [low, median, high] = [1, 2, 3].map(|quarter| ratios[ratios.len() * quarter / 4]);
        println!("traced ÷ not traced: {median:.3} (quartiles {low:.3} to {high:.3})");
        Ok(())
    })
}
