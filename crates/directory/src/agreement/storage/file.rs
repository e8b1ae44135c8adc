//! The store of a real node: one file for each era, written by a thread of its own.
//!
//! Commits have redb's default durability: one sync, and checksums by which a commit that a crash has torn is rolled
//! back. Nobody was told of such a commit. Two phases would only guard against forged checksums.

use std::{collections::BTreeSet, fs, io, path::Path, thread, time::Duration};

use arsenal_core::lean::CollectInserting as _;
use redb::{Database, DatabaseError, ReadableTable as _, TableDefinition, WriteTransaction};
use tokio::task::JoinSet;

use super::{Change, Content, Disk, Opened, gather, new_store};

/// The version of the format. A file with a newer one is refused.
const FORMAT: u32 = 1;

const LOG: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("log");
const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta");

/// The keys of the values that a file has from its creation.
const FORMAT_KEY: &str = "format";
const STORE_KEY: &str = "store";

/// The memory for pages of the file. The voter reads it only at its start; redb's default is 1 GiB.
const CACHE_BYTES: usize = 4 << 20;

/// The time in which the writer of a file ends after its last user, and the interval at which that is checked.
const CLOSED_WITHIN: Duration = Duration::from_millis(500);
const LOOK_AGAIN: Duration = Duration::from_millis(10);

/// The extension of the files. Their names are the numbers of their eras.
const EXTENSION: &str = "redb";

/// Returns the eras that the folder has files of.
pub(super) fn eras(folder: &Path) -> io::Result<BTreeSet<u16>> {
    let files = match fs::read_dir(folder) {
        Ok(files) => files,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(BTreeSet::new()),
        Err(error) => return Err(named(folder, error)),
    };
    let eras = files.filter_map(|file| {
        let path = file.ok()?.path();
        let is_store = path.extension().is_some_and(|extension| extension == EXTENSION);
        path.file_stem().filter(|_| is_store)?.to_str()?.parse().ok()
    });
    Ok(eras.collect_inserting())
}

/// Renames the file of an era, so that it is kept, but not read any more.
pub(super) fn retire(folder: &Path, era: u16) -> io::Result<()> {
    let path = folder.join(format!("{era}.{EXTENSION}"));
    let unused = (1..).map(|number: u32| folder.join(format!("{era}.{number}.old")));
    let unused = unused.into_iter().find(|path| !path.exists());
    let to = unused.ok_or(io::ErrorKind::AlreadyExists)?;
    tracing::info!(from = %path.display(), to = %to.display(), "an old store of the directory is put aside");
    fs::rename(&path, to).map_err(|error| named(&path, error))
}

/// Opens the file of an era, and starts its writer.
pub(super) fn open(folder: &Path, era: u16) -> io::Result<Opened> {
    fs::create_dir_all(folder).map_err(|error| named(folder, error))?;
    let path = folder.join(format!("{era}.{EXTENSION}"));
    if !path.exists() {
        create_empty(&path).map_err(|error| named(&path, error))?;
    }
    let mut database = create(&path).map_err(|error| named(&path, plain(error)))?;
    let (content, store) = read(&database).map_err(|error| named(&path, error))?;
    // Otherwise a loss of power could take a new file away, with all that was synced in it.
    for folder in folder.ancestors().take(2).filter(|folder| folder.is_dir()) {
        fs::File::open(folder)
            .and_then(|opened| opened.sync_all())
            .map_err(|error| named(folder, error))?;
    }
    let (disk, mut jobs) = Disk::new();
    let write = move || {
        while let Some(job) = jobs.blocking_recv() {
            let (changes, done) = gather(job, &mut jobs);
            let result = save(&mut database, changes)
                .map_err(|error| named(&path, plain(error)).to_string());
            for done in done {
                done.tell(result.clone().map_err(io::Error::other));
            }
            if result.is_err() {
                // After an error, redb refuses everything until the file is opened again.
                return;
            }
        }
    };
    thread::Builder::new().name(String::from("directory-disk")).spawn(write)?;
    Ok(Opened { disk, content, store, writing: JoinSet::new() })
}

/// Creates a file under another name first. One whose creation a full disk or a kill has interrupted would count as damaged.
fn create_empty(path: &Path) -> io::Result<()> {
    let unfinished = path.with_extension("new");
    fs::File::create(&unfinished)?;
    let created = create(&unfinished).map(drop).map_err(plain);
    let finished = created.and_then(|()| fs::rename(&unfinished, path));
    if finished.is_err() {
        // It only takes room, and the next attempt empties it.
        let _left = fs::remove_file(&unfinished);
    }
    finished
}

