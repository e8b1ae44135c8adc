//! Actors that hang below supervisors of each kind, and a detector with its remedy.

use std::{
    future::pending,
    sync::atomic::{AtomicBool, Ordering},
};

use arsenal::{
    findings::{Problem, detector},
    prelude::*,
};
use ractor::{Actor, ActorRef, SupervisionEvent};

use crate::Outcome;

macro_rules! hanging {
    ($($name:ident),*) => {$(
        struct $name;

        #[arsenal::observed]
        #[cfg_attr(feature = "async-trait", ractor::async_trait)]
        impl Actor for $name {
            type Msg = Hang;
            type State = ();
            type Arguments = ();

            async fn pre_start(&self, _: ActorRef<Hang>, (): ()) -> Outcome {
                Ok(())
            }

            async fn handle(&self, _: ActorRef<Hang>, _: Hang, (): &mut ()) -> Outcome {
                pending().await
            }
        }
    )*};
}

hanging!(Kept, Dropped, Orphan, Burden, Careless);

#[derive(Debug)]
struct Hang;
message!(Hang);

/// It starts `kept` again, and no other child.
struct Parent;

#[arsenal::observed]
#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Parent {
    type Msg = Hang;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Hang>, (): ()) -> Outcome {
        Ok(())
    }

    async fn handle_supervisor_evt(
        &self,
        myself: ActorRef<Hang>,
        event: SupervisionEvent,
        (): &mut (),
    ) -> Outcome {
        if matches!(event, SupervisionEvent::ActorTerminated(child, ..) if child.get_name().is_some())
        {
            Actor::spawn_linked(Some("kept-again".into()), Kept, (), myself.get_cell()).await?;
        }
        Ok(())
    }
}

static IS_JAMMED: AtomicBool = AtomicBool::new(false);

#[detector]
async fn jam(_: NodeContext) -> Option<Problem> {
    IS_JAMMED.load(Ordering::Relaxed).then(|| Problem::critical("", "The printer is jammed"))
}

/// Clears the jam.
#[operation(delete, "/api/v1/jam", tag = "jam")]
async fn clear() -> Result<(), OperationError> {
    IS_JAMMED.store(false, Ordering::Relaxed);
    Ok(())
}

pub async fn start() -> Outcome {
    IS_JAMMED.store(true, Ordering::Relaxed);
    let parent = Actor::spawn(None, Parent, ()).await?.0.get_cell();
    let careless = Actor::spawn(None, Careless, ()).await?.0.get_cell();
    Actor::spawn_linked(Some("kept".into()), Kept, (), parent.clone()).await?.0.cast(Hang)?;
    Actor::spawn_linked(None, Dropped, (), parent).await?.0.cast(Hang)?;
    Actor::spawn_linked(None, Burden, (), careless).await?.0.cast(Hang)?;
    Actor::spawn(None, Orphan, ()).await?.0.cast(Hang)?;
    Ok(())
}
