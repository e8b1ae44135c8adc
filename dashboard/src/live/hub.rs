//! All watches on a node. Watches of the same request share one collector.

use std::{
    sync::{Arc, Mutex, Weak},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use axum::{Router, body::Body, response::Response};
use futures_util::FutureExt as _;
use litemap::LiteMap;
use tokio::{sync::Semaphore, task::JoinSet};

use super::{
    collector::{Collector, Means, Subscription, is_stream},
    events::Events,
    limits::ANSWERS_KIB_MAX,
    question::{Key, Question},
    shared::{Reader, SharedStream},
};

/// Creates watches.
#[derive(Clone, Debug)]
pub(super) struct Hub {
    means: Means,
    places: Arc<Mutex<LiteMap<Key, Arc<Place>>>>,
}

/// The shared source of all watches of one request. It is locked until the first response shows if
/// the operation streams, so that a hundred tabs that reconnect at once send only one request.
type Place = tokio::sync::Mutex<Source>;

#[derive(Debug)]
enum Source {
    Answer(Weak<Collector>),
    Stream(Weak<SharedStream>),
}

impl Default for Source {
    fn default() -> Self {
        Self::Answer(Weak::new())
    }
}

/// The source of a watch.
#[derive(Debug)]
pub(super) enum Watched {
    /// A response that is requested repeatedly.
    Answer(Subscription),
    /// The events of a separate stream.
    Stream(Events),
    /// The events of a shared stream.
    Shared(Reader),
}

impl Hub {
    /// Creates a hub that sends its requests to this service.
    pub(super) fn new(operations: Router) -> Self {
        let room = Arc::new(Semaphore::new(ANSWERS_KIB_MAX));
        Self { means: Means { operations, room }, places: Arc::default() }
    }

    /// Starts a watch. A stream continues after the event with the id `last`.
    pub(super) async fn watch(
        &self,
        question: &Question,
        every: Duration,
        last: Option<&str>,
    ) -> Watched {
        let (hub, question, last) = (self.clone(), question.clone(), last.map(str::to_owned));
        // A separate task, because other tabs wait for the lock that it holds, and a tab makes no
        // progress while its client does not read.
        let mut work = JoinSet::new();
        work.spawn(async move { hub.begin(&question, every, last.as_deref()).await }.boxed());
        let Some(Ok(watched)) = work.join_next().await else {
            return Watched::Stream(Events::new(Body::empty()));
        };
        watched
    }

    async fn begin(&self, question: &Question, every: Duration, last: Option<&str>) -> Watched {
        let place = self.place(question.key());
        let mut source = place.lock().await;
        if let Some(watched) = source.watched(question, every, last) {
            return watched;
        }
        let response: Response = question.ask(&self.means.operations, last).await;
        if !is_stream(response.headers()) {
            let collector = Collector::new(question.clone(), self.means.clone(), response).await;
            *source = Source::Answer(Arc::downgrade(&collector));
            return Watched::Answer(collector.subscribe(every));
        }
        let events = Events::new(response.into_body());
        if question.replay().is_none() || last.is_some() {
            return Watched::Stream(events);
        }
        let stream = SharedStream::new(events);
        *source = Source::Stream(Arc::downgrade(&stream));
        // The first reader gets all events from the beginning of the stream.
        stream
            .reader(usize::MAX, None)
            .map_or_else(|| Watched::Stream(Events::new(Body::empty())), Watched::Shared)
    }

    fn place(&self, key: Key) -> Arc<Place> {
        let mut places = self.places.lock().ignore_poison();
        places.retain(|_, place| is_used(place));
        Arc::clone(places.entry(key).or_default())
    }
}

impl Source {
    /// Joins an existing watch of the same request, if there is one that is still active.
    fn watched(&self, question: &Question, every: Duration, last: Option<&str>) -> Option<Watched> {
        match self {
            Self::Answer(collector) => {
                let collector = collector.upgrade().filter(|collector| !collector.is_over())?;
                Some(Watched::Answer(collector.subscribe(every)))
            }
            Self::Stream(stream) => {
                let stream = stream.upgrade().filter(|stream| !stream.is_over())?;
                stream.reader(question.replay()?, last).map(Watched::Shared)
            }
        }
    }

    fn is_used(&self) -> bool {
        match self {
            Self::Answer(collector) => collector.strong_count() > 0,
            Self::Stream(stream) => stream.strong_count() > 0,
        }
    }
}

/// Returns true if the source has watches, or is about to have one.
fn is_used(place: &Arc<Place>) -> bool {
    Arc::strong_count(place) > 1 || place.try_lock().map_or(true, |source| source.is_used())
}
