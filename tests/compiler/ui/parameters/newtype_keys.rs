use arsenal_core::prelude::*;

#[derive(Parameters)]
#[param(length(max = 254))]
struct Email(String);

#[derive(Parameters)]
struct Limit(#[param(default = 10)] u8);

#[derive(Parameters)]
struct Borrowed<'a> {
    name: &'a str,
}

fn main() {}
