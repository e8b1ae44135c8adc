//! The life of one component: started, watched, restarted, stopped.

use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    pin::pin,
    sync::Arc,
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    execution::panic_text,
    health::Health,
    membership::Mode,
    profiling::{Label, Subject},
    restarts::failures_in_a_row,
};
use futures_util::{
    FutureExt as _,
    future::{Either, pending, poll_fn, select},
};
use tokio::{
    sync::{oneshot, watch},
    time::{Instant, timeout},
};

use super::{Component, ComponentError, ComponentState, Restarts};

/// Maximum time for the start and for the end of a component.
const START_MAX: Duration = Duration::from_secs(30);
const STOP_MAX: Duration = Duration::from_secs(10);

/// A component with its state.
pub(super) struct Supervised {
    pub(super) component: Arc<dyn Component>,
    /// True if the node itself needs it: it cannot be unregistered.
    pub(super) is_built_in: bool,
    /// Written by the task of the component only.
    pub(super) life: watch::Sender<Life>,
    wish: watch::Sender<Wish>,
}

/// The state of a component at one moment.
#[derive(Clone, Debug)]
pub(super) struct Life {
    pub(super) state: ComponentState,
    pub(super) since: Instant,
    pub(super) restarts: u32,
    pub(super) last_error: Option<(String, Instant)>,
    /// The number of the current run. Requests that began during an earlier one get no answer.
    pub(super) run: u64,
}

/// A request to the task of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wish {
    None,
    Restart,
    /// Final: no other wish replaces it.
    Stop,
}

/// The end of one run of a component.
enum RunEnd {
    Failed(String),
    Wished(Wish),
}

/// Reports the result of the first start to the caller that registered the component.
pub(super) type FirstStart = oneshot::Sender<Result<(), String>>;

/// Shows the component as stopped when its task ends, for whatever reason, even before its first poll.
struct UntilStopped(Arc<Supervised>);

impl Drop for UntilStopped {
    fn drop(&mut self) {
        self.0.enter(ComponentState::Stopped);
    }
}

impl Supervised {
    pub(super) fn new(component: Arc<dyn Component>, is_built_in: bool) -> Self {
        let life = Life {
            state: ComponentState::Starting,
            since: Instant::now(),
            restarts: 0,
            last_error: None,
            run: 0,
        };
        let life = watch::Sender::new(life);
        let wish = watch::Sender::new(Wish::None);
        Self { component, is_built_in, life, wish }
    }

    pub(super) fn state(&self) -> ComponentState {
        self.life.borrow().state
    }

    /// Sends a request to the task of the component. Returns false if the component is stopping.
    pub(super) fn wish(&self, wish: Wish) -> bool {
        self.wish.send_if_modified(|last| {
            let is_taken = *last != Wish::Stop;
            if is_taken {
                *last = wish;
            }
            is_taken
        })
    }

    /// Returns the health that the component reports while it runs, otherwise the reason why it does not.
    pub(super) fn health(&self, life: &Life) -> Health {
        match life.state {
            ComponentState::Running => catch_unwind(AssertUnwindSafe(|| self.component.health()))
                .unwrap_or_else(|_| Health::critical("its health check panicked")),
            ComponentState::Starting => Health::warning("it is being started"),
            ComponentState::Stopping | ComponentState::Stopped => {
                Health::critical("it was stopped")
            }
            ComponentState::Restarting | ComponentState::Failed => {
                let error = life.last_error.as_ref().map(|(error, _)| error.as_str());
                Health::critical(error.unwrap_or("it failed"))
            }
        }
    }

    /// True if others may rely on the component: it runs, or will again in a moment.
    pub(super) fn is_there_to_stay(&self) -> bool {
        let is_down = matches!(
            self.state(),
            ComponentState::Failed | ComponentState::Stopping | ComponentState::Stopped
        );
        !is_down && *self.wish.borrow() != Wish::Stop
    }

    /// Returns the task of the component: it runs until the component is stopped, or cannot be started in
    /// the first place. To be called before anybody can request anything of the component.
    pub(super) fn task(
        self: &Arc<Self>,
        parts: Arc<NodeParts>,
        first_start: FirstStart,
    ) -> impl Future<Output = ()> + Send + use<> {
        let shown = UntilStopped(Arc::clone(self));
        let wishes = self.wish.subscribe();
        let label = Label::of(Subject::Component(self.component.name()));
        let label = label.simulated(parts.mode == Mode::Simulated);
        async move {
            let mut life = pin!(shown.0.supervise(parts, wishes, first_start));
            poll_fn(|cx| {
                let _labelled = label.enter();
                life.as_mut().poll(cx)
            })
            .await;
        }
    }

    async fn supervise(
        &self,
        parts: Arc<NodeParts>,
        mut wishes: watch::Receiver<Wish>,
        first_start: FirstStart,
    ) {
        let mut first_start = Some(first_start);
        let mut failures = 0;
        loop {
            let began_at = Instant::now();
            let end = self.run_once(&parts, &mut wishes, &mut first_start).await;
            let wish = match (end, first_start.take()) {
                (RunEnd::Wished(wish), _) => wish,
                (RunEnd::Failed(error), Some(first_start)) => {
                    // The caller that registered the component reports the error, or has stopped waiting.
                    let _gone = first_start.send(Err(error));
                    return;
                }
                (RunEnd::Failed(error), None) => {
                    failures = failures_in_a_row(failures, began_at.elapsed());
                    let delay = self.restarts().delay(failures);
                    self.failed(&error, delay);
                    let wish = wait_for_restart(delay, &mut wishes).await;
                    if wish != Wish::None {
                        self.stop().await;
                    }
                    wish
                }
            };
            match wish {
                Wish::Stop => return,
                Wish::Restart => {
                    tracing::info!(component = self.component.name(), "restarting by request");
                    failures = 0;
                }
                Wish::None => {}
            }
            self.life.send_modify(|life| {
                life.restarts = life.restarts.saturating_add(1);
                life.state = ComponentState::Starting;
                life.since = Instant::now();
            });
        }
    }