/// Opens or creates a file. If it was closed a moment ago, this waits until its writer has ended.
#[expect(clippy::disallowed_methods, reason = "files are opened on a thread that may block")]
fn create(path: &Path) -> Result<Database, DatabaseError> {
    let mut builder = Database::builder();
    // After a clean shutdown, redb would trust the file without comparing its checksums.
    builder.set_cache_size(CACHE_BYTES).set_check_integrity_on_open(true);
    for _ in 0..CLOSED_WITHIN.as_millis() / LOOK_AGAIN.as_millis() {
        match builder.create(path) {
            Err(DatabaseError::DatabaseAlreadyOpen) => thread::sleep(LOOK_AGAIN),
            created => return created,
        }
    }
    builder.create(path)
}

/// Reads a file, and writes its content again. A new one gets its format and its store number first.
///
/// After a failed sync, Linux may go on showing pages that never reached the disk. The voter would confirm entries
/// that it does not have after a loss of power. Writing them also proves that the disk works again.
fn read(database: &Database) -> io::Result<(Content, u64)> {
    let change = database.begin_write().map_err(plain)?;
    let mut content = content(&change).map_err(plain)?;
    if content.meta.is_empty() {
        for (key, number) in [(FORMAT_KEY, FORMAT.into()), (STORE_KEY, new_store()?)] {
            content.apply(Change::Meta(key, number.to_le_bytes().to_vec()));
        }
    }
    write_content(&change, &content).map_err(plain)?;
    // Both are for this module only.
    let mut meta = |key: &str| content.meta.remove(key).and_then(|bytes| number(&bytes));
    match meta(FORMAT_KEY).ok_or(io::ErrorKind::InvalidData)? {
        format if format <= u64::from(FORMAT) => {}
        format => {
            let why = format!(
                "has format {format}, and this release reads up to {FORMAT}: start a newer release"
            );
            return Err(io::Error::new(io::ErrorKind::Unsupported, why));
        }
    }
    let store = meta(STORE_KEY).ok_or(io::ErrorKind::InvalidData)?;
    change.commit().map_err(plain)?;
    Ok((content, store))
}

fn write_content(change: &WriteTransaction, content: &Content) -> Result<(), redb::Error> {
    let mut log = change.open_table(LOG)?;
    let mut meta = change.open_table(META)?;
    for (key, value) in &content.meta {
        meta.insert(key.as_str(), value.as_slice())?;
    }
    for (index, entry) in &content.log {
        log.insert(index, entry.as_slice())?;
    }
    Ok(())
}

fn content(change: &WriteTransaction) -> Result<Content, redb::Error> {
    let mut content = Content::default();
    for row in change.open_table(META)?.iter()? {
        let (key, value) = row?;
        content.meta.insert(key.value().to_owned(), value.value().to_vec());
    }
    for row in change.open_table(LOG)?.iter()? {
        let (index, entry) = row?;
        content.log.insert(index.value(), entry.value().to_vec());
    }
    Ok(content)
}

fn number(bytes: &[u8]) -> Option<u64> {
    Some(u64::from_le_bytes(bytes.try_into().ok()?))
}

/// Writes everything in one transaction, and waits until it is on disk.
fn save(database: &mut Database, changes: Vec<Vec<Change>>) -> Result<(), redb::Error> {
    let change = database.begin_write()?;
    write(&change, changes.into_iter().flatten())?;
    change.commit()?;
    Ok(())
}

fn write(
    transaction: &WriteTransaction,
    changes: impl IntoIterator<Item = Change>,
) -> Result<(), redb::Error> {
    let mut log = transaction.open_table(LOG)?;
    let mut meta = transaction.open_table(META)?;
    for change in changes {
        match change {
            Change::Entry(index, entry) => {
                log.insert(index, entry.as_slice())?;
            }
            Change::Truncate(None) => log.retain(|_, _| false)?,
            Change::Truncate(Some(last)) => log.retain_in(last + 1.., |_, _| false)?,
            Change::Purge(upto) => log.retain_in(..=upto, |_, _| false)?,
            Change::Meta(key, value) => {
                meta.insert(key, value.as_slice())?;
            }
        }
    }
    Ok(())
}

/// Converts an error of redb. The error for a damaged file says what to do.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other error is no damage")]
fn plain(error: impl Into<redb::Error>) -> io::Error {
    use io::ErrorKind::{InvalidData, UnexpectedEof};
    let damage = match error.into() {
        redb::Error::Io(error) if !matches!(error.kind(), InvalidData | UnexpectedEof) => {
            return error;
        }
        error @ (redb::Error::Io(_) | redb::Error::Corrupted(_)) => error,
        error => return io::Error::other(error),
    };
    let why = format!(
        "the file is damaged ({damage}). Move the file away and start the node again: the node \
         then gets the data from the other voters. If there are no other voters, restore a backup"
    );
    io::Error::new(InvalidData, why)
}

/// Adds the path to an error.
#[expect(clippy::needless_pass_by_value, reason = "for `map_err`")]
fn named(path: &Path, error: io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}
