use arsenal_actors::prelude::*;

struct Item;

#[derive(ArsenalMessage)]
#[message(cluster)]
enum Message {
    Put(Item),
}

fn main() {}
