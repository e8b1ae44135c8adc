use arsenal_actors::prelude::*;

#[derive(ArsenalState)]
#[state(json)]
struct State;

fn main() {}
