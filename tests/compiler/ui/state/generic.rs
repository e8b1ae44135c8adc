use arsenal_actors::prelude::*;

#[derive(ArsenalState)]
struct State<T> {
    value: T,
}

fn main() {}
