//! The files of one hash chain.
//!
//! The lines are in segments such as `changes-000000000001.jsonl`, each named by the sequence number of
//! its first line. When the chain is full, its oldest segment is removed. A further file, such as
//! `changes.ends`, has the *links* (the sequence number and the hash of a line) at both ends of what is kept.
//! Without that file, lines could be cut off at either end unnoticed.

use std::{
    fs::{self, File},
    io::{self, Read as _, Seek as _, SeekFrom, Write as _},
    path::{Path, PathBuf},
};

use arsenal_core::lean::SharedSort as _;
use memchr::memrchr;

use super::{
    Log,
    kept_file::{KeptFile, overwrite},
    line::{Link, ParsedLine},
    new_entry::NewEntry,
};
use crate::files::{private_options, sync_folder};

/// Number of segments of a full chain. Removing the oldest segment costs this fraction of the history.
const SEGMENTS: u64 = 16;

/// The size up to which the buffer of a batch is kept for the next one.
const KEPT_BUFFER_BYTES_MAX: usize = 64 << 10;

/// The digits of a sequence number in the file of the ends. Twenty hold any `u64`, which keeps the length of the file fixed.
const SEQUENCE_DIGITS: usize = 20;

/// A size that is more than any two lines, so that the last bytes of a segment have a complete line
/// even after an incomplete one.
pub(super) const TAIL_BYTES: u64 = 64 << 10;

/// The point at which appended lines count as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Durability {
    /// The operating system has the lines. They survive the process, but not a power failure.
    Buffered,
    /// The disk has the lines.
    Synced,
}

/// One chain, as its writer knows it.
#[derive(Debug)]
pub(super) struct Chain {
    folder: PathBuf,
    /// The beginning of the names of the chain's files.
    file_stem: &'static str,
    /// Maximum size of all segments together.
    bytes_max: u64,
    durability: Durability,
    /// The link of the last line that was removed to make room.
    dropped: Link,
    /// The link of the last line that was written.
    last: Link,
    /// The segment that lines are appended to.
    active_segment: KeptFile,
    /// The length of that segment after the last batch.
    active_bytes: u64,
    /// The file with the links at both ends.
    ends: KeptFile,
    /// Room for the bytes of a write.
    buffer: Vec<u8>,
    /// True if the active segment may end in an incomplete line, as after a crash or a failed write.
    needs_recovery: bool,
}

/// A chain at one moment. Its open files can be read while the writer appends or removes segments.
#[derive(Debug)]
pub(super) struct ChainSnapshot {
    /// The link of the last line that was removed to make room.
    pub(super) dropped: Link,
    /// The link of the last line that was written.
    pub(super) last: Link,
    /// The segments, the oldest first.
    pub(super) segments: Vec<Segment>,
}

/// An open file with consecutive lines of a chain.
#[derive(Debug)]
pub(super) struct Segment {
    /// The sequence number of the first line.
    pub(super) first_sequence: u64,
    pub(super) file: File,
    /// The length of the file when it was opened.
    pub(super) bytes: u64,
}

/// The content of the file with the ends of a chain: see the same fields of [`Chain`].
struct Ends {
    dropped: Link,
    last: Link,
}

/// The end of the file of a segment.
struct Tail {
    /// The length of the file without an incomplete last line.
    complete_bytes: u64,
    /// The link of the last complete entry; `None` if the end of the file has none.
    last_link: Option<Link>,
}

impl Chain {
    /// Opens the chain for one kind of entries in a folder, and repairs the effects of a crash.
    pub(super) fn open(
        folder: &Path,
        log: Log,
        bytes_max: u64,
        durability: Durability,
    ) -> io::Result<Self> {
        let file_stem = match log {
            Log::Changes => "changes",
            Log::Refusals => "refusals",
            Log::SignIns => "sign-ins",
        };
        let ends_path = folder.join(format!("{file_stem}.ends"));
        let mut chain = Self {
            folder: folder.to_owned(),
            file_stem,
            bytes_max,
            durability,
            dropped: Link::genesis(),
            last: Link::genesis(),
            active_segment: segment_to_append(segment_path(folder, file_stem, 1)),
            active_bytes: 0,
            ends: KeptFile::new(ends_path, private_options().create(true)),
            buffer: Vec::new(),
            needs_recovery: true,
        };
        if let Some(ends) = chain.read_ends() {
            chain.dropped = ends.dropped;
            chain.last = ends.last;
        }
        let newest_segment = chain.list_segments()?.pop();
        chain.activate(newest_segment.unwrap_or_else(|| chain.next_sequence()));
        chain.recover()?;
        Ok(chain)
    }

