use arsenal_actors::prelude::*;

/// Works.
#[blueprint]
async fn worker() -> Child {
    unreachable!()
}

fn main() {}
