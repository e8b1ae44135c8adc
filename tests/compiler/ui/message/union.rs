use arsenal_actors::prelude::*;

#[derive(ArsenalMessage)]
union Message {
    number: u8,
}

fn main() {}
