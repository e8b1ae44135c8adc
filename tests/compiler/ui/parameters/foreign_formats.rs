use arsenal_core::prelude::*;

#[derive(Parameters)]
struct Offer {
    #[schemars(with = "String")]
    since: u64,
    #[serde(deserialize_with = "read")]
    until: u64,
}

fn main() {}
