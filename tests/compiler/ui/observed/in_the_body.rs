use arsenal_actors::observed;
use ractor::{Actor, ActorProcessingErr, ActorRef};

struct Cook;

#[observed]
impl Actor for Cook {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(&self, _: ActorRef<()>, (): (), (): &mut ()) -> Result<(), ActorProcessingErr> {
        let portions: u32 = "two";
        Ok(portions)
    }
}

fn main() {}
