//! The memory that this process may use.

use sysinfo::{MemoryRefreshKind, Process, System};

use super::{control_group::GroupMemory, own_process};

/// The memory that is available to this process, in bytes.
#[derive(Clone, Copy, Debug)]
pub struct MemoryLimits {
    /// The memory of the machine.
    pub machine: u64,
    /// The smallest of the machine's memory, the limit of the control group, and the room that the
    /// resource limits leave this process.
    pub process: u64,
}

impl MemoryLimits {
    /// Reads the limits; `None` if the operating system is not supported.
    pub fn read() -> Option<Self> {
        let mut system = System::new().ok()?;
        system.refresh_memory_specifics(MemoryRefreshKind::nothing().with_ram());
        let machine = system.total_memory();
        let group_limit = GroupMemory::read(machine).map(|group| group.limit);

        // Code, stacks and reserved heaps take much of an address space, but no memory. What they
        // have mapped is subtracted from the resource limit, up to half of it.
        let mapped = own_process(&mut system).map_or(0, Process::virtual_memory);
        let free_address_space = resource_limit().map(|limit| limit - mapped.min(limit / 2));

        let process = group_limit.into_iter().chain(free_address_space).fold(machine, u64::min);
        (machine > 0).then_some(Self { machine, process })
    }
}

/// Returns the lower of the limits on the address space and on the data segment, if any is set.
#[cfg(target_os = "linux")]
fn resource_limit() -> Option<u64> {
    use rustix::process::{Resource, getrlimit};
    [Resource::As, Resource::Data].into_iter().filter_map(|limit| getrlimit(limit).current).min()
}

#[cfg(not(target_os = "linux"))]
fn resource_limit() -> Option<u64> {
    None
}
