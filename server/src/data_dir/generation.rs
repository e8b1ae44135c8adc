//! The generation of a node: a number that increases with every start, even if the clock goes back.

use std::{io, path::Path, time::SystemTime};

use arsenal_access::files::replace;
use arsenal_core::duration;

use super::{DataDir, DataDirError};

/// The maximum generation. Gossip transmits it in 48 bits, which are enough until the year 10,889.
const GENERATION_MAX: u64 = (1 << 48) - 1;

const EXPECTED: &str = "the generation of the last start";

impl DataDir {
    /// Returns the generation of this start: the time in ms since 1970, or the last generation plus
    /// one if the clock went back. The number is written to disk before it is used, unless the disk is full.
    pub(crate) fn next_generation(&self, now: SystemTime) -> Result<u64, DataDirError> {
        let path = self.path().join("generation");
        let last = read(&path)?;
        let Some(after) = last.checked_add(1).filter(|after| *after <= GENERATION_MAX) else {
            return Err(DataDirError::Corrupt { path, expected: EXPECTED });
        };
        let next = since_1970_ms(now).max(after);
        match replace(&path, &next.to_string()) {
            Ok(()) => Ok(next),
            // While the clock is ahead of the file, the next start gets a higher number without it.
            Err(cause) if is_full(&cause) && next > after => {
                tracing::warn!(%cause, "cannot write {}; the node starts nevertheless", path.display());
                Ok(next)
            }
            Err(cause) => Err(DataDirError::Unusable { path, cause }),
        }
    }
}

fn is_full(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded)
}

/// Reads the last generation; 0 before the first start.
fn read(path: &Path) -> Result<u64, DataDirError> {
    let path = path.to_owned();
    let text = match std::fs::read_to_string(&path) {
        Ok(text) => text,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(0),
        Err(cause) => return Err(DataDirError::Unusable { path, cause }),
    };
    let Ok(last) = text.trim().parse() else {
        return Err(DataDirError::Corrupt { path, expected: EXPECTED });
    };
    Ok(last)
}

fn since_1970_ms(now: SystemTime) -> u64 {
    let since = now.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    duration::milliseconds(since)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn at(milliseconds: u64) -> SystemTime {
        SystemTime::UNIX_EPOCH + Duration::from_millis(milliseconds)
    }

    #[test]
    fn a_generation_only_grows() {
        let folder = tempfile::tempdir().unwrap();
        let start = |now| DataDir::open(folder.path()).unwrap().next_generation(at(now)).unwrap();
        assert_eq!(start(1_000), 1_000);
        assert_eq!(start(2_000), 2_000);
        assert_eq!(start(500), 2_001, "the clock went back");
        assert_eq!(start(2_001), 2_002, "two starts in one millisecond");
    }

    #[test]
    fn a_damaged_file_is_named() {
        let folder = tempfile::tempdir().unwrap();
        for damaged in ["x", &u64::MAX.to_string()] {
            std::fs::write(folder.path().join("generation"), damaged).unwrap();
            let error = DataDir::open(folder.path()).unwrap().next_generation(at(1)).unwrap_err();
            assert!(error.to_string().contains("does not contain the generation"), "{error}");
        }
    }
}
