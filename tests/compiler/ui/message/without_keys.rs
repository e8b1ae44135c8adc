use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
#[message]
struct Message;

fn main() {}
