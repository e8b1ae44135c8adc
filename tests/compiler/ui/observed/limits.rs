use arsenal_actors::observed;
use ractor::{Actor, ActorProcessingErr, ActorRef};

struct Cook;

#[observed(handling = "5 minutes", silence = 90, handling(poststart = "1m", Bake = "1h", Bake = "2h"))]
impl Actor for Cook {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }
}

fn main() {}
