use arsenal_actors::observed;
use ractor::{Actor, ActorProcessingErr, ActorRef};

#[observed]
struct Cook;

#[observed]
impl Cook {}

#[observed]
impl Default for Cook {
    fn default() -> Self {
        Self
    }
}

impl Actor for Cook {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }
}

fn main() {}
