//! Albums: statuses and headers, partial updates, errors with fields, and what belongs to one member.

use std::{
    sync::atomic::{AtomicU32, Ordering},
    time::Duration,
};

use arsenal_core::{
    answer::{Answer, Empty, Stream},
    prelude::*,
    request::Patch,
};
use futures_util::stream;
use schemars::JsonSchema;
use serde::Serialize;

use crate::Member;

/// An album.
#[derive(Serialize, JsonSchema)]
struct Album {
    title: String,
}

#[derive(Answer)]
enum Saved {
    /// The album has been replaced.
    Replaced(Album),
    /// The album is new.
    #[answer(status = 201)]
    Created {
        /// The address of the album.
        #[answer(header)]
        location: String,
        /// The number of albums that were created so far.
        #[answer(header)]
        x_album_count: u32,
        #[answer(body)]
        album: Album,
    },
}

#[derive(Debug, thiserror::Error, OperationError)]
enum AlbumError {
    /// The member has too many albums.
    #[error("there is no room for another album")]
    #[problem(status = 409, fields)]
    Full {
        /// The number of albums that a member may have.
        allowed: u32,
        #[problem(skip)]
        shard: u8,
    },
}

/// Saves an album. Only `old` exists already, and there is no room for `many`.
#[operation(put, "/albums/{album-id}", name = "album.save", idempotent)]
async fn save(
    #[caller] _member: Member,
    album_id: String,
    #[param(length(min = 1, max = 20))] title: String,
) -> Result<Saved, AlbumError> {
    static CREATED: AtomicU32 = AtomicU32::new(0);
    let album = Album { title };
    match album_id.as_str() {
        "old" => Ok(Saved::Replaced(album)),
        "many" => Err(AlbumError::Full { allowed: 3, shard: 9 }),
        _ => {
            let x_album_count = CREATED.fetch_add(1, Ordering::Relaxed) + 1;
            Ok(Saved::Created { location: format!("/albums/{album_id}"), x_album_count, album })
        }
    }
}

/// An album with its version.
#[derive(Answer)]
struct Tagged<T> {
    #[answer(header)]
    etag: String,
    #[answer(body)]
    body: T,
}

/// Shows an album.
#[operation(get, "/albums/{album-id}", name = "album.show", access = public)]
async fn show(album_id: String) -> Result<Tagged<Album>, OperationError> {
    Ok(Tagged { etag: String::from("\"v1\""), body: Album { title: album_id } })
}

/// Changes some fields of an album, and says what has arrived.
#[operation(patch, "/albums/{album-id}", name = "album.change", rename_all = "camelCase")]
#[expect(clippy::option_option, reason = "programs have this type, too")]
async fn change(
    #[caller] _member: Member,
    album_id: String,
    #[param(length(min = 1))] title: Patch<String>,
    cover_text: Patch<Option<String>>,
    year: Option<Option<u16>>,
) -> Result<String, OperationError> {
    Ok(format!("{album_id} {title:?} {cover_text:?} {year:?}"))
}

/// Likes an album.
#[operation(post, "/albums/{album-id}:like", name = "album.like", rate = "2/h per caller")]
async fn like(#[caller] _member: Member, album_id: String) -> Result<Empty, OperationError> {
    drop(album_id);
    Ok(Empty)
}

/// Exports all albums of a member.
#[operation(post, "/exports", name = "album.export", long)]
async fn export(
    #[caller] member: Member,
    #[param(default = 0)] seconds: u64,
) -> Result<String, OperationError> {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
    Ok(format!("albums of {}", member.name))
}

/// Follows the albums of a member.
#[operation(get, "/feed", name = "album.follow", stream)]
async fn follow(#[caller] member: Member) -> impl Stream<Item = Result<String, OperationError>> {
    stream::iter([Ok(member.name)])
}

/// What a visitor looks for.
#[derive(Debug, Parameters)]
struct Search {
    #[param(length(min = 1))]
    words: String,
    #[param(range(min = 1, max = 50), default = 10)]
    limit: u8,
    #[param(default = false)]
    is_exact: bool,
    years: Option<Vec<u16>>,
}

/// Searches the albums, and says what has arrived.
#[operation(post, "/searches", name = "album.search", access = public, effect = reads, accepts(json, form))]
async fn search(#[param(body)] search: Search) -> Result<String, OperationError> {
    let Search { words, limit, is_exact, years } = search;
    Ok(format!("{words:?} {limit} {is_exact} {years:?}"))
}
