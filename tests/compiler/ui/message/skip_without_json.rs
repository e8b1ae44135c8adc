use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
enum Message {
    #[message(skip)]
    Put(u8),
}

fn main() {}
