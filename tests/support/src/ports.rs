//! Ports that no other test uses, in this process or another.

use std::{
    fs::{self, File},
    net::{TcpListener, UdpSocket},
    process,
    sync::{Mutex, PoisonError},
};

/// Number of ports in a block: enough for the HTTP port and the cluster port of eight nodes.
const BLOCK_LENGTH: u16 = 16;

/// Below the range from which operating systems assign ports to outgoing connections. Otherwise,
/// any connection could take the port of a node before the node has started, or while it restarts.
const FIRST: u16 = 20_000;
const BLOCKS: u16 = 600;

/// A block of consecutive ports, reserved until this is dropped.
#[derive(Debug)]
pub struct Ports {
    first: u16,
    _lock: File,
}

impl Ports {
    /// Reserves a block whose ports are all free.
    pub fn take() -> Self {
        let folder = std::env::temp_dir().join("arsenal-test-ports");
        fs::create_dir_all(&folder).expect("the temporary folder is writable");
        // Each process starts at another block, so that few locks are tried.
        let start =
            u16::try_from(process::id() * 7 % u32::from(BLOCKS)).expect("it is below BLOCKS");
        (0..BLOCKS)
            .map(|offset| (start + offset) % BLOCKS)
            .find_map(|block| {
                let lock = File::create(folder.join(block.to_string())).ok()?;
                lock.try_lock().ok()?;
                let first = FIRST + block * BLOCK_LENGTH;
                (first..first + BLOCK_LENGTH).all(is_free).then_some(Self { first, _lock: lock })
            })
            .expect("a machine has free ports")
    }

    /// The HTTP port of a node, by its index.
    pub const fn http(&self, node: u16) -> u16 {
        self.first + node
    }

    /// The cluster port of a node, by its index.
    pub const fn listen(&self, node: u16) -> u16 {
        self.first + BLOCK_LENGTH / 2 + node
    }
}

/// Returns a single port, which stays reserved until this process ends.
pub fn reserved_port() -> u16 {
    static RESERVED: Mutex<(Vec<Ports>, Vec<u16>)> = Mutex::new((Vec::new(), Vec::new()));
    let (blocks, unused) = &mut *RESERVED.lock().unwrap_or_else(PoisonError::into_inner);
    if unused.is_empty() {
        let block = Ports::take();
        unused.extend(block.first..block.first + BLOCK_LENGTH);
        blocks.push(block);
    }
    unused.pop().expect("a block has ports")
}

fn is_free(port: u16) -> bool {
    TcpListener::bind(("127.0.0.1", port)).is_ok() && UdpSocket::bind(("127.0.0.1", port)).is_ok()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_port_is_handed_out_twice() {
        let block = Ports::take();
        let single = (0..3 * BLOCK_LENGTH).map(|_| reserved_port());
        let all: BTreeSet<u16> = single.chain(block.first..block.first + BLOCK_LENGTH).collect();
        assert_eq!(all.len(), usize::from(4 * BLOCK_LENGTH));
    }
}