    /// Starts the component, and runs it until it fails, or until a stop or a restart is requested.
    async fn run_once(
        &self,
        parts: &Arc<NodeParts>,
        wishes: &mut watch::Receiver<Wish>,
        first_start: &mut Option<FirstStart>,
    ) -> RunEnd {
        // A restart that was requested until here is this one.
        if *wishes.borrow_and_update() == Wish::Stop {
            return RunEnd::Wished(Wish::Stop);
        }
        let mut stops = wishes.clone();
        let stopped = async {
            // Closed if nobody can request anything any more.
            let _closed = stops.wait_for(|wish| *wish == Wish::Stop).await.map(drop);
        };
        match select(pin!(self.start(parts)), pin!(stopped)).await {
            Either::Left((Ok(()), _)) => {}
            Either::Left((Err(error), _)) => return RunEnd::Failed(error),
            Either::Right(((), _)) => {
                self.stop().await;
                return RunEnd::Wished(Wish::Stop);
            }
        }
        self.enter(ComponentState::Running);
        if let Some(first_start) = first_start.take() {
            let _gone = first_start.send(Ok(()));
        }
        let work = async {
            let run = AssertUnwindSafe(async { Arc::clone(&self.component).run(parts).await });
            match run.catch_unwind().await {
                // It has no more background work, and continues without.
                Ok(Ok(())) => pending().await,
                Ok(Err(error)) => error.to_string(),
                Err(panic) => panic_text(&*panic).to_owned(),
            }
        };
        // The work is dropped with this statement, before `stop` is called.
        let end = match select(pin!(work), pin!(next_wish(wishes))).await {
            Either::Left((error, _)) => RunEnd::Failed(error),
            Either::Right((wish, _)) => RunEnd::Wished(wish),
        };
        if let RunEnd::Wished(_) = end {
            self.enter(ComponentState::Stopping);
            self.stop().await;
        }
        end
    }

    fn restarts(&self) -> Restarts {
        if self.is_built_in { Restarts::OF_NODE } else { self.component.restarts() }
    }

    async fn start(&self, parts: &Arc<NodeParts>) -> Result<(), String> {
        let start = AssertUnwindSafe(async { self.component.start(parts).await });
        match timeout(START_MAX, start.catch_unwind()).await {
            Ok(Ok(result)) => result.map_err(|error: ComponentError| error.to_string()),
            Ok(Err(panic)) => Err(panic_text(&*panic).to_owned()),
            Err(_elapsed) if parts.mode == Mode::Simulated => {
                Err(format!("it did not start within {START_MAX:?} of virtual time"))
            }
            Err(_elapsed) => Err(format!("it did not start within {START_MAX:?}")),
        }
    }

    async fn stop(&self) {
        let component = self.component.name();
        let stop = AssertUnwindSafe(async { self.component.stop().await });
        match timeout(STOP_MAX, stop.catch_unwind()).await {
            Ok(Ok(())) => {}
            Ok(Err(panic)) => {
                let error = panic_text(&*panic);
                tracing::error!(component, "component panicked while it stopped: {error}");
            }
            Err(_elapsed) => {
                tracing::error!(component, "component did not stop within {STOP_MAX:?}");
            }
        }
    }

    /// Enters a state. Requests that wait for the component end if it no longer runs.
    fn enter(&self, state: ComponentState) {
        self.life.send_modify(|life| {
            if life.state == ComponentState::Running {
                life.run += 1;
            }
            life.state = state;
            life.since = Instant::now();
        });
    }

    fn failed(&self, error: &str, delay: Option<Duration>) {
        let component = self.component.name();
        match delay {
            Some(delay) => {
                tracing::error!(component, "component failed; restarting in {delay:?}: {error}");
            }
            None => {
                tracing::error!(component, "component failed too often and stays down: {error}");
            }
        }
        self.life.send_modify(|life| life.last_error = Some((error.to_owned(), Instant::now())));
        let is_last = delay.is_none();
        self.enter(if is_last { ComponentState::Failed } else { ComponentState::Restarting });
    }
}

/// Waits for the delay before a restart, or for a request. Without a delay only a request ends it.
async fn wait_for_restart(delay: Option<Duration>, wishes: &mut watch::Receiver<Wish>) -> Wish {
    match delay {
        Some(delay) => timeout(delay, next_wish(wishes)).await.unwrap_or(Wish::None),
        None => next_wish(wishes).await,
    }
}

async fn next_wish(wishes: &mut watch::Receiver<Wish>) -> Wish {
    match wishes.changed().await {
        Ok(()) => *wishes.borrow_and_update(),
        // No more requests are possible.
        Err(_closed) => Wish::Stop,
    }
}
