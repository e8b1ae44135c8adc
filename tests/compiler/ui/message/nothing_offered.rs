use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
#[message(json)]
enum Message {
    #[message(skip)]
    Put(u8),
}

fn main() {}
