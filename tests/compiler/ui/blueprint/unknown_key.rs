use arsenal_actors::prelude::*;

/// A child.
#[blueprint(nam = "counter")]
fn counter() -> Child {
    unreachable!()
}

fn main() {}
