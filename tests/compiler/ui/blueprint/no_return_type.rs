use arsenal_actors::prelude::*;

/// A child.
#[blueprint]
fn counter() {
    unreachable!()
}

fn main() {}
