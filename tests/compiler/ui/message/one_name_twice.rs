use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
#[message(json)]
enum Message {
    SoldOut,
    Sold_Out,
}

fn main() {}
