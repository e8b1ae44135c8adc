use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
enum Message {
    Put(#[message(skip)] u8),
}

fn main() {}
