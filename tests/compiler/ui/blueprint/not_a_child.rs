use arsenal_actors::prelude::*;

/// Works.
#[blueprint]
fn worker(queue: String) -> String {
    queue
}

fn main() {}