    /// Appends a batch of entries. If that fails, the chain has none of them.
    pub(super) fn append<'a>(
        &mut self,
        entries: impl IntoIterator<Item = NewEntry<'a>>,
    ) -> io::Result<()> {
        self.recover()?;
        if self.active_bytes >= self.segment_bytes_max() {
            self.drop_oldest_segments()?;
            self.activate(self.next_sequence());
        }
        self.buffer.clear();
        let mut last = self.last.clone();
        for entry in entries {
            last = last.write_next(&mut self.buffer, |line| entry.write_members(line));
        }
        let written = self.write_lines();
        self.buffer.clear();
        self.buffer.shrink_to(KEPT_BUFFER_BYTES_MAX);
        if written.is_err() {
            self.active_segment.close();
            return written;
        }
        self.last = last;
        // The lines are written, so the batch has succeeded. The next batch writes the ends again.
        if self.write_ends().is_err() {
            self.ends.close();
        }
        Ok(())
    }

    /// Returns true if the next batch only has to be handed to the operating system: it needs no sync and no new segment.
    pub(super) fn is_next_quick(&self) -> bool {
        self.durability == Durability::Buffered
            && (1..self.segment_bytes_max()).contains(&self.active_bytes)
    }

    /// Opens all segments for reading.
    pub(super) fn snapshot(&self) -> io::Result<ChainSnapshot> {
        let mut segments = Vec::new();
        for first_sequence in self.list_segments()? {
            let file = File::open(self.segment_path(first_sequence))?;
            let bytes = file.metadata()?.len();
            segments.push(Segment { first_sequence, file, bytes });
        }
        Ok(ChainSnapshot { dropped: self.dropped.clone(), last: self.last.clone(), segments })
    }

    /// Cuts off an incomplete last line, and adopts the complete lines that were written after the last
    /// update of the ends.
    fn recover(&mut self) -> io::Result<()> {
        let path = self.active_segment.path();
        if self.needs_recovery && path.exists() {
            let tail = Tail::read(path)?;
            private_options().open(path)?.set_len(tail.complete_bytes)?;
            self.active_bytes = tail.complete_bytes;
            // The chain never moves back. If the file ends before `last`, lines were removed, and
            // continuing from the end of the file would hide that.
            if let Some(last_link) = tail.last_link
                && last_link.sequence > self.last.sequence
            {
                self.last = last_link;
            }
        }
        self.needs_recovery = false;
        Ok(())
    }

    /// Removes the oldest segments until there is room for a new segment.
    fn drop_oldest_segments(&mut self) -> io::Result<()> {
        let segments = self.snapshot()?.segments;
        let mut total_bytes: u64 = segments.iter().map(|segment| segment.bytes).sum();
        for segment in segments {
            if total_bytes + self.segment_bytes_max() <= self.bytes_max {
                break;
            }
            let path = self.segment_path(segment.first_sequence);
            if let Some(last_link) = Tail::read(&path)?.last_link {
                // The new beginning is on the disk before the file goes. In the other order, a crash
                // in between would look as if somebody had removed the lines.
                self.dropped = last_link;
                self.write_ends()?.sync_data()?;
            }
            fs::remove_file(path)?;
            total_bytes -= segment.bytes;
        }
        Ok(())
    }

    /// Lets the next lines go to the segment with this first sequence number. Its file is created with them.
    fn activate(&mut self, first_sequence: u64) {
        self.active_segment = segment_to_append(self.segment_path(first_sequence));
        self.active_bytes = 0;
    }

    /// Appends the lines in the buffer to the active segment, with the durability of the chain.
    fn write_lines(&mut self) -> io::Result<()> {
        let (mut file, bytes_before) = self.active_segment.current()?;
        let mut written = file.write_all(&self.buffer);
        if self.durability == Durability::Synced {
            written = written.and_then(|()| file.sync_data());
            let is_new_file = bytes_before == 0;
            if is_new_file {
                written = written.and_then(|()| sync_folder(&self.folder));
            }
        }
        if written.is_ok() {
            self.active_bytes = bytes_before + self.buffer.len() as u64;
        } else {
            // A part of the batch may be in the file. If it cannot be cut off now, the next batch tries.
            self.needs_recovery = file.set_len(bytes_before).is_err();
        }
        written
    }

    /// Writes the links at both ends, and returns their file.
    ///
    /// The file is overwritten in place. Its length is fixed and within one sector of a disk, so it is
    /// never half written.
    fn write_ends(&mut self) -> io::Result<&File> {
        self.buffer.clear();
        for Link { sequence, hash } in [&self.dropped, &self.last] {
            let digits = sequence.to_string();
            self.buffer.resize(self.buffer.len() + SEQUENCE_DIGITS - digits.len(), b'0');
            for part in [&digits, " ", hash, "\n"] {
                self.buffer.extend_from_slice(part.as_bytes());
            }
        }
        let (file, _) = self.ends.current()?;
        overwrite(file, &self.buffer)?;
        Ok(file)
    }

    /// Reads the links at both ends; `None` if their file is missing or damaged.
    fn read_ends(&self) -> Option<Ends> {
        let text = fs::read_to_string(self.ends.path()).ok()?;
        let mut words = text.split_whitespace();
        let mut next_link = || {
            let sequence = words.next()?.parse().ok()?;
            let hash = words.next()?.to_owned();
            Some(Link { sequence, hash })
        };
        let dropped = next_link()?;
        let last = next_link()?;
        Some(Ends { dropped, last })
    }

    /// Returns the first sequence number of each segment in the folder, in ascending order.
    fn list_segments(&self) -> io::Result<Vec<u64>> {
        let mut first_sequences = Vec::new();
        for file in fs::read_dir(&self.folder)? {
            let file_name = file?.file_name();
            first_sequences.extend(file_name.to_str().and_then(|name| self.parse_file_name(name)));
        }
        first_sequences.shared_sort();
        Ok(first_sequences)
    }

    /// Returns the sequence number in the name of a file; `None` if the file is no segment of this chain.
    fn parse_file_name(&self, file_name: &str) -> Option<u64> {
        let after_stem = file_name.strip_prefix(self.file_stem)?;
        let digits = after_stem.strip_prefix('-')?.strip_suffix(".jsonl")?;
        digits.parse().ok()
    }

    fn segment_path(&self, first_sequence: u64) -> PathBuf {
        segment_path(&self.folder, self.file_stem, first_sequence)
    }

    /// Returns the size from which a segment takes no further batch.
    const fn segment_bytes_max(&self) -> u64 {
        self.bytes_max / SEGMENTS
    }

    const fn next_sequence(&self) -> u64 {
        self.last.sequence.saturating_add(1)
    }
}

fn segment_path(folder: &Path, file_stem: &str, first_sequence: u64) -> PathBuf {
    folder.join(format!("{file_stem}-{first_sequence:012}.jsonl"))
}

fn segment_to_append(path: PathBuf) -> KeptFile {
    KeptFile::new(path, private_options().append(true).create(true))
}

impl Tail {
    /// Reads the end of the file of a segment.
    fn read(path: &Path) -> io::Result<Self> {
        let mut file = File::open(path)?;
        let tail_start = file.metadata()?.len().saturating_sub(TAIL_BYTES);
        file.seek(SeekFrom::Start(tail_start))?;
        let mut bytes = Vec::new();
        file.take(TAIL_BYTES).read_to_end(&mut bytes)?;
        let after_last_line_break = memrchr(b'\n', &bytes).map_or(0, |position| position + 1);
        bytes.truncate(after_last_line_break);
        let last_entry = bytes.rsplit(|byte| *byte == b'\n').find_map(ParsedLine::parse);
        Ok(Self {
            complete_bytes: tail_start + bytes.len() as u64,
            last_link: last_entry.map(|line| line.link),
        })
    }
}
