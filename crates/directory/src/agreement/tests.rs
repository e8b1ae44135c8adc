//! Tests of the store: with the tests of the Raft library, and across restarts.

use std::{io, path::Path, sync::Arc};

use openraft::{
    StorageError,
    storage::RaftLogStorage as _,
    testing::log::{StoreBuilder, Suite},
};
use tempfile::TempDir;

use super::{
    command::{RecordKey, revision},
    raft::{Log, Machine, Types, VoterId},
    shared::Shared,
    storage::{Change, Opened, Storage},
};

impl From<u64> for VoterId {
    fn from(number: u64) -> Self {
        Self { node: format!("n{number}").parse().expect("a name"), store: number }
    }
}

/// Makes a new file for each test of the library.
struct Files;

fn open(opened: Opened) -> io::Result<(Log, Machine)> {
    let shared = Arc::new(Shared::new());
    let machine = Machine::open(1, Arc::clone(&shared), opened.disk.clone(), &opened.content)?;
    Ok((Log::open(1, shared, opened.disk, &opened.content)?, machine))
}

impl StoreBuilder<Types, Log, Machine, TempDir> for Files {
    async fn build(&self) -> Result<(TempDir, Log, Machine), StorageError<Types>> {
        let folder = TempDir::new().expect("a folder");
        let opened = store(folder.path()).await.expect("a new file opens");
        let (log, machine) = open(opened).expect("it is empty");
        Ok((folder, log, machine))
    }
}

#[tokio::test]
async fn the_store_keeps_the_rules_of_the_library() {
    Suite::test_all(Files).await.unwrap();
}

/// Opens a file, once the thread that wrote it has ended.
async fn store(folder: &Path) -> Result<Opened, String> {
    loop {
        match Storage::Folder(folder.to_owned()).open(1).map_err(|error| error.to_string()) {
            Err(error) if error.contains("already open") => tokio::task::yield_now().await,
            result => return result,
        }
    }
}

#[tokio::test]
async fn what_was_confirmed_is_there_after_a_restart() {
    let folder = TempDir::new().unwrap();
    let opened = store(folder.path()).await.unwrap();
    let number = opened.store;
    let entry = |index: u64| Change::Entry(index, index.to_le_bytes().to_vec());
    opened.disk.sync((1..=9).map(entry).collect()).await.unwrap();
    let changes = vec![Change::Truncate(Some(7)), Change::Purge(2), Change::Meta("vote", vec![1])];
    opened.disk.sync(changes).await.unwrap();
    drop(opened);
    let opened = store(folder.path()).await.unwrap();
    assert_eq!(opened.store, number, "it is the same voter");
    assert!(opened.content.log.keys().copied().eq(3..=7), "{:?}", opened.content.log.keys());
    assert_eq!(opened.content.meta["vote"], [1]);
}

#[tokio::test]
async fn a_vote_is_given_once_even_across_a_restart() {
    let folder = TempDir::new().unwrap();
    let (mut log, machine) = open(store(folder.path()).await.unwrap()).unwrap();
    assert!(log.is_blank());
    let vote = openraft::Vote::new(3, VoterId::from(1));
    log.save_vote(&vote).await.unwrap();
    drop((log, machine));
    let (mut log, _) = open(store(folder.path()).await.unwrap()).unwrap();
    assert_eq!(openraft::RaftLogReader::read_vote(&mut log).await.unwrap(), Some(vote));
    assert!(log.is_blank(), "a vote is no part of a log");
}

#[tokio::test]
async fn a_rescued_state_keeps_its_key_and_its_bytes() {
    let folder = TempDir::new().unwrap();
    let opened = store(folder.path()).await.unwrap();
    // The revision, no sessions, no names, and one record.
    let bytes = b"\x87\x80\x80\x80\x80\x80\x40\0\0\x01\x05child\x01x\x04\x02{}";
    opened.disk.sync(vec![Change::Meta("rescued", bytes.to_vec())]).await.unwrap();
    drop(opened);
    let opened = store(folder.path()).await.unwrap();
    let shared = Arc::new(Shared::new());
    Log::open(1, Arc::clone(&shared), opened.disk, &opened.content).unwrap();
    let (read, agreed) = shared.copy();
    assert_eq!(read, revision(1, 7));
    assert_eq!(&*agreed.record(&RecordKey::new("child", "x")).unwrap().value, "{}");
}

#[tokio::test]
async fn a_file_of_a_newer_release_is_refused() {
    let folder = TempDir::new().unwrap();
    let opened = store(folder.path()).await.unwrap();
    opened.disk.sync(vec![Change::Meta("format", 2_u64.to_le_bytes().to_vec())]).await.unwrap();
    drop(opened);
    let refused = store(folder.path()).await.err().unwrap();
    assert!(refused.contains("1.redb") && refused.contains("newer release"), "{refused}");
}

#[tokio::test]
async fn a_file_with_a_changed_byte_is_refused_with_the_way_out() {
    let folder = TempDir::new().unwrap();
    let opened = store(folder.path()).await.unwrap();
    opened.disk.sync(vec![Change::Entry(1, b"blueprint counter".to_vec())]).await.unwrap();
    drop(opened);
    // Until the writer has closed the file cleanly.
    let path = folder.path().join("1.redb");
    while redb::Database::open(&path).is_err() {
        tokio::task::yield_now().await;
    }
    let mut bytes = std::fs::read(&path).unwrap();
    let places = (0..bytes.len()).filter(|at| bytes[*at..].starts_with(b"counter"));
    for at in places.collect::<Vec<_>>() {
        bytes[at] = b'm';
    }
    std::fs::write(&path, bytes).unwrap();
    let refused = store(folder.path()).await.err().unwrap();
    assert!(refused.contains("1.redb") && refused.contains("Move the file away"), "{refused}");
}
