use arsenal_core::prelude::*;

#[derive(Parameters)]
struct Point(u8, u8);

#[derive(Parameters)]
struct Nothing;

fn main() {}
