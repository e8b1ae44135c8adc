use arsenal_actors::prelude::*;

#[derive(ArsenalState)]
struct State {
    count: i64,
}

fn main() {}
