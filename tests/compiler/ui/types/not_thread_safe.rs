use std::{cell::Cell, sync::MutexGuard};

use arsenal_core::lean::ThreadSafe;

#[derive(ThreadSafe)]
struct Counter {
    name: String,
    count: Cell<u32>,
}

#[derive(ThreadSafe)]
struct Locked(MutexGuard<'static, u32>);

#[derive(ThreadSafe)]
struct Generic<T>(T);

fn main() {}
