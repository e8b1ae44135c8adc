//! The last minutes of a node's view of the cluster, to see what it was at a moment.

use std::{
    collections::VecDeque,
    io::Write as _,
    sync::{LazyLock, Mutex},
};

use arsenal_core::locks::IgnorePoison as _;
use flate2::{Compression, read::DeflateDecoder, write::DeflateEncoder};

use super::Evidence;

/// The time for which moments are kept, in ms.
const KEPT_MS: i64 = 15 * 60 * 1000;

/// The time that a moment stands for, in ms: more than the longest interval between two, with a node that does not
/// answer.
const STANDS_FOR_MS: i64 = 60_000;

/// Maximum size of all moments. In a cluster of many nodes, they reach back less far.
const BYTES_MAX: usize = 4 << 20;

/// The tables of an encoder take a third of a megabyte. A new one for each moment would leave several such holes in the
/// allocator's arena of each blocking thread.
static ENCODER: LazyLock<Mutex<DeflateEncoder<Vec<u8>>>> =
    LazyLock::new(|| Mutex::new(DeflateEncoder::new(Vec::new(), Compression::fast())));

/// The moments, the oldest first, each with its time in ms since 1970.
#[derive(Debug, Default)]
pub(super) struct Rewind {
    moments: VecDeque<(i64, Vec<u8>)>,
    bytes: usize,
}

impl Rewind {
    pub(super) fn push(&mut self, at: i64, moment: Vec<u8>) {
        self.bytes += moment.len();
        self.moments.push_back((at, moment));
        while let Some((first, moment)) = self.moments.front()
            && (self.bytes > BYTES_MAX || *first < at - KEPT_MS)
        {
            self.bytes -= moment.len();
            self.moments.pop_front();
        }
    }

    /// Returns the last moment at this time, unless it is too old to stand for it.
    pub(super) fn at(&self, at: i64) -> Option<Vec<u8>> {
        let after = self.moments.partition_point(|(time, _)| *time <= at);
        let (found, moment) = self.moments.get(after.checked_sub(1)?)?;
        (at - found <= STANDS_FOR_MS).then(|| moment.clone())
    }

    /// Returns the time of the first moment.
    pub(super) fn since(&self) -> Option<i64> {
        self.moments.front().map(|(at, _)| *at)
    }
}

pub(super) fn pack(moment: &Evidence) -> Vec<u8> {
    // The encoder has a high cost for each write, and serde writes each token by itself.
    let text = serde_json::to_vec(moment).expect("it has only text keys");
    let mut encoder = ENCODER.lock().ignore_poison();
    encoder.write_all(&text).expect("memory takes everything");
    // This finishes the stream, and begins the next one.
    encoder.reset(Vec::new()).expect("memory takes everything")
}

pub(super) fn unpack(packed: &[u8]) -> Option<Evidence> {
    serde_json::from_reader(DeflateDecoder::new(packed)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_minutes_are_kept_within_their_room() {
        let mut rewind = Rewind::default();
        assert_eq!((rewind.at(0), rewind.since()), (None, None));
        for second in 0..2_000 {
            rewind.push(second * 1000, vec![1; 10]);
        }
        assert_eq!(rewind.since(), Some(1_099_000));
        assert!(rewind.at(1_098_999).is_none() && rewind.at(1_099_500).is_some());
        rewind.push(2_000_000, vec![2; BYTES_MAX]);
        assert_eq!((rewind.moments.len(), rewind.bytes), (1, BYTES_MAX));
        assert_eq!(rewind.at(2_000_500).map(|moment| moment.len()), Some(BYTES_MAX));
        assert!(
            rewind.at(2_000_000 + 2 * STANDS_FOR_MS).is_none(),
            "it does not stand for that time"
        );
    }

    #[test]
    fn each_moment_is_unpacked_without_the_earlier_ones() {
        for text in ["calm ".repeat(20_000), String::from("calm calm"), String::new()] {
            let mut moment = Evidence::default();
            moment.set("text", &text);
            assert_eq!(unpack(&pack(&moment)).unwrap().get("text"), Some(text));
        }
    }
}
