//! The summaries of a node on disk, so that its history outlives a restart.

#[cfg(any(test, fuzzing))]
#[path = "store_fuzz.rs"]
pub mod fuzz;

use std::{
    fmt,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
};

use redb::{
    Database, DatabaseError, ReadableDatabase as _, ReadableTable as _, StorageError,
    TableDefinition,
};
use serde::{Deserialize, Serialize};

use crate::{
    history::Summary,
    series::{Values, open::Series},
    timings::Timings,
};

const TENS: TableDefinition<'_, u32, &[u8]> = TableDefinition::new("tens");
const MINUTES: TableDefinition<'_, u32, &[u8]> = TableDefinition::new("minutes");
/// Texts by name, for what belongs to the history and is no measurement.
const NOTES: TableDefinition<'_, &str, &str> = TableDefinition::new("notes");

/// Memory for pages that were read. Little is read after the start.
const CACHE_BYTES: usize = 1 << 20;

/// The time for which summaries are kept, in seconds.
const TENS_KEPT: u32 = 6 * 3_600;
const MINUTES_KEPT: u32 = 7 * 24 * 3_600;

/// A file with the summaries of a node.
pub struct Store {
    database: Database,
    path: PathBuf,
}

/// A summary as it is stored: postcard. Series are known by their numbers, so releases with more or fewer series
/// read each other's files.
#[derive(Serialize, Deserialize)]
struct Stored {
    values: Vec<(u8, f32, f32, f32)>,
    operations: Timings,
    handlers: Timings,
}

impl Store {
    /// Opens a file, and checks all of it. It is created if it does not exist. After an error of any other function,
    /// the store has to be dropped and opened again.
    ///
    /// # Errors
    ///
    /// The file cannot be used. The error names it, and has the kind `InvalidData` if the file is damaged.
    pub fn open(path: &Path) -> io::Result<Self> {
        // After a clean shutdown, redb compares no checksum by itself.
        let opened = Database::builder()
            .set_cache_size(CACHE_BYTES)
            .set_check_integrity_on_open(true)
            .create(path);
        let database = opened.map_err(|error| {
            let kind = if is_damage(&error) { ErrorKind::InvalidData } else { ErrorKind::Other };
            io::Error::new(kind, named(path, error))
        })?;
        Ok(Self { database, path: path.to_owned() })
    }

    /// Reads the summaries of ten seconds and the summaries of a minute that are still kept at the
    /// second `now`.
    ///
    /// # Errors
    ///
    /// The file cannot be read. The error names it.
    pub fn read(&self, now: u32) -> io::Result<(Vec<Summary>, Vec<Summary>)> {
        let read = |table, kept| self.summaries(table, now.saturating_sub(kept)..=now);
        let both = read(TENS, TENS_KEPT).and_then(|tens| Ok((tens, read(MINUTES, MINUTES_KEPT)?)));
        both.map_err(|error| named(&self.path, error))
    }

    /// Adds summaries, and removes those that are too old.
    ///
    /// # Errors
    ///
    /// The file cannot be written. The error names it.
    pub fn write(&self, tens: &[Summary], minutes: &[Summary]) -> io::Result<()> {
        let write = || -> Result<(), redb::Error> {
            let change = self.database.begin_write()?;
            for (table, summaries, kept) in
                [(TENS, tens, TENS_KEPT), (MINUTES, minutes, MINUTES_KEPT)]
            {
                let mut table = change.open_table(table)?;
                for summary in summaries {
                    table.insert(summary.at, encode(summary).as_slice())?;
                }
                if let Some(last) = summaries.last() {
                    table.retain_in(..last.at.saturating_sub(kept), |_, _| false)?;
                }
            }
            change.commit()?;
            Ok(())
        };
        write().map_err(|error| named(&self.path, error))
    }

    /// Returns a text that was stored under a name.
    ///
    /// # Errors
    ///
    /// The file cannot be read. The error names it.
    pub fn note(&self, name: &str) -> io::Result<Option<String>> {
        let read = || -> Result<_, redb::Error> {
            match self.database.begin_read()?.open_table(NOTES) {
                Ok(table) => Ok(table.get(name)?.map(|text| text.value().to_owned())),
                Err(redb::TableError::TableDoesNotExist(_)) => Ok(None),
                Err(error) => Err(error.into()),
            }
        };
        read().map_err(|error| named(&self.path, error))
    }

