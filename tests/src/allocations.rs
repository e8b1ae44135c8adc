//! Counts the allocations of all threads of the program.

use std::{
    alloc::{GlobalAlloc, Layout, System},
    sync::atomic::{AtomicU64, Ordering::Relaxed},
};

use arsenal_core::prelude::*;

static ALLOCATIONS: AtomicU64 = AtomicU64::new(0);

/// Returns how often a node has allocated.
#[operation(get, "/api/v1/test/allocations/{node}", name = "test.allocations", target = node(node))]
pub(crate) async fn allocations(
    /// The node.
    node: NodeName,
) -> Result<u64, OperationError> {
    drop(node);
    Ok(ALLOCATIONS.load(Relaxed))
}

/// Returns how often this node has allocated, and is logged as a change.
#[operation(post, "/api/v1/test/allocations", name = "test.allocations_of_change")]
pub(crate) async fn allocations_of_change() -> Result<u64, OperationError> {
    Ok(ALLOCATIONS.load(Relaxed))
}

/// The system's allocator, with a counter.
struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[expect(unsafe_code, reason = "forwards each call unchanged")]
// SAFETY: every call is forwarded to `System` with unchanged arguments, so its contract is kept;
// counting allocates nothing and cannot unwind.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Relaxed);
        // SAFETY: the caller keeps the contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Relaxed);
        // SAFETY: the caller keeps the contract.
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn realloc(&self, memory: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATIONS.fetch_add(1, Relaxed);
        // SAFETY: the caller keeps the contract.
        unsafe { System.realloc(memory, layout, size) }
    }

    unsafe fn dealloc(&self, memory: *mut u8, layout: Layout) {
        // SAFETY: the caller keeps the contract.
        unsafe { System.dealloc(memory, layout) }
    }
}
