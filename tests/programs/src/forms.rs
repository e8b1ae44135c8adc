//! Healthy actors in the other forms that the attribute takes. Each handles one message.

use ractor::{Actor, ActorRef};

use crate::Outcome;

/// It leaves all callbacks but one at their defaults.
#[derive(Default)]
struct Plain;

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
#[arsenal::observed]
impl Actor for Plain {
    type Msg = u8;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<u8>, (): ()) -> Outcome {
        Ok(())
    }
}

/// It calls the callbacks of another observed actor, which must not count a second time.
struct Wrapper(Plain);

#[arsenal::observed]
#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Wrapper {
    type Msg = u8;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, myself: ActorRef<u8>, (): ()) -> Outcome {
        Actor::pre_start(&self.0, myself, ()).await
    }

    /// Without the feature, the default must still be added.
    #[cfg(feature = "async-trait")]
    async fn post_stop(&self, _: ActorRef<u8>, (): &mut ()) -> Outcome {
        Ok(())
    }

    #[cfg(not(feature = "async-trait"))]
    fn post_start(
        &self,
        _: ActorRef<u8>,
        state: &mut (),
    ) -> impl std::future::Future<Output = Outcome> + Send {
        prepare(state)
    }

    #[cfg(feature = "async-trait")]
    async fn handle(&self, myself: ActorRef<u8>, message: u8, state: &mut ()) -> Outcome {
        Actor::handle(&self.0, myself, message, state).await
    }

    #[cfg(not(feature = "async-trait"))]
    fn handle(
        &self,
        myself: ActorRef<u8>,
        message: u8,
        state: &mut (),
    ) -> impl std::future::Future<Output = Outcome> + Send {
        Actor::handle(&self.0, myself, message, state)
    }
}

#[cfg(not(feature = "async-trait"))]
async fn prepare((): &mut ()) -> Outcome {
    tokio::task::yield_now().await;
    Ok(())
}

#[cfg(not(feature = "v14"))]
mod local {
    use std::rc::Rc;

    use ractor::{ActorRef, thread_local::ThreadLocalActor};

    use crate::Outcome;

    #[derive(Default)]
    pub struct Local;

    #[arsenal::observed]
    impl ThreadLocalActor for Local {
        type Msg = u8;
        type State = Rc<u8>;
        type Arguments = ();

        async fn pre_start(&self, _: ActorRef<u8>, (): ()) -> Outcome<Rc<u8>> {
            Ok(Rc::new(0))
        }
    }
}

#[cfg(feature = "v16")]
mod newest {
    pub struct Above;
    pub struct Below;
    pub struct Old;

    pub enum Bell {
        Ring,
    }
    message!(Bell);

    #[arsenal::observed]
    #[ractor::actor(message = Bell, crate_path = ractor)]
    impl Above {
        #[ractor::message(Bell::Ring)]
        fn ring(&self) {
            _ = self;
        }
    }

    #[ractor::actor(message = Bell, crate_path = ractor)]
    #[arsenal::observed]
    impl Below {
        #[ractor::message(Bell::Ring)]
        fn ring(&self) {
            _ = self;
        }
    }

    #[arsenal::observed(ractor = ractor14)]
    #[cfg_attr(feature = "async-trait", ractor14::async_trait)]
    impl ractor14::Actor for Old {
        type Msg = u8;
        type State = ();
        type Arguments = ();

        async fn pre_start(&self, _: ractor14::ActorRef<u8>, (): ()) -> crate::Outcome {
            Ok(())
        }
    }
}

pub async fn start() -> Outcome {
    Actor::spawn(None, Plain, ()).await?.0.cast(1)?;
    Actor::spawn(Some("wrapper".into()), Wrapper(Plain), ()).await?.0.cast(1)?;
    #[cfg(not(feature = "v14"))]
    {
        use ractor::thread_local::{ThreadLocalActor, ThreadLocalActorSpawner};
        let spawner = ThreadLocalActorSpawner::new();
        <local::Local as ThreadLocalActor>::spawn(None, (), spawner.clone()).await?.0.cast(1)?;
        Box::leak(Box::new(spawner));
    }
    #[cfg(feature = "v16")]
    {
        use newest::{Above, Bell, Below, Old};
        Actor::spawn(None, Above, ()).await?.0.cast(Bell::Ring)?;
        Actor::spawn(None, Below, ()).await?.0.cast(Bell::Ring)?;
        ractor14::Actor::spawn(None, Old, ()).await?.0.cast(1)?;
    }
    Ok(())
}
