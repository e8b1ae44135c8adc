use arsenal_actors::prelude::*;

/// A child.
#[blueprint(name = "Counter")]
fn counter() -> Child {
    unreachable!()
}

fn main() {}
