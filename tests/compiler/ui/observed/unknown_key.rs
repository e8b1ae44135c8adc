use arsenal_actors::observed;
use ractor::{Actor, ActorProcessingErr, ActorRef};

struct Cook;

#[observed(racter = ractor)]
impl Actor for Cook {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }
}

fn main() {}