    /// Stores a text under a name.
    ///
    /// # Errors
    ///
    /// The file cannot be written. The error names it.
    pub fn set_note(&self, name: &str, text: &str) -> io::Result<()> {
        let write = || -> Result<(), redb::Error> {
            let change = self.database.begin_write()?;
            change.open_table(NOTES)?.insert(name, text)?;
            change.commit()?;
            Ok(())
        };
        write().map_err(|error| named(&self.path, error))
    }

    fn summaries(
        &self,
        table: TableDefinition<'_, u32, &[u8]>,
        range: std::ops::RangeInclusive<u32>,
    ) -> Result<Vec<Summary>, redb::Error> {
        let table = match self.database.begin_read()?.open_table(table) {
            Ok(table) => table,
            Err(redb::TableError::TableDoesNotExist(_)) => return Ok(Vec::new()),
            Err(error) => return Err(error.into()),
        };
        let mut summaries = Vec::new();
        for row in table.range(range)? {
            let (at, bytes) = row?;
            // One that cannot be read is a gap in a chart.
            summaries.extend(decode(at.value(), bytes.value()));
        }
        Ok(summaries)
    }
}

fn encode(summary: &Summary) -> Vec<u8> {
    #[expect(clippy::cast_possible_truncation, reason = "they were read from such numbers")]
    let short = |value: f64| value as f32;
    let values = summary.mean.all_known().map(|(series, mean)| {
        let [min, max] = [&summary.min, &summary.max].map(|them| them.read(series).unwrap_or(mean));
        (series as u8, short(mean), short(min), short(max))
    });
    let stored = Stored {
        values: values.collect(),
        operations: summary.operations,
        handlers: summary.handlers,
    };
    postcard::to_vec(&stored).expect("it has a known length")
}

fn decode(at: u32, bytes: &[u8]) -> Option<Summary> {
    let stored: Stored = postcard::from_bytes(bytes).ok()?;
    let [mut mean, mut min, mut max] = [Values::default(); 3];
    for (number, of_mean, of_min, of_max) in stored.values {
        let Some(series) = Series::of_number(number) else { continue };
        mean.write(series, Some(of_mean.into()));
        min.write(series, Some(of_min.into()));
        max.write(series, Some(of_max.into()));
    }
    let Stored { operations, handlers, .. } = stored;
    Some(Summary { at, mean, min, max, operations, handlers })
}

/// True if the content of the file is wrong, so that another attempt would fail, too.
fn is_damage(error: &DatabaseError) -> bool {
    let DatabaseError::Storage(error) = error else { return false };
    if let StorageError::Io(error) = error {
        return matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::UnexpectedEof);
    }
    matches!(error, StorageError::Corrupted(_))
}

fn named(path: &Path, error: impl fmt::Display) -> io::Error {
    io::Error::other(format!("{}: {error}", path.display()))
}

impl fmt::Debug for Store {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Store").field("path", &self.path).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(at: u32, load: f64) -> Summary {
        let mut summary = Summary { at, ..Summary::default() };
        for values in [&mut summary.mean, &mut summary.min, &mut summary.max] {
            values.write(Series::Load, Some(load));
        }
        summary.operations.add(1_000_000, 7);
        summary
    }

    #[test]
    fn a_history_outlives_a_restart_and_old_points_go() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("history.redb");
        let now = 2_000_000_000;
        let store = Store::open(&path).unwrap();
        assert_eq!(store.read(now).unwrap().0.len(), 0);
        assert_eq!(store.note("alerts").unwrap(), None);
        store.write(&[summary(now - TENS_KEPT - 10, 1.0)], &[summary(now - 60, 2.0)]).unwrap();
        store.write(&[summary(now - 10, 3.0)], &[]).unwrap();
        store.set_note("alerts", "[]").unwrap();
        drop(store);
        let store = Store::open(&path).unwrap();
        let (tens, minutes) = store.read(now).unwrap();
        let seen = |all: &[Summary]| -> Vec<_> {
            all.iter()
                .map(|one| (now - one.at, one.max.read(Series::Load), one.operations.count()))
                .collect()
        };
        assert_eq!(seen(&tens), [(10, Some(3.0), 7)]);
        assert_eq!(seen(&minutes), [(60, Some(2.0), 7)]);
        assert_eq!(store.note("alerts").unwrap().as_deref(), Some("[]"));
        assert!(std::fs::metadata(&path).unwrap().len() < 2 << 20);
    }

    #[test]
    fn a_file_of_something_else_is_refused_by_name() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("history.redb");
        std::fs::write(&path, "a letter").unwrap();
        assert!(Store::open(&path).unwrap_err().to_string().contains("history.redb"));
    }
}
