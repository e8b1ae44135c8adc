//! The lifecycle hooks that let operators drain a factory.

use futures_util::future::{BoxFuture, FutureExt as _};
use ractor::{
    ActorProcessingErr, ActorRef, ActorStatus, Message,
    factory::{FactoryLifecycleHooks, FactoryMessage, JobKey},
};

use super::CountedFactory;
use crate::recording::Drain;

impl<K: JobKey, M: Message> FactoryLifecycleHooks<K, M> for CountedFactory {
    fn on_factory_started(
        &self,
        factory: ActorRef<FactoryMessage<K, M>>,
    ) -> BoxFuture<'_, Result<(), ActorProcessingErr>> {
        let cell = factory.get_cell();
        let tell = Box::new(move || {
            // An error means that the factory has ended.
            let _has_ended = factory.cast(FactoryMessage::DrainRequests);
        });
        let local = cell.get_id().pid();
        Drain { has_ended: Box::new(move || cell.get_status() == ActorStatus::Stopped), tell }
            .keep(local);
        async { Ok(()) }.boxed()
    }
}
