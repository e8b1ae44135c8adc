//! Counts the allocations of all threads, and for each thread the sizes of those that are still in use.

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
    sync::atomic::{AtomicU64, Ordering::Relaxed},
};

/// Larger allocations are not counted by size.
const SIZE_MAX: usize = 16 << 10;

static ALLOCATIONS: AtomicU64 = AtomicU64::new(0);

thread_local! {
    static IN_USE: [Cell<i64>; SIZE_MAX] = const { [const { Cell::new(0) }; SIZE_MAX] };
}

/// Returns how many allocations of each size are in use.
pub fn in_use() -> Vec<i64> {
    IN_USE.with(|sizes| sizes.iter().map(Cell::get).collect())
}

fn change(size: usize, by: i64) {
    IN_USE.with(|sizes| sizes.get(size).map(|count| count.set(count.get() + by)));
}

/// Returns how often this process has allocated.
pub fn count() -> u64 {
    ALLOCATIONS.load(Relaxed)
}

/// The system's allocator, with a counter.
struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

// SAFETY: every call is forwarded to `System` with unchanged arguments, so its contract is kept;
// counting allocates nothing and cannot unwind.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Relaxed);
        change(layout.size(), 1);
        // SAFETY: the caller keeps the contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, memory: *mut u8, layout: Layout) {
        change(layout.size(), -1);
        // SAFETY: the caller keeps the contract.
        unsafe { System.dealloc(memory, layout) }
    }

    unsafe fn realloc(&self, memory: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Relaxed);
        change(layout.size(), -1);
        change(size, 1);
        // SAFETY: the caller keeps the contract.
        unsafe { System.realloc(memory, layout, size) }
    }
}
